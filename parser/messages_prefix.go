package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// readPrefix completes an item whose words were found within the line s: with what the
// envelopes of records say, or else with a stamp that stands anywhere before the words.
func (p *reader) readPrefix(s []byte, it *item) {
	words := p.wordsAt
	rec := &p.rec
	*rec = record{msg: s, fields: rec.fields[:0], cut: p.cut}
	guessed := p.clock.Yearless
	rec.open(p)
	if (rec.time != raftdiag.NoStamp || rec.writer != "") && len(rec.msg) >= 8 {
		found := item{line: it.line, row: -1}
		if p.readLoopLine(cloneWithSpareCapacity(rec.msg), &found, 1) == raft {
			found.copyEnvelope(rec)
			*it = found
			return
		}
	}
	p.clock.Yearless = guessed
	if it.ev.Time != raftdiag.NoStamp || len(words) == 0 || !bytes.HasSuffix(s, words) {
		return
	}
	head := s[:len(s)-len(words)]
	f, ok := p.clock.Find(head, 0)
	if !ok || f.Guess == stamp.DayGuessed {
		return
	}
	if it.ev.Time, it.guess = f.Time, f.Guess; f.Guess != stamp.Exact {
		p.clock.Yearless++
	}
	if t, n := p.clock.Read(head[f.From:]); n > 0 && t == f.Time && f.From > 0 && it.ev.Writer == "" && it.thread == 0 {
		p.around.before = append(p.around.before[:0], head[:f.From]...)
		p.around.after = append(p.around.after[:0], bytes.TrimRight(head[f.From+n:], " ")...)
		p.around.env = it.env
	}
}

// A loopPrefix is the text around the stamp of a Ready loop's line.
type loopPrefix struct {
	before, after []byte
	env           envelope
}
