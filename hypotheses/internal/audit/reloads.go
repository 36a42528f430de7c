package audit

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// logAltered is broken where a node loads another entry than it had applied at that index:
//
//	applied       index=7 entry_term=2 hash=5c1e
//	starting node term=2 last_index=9
//	applied       index=7 entry_term=2 hash=90ab
var logAltered = &invariant{
	Rule: &rule.Rule{
		Name: "log-altered", Part: rules.PersistPart, IsMust: true,
		Title: "restart with the entries that it had",
		Step:  "Check how the log is written and loaded: each entry must be stored once at its index, and each truncation must be stored too",
		Paper: "figure 2, persistent state",
	},
	Needs: stage.AppliedTerms | stage.Starts, OnLibrary: checkStorage,
	Says: "{node} restarted with another entry at index {index} than it had applied there",
}

// checkReloads explains different entries at an index, if one of them is a node's own from its storage.
func (r *run) checkReloads() {
	for _, b := range r.Breaches {
		if b.invariant != commandsDiffer && b.invariant != committedConflict {
			continue
		}

		for _, m := range b.Lines {
			if l := lineAt(m.At); l.Kind == model.Applied && l.entryTerm() > 0 {
				r.checkReload(&l)
			}
		}
	}
}

func (r *run) checkReload(l *line) {
	lane := l.at.Lane
	start, hasStart := lane.Last(model.Booted, l.at.I)
	if !hasStart || !isLoaded(l, start) {
		return
	}

	before, wasApplied := findLastApply(start, l.Index)
	if !wasApplied {
		return
	}

	// An entry of a later term has come from a leader, which has replaced the applied one.
	hasOtherCommand := before.Trace.Hash != 0 && l.Trace.Hash != 0 && before.Trace.Hash != l.Trace.Hash
	if l.entryTerm() < before.entryTerm() || l.entryTerm() == before.entryTerm() && hasOtherCommand {
		r.blame(logAltered, start, before.entryTerm(), say.Values{"index": l.field(model.HasIndex)},
			mark(before.at, "before the restart"), mark(start, ""), mark(l.at, "another entry"))
	}
}

// isLoaded reports whether a process has started with an applied entry, and has been sent nothing that can have replaced it.
func isLoaded(applied *line, start timeline.Proof) bool {
	mayReplace := func(p timeline.Proof) bool {
		l := lineAt(p)
		return l.Type == model.MsgSnap || l.Type == model.MsgApp && l.entries() != 0 && l.index() < applied.index()
	}
	receipts := start.Lane.All(model.Received, start.I, applied.at.I)
	return applied.index() <= new(lineAt(start)).last() && !slices.ContainsFunc(receipts, mayReplace)
}

// findLastApply returns the line with which a node last applied an index before a start.
func findLastApply(start timeline.Proof, index model.Index) (line, bool) {
	lo, _ := start.Lane.Bounds()
	for _, p := range slices.Backward(start.Lane.All(model.Applied, lo, start.I)) {
		if l := lineAt(p); l.Index == index {
			return l, true
		}
	}
	return line{}, false
}
