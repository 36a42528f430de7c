package messages

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// A result is a check's finding, plus the fields that the combiner needs to relate it to others. If Violation is set, it is
// an impossible state, located by At and Term.
type Result struct {
	check.Result
	Violation *raftdiag.Violation
	Note      *raftdiag.Note // goes to the group

	Life   int
	At     timeline.Proof  // where it begins
	LastAt timeline.Proof  // the last lost proposal, for a result about those
	Node   raftdiag.NodeID // the node that it is about, for a check of each lane or node
	Order  int             // the position of that lane or node

	Stall       *timeline.Stall  // the pending entry, if the result follows one
	Freeze      *timeline.Freeze // set for a leader's frozen loop
	Receiver    raftdiag.NodeID  // of forwarded proposals that are lost
	IsStuck     bool             // entries or proposals never committed under its leader
	LeaderTerms []raftdiag.Term  // of the leaders whose stuck entries would explain it

	isHeldByMajority bool           // the entry of Stall
	majorityMatch    raftdiag.Index // the last entry that a majority holds
}

// newResult returns a result that begins at a line and has no failure point yet.
func (in *Input) newResult(state check.State, at timeline.Proof, term raftdiag.Term, says string, found ...cause) *Result {
	r := &Result{Result: check.Result{State: state, Says: says, From: momentAt(at)}, Life: in.t.Life, At: at}
	if term > 0 {
		r.Term = new(uint64(term))
	}
	r.SetCauses(mergeCauses(found))
	if len(r.Causes) > 0 && len(r.Causes[0].Evidence) > 0 {
		r.Assumes = in.assumed[r.Causes[0].Evidence[0].Position()]
	}
	return r
}

// newDegraded returns the result for a fault that blocked no write.
func (in *Input) newDegraded(at timeline.Proof, found []cause, says string) *Result {
	r := in.newResult(check.Impaired, at, termAt(at), says, found...)
	r.RuleOutAll("no write was delayed: a quorum kept working")
	return r
}

// confirm makes h the failure point of r, with its first line and those of its causes as the
// proof, and rules out the other points. It returns r.
func (in *Input) confirm(r *Result, h *catalogue.Hypothesis) *Result {
	r.ruleOutOthers(h)
	r.Confirm(h, in.quoteResult(r))
	return r
}

// suspect is like confirm for evidence that does not prove h. missing names the evidence that would, and ask is the request
// for it.
func (in *Input) suspect(r *Result, h *catalogue.Hypothesis, ask, missing string) *Result {
	r.ruleOutOthers(h)
	r.Suspect(h, in.quoteResult(r), ask, missing)
	return r
}

// failsBeforeCommit reports whether a stall has a confirmed failure point at which no majority has acknowledged its entry.
func (r *Result) failsBeforeCommit() bool {
	return r.Point() != nil && r.Point() != catalogue.NoCommitAdvance
}

func (r *Result) ruleOutOthers(h *catalogue.Hypothesis) {
	r.RuleOutAll("proposals fail at another point: " + h.Title)
}

// quoteResult returns the first line of r and the lines of its causes.
func (in *Input) quoteResult(r *Result) []raftdiag.Quote {
	lines := in.quote(r.At, "the incident starts here")
	for _, c := range r.Causes {
		lines = check.AddQuotes(lines, c.Evidence...)
	}
	return lines
}

// stopMember records the gate at which replication to one member stops while a quorum commits.
func (r *Result) stopMember(g timeline.Gate, leader raftdiag.NodeID) {
	r.MemberPoint = catalogue.PointAt(g).Name
	r.setLeader(leader)
}

// setLeader records the leader, unless n is 0.
func (r *Result) setLeader(n raftdiag.NodeID) {
	if n != 0 {
		r.Leader = new(n.String())
	}
}

// termAt returns the term of the node that wrote a line, or 0.
func termAt(p timeline.Proof) raftdiag.Term {
	if !p.OK() {
		return 0
	}
	role, _ := p.Lane.RoleAt(p.I + 1)
	return role.Term
}

func momentAt(p timeline.Proof) check.Moment {
	if !p.OK() {
		return check.Moment{}
	}
	return check.Moment{Time: phrase.Stamp(p.Lane.StampNear(p.I)), Line: lineOf(p)}
}

func lineOf(p timeline.Proof) *raftdiag.Where {
	if !p.OK() {
		return nil
	}
	pos := p.Position()
	return &raftdiag.Where{Source: pos.Source, Line: pos.Line}
}

func one(r *Result) []*Result { return []*Result{r} }

// eachLane turns a function of a single log into a check of all logs.
func eachLane(find func(*Input, *timeline.Lane) []*Result) func(*Input) []*Result {
	return func(in *Input) (results []*Result) {
		for i, l := range in.t.Lanes {
			for _, r := range find(in, l) {
				r.Node, r.Order = l.Node, i
				results = append(results, r)
			}
		}
		return results
	}
}

// eachNode is eachLane for all known nodes, with or without a log.
func eachNode(find func(*Input, raftdiag.NodeID) []*Result) func(*Input) []*Result {
	return func(in *Input) (results []*Result) {
		for i, n := range in.t.Nodes {
			for _, r := range find(in, n) {
				r.Node, r.Order = n, i
				results = append(results, r)
			}
		}
		return results
	}
}
