package logtext

import "testing"

func TestDefuse(t *testing.T) {
	for line, want := range map[string]string{
		"  ::error::x":               "  : :error::x",
		"::add-mask::x":              ": :add-mask::x",
		"::add mask::x":              ": :add mask::x",
		"::add::x":                   ": :add::x",
		"::1%a::error":               ": :1%a::error",
		":: error::x":                ": : error::x",
		"  ::1, not 10.0.0.2":        "  ::1, not 10.0.0.2",
		"::ffff:10.0.0.2\" refused":  "::ffff:10.0.0.2\" refused",
		"valid for 127.0.0.1, ::1 x": "valid for 127.0.0.1, ::1 x",
	} {
		if got := Defuse(line); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
