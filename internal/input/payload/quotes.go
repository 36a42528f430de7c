package payload

import (
	"reflect"

	"github.com/raftdiag/raftdiag/model"
)

// EachQuote calls mark for each line that r quotes.
func EachQuote(r *model.Report, mark func(*model.Quote)) { markQuotes(reflect.ValueOf(r), mark) }

func markQuotes(v reflect.Value, mark func(*model.Quote)) {
	switch v.Kind() {
	case reflect.Pointer:
		if !v.IsNil() {
			markQuotes(v.Elem(), mark)
		}
	case reflect.Slice:
		for i := range v.Len() {
			markQuotes(v.Index(i), mark)
		}
	case reflect.Struct:
		if q, ok := v.Addr().Interface().(*model.Quote); ok {
			mark(q)
			return
		}
		for i := range v.NumField() {
			if v.Type().Field(i).IsExported() {
				markQuotes(v.Field(i), mark)
			}
		}
	}
}
