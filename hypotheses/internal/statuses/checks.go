package statuses

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// A statusCheck examines the status outputs of one group. statusChecks in judge.go has their order.
type Check = check.Check[*Outputs, *Result]

var (
	WaitingEntries = &Check{Name: "waiting-entries", Run: eachMember((*Outputs).judgeWaiting),
		Doc: "A leader has entries beyond its commit index, which does not advance."}
	NoLeader = &Check{Name: "no-leader-known", Run: func(s *Outputs) []*Result { return newResults(s.judgeVacancies()) },
		Doc: "No reachable member has a leader."}
	ReportedTrouble = &Check{Name: "reported-trouble", Run: func(s *Outputs) []*Result { return newResults(s.judgeReported(), nil) },
		Doc: "A member reports an alarm, such as an exceeded quota."}
	Unapplied = &Check{Name: "unapplied", Run: eachMember((*Outputs).judgeUnapplied),
		Doc: "The applied index lags behind the commit index."}
	SilentVoter = &Check{Name: "silent-voter", Run: func(s *Outputs) []*Result { return newResults(s.judgeSilent(), nil) },
		Doc: "A voter does not respond while the others are healthy."}
)

// eachMember turns a function of a single member into a check of all members.
func eachMember(judge func(*Outputs, *history.Member) ([]draft, []Question)) func(*Outputs) []*Result {
	return func(s *Outputs) (results []*Result) {
		for _, m := range s.members {
			for _, r := range newResults(judge(s, m)) {
				r.Order = m.Index
				results = append(results, r)
			}
		}
		return results
	}
}
