package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
)

// readPrefix completes an item whose words were found within the line s: with what the
// envelopes of records say, or else with a stamp that stands anywhere in front of the words.
func (p *reader) readPrefix(s []byte, it *item) {
	words := p.wordsAt
	rec := &p.rec
	*rec = record{msg: s, fields: rec.fields[:0], cut: p.cut}
	guessed := p.clock.guessed
	rec.open(p)
	if (rec.time != raftdiag.NoStamp || rec.writer != "") && len(rec.msg) >= 8 {
		found := item{line: it.line, row: -1}
		if p.peel(roomyClone(rec.msg), &found, 1) == raft {
			found.dress(rec)
			*it = found
			return
		}
	}
	p.clock.guessed = guessed
	if it.ev.Time != raftdiag.NoStamp || len(words) == 0 || !bytes.HasSuffix(s, words) {
		return
	}
	head := s[:len(s)-len(words)]
	f, ok := p.clock.find(head, 0)
	if !ok || f.guess == dayGuessed {
		return
	}
	if it.ev.Time, it.guess = f.time, f.guess; f.guess != told {
		p.clock.guessed++
	}
	if t, n := p.clock.stamp(head[f.from:]); n > 0 && t == f.time && f.from > 0 && it.ev.Writer == "" && it.thread == 0 {
		p.around.before = append(p.around.before[:0], head[:f.from]...)
		p.around.after = append(p.around.after[:0], bytes.TrimRight(head[f.from+n:], " ")...)
		p.around.env = it.env
	}
}

// A loopPrefix is the text around the stamp of a Ready loop's line.
type loopPrefix struct {
	before, after []byte
	env           envelope
}
