package replay

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// pendingKinds has the obligations that a test can be waiting for. A timer's are always open.
var pendingKinds = map[*rules.Rule]model.ObligationKind{
	rules.NoVoteRequest: model.PendingElection,
	rules.WinUnused:     model.PendingElection,
	rules.NoResponse:    model.PendingResponse,
	rules.NoCommit:      model.PendingCommit,
	rules.NoApply:       model.PendingApply,
	rules.NoInstall:     model.PendingApply,
}

// describeEnding returns what was still owed when the test failed, or nil if the trace cannot tell.
func (r *replay) describeEnding(p *progress) *model.Ending {
	if r.isIncomplete || !r.covers(rules.CoversClock|rules.CoversMessages) {
		return nil
	}

	end := &model.Ending{Time: (r.start + model.Stamp(r.now)).String(), Pending: []model.Obligation{}}
	if r.progressedAt > 0 {
		end.LastWrite = phrase.Stamp(r.start + model.Stamp(r.progressedAt))
	}
	add := func(kind model.ObligationKind, d *deviation, summary string) {
		end.Pending = append(end.Pending, model.Obligation{Kind: kind, Nodes: []string{d.node.name()}, Age: d.elapsed.Seconds(),
			Summary: summary, Proof: r.quoteProof(d)})
	}

	// A node that the test has stopped or cut off owes nothing.
	for _, n := range r.nodes {
		for _, d := range n.abandoned {
			if kind := pendingKinds[d.rule]; kind != "" && r.covers(d.rule.Needs) && !r.isFaulted(n) {
				add(kind, &d, r.describe(&d, n.name()))
			}
		}
	}

	identifiesApplies := r.covers(rules.CoversApply) && !p.lacksHashes
	if c := p.awaited; identifiesApplies && c.hash != 0 && c.applied.node == nil {
		d := &deviation{rule: rules.NoApply, node: c.proposer, at: c.proposedAt, elapsed: r.now - c.time}
		add(model.PendingApply, d, fmt.Sprintf("%s accepted the last command as entry %d, and no node applied it for %s.",
			phrase.Subject([]string{c.proposer.name()}), c.entry.index, phrase.Duration(d.elapsed)))
	}

	slices.SortStableFunc(end.Pending, func(a, b model.Obligation) int { return cmp.Compare(b.Age, a.Age) })
	return end
}
