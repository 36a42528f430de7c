package audit

import (
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// EarlyAnswer is broken where a write succeeds before a majority has accepted it:
//
//	proposed        index=7
//	proposal done   index=7
//	sending message peer=2 type=AppendEntries prev_log_index=6 entries=1
var EarlyAnswer = &invariant{
	Rule: &rule.Rule{
		Name: "answered-before-commit", Part: rules.ClientPart, IsMust: true,
		Title: "answer a write only once it has committed",
		Step:  "Answer the client only when its entry is applied, and check that this entry still has the term of the proposal",
		Paper: "section 5.3",
	},
	OtherPart: rules.CommitPart, Needs: exchanges | stage.ResultIndexes | stage.DeclaredVoters,
	OnLibrary: "Answer the client when its entry is applied, and not when the library has taken the proposal",
	Says:      "{leader} acknowledged write {index} when only {copies} of {voters} voters had accepted it",
}

// replacedAnswer is broken where a deposed leader acknowledges a write whose entry a later leader has replaced. That is right only if
// the client has retried there, and the same write got the same index, which no line shows.
//
//	node1.log  proposed      index=11 term=1
//	node2.log  proposed      index=11 term=2
//	node1.log  proposal done index=11
var replacedAnswer = &invariant{
	Rule: &rule.Rule{
		Name: "replaced-write-answered", Part: rules.ClientPart, IsMust: true,
		Title: "answer a write only for its own entry",
		Step:  checkEntry,
		Paper: "section 8",
	},
	Needs: stage.Proposals | stage.NewEntries | stage.ResultIndexes, Certainty: model.Likely, OnLibrary: checkEntry,
	Basis: model.InferredBasis,
	Says: "{node} acknowledged write {index} after term {term} had replaced its entry: " +
		"that write is lost, unless a later entry is its retry",
}

const checkEntry = "Before answering a waiting client, check that the applied entry has the term or the request ID of its proposal"

// takeWrite counts the writes that reach a node which no longer leads. It may forward them, or find that they are retries.
func (n *node) takeWrite() {
	if n.tenure == nil {
		n.laterWrites++
	}
}

// answerClient reads a client's result. Only that of a leader for an entry of its own tenure says which entry it is about: a retry gets
// the index of its first attempt, which another leader may have made.
func (n *node) answerClient(l *line) {
	g, index := n.tenure, l.index()
	switch {
	case g == nil:
		n.answerLate(l)
		n.noteForwardedAnswer(l)
	case l.Text == "" && n.isOwn(index) && index >= g.firstOwn().value:
		g.acknowledged.raise(index, l.at)
		g.successes = append(g.successes, int32(l.at.I))
		n.checkBacked(EarlyAnswer, l, index)
	}
}

// answerLate notes the highest success of a deposed leader for a write of its tenure.
func (n *node) answerLate(l *line) {
	// An error without an index directly after a write is its refusal.
	g, index := n.lastTenure, l.index()
	if index == unknown && n.laterWrites > 0 && n.lane.Event(l.at.I-1).Kind == model.Proposing {
		n.laterWrites--
	}

	isSuccess := l.Text == "" && index != unknown
	if g == nil || !isSuccess || n.laterWrites > 0 || n.lane.Shows(model.Proposing) == 0 {
		return
	}
	if proposal := n.proposals[index%recentWrites]; proposal.value == index && proposal.at.I >= g.begin && index > g.lateAnswer.value {
		g.lateAnswer, g.lateProposal = sighting{index, l.at}, proposal.at
		g.appliedAtAnswer = entry{n.appliedTerm, n.applied.value, n.applied.at}
	}
}

// noteReplacedWrite reads an applied entry, which may have the index of a write of the node's last tenure, and a later term.
func (n *node) noteReplacedWrite(l *line) {
	n.appliedTerm = l.entryTerm()
	g := n.lastTenure
	if g == nil || l.entryTerm() <= g.term || g.replaced.at.OK() {
		return
	}
	if g.firstWrite.at.OK() && g.firstWrite.value <= l.index() && l.index() <= g.lastWrite.value {
		g.replaced = entry{l.entryTerm(), l.index(), l.at}
	}
}

// checkLateAnswer checks the late success of a tenure against what its node has applied, or else against the next leader that commits an
// entry of its own.
func (r *run) checkLateAnswer(old *tenure, later []*tenure) {
	answer := old.lateAnswer
	if !answer.at.OK() {
		return
	}

	later = later[:min(len(later), mostRivals)]
	if other := old.replaced; other.at.OK() && other.index <= answer.value && other.at.I < answer.at.I {
		if mayBeRetried(old, later) {
			r.blameReplacedAnswer(old, other, isOfLaterTerm)
		} else {
			r.blameLostAnswer(old, other)
		}
		return
	}

	for _, g := range later {
		first := g.replacesFrom()
		if g.term > old.term && first.value <= min(answer.value, g.commit.value-r.commitSlack()) && areOfOneCluster(g.Lane, old.Lane) {
			r.blameReplacedAnswer(old, entry{g.term, first.value, first.at}, hasOtherEntries)
			return
		}
	}

	// A leader need not log its empty entry, but any node may apply that.
	for _, term := range slices.Sorted(maps.Keys(r.committedTerms)) {
		low := r.committedTerms[term].low
		if term > old.term && low.value <= answer.value && !r.hasReusedTerms && areOfOneCluster(low.at.Lane, old.Lane) {
			r.blameReplacedAnswer(old, entry{term, low.value, low.at}, isOfLaterTerm)
			return
		}
	}
}

// These are captions for the line of an entry that has replaced others.
const (
	isOfLaterTerm   = "entry {first} is of term {term}"
	hasOtherEntries = "term {term} has other entries from index {first} on"
)

func (g *tenure) describeLateAnswer(replacement entry) say.Values {
	return say.Values{"index": g.lateAnswer.asIndex(), "first": replacement.asIndex(), "term": replacement.asTerm()}
}

func (r *run) blameReplacedAnswer(old *tenure, replacement entry, caption string) {
	answer := old.lateAnswer.at
	r.blame(replacedAnswer, answer, replacement.term, old.describeLateAnswer(replacement),
		mark(old.lateProposal, "the write"), mark(replacement.at, caption), mark(answer, "should fail"))
}

// mayBeRetried reports whether a deposed leader may have applied a retry of its write by the time of the success. It has not if all
// that it has applied since precedes the first write of the leader that replaced the entry.
func mayBeRetried(old *tenure, later []*tenure) bool {
	applied := old.appliedAtAnswer
	return applied.term != old.replaced.term || !slices.ContainsFunc(later, func(g *tenure) bool {
		return g.term == applied.term && g.firstWrite.at.OK() && g.firstWrite.value > applied.index
	})
}

// blameLostAnswer reports a late success for an entry that a no-op or another entry without a write has replaced.
func (r *run) blameLostAnswer(old *tenure, replacement entry) {
	answer, values := old.lateAnswer.at, old.describeLateAnswer(replacement)
	write, replaced := mark(old.lateProposal, "the write"), mark(replacement.at, isOfLaterTerm)
	r.blameAs("an acknowledged write was lost: entry {index} was replaced", WriteLost, answer, replacement.term, values,
		write, replaced, mark(answer, "acknowledged"))
	r.report(Breach{invariant: replacedAnswer, Basis: model.ProvenBasis, Nodes: []model.NodeID{old.Leader}, At: answer,
		Term: model.Term(replacement.term), Lines: []MarkedLine{write, replaced, mark(answer, "should fail")}, values: values,
		wording: "{node} acknowledged write {index} after it had applied an entry of term {term} in its place"})
}
