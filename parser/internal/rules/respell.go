package rules

import (
	"bytes"
	"math"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// The last line of a server is often the only one that explains a failure, and its letter case and
// quotation marks change between versions and wrappers. The rules for such lines match without them.

// minRespelledText is how much text a rule must have to match in another spelling.
const minRespelledText = 12

// exitRules are the rules for the last line of a process, by their folded anchors.
type exitRules struct {
	numbers []int32 // in the ruleIndex
	index   *template.Index
}

func newExitRules(rules []*Rule, takes func(*Rule) bool) *exitRules {
	x := &exitRules{}
	var anchors []string
	for i, r := range rules {
		if r.effect.sign == model.Died && r.t.Weight >= minRespelledText && takes(r) {
			x.numbers, anchors = append(x.numbers, int32(i)), append(anchors, string(appendFolded(nil, ascii.Bytes(r.t.Anchor))))
		}
	}
	x.index = template.NewIndex(anchors)
	return x
}

// appendFolded appends s in lower case, with one kind of quotation mark. The length stays the same.
func appendFolded(out, s []byte) []byte {
	for _, c := range s {
		switch {
		case c >= 'A' && c <= 'Z':
			c += 'a' - 'A'
		case c == '"' || c == '`':
			c = '\''
		}
		out = append(out, c)
	}
	return out
}

// mayBeLastLine reports whether a process may have exited with the record. Many print their last error without a level.
func mayBeLastLine(r *envelope.Record) bool {
	if r.Level != model.UnknownLevel {
		return r.Level >= model.Error
	}
	head := r.Msg[:min(len(r.Msg), 80)]
	return bytes.Contains(head, []byte("rror")) || bytes.Contains(head, []byte("Exception"))
}

// fitRespelled reads a record that differs from the text of an exit rule only in letter case or quotation marks.
func (x *ruleIndex) fitRespelled(p *Reader, rec *envelope.Record, e *model.Event, exits *exitRules) *Rule {
	original := rec.Msg
	p.folded = appendFolded(p.folded[:0], original[:min(len(original), maxSearched)])
	var room [8]int32
	for _, k := range exits.index.Find(p.folded, room[:0]) {
		n := exits.numbers[k]
		rec.Msg = respell(original, p.folded, x.rules[n].t)
		if bytes.Equal(rec.Msg, original) {
			continue
		}
		p.found = append(p.found[:0], n)
		if r := x.firstMatch(p, rec, e, math.MaxInt); r != nil {
			return r
		}
	}

	rec.Msg = original
	return nil
}

// respell returns a copy of msg in which the texts of a template are spelled as they are there.
func respell(msg, folded []byte, t *template.Template) []byte {
	out, from := ascii.CloneWithSpareCapacity(msg), 0
	for _, part := range t.Parts {
		at := bytes.Index(folded[from:], appendFolded(nil, ascii.Bytes(part.Text)))
		if at < 0 {
			return msg
		}
		from += at + copy(out[from+at:], part.Text)
	}
	return out
}
