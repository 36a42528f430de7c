package parser

import (
	"bytes"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// Most lines of an application are not about Raft, and each would be tried against all
// envelopes and rules. They repeat with other numbers, so the reader remembers their shapes.

// otherLines are the shapes of lines that no format reads, with their envelopes.
type otherLines struct {
	known map[string]envelope
	shape []byte // of the newest line
}

const (
	maxOtherLines = 1 << 12
	longestShape  = 512
)

// readUnlessSeen is readBuiltin, which it skips for a line whose shape said nothing of Raft
// before.
func (p *reader) readUnlessSeen(s []byte, it *item) outcome {
	o := &p.others
	t, rest := p.cutInfoHead(s)
	if rest == nil || !p.skipsFreeform || p.cut || len(rest) > longestShape {
		return p.readBuiltin(s, it)
	}
	var timeless bool
	if o.shape, timeless = shapeOf(o.shape[:0], rest); !timeless {
		return p.readBuiltin(s, it)
	}
	if env, ok := o.known[string(o.shape)]; ok {
		it.setOtherLine(t, env)
		return raft
	}
	extra := len(p.extra)
	p.fitted = false
	got := p.readBuiltin(s, it)
	plain := item{line: it.line, row: -1}
	plain.setOtherLine(t, it.env)
	if got == raft && *it == plain && len(p.extra) == extra && !p.fitted && p.rec.level <= raftdiag.Info && p.rec.level != raftdiag.UnknownLevel && !p.needsDigits(o.shape) {
		if o.known == nil || len(o.known) == maxOtherLines {
			o.known = map[string]envelope{}
		}
		o.known[string(o.shape)] = it.env
	}
	return got
}

// cutInfoHead returns the stamp of a line that begins as tracing and slog write one below the level
// of warnings, and what follows the stamp; nil for other lines.
func (p *reader) cutInfoHead(s []byte) (raftdiag.Stamp, []byte) {
	s, object := bytes.CutPrefix(s, []byte(`{"time":"`))
	t, n := p.clock.Read(s)
	rest := s[n:]
	level, quoted := bytes.CutPrefix(bytes.TrimLeft(rest, " "), []byte(`","level":"`))
	if n == 0 || object != quoted || !ascii.HasPrefix(level, "INFO") && !ascii.HasPrefix(level, "DEBUG") && !ascii.HasPrefix(level, "TRACE") {
		return 0, nil
	}
	return t, rest
}

// shapeOf appends s with a 0 for each run of digits. timeless is false where a colon is between
// digits: a second stamp would win over the first.
func shapeOf(out, s []byte) (shape []byte, timeless bool) {
	out = slices.Grow(out, len(s))[:len(s)]
	n := 0
	for i := 0; i < len(s); i++ {
		c := s[i]
		if ascii.IsDigit(c) {
			for c = '0'; i+1 < len(s) && ascii.IsDigit(s[i+1]); {
				i++
			}
			if i+2 < len(s) && s[i+1] == ':' && ascii.IsDigit(s[i+2]) && i+4 < len(s) && s[i+4] == ':' {
				return out[:n], false
			}
		}
		out[n] = c
		n++
	}
	return out[:n], true
}

// needsDigits reports whether a rule's text with digits may fit other lines of a shape.
func (p *reader) needsDigits(shape []byte) bool {
	return slices.ContainsFunc(p.packs.rules().digitTexts(), func(text []byte) bool { return bytes.Contains(shape, text) })
}

func (x *ruleIndex) findDigitTexts() (list [][]byte) {
	for _, r := range x.rules {
		longest := ""
		for _, part := range r.t.Parts {
			if len(part.Text) > len(longest) && strings.ContainsAny(part.Text, ascii.Digits) {
				longest = part.Text
			}
		}
		if longest != "" {
			shape, _ := shapeOf(nil, []byte(longest))
			list = append(list, shape)
		}
	}
	return list
}
