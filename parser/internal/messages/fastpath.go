package messages

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// ReadSameHead is the fast path for a Ready loop line with the same level and target as an earlier one.
func (p *Reader) ReadSameHead(s []byte, it *item.Item) bool {
	return len(p.before) > 0 && ascii.IsDigit(s[0]) && p.readStampedLoop(s, p.before, envelope.Tracing, it)
}

// ReadSamePrefix is the fast path for a Ready loop line with the same unrecognised prefix as an earlier one.
func (p *Reader) ReadSamePrefix(s []byte, it *item.Item) bool {
	a := &p.around
	return len(a.before) > 0 && ascii.HasPrefix(s, ascii.String(a.before)) && p.readStampedLoop(s[len(a.before):], a.after, a.env, it)
}

// readStampedLoop reads a timestamp, the literal after, and a Ready loop message. It rejects lines from which the general
// path may extract more.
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
	if p.ReadLoopText(s[end:], it) == item.Raft && !lacksGroup(it.Role) && it.Event.Kind != model.SendFailed {
		it.Envelope = env
		return true
	}

	*it, p.Extra = item.Item{Line: it.Line, Row: -1}, p.Extra[:extra]
	return false
}

func lacksGroup(r item.Role) bool {
	return r == item.OnlyGroup || r == item.Groupless || r == item.PanicPart
}
