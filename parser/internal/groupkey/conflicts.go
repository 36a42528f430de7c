package groupkey

import "github.com/raftdiag/raftdiag/model"

// A state is what the lines of one instance have shown since its start.
type state struct {
	term                      model.Term
	leader, vote              model.NodeID // in that term
	commit, applied, proposed model.Index
	commitFrom                map[link]model.Index // in the last append of each link
}

type link struct{ from, to model.NodeID }

// countConflicts counts the lines that a correct node cannot log after its earlier ones, if key names the group. key may be empty.
func countConflicts(lines []Line, key string) (n int) {
	states := map[instance]*state{}
	for i := range lines {
		l := &lines[i]
		at := instanceOf(l, key)
		if states[at] == nil || l.Kind == model.Booted {
			states[at] = &state{commitFrom: map[link]model.Index{}}
		}
		if !states[at].add(&l.Event) {
			n++
		}
	}
	return n
}

// add takes the next event, and reports whether it fits the earlier ones.
func (s *state) add(e *model.Event) bool {
	switch e.Kind {
	case model.Committed:
		return advance(&s.commit, e.Commit)
	case model.Applied:
		return advance(&s.applied, e.Index)
	case model.Proposed:
		return advance(&s.proposed, e.Index)
	case model.Sent, model.Received:
		return s.addMessage(e)
	}
	return true
}

func advance(index *model.Index, to model.Index) bool {
	rises := to > *index
	*index = to
	return rises
}

func (s *state) addMessage(e *model.Event) bool {
	// A pre-vote carries the next term, and a late message an old one.
	isPreVote := e.Type == model.MsgPreVote || e.Type == model.MsgPreVoteResp
	if e.Term == 0 || isPreVote || e.Kind == model.Received && e.Term < s.term {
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
	case e.Type == model.MsgApp, e.Type == model.MsgHeartbeat:
		at := link{e.From, e.To}
		falls := e.Type == model.MsgApp && e.Commit > 0 && e.Commit < s.commitFrom[at]
		if e.Type == model.MsgApp {
			s.commitFrom[at] = e.Commit
		}
		return choose(&s.leader, e.From) && !falls
	case e.Kind == model.Sent && e.Type == model.MsgVote:
		return choose(&s.vote, e.From)
	case e.Kind == model.Sent && e.Type == model.MsgVoteResp && !e.Reject:
		return choose(&s.vote, e.To)
	}
	return true
}

// choose sets the one node of a term, and reports whether that had no other.
func choose(node *model.NodeID, to model.NodeID) bool {
	fits := *node == 0 || *node == to
	*node = to
	return fits
}
