package calltrace

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A sighting is the first call of a process that created, or stepped, a message with some key.
type sighting struct {
	key      uint64
	time     model.Stamp // on the clock of its process
	ordinal  uint64      // of the call, as a cursor counts
	process  int32       // its index
	isStep   bool
	isJudged bool // it is not of another window
}

// A pair is a creation, and a Step in another process that must have followed it.
//
// Equal messages pair in order, but only the first pair is sure: of the later ones, any may have been lost or duplicated.
type pair struct{ created, stepped *sighting }

// findPairs leaves out the messages that several processes may have created first.
func (t *Trace) findPairs() (pairs []pair) {
	var all []sighting
	for i, p := range t.processes {
		// Nothing new is sent during some stalls, so only the window in which one began may relate the clocks.
		for w, segments := range append([][]*segment{p.segments}, p.otherWindows...) {
			s := sighter{all: all, process: int32(i), isJudged: w == 0, ids: map[model.NodeID]bool{}, isStarted: map[uint64]bool{}}
			s.seen.Size = mostCreated
			for r := t.newCursor(newProcess(segments), borrowed); r.advance(); {
				s.add(r.call, r.ordinal)
			}
			all = s.all
		}
	}

	slices.SortFunc(all, func(a, b sighting) int {
		if a.key != b.key {
			return cmp.Compare(a.key, b.key)
		}
		return cmp.Or(cmp.Compare(bitIf(a.isStep, 1), bitIf(b.isStep, 1)), cmp.Compare(a.process, b.process),
			cmp.Compare(a.time, b.time), cmp.Compare(a.ordinal, b.ordinal))
	})
	all = slices.CompactFunc(all, func(a, b sighting) bool { return a.key == b.key && a.isStep == b.isStep && a.process == b.process })

	for i := range all {
		created := &all[i]
		if created.isStep || i > 0 && all[i-1].key == created.key {
			continue
		}
		for j := i + 1; j < len(all) && all[j].key == created.key && all[j].isStep; j++ {
			if all[j].process != created.process {
				pairs = append(pairs, pair{created, &all[j]})
			}
		}
	}
	return pairs
}

// A sighter lists the messages that one process exchanges with others.
type sighter struct {
	all      []sighting
	process  int32
	isJudged bool
	seen     Recent[uint64, bool] // keeps the heartbeats of an idle cluster out of the list

	ids         map[model.NodeID]bool
	isStarted   map[uint64]bool // by instance
	isHashicorp bool
	initial     extent // of its nodes when their traces began
}

// An extent is how far a node has got. Neither part decreases in a correct program, apart from a truncated log.
type extent struct {
	term model.Term
	last model.Index
}

func (e *extent) include(term model.Term, last model.Index) {
	e.term = max(e.term, term)
	e.last = max(e.last, last)
}

// precedes reports whether a node must have got further to create m.
func (e extent) precedes(m *Message) bool {
	switch {
	case m.Type == model.MsgPreVoteResp: // it has the candidate's term
		return false
	case m.Type == model.MsgPreVote: // it has the next term
		return m.Term > e.term+1
	case m.Reject: // it has the leader's index
		return m.Term > e.term
	}
	return m.Term > e.term || max(m.Index+model.Index(m.Entries), m.Commit) > e.last
}

func (s *sighter) add(c *Call, ordinal uint64) {
	if c.State != nil && !s.isStarted[c.instance] {
		s.isStarted[c.instance] = true
		s.ids[c.node] = true
		s.initial.include(c.State.Term, c.State.Last)
	}

	switch c.Op {
	case New:
		s.isHashicorp = c.Boot.IsHashicorp()
	case Start:
		s.initial.include(0, c.Index)
	case Step:
		if !s.ids[c.Message.From] {
			s.note(c, ordinal, c.Message)
		}
	}

	// An equal message may have preceded the trace, unless the node had not got that far.
	for m := range c.created {
		if s.isStarted[c.instance] && !s.ids[m.To] && s.initial.precedes(m) {
			s.note(c, ordinal, m)
		}
	}
}

func (s *sighter) note(c *Call, ordinal uint64, m *Message) {
	key := m.Key
	if s.isHashicorp {
		key = m.hashRPC() + bitIf(m.Reject, 1)
	}

	if !s.seen.Get(key) {
		s.seen.Put(key, true)
		s.all = append(s.all, sighting{key: key, time: c.Time, ordinal: ordinal, process: s.process, isJudged: s.isJudged, isStep: c.Op == Step})
	}
}

// created yields the messages that the library has created in c.
func (c *Call) created(yield func(*Message) bool) {
	if c.Op == Send && !yield(c.Message) {
		return
	}
	for _, list := range [...][]Message{c.Messages, c.PersistedMessages} {
		for i := range list {
			if !yield(&list[i]) {
				return
			}
		}
	}
}
