package patterns

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// An observation is something that the lines of an incident show of one member,
// or of the whole group where the member is nil: a function that returns the
// lines which show it. What it returns is evidence, and no lines mean that it
// was not seen.
type observation struct {
	says string // what the lines show, for the reader of a report
	see  func(c *Incident, m *history.Member) []*history.Fact
}

type observationKey struct {
	o *observation
	m *history.Member
}

// Observe returns what an observation sees, looked at once.
func (c *Incident) Observe(o *observation, m *history.Member) []*history.Fact {
	k := observationKey{o, m}
	list, ok := c.observed[k]
	if !ok {
		list = o.see(c, m)
		c.observed[k] = list
	}
	return list
}

// observeOwnSign observes that a member says one of the signs of itself.
func observeOwnSign(says string, list ...raftdiag.Sign) *observation {
	take := history.WithSign(list...)
	return &observation{says, func(c *Incident, m *history.Member) []*history.Fact { return c.OwnLines(m, take) }}
}

// observeOwnTrouble observes that a member's storage, or its end, is of a trouble.
func observeOwnTrouble(says string, list ...raftdiag.Trouble) *observation {
	is := history.NewSet(list)
	return &observation{says, func(c *Incident, m *history.Member) []*history.Fact {
		return c.OwnLines(m, func(f *history.Fact) bool { return f.HasSign(raftdiag.StorageBroken, raftdiag.Died) && is[f.Trouble] })
	}}
}

// repeated observes that something was seen again and again.
func repeated(o *observation) *observation {
	return &observation{o.says + ", repeatedly", func(c *Incident, m *history.Member) []*history.Fact {
		list := c.Observe(o, m)
		if history.CountEvents(list, c.Timeouts(history.AtOnce)) < history.Repeated {
			return nil
		}
		return history.FirstOfEach(list, c.Timeouts(history.AtOnce))
	}}
}
