package status

import (
	"bytes"
	"regexp"
	"strings"
)

// A page is a line cursor over the text of an output. It strips quote marks and terminal escapes.
type page struct {
	format *format
	text   []byte
	quote  int // bytes of indentation and quote marks before the first line
	at     int // offset of the next line
	lines  int // lines consumed
	head   func() heading
}

// maxOutputBytes limits the size of an output.
const maxOutputBytes = 16 << 20

// peek returns the next line without consuming it.
func (p *page) peek() (string, bool) {
	line, _, ok := p.lineAt(p.at)
	return line, ok
}

// next consumes the next line.
func (p *page) next() (string, bool) {
	line, end, ok := p.lineAt(p.at)
	if ok {
		p.at, p.lines = end, p.lines+1
	}
	return line, ok
}

func (p *page) lineAt(at int) (line string, end int, ok bool) {
	if at >= len(p.text) || at > maxOutputBytes {
		return "", at, false
	}
	raw := p.text[at:]
	if nl := bytes.IndexByte(raw, '\n'); nl >= 0 {
		raw = raw[:nl]
	}
	end = min(at+len(raw)+1, len(p.text))
	return string(p.stripDecoration(raw)), end, true
}

// stripDecoration removes quote marks, colours and a trailing carriage return.
func (p *page) stripDecoration(raw []byte) []byte {
	raw = bytes.TrimRight(raw, "\r")
	for i := 0; i < p.quote && len(raw) > 0 && strings.IndexByte(" \t>", raw[0]) >= 0; i++ {
		raw = raw[1:]
	}
	if bytes.IndexByte(raw, 0x1b) < 0 {
		return raw
	}
	return stripEscapes(raw)
}

var colour = regexp.MustCompile("\x1b\\[[0-9;?]*[a-zA-Z]")

// drawn maps the terminal's line-drawing character set, which appears in files as letters between escapes, to Unicode.
var drawn = strings.NewReplacer("l", "┌", "k", "┐", "m", "└", "j", "┘", "t", "├", "u", "┤", "v", "┴", "w", "┬", "n", "┼", "q", "─", "x", "│")

// stripEscapes removes colours and converts line drawing to Unicode.
func stripEscapes(raw []byte) []byte {
	s := colour.ReplaceAllString(string(raw), "")
	for {
		at := strings.Index(s, "\x1b(0")
		if at < 0 {
			return []byte(strings.ReplaceAll(s, "\x1b(B", ""))
		}
		inner, rest, _ := strings.Cut(s[at+3:], "\x1b(B")
		s = s[:at] + drawn.Replace(inner) + rest
	}
}

// A pair is a "key: value" line.
type pair struct {
	key, value string
	line       int // from 1
}

// takePairs consumes lines with a key and a value separated by sep, up to the first other line.
func (p *page) takePairs(sep string) []pair {
	var out []pair
	for {
		line, ok := p.peek()
		if !ok || strings.TrimSpace(line) == "" {
			return out
		}
		key, value, ok := strings.Cut(line, sep)
		if !ok {
			if key, ok = strings.CutSuffix(line, strings.TrimRight(sep, " \t")); !ok {
				return out
			}
		}
		p.next()
		out = append(out, pair{strings.TrimSpace(key), strings.TrimSpace(value), p.lines})
	}
}
