package lab_test

import (
	"slices"
	"time"
)

// signs has, for each condition, how the logs show it. The limits are those of the labels, with room for a round trip.
var signs = map[string]func(*observation) bool{
	"fast": func(o *observation) bool {
		return o.commitTimes != nil && slices.Min(o.commitTimes) < 50*time.Millisecond
	},
	"slow network": func(o *observation) bool {
		return o.commitTimes != nil && slices.Max(o.commitTimes) >= 200*time.Millisecond
	},
	"slow disk": func(o *observation) bool {
		return o.commitTimes != nil && slices.Max(o.commitTimes) >= 100*time.Millisecond
	},
	"changing speed": func(o *observation) bool {
		return o.commitTimes != nil && slices.Max(o.commitTimes) > 3*slices.Min(o.commitTimes)
	},

	"many in flight":     func(o *observation) bool { return o.mostInFlight >= 8 },
	"1,000+ writes/s":    func(o *observation) bool { return o.writeGaps != nil && slices.Min(o.writeGaps) <= time.Millisecond },
	"writes 10+ s apart": func(o *observation) bool { return o.writeGaps != nil && slices.Min(o.writeGaps) >= 10*time.Second },

	"1 voter":          func(o *observation) bool { return len(o.last.voters) == 1 },
	"2 voters":         func(o *observation) bool { return len(o.last.voters) == 2 },
	"3 or 4 voters":    func(o *observation) bool { return len(o.last.voters) == 3 || len(o.last.voters) == 4 },
	"5 to 7 voters":    func(o *observation) bool { return len(o.last.voters) >= 5 },
	"learners":         func(o *observation) bool { return len(o.last.learners) > 0 },
	"member joins":     func(o *observation) bool { return hasOther(o.last.all(), o.first.all()) },
	"learner promoted": func(o *observation) bool { return hasOther(o.last.voters, o.first.voters) },
	"member leaves":    func(o *observation) bool { return hasOther(o.first.voters, o.last.voters) },

	"failover":      func(o *observation) bool { return len(o.leaders) > 1 },
	"dead follower": func(o *observation) bool { return hasOther(o.last.voters, o.survivors) },
	"dead learner":  func(o *observation) bool { return hasOther(o.last.learners, o.survivors) },
	"paused leader": func(o *observation) bool {
		return slices.ContainsFunc(o.paused, func(n nodeID) bool { return o.leaders[n] })
	},
	"paused followers": func(o *observation) bool {
		return slices.ContainsFunc(o.paused, func(n nodeID) bool { return !o.leaders[n] })
	},

	"several runs":       func(o *observation) bool { return o.runs > 1 },
	"sampled":            func(o *observation) bool { return o.hasUnsentReceipt },
	"stage never logged": func(o *observation) bool { return o.lacksStatement },
}

// hasOther reports whether a has a node that b lacks.
func hasOther(a, b []nodeID) bool {
	return slices.ContainsFunc(a, func(n nodeID) bool { return !slices.Contains(b, n) })
}
