package parser

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// The fast paths read the most frequent lines of programs that log their messages; that of
// servers is in reader_servers.go. Each reports false for other lines, which take the general path.

// readMessageLine tries them on a line that trimLine has returned.
func (p *reader) readMessageLine(s []byte, it *item.Item) bool {
	it.Row = -1
	if len(s) < 8 || p.custom != nil || !p.readOwnEvent(s, it) && !p.readSameHead(s, it) && !p.readSamePrefix(s, it) {
		return false
	}
	if it.Event.Kind == raftdiag.Panicked {
		p.addPanicViolation(it)
	}
	return true
}

// readOwnEvent reads an event as package raftlog writes it, with the time first.
func (p *reader) readOwnEvent(s []byte, it *item.Item) bool {
	if !ascii.HasPrefix(s, `{"time":`) {
		return false
	}
	if p.decodePlain(s, &it.Event) == plainEvent && it.Event.Time != raftdiag.NoStamp {
		it.Dialect, it.Flaw = dialect.Events, findMissingField(&it.Event)
		return true
	}
	it.Event = raftdiag.Event{}
	return false
}

// readSameHead reads a Ready loop's line that has, after its stamp, the level and target of an
// earlier one.
func (p *reader) readSameHead(s []byte, it *item.Item) bool {
	return len(p.before) > 0 && ascii.IsDigit(s[0]) && p.readStampedLoop(s, p.before, envelope.Tracing, it)
}

// readSamePrefix reads a Ready loop's line that has the unknown prefix of an earlier one.
func (p *reader) readSamePrefix(s []byte, it *item.Item) bool {
	a := &p.around
	return len(a.before) > 0 && ascii.HasPrefix(s, ascii.String(a.before)) && p.readStampedLoop(s[len(a.before):], a.after, a.env, it)
}

// readStampedLoop reads a stamp, the text after, and the words of a Ready loop. It leaves lines
// of which the general path may read more.
func (p *reader) readStampedLoop(s, after []byte, env envelope.Kind, it *item.Item) bool {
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
	if p.readReadyLoop(s[end:], it) == item.Raft && it.Role != item.OnlyGroup && it.Role != item.Groupless && it.Role != item.PanicPart && it.Event.Kind != raftdiag.SendFailed {
		it.Envelope = env
		return true
	}
	*it, p.Extra = item.Item{Line: it.Line, Row: -1}, p.Extra[:extra]
	return false
}
