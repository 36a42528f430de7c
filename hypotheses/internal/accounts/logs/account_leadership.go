package logs

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/timeline"
)

// accountForLeadership returns the spans in which a majority has no leader, or none that lasts.
func (in *input) accountForLeadership() []*span {
	// A leader that commits writes to the end of the logs has a majority, whatever the other nodes have logged.
	vacant := firstOf(in.findUnadvancedVoters, in.findIdleVoters, in.findEndlessVotes, in.findLeaderlessEnd)
	vacant = generic.Filter(vacant, func(s *span) bool { return !in.isServedSince(s.At) })

	return slices.Concat(in.findOneNodeGroups(), vacant, in.findLongElections(), in.findDisruptiveNodes(), in.findFlappingLeaders())
}

// findSteadyLeader returns the election of the leader that ends a series of brief leaderships, if there is one. It may be their last.
//
// That leader commits, and lasts longer than any of the others did. The first of them is no measure, since it has led
// from before the fault.
func (in *input) findSteadyLeader(series []*timeline.Tenure) timeline.Proof {
	least := cmp.Or(steadyTimeouts*in.timeline.EstimateElectionTimeout(series[0].Lane), in.patience.Clock)

	var longest time.Duration
	for _, ten := range in.timeline.Tenures() {
		isLastOrLater := ten.Term >= series[len(series)-1].Term
		hasLasted := ten.Duration() > max(longest, least)

		switch {
		case ten.Term <= series[0].Term:
		case isLastOrLater && hasLasted && ten.RaisedCommit() && ten.Ended != "term":
			return ten.Lane.Proof(ten.Begin)
		default:
			longest = max(longest, ten.Duration())
		}
	}
	return timeline.Proof{}
}

// steadyTimeouts is how many election timeouts show that the followers' timers are reset, and do not just happen to be long.
const steadyTimeouts = 5
