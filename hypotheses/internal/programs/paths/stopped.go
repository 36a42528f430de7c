package paths

import (
	"fmt"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// hasStopped reports whether the log of a peer ends where its replies do. One that ran and got no message would campaign.
func hasStopped(r run.Run, end *exchange.End) bool {
	if end.Step() != exchange.RequestReceived || r.Lane(end.To) == nil {
		return false
	}

	lastHeard := end.Since
	for _, receipts := range end.Since.Lane.MessagesWith(timeline.In, end.To) {
		if n := len(receipts); n > 0 {
			lastHeard.I = max(lastHeard.I, int(receipts[n-1]))
		}
	}
	return r.IsOverdue(lastHeard, run.End(lastHeard.Lane)) && !r.GoesOn(end.To, end.From(), r.Patience)
}

// findStoppedVoters returns the voters that have stopped, and whether no majority is left without them.
func findStoppedVoters(r run.Run, voters timeline.Voters, ends []*exchange.End) (stopped []model.NodeID, isLost bool) {
	runs := map[model.NodeID]bool{}
	for _, end := range ends {
		if hasStopped(r, end) {
			runs[end.To] = false
			stopped = append(stopped, end.To)
		}
	}
	return stopped, voters.Vote(runs) == quorum.VoteLost
}

// describeStoppedVoters returns H4 for a wait that has no majority of running voters.
func describeStoppedVoters(r run.Run, c finding.Claim, stopped []model.NodeID) []finding.Finding {
	h := noQuorum()
	c.Rules, c.Says = []string{h.rule}, fmt.Sprintf("%s %s: %s.", h.id, h.title, sayStopped(r, stopped))
	return []finding.Finding{concludeStopped(r, c, stopped)}
}

func sayStopped(r run.Run, nodes []model.NodeID) string {
	return fmt.Sprintf("%s %s stopped, paused or blocked", r.Name(nodes...), phrase.Plural(len(nodes), "is", "are"))
}

// concludeStopped returns the finding with a claim whose path ends on nodes that no longer log.
func concludeStopped(r run.Run, c finding.Claim, stopped []model.NodeID) finding.Finding {
	c.Checks = []string{"Check that " + r.Name(stopped...) + " still " + phrase.Plural(len(stopped), "runs", "run") +
		", and that no log was cut."}

	var lines []finding.Line
	for _, node := range stopped {
		c.Places = append(c.Places, finding.Place{Node: node})
		lines = append(lines, finding.Line{Proof: r.Lane(node).End(), Shows: "the last line of " + r.Name(node)})
	}
	return finding.Proven(c, finding.Line{Proof: c.Period.From, Shows: "the wait begins"}, lines...)
}
