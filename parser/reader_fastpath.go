package parser

import "github.com/raftdiag/raftdiag"

// The fast paths read the most frequent lines of programs that log their messages; that of
// servers is in server.go. Each reports false for other lines, which take the general path.

// ownEvent reads an event as package raftlog writes it, with the time first.
func (p *reader) ownEvent(s []byte, it *item) bool {
	if !has(s, `{"time":`) {
		return false
	}
	if decodePlain(s, &it.ev, p.in) == plainEvent && it.ev.Time != raftdiag.NoStamp {
		it.dialect = ownEvents
		return true
	}
	it.ev = raftdiag.Event{}
	return false
}

// sameHead reads a Ready loop's line that has, after its stamp, the level and target of an
// earlier one.
func (p *reader) sameHead(s []byte, it *item) bool {
	return len(p.before) > 0 && digit(s[0]) && p.stampedLoop(s, p.before, tracing, it)
}

// samePrefix reads a Ready loop's line that has the unknown prefix of an earlier one.
func (p *reader) samePrefix(s []byte, it *item) bool {
	a := &p.around
	return len(a.before) > 0 && has(s, stringOf(a.before)) && p.stampedLoop(s[len(a.before):], a.after, a.env, it)
}

// stampedLoop reads a stamp, the text after, and the words of a Ready loop. It leaves lines
// of which the general path may read more.
func (p *reader) stampedLoop(s, after []byte, env envelope, it *item) bool {
	t, n := p.clock.stamp(s)
	end := n + len(after)
	if n == 0 || end >= len(s) || string(s[n:end]) != string(after) {
		return false
	}
	for end+1 < len(s) && s[end] == ' ' {
		end++
	}
	extra := len(p.extra)
	it.ev.Time = t
	if p.readyloop(s[end:], it) == raft && it.role != onlyGroup && it.role != groupless && it.role != panicPart && it.ev.Kind != raftdiag.SendFailed {
		it.env = env
		return true
	}
	*it, p.extra = item{line: it.line, row: -1}, p.extra[:extra]
	return false
}
