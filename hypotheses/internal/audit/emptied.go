package audit

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// clusterEmptied is broken where all nodes come back empty soon after they were killed. A new run of the program looks the same:
//
//	committed     commit=13
//	starting node term=0 last_index=0     on each node
var clusterEmptied = &invariant{
	Rule: &rule.Rule{
		Name: "restarted-empty", Part: rules.PersistPart, IsMust: true,
		Title: "keep the log when all nodes restart",
		Step:  "If this is one run, store the term, the vote and the log, and load them at startup. Otherwise analyse each run on its own",
	},
	Needs: stage.Starts, Certainty: model.Possible,
	OnLibrary: "If this is one run, give the library durable storage, and bootstrap only once. Otherwise analyse each run on its own",
	Basis:     model.InferredBasis,
	Says: "{node} restarted without any entry after entry {index} was written: " +
		"either their state is not durable, or this is a new run",
}

// longestRestart is the pause after which empty nodes are taken for a new run.
const longestRestart = time.Minute

// checkEmptyRestart judges the restart between two lives. No terms or indexes are compared across it.
func (r *run) checkEmptyRestart(previous *Result) {
	// The caller passes the previous life of a trace only if the test has restarted its nodes one at a time.
	if previous == nil || !r.hasEachStep && (!r.isLoose || r.options.Test != model.NoTest) {
		return
	}

	var had sighting
	writes := 0
	for _, g := range previous.tenures {
		had.raise(g.acknowledged.value, g.acknowledged.at)
		if g.firstWrite.at.OK() || g.Lane.Shows(model.Proposing) > 0 { // otherwise only a library's own entries have committed
			had.raise(g.commit.value, g.commit.at)
		}
		count, _ := g.countWrites(0)
		writes += count
	}

	starts := r.listEmptyStarts(previous.timeline)
	if len(starts) == 0 {
		return
	}

	b := Breach{invariant: clusterEmptied, At: starts[0], values: say.Values{"index": had.asIndex(), "lost": sayLost(writes)},
		Lines: []MarkedLine{mark(had.at, "before the restart"), mark(starts[0], "it starts empty")}}
	for _, start := range starts {
		b.Nodes = append(b.Nodes, start.Lane.Node)
	}

	switch survivor := r.findSurvivor(); {
	case r.hasEachStep:
		r.reportForgottenTerms(previous.timeline, starts)
		r.reportMajorityLoss(previous, starts, survivor)
	case survivor.OK() && r.isRestart(previous.timeline, starts):
		r.reportMajorityLoss(previous, starts, survivor)
	case !had.at.OK():
	case r.options.IsOneRun:
		b.invariant, b.wording = LogLost, "{node} restarted without any entry"
		r.report(b)
		if len(starts) == len(r.timeline.Lanes) {
			r.reportTotalLoss(b, writes)
		}
	case r.isRestart(previous.timeline, starts):
		r.report(b)
	}
}

func (r *run) reportTotalLoss(b Breach, writes int) {
	b.invariant, b.wording = leaderIncomplete, "the committed entries up to {index} were lost when all nodes restarted"
	if writes > 0 {
		b.invariant, b.wording = WriteLost, "{lost} when all nodes restarted"
	}
	r.report(b)
}

// reportMajorityLoss blames the nodes that restart empty beside one that has kept its log. That is no new run.
func (r *run) reportMajorityLoss(previous *Result, starts []timeline.Proof, survivor timeline.Proof) {
	for _, start := range starts {
		if held := previous.lastHeld[start.Lane.Node]; held.at.OK() {
			r.blameAs("{node} acknowledged entry {index}, but after a restart its log is empty", LogLost, start, unknown,
				say.Values{"index": held.asIndex(), "survivor": r.sayNodeOf(survivor)},
				mark(held.at, "it acknowledged entry {index}"), mark(start, "it starts empty"), mark(survivor, "{survivor} has kept its log"))
		}
	}
}

// sayNodeOf returns the node that has logged a line, which may be missing.
func (r *run) sayNodeOf(p timeline.Proof) say.Value {
	if !p.OK() {
		return say.Value{}
	}
	return say.Node(r, p.Lane.Node)
}

// reportForgottenTerms blames the nodes that start a new life in a lower term than one in which they had responded.
func (r *run) reportForgottenTerms(before *timeline.Timeline, starts []timeline.Proof) {
	for _, start := range starts {
		old := before.Lane(start.Lane.Node)
		sent, hasSent := old.Last(model.Sent, old.End().I+1)
		if !hasSent {
			continue
		}

		if was, now := lineAt(sent), lineAt(start); now.term() != unknown && now.term() < was.term() {
			r.blameAs("{node} was in term {promised}, but after a restart its term is {term}", termForgotten, start, now.term(),
				say.Values{"promised": was.field(model.HasTerm), "term": now.field(model.HasTerm)},
				mark(sent, "it is in term {promised}"), mark(start, "after a restart its term is {term}"))
		}
	}
}

// listEmptyStarts returns the start lines of the nodes of the earlier life that begin this one without entries.
func (r *run) listEmptyStarts(before *timeline.Timeline) (starts []timeline.Proof) {
	for _, l := range r.timeline.Lanes {
		lo, hi := l.Bounds()
		start, _ := l.First(model.Booted, lo, hi)
		if before.Lane(l.Node) == nil || !l.BeginsWithBoot() {
			continue
		}

		if last := r.findStartLast(start, hi); last.at.OK() && last.value <= 1 { // a bootstrap may have written one entry
			starts = append(starts, start)
		}
	}
	return starts
}

// findSurvivor returns the line with which a node restarts with its log, while the others begin a new life.
func (r *run) findSurvivor() timeline.Proof {
	for _, l := range r.timeline.Lanes {
		start := l.Proof(l.Incarnations[len(l.Incarnations)-1].Begin)
		if l.Adrift && len(l.Incarnations) > 1 && start.Event().Last > 1 {
			return start
		}
	}
	return timeline.Proof{}
}

// isRestart reports whether the same members start again soon, and not all after an orderly stop.
func (r *run) isRestart(before *timeline.Timeline, starts []timeline.Proof) bool {
	isSoon, wasKilled := false, false
	for _, start := range starts {
		old := before.Lane(start.Lane.Node)
		pause := time.Duration(start.Time() - old.End().Time())
		_, hasStopped := old.FinalStop()
		isSoon, wasKilled = isSoon || pause > 0 && pause < longestRestart, wasKilled || !hasStopped
	}
	return r.options.IsOneRun || isSoon && wasKilled && slices.Equal(before.Nodes, r.timeline.Nodes)
}
