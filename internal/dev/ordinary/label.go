package ordinary

import (
	"slices"
	"time"
)

const (
	// Up to this latency and disk time, a cluster is like those of the other generated runs: in one data centre, on SSDs.
	fastTime = 10 * time.Millisecond

	// From this latency or disk time on, one round trip is longer than the election timeout that the paper suggests.
	slowTime = 100 * time.Millisecond

	// With this many appends in flight, a reply cannot be taken for that to the last append, or to the one before.
	manyInFlight = 8
)

// A label names a condition that some runs have.
type label struct {
	name    string
	applies func(*Conditions) bool
}

var labels = []label{
	{"fast", func(c *Conditions) bool {
		return !c.hasSpeed(func(s Speed) bool { return max(s.Latency, s.Disk) > fastTime })
	}},
	{"slow network", func(c *Conditions) bool {
		return c.nodes() > 1 && c.hasSpeed(func(s Speed) bool { return s.Latency >= slowTime })
	}},
	{"slow disk", func(c *Conditions) bool { return c.hasSpeed(func(s Speed) bool { return s.Disk >= slowTime }) }},
	{"changing speed", func(c *Conditions) bool { return len(c.Speeds) > 1 }},

	{"many in flight", (*Conditions).hasManyInFlight},
	{"1,000+ writes/s", func(c *Conditions) bool { return c.WriteEvery <= time.Millisecond }},
	{"writes 10+ s apart", func(c *Conditions) bool { return c.WriteEvery >= 10*time.Second }},

	{"1 voter", func(c *Conditions) bool { return c.finalVoters() == 1 }},
	{"2 voters", func(c *Conditions) bool { return c.finalVoters() == 2 }},
	{"3 or 4 voters", func(c *Conditions) bool { return c.finalVoters() == 3 || c.finalVoters() == 4 }},
	{"5 to 7 voters", func(c *Conditions) bool { return c.finalVoters() >= 5 }},
	{"learners", func(c *Conditions) bool { return c.finalLearners() > 0 }},
	{"member joins", func(c *Conditions) bool { return c.Joins }},
	{"learner promoted", func(c *Conditions) bool { return c.Promotes }},
	{"member leaves", func(c *Conditions) bool { return c.Leaves }},

	{"failover", func(c *Conditions) bool { return c.hasEvent(LeaderStops) }},
	{"dead follower", func(c *Conditions) bool { return c.hasEvent(FollowerStops) }},
	{"dead learner", func(c *Conditions) bool { return c.hasEvent(LearnersStop) }},
	{"paused leader", func(c *Conditions) bool { return c.hasEvent(LeaderPauses) }},
	{"paused followers", func(c *Conditions) bool { return c.hasEvent(FollowerPauses, FollowersPause) }},

	{"several runs", func(c *Conditions) bool { return c.EarlierRuns > 0 }},
	{"sampled", func(c *Conditions) bool { return c.Sampler != Sampler{} }},
	{"stage never logged", func(c *Conditions) bool { return c.Hidden != nil }},
}

// AllLabels lists the names of the conditions by which results are grouped.
func AllLabels() (names []string) {
	for _, l := range labels {
		names = append(names, l.name)
	}
	return names
}

// Labels returns those of [AllLabels] that apply.
func (c *Conditions) Labels() (names []string) {
	for _, l := range labels {
		if l.applies(c) {
			names = append(names, l.name)
		}
	}
	return names
}

func (c *Conditions) hasSpeed(is func(Speed) bool) bool { return slices.ContainsFunc(c.Speeds, is) }

func (c *Conditions) hasManyInFlight() bool {
	isLongWay := func(s Speed) bool { return 2*s.Latency >= manyInFlight*c.WriteEvery }
	return c.Pipelines && c.nodes() > 1 && c.hasSpeed(isLongWay)
}
