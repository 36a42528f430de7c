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
	if !brace && !escaped && bytes.IndexByte(s, '&') < 0 && ascii.Valid(s) {
		return nil
	}
	out := s
	p.cutInText = false
	if escaped {
		out = removeWikiEscapes(out)
	}
	if bytes.IndexByte(s, '&') >= 0 && (bytes.Contains(s, []byte("&quot;")) || bytes.Contains(s, []byte("&#")) || bytes.Contains(s, []byte("&gt;")) || bytes.Contains(s, []byte("&amp;"))) {
		out = []byte(html.UnescapeString(string(out)))
	}
	if !ascii.Valid(out) && hasTypography(out) {
		out = replaceTypography(out)
	}
	if !brace {
		// no record within
	} else if i := bytes.Index(out, []byte(`="{\"`)); i >= 0 && scan.ObjectLength(unescapeOnce(out[i+2:])) == 0 { // a record in a value of logfmt, cut
		out, p.cutInText = strconv.AppendQuote(bytes.Clone(out[:i+1]), string(closeObject(unescapeOnce(out[i+2:])))), true
	} else if i := bytes.Index(out, []byte(`{\"`)); i >= 0 { // a text within a text, whose end is missing
		out = append(bytes.Clone(out[:i]), unescapeOnce(out[i:])...)
	} else if i := bytes.Index(out, []byte(`{""`)); i >= 0 && !bytes.Contains(out, []byte(`{"":`)) { // a table's quotes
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

// hasWikiEscapes reports whether the first bracket or brace of a text has a backslash before it, as
// Jira and Markdown editors put it.
func hasWikiEscapes(s []byte) bool {
	i := bytes.IndexByte(s, '\\')
	return i >= 0 && i+1 < len(s) && (s[i+1] == '{' || s[i+1] == '[') && !bytes.ContainsAny(s[:i], "{")
}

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

// hasTypography reports whether a text holds spaces, quotes or hyphens that no logger
// writes and that programs for letters and web pages put in their place.
func hasTypography(s []byte) bool {
	for i := 0; i+1 < len(s); i++ {
		if s[i] < 0x80 {
			continue
		}
		if s[i] == 0xc2 && s[i+1] == 0xa0 || s[i] == 0xe2 && s[i+1] == 0x80 || ascii.HasPrefix(s[i:], "\ufeff") || ascii.HasPrefix(s[i:], "\u3000") {
			return true
		}
	}
	return false
}

// replaceTypography replaces typographic spaces, quotes and hyphens with those of ASCII.
func replaceTypography(s []byte) []byte {
	return bytes.Map(func(r rune) rune {
		switch r {
		case '\u00a0', '\u2002', '\u2003', '\u2007', '\u2009', '\u202f', '\u3000':
			return ' '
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

// unescapeOnce takes one level of backslashes off, up to the quote that ends the text.
func unescapeOnce(s []byte) []byte {
	out := make([]byte, 0, len(s))
	for i := 0; i < len(s); i++ {
		switch {
		case s[i] == '"':
			return out
		case s[i] == '\\' && i+1 < len(s) && (s[i+1] == '"' || s[i+1] == '\\' || s[i+1] == '/'):
			i++
		}
		out = append(out, s[i])
	}
	return out
}

// closeObject ends an object that was cut: the last value is kept as far as it goes. Half a
// name is dropped, and half of a single word: it may be an id, and would be another node's.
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
		case ascii.IsLetter(t[len(t)-1]) || t[len(t)-1] == '.': // tru
			out = t[:last]
		}
	}
	for i := len(open) - 1; i >= 0; i-- {
		out = append(out, open[i])
	}
	return out
}

// restoreObjectStart gives an object whose first bytes are missing a head: what is in front
// of its first whole member is dropped. It returns nil for all else.
func restoreObjectStart(s []byte) []byte {
	msg := bytes.Index(s, []byte(`"msg":"`))
	if len(s) < 20 || s[0] == '{' || s[len(s)-1] != '}' || msg < 0 || bytes.Contains(s[:msg], []byte(`{"`)) {
		return nil
	}
	i := bytes.Index(s[:msg+1], []byte(`,"`))
	if i < 0 {
		i = msg - 1
	}
	return append([]byte{'{'}, s[i+1:]...)
}
