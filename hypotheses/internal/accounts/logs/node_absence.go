package logs

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An absence is a period in which a member does not respond to the leader, with the place at which their exchanges stop.
type absence struct {
	timeline.Absence
	kind     absenceKind
	exchange timeline.Exchange // zero without the member's log

	restart timeline.Proof // that ends it
	failure timeline.Proof // of one of the leader's sends
	hang    timeline.Proof // the last line of the member's Raft loop, if its process goes on

	proof timeline.AbsenceProof // of the lines at the place where the exchanges stop
}

type absenceKind int

const (
	notLogged absenceKind = iota // no log shows whether the member runs
	processStopped
	processPaused
	loopStopped  // and no line shows that the requests arrive
	requestsLost // or delayed until afterwards
	responsesUnsent
	responsesLost
)

// absencePoints has the failure point of each kind of absence in which the member runs.
var absencePoints = map[absenceKind]*catalogue.Hypothesis{
	requestsLost:    catalogue.NoDelivery,
	responsesUnsent: catalogue.NoResponse,
	responsesLost:   catalogue.NoDelivery,
}

// covers reports whether a count is that of most requests in the absence.
func (a *absence) covers(count int) bool { return 2*count >= a.Requests }

// locateAbsence finds where the leader's requests to an absent member, or the member's responses, stop.
func (in *input) locateAbsence(of timeline.Absence) absence {
	l, f := of.Tenure.Lane, in.timeline.Lane(of.Node)
	a := absence{Absence: of, restart: in.findRestartDuring(&of)}
	a.failure, _ = l.FailuresTo(a.Node, a.First.I, a.End())
	if f == nil {
		return a
	}

	a.exchange = in.timeline.Exchange(l, f, in.patience)
	if hang, isHung := in.timeline.Hang(f, in.patience); isHung && !a.Back.OK() {
		a.hang = hang.Last
	}

	a.kind = in.findAbsenceKind(&a, f)
	if isLocated := absencePoints[a.kind] != nil; isLocated && !a.hasFailingSends() || a.kind == responsesUnsent {
		a.proof = in.proveAbsenceKind(&a, f)
		if !a.proof.OK() {
			a.kind = notLogged
		}
	}
	return a
}

// findAbsenceKind returns the kind that the counts of the exchanges suggest. f is the member's log.
func (in *input) findAbsenceKind(a *absence, f *timeline.Lane) absenceKind {
	switch x, isRunning := a.exchange, in.runsDuring(a, f); {
	case a.restart.OK():
		return processStopped
	case a.hang.OK() && findRequestAfter(a.hang, a.Tenure).OK():
		return responsesUnsent
	case a.hang.OK() && !a.hasFailingSends():
		return loopStopped
	case a.hang.OK():
		return requestsLost
	case !isRunning && a.failure.OK(): // its log may have been cut short, and the error says more
		return notLogged
	case !isRunning:
		return processStopped
	case a.covers(x.Unanswered):
		return responsesUnsent
	case a.hasFailingSends(), a.covers(x.Lost):
		return requestsLost
	case !a.covers(x.Unheard) && 2*f.LongestSilence() > absenceDuration(&a.Absence):
		return processPaused
	case !a.covers(x.Unheard):
		return requestsLost
	case in.findHeldResponse(a, f).OK():
		return responsesUnsent
	}
	return responsesLost
}

// proveAbsenceKind decides whether the lines count that are missing where the exchanges of an absence stop. f is the member's log.
func (in *input) proveAbsenceKind(a *absence, f *timeline.Lane) timeline.AbsenceProof {
	switch a.kind {
	case requestsLost:
		requests := timeline.Channel{From: a.Tenure.Leader, To: a.Node, Type: a.First.Event().Type}
		return in.proveUnreceived(in.timeline.Pair(requests), a.First, a.Requests)
	case responsesLost:
		return in.proveUnheard(a)
	}

	lo, hi := f.Bounds()
	if held := in.findHeldResponse(a, f); held.OK() {
		return in.prove(timeline.ExpectHandOver(held, hi, a.Requests))
	}

	since := cmp.Or(a.hang, f.Proof(max(lo, in.timeline.CutAt(a.First, 0)[a.Node]-1)))
	e := expectIn(f, since.I, hi, findRequestAfter(since, a.Tenure), timeline.LineOf(model.Sent), a.Requests)
	e.Term = a.Tenure.Term
	return in.prove(e)
}

