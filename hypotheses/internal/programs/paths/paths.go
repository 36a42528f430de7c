// Package paths follows each wait to the step that it does not pass, and finds the causes that stand there. Nothing is inferred:
// without a cause, a finding has the path and the fixed list of things to check at its step.
//
//	H1 no broadcast       h1_broadcast.go       the leader does not send the entries
//	H2 no response        h2_response.go        they arrive, and the follower sends no reply
//	H3 no delivery        h3_delivery.go        the entries or the replies are sent, and do not arrive
//	H4 no quorum          h4_quorum.go          no majority runs, accepts, or is counted
//	H5 no commit advance  h5_commit_advance.go  a majority is counted, and the commit index stays
package paths

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/waits"
)

// Judge returns the findings of a run, in no particular order.
func Judge(r run.Run) []finding.Finding {
	var elections []waits.Wait
	var found []finding.Finding

	for _, w := range waits.List(r) {
		switch {
		case !w.IsOpen():
			found = append(found, describePast(r, w))
		case w.Subject == finding.Election:
			elections = append(elections, w)
		case w.Subject == finding.Entry:
			found = append(found, followEntry(r, w)...)
		case w.Subject == finding.Write:
			found = append(found, followWrite(r, w)...)
		case w.Subject == finding.Member:
			found = append(found, followMember(r, w)...)
		}
	}
	return slices.Concat(found, followElection(r, elections), listCrashes(r), describeEnd(r))
}
