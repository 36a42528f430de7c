package ending

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/patterns"
	"github.com/raftdiag/raftdiag/timeline"
)

// Errors that no rule knows prove no cause. Where the logs end with them, the group is
// not healthy, and the class of the error says which causes are likely.

// LastErrors returns that the logs end with errors of the group that no rule knows
// and no incident explains, or nil.
func (r *Judge) LastErrors(group string) *patterns.Outcome {
	var first, last *history.Fact
	for _, f := range slices.Backward(r.Facts) {
		if f.At >= r.ShutdownAt || group != "" && f.Group != "" && f.Group != group {
			continue
		}
		if f.View == history.Leads || f.View == history.KnowsLeader {
			if last != nil && last.End <= f.At && last.Pos.Source == f.Pos.Source && last.LastPos.Line < f.Pos.Line {
				return nil // the stamps are equal, and the errors stand first
			}
			break
		}
		if f.Sign != raftdiag.UnknownError && !f.IsRefusedForAbsence() {
			continue
		}
		if n := len(r.incidents); n > 0 && f.At <= r.incidents[n-1].To+r.Timeouts(history.Around) && !r.failsAtLeader(f, group) {
			continue
		}
		stop := r.FinalStop[f.By.Index]
		recent := first != nil || min(r.End, r.ShutdownAt)-f.End <= r.Timeouts(history.Quiet)
		if recent && !r.IsRoutine(f) && (stop == nil || f.At < stop.At) {
			first, last = f, cmp.Or(last, f)
		}
	}
	if first == nil {
		return nil
	}
	o := &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: first, Summary: "the logs end with an error for which raftdiag has no rule"}
	switch {
	case first.IsRefusedForAbsence():
		o.Summary = "the logs end with a change of members that is refused, since not all members answer"
	case first.What() == raftdiag.OwnRequest:
		o.Summary = "the logs end with requests that fail"
	case first.What() == raftdiag.OwnSend:
		o.Summary = "the logs end with messages to a peer that cannot be sent"
	case first.What() == raftdiag.Hint:
		o.Summary = "a Raft server reports failures, and raftdiag has a rule for none of its lines"
	}
	return o
}

// failsAtLeader reports whether a request fails at the last known leader. Trouble of a
// minority does not explain that.
func (r *Judge) failsAtLeader(f *history.Fact, group string) bool {
	l := r.Groups[group]
	return f.What() == raftdiag.OwnRequest && l != nil && l.Leader == f.By
}

// LastHint returns that the logs end with a hint, after every line that tells of a leader and
// after the last incident, or nil. One that repeats lasts until it has failed to come twice, and one
// of corrupt data to the end.
func (r *Judge) LastHint() *patterns.Outcome {
	for _, s := range r.Hints {
		lasts := r.Timeouts(history.Around)
		if s.Times >= history.Repeated {
			lasts = max(lasts, 2*(s.Until-s.Time)/raftdiag.Stamp(s.Times-1))
		}
		last := s.Symptom.Level >= raftdiag.Warn && s.Until >= min(r.End, r.ShutdownAt)-lasts && !r.explains(s.Until) && !r.ledAfter(s)
		corrupt := s.Symptom.Sign == raftdiag.StorageBroken && len(r.incidents) == 0
		if s.Symptom.What == raftdiag.Hint && s.Until < r.ShutdownAt && (last || corrupt) {
			return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: &history.Fact{Sighting: s, At: s.Time}, Summary: "the logs end with an error for which raftdiag has no rule"}
		}
	}
	return nil
}

// ledAfter reports whether a line tells of a leader after a hint. Within one stamp of one log, their order decides.
func (r *Judge) ledAfter(s *timeline.Sighting) bool {
	return slices.ContainsFunc(history.Between(r.Facts, s.Until, r.ShutdownAt), func(f *history.Fact) bool {
		return (f.View == history.Leads || f.View == history.KnowsLeader) && (f.Pos.Source != s.Pos.Source || f.LastPos.Line > s.LastPos.Line)
	})
}

// explains reports whether an incident lasts until a moment.
func (r *Judge) explains(at raftdiag.Stamp) bool {
	n := len(r.incidents)
	return n > 0 && r.incidents[n-1].To+r.Timeouts(history.Around) > at
}

// LastRefusal returns that the last line of the logs is a refused append, or nil. After an election
// that is usual, but only a later line or a quiet time shows that the follower catches up.
func (r *Judge) LastRefusal(group string) *patterns.Outcome {
	if len(r.Facts) == 0 || r.ShutdownAt <= r.End {
		return nil
	}
	f := r.Facts[len(r.Facts)-1]
	if f.Sign != raftdiag.AppendRefused || f.Group != group || f.End < r.End || r.IsPlannedStop(f.By, f.At) || r.IsStarting(f.By, f.At) {
		return nil
	}
	if n := len(r.incidents); n > 0 && r.incidents[n-1].To >= f.At {
		return nil
	}
	return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: f, Summary: "the logs end with a refused append, and do not show that the follower catches up"}
}

// LastGivenUp returns that a client gave up a write shortly before the logs end, and no leader was elected
// since; or nil. Clients wait far longer than an election takes, so a few quiet timeouts do not show that it is over.
func (r *Judge) LastGivenUp() *patterns.Outcome {
	facts := history.Between(r.Facts, 0, r.ShutdownAt-1)
	i := generic.LastIndex(facts, (*history.Fact).IsAbandonedWrite)
	if i < 0 {
		return nil
	}
	f, end := facts[i], min(r.End, r.ShutdownAt)
	if r.IsRoutine(f) || r.explains(f.End) || end-f.End > r.Timeouts(history.Retried) ||
		slices.ContainsFunc(r.ChangesBetween(f.End, end), func(c *history.LeaderChange) bool { return c.Old != nil }) {
		return nil
	}
	return &patterns.Outcome{IsOngoing: true, IsUncertain: true, First: f, Summary: "a client gave up a write, and no later line shows that writes pass"}
}
