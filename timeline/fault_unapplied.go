package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Unapplied finds an apply stall at the end of a lane that ApplyStall misses, because too few commits follow or the lane
// never logs an apply. The loop must hang, or other lines must show that the apply was due. See [ApplyStall.Expectation].
func (t *Timeline) Unapplied(l *Lane, p Patience) (a ApplyStall, ok bool) {
	begin := l.Incarnations[len(l.Incarnations)-1].Begin
	isLogged := l.kinds[model.Applied] > 0

	a = ApplyStall{Open: true, To: l.hi - 1}
	if k := len(l.machine) - 1; k >= 0 && int(l.machine[k].At) >= begin {
		a.Applied, a.AppliedBy = l.machine[k].Value, Proof{l, int(l.machine[k].At)}
	}

	var due []int32 // lines of committed entries that are not applied
	for _, i := range slices.Backward(l.positionsOf(model.EntryCommitted, begin, l.hi)) {
		index, _ := l.indexOf(i)
		if index <= a.Applied {
			break
		}
		if e := l.Event(int(i)); e.EntryType == model.EntryNormal && (e.Size > 0 || !e.Has(model.HasEntryType)) {
			due, a.Commit, a.CommitBy = append(due, i), index, Proof{l, int(i)} // programs skip empty entries and changes of membership
		}
	}

	if len(due) == 0 || l.Count(model.Replied, a.CommitBy.I, l.hi) > 0 {
		return a, false
	}

	at := a.CommitBy.I
	if hang, ok := t.Hang(l, p); ok && l.Count(model.Ready, at, l.hi) == 0 {
		a.Hang = hang
		return a, isLogged || len(due) == 1
	}

	isOverdue := l.Passed(p, healedFactor, at, l.hi) || p.Whole && l.Passed(p, 1, at, l.hi)
	if !isOverdue || l.atOnce(at, l.hi) {
		return a, false
	}
	if applied, _ := l.AppliedAt(l.hi); isLogged && len(due) == 1 && applied >= a.Commit {
		return a, false // Raft counts the entry as applied, and one missing line does not refute that
	}

	appliedElsewhere := slices.ContainsFunc(t.Lanes, func(o *Lane) bool {
		return o.kinds[model.Applied] > 0 && len(o.machine) > 0 && o.machine[len(o.machine)-1].Value >= a.Commit
	})
	timeouts, hasGrown := l.Count(model.ProposalTimedOut, at, l.hi), len(stepsBetween(l.lasts, at, l.hi)) >= p.Rounds
	if !isLogged {
		lagsPeers := appliedElsewhere && (p.Whole || hasGrown)
		return a, lagsPeers || l.TimesOut(p, at)
	}
	return a, appliedElsewhere || timeouts > 0 || hasGrown
}

// TimesOut reports whether most proposals after position i time out, including the later half, and none gets a reply.
func (l *Lane) TimesOut(p Patience, i int) bool {
	proposals := l.positionsOf(model.Proposing, i, l.hi)
	if len(proposals) < p.Rounds || l.Count(model.Replied, i, l.hi) > 0 {
		return false
	}
	half := len(proposals) / 2
	return 3*l.Count(model.ProposalTimedOut, int(proposals[0]), l.hi) >= 2*len(proposals) &&
		l.Count(model.ProposalTimedOut, int(proposals[half]), l.hi) >= max(p.Rounds-1, half)
}

// RepeatsReady returns the last of several Ready rows in [lo, hi) that offer entries although the log has not grown, which
// means that the application did not call Advance.
func (l *Lane) RepeatsReady(p Patience, lo, hi int) (Proof, bool) {
	if later := stepsBetween(l.lasts, lo, hi); len(later) > 0 {
		lo = int(later[len(later)-1].At)
	}
	n, at := 0, 0
	for _, i := range l.positionsOf(model.Ready, lo, hi) {
		if r := l.rec(int(i)); !r.isWide() && r.b>>32 > 0 {
			n, at = n+1, int(i)
		}
	}
	return Proof{l, at}, n >= p.Rounds
}
