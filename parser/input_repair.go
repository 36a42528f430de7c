package parser

import (
	"bytes"
	"html"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// repair undoes damage that copying did to a line: a web page escapes it, an office program
// changes its spaces and quotes, a pager cuts it, a wrapper quotes it, Jira escapes it. It returns nil for a line
// without such damage.
func (p *reader) repair(s []byte) []byte {
	brace := bytes.IndexByte(s, '{') >= 0 || s[len(s)-1] == '}'
	escaped := hasWikiEscapes(s)
	if !brace && !escaped && isPlainASCII(s) {
		return nil
	}

	out := s
	p.cutInText = false
	if escaped {
		out = removeWikiEscapes(out)
	}
	if bytes.IndexByte(s, '&') >= 0 && containsOneOf(s, "&quot;", "&#", "&gt;", "&amp;") {
		out = []byte(html.UnescapeString(string(out)))
	}
	if !ascii.Valid(out) && hasTypography(out) {
		out = replaceTypography(out)
	}

	if !brace || quotesWholeObject(out) {
		// There is no JSON to unescape, or its envelope does that.
	} else if i := bytes.Index(out, []byte(`="{\"`)); i >= 0 && scan.ObjectLength(unescapeOnce(out[i+2:])) == 0 { // truncated JSON in logfmt
		out, p.cutInText = strconv.AppendQuote(bytes.Clone(out[:i+1]), string(closeObject(unescapeOnce(out[i+2:])))), true
	} else if i := bytes.Index(out, []byte(`{\"`)); i >= 0 { // escaped JSON in an unterminated string
		out = append(bytes.Clone(out[:i]), unescapeOnce(out[i:])...)
	} else if i := bytes.Index(out, []byte(`{""`)); i >= 0 && !bytes.Contains(out, []byte(`{"":`)) { // CSV quoting
		out = append(bytes.Clone(out[:i]), bytes.ReplaceAll(bytes.TrimRight(out[i:], `"`), []byte(`""`), []byte(`"`))...)
	}

	if whole := restoreObjectStart(out); whole != nil {
		out = whole
	}

	if object := bytes.Index(out, []byte(`{"`)); object >= 0 {
		if whole := scan.RepairObject(out[object:]); whole != nil {
			out = append(bytes.Clone(out[:object]), whole...)
		}
		if end := scan.ObjectLength(out[object:]); end == 0 {
			out = append(bytes.Clone(out[:object]), closeObject(out[object:])...)
			p.cutInText = bytes.HasSuffix(out, []byte(`"}`))
		}
	}

	if len(out) == len(s) && bytes.Equal(out, s) {
		return nil
	}

	p.repaired = ascii.WithSpareCapacity(append(p.repaired[:0], out...))
	return p.repaired
}

// quotesWholeObject reports whether s is a complete JSON object with another one in a string, as Docker keeps a JSON record.
func quotesWholeObject(s []byte) bool {
	if len(s) == 0 || s[0] != '{' {
		return false
	}
	inner := bytes.Index(s, []byte(`{\"`))
	return inner > 0 && scan.ObjectLength(s) == len(s) && scan.ObjectLength(unescapeOnce(s[inner:])) > 0
}

// isPlainASCII reports whether s can contain neither HTML entities nor typographic characters.
func isPlainASCII(s []byte) bool { return bytes.IndexByte(s, '&') < 0 && ascii.Valid(s) }

// hasWikiEscapes reports whether the first bracket or brace of a text has a backslash before it, as
// Jira and Markdown editors put it.
func hasWikiEscapes(s []byte) bool {
	i := bytes.IndexByte(s, '\\')
	return i >= 0 && isEscaped(s[i:], "{[") && !bytes.ContainsAny(s[:i], "{")
}

// isEscaped reports whether s starts with a backslash followed by a byte in set.
func isEscaped(s []byte, set string) bool { return len(s) > 1 && s[0] == '\\' && isOneOf(s[1], set) }

func removeWikiEscapes(s []byte) []byte {
	out := make([]byte, 0, len(s))
	for i := 0; i < len(s); i++ {
		switch {
		case s[i] != '\\' || i+1 == len(s):
		case strings.IndexByte("{}[]|*_-!#<>", s[i+1]) >= 0:
			i++
		default: // the text's own escape, which may be that of a backslash
			out = append(out, s[i])
			i++
		}
		out = append(out, s[i])
	}
	return out
}

// hasTypography reports whether s has typographic spaces, quotes or hyphens, as substituted by word processors and web
// pages.
func hasTypography(s []byte) bool {
	for i := 0; i+1 < len(s); i++ {
		if s[i] < 0x80 {
			continue
		}
		switch rest := s[i:]; {
		case ascii.HasPrefix(rest, "\u00a0"), ascii.HasPrefix(rest, "\ufeff"), ascii.HasPrefix(rest, "\u3000"),
			ascii.HasPrefix(rest, "\xe2\x80"): // U+2000 to U+203F
			return true
		}
	}
	return false
}

// replaceTypography replaces typographic spaces, quotes and hyphens with those of ASCII.
func replaceTypography(s []byte) []byte {
	return bytes.Map(func(r rune) rune {
		if isTypographicSpace(r) {
			return ' '
		}

		switch r {
		case '\u201c', '\u201d', '\u201e', '\u201f':
			return '"'
		case '\u2018', '\u2019':
			return '\''
		case '\u2010', '\u2011', '\u2013', '\u2014':
			return '-'
		case '\u200b', '\u200c', '\u200d', '\u2060', '\ufeff', '\u200e', '\u200f':
			return -1
		}
		return r
	}, s)
}

func isTypographicSpace(r rune) bool {
	return strings.ContainsRune("\u00a0\u2002\u2003\u2007\u2009\u202f\u3000", r)
}

// replaceSpaces returns s with spaces of ASCII for typographic ones. A line with those may still parse, with one in a key or a value.
func replaceSpaces(s []byte) []byte {
	if ascii.Valid(s) || !bytes.ContainsFunc(s, isTypographicSpace) {
		return s
	}

	return ascii.WithSpareCapacity(bytes.Map(func(r rune) rune {
		if isTypographicSpace(r) {
			return ' '
		}
		return r
	}, s))
}

// unescapeOnce removes one level of backslash escaping, up to the closing quote.
func unescapeOnce(s []byte) []byte {
	out := make([]byte, 0, len(s))
	for i := 0; i < len(s); i++ {
		switch {
		case s[i] == '"':
			return out
		case isEscaped(s[i:], `"\/`):
			i++
		}
		out = append(out, s[i])
	}
	return out
}

// closeObject completes a truncated JSON object, keeping what is left of the last value. It drops a partial key, and a
// partial one-word value, which could be mistaken for another node's ID.
func closeObject(s []byte) []byte {
	s = bytes.TrimRight(s, " \t\r>")
	s = bytes.TrimSuffix(bytes.TrimSuffix(s, []byte("…")), []byte("..."))
	var open []byte
	quoted, key, last := false, false, 0 // last is where the last whole member ends
	start := 0

	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			if !quoted {
				start = i
			}
			quoted = !quoted
		case quoted:
		case c == '{', c == '[':
			open = append(open, c+2)
			key = c == '{'
			last = i + 1
		case c == '}', c == ']':
			if len(open) > 0 {
				open = open[:len(open)-1]
			}
			key, last = false, i+1
		case c == ',':
			key, last = len(open) > 0 && open[len(open)-1] == '}', i
		case c == ':':
			key = false
		}
	}

	out := bytes.Clone(s)
	switch {
	case key, quoted && bytes.IndexByte(s[start:], ' ') < 0:
		out = out[:last]
	case quoted:
		for n := len(out); n > start+1 && out[n-1] == '\\'; n-- {
			out = out[:n-1]
		}
		out = append(out, '"')
	default:
		switch t := bytes.TrimRight(out, " "); {
		case len(t) == 0:
		case t[len(t)-1] == ':':
			out = append(t, "null"...)
		case t[len(t)-1] == ',':
			out = t[:len(t)-1]
		case ascii.IsLetter(t[len(t)-1]) || t[len(t)-1] == '.': // a partial literal, such as tru
			out = t[:last]
		}
	}

	for i := len(open) - 1; i >= 0; i-- {
		out = append(out, open[i])
	}
	return out
}

// restoreObjectStart repairs a JSON object whose first bytes are missing, by dropping everything before its first complete
// member. It returns nil for any other line.
func restoreObjectStart(s []byte) []byte {
	msg := bytes.Index(s, []byte(`"msg":"`))
	lacksOpeningBrace := len(s) >= 20 && s[0] != '{' && s[len(s)-1] == '}'
	if !lacksOpeningBrace || msg < 0 || bytes.Contains(s[:msg], []byte(`{"`)) {
		return nil
	}
	i := bytes.Index(s[:msg+1], []byte(`,"`))
	if i < 0 {
		i = msg - 1
	}
	return append([]byte{'{'}, s[i+1:]...)
}
