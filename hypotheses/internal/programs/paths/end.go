package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/waits"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// describePast returns the finding about a wait that has ended.
func describePast(r run.Run, w waits.Wait) finding.Finding {
	claim := finding.Claim{Subject: w.Subject, Period: w.Period, Nodes: []model.NodeID{w.Node}}
	switch w.Subject {
	case finding.Election:
		claim.Says = fmt.Sprintf("Node %s had no leader%s.", r.NodeName(w.Node), sayDuration(w))
	case finding.Entry:
		claim.Says = fmt.Sprintf("Entry %d waited on leader %s%s.", r.Logged(w.Entry), r.NodeName(w.Node), sayDuration(w))
	default:
		claim.Says = fmt.Sprintf("No write succeeded on leader %s%s.", r.NodeName(w.Node), sayDuration(w))
	}
	return finding.Proven(claim, finding.Line{Proof: w.From, Shows: "the wait begins"}, finding.Line{Proof: w.To, Shows: "it ends"})
}

// describeEnd returns what shows that the cluster works, or that nothing does. The lack of a wait proves no health.
func describeEnd(r run.Run) []finding.Finding {
	if len(r.Lanes) == 0 {
		return nil
	}

	ten := r.LastTenure()
	if ten == nil {
		return []finding.Finding{describeLeaderless(r)}
	}

	last := finding.Line{Proof: ten.Lane.Proof(max(ten.End-1, ten.Begin)), Shows: "the leader's last line"}
	claim := finding.Claim{Subject: finding.Progress, Period: finding.Period{From: last.Proof, Term: ten.Term},
		Nodes: []model.NodeID{ten.Leader}}
	leader := r.NodeName(ten.Leader)

	switch {
	case ten.End < run.End(ten.Lane) && ten.Ended != "stop":
		claim.Subject, claim.Says = finding.Silence, fmt.Sprintf("Node %s no longer leads, and no line shows another leader.", leader)
	case run.ShowsCommit(ten):
		claim.Says = fmt.Sprintf("Leader %s commits entries, and nothing waits.", leader)
	case ten.IsAccepted() && r.Logs(model.Committed):
		claim.Says = fmt.Sprintf("Leader %s is followed, and no entry of its term waits.", leader)
	default:
		claim.Subject, claim.Says = finding.Silence, fmt.Sprintf("No line shows leader %s commit an entry.", leader)
	}
	return []finding.Finding{finding.Proven(claim, last)}
}

// describeLeaderless returns the finding about logs in which no node leads.
func describeLeaderless(r run.Run) finding.Finding {
	if start := findEmptyConfiguration(r); start.OK() {
		return finding.Stated(finding.Claim{Subject: finding.Election, Period: finding.Period{From: start}, Nodes: r.Nodes,
			Rules: []string{causes.NoLeader}, Says: "No leader: no node has any voters, so none can campaign.",
			Checks: []string{"Give the storage its first configuration before the node is created."},
		}, finding.Line{Proof: start, Shows: "no voters"})
	}

	last := r.Lanes[0].End()
	claim := finding.Claim{Subject: finding.Silence, Period: finding.Period{From: last}, Nodes: r.Nodes, Says: "No line shows a leader."}
	if len(r.Candidates()) == 0 && !r.Logs(model.Created) {
		claim.Says = "No line shows a campaign."
		claim.Checks = []string{"If the nodes ran for longer than an election timeout, check that their timer fires, or that they are ticked."}
	}
	return finding.Proven(claim, finding.Line{Proof: last, Shows: "the last line of " + r.Name(last.Lane.Node)})
}

// findEmptyConfiguration returns the last configuration of a node, if that of every node is empty. A single such node may be joining.
func findEmptyConfiguration(r run.Run) (line timeline.Proof) {
	if len(r.Lanes) < 2 {
		return timeline.Proof{}
	}

	for _, l := range r.Lanes {
		configs := l.Configs()
		if len(configs) == 0 {
			return timeline.Proof{}
		}

		line = configs[len(configs)-1]
		if len(line.Event().Config.Voters) > 0 {
			return timeline.Proof{}
		}
	}
	return line
}
