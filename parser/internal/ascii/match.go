package ascii

// At returns s[i], or 0 if i is out of range on either side.
func At(s []byte, i int) byte {
	if uint(i) < uint(len(s)) {
		return s[i]
	}
	return 0
}

// HasLayout reports whether s begins with layout, in which 0 matches any digit and ? any byte.
func HasLayout(s []byte, layout string) bool {
	if len(s) < len(layout) {
		return false
	}

	for i := range len(layout) {
		switch want := layout[i]; {
		case want == '?', want == '0' && IsDigit(s[i]):
		case want != s[i]:
			return false
		}
	}
	return true
}

// HasAnyPrefix reports whether s begins with one of the prefixes. It is slower than HasPrefix with constants.
func HasAnyPrefix(s []byte, prefixes ...string) bool {
	for _, prefix := range prefixes {
		if HasPrefix(s, prefix) {
			return true
		}
	}
	return false
}

// A Set is a lookup table for a class of bytes.
type Set [256]bool

// NewSet returns the set of the bytes in chars.
func NewSet(chars string) (set Set) {
	for i := range len(chars) {
		set[chars[i]] = true
	}
	return set
}

// Span returns the length of the longest prefix of s that consists of bytes in the set, at most limit.
func (set *Set) Span(s []byte, limit int) int {
	s = s[:min(len(s), limit)]
	for i, c := range s {
		if !set[c] {
			return i
		}
	}
	return len(s)
}
