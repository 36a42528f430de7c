package audit

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// These invariants are about what a traced node hands to its state machine. A statement may stand for a batch, or be left out for a
// snapshot, so they need a tracer.

const deliveries = stage.Applies | stage.States

// applyGap is broken where a node skips a client's command:
//
//	applied index=4 hash=5c1e
//	applied index=6 hash=90ab
var applyGap = &invariant{
	Rule: &rule.Rule{
		Name: "apply-gap", Part: rules.ApplyPart, Cause: causes.AppliedOutOfOrder, IsMust: true, IsUnsafe: true,
		Title: "apply every entry",
		Step:  "Apply each entry from lastApplied + 1 to commitIndex, from one goroutine",
		Paper: "figure 2, rules for all servers",
	},
	Needs: deliveries, Severity: Unsafe, Violation: causes.AppliedOutOfOrder,
	Says: "{node} applied entry {index} without applying entry {skipped} first",
}

// commandSkipped is an [applyGap] where no node applies that entry. A program may skip some commands on purpose.
var commandSkipped = &invariant{Rule: applyGap.Rule, Needs: deliveries, Says: applyGap.Says, onlyExplains: true}

// snapshotBackwards is broken where a node applies a snapshot that ends before its applied index:
//
//	applied index=12
//	applied index=9 snapshot=9
var snapshotBackwards = &invariant{
	Rule: &rule.Rule{
		Name: "snapshot-backwards", Part: rules.SnapshotPart, IsMust: true,
		Title: "never move the state machine backwards",
		Step:  "Ignore a snapshot that is not newer than lastApplied, and set lastApplied and commitIndex when installing one",
		Paper: "figure 13",
	},
	OtherPart: rules.ApplyPart, Needs: deliveries,
	Says: "{node} went back to index {index} after a snapshot arrived, having applied up to {applied}",
}

// wrongSnapshot is broken where a node applies a snapshot at an index that none of those that it has received ends at.
var wrongSnapshot = &invariant{
	Rule: &rule.Rule{
		Name: "wrong-snapshot", Part: rules.SnapshotPart, IsMust: true,
		Title: "apply the snapshot that was received",
		Step:  "Pass the request's lastIncludedIndex, lastIncludedTerm and data to the state machine",
		Paper: "figure 13",
	},
	OtherPart: rules.ApplyPart, Needs: deliveries,
	Says: "{node} applied a snapshot at index {index}, but the newest that it received ends at {newest}",
}

// snapshots is what a process has been offered, and how far its state machine has got.
type snapshots struct {
	offers    []int64  // the last indexes of the newest that it has received
	loadedAt  int64    // the highest at which a line shows one to be installed
	delivered sighting // the last entry or snapshot that it has applied
}

func (s *snapshots) noteOffer(end int64) {
	const most = 64
	if !s.wasOffered(end) {
		s.offers = append(s.offers[max(0, len(s.offers)-most):], end)
	}
}

func (s *snapshots) wasOffered(index int64) bool { return slices.Contains(s.offers, index) }

// appliesSnapshot reports whether a line of a trace applies a snapshot, and checks that one. A program may trace it like an entry.
func (n *node) appliesSnapshot(l *line) bool {
	index, isMarked := max(l.index(), int64(l.Snapshot)), l.Has(model.HasSnapshot)
	if !n.hasEachStep || !isMarked && (l.Trace.Hash != 0 || !n.wasOffered(index)) {
		return false
	}

	// A restarted node first applies its own, which no leader has offered.
	switch was := n.delivered; {
	case len(n.offers) > 0 && !n.wasOffered(index) && (was.at.OK() || n.startLast == 0):
		n.blame(wrongSnapshot, l.at, n.term.value, say.Values{"index": say.Index(l.at, index), "newest": say.Index(l.at, n.snapshot)},
			mark(l.at, "should be {newest}"))
	case index < was.value:
		n.blame(snapshotBackwards, l.at, n.term.value, say.Values{"index": say.Index(l.at, index), "applied": was.asIndex()},
			mark(was.at, ""), mark(l.at, "should be ignored"))
	}

	n.delivered, n.rewind = sighting{index, l.at}, rewind{}
	return true
}

// A gap is two applies of a node in a row, with other indexes between them.
type gap struct {
	before, after sighting
}

// mostGaps bounds those that are kept. A program that applies in batches has one for each.
const mostGaps = 1024

// noteGap reads an applied entry. Only a line with a hash stands for a single one.
func (n *node) noteGap(l *line, index int64) {
	was := n.delivered
	n.delivered = sighting{index, l.at}
	if !n.hasEachStep || l.Trace.Hash == 0 || len(n.gaps) == mostGaps {
		return
	}

	// A snapshot stands for all entries up to its index, and a restart may load one without a line.
	mayHaveRestored := !was.at.OK() && (n.startLast > 0 || !n.start.OK())
	was.value = max(was.value, n.loadedAt)
	if index > was.value+1 && !mayHaveRestored && !n.wasOffered(index-1) {
		n.gaps = append(n.gaps, gap{was, n.delivered})
	}
}

// checkGaps blames the gaps that have a client's command. Other entries need not be applied.
func (r *run) checkGaps() {
	const mostSkipped = 256

	for _, g := range r.gaps {
		for index := g.before.value + 1; index < min(g.after.value, g.before.value+mostSkipped); index++ {
			if !r.writes[index] {
				continue
			}

			broken, noApply := commandSkipped, r.proveNoApply(g)
			if r.commands[index].at.OK() && r.isNumbered(g.after.at) && noApply.OK() {
				broken = applyGap
			}
			values := say.Values{"index": g.after.asIndex(), "skipped": say.Index(g.after.at, index)}
			r.report(newBreach(broken, g.after.at, unknown, values,
				mark(g.before.at, "the previous apply"), mark(g.after.at, "should be {skipped}")).given(noApply))
			break
		}
	}
}

func (r *run) proveNoApply(g gap) timeline.AbsenceProof {
	at := g.after.at
	return r.proveEach(timeline.Expectation{Due: at, Log: at.Lane, From: g.before.at.I, To: at.I}, r.patience, model.Applied)
}
