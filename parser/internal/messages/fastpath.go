package messages

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// ReadSameHead reads a Ready loop's line that has, after its stamp, the level and target of an
// earlier one.
func (p *Reader) ReadSameHead(s []byte, it *item.Item) bool {
	return len(p.before) > 0 && ascii.IsDigit(s[0]) && p.readStampedLoop(s, p.before, envelope.Tracing, it)
}

// ReadSamePrefix reads a Ready loop's line that has the unknown prefix of an earlier one.
func (p *Reader) ReadSamePrefix(s []byte, it *item.Item) bool {
	a := &p.around
	return len(a.before) > 0 && ascii.HasPrefix(s, ascii.String(a.before)) && p.readStampedLoop(s[len(a.before):], a.after, a.env, it)
}

// readStampedLoop reads a stamp, the text after, and the words of a Ready loop. It leaves lines
// of which the general path may read more.
func (p *Reader) readStampedLoop(s, after []byte, env envelope.Kind, it *item.Item) bool {
	t, n := p.Clock.Read(s)
	end := n + len(after)
	if n == 0 || end >= len(s) || string(s[n:end]) != string(after) {
		return false
	}
	for end+1 < len(s) && s[end] == ' ' {
		end++
	}
	extra := len(p.Extra)
	it.Event.Time = t
	if p.ReadLoopText(s[end:], it) == item.Raft && it.Role != item.OnlyGroup && it.Role != item.Groupless && it.Role != item.PanicPart && it.Event.Kind != raftdiag.SendFailed {
		it.Envelope = env
		return true
	}
	*it, p.Extra = item.Item{Line: it.Line, Row: -1}, p.Extra[:extra]
	return false
}
