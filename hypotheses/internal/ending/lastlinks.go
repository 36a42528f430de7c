package ending

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
)

// Some systems log once that a connection is lost and once that it is back, and their leaders
// do not step down without a quorum. The last line about each link then holds to the end.

// LastLinks returns that the last known leader has lost its links to so many voters that it has
// no quorum, and no line tells of a leader since; or nil. Without its log, all others must have.
// It is proven where the log of each voter says so.
func (r *Judge) LastLinks(group string) *patterns.Outcome {
	l := r.Groups[group]
	if l == nil || l.Leader == nil || l.LastNamed == nil {
		return nil
	}
	who := []*history.Member{l.Leader}
	if !l.Leader.HasLog() {
		who = generic.Filter(r.Members, (*history.Member).HasLog)
	}
	voters, size := r.Voters(group)
	linked := func(m *history.Member) bool {
		gone, last := r.FindLostVoters(m, group)
		return size-len(gone) >= r.Quorum(group) || last == nil || l.LastNamed.Seq > last.Seq
	}
	if slices.ContainsFunc(who, linked) {
		return nil
	}
	gone, last := r.FindLostVoters(who[0], group)
	if len(voters) == size && (r.HasVoterList(group) || r.ShowsAllMembers) && !slices.ContainsFunc(voters, linked) {
		return &patterns.Outcome{Point: catalogue.NoQuorum, IsOngoing: true, IsBlocked: true, First: last, Summary: "each voter has lost its connections to a majority"}
	}
	return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: last, Summary: fmt.Sprintf("%s has lost its connections to %s, and no line says that they are back", who[0], history.JoinNames(gone))}
}
