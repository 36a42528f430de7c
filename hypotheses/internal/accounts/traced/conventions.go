package traced

import (
	"iter"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A convention is a way to write a correct Raft that breaks a rule on every occasion if its trace is read by the paper.
// The tracer converts those that it recognises. These checks serve the others, and traces that are already stored.
type convention struct {
	subject   string // for Replay.Untraced
	reason    string
	hides     stage.Facts
	isShownBy func(*timeline.Lane) bool
}

var (
	exclusiveCommit = &convention{"commit", "commitIndex is the first uncommitted index", stage.Commits | stage.AppendCommits, showsExclusiveCommit}
	unmarkedPreVote = &convention{"vote", "pre-votes look like votes", stage.Votes | stage.VoteLogs, showsUnmarkedPreVote}
	encodedEntries  = &convention{"log", "the entries in AppendEntries are not counted", stage.AppendIndexes, showsEncodedEntries}
)

func (t *trace) findConventions() {
	for _, c := range []*convention{exclusiveCommit, unmarkedPreVote, encodedEntries} {
		if t.covers(stage.Assignments) && slices.ContainsFunc(t.lanes, c.isShownBy) {
			t.conventions = append(t.conventions, c)
			t.hidden |= c.hides
			if !slices.Contains(t.untraced, c.subject) {
				t.untraced = append(t.untraced, c.subject)
			}
		}
	}
}

func eventsOf(l *timeline.Lane) iter.Seq[*model.Event] {
	return func(yield func(*model.Event) bool) {
		var e model.Event
		for i, hi := l.Bounds(); i < hi; i++ {
			l.ReadEvent(i, &e)
			if !yield(&e) {
				return
			}
		}
	}
}

// showsExclusiveCommit reports whether a node starts with an empty log and commitIndex 1, and never applies the entry at commitIndex.
func showsExclusiveCommit(l *timeline.Lane) bool {
	var commit model.Index
	for e := range eventsOf(l) {
		switch {
		case e.Kind == model.EntryCommitted:
			commit = e.Index
		case commit == 0 && (e.Kind != model.Booted || e.Last > 0):
			return false
		case e.Kind == model.Applied && e.Index >= commit:
			return false
		}
	}
	return commit > 0
}

// showsUnmarkedPreVote reports whether a node's first campaign has two rounds: it gets a grant before it enters the
// new term, and asks again afterwards.
func showsUnmarkedPreVote(l *timeline.Lane) bool {
	var own, asked, granted model.Term
	for e := range eventsOf(l) {
		isRequest := e.Kind == model.Sent && e.Type == model.MsgVote
		switch {
		case e.Kind == model.State || e.Kind == model.Booted:
			own = e.Term
		case isRequest && e.Term > own:
			asked = e.Term
		case isRequest:
			return granted > 0 && e.Term == granted
		case e.Kind == model.Received && e.Type == model.MsgVoteResp && !e.Reject && own < asked:
			granted = asked
		}
	}
	return false
}

// showsEncodedEntries reports whether a node's log grows by requests of which none has entries.
func showsEncodedEntries(l *timeline.Lane) (grows bool) {
	var pending *model.Index // prevLogIndex of the request that is being handled
	for e := range eventsOf(l) {
		switch {
		case e.Type == model.MsgApp && !e.Has(model.HasEntries):
			return l.Tracer() == "overlay" // which otherwise writes the count, also if it is 0
		case e.Type == model.MsgApp && e.Entries > 0, e.Type == model.MsgSnap && !grows:
			return false
		case e.Type == model.MsgApp && e.Kind == model.Received:
			pending = new(e.Index)
		case e.Kind == model.Sent:
			pending = nil
		case e.Kind == model.LogRow && pending != nil && e.Last > *pending:
			grows = true
		}
	}
	return grows
}
