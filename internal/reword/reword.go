// Package reword puts a report into the words of the traced program: its node names, and the terms of its Raft library.
package reword

import (
	"reflect"

	"github.com/raftdiag/raftdiag"
)

// All applies edit to every string that the pointer p leads to, except file names and quoted lines.
// A string that is reachable twice is edited twice.
func All(p any, edit func(string) string) { walk(reflect.ValueOf(p), edit) }

func walk(v reflect.Value, edit func(string) string) {
	switch v.Kind() {
	case reflect.String:
		if text := edit(v.String()); text != v.String() { // other groups may be reading it
			v.SetString(text)
		}
	case reflect.Pointer:
		walk(v.Elem(), edit)
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.String && v.Len() > 0 { // it may be the catalogue's own list
			v.Set(reflect.AppendSlice(reflect.Zero(v.Type()), v))
		}
		for i := range v.Len() {
			walk(v.Index(i), edit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			f := v.Type().Field(i)
			isFile := f.Name == "Source" || f.Name == "Sources"
			isQuoted := v.Type() == reflect.TypeFor[raftdiag.Quote]() && f.Name == "Text"
			if f.IsExported() && !isFile && !isQuoted {
				walk(v.Field(i), edit)
			}
		}
	}
}
