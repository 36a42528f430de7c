package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/waits"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// followWrite follows the writes on a leader: proposed, committed, applied and answered. A wait for the commit is that of an entry.
func followWrite(r run.Run, w waits.Wait) []finding.Finding {
	leader, writes := w.From.Lane, phrase.CountOf(w.Count, "write")
	shows := func(k model.Kind) bool { return leader.Count(k, w.From.I, w.Until) > 0 }

	claim := finding.Claim{Subject: finding.Write, Period: w.Period, Nodes: []model.NodeID{w.Node}, Places: []finding.Place{{Node: w.Node}}}
	arrival := fmt.Sprintf("%s arrived on leader %s", writes, r.NodeName(w.Node))

	switch {
	case shows(model.Committed) && !shows(model.Applied) && r.Logs(model.Applied):
		claim.Rules, claim.Checks = []string{causes.ApplyStalled}, checkApply()
		claim.Says = arrival + ", which commits entries and applies none."

	case shows(model.Committed):
		claim.Says = arrival + ", which commits entries, and no client gets a success."
		claim.Checks = []string{"Check that the waiter of a write is registered before its entry can be applied, and is found by its index."}

	case w.Stage == waits.Failed && !shows(model.Proposed) && r.Logs(model.Proposed):
		claim.Rules = []string{causes.ProposalDropped}
		claim.Says = arrival + ", and none became an entry."
		claim.Checks = []string{"Read the code between the arrival of a write and its append."}

	default:
		claim.Says = arrival + ", and no line shows one committed."
		claim.Checks = []string{"Log where the leader appends a write, and each append that it sends."}
	}

	found := []finding.Finding{finding.Proven(claim, finding.Line{Proof: w.From, Shows: "no write succeeds after this"})}
	for _, k := range []model.Kind{model.StorageFailed, model.ApplyFailed, model.ProposalDropped} {
		if line, ok := leader.First(k, w.From.I, w.Until); ok {
			found = append(found, stateError(r, line, 0))
		}
	}
	return found
}
