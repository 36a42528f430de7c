package patterns

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
)

// An observation is a pattern in the lines of an incident, for one member or, if the member is nil, for the whole group. see
// returns the lines that show the pattern, or none if it is absent.
type observation struct {
	text string // its description in reports
	see  func(c *incident, m *history.Member) []*history.Fact
}

type observationKey struct {
	o *observation
	m *history.Member
}

// observe returns the lines that show an observation for m. Results are cached.
func (c *incident) observe(o *observation, m *history.Member) []*history.Fact {
	k := observationKey{o, m}
	list, ok := c.observed[k]
	if !ok {
		list = o.see(c, m)
		c.observed[k] = list
	}
	return list
}

// observeOwnSign matches the lines of a member that have one of the signs.
func observeOwnSign(text string, list ...model.Sign) *observation {
	match := history.WithSign(list...)
	return &observation{text, func(c *incident, m *history.Member) []*history.Fact { return c.ownLines(m, match) }}
}

// observeOwnError matches a member's storage failures and crashes that have one of the error classes.
func observeOwnError(text string, list ...model.Trouble) *observation {
	is := history.NewSet(list)
	return &observation{text, func(c *incident, m *history.Member) []*history.Fact {
		return c.ownLines(m, func(f *history.Fact) bool { return f.HasSign(model.StorageBroken, model.Died) && is[f.Trouble] })
	}}
}

// observeLinkError matches peers' link errors about a member that have one of the error classes.
func observeLinkError(text string, classes ...model.Trouble) *observation {
	match := func(f *history.Fact) bool { return history.IsLink[f.Sign] && f.HasTrouble(classes...) }
	return &observation{text, func(c *incident, m *history.Member) []*history.Fact { return c.linesAbout(m, match) }}
}

// repeated matches if o occurs at least [history.Repeated] separate times.
func repeated(o *observation) *observation {
	return &observation{o.text + ", repeatedly", func(c *incident, m *history.Member) []*history.Fact {
		list := c.observe(o, m)
		if history.CountEvents(list, c.Timeouts(history.AtOnce)) < history.Repeated {
			return nil
		}
		return history.FirstOfEach(list, c.Timeouts(history.AtOnce))
	}}
}
