package logs

import (
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// idleAfter is longer than the pause between the last write of a test and its end.
const idleAfter = 10 * time.Second

// unseenAfter is how long a client usually waits for a write before someone looks at the logs.
const unseenAfter = 3 * time.Second

// noteIdleness returns a note with the time of the last commit, if the leader's log goes on long after it. An all-clear says
// nothing about the writes that were not made since.
func (in *input) noteIdleness() []model.Note {
	tenures := in.timeline.Tenures()
	if len(tenures) == 0 || tenures[len(tenures)-1].Lane == nil || !in.advancesCommit() {
		return nil
	}

	l := tenures[len(tenures)-1].Lane
	lo, hi := l.Bounds()
	final, ok := l.CommitAt(hi)
	if !ok {
		return nil
	}

	last := l.Proof(lo + sort.Search(hi-lo-1, func(i int) bool {
		commit, _ := l.CommitAt(lo + i + 1)
		return commit >= final
	}))
	at := last.Event().Time
	idle := time.Duration(l.End().Event().Time - at)
	mayHideWrites := idle >= unseenAfter && hidesProposals(l)
	if at == model.NoStamp || idle < idleAfter && !mayHideWrites {
		return nil
	}

	summary := "the last commit was at " + phrase.Clock(at.Time())
	if mayHideWrites {
		summary += "; if later writes hang, log each proposal, because H1 otherwise looks like an idle leader"
	}
	return []model.Note{{Name: "last-commit", Summary: summary, Evidence: in.cite(last, "the last commit")}}
}

// noteCommitsAlone returns a note if the only node commits its last proposals. A cluster of one node has no messages to show that.
func (in *input) noteCommitsAlone() []model.Note {
	if len(in.timeline.Nodes) != 1 || len(in.timeline.Lanes) != 1 {
		return nil
	}

	l := in.timeline.Lanes[0]
	lo, hi := l.Bounds()
	proposals := l.All(model.Proposing, lo, hi)
	rounds := in.patience.Rounds
	if len(proposals) < rounds || l.Commits(proposals[len(proposals)-rounds].I) < rounds {
		return nil
	}

	commit, _ := l.Last(model.Committed, hi)
	return []model.Note{{Name: "writes-commit", Summary: "the last proposals commit", Evidence: in.cite(commit, "the last commit")}}
}

// hidesProposals reports whether a leader's log shows a new entry only once it is sent.
func hidesProposals(l *timeline.Lane) bool {
	return logsOnlyTransport(l) && l.Shows(model.Proposing)+l.Shows(model.Proposed)+l.Shows(model.LogRow) == 0
}