// proveUnheard decides whether it counts that the leader logs no response during an absence.
func (in *input) proveUnheard(a *absence) timeline.AbsenceProof {
	response := model.MsgAppResp
	if a.First.Event().Type == model.MsgHeartbeat {
		response = model.MsgHeartbeatResp
	}

	return in.prove(expectUntil(a.First, a.End(), timeline.ReceiptLine(response), a.Requests))
}

// findRequestAfter returns the first append or heartbeat of a tenure that a node receives after one of its lines.
func findRequestAfter(at timeline.Proof, ten *timeline.Tenure) timeline.Proof {
	return at.Next(model.Received, func(e model.Event) bool {
		isRequest := e.Type == model.MsgApp || e.Type == model.MsgHeartbeat
		return isRequest && e.From == ten.Leader && (e.Term == ten.Term || e.Term == 0)
	})
}

// runsDuring reports whether the member's process is shown to run during its absence. f is its log.
func (in *input) runsDuring(a *absence, f *timeline.Lane) bool {
	keepsResponding := a.exchange.Unheard >= manyRounds*in.patience.Rounds // more than a crash leaves in flight
	if a.Back.OK() || keepsResponding {
		return true
	}

	endsInEarlierTerm := f.Term() < a.Tenure.Term && !in.timeline.OutlivesPeers(f, in.patience)
	return !endsInEarlierTerm && (!a.covers(a.exchange.Lost) || in.timeline.GoesOn(a.Node, a.Tenure.Leader, in.patience))
}

// hasFailingSends reports whether the leader's sends fail: most of them, or any with a known error while few responses are lost.
func (a *absence) hasFailingSends() bool {
	isKnown := a.failure.OK() && errclass.Of(a.failure.Event().Text).InTransport != ""
	return isKnown && !a.covers(a.exchange.Unheard) || a.covers(len(a.Tenure.Lane.Failures(a.Node, a.First.I, a.End())))
}

// findHeldResponse returns the first of several responses that a member creates from the start of its absence on, and never hands
// to its transport. f is its log.
func (in *input) findHeldResponse(a *absence, f *timeline.Lane) timeline.Proof {
	lo, hi := f.Bounds()
	lo = max(lo, in.timeline.CutAt(a.First, 0)[a.Node])

	leader := a.Tenure.Leader
	for _, c := range f.Channels(timeline.Out) {
		if held := f.HeldBack(c, lo, hi, in.patience); c.To == leader && c.Type.IsResponse() && len(held) >= in.patience.Rounds {
			return held[0]
		}
	}
	return timeline.Proof{}
}

// observeStops returns the cause that the lines of some absences show by themselves: that their members are down.
func (in *input) observeStops(all ...absence) (found []cause) {
	for _, a := range all {
		switch {
		case a.restart.OK():
			found = append(found, in.blameAbsence(&a, causes.NodeDown, say.Format("node {} was down until it was restarted", say.ID(in, a.Node)),
				in.quote(a.restart, "node {} restarts", say.ID(in, a.Node))))
		case a.kind == processStopped:
			found = append(found, in.blameAbsence(&a, causes.NodeDown, say.Format("node {} stopped logging and responding", say.ID(in, a.Node)),
				in.quote(in.timeline.Lane(a.Node).End(), "the last recognised line of node {}", say.ID(in, a.Node))))
		}
	}
	return found
}

// lastAbsence returns the latest period in which member n did not respond to a leader. A member that starts late, or that
// has been removed, is not absent.
func (in *input) lastAbsence(n model.NodeID) (a timeline.Absence, ok bool) {
	if in.isRemoved(n) {
		return a, false
	}

	for _, ten := range slices.Backward(in.timeline.Tenures()) {
		if ten.Leader == n {
			continue
		}
		if list := ten.Absences(n, in.patience); len(list) > 0 {
			a = list[len(list)-1]
			f := in.timeline.Lane(n)
			if f != nil && !a.Back.OK() && f.SkipsHeartbeats(&a, in.patience) {
				return a, false
			}

			if _, hasFailed := ten.Lane.FailuresTo(n, a.First.I, a.End()); a.IsFirst && !hasFailed && in.hidesResponses(ten) {
				return a, false
			}

			hasRestarted := f != nil && len(f.Incarnations) > 1
			startedLate := a.IsFirst && a.Back.OK() && !hasRestarted
			return a, !startedLate
		}
	}
	return a, false
}

