package ascii

import "testing"

func TestAt(t *testing.T) {
	for i, want := range map[int]byte{-1: 0, 0: 'a', 1: 'b', 2: 0} {
		if got := At([]byte("abc")[:2], i); got != want {
			t.Errorf("index %d: got %q, want %q", i, got, want)
		}
	}
}

func TestHasLayout(t *testing.T) {
	for text, want := range map[string]bool{"I05:": true, "?90: x": true, "I05": false, "I0x:": false, "I05.": false} {
		if got := HasLayout([]byte(text), "?00:"); got != want {
			t.Errorf("%q: got %t, want %t", text, got, want)
		}
	}
}

func TestSpan(t *testing.T) {
	digits := NewSet(Digits)
	for text, want := range map[string]int{"": 0, "x1": 0, "1x1": 1, "12": 2, "12345": 3} {
		if got := digits.Span([]byte(text), 3); got != want {
			t.Errorf("%q: got %d, want %d", text, got, want)
		}
	}
}
