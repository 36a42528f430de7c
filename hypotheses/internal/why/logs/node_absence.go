package logs

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/errclass"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
	"github.com/raftdiag/raftdiag/timeline"
)

// lastAbsence returns the latest period in which member n did not respond to a leader. A member that starts late, or that
// has been removed, is not absent.
func (in *input) lastAbsence(n raftdiag.NodeID) (a timeline.Absence, ok bool) {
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

	voters, unheard := in.allVoters(), map[raftdiag.NodeID]timeline.Proof{}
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
func (in *input) findAbsentMember(n raftdiag.NodeID) []*span {
	a, ok := in.lastAbsence(n)
	if !ok {
		return nil
	}

	end := in.endOfAbsence(&a)
	verb := "has not responded"
	if end.OK() {
		verb = "did not respond"
	}

	summary := fmt.Sprintf("node %s %s to %s from leader %s", n, verb, phrase.CountOf(a.Requests, "request"), a.Tenure.Leader)
	why := in.absenceCause(&a)
	if why.name == causes.NodeRestart && end.OK() {
		return nil // a clean restart is routine
	}

	r := in.newDegraded(a.First, []cause{why}, summary)
	r.To = momentAt(cmp.Or(end, in.findUnloggedLeader(n)))
	if doc, _ := catalogue.Lookup(r.Causes[0].Name); len(doc.Under) > 0 {
		r.MemberPoint = doc.Under[0]
	}
	return one(r)
}

// findAbsentMajority looks for a leader that gets no responses from a majority at the end of the logs.
func (in *input) findAbsentMajority() []*span {
	voters := in.allVoters()
	absent := map[raftdiag.NodeID]timeline.Proof{}
	var found []cause
	var newest timeline.Absence
	for _, n := range voters.All() {
		if a, ok := in.lastAbsence(n); ok && a.Tenure.Term == in.lastLeaderTerm() && !a.Back.OK() {
			absent[n] = a.First
			found = append(found, in.absenceCause(&a))
			if a.First.I > newest.First.I {
				newest = a
			}
		}
	}

	if !lacksQuorum(absent, &voters) || !newest.First.OK() || newest.First.Lane.Commits(newest.First.I) > 0 {
		return nil
	}

	r := in.newSpan(check.Down, newest.First, newest.Tenure.Term,
		fmt.Sprintf("no majority responds to leader %s", newest.Tenure.Leader), found...)
	r.setLeader(newest.Tenure.Leader)
	for _, h := range []*catalogue.Hypothesis{catalogue.NoDelivery, catalogue.NoResponse} {
		stopped := map[raftdiag.NodeID]timeline.Proof{}
		for _, c := range found {
			if doc, _ := catalogue.Lookup(c.name); slices.Contains(doc.Under, h.Name) {
				stopped[c.nodes[0]] = absent[c.nodes[0]]
			}
		}
		if lacksQuorum(stopped, &voters) {
			return one(in.confirm(r, h))
		}
	}
	return one(in.confirm(r, catalogue.NoQuorum))
}

// findAbsenceAround returns the absence of a follower that has ended, and is long enough to have lost its messages from first to last.
func (in *input) findAbsenceAround(first, last timeline.Proof) (timeline.Absence, bool) {
	l := first.Lane
	a, ok := in.lastAbsence(l.Node)
	if !ok || !a.Back.OK() || termAt(first) != a.Tenure.Term {
		return a, false
	}

	// Only the durations are compared: the clocks of two nodes may differ.
	return a, time.Duration(l.StampNear(last.I)-l.StampNear(first.I)) <= 2*absenceDuration(&a)
}

func absenceDuration(a *timeline.Absence) time.Duration {
	l := a.Tenure.Lane
	return time.Duration(l.StampNear(a.End()) - l.StampNear(a.First.I))
}

// absenceCause identifies where the leader's requests to an absent member, or the member's responses, stopped.
func (in *input) absenceCause(a *timeline.Absence) cause {
	l := a.Tenure.Lane
	n := a.Node
	f := in.timeline.Lane(a.Node)
	named := func(name string, proof []raftdiag.Quote, summary string, args ...any) cause {
		lines := check.AddQuotes(in.quote(a.First, "the first request without a response"), proof...)
		return cause{name, []raftdiag.NodeID{n}, fmt.Sprintf(summary, args...),
			check.AddQuotes(lines, in.quote(a.Back, "node %s responds again", n)...)}
	}

	if start, ok := in.findRestartDuring(a); ok {
		if followsCleanStop(start) {
			return named(causes.NodeRestart, in.quote(start, "node %s restarts", n), "node %s shut down cleanly and was restarted", n)
		}
		return named(causes.NodeDown, in.quote(start, "node %s restarts", n), "node %s was down until it was restarted", n)
	}

	var x timeline.Exchange
	if f != nil {
		x = in.timeline.Exchange(l, f, in.patience)
	}

	isMost := func(count int) bool { return 2*count >= a.Requests }
	failure, hasFailed := l.FailuresTo(n, a.First.I, a.End())
	endsInEarlierTerm := f != nil && f.Term() < a.Tenure.Term && !in.timeline.OutlivesPeers(f, in.patience)
	logShowsRunning := func() bool {
		return f != nil && !endsInEarlierTerm && (!isMost(x.Lost) || in.timeline.GoesOn(n, l.Node, in.patience))
	}
	keepsResponding := x.Unheard >= manyRounds*in.patience.Rounds // more than a crash leaves in flight
	isRunning := a.Back.OK() || keepsResponding || logShowsRunning()
	switch hang, isHung := in.findHang(f); {
	case isHung && !a.Back.OK():
		return named(causes.LoopStalled, in.quote(hang.Last, "the last line from its Raft loop"),
			"the Raft loop of node %s stopped logging while its process kept running", n)
	case f != nil && !isRunning && !hasFailed:
		return named(causes.NodeDown, in.quote(f.End(), "the last line from node %s", n), "node %s stopped logging and responding", n)
	case f == nil || !isRunning:
		return named(causes.Unreachable,
			in.cite(failure, "transport error"), "node %s does not respond, and no log from it shows whether it is running", n)
	case isMost(x.Unanswered):
		if ready, ok := f.Unlisted(f.End().I-min(f.Len()-1, x.Unanswered*in.patience.Rounds), f.End().I, in.patience); ok {
			return named(causes.AnswerNotSent, in.quoteUnlisted(ready), "each Ready of node %s has persisted messages, and none is sent", n)
		}
		return named(causes.StepError, nil, "node %s receives the leader's requests but does not respond to %d of them", n, x.Unanswered)
	case !isMost(x.Unheard) && hasFailed && errclass.Of(failure.Event().Text).InTransport != "":
		text := failure.Event().Text
		return named(errclass.Of(text).InTransport, in.cite(failure, "transport error"),
			"the transport from node %s to node %s reports: %s", l.Node, n, text)
	case isMost(len(l.Failures(n, a.First.I, a.End()))):
		return named(causes.Unreachable, in.cite(failure, "transport error"), "%s", in.sendErrorCause(failure, n).summary)
	case isMost(x.Lost):
		return named(causes.Partition, nil, "%d requests from leader %s do not reach node %s", x.Lost, l.Node, n)
	case !isMost(x.Unheard) && 2*f.LongestSilence() > absenceDuration(a):
		return named(causes.ProcessPaused, nil, "node %s logs nothing during that time, then responds to the leader's requests", n)
	case !isMost(x.Unheard):
		return named(causes.Partition, nil,
			"node %s keeps running, but its messages to and from leader %s are delayed until afterwards", n, l.Node)
	}

	lo, hi := f.Bounds()
	for _, c := range f.Channels(timeline.Out) {
		if held := f.HeldBack(c, lo, hi, in.patience); c.To == l.Node && c.Type.IsResponse() && len(held) >= in.patience.Rounds {
			return named(causes.AnswerNotSent, in.quote(held[0], heldCaption),
				"node %s creates responses but never hands them to the transport", n)
		}
	}

	if c, ok := in.repeatedErrorCause(f, l.Node, lo, hi); ok && isMost(len(f.Failures(l.Node, lo, hi))) {
		return named(c.name, c.evidence, "%s", c.summary)
	}
	return named(causes.OneWayPartition, nil, "node %s responds, but %d of its responses do not reach leader %s", n, x.Unheard, l.Node)
}

// followsCleanStop reports whether the run before a start ends with a shutdown.
func followsCleanStop(start timeline.Proof) bool {
	lo, _ := start.Lane.Bounds()
	return start.Lane.Count(raftdiag.Stopped, max(lo, start.I-nearFailure), start.I) > 0
}

func (in *input) findHang(l *timeline.Lane) (timeline.Hang, bool) {
	if l == nil {
		return timeline.Hang{}, false
	}
	return in.timeline.Hang(l, in.patience)
}

// findRestartDuring returns the restart that ended an absence: one before which the member's log pauses for at least a third
// of the time that the leader waited.
func (in *input) findRestartDuring(a *timeline.Absence) (timeline.Proof, bool) {
	f := in.timeline.Lane(a.Node)
	if f == nil || !in.endOfAbsence(a).OK() {
		return timeline.Proof{}, false
	}

	for _, run := range slices.Backward(f.Incarnations[1:]) {
		pause := time.Duration(f.StampNear(run.Begin) - f.StampNear(run.Begin-1))
		if run.Opened != "file" && 3*pause >= absenceDuration(a) {
			return f.Proof(run.Begin), true
		}
	}
	return timeline.Proof{}, false
}

// findSilentMajority explains the open vacancy v by the voters whose logs ended before it, if the others have no quorum.
// A process that is killed logs no exit, and its peers need not log why their sends fail.
func (in *input) findSilentMajority(v timeline.Vacancy, voters timeline.Voters) (cause, bool) {
	silent := map[raftdiag.NodeID]timeline.Proof{}
	var errors, ends []raftdiag.Quote
	for _, n := range voters.All() {
		if by, why := in.timeline.DownProof(n, in.patience); by.OK() {
			silent[n] = by
			ends = append(ends, in.cite(by, why)...)
		} else if in.timeline.EndsBefore(n, v, in.patience) && !in.lacksGroup(n, v) {
			silent[n] = in.timeline.Lane(n).End()
			failure, _ := v.Lane.FailuresTo(n, v.From, v.To)
			errors = append(errors, in.cite(failure, "transport error")...)
			ends = append(ends, in.quote(silent[n], "the last line from node %s", n)...)
		}
	}

	who := generic.SortedKeys(silent)
	summary := phrase.NodeIDs(who) + " stopped logging and responding, which leaves no quorum"
	return cause{causes.DeadVoters, who, summary, append(errors, ends...)}, lacksQuorum(silent, &voters) && !in.shows.IsAllGuessed()
}

// hasSilentMajority reports whether v's node campaigns repeatedly after the logs of a majority have ended.
func (in *input) hasSilentMajority(v timeline.Vacancy) bool {
	_, ok := in.findSilentMajority(v, in.allVoters())
	return ok && slices.ContainsFunc(in.timeline.Nodes, func(n raftdiag.NodeID) bool { return in.timeline.EndsBefore(n, v, in.patience) })
}
