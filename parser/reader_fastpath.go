package parser

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// The fast paths read the most frequent lines of programs that log their messages; that of
// servers is in reader_servers.go. Each reports false for other lines, which take the general path.

// readMessageLine tries them on a line that trimLine has returned.
func (p *reader) readMessageLine(s []byte, it *item) bool {
	it.row = -1
	if len(s) < 8 || p.custom != nil || !p.readOwnEvent(s, it) && !p.readSameHead(s, it) && !p.readSamePrefix(s, it) {
		return false
	}
	if it.ev.Kind == raftdiag.Panicked {
		p.addPanicViolation(it)
	}
	return true
}

// readOwnEvent reads an event as package raftlog writes it, with the time first.
func (p *reader) readOwnEvent(s []byte, it *item) bool {
	if !ascii.HasPrefix(s, `{"time":`) {
		return false
	}
	if decodePlain(s, &it.ev, p.in) == plainEvent && it.ev.Time != raftdiag.NoStamp {
		it.dialect, it.flaw = ownEvents, findMissingField(&it.ev)
		return true
	}
	it.ev = raftdiag.Event{}
	return false
}

// readSameHead reads a Ready loop's line that has, after its stamp, the level and target of an
// earlier one.
func (p *reader) readSameHead(s []byte, it *item) bool {
	return len(p.before) > 0 && ascii.IsDigit(s[0]) && p.readStampedLoop(s, p.before, tracing, it)
}

// readSamePrefix reads a Ready loop's line that has the unknown prefix of an earlier one.
func (p *reader) readSamePrefix(s []byte, it *item) bool {
	a := &p.around
	return len(a.before) > 0 && ascii.HasPrefix(s, stringOf(a.before)) && p.readStampedLoop(s[len(a.before):], a.after, a.env, it)
}

// readStampedLoop reads a stamp, the text after, and the words of a Ready loop. It leaves lines
// of which the general path may read more.
func (p *reader) readStampedLoop(s, after []byte, env envelope, it *item) bool {
	t, n := p.clock.Read(s)
	end := n + len(after)
	if n == 0 || end >= len(s) || string(s[n:end]) != string(after) {
		return false
	}
	for end+1 < len(s) && s[end] == ' ' {
		end++
	}
	extra := len(p.extra)
	it.ev.Time = t
	if p.readReadyLoop(s[end:], it) == raft && it.role != onlyGroup && it.role != groupless && it.role != panicPart && it.ev.Kind != raftdiag.SendFailed {
		it.env = env
		return true
	}
	*it, p.extra = item{line: it.line, row: -1}, p.extra[:extra]
	return false
}
