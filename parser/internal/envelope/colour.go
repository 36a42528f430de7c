package envelope

import "github.com/raftdiag/raftdiag/parser/internal/ascii"

var inColourCode = ascii.NewSet(ascii.Digits + ";")

// ColourAt reads the rest of a colour code, as in 32m, 0m and 1;31m.
func ColourAt(s []byte) int {
	if n := inColourCode.Span(s, 11); ascii.At(s, n) == 'm' {
		return n + 1
	}
	return 0
}

// WithoutColour removes colour codes such as ESC[32m. If esc is false it also removes [32m, which remains when copying drops
// the ESC byte.
func (p *Reader) WithoutColour(s []byte, esc bool) []byte {
	out := p.plain[:0]
	for i := 0; i < len(s); {
		c := s[i]
		switch {
		case c == 0x1b && i+1 < len(s) && s[i+1] == '[':
			i += 2
			for i < len(s) && s[i] < '@' {
				i++
			}
			i++
		case c == 0x1b:
			i++
		case c == '[' && !esc && ColourAt(s[i+1:]) > 0:
			i += 1 + ColourAt(s[i+1:])
		default:
			out = append(out, c)
			i++
		}
	}

	p.plain = ascii.WithSpareCapacity(out)
	return p.plain
}
