package groupkey

import "github.com/raftdiag/raftdiag"

// A state is what the lines of one instance have shown since its start.
type state struct {
	term                      raftdiag.Term
	leader, vote              raftdiag.NodeID // in that term
	commit, applied, proposed raftdiag.Index
	commitFrom                map[link]raftdiag.Index // in the last append of each link
}

type link struct{ from, to raftdiag.NodeID }

// countConflicts counts the lines that a correct node cannot log after its earlier ones, if key names the group. key may be empty.
func countConflicts(lines []Line, key string) (n int) {
	states := map[instance]*state{}
	for i := range lines {
		l := &lines[i]
		at := instanceOf(l, key)
		if states[at] == nil || l.Kind == raftdiag.Booted {
			states[at] = &state{commitFrom: map[link]raftdiag.Index{}}
		}
		if !states[at].add(&l.Event) {
			n++
		}
	}
	return n
}

// add takes the next event, and reports whether it fits the earlier ones.
func (s *state) add(e *raftdiag.Event) bool {
	switch e.Kind {
	case raftdiag.Committed:
		return advance(&s.commit, e.Commit)
	case raftdiag.Applied:
		return advance(&s.applied, e.Index)
	case raftdiag.Proposed:
		return advance(&s.proposed, e.Index)
	case raftdiag.Sent, raftdiag.Received:
		return s.addMessage(e)
	}
	return true
}

func advance(index *raftdiag.Index, to raftdiag.Index) bool {
	rises := to > *index
	*index = to
	return rises
}

func (s *state) addMessage(e *raftdiag.Event) bool {
	// A pre-vote carries the next term, and a late message an old one.
	isPreVote := e.Type == raftdiag.MsgPreVote || e.Type == raftdiag.MsgPreVoteResp
	if e.Term == 0 || isPreVote || e.Kind == raftdiag.Received && e.Term < s.term {
		return true
	}

	if was := s.term; e.Term != was {
		s.term, s.leader, s.vote = e.Term, 0, 0
		clear(s.commitFrom)
		if e.Term < was {
			return false
		}
	}

	switch {
	case e.Type == raftdiag.MsgApp, e.Type == raftdiag.MsgHeartbeat:
		at := link{e.From, e.To}
		falls := e.Type == raftdiag.MsgApp && e.Commit > 0 && e.Commit < s.commitFrom[at]
		if e.Type == raftdiag.MsgApp {
			s.commitFrom[at] = e.Commit
		}
		return choose(&s.leader, e.From) && !falls
	case e.Kind == raftdiag.Sent && e.Type == raftdiag.MsgVote:
		return choose(&s.vote, e.From)
	case e.Kind == raftdiag.Sent && e.Type == raftdiag.MsgVoteResp && !e.Reject:
		return choose(&s.vote, e.To)
	}
	return true
}

// choose sets the one node of a term, and reports whether that had no other.
func choose(node *raftdiag.NodeID, to raftdiag.NodeID) bool {
	fits := *node == 0 || *node == to
	*node = to
	return fits
}
