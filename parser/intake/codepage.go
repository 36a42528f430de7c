package intake

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/width"
)

// PlainText trims white space from s and converts full-width letters and digits to ASCII.
func PlainText(s string) string {
	for i := range len(s) {
		if s[i] >= utf8.RuneSelf {
			s = width.Narrow.String(s)
			break
		}
	}
	return strings.TrimSpace(s)
}

// WithoutPairs repairs JSON in an East Asian double-byte code page, where the second byte of a character may be a backslash.
// It returns a copy of the same length with those bytes replaced, or nil if there are none.
func WithoutPairs(s []byte) []byte {
	if bytes.IndexByte(s, '\\') < 0 || utf8.Valid(s) {
		return nil
	}

	var out []byte
	for i := 0; i+1 < len(s); i++ {
		if s[i] < 0x80 {
			continue
		}
		if s[i+1] == '\\' {
			if out == nil {
				out = bytes.Clone(s)
			}
			out[i+1] = '_'
		}
		if s[i+1] >= 0x40 {
			i++
		}
	}
	return out
}
