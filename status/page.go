package status

import (
	"bytes"
	"regexp"
	"strings"
)

// A page is the text on which an output begins, line by line, without what a
// terminal or a paste put around the lines.
type page struct {
	format *format
	text   []byte
	quote  int // how many bytes of blanks and marks stand before the first line
	at     int // of the next line
	lines  int // taken
	head   func() heading
}

// mostAnswer is how long an output may be.
const mostAnswer = 16 << 20

// peek is the next line.
func (p *page) peek() (string, bool) {
	line, _, ok := p.lineAt(p.at)
	return line, ok
}

// next takes the next line.
func (p *page) next() (string, bool) {
	line, end, ok := p.lineAt(p.at)
	if ok {
		p.at, p.lines = end, p.lines+1
	}
	return line, ok
}

func (p *page) lineAt(at int) (line string, end int, ok bool) {
	if at >= len(p.text) || at > mostAnswer {
		return "", at, false
	}
	raw := p.text[at:]
	if nl := bytes.IndexByte(raw, '\n'); nl >= 0 {
		raw = raw[:nl]
	}
	end = min(at+len(raw)+1, len(p.text))
	return string(p.stripDecoration(raw)), end, true
}

// stripDecoration is a line without quoting, colours and the return at its end.
func (p *page) stripDecoration(raw []byte) []byte {
	raw = bytes.TrimRight(raw, "\r")
	for i := 0; i < p.quote && len(raw) > 0 && (raw[0] == ' ' || raw[0] == '\t' || raw[0] == '>'); i++ {
		raw = raw[1:]
	}
	if bytes.IndexByte(raw, 0x1b) < 0 {
		return raw
	}
	return stripEscapes(raw)
}

var colour = regexp.MustCompile("\x1b\\[[0-9;?]*[a-zA-Z]")

// drawn are the characters of the terminals' line drawing, which programs write to
// files as letters between escapes.
var drawn = strings.NewReplacer("l", "┌", "k", "┐", "m", "└", "j", "┘", "t", "├", "u", "┤", "v", "┴", "w", "┬", "n", "┼", "q", "─", "x", "│")

// stripEscapes is a line without colours, and with lines drawn as characters.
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

// section takes lines of "key: value" as long as they are, with any indent, and
// answers them in order.
type pair struct {
	key, value string
	line       int // from 1
	indent     int
}

// takePairs takes the lines that hold a key and a value, parted by sep, until one holds
// none. Empty lines end them unless gaps is set.
func (p *page) takePairs(sep string, gaps bool) []pair {
	var out []pair
	for {
		line, ok := p.peek()
		if !ok {
			return out
		}
		if strings.TrimSpace(line) == "" {
			if !gaps || len(out) == 0 {
				return out
			}
			at, lines := p.at, p.lines
			p.next()
			if after, ok := p.peek(); !ok || !strings.Contains(after, strings.TrimSpace(sep)) {
				p.at, p.lines = at, lines
				return out
			}
			continue
		}
		key, value, ok := strings.Cut(line, sep)
		if !ok {
			if key, ok = strings.CutSuffix(line, strings.TrimRight(sep, " \t")); !ok {
				return out
			}
		}
		p.next()
		name := strings.TrimLeft(key, " \t")
		out = append(out, pair{strings.TrimSpace(name), strings.TrimSpace(value), p.lines, len(key) - len(name)})
	}
}
