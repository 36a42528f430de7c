package probe

import (
	"math"
	"reflect"
)

// Flag returns 1 for true and 0 for false.
func Flag(b bool) int64 {
	if b {
		return 1
	}
	return 0
}

// Number reduces an ID, an address or a connection to an integer. nil is -1.
func Number(x interface{}) int64 {
	switch v := reflect.ValueOf(x); v.Kind() {
	case reflect.Invalid:
		return -1
	case reflect.Ptr, reflect.Chan:
		return int64(v.Pointer())
	}
	return Hash(x)
}

// Hash returns a hash of a command that is the same before and after a transfer by gob: pointers are followed,
// unexported fields are ignored, and all empty values give 0. The limit on depth ends cyclic values.
func Hash(command interface{}) int64 { return hashValue(reflect.ValueOf(command), 12) }

func hashValue(v reflect.Value, depth int) (sum int64) {
	switch kind := v.Kind(); {
	case depth == 0 || !v.IsValid() || !v.CanInterface():
	case kind == reflect.Bool:
		return Flag(v.Bool())
	case kind <= reflect.Int64:
		return v.Int()
	case kind <= reflect.Uintptr:
		return int64(v.Uint())
	case kind <= reflect.Float64 && v.Float() == math.Trunc(v.Float()): // JSON restores an integer as a float
		return int64(v.Float())
	case kind <= reflect.Float64:
		return int64(math.Float64bits(v.Float()))
	case kind == reflect.Ptr || kind == reflect.Interface:
		return hashValue(v.Elem(), depth)
	case kind == reflect.String || kind == reflect.Slice || kind == reflect.Array:
		for i := 0; i < v.Len(); i++ {
			sum = Mix(sum + 1 + hashValue(v.Index(i), depth-1))
		}
	case kind == reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			sum = Mix(sum + hashValue(v.Field(i), depth-1))
		}
	case kind == reflect.Map:
		for it := v.MapRange(); it.Next(); {
			sum += Mix(Mix(1+hashValue(it.Key(), depth-1)) + hashValue(it.Value(), depth-1))
		}
	}
	return sum
}

// Mix scatters the bits of x, and maps 0 to 0.
func Mix(x int64) int64 {
	u := uint64(x) * 0x9e3779b97f4a7c15
	return int64(u ^ u>>29)
}
