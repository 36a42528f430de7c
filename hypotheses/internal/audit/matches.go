package audit

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
)

// matchOverstated is broken where a follower's reply claims entries that this leader has not compared with its own:
//
//	received message type=AppendEntries term=3 prev_log_index=4 entries=0     the first of that term
//	sending message  type=AppendEntriesReply success=true match=9
var matchOverstated = &invariant{
	Rule: &rule.Rule{
		Name: "match-overstated", Part: rules.AppendPart, IsMust: true,
		Title: "acknowledge only the entries that match the leader's",
		Step:  "Reply with prevLogIndex + len(entries) as the match index. The rest of the log may be from an earlier leader",
		Paper: "figure 2, AppendEntries",
	},
	Needs: exchanges | stage.Starts,
	Says:  "{node} replied with the match index {match}, but the leader of term {term} had compared its log only up to {compared}",
}

// A comparison is how far the leader of one term may have matched a follower's log.
type comparison struct {
	term, index int64
}

// checkStatedMatch reads a reply to an append.
func (n *node) checkStatedMatch(reply *line, o *openAppends) {
	c := &n.compared
	if o.mostTerm > c.term && o.mostTerm != unbounded {
		*c = comparison{o.mostTerm, n.findMatchAtStart(o.mostTerm)}
	}

	// A store that fails may keep some entries of an append that matches.
	switch {
	case o.total == 0: // the request has no line
		c.index = unbounded
	case o.mayHavePassed, o.first.previous <= c.index:
		c.index = max(c.index, o.mostEnd)
	}

	match := reply.index()
	isOfOneLeader := o.leastTerm == c.term && o.mostTerm == c.term
	if !reply.succeeds() || !isOfOneLeader {
		return
	}

	// Until a reply states the end of its request, the program may state the length of the log.
	n.statesEnds = n.statesEnds || o.total == 1 && o.first.hasEntries && match == o.mostEnd
	mayBeLength := match == c.index+1 && !n.statesEnds
	if match <= c.index || mayBeLength || n.mayHaveCommitted(match) {
		return
	}

	if !n.mayUseLibrary() && n.accuses(reply.at) && n.isCertain(reply.at) {
		values := say.Values{"match": say.Index(reply.at, match), "term": say.Term(o.first.at, c.term),
			"compared": say.Index(o.first.at, c.index)}
		n.blame(matchOverstated, reply.at, c.term, values, mark(o.first.at, ""), mark(reply.at, "should be at most {compared}"))
	}
}

// findMatchAtStart returns how far the leader of a term may have matched the log with which the process has started. A start line may
// precede the loading of the term.
func (n *node) findMatchAtStart(term int64) int64 {
	if n.start.OK() {
		if stored := new(lineAt(n.start)).term(); stored > 0 && stored < term {
			return 0
		}
	}
	return n.startLast
}

// mayHaveCommitted reports whether a follower may know an index to be committed. It then matches the log of every later leader.
func (n *node) mayHaveCommitted(index int64) bool {
	announced := max(n.told.value, n.allowed)
	mayBeOfSnapshot := !n.showsSnapshots && index > n.mostLast
	return index <= n.committed.value || index <= announced && (index <= n.confirmed || mayBeOfSnapshot)
}
