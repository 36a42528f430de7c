package hypotheses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// Whether the trouble of an incident goes on where the logs end.

// lasts reports whether the logs end before the group was quiet again.
func (c *incident) lasts() bool {
	return min(c.end, c.over)-c.to <= c.calm() && c.counts(c.troubles)
}

// counts reports whether the last lines of the trouble are more than what all groups show
// now and then. Such lines count if they repeat themselves or come with a request for votes;
// a slow write counts if it took longer than an election timeout, or the logs end with it, and so
// does one that its client gave up.
func (c *incident) counts(troubles []*fact) bool {
	slow := c.times(around)
	if min(c.end, c.over)-c.to <= c.times(around) {
		slow = c.times(atOnce)
	}
	passing := filter(troubles, func(f *fact) bool {
		return isPassing[f.sign] && !(f.sign == raftdiag.RequestSlow && raftdiag.Stamp(f.Duration) > slow) && !f.givenUp()
	})
	n := moments(passing, c.times(atOnce))
	asked := slices.ContainsFunc(passing, signs(raftdiag.VoteIgnored)) // another node misses the leader
	return len(passing) < len(troubles) || n >= again || n > 1 && asked
}

// calm is how long the logs must go on without trouble to show that it is over. Where
// they show no election timeout, that is no less than the pauses within the trouble.
func (c *incident) calm() raftdiag.Stamp {
	if c.measured {
		return c.times(quiet)
	}
	calm := c.times(missed)
	if list := instants(c.troubles, c.times(atOnce)); len(list) >= again {
		for i := 1; i < len(list); i++ {
			calm = max(calm, list[i].at-list[i-1].at)
		}
	}
	return min(calm, c.times(quiet))
}

// won reports whether the incident is an election that a node won. Requests that were slow
// and votes that were ignored are told of late, so they count only if they began after it.
func (c *incident) won() bool {
	if slices.ContainsFunc(c.troubles, func(f *fact) bool { return !isGroups[f.sign] }) {
		return false
	}
	if slices.ContainsFunc(between(c.troubles, min(c.end, c.over)-c.times(missed), forever), func(f *fact) bool {
		return f.sign == raftdiag.RequestSlow && raftdiag.Stamp(f.Duration) > c.times(around)
	}) {
		return false // the last lines are of requests that waited, and none shows that the next ones do not
	}
	end := c.troubles[len(c.troubles)-1]
	if i := lastIndex(c.troubles, func(f *fact) bool { return !isPassing[f.sign] }); i >= 0 {
		end = c.troubles[i]
	}
	after := between(c.facts, end.at, c.over)
	i := lastIndex(after, func(f *fact) bool { return f.no > end.no && !isTrouble[f.sign] && f.view == leads })
	return i >= 0 && !c.counts(filter(c.troubles, func(f *fact) bool {
		return f.until-raftdiag.Stamp(f.Duration) > after[i].at+c.times(missed)
	}))
}

// stillApart reports whether a member still says at the end that it has no leader, while others have one.
func (c *incident) stillApart(m *member) bool {
	if m == nil || len(c.apart[m.no]) == 0 {
		return false
	}
	apart, known := c.apartAtEnd[m]
	if !known {
		since := min(c.end, c.over) - c.calm()
		apart = slices.ContainsFunc(c.apart[m.no], func(s *span) bool { return s.open() && c.groups[s.group].said[m] >= since })
		c.apartAtEnd[m] = apart
	}
	return apart
}
