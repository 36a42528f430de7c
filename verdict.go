package raftdiag

import "slices"

// Verdict returns what the episode means for its group: Fault if its failure point is
// confirmed, Degraded if it cost no write, and else Undecided.
func (e *Episode) Verdict() RunVerdict {
	switch {
	case e.FailurePoint != nil:
		return Fault
	case e.Impact == NoImpact:
		return Degraded
	}
	return Undecided
}

// IsOngoing reports whether no line shows that the episode ended.
func (e *Episode) IsOngoing() bool { return e.End == nil && e.EndAt == nil }

// Verdict returns what the violation means for its group: Unsafe or Fault.
func (v *Violation) Verdict() RunVerdict {
	if v.Unsafe {
		return Unsafe
	}
	return Fault
}

// Rank returns the worst verdict of the group's violations and episodes, or Healthy if it
// has none. A deviation that explains a failure is a fault, unless it cost no write. It does not read g.Verdict.
func (g *Group) Rank() RunVerdict {
	worst := Healthy
	if g.Replay.IsExplained() && !slices.ContainsFunc(g.Episodes, func(e Episode) bool { return e.Impact == NoImpact }) {
		worst = Fault
	}
	for i := range g.Violations {
		if v := g.Violations[i].Verdict(); v.Worse(worst) {
			worst = v
		}
	}
	for i := range g.Episodes {
		if v := g.Episodes[i].Verdict(); v.Worse(worst) {
			worst = v
		}
	}
	return worst
}

// WorstEpisode returns the episode that sums the group up, or nil if it has none. A failure
// point counts most, then that writes were held up, then that the episode has not ended,
// then that writes failed. Of equal episodes it returns the first.
func (g *Group) WorstEpisode() *Episode {
	var worst *Episode
	for i := range g.Episodes {
		if e := &g.Episodes[i]; worst == nil || e.severity() > worst.severity() {
			worst = e
		}
	}
	return worst
}

func (e *Episode) severity() int {
	n := 0
	if e.FailurePoint != nil {
		n += 8
	}
	if e.Impact != NoImpact {
		n += 4
	}
	if e.IsOngoing() {
		n += 2
	}
	if e.Impact == Blocked || e.Impact == Lost {
		n++
	}
	return n
}
