package messages

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// findCommittedConflicts looks for an index that is committed with two different terms.
func (in *Input) findCommittedConflicts() (results []*Result) {
	type seen struct {
		term raftdiag.Term
		at   timeline.Proof
	}
	if !in.hasSeveralCommittedTerms() {
		return results
	}
	first := map[raftdiag.Index]seen{}
	for _, l := range in.t.Lanes {
		if l.Adrift {
			continue
		}
		for p := range l.CommittedEntries() {
			index, term, ok := p.Entry()
			if !ok || term == 0 {
				continue
			}
			was, ok := first[index]
			if !ok {
				first[index] = seen{term, p}
				continue
			}
			if was.term != term {
				results = in.AddViolation(results, in.newViolation("committed-conflict", true, []raftdiag.NodeID{was.at.Lane.Node, l.Node}, p, term,
					check.AddQuotes(in.quote(was.at, "committed in term %d", was.term), in.quote(p, "committed in term %d", term)...),
					"entry %d is committed with term %d on node %s and with term %d on node %s", index, was.term, was.at.Lane.Node, term, l.Node))
			}
		}
	}
	return results
}

// hasSeveralCommittedTerms reports whether the committed entries span more than one term.
func (in *Input) hasSeveralCommittedTerms() bool {
	var one raftdiag.Term
	for _, l := range in.t.Lanes {
		for p := range l.CommittedEntries() {
			if _, term, ok := p.Entry(); ok && term != 0 && term != one {
				if one != 0 {
					return true
				}
				one = term
			}
		}
	}
	return false
}

// findDoubleVotes looks for a node that grants its vote to two candidates in one term.
func (in *Input) findDoubleVotes() (results []*Result) {
	type key struct {
		voter raftdiag.NodeID
		term  raftdiag.Term
	}
	granted := map[key]timeline.Proof{}
	for _, l := range in.t.Lanes {
		if l.Adrift {
			continue
		}
		for _, d := range []timeline.Direction{timeline.Out, timeline.In} {
			for _, c := range l.Channels(d) {
				isUnattributed := d == timeline.Out && (c.From != l.Node || c.To == 0)
				if c.Type != raftdiag.MsgVoteResp || c.From == 0 || isUnattributed {
					continue
				}
				places := l.Sends(c)
				if d == timeline.In {
					places = l.Receives(c)
				}
				for _, i := range places {
					p := l.Proof(int(i))
					e := p.Event()
					if e.Reject || !e.Has(raftdiag.HasTerm) || !e.Has(raftdiag.HasReject) {
						continue
					}
					if d == timeline.Out && isLostInCrash(in.t, p) || mayAnswerLaterTerm(p) {
						continue
					}
					k := key{c.From, e.Term}
					was, ok := granted[k]
					if !ok {
						granted[k] = p
						continue
					}
					to := was.Event().To
					if to == 0 {
						to = was.Lane.Node
					}
					if to != cmp.Or(c.To, l.Node) {
						if again, ok := in.findRestartBetween(c.From, was, p); ok {
							results = in.AddViolation(results, in.newViolation("double-vote", true, []raftdiag.NodeID{c.From}, p, e.Term,
								check.AddQuotes(in.quote(was, "a vote for node %s in term %d", to, e.Term),
									check.AddQuotes(in.quote(again, "it restarts"), in.quote(p, "a vote for node %s in term %d", c.To, e.Term)...)...),
								"node %s lost its vote in a restart: in term %d it voted for node %s before the restart and for node %s after it",
								c.From, e.Term, to, c.To))
							continue
						}
						results = in.AddViolation(results,
							in.newViolation("double-vote", true, []raftdiag.NodeID{c.From}, p, e.Term,
								check.AddQuotes(in.quote(was, "a vote for node %s in term %d", to, e.Term),
									in.quote(p, "a vote for node %s in term %d", c.To, e.Term)...),
								"node %s voted for node %s and for node %s in term %d", c.From, to, c.To, e.Term))
					}
				}
			}
		}
	}
	return results
}

// findRestartBetween returns the line with which n restarts between a and b. Lines of other logs are compared by timestamp.
func (in *Input) findRestartBetween(n raftdiag.NodeID, a, b timeline.Proof) (timeline.Proof, bool) {
	l := in.t.Lane(n)
	if l == nil {
		return timeline.Proof{}, false
	}
	for _, inc := range l.Incarnations[min(1, len(l.Incarnations)):] {
		start := l.Proof(inc.Begin)
		if a.Lane == l && b.Lane == l {
			if a.I < inc.Begin && inc.Begin <= b.I {
				return start, true
			}
			continue
		}
		at := l.StampNear(inc.Begin)
		if at != raftdiag.NoStamp && a.Lane.StampNear(a.I) < at && at < b.Lane.StampNear(b.I) {
			return start, true
		}
	}
	return timeline.Proof{}, false
}

