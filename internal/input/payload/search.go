package payload

import (
	"regexp"
	"strings"
)

// A search is a regular expression whose matches all begin with one of a few words. It looks for those first: an expression that
// ignores case takes microseconds for each line, and a JSON report may quote a hundred thousand.
type search struct {
	pattern *regexp.Regexp
	words   []string // in lower case
}

func newSearch(pattern string, words ...string) search {
	return search{regexp.MustCompile(pattern), words}
}

// find returns the range of the first match, or nil.
func (s search) find(text string) []int {
	lower, first := toLowerASCII(text), len(text)
	for _, word := range s.words {
		if at := strings.Index(lower, word); at >= 0 {
			first = min(first, at)
		}
	}
	if first == len(text) {
		return nil
	}

	from := max(first-1, 0) // \b needs the byte before the word
	at := s.pattern.FindStringIndex(text[from:])
	if at == nil {
		return nil
	}
	return []int{from + at[0], from + at[1]}
}

// toLowerASCII keeps the offsets of a text, unlike strings.ToLower.
func toLowerASCII(text string) string {
	lower := []byte(text)
	for i, c := range lower {
		if 'A' <= c && c <= 'Z' {
			lower[i] = c + 'a' - 'A'
		}
	}
	return string(lower)
}
