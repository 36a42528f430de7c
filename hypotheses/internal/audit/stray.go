package audit

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// followerAppends is broken where a follower appends a client's write itself. One that forwards a write may log the same line with the
// leader's index, so it takes two commands at that index, or a leader that lacks it. The follower's next reply orders the two logs:
//
//	node2.log  proposed         index=7 term=1
//	node2.log  sending message  peer=1 type=AppendEntriesReply
//	node1.log  received message peer=2 type=AppendEntriesReply     and its log still ends at 6
var followerAppends = &invariant{
	Rule: &rule.Rule{
		Name: "follower-appends", Part: rules.ProposePart, IsMust: true,
		Title: "append a client's write only as the leader",
		Step:  "Check the role under the lock that appends a write. On a follower, refuse the write or forward it to the leader",
		Paper: "section 5.1",
	},
	Needs: exchanges | stage.NewEntries,
	Says:  "{node} appended write {index} in term {term}, which another node leads",
}

// A strayWrite is an entry that a node proposes while it does not lead.
type strayWrite struct {
	followerLine
	former *tenure // of the process; may be nil

	// isFollowing is set if the process has accepted an append in that term, and has sent all of the node's replies in it. Until then, a
	// deposed leader may log its last write with the new term.
	isFollowing bool
}

func (n *node) noteStrayWrite(l *line) {
	term := l.term()

	// An automatic tracer logs only a write that the program has taken as the leader.
	isCandidate := n.ownTerm >= n.term.value || len(n.timeline.Nodes) == 1
	mayHaveLed := isCandidate || l.leads() || n.lastTenure != nil
	if n.options.Traced.Has(stage.Assignments) && l.index() != unknown && !mayHaveLed {
		n.blameAs("{node} accepted write {index} without being the leader", followerAppends, l.at, term,
			say.Values{"index": l.field(model.HasIndex)}, mark(l.at, "should be refused"))
	}

	if term < n.term.value || !n.isOwn(l.index()) {
		return
	}

	if n.strayTerm != term {
		n.strayTerm, n.strayCount = term, 0
	}
	if n.strayCount < mostForwardedAnswers {
		n.strayCount++
		write := followerLine{entry{term, l.index(), l.at}, n.Begin}
		isFollowing := n.held.term == term && n.hasStartedBefore(term)
		n.strayWrites = append(n.strayWrites, strayWrite{write, n.lastTenure, isFollowing})
	}
}

func (r *run) checkStrayWrites() {
	ahead := map[model.NodeID]int{}
	for _, w := range r.strayWrites {
		k, isLed := slices.BinarySearchFunc(r.tenures, w.term, func(g *tenure, term int64) int { return cmp.Compare(g.term, term) })
		if !isLed || r.tenures[k].Lane == w.at.Lane {
			continue
		}

		g, node := r.tenures[k], w.at.Lane.Node
		write := mark(w.at, "should be refused")
		switch hasDiverged := r.hasDiverged(node, w.entry); {
		case hasDiverged && w.former != nil: // it has not stepped down fully
			values := say.Values{"index": w.asIndex(), "term": w.asTerm(), "led": say.Term(w.former.firstSend, w.former.term)}
			r.blameAs(followerAppends.Says, unelectedLeader, w.at, w.term, values, mark(w.former.firstSend, "it led term {led}"), write)
		case hasDiverged:
			r.blameStrayWrite(w, mark(g.firstSend, "the leader of term {term}"), write)
		default:
			sent, received := r.findLeaderBehind(w, g)
			if !received.OK() {
				continue
			}

			// A leader that gets there later may only have logged its own line late, and a stopped instance may take one more write.
			ahead[node]++
			isConclusive := max(g.lastWrite.value, g.sent.value) < w.index && !r.hasLateLines
			if isConclusive || ahead[node] >= repeated {
				r.blameStrayWrite(w, write, mark(sent, "its next reply"), mark(received, "the leader has no entry {index} yet"))
			}
		}
	}
}

func (r *run) blameStrayWrite(w strayWrite, lines ...MarkedLine) {
	r.report(Breach{invariant: followerAppends, Nodes: []model.NodeID{w.at.Lane.Node}, At: w.at, Term: model.Term(w.term), index: w.index,
		values: say.Values{"index": w.asIndex(), "term": w.asTerm()}, Lines: lines})
}

// findLeaderBehind returns the follower's next reply after a write and its receipt, if the leader has neither proposed nor sent that
// index by then.
func (r *run) findLeaderBehind(w strayWrite, g *tenure) (sent, received timeline.Proof) {
	if !w.isFollowing || !g.firstSend.OK() || r.mayUseLibrary() {
		return sent, received
	}

	sent, received = findNextReply(w.followerLine, g)
	if !received.OK() || g.Lane.Shows(model.Proposed) == 0 {
		return sent, timeline.Proof{}
	}

	proposed, hasProposed := g.Lane.Last(model.Proposed, received.I)
	hasEntry := hasProposed && indexAt(proposed) >= w.index || r.isOfferedBefore(g, w.index, received.I)
	if hasEntry || !r.isComplete(g.begin, received) || !r.isComplete(w.begin, sent) {
		return sent, timeline.Proof{}
	}
	return sent, received
}