// findRegressions looks for a term, commit or last index that falls within one run.
func (in *Input) findRegressions(l *timeline.Lane) (results []*Result) {
	who := []raftdiag.NodeID{l.Node}
	for _, f := range l.Falls {
		ev := check.AddQuotes(in.quote(l.Proof(f.Before), "%s is %d", f.What, f.From), in.quote(l.Proof(f.At), "%s is %d", f.What, f.To)...)
		role, _ := l.RoleAt(f.At + 1)
		before, _ := l.RoleAt(f.Before + 1)
		staysLeader := role.Role == raftdiag.Leader && before.Role == raftdiag.Leader
		isSameTerm := role.Term == before.Term && role.Term > 0
		isSameLeadership := staysLeader && isSameTerm
		switch {
		case f.What == "last" && isSameLeadership && !l.RestartBetween(f.Before, f.At):
			results = in.AddViolation(results, in.newViolation("log-regressed", false, who, l.Proof(f.At), role.Term, ev,
				"the last index of leader %s decreased from %d to %d within term %d", l.Node, f.From, f.To, role.Term))
		case f.Restart || l.RestartBetween(f.Before, f.At):
		case f.What == "term" && commitGrows(l, f.Before, f.At): // the log mixes two unnamed groups
		case f.What == "term":
			results = in.AddViolation(results, in.newViolation("term-regressed", true, who, l.Proof(f.At), role.Term, ev,
				"the term of node %s decreased from %d to %d", l.Node, f.From, f.To))
		case f.What == "commit":
			results = in.AddViolation(results, in.newViolation("commit-regressed", true, who, l.Proof(f.At), role.Term, ev,
				"the commit index of node %s decreased from %d to %d", l.Node, f.From, f.To))
		}
	}
	return results
}

// commitGrows reports whether the commit index at position at is higher than at before.
func commitGrows(l *timeline.Lane, before, at int) bool {
	was, ok := l.CommitAt(before + 1)
	is, also := l.CommitAt(at + 1)
	return ok && also && is > was
}

// findNextBelowMatch looks for next at or below match in the rows of a leader.
func (in *Input) findNextBelowMatch(l *timeline.Lane) (results []*Result) {
	for _, ten := range l.Tenures() {
		var at timeline.Proof
		var ev []raftdiag.Quote
		var of []raftdiag.NodeID
		for _, peer := range l.Peers() {
			if p, ok := l.NextBehind(peer, ten.Begin, ten.End); ok {
				if !at.OK() {
					at = p
				}
				e := p.Event()
				ev = check.AddQuotes(ev, in.quote(p, "next %d, match %d", e.Next, e.Match)...)
				of = append(of, peer)
			}
		}
		if at.OK() {
			e := at.Event()
			results = in.AddViolation(results, in.newViolation("progress-broken", false, []raftdiag.NodeID{l.Node}, at, ten.Term, ev,
				"leader %s's Progress for %s has next at or below match (next %d, match %d)", l.Node, phrase.NodeIDs(of), e.Next, e.Match))
		}
	}
	return results
}

// findBrokenLogRows looks at rows that contradict themselves, and at a leader's log that
// stays below a peer's match.
func (in *Input) findBrokenLogRows(l *timeline.Lane) (results []*Result) {
	who := []raftdiag.NodeID{l.Node}
	for _, p := range l.BrokenRows() {
		e := p.Event()
		switch {
		case e.Applied > e.Commit:
			results = in.AddViolation(results,
				in.newViolation("applied-ahead", false, who, p, 0, in.quote(p, "applied %d, commit %d", e.Applied, e.Commit),
					"node %s reports applied index %d, above its commit index %d", l.Node, e.Applied, e.Commit))
		default:
			results = in.AddViolation(results,
				in.newViolation("log-lost", false, who, p, 0, in.quote(p, "commit %d, last index %d", e.Commit, e.Last),
					"node %s reports commit index %d, above its last index %d", l.Node, e.Commit, e.Last))
		}
	}
	for _, ten := range l.Tenures() {
		if row, match, ok := in.t.BelowMatch(ten); ok {
			e, m := row.Event(), match.Event()
			peer, value := m.Peer, m.Match
			if m.Kind == raftdiag.Received {
				peer, value = m.From, m.Index
			}
			results = in.AddViolation(results,
				in.newViolation("log-regressed", false, who, row, ten.Term,
					check.AddQuotes(in.quote(match, "node %s has entries up to %d", peer, value), in.quote(row, "the leader's log ends at %d", e.Last)...),
					"node %s acknowledged entry %d, but the log of leader %s ends at %d in term %d", peer, value, l.Node, e.Last, ten.Term))
		}
	}
	return results
}

// findOwnMatchBehind looks for a leader whose own match stays behind what it persisted.
func (in *Input) findOwnMatchBehind(l *timeline.Lane) (results []*Result) {
	for _, ten := range l.Tenures() {
		from, to, match, stored, ok := l.OwnMatchBehind(ten, in.pat)
		if ok {
			results = in.AddViolation(results, in.newViolation("leader-unmatched", false, []raftdiag.NodeID{l.Node}, from, ten.Term,
				check.AddQuotes(in.quote(from, "its own match index is %d", match), in.quote(to, "it has persisted up to %d", stored)...),
				"leader %s has persisted entry %d, but its own match index stays at %d", l.Node, stored, match))
		}
	}
	return results
}

