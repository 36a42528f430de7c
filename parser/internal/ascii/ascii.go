package ascii

import "encoding/binary"

// Sets of characters.
const (
	Digits       = "0123456789"
	UpperLetters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	LowerLetters = "abcdefghijklmnopqrstuvwxyz"
	Alnum        = Digits + UpperLetters + LowerLetters
	WordBytes    = Alnum + "-_./@" // as used in host, file and logger names
)

// AppendLower appends s to dst with its ASCII letters in lower case.
func AppendLower(dst, s []byte) []byte {
	dst = append(dst, s...)
	added := dst[len(dst)-len(s):]
	for i, c := range added {
		if c >= 'A' && c <= 'Z' {
			added[i] = c | 0x20
		}
	}
	return dst
}

// IsWordByte reports whether c is one of WordBytes.
func IsWordByte(c byte) bool { return inWord[c] }

var inWord = NewSet(WordBytes)

// WordLen returns the length of the run of WordBytes at the start of s, at most limit.
func WordLen(s []byte, limit int) int { return inWord.Span(s, limit) }

// Valid reports whether s holds only ASCII.
func Valid(s []byte) bool {
	var all uint64
	for len(s) >= 8 {
		all |= binary.LittleEndian.Uint64(s)
		s = s[8:]
	}
	for _, c := range s {
		all |= uint64(c)
	}
	return all&0x8080808080808080 == 0
}

// AllDigits reports whether s has only digits, and at least one.
func AllDigits(s string) bool {
	for i := range len(s) {
		if !IsDigit(s[i]) {
			return false
		}
	}
	return s != ""
}

// IsLetter reports whether c is an ASCII letter.
func IsLetter(c byte) bool { return IsLower(c | 0x20) }

// IsAlnum reports whether c is an ASCII letter or digit.
func IsAlnum(c byte) bool { return IsDigit(c) || IsLetter(c) }

// IsUpper reports whether c is an upper-case ASCII letter.
func IsUpper(c byte) bool { return c >= 'A' && c <= 'Z' }

// IsLower reports whether c is a lower-case ASCII letter.
func IsLower(c byte) bool { return c >= 'a' && c <= 'z' }

// HasPrefix reports whether s begins with prefix. A constant prefix is compared without a call.
func HasPrefix(s []byte, prefix string) bool {
	return len(s) >= len(prefix) && string(s[:len(prefix)]) == prefix
}

// HasSuffix reports whether s ends with end.
func HasSuffix(s []byte, end string) bool {
	return len(s) >= len(end) && string(s[len(s)-len(end):]) == end
}

// InIdentifier is true for letters, digits and the underscore.
var InIdentifier = NewSet(Alnum + "_")

// IsDigit reports whether c is a decimal digit.
func IsDigit(c byte) bool { return c-'0' <= 9 }

// IsBlank reports whether c is a space or a tab.
func IsBlank(c byte) bool { return c == ' ' || c == '\t' }

// IsSpace reports whether c is a blank or a line ending.
func IsSpace(c byte) bool { return IsBlank(c) || c == '\r' || c == '\n' }

// IsQuote reports whether c is a double quote, a single quote or a backtick.
func IsQuote(c byte) bool { return c == '"' || c == '\'' || c == '`' }

// IsOpenBracket reports whether c is (, [ or {.
func IsOpenBracket(c byte) bool { return c == '(' || c == '[' || c == '{' }

// IsCloseBracket reports whether c is ), ] or }.
func IsCloseBracket(c byte) bool { return c == ')' || c == ']' || c == '}' }
