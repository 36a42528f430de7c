package statuses

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
)

// A statusCheck examines the status outputs of one group. statusChecks in judge.go has their order.
type statusCheck = check.Check[*outputSet, *result]

var (
	waitingEntries = &statusCheck{Name: "waiting-entries", Run: eachMember((*outputSet).judgeWaiting),
		Doc: "A leader has entries beyond its commit index, which does not advance."}
	noLeaderKnown = &statusCheck{Name: "no-leader-known", Run: func(s *outputSet) []*result { return newResults(s.judgeVacancies()) },
		Doc: "No reachable member has a leader."}
	reportedAlarm = &statusCheck{Name: "reported-trouble", Run: func(s *outputSet) []*result { return newResults(s.judgeReported(), nil) },
		Doc: "A member reports an alarm, such as an exceeded quota."}
	unappliedEntries = &statusCheck{Name: "unapplied", Run: eachMember((*outputSet).judgeUnapplied),
		Doc: "The applied index lags behind the commit index."}
	silentVoter = &statusCheck{Name: "silent-voter", Run: func(s *outputSet) []*result { return newResults(s.judgeSilent(), nil) },
		Doc: "A voter does not respond while the others are healthy."}
)

// eachMember turns a function of a single member into a check of all members.
func eachMember(judge func(*outputSet, *history.Member) ([]draft, []Question)) func(*outputSet) []*result {
	return func(s *outputSet) (results []*result) {
		for _, m := range s.members {
			for _, r := range newResults(judge(s, m)) {
				r.Order = m.Index
				results = append(results, r)
			}
		}
		return results
	}
}
