package parser

import (
	"bytes"
	"encoding/binary"
	"html"
	"strconv"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/intake"
)

// Text is damaged on its way: a web page escapes it, an office program puts other
// spaces and quotes into it, a pager cuts it, a wrapper quotes it. mend undoes that
// for a line that makes no sense as it stands. It answers nil for a line that shows
// no such damage.
func (p *reader) mend(s []byte) []byte {
	brace := bytes.IndexByte(s, '{') >= 0 || s[len(s)-1] == '}'
	if !brace && bytes.IndexByte(s, '&') < 0 && ascii(s) {
		return nil
	}
	out := s
	p.cutInText = false
	if bytes.IndexByte(s, '&') >= 0 && (bytes.Contains(s, []byte("&quot;")) || bytes.Contains(s, []byte("&#")) || bytes.Contains(s, []byte("&gt;")) || bytes.Contains(s, []byte("&amp;"))) {
		out = []byte(html.UnescapeString(string(out)))
	}
	if !ascii(out) && typeset(out) {
		out = plainSigns(out)
	}
	if !brace {
		// no record within
	} else if i := bytes.Index(out, []byte(`="{\"`)); i >= 0 && closedAt(unescaped(out[i+2:])) == 0 { // a record in a value of logfmt, cut
		out, p.cutInText = strconv.AppendQuote(bytes.Clone(out[:i+1]), string(closed(unescaped(out[i+2:])))), true
	} else if i := bytes.Index(out, []byte(`{\"`)); i >= 0 { // a text within a text, whose end is missing
		out = append(bytes.Clone(out[:i]), unescaped(out[i:])...)
	} else if i := bytes.Index(out, []byte(`{""`)); i >= 0 && !bytes.Contains(out, []byte(`{"":`)) { // a table's quotes
		out = append(bytes.Clone(out[:i]), bytes.ReplaceAll(bytes.TrimRight(out[i:], `"`), []byte(`""`), []byte(`"`))...)
	}
	if whole := headless(out); whole != nil {
		out = whole
	}
	if object := bytes.Index(out, []byte(`{"`)); object >= 0 {
		if whole := wholeObject(out[object:]); whole != nil {
			out = append(bytes.Clone(out[:object]), whole...)
		}
		if end := closedAt(out[object:]); end == 0 {
			out = append(bytes.Clone(out[:object]), closed(out[object:])...)
			p.cutInText = bytes.HasSuffix(out, []byte(`"}`))
		}
	}
	if len(out) == len(s) && bytes.Equal(out, s) {
		return nil
	}
	p.mended = roomy(append(p.mended[:0], out...))
	return p.mended
}

// wholeObject is an object without what makes it no JSON although nothing is missing: a
// comma behind its last member, and letters in a code page of East Asia, whose second
// byte may be a backslash. It answers nil for one that shows neither.
func wholeObject(s []byte) []byte {
	out := bytes.TrimRight(s, " \t\r,")
	if n := len(out); n > 2 && out[n-1] == '}' {
		if body := bytes.TrimRight(out[:n-1], " \t"); body[len(body)-1] == ',' {
			out = append(bytes.Clone(body[:len(body)-1]), '}')
		}
	}
	if !ascii(out) && !gjson.ValidBytes(out) {
		if other := intake.WithoutPairs(out); other != nil {
			out = other
		}
	}
	if len(out) == len(s) && bytes.Equal(out, s) {
		return nil
	}
	return out
}

// ascii reports whether a text holds nothing else.
func ascii(s []byte) bool {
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

// typeset reports whether a text holds spaces, quotes or hyphens that no logger
// writes and that programs for letters and web pages put in their place.
func typeset(s []byte) bool {
	for i := 0; i+1 < len(s); i++ {
		if s[i] < 0x80 {
			continue
		}
		if s[i] == 0xc2 && s[i+1] == 0xa0 || s[i] == 0xe2 && s[i+1] == 0x80 || has(s[i:], "\ufeff") || has(s[i:], "\u3000") {
			return true
		}
	}
	return false
}

// plainSigns puts plain signs in their place.
func plainSigns(s []byte) []byte {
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

// unescaped takes one level of backslashes off, up to the quote that ends the text.
func unescaped(s []byte) []byte {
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

// closedAt is the length of the object at the start of s, 0 if it does not end.
func closedAt(s []byte) int {
	deep, quoted := 0, false
	for i := 0; i < len(s); i++ {
		switch c := s[i]; {
		case quoted && c == '\\':
			i++
		case c == '"':
			quoted = !quoted
		case quoted:
		case c == '{', c == '[':
			deep++
		case c == '}', c == ']':
			if deep--; deep == 0 {
				return i + 1
			}
		}
	}
	return 0
}

// closed ends an object that was cut: the last value is kept as far as it goes. Half a
// name is dropped, and half of a single word: it may be an id, and would be another node's.
func closed(s []byte) []byte {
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
		case letter(t[len(t)-1]) || t[len(t)-1] == '.': // tru
			out = t[:last]
		}
	}
	for i := len(open) - 1; i >= 0; i-- {
		out = append(out, open[i])
	}
	return out
}

// headless gives an object whose first bytes are missing a head: what stands in front
// of its first whole member is dropped. It answers nil for all else.
func headless(s []byte) []byte {
	if len(s) < 20 || s[0] == '{' || s[len(s)-1] != '}' || bytes.Contains(s, []byte(`{"`)) || !bytes.Contains(s, []byte(`"msg":"`)) {
		return nil
	}
	i := bytes.Index(s, []byte(`,"`))
	if i < 0 {
		return nil
	}
	return append([]byte{'{'}, s[i+1:]...)
}
