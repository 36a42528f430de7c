package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A span is a period in which something was owed. It opens at a line, and is open until To is set.
//
// Its Causes only name what its own lines show, such as a node that is down. The reasons come from the explainers.
type span struct {
	check.Result
	basis

	account model.Account
	At      timeline.Proof // the line that opens it
	Nodes   []model.NodeID // that owe it; empty if the whole cluster does
	Note    *model.Note    // goes to the group

	outcome       model.WriteOutcome // of the newest writes, if the clients' results show it
	closedBy      *period            // at whose end every voter is in step again, if no line of its own closes it
	isPartial     bool               // other writes succeed meanwhile
	isOwnFault    bool               // of a member's process or storage, and so no effect of an outage
	isBreach      bool               // it shows or suggests an impossible state, which is reported whatever else happens
	isInterrupted bool               // its entry waits only because leaders keep changing
	isOfError     bool               // an uncaught error shows it, which may be no event
	isOfValues    bool               // logged values show it
	isAftermath   bool               // no write has been made since an outage, so nothing shows that it is over
}

// A basis is what an account has read to open a span. The explainers start from it.
type basis struct {
	in *input // the part of the run to which the other fields refer

	Stall       *timeline.Stall    // the pending entry, if the span follows one
	entries     []*stalledEntry    // the ledger of Stall, then those of other leaders that stop at the same point
	vacancies   []timeline.Vacancy // of the nodes without a leader
	absences    []absence          // of the members that do not respond
	unapplied   []applyStall       // of the nodes that do not apply, the one for which clients wait first
	waiters     []timeline.Proof   // the lines of clients that are never notified
	handOvers   []handOver         // at which writes end, if no ledger follows them
	recalled    *explanation       // of a disturbance, whose lines are released as soon as it is explained
	violation   *violation         // that blocks the writes
	LeaderTerms []model.Term       // of the leaders that were stuck, or whose loss began the elections
}

// state returns the state of the cluster while s is open.
func (s *span) state() model.AnswerState {
	isOverdue := s.Overdue != nil || s.Index != nil && !s.IsTentative

	switch {
	case s.State == check.Impaired, s.isPartial:
		return model.Impaired
	case s.Point() == catalogue.ApplyStalled && s.Overdue == nil && s.in.life.areFollowers(s.Nodes):
		return model.Impaired
	case s.State == check.Down && isOverdue:
		return model.Down
	case s.Point() == nil:
		return model.Open
	case s.State == check.Delayed && s.IsOngoing():
		return model.Impaired
	}
	return model.Down
}

// affectsWrites reports whether writes fail or wait during s, or may.
func (s *span) affectsWrites() bool { return s.State != check.Impaired }

// isDoubt reports whether s proves no fault, and only rules out an all-clear.
func (s *span) isDoubt() bool { return s.state() == model.Open && (s.Stall == nil || s.IsTentative) }

// fault returns the catalogue's name for what s shows, or the empty string.
func (s *span) fault() string {
	if len(s.Causes) == 0 {
		return ""
	}
	return s.Causes[0].Name
}

// lacksVoters reports whether too many voters are down or silent for a quorum.
func (s *span) lacksVoters() bool {
	if len(s.entries) == 0 {
		return s.fault() == causes.DeadVoters
	}
	return s.entries[0].lacksVoters()
}

func (s *span) sharesNode(o *span) bool {
	return slices.ContainsFunc(s.Nodes, func(n model.NodeID) bool { return slices.Contains(o.Nodes, n) })
}

// newSpan returns a span that begins at a line and has no failure point yet.
func (in *input) newSpan(state check.State, at timeline.Proof, term model.Term, says string, found ...cause) *span {
	r := &span{Result: check.Result{State: state, Says: says, From: momentAt(at)}, basis: basis{in: in}, At: at}
	if term > 0 {
		r.Term = new(uint64(term))
	}
	r.SetCauses(mergeCauses(in, found))
	for _, c := range found {
		if c.name == r.fault() {
			r.Nodes = append(r.Nodes, c.nodes...)
		}
	}
	return r
}

// newDegraded returns the span for a fault that blocked no write.
func (in *input) newDegraded(at timeline.Proof, found []cause, says string) *span {
	r := in.newSpan(check.Impaired, at, termAt(at), says, found...)
	r.RuleOutAll("no write was delayed: a quorum kept working")
	if len(found) == 0 {
		r.Opening = in.quote(at, "start of the incident")
	}
	return r
}

// confirm makes h the failure point of r, with its first line and those of its causes as the
// proof, and rules out the other points. It returns r.
func (in *input) confirm(r *span, h *catalogue.Hypothesis) *span {
	r.ruleOutOthers(h)
	r.Confirm(h, in.quoteSpan(r))
	return r
}

// suspect is like confirm for evidence that does not prove h. missing names the evidence that would, and ask is the request
// for it.
func (in *input) suspect(r *span, h *catalogue.Hypothesis, ask, missing string) *span {
	r.ruleOutOthers(h)
	r.Suspect(h, in.quoteSpan(r), ask, missing)
	return r
}

func (r *span) ruleOutOthers(h *catalogue.Hypothesis) {
	r.RuleOutAll("proposals fail at another point: " + h.Title)
}

// quoteSpan returns the first line of r and the lines of its causes.
func (in *input) quoteSpan(r *span) []model.Quote {
	lines := in.quote(r.At, "the incident starts here")
	for _, c := range r.Causes {
		lines = check.AddQuotes(lines, c.Evidence...)
	}
	return lines
}

// stopMember records the gate at which replication to one member stops while a quorum commits.
func (r *span) stopMember(g timeline.Gate, leader model.NodeID) {
	r.MemberPoint = catalogue.PointAt(g).Name
	r.setLeader(leader)
}

// setLeader records the leader, unless n is 0.
func (r *span) setLeader(n model.NodeID) {
	if n != 0 {
		r.Leader = new(r.in.NodeName(n))
	}
}

// termAt returns the term of the node that wrote a line, or 0.
func termAt(p timeline.Proof) model.Term {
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

func lineOf(p timeline.Proof) *model.Where {
	if !p.OK() {
		return nil
	}
	pos := p.Position()
	return &model.Where{Source: pos.Source, Line: pos.Line}
}

func one(r *span) []*span { return []*span{r} }

// eachLane collects what find returns for each node's log.
func eachLane[T any](in *input, find func(*timeline.Lane) []T) (all []T) {
	for _, l := range in.timeline.Lanes {
		all = append(all, find(l)...)
	}
	return all
}

// firstOf returns the spans of the first function that finds any.
func firstOf(finds ...func() []*span) []*span {
	for _, find := range finds {
		if spans := find(); len(spans) > 0 {
			return spans
		}
	}
	return nil
}

func formatIDs(namer model.Namer, nodes []model.NodeID) []string {
	out := make([]string, len(nodes))
	for i, n := range nodes {
		out[i] = namer.NodeName(n)
	}
	return out
}

func (r *span) term() model.Term { return model.Term(generic.Deref(r.Term)) }
