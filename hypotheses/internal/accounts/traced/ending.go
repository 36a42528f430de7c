package traced

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An Ending is the state in which a test left its cluster.
type Ending struct {
	committedIn model.Term // the term in which a node first reached the highest commit index
	faulted     []string   // the nodes that the test is recorded to have disconnected or stopped
	hasMajority bool       // without those
	leading     []string   // the nodes that have not stepped down
	heardIn     int64      // the highest term in which a node has just had responses from a majority
	lastLed     int64      // the term of the newest tenure, if a majority responds to its appends
}

func (r *run) ending() (end Ending) {
	if _, by := recent.Committed(r.log.All); by != nil {
		role, _ := by.Proof.Lane.RoleAt(by.Proof.I + 1)
		end.committedIn = role.Term
	}

	if last := r.log.LastTenure(); last != nil && r.hasMajority(last.Lines.Received(model.MsgAppResp)) {
		end.lastLed = last.Term
	}

	for _, l := range r.last.Lanes {
		if r.isFaulted(l) {
			end.faulted = append(end.faulted, r.NodeName(l.Node))
		}

		if role, _ := l.RoleAt(l.End().I + 1); role.Role == model.Leader {
			end.leading = append(end.leading, r.NodeName(l.Node))
		}

		if newest := r.log.Of(l.Node).Since(r.log.End - 2*patience); r.hasMajority(newest) {
			end.heardIn = max(end.heardIn, newest.Sent().Highest(recent.TermOf))
		}
	}

	others := generic.Filter(r.log.Voters, func(n model.NodeID) bool { return !slices.Contains(end.faulted, r.NodeName(n)) })
	end.hasMajority = len(others) >= r.log.Majority()
	return end
}

// isFaulted reports whether the test is recorded to have disconnected or stopped a node. Its cleanup stops the others.
func (r *run) isFaulted(l *timeline.Lane) bool {
	end := l.End().I + 1
	stop := findStop(l, end)
	return recent.FindInjected(l, end) != "" || stop.OK() && r.log.End-r.timeOf(stop) > patience
}

// findStop returns the line that has ended the last process before position i, if there is one.
func findStop(l *timeline.Lane, i int) timeline.Proof {
	start, _ := l.Last(model.Booted, i)
	stop, _ := l.First(model.Stopped, start.I, i)
	crash, _ := l.First(model.Panicked, start.I, i)
	return cmp.Or(stop, crash)
}

// hasMajority reports whether some lines of one node have responses from enough peers.
func (r *run) hasMajority(lines recent.Lines) bool {
	responses := lines.Received().Where(func(l *recent.Line) bool { return l.Type.IsResponse() })
	responders := generic.Filter(r.log.Voters, func(n model.NodeID) bool { return len(responses.With(n)) > 0 })
	return len(responders)+1 >= r.log.Majority()
}

// NeedsElection reports whether the leader of the stall e has been left behind by a connected majority, which should elect its own.
// One that has learnt of the later term is not cut off, and its stall stands until another node leads.
func (end Ending) NeedsElection(e *model.Episode) bool {
	if e.Leader == nil || e.Term == nil || end.heardIn <= int64(*e.Term) {
		return false
	}
	return slices.Contains(end.leading, *e.Leader) || end.lastLed > int64(*e.Term)
}

// HasHealed reports whether a later leader committed after the stall e.
func (end Ending) HasHealed(e *model.Episode) bool {
	return e.Leader != nil && e.Term != nil && end.committedIn > model.Term(*e.Term)
}

// IsInjected reports whether the faults that the test recorded suffice to explain the stall e.
func (end Ending) IsInjected(e *model.Episode) bool {
	return !end.hasMajority || e.Leader != nil && slices.Contains(end.faulted, *e.Leader)
}
