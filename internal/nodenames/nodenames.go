// Package nodenames restores the names of nodes in a report. The judges know a named node only by the hash of its name.
package nodenames

import (
	"reflect"

	"github.com/raftdiag/raftdiag"
)

// Restore replaces the hashes in every string that the pointer p leads to, except file names and quoted lines.
func Restore(p any, names raftdiag.NodeNames) { walk(reflect.ValueOf(p), names) }

func walk(v reflect.Value, names raftdiag.NodeNames) {
	switch v.Kind() {
	case reflect.String:
		if text := names.Replace(v.String()); text != v.String() { // other groups may be reading it
			v.SetString(text)
		}
	case reflect.Pointer:
		walk(v.Elem(), names)
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.String && v.Len() > 0 { // it may be the catalogue's own list
			v.Set(reflect.AppendSlice(reflect.Zero(v.Type()), v))
		}
		for i := range v.Len() {
			walk(v.Index(i), names)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			f := v.Type().Field(i)
			isFile := f.Name == "Source" || f.Name == "Sources"
			isQuoted := v.Type() == reflect.TypeFor[raftdiag.Quote]() && f.Name == "Text"
			if f.IsExported() && !isFile && !isQuoted {
				walk(v.Field(i), names)
			}
		}
	}
}
