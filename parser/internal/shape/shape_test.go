package shape

import (
	"bytes"
	"testing"
)

// Every byte value is tried at every position, for many line lengths.
func TestWrite(t *testing.T) {
	for n := range 50 {
		for first := range 256 {
			line, want := make([]byte, n), make([]byte, n)
			for i := range line {
				line[i] = byte(first + i*7)
				want[i] = line[i]
				if bytes.IndexByte([]byte("0123456789abcdef"), line[i]) >= 0 {
					want[i] = '0'
				}
			}
			room, portable := bytes.Repeat([]byte{'x'}, n+1), make([]byte, n)
			writePortable(portable, line)
			if got := Write(room, line); !bytes.Equal(got, want) || !bytes.Equal(portable, want) || room[n] != 'x' {
				t.Fatalf("%q: got %q, portable %q, want %q", line, room, portable, want)
			}
		}
	}
}

func TestMatches(t *testing.T) {
	for n := range 50 {
		model := bytes.Repeat([]byte{'3'}, n)
		for at := range n {
			for _, c := range []struct {
				value, mask byte
				want        bool
			}{{'3', 0xff, true}, {'4', 0xff, false}, {'4', 0xf0, true}, {'a', 0xf0, false}, {'a', 0, true}} {
				line, mask := bytes.Clone(model), bytes.Repeat([]byte{0xff}, n)
				line[at], mask[at] = c.value, c.mask
				if Matches(line, model, mask) != c.want || matchesPortable(line, model, mask) != c.want {
					t.Fatalf("%q with the mask %x at %d: want %t", line, c.mask, at, c.want)
				}
			}
		}
		if Matches(append(model, '3'), model, make([]byte, n+1)) {
			t.Fatalf("a longer line matches one of %d bytes", n)
		}
	}
}
