package payload

import (
	"iter"
	"strings"
	"unicode/utf8"
)

// A field is a key and its value in any notation, or a string without a key. Its numbers are offsets in the scanned text.
//
//	"user":"ann"    user=ann lee    User:ann    user: Name { first: "ann" }    "ann"
type field struct {
	key      string
	keyQuote string // empty for a bare key
	at       int    // where the key begins

	// The value is at least one word, string or bracket, which ends at to. Without quotes it may go on to the next key, at end.
	from, to, end int
}

// bareKeys says which keys without quotes a text has.
type bareKeys bool

const (
	equalsOnly     bareKeys = false // in a prefix and in prose, a colon ends a logger's name or a clause
	equalsOrColons bareKeys = true
)

// scanFields yields the fields of s from an offset on. Brackets without a key are punctuation, so the fields in them count too.
func scanFields(s string, from int, keys bareKeys) iter.Seq[field] {
	return func(yield func(field) bool) {
		for f, ok := findField(s, from, keys); ok && yield(f); {
			f, ok = findField(s, f.to, keys)
		}
	}
}

// findField returns the first field that begins at or after an offset.
func findField(s string, from int, keys bareKeys) (field, bool) {
	for i := from; i < len(s); i++ {
		if f, ok := readField(s, i, keys); ok {
			return f, true
		}
		if s[i] == '"' {
			to := i + measureString(s[i:], `"`)
			return field{at: i, from: i, to: to, end: to}, true
		}
	}
	return field{}, false
}

func readField(s string, at int, keys bareKeys) (field, bool) {
	f, separator := readKey(s, at)
	isColon := separator == ":" || separator == ": "
	if separator == "" || isColon && f.keyQuote == "" && keys == equalsOnly {
		return f, false
	}

	f.to = f.from + measureToken(s[f.from:])
	f.end = f.to

	isDelimited := f.to > f.from && strings.IndexByte(`"']})`, s[f.to-1]) >= 0 && !isInWord(byteAt(s, f.to))
	if isJSON := isColon && f.keyQuote != ""; !isJSON && !isDelimited {
		f.end = findValueEnd(s, f.to, separator)
	}
	return f, true
}

// readKey returns a field without the end of its value, and what separates that from its key. That is empty if no key begins at s[at].
func readKey(s string, at int) (f field, separator string) {
	f.at = at
	end := at
	switch c := s[at]; {
	case at > 0 && isInKey(s[at-1]):
		return f, ""
	case c == '"' || c == '\'':
		end += measureString(s[at:], s[at:at+1])
		f.key, f.keyQuote = s[at+1:max(end-1, at+1)], s[at:at+1]
		if byteAt(s, end) == ' ' && byteAt(s, end+1) == ':' {
			end++
		}
	default:
		for end < len(s) && isInKey(s[end]) {
			end++
		}
		f.key = s[at:end]
	}

	f.from = end + 1
	switch next := byteAt(s, end+1); {
	case end == at:
		return f, ""
	case byteAt(s, end) == '=' && next != '=':
		return f, "="
	case byteAt(s, end) != ':', f.keyQuote == "" && (isDigit(s[at]) || next == ':' || next == '/'): // a time, a module or a URL
		return f, ""
	case next != ' ':
		return f, ":"
	}

	for byteAt(s, f.from) == ' ' {
		f.from++
	}
	return f, ": "
}

// measureToken returns the length of the string, or of the word with its brackets, with which s begins.
func measureToken(s string) int {
	if quote := quoteOf(s); quote != "" {
		return measureString(s, quote)
	}

	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case opensGroup(s[i:]):
			n, _ := measureGroup(s[i:])
			i += n - 1
		case c == ' ' && i > 0 && isUpper(s[0]) && byteAt(s, i+1) == '{' && isInWord(s[i-1]): // the name of a struct of Rust
		case c <= ' ' || c == ',' || c == ']' || c == '}' || c == ')':
			return i
		}
	}
	return len(s)
}

func opensGroup(s string) bool {
	return s[0] == '[' || s[0] == '{' || s[0] == '(' || s[0] == '<' && protobufMessage.MatchString(s)
}

// measureGroup returns the length of the brackets with which s begins. If they are not closed, that is all of s.
func measureGroup(s string) (n int, isClosed bool) {
	isProtobuf := s[0] == '<' // elsewhere, those brackets are of an arrow or a comparison
	depth := 0
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case c == '[' || c == '{' || c == '(' || c == '<' && isProtobuf:
			depth++
		case c == ']' || c == '}' || c == ')' || c == '>' && isProtobuf:
			depth--
			if depth == 0 {
				return i + 1, true
			}
		case c == '"' || c == '\'' && !isInWord(s[i-1]):
			i += measureString(s[i:], s[i:i+1]) - 1
		}
	}
	return len(s), false
}

// findValueEnd returns where a value without quotes ends: before the next key, or at a bracket that it has not opened.
func findValueEnd(s string, from int, separator string) int {
	end := from
	for i := from; i < len(s) && s[i] != '\n'; i++ {
		switch c := s[i]; {
		case c == ']' || c == '}' || c == ')':
			return end
		case c <= ' ' || c == ',':
		case i > from && (s[i-1] <= ' ' || s[i-1] == ',') && startsNextField(s, i, separator):
			return end
		case opensGroup(s[i:]):
			n, _ := measureGroup(s[i:])
			i += n - 1
			end = i + 1
		default:
			end = i + 1
		}
	}
	return end
}

// startsNextField reports whether a key at s[at] ends the value of a field with the given separator.
func startsNextField(s string, at int, separator string) bool {
	f, own := readKey(s, at)
	switch {
	case own == "=":
		return byteAt(s, f.from) > ' ' // otherwise it may be the end of base64
	case own == "" || separator == "=":
		return false
	case separator == ":":
		return true
	}

	// Where commas separate the fields, a colon without one is that of an error, as in "dial tcp: refused".
	return strings.HasSuffix(s[:at], ", ") || !strings.Contains(s, ", ")
}

// quoteOf returns the quote with which a value begins, or "". That of a string of bytes begins with b.
func quoteOf(value string) string {
	rest := strings.TrimPrefix(value, "b")
	if c := byteAt(rest, 0); c != '"' && c != '\'' {
		return ""
	}
	return value[:len(value)-len(rest)+1]
}

// unquote returns a value without its quotes. The closing one may be cut off.
func unquote(value string) string {
	quote := openingQuote(value)
	return strings.TrimSuffix(value[len(quote):], strings.TrimPrefix(quote, "b"))
}

// spell returns a key or a name in lower case and without punctuation, so that prevLogIndex is prev_log_index.
func spell(name string) string {
	return strings.Map(func(c rune) rune {
		switch {
		case c == '_' || c == '-' || c == '@' || c == ' ':
			return -1
		case 'A' <= c && c <= 'Z':
			return c + 'a' - 'A'
		}
		return c
	}, name)
}

// byteAt returns s[i], or 0 outside s.
func byteAt(s string, i int) byte {
	if i < 0 || i >= len(s) {
		return 0
	}
	return s[i]
}

func isDigit(c byte) bool  { return '0' <= c && c <= '9' }
func isUpper(c byte) bool  { return 'A' <= c && c <= 'Z' }
func isLetter(c byte) bool { return 'a' <= c|0x20 && c|0x20 <= 'z' }
func isInWord(c byte) bool { return isLetter(c) || isDigit(c) || c == '_' || c >= utf8.RuneSelf }
func isInKey(c byte) bool  { return isInWord(c) || c == '.' || c == '-' || c == '@' }