// hidesResponses reports whether a leader keeps committing, although it logs responses from too few voters for that.
func (in *input) hidesResponses(ten *timeline.Tenure) bool {
	if ten.Lane.Commits(ten.Begin)-ten.Lane.Commits(ten.End) < in.patience.Rounds {
		return false
	}

	voters, unheard := in.allVoters(), map[model.NodeID]timeline.Proof{}
	for _, n := range voters.All() {
		if _, hasResponded := ten.FirstResponse(n); !hasResponded && n != ten.Leader {
			unheard[n] = ten.Lane.Proof(ten.Begin)
		}
	}
	return voters.Printed() && lacksQuorum(unheard, &voters)
}

// endOfAbsence returns the line that shows the member responding or leading again, if there is one.
func (in *input) endOfAbsence(a *timeline.Absence) timeline.Proof {
	if a.Back.OK() {
		return a.Back
	}

	for _, ten := range in.timeline.Tenures() {
		if ten.Term <= a.Tenure.Term {
			continue
		}
		if ten.Leader == a.Node {
			return ten.Lane.Proof(ten.Begin)
		}
		if p, ok := ten.FirstResponse(a.Node); ok {
			return p
		}
	}
	return timeline.Proof{}
}

// findAbsentMember looks for a member that does not respond to the leader for longer than an
// election timeout, whether or not an entry waits for it.
func (in *input) findAbsentMember(n model.NodeID) []*span {
	last, ok := in.lastAbsence(n)
	if !ok {
		return nil
	}

	a := in.locateAbsence(last)
	if a.restart.OK() && followsCleanStop(a.restart) { // that is routine
		return nil
	}

	// The count begins at the last response. Earlier requests may lack theirs too, and those in the absence may get theirs after it.
	end, leader, requests := in.endOfAbsence(&last), say.ID(in, a.Tenure.Leader), say.CountOf(a.Requests, "request")
	summary := say.Format("node {} has not responded to the last {} from leader {}", say.ID(in, n), requests, leader)
	if end.OK() {
		summary = say.Format("node {} did not respond while leader {} sent it {}", say.ID(in, n), leader, requests)
	}

	r := in.newDegraded(a.First, in.observeStops(a), summary)
	r.To, r.absences = momentAt(cmp.Or(end, in.findUnloggedLeader(n))), []absence{a}
	if h := absencePoints[a.kind]; h != nil {
		r.MemberPoint = h.Name
	}
	return in.restOn(r, in.proveUnheard(&a), say.Format("a response from node {} to leader {}", say.ID(in, n), say.ID(in, a.Tenure.Leader)))
}

func absenceDuration(a *timeline.Absence) time.Duration {
	l := a.Tenure.Lane
	return time.Duration(l.StampNear(a.End()) - l.StampNear(a.First.I))
}

// followsCleanStop reports whether the run before a start ends with a shutdown.
func followsCleanStop(start timeline.Proof) bool {
	lo, _ := start.Lane.Bounds()
	return start.Lane.Count(model.Stopped, max(lo, start.I-nearFailure), start.I) > 0
}

// findRestartDuring returns the restart that ended an absence: one before which the member's log pauses for at least a third
// of the time that the leader waited.
func (in *input) findRestartDuring(a *timeline.Absence) timeline.Proof {
	f := in.timeline.Lane(a.Node)
	if f == nil || !in.endOfAbsence(a).OK() {
		return timeline.Proof{}
	}

	for _, run := range slices.Backward(f.Incarnations[1:]) {
		pause := time.Duration(f.StampNear(run.Begin) - f.StampNear(run.Begin-1))
		if run.Opened != "file" && 3*pause >= absenceDuration(a) {
			return f.Proof(run.Begin)
		}
	}
	return timeline.Proof{}
}