// findStrayMessages looks at received messages that are for another node, or from the
// node itself.
func (in *Input) findStrayMessages(l *timeline.Lane) (results []*Result) {
	for _, c := range l.Channels(timeline.In) {
		if !c.Type.IsNetwork() {
			continue
		}
		p := l.Proof(int(l.Receives(c)[0]))
		switch {
		case c.From == l.Node && c.To != l.Node && !l.EverLed():
			// A node that never led receives a message from its own ID, so another process uses that ID.
			results = in.AddViolation(results, in.newViolation("duplicate-id", false, []raftdiag.NodeID{l.Node}, p, 0,
				in.quote(p, "from its own ID"), "node %s receives %s from its own ID", l.Node, c.Type))
		case c.To != l.Node && c.To != 0:
			results = in.AddViolation(results, in.newViolation("wrong-peer-address", false, []raftdiag.NodeID{l.Node}, p, 0,
				in.quote(p, "from node %s to node %s, received by node %s", c.From, c.To, l.Node),
				"node %s receives messages that node %s sends to node %s", l.Node, c.From, c.To))
		case c.From == l.Node && c.To == l.Node:
			if c.Type.IsResponse() || slices.Contains(l.Channels(timeline.Out), c) {
				continue // async storage writes send responses to the node itself, and some programs broadcast to themselves
			}
			results = in.AddViolation(results, in.newViolation("duplicate-id", false, []raftdiag.NodeID{l.Node}, p, 0,
				in.quote(p, "from its own ID"), "node %s receives %s from its own ID", l.Node, c.Type))
		}
	}
	return results
}

// findLosses looks for acknowledged entries or a term that a node lacks after a restart, and for panics that report lost
// entries.
func (in *Input) findLosses(l *timeline.Lane) (results []*Result) {
	who := []raftdiag.NodeID{l.Node}
	if p, ok := l.Panic(); ok {
		e := p.Event()
		if e.Has(raftdiag.HasCommit|raftdiag.HasLast) && e.Commit > e.Last {
			results = in.AddViolation(results, in.newViolation("log-lost", false, who, p, 0, in.cite(p, e.Text),
				"node %s's log ends at %d, but the cluster committed up to %d: %d entries are missing", l.Node, e.Last, e.Commit, e.Commit-e.Last))
		}
	}
	if ack, row, index, last, ok := in.t.LostAfterRestart(l); ok {
		results = in.AddViolation(results, in.newViolation("log-lost", false, who, row, 0,
			check.AddQuotes(in.quote(ack, "it acknowledged entry %d", index), in.quote(row, "after a restart its log ends at %d", last)...),
			"node %s acknowledged entry %d, but after a restart its log ends at %d", l.Node, index, last))
	}
	if vote, row, was, now, ok := in.t.TermLostAfterRestart(l); ok {
		results = in.AddViolation(results, in.newViolation("term-regressed", true, who, row, now,
			check.AddQuotes(in.quote(vote, "it voted or responded in term %d", was), in.quote(row, "after a restart its term is %d", now)...),
			"node %s voted or responded in term %d, but after a restart its term is %d", l.Node, was, now))
	}
	return results
}

// findRetractedAccept looks for a node that accepts entries up to an index and then, in
// the same term, rejects an append at or below it.
func (in *Input) findRetractedAccept(l *timeline.Lane) (results []*Result) {
	ack, reject, ok := l.TakenBack()
	if !ok {
		return results
	}
	a, r := ack.Event(), reject.Event()
	commit, _ := l.CommitAt(reject.I)
	if mayBeCompacted := r.Kind == raftdiag.Sent && r.Index < commit; mayBeCompacted && !l.RestartBetween(ack.I, reject.I) {
		return results // a follower may reject an append below its snapshot
	}
	results = in.AddViolation(results, in.newViolation("log-lost", false, []raftdiag.NodeID{a.From}, reject, a.Term,
		check.AddQuotes(in.quote(ack, "node %s has entries up to %d", a.From, a.Index),
			in.quote(reject, "in the same term it rejects entry %d", r.Index)...),
		"node %s accepted entry %d, then rejects entry %d in the same term %d: its log lost entries", a.From, a.Index, r.Index, a.Term))
	return results
}

// findLostHardState looks for a node that comes back with its log and without its term. One
// that has lost both has lost its disk.
func (in *Input) findLostHardState(l *timeline.Lane) []*Result {
	vote, row, was, now, ok := in.t.TermLostAfterRestart(l)
	if !ok {
		return nil
	}
	_, last, _ := l.LastRow(row.I, row.I+16)
	if last = max(last, row.Event().Last); last <= 1 {
		return nil
	}
	found := cause{"hardstate-unpersisted", []raftdiag.NodeID{l.Node},
		fmt.Sprintf("node %s restarts with its log up to %d, but in term %d instead of %d: its HardState was not persisted",
			l.Node, last, now, was),
		check.AddQuotes(in.quote(vote, "it voted or responded in term %d", was), in.quote(row, "after a restart its term is %d", now)...)}
	return one(in.newDegraded(row, []cause{found}, fmt.Sprintf("node %s lost its term and vote in a restart, but kept its log", l.Node)))
}
