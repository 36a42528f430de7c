package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// The text of an error stays in its quoted line, which a report masks. No sentence here repeats it.

// listCauses returns the first error on each link that ends at a stop, and what the logged values show.
func (s stop) listCauses() (found []finding.Finding) {
	for _, end := range s.alike {
		if len(end.Errors) == 0 {
			continue
		}

		line, peer := end.Errors[0], end.To
		if line.Lane.Node == end.To {
			peer = end.From()
		}
		found = append(found, stateError(s.run, line, peer))
	}
	return append(found, s.findOlderLog()...)
}

// stateError returns the cause that an error line states. peer is 0 if it concerns no link.
func stateError(r run.Run, line timeline.Proof, peer model.NodeID) finding.Finding {
	node := line.Lane.Node
	claim := finding.Claim{Subject: finding.Error, Period: finding.Period{From: line}, Nodes: []model.NodeID{node},
		Places: []finding.Place{{Node: node, Peer: peer}}}

	switch line.Kind() {
	case model.SendFailed:
		claim.Says = fmt.Sprintf("Sends from %s to %s fail.", r.Name(node), r.Name(peer))
	case model.StepFailed:
		claim.Rules, claim.Says = []string{causes.StepError}, fmt.Sprintf("Step returns an error on %s.", r.Name(node))
	default:
		claim.Says = fmt.Sprintf("Node %s logs an error.", r.NodeName(node))
	}
	return finding.Stated(claim, finding.Line{Proof: line, Shows: "the error"})
}

// findOlderLog returns the cause if a voter that refuses a candidate has a newer log, as its own request for a vote shows.
func (s stop) findOlderLog() []finding.Finding {
	requests, voter := s.Lines[exchange.RequestReceived], s.run.Lane(s.To)
	if !s.IsVote() || s.Step() != exchange.Accepted || len(requests) == 0 {
		return nil
	}

	asked := requests[len(requests)-1]
	own := voter.Sends(timeline.Channel{From: s.To, To: s.From(), Type: s.Types[0]})
	if len(own) == 0 {
		return nil
	}

	newer := voter.Proof(int(own[len(own)-1]))
	if !isNewer(newer.Event(), asked.Event()) {
		return nil
	}

	claim := finding.Claim{Subject: finding.Values, Period: finding.Period{From: asked}, Nodes: []model.NodeID{s.From()},
		Places: []finding.Place{{Node: s.From(), Peer: s.To}},
		Says:   fmt.Sprintf("The log of %s is older than that of %s.", s.sender(), s.run.Name(s.To))}
	return []finding.Finding{finding.Proven(claim,
		finding.Line{Proof: asked, Shows: "the candidate's last entry"}, finding.Line{Proof: newer, Shows: "the voter's"})}
}

// isNewer compares the last entries in two requests for a vote (Raft paper, section 5.4.1).
func isNewer(a, b model.Event) bool {
	const last = model.HasLogTerm | model.HasIndex
	switch {
	case !a.Has(last), !b.Has(last):
		return false
	case a.LogTerm != b.LogTerm:
		return a.LogTerm > b.LogTerm
	}
	return a.Index > b.Index
}

// listCrashes returns the crash with which each node's log ends.
func listCrashes(r run.Run) (found []finding.Finding) {
	for _, l := range r.Lanes {
		line, hasExited := l.Exit()
		if !hasExited || line.Kind() != model.Panicked {
			continue
		}

		claim := finding.Claim{Subject: finding.Crash, Period: finding.Period{From: line}, Nodes: []model.NodeID{l.Node},
			Places: []finding.Place{{Node: l.Node}}, Says: fmt.Sprintf("Node %s has crashed.", r.NodeName(l.Node)),
			Checks: []string{"Read the first frame of the program's own code below the quoted line."}}
		found = append(found, finding.Stated(claim, finding.Line{Proof: line, Shows: "the crash"}))
	}
	return found
}
