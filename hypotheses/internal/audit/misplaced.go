package audit

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// entryMisplaced is broken where a node applies some old entries again, and then skips as many new ones. Its applied index has kept
// counting, so its log has the old entries in the wrong place.
//
//	applied index=9
//	applied index=7
//	applied index=11
//
// A program that logs the position in its log applies the old command at a new index. See [run.checkResends].
var entryMisplaced = &invariant{
	Rule: &rule.Rule{
		Name: "entry-misplaced", Part: rules.AppendPart, IsMust: true,
		Title: "store each entry at its own index",
		Step:  "In the AppendEntries handler, skip the entries that the log or the snapshot already has, and store the others at their index",
		Paper: "figure 2, AppendEntries",
	},
	OtherPart: rules.SnapshotPart, Needs: stage.Applies | stage.Starts, OnLibrary: checkStorage,
	Says: "{node} applied entry {old} again in place of entry {next}, and went on at {index}",
}

// A rewind follows the entries that a process applies below the highest so far.
type rewind struct {
	furthest sighting       // the highest applied index
	lastGap  int64          // the highest index that has no line; a thread may still log that one late
	first    timeline.Proof // of the entries since furthest
	repeats  int64
}

func (n *node) checkMisplaced(l *line, index int64) {
	r := &n.rewind
	if r.furthest.at.OK() && index <= r.furthest.value {
		if r.repeats == 0 {
			r.first = l.at
		}
		r.repeats++
		return
	}

	if r.repeats > 0 && index == r.furthest.value+r.repeats+1 {
		// A snapshot may be applied at any index up to the last.
		old := lineAt(r.first)
		wasApplied := max(r.lastGap, n.snapshot) < old.index() && old.index() < r.furthest.value
		if wasApplied && n.isComparable(r.furthest, l) {
			values := say.Values{"old": old.field(model.HasIndex), "next": say.Index(r.furthest.at, r.furthest.value+1),
				"index": l.field(model.HasIndex)}
			n.blame(entryMisplaced, r.first, n.term.value, values,
				mark(r.furthest.at, ""), mark(r.first, "should be {next}"), mark(l.at, "it counts on"))
		}
	}

	if index > r.furthest.value+1 {
		r.lastGap = index - 1
	}
	r.furthest, r.repeats = sighting{index, l.at}, 0
}

// A logEnd is the last index that a node had accepted at some time.
type logEnd struct {
	node  model.NodeID
	index int64
}

// A resend is the first accepted append that repeats entries of a log.
type resend struct {
	from int64 // its first entry
	at   timeline.Proof
}

func (n *node) noteResend(q *request) {
	end := logEnd{n.id, n.held.index}
	if _, isKnown := n.resends[end]; !isKnown && q.hasEntries && q.previous < n.held.index {
		put(&n.resends, end, resend{q.previous + 1, q.at})
	}
}

// checkResends explains different commands at an index, if one of them is the first of a resend that found the log to end just before.
func (r *run) checkResends() {
	for _, b := range r.Breaches {
		if b.invariant != commandsDiffer {
			continue
		}

		for _, m := range b.Lines {
			l, node := lineAt(m.At), m.At.Lane.Node
			again, isResent := r.resends[logEnd{node, l.index() - 1}]
			original := r.commands[again.from]
			if isResent && again.at.I < l.at.I && original.hash == l.Trace.Hash {
				r.blameAs("{node} was sent entry {old} again, and applied its command at index {index}", entryMisplaced, again.at, l.entryTerm(),
					say.Values{"old": say.Index(again.at, again.from), "index": l.field(model.HasIndex)},
					mark(again.at, "it already has entry {old}"), mark(original.at, ""), mark(l.at, "the same hash"))
			}
		}
	}
}
