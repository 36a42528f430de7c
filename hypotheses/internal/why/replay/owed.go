package replay

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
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

	end := &model.Ending{Time: generic.Deref(phrase.Stamp(r.start + model.Stamp(r.now))), Pending: []model.Obligation{}}
	if r.progressedAt > 0 {
		end.LastWrite = phrase.Stamp(r.start + model.Stamp(r.progressedAt))
	}
	add := func(kind model.ObligationKind, d *deviation, w say.Wording) {
		end.Pending = append(end.Pending, model.Obligation{Kind: kind, Nodes: []string{d.node.name}, Age: d.elapsed.Seconds(),
			Summary: w.Sentence(), Proof: r.quoteProof(d), Basis: r.proveUnmet(d).Basis()})
	}

	// A node that the test has stopped or cut off owes nothing.
	for _, n := range r.nodes {
		for _, d := range n.abandoned {
			if kind := pendingKinds[d.rule]; kind != "" && r.covers(d.rule.Needs) && !r.isFaulted(n) {
				add(kind, &d, r.word(&d, n.name))
			}
		}
	}

	identifiesApplies := r.covers(rules.CoversApply) && !p.lacksHashes
	if c := p.awaited; identifiesApplies && c.hash != 0 && c.applied.node == nil {
		d := &deviation{rule: rules.NoApply, node: c.proposer, at: c.proposedAt, time: c.time, got: c.entry}
		r.measure(d)

		w := r.word(d, c.proposer.name)
		w.Template = "{Node} accepted the last command as entry {got.index}, and no node applied it{elapsed}"
		add(model.PendingApply, d, w)
	}

	slices.SortStableFunc(end.Pending, func(a, b model.Obligation) int { return cmp.Compare(b.Age, a.Age) })
	return end
}
