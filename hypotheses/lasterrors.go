package hypotheses

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/timeline"
)

// Errors that no rule knows prove no cause. Where the logs end with them, the group is
// not healthy, and the class of the error says which causes are likely.

// lastErrors returns that the logs end with errors of the group that no rule knows
// and no incident explains, or nil.
func (r *rows) lastErrors(group string) *outcome {
	var first, last *fact
	for _, f := range slices.Backward(r.facts) {
		if f.at >= r.over || group != "" && f.Group != "" && f.Group != group {
			continue
		}
		if f.view == leads || f.view == knows {
			if last != nil && last.until <= f.at && last.Pos.Source == f.Pos.Source && last.LastPos.Line < f.Pos.Line {
				return nil // the stamps are equal, and the errors stand first
			}
			break
		}
		if f.sign != raftdiag.UnknownError && !f.missesMembers() {
			continue
		}
		if n := len(r.trials); n > 0 && f.at <= r.trials[n-1].to+r.times(around) && !r.failsAtLeader(f, group) {
			continue
		}
		stop := r.stopped[f.by.no]
		recent := first != nil || min(r.end, r.over)-f.until <= r.times(quiet)
		if recent && !r.excused(f) && (stop == nil || f.at < stop.at) {
			first, last = f, cmp.Or(last, f)
		}
	}
	if first == nil {
		return nil
	}
	o := &outcome{open: true, unsure: true, first: first, words: "the logs end with an error for which raftdiag has no rule"}
	switch {
	case first.missesMembers():
		o.words = "the logs end with a change of members that is refused, since not all members answer"
	case first.what() == raftdiag.OwnRequest:
		o.words = "the logs end with requests that fail"
	case first.what() == raftdiag.OwnSend:
		o.words = "the logs end with messages to a peer that cannot be sent"
	case first.what() == raftdiag.Hint:
		o.words = "a Raft server reports failures, and raftdiag has a rule for none of its lines"
	}
	return o
}

// missesMembers reports whether a change of members is refused because of others that are down.
func (f *fact) missesMembers() bool {
	return f.sign == raftdiag.MembershipRefused && f.trouble == raftdiag.Unavailable
}

// failsAtLeader reports whether a request fails at the last known leader. Trouble of a
// minority does not explain that.
func (r *rows) failsAtLeader(f *fact, group string) bool {
	l := r.history.groups[group]
	return f.what() == raftdiag.OwnRequest && l != nil && l.leader == f.by
}

// lastHint returns that the logs end with a hint, after every line that tells of a leader and
// after the last incident, or nil. One that repeats lasts until it has failed to come twice, and one
// of corrupt data to the end.
func (r *rows) lastHint() *outcome {
	for _, s := range r.hints {
		lasts := r.times(around)
		if s.Times >= again {
			lasts = max(lasts, 2*(s.Until-s.Time)/raftdiag.Stamp(s.Times-1))
		}
		last := s.Symptom.Level >= raftdiag.Warn && s.Until >= min(r.end, r.over)-lasts && !r.explains(s.Until) && !r.ledAfter(s)
		corrupt := s.Symptom.Sign == raftdiag.StorageBroken && len(r.trials) == 0
		if s.Symptom.What == raftdiag.Hint && s.Until < r.over && (last || corrupt) {
			return &outcome{open: true, unsure: true, first: &fact{Sighting: s, at: s.Time}, words: "the logs end with an error for which raftdiag has no rule"}
		}
	}
	return nil
}

// ledAfter reports whether a line tells of a leader after a hint. Within one stamp of one log, their order decides.
func (r *rows) ledAfter(s *timeline.Sighting) bool {
	return slices.ContainsFunc(between(r.facts, s.Until, r.over), func(f *fact) bool {
		return (f.view == leads || f.view == knows) && (f.Pos.Source != s.Pos.Source || f.LastPos.Line > s.LastPos.Line)
	})
}

// explains reports whether an incident lasts until a moment.
func (r *rows) explains(at raftdiag.Stamp) bool {
	n := len(r.trials)
	return n > 0 && r.trials[n-1].to+r.times(around) > at
}

// lastRefusal returns that the last line of the logs is a refused append, or nil. After an election
// that is usual, but only a later line or a quiet time shows that the follower catches up.
func (r *rows) lastRefusal(group string) *outcome {
	if len(r.facts) == 0 || r.over <= r.end {
		return nil
	}
	f := r.facts[len(r.facts)-1]
	if f.sign != raftdiag.AppendRefused || f.Group != group || f.until < r.end || r.meant(f.by, f.at) || r.booting(f.by, f.at) {
		return nil
	}
	if n := len(r.trials); n > 0 && r.trials[n-1].to >= f.at {
		return nil
	}
	return &outcome{open: true, unsure: true, first: f, words: "the logs end with a refused append, and do not show that the follower catches up"}
}
