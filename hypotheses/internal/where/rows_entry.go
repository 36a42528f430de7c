package where

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// entryRows weighs the steps by the entry that a stall follows to each voter. Its counts cover the time for which that waited.
type entryRows struct {
	*Stop
	answer.MessageNames
	followers followers
	leader    string // "leader 1"
	name      string // "entry 11"
}

func newEntryRows(s *Stop) *entryRows {
	e := s.Episode
	x := &entryRows{Stop: s, MessageNames: answer.NameMessages(s.Group), leader: "the leader", name: "the new entries"}
	x.followers = followers(e.Followers).where(func(f *raftdiag.Place) bool { return !f.Leader })
	if e.Leader != nil {
		x.leader = "leader " + *e.Leader
	}
	if e.Index != nil {
		x.name = fmt.Sprintf("entry %d", *e.Index)
	}
	return x
}

// weigh decides a step by the gates that the followers passed.
func (x *entryRows) weigh(st step) (raftdiag.Mark, fact) {
	stopped := x.followers.where(func(f *raftdiag.Place) bool { return f.Status != "passed" && f.Status != "unknown" })
	down := stopped.where(func(f *raftdiag.Place) bool { return f.Status == "down" })
	if st.point == x.Point {
		return raftdiag.MarkBroken, x.describeFailure(st, stopped, down)
	}

	isRuledOut := generic.Deref(findHypothesis(x.Episode.Hypotheses, st)).Verdict == raftdiag.RuledOut
	if st.id == "H4" || st.id == "H5" {
		return x.weighQuorum(st, isRuledOut)
	}

	passed := x.followers.thatPassed(st.gate)
	unseen := passed.withUnseenSend(st)
	here := stopped.where(func(f *raftdiag.Place) bool { return f.Gate == st.gate })

	// The step is not reached if followers stop before it, and either none passes it or the stall is theirs.
	rank := slices.Index(answer.Gates, st.gate)
	before := stopped.where(func(f *raftdiag.Place) bool { return f.Status == "down" || slices.Index(answer.Gates, f.Gate) < rank })
	stopsEarlier := x.Point != "no-quorum" && slices.Index(answer.Gates, x.stopGate()) < rank
	isCutOff := len(before) > 0 && (len(passed) == 0 || stopsEarlier)

	switch {
	case isCutOff && len(down) == len(before):
		return raftdiag.MarkNotReached, say("not reached: %s", down.say("{node} {is|are} down"))
	case isCutOff:
		return raftdiag.MarkNotReached, notReached
	case len(passed) == 0 && len(here) > 0 && x.Point == "":
		return raftdiag.MarkUndecided, say("undecided: %s stops here for %s only", x.name, here.names())
	case len(passed) == 0:
		return raftdiag.MarkUndecided, x.describeMissing()
	case len(unseen) == len(passed), len(unseen) > 0 && senderGates[x.stopGate()] == st.gate:
		return raftdiag.MarkUndecided, x.describeCreated(st, unseen)
	case x.Point == "" && (!isRuledOut || st.id == "H3" && passed.lostMostAppends()):
		return raftdiag.MarkUndecided, x.describeSuccess(st, passed.withSeenSend(st)).after("undecided: ")
	}
	return raftdiag.MarkShown, x.describeSuccess(st, passed.withSeenSend(st))
}

func (x *entryRows) stopGate() string { return stopGateOf(x.Episode) }

func (x *entryRows) weighQuorum(st step, isRuledOut bool) (raftdiag.Mark, fact) {
	matched, voters := x.countMatched()
	hasQuorum := (x.Point == "no-commit-advance" || x.Point == "") && 2*matched > voters
	switch {
	case x.Episode.MemberPoint != "" && st.id == "H4":
		return raftdiag.MarkShown, say("the other voters form a quorum")
	case x.Episode.MemberPoint != "":
		return raftdiag.MarkShown, cmp.Or(describeLedgers(x.Group, st), say("commit advances"))
	case st.id == "H4" && hasQuorum:
		return raftdiag.MarkShown, x.describeMatched()
	case st.id == "H4" && x.Point == "no-commit-advance":
		return x.weighAcknowledgements(voters)
	case x.Point == "" && !isRuledOut:
		return raftdiag.MarkUndecided, notLogged
	case st.id == "H4" && x.describeMatch(x.followers) != "":
		return raftdiag.MarkNotReached, say("not reached: %s", x.describeMatch(x.followers))
	}
	return raftdiag.MarkNotReached, notReached
}

// weighAcknowledgements decides H4 by the responses that the leader received, where its match indexes do not reflect them.
func (x *entryRows) weighAcknowledgements(voters int) (raftdiag.Mark, fact) {
	acked := x.followers.where(func(f *raftdiag.Place) bool {
		return f.Voter && (f.Status == "passed" || f.Traffic != nil && f.Traffic.IsAcknowledged)
	})

	f := say("%d of %d followers acknowledged %s", len(acked), voters-1, x.name).counting(len(acked)).outOf(voters - 1)
	if 2*(len(acked)+1) > voters { // the leader's own copy belongs to H5
		return raftdiag.MarkShown, f
	}
	return raftdiag.MarkUndecided, f.after("undecided: ")
}

func (x *entryRows) countMatched() (matched, voters int) {
	all := followers(x.Episode.Followers).where(func(f *raftdiag.Place) bool { return f.Voter })
	return len(all.where(func(f *raftdiag.Place) bool { return f.Status == "passed" })), len(all)
}

func (x *entryRows) describeMatched() fact {
	matched, voters := x.countMatched()
	return say("%d of %d voters acknowledged %s", matched, voters, x.name).counting(matched).outOf(voters)
}

// describeMatch gives the match indexes of followers that still lack the entry, or the empty string.
func (x *entryRows) describeMatch(list followers) string {
	list = list.where(func(f *raftdiag.Place) bool { return f.Status != "passed" })
	if len(list) == 0 || len(list) > phrase.MostNamed || !x.Episode.IsOngoing() {
		return ""
	}

	var matches []string
	for _, f := range list {
		if f.Traffic == nil || f.Traffic.Match == nil {
			return ""
		}
		matches = append(matches, strconv.FormatUint(*f.Traffic.Match, 10))
	}
	if len(slices.Compact(slices.Clone(matches))) == 1 {
		matches = matches[:1]
	}
	return list.say("{node} {is|are} matched at") + " " + phrase.List(matches)
}

func (x *entryRows) describeMissing() fact {
	if missing := x.followers.where(func(f *raftdiag.Place) bool { return !f.Logged }); len(missing) > 0 {
		return say("not logged: no log of %s", missing.names())
	}
	return notLogged
}

// describeSuccess gives the counts of H1, H2 or H3 for the followers that passed it.
func (x *entryRows) describeSuccess(st step, passed followers) fact {
	switch st.id {
	case "H1":
		return x.describeAppends(passed)
	case "H2":
		if n := passed.count(responsesSent); n.total > 0 {
			return say("%s sent %s", passed.names(), n.of(phrase.Plural(n.total, x.Response, x.Responses))).counting(n.total)
		}
		return say("%s responded to %s", passed.names(), x.name)
	}

	heard := passed.thatPassed("heard")
	if len(heard) > 0 && slices.Index(answer.Gates, x.stopGate()) > slices.Index(answer.Gates, "heard") {
		if n := heard.count(responsesReceived); n.total > 0 {
			return n.outOf(heard.count(responsesSent), x.Responses).after(x.leader + " received ")
		}
		return say("%s received the responses of %s", x.leader, heard.names())
	}

	if n := passed.count(appendsReceived); n.total > 0 {
		return n.outOf(passed.count(appendsSent), x.Append).after(passed.names() + " received ")
	}
	return say("%s received %s", passed.names(), x.name)
}

// describeCreated gives the counts of H1 or H2 for followers whose messages are not seen to be sent.
func (x *entryRows) describeCreated(st step, unseen followers) fact {
	who := unseen.names()
	n := unseen.count(responsesSent)
	messageType := x.Responses
	to := ""
	if st.id == "H1" {
		who = x.leader
		n = unseen.count(appendsSent)
		messageType = x.Append
		to = " for " + unseen.names()
	}
	lack := "not logged"
	if HidesTransport(x.Group) {
		lack = "not traced"
	}

	if n.total == 0 { // a snapshot, or its response
		return say("%s created a message%s; sending is %s", who, to, lack)
	}
	return say("%s created %s%s; sending is %s", who, n.of(messageType), to, lack).counting(n.total)
}

func (x *entryRows) describeAppends(to followers) fact {
	appends, snapshots := to.count(appendsSent), to.count(snapshotsSent)
	switch {
	case snapshots.total > 0:
		return say("%s sent %s %s and %s %s to %s", x.leader, phrase.Count(appends.total), x.Append,
			phrase.Count(snapshots.total), x.Snapshot, to.names()).counting(appends.total + snapshots.total)
	case appends.total > 0:
		return say("%s sent %s to %s", x.leader, appends.of(x.Append), to.names()).counting(appends.total)
	}
	return say("%s sent %s to %s", x.leader, x.name, to.names())
}

func (x *entryRows) describeFailure(st step, stopped, down followers) fact {
	at := stopped.where(func(f *raftdiag.Place) bool { return f.Gate == x.stopGate() })
	if len(at) == 0 {
		at = stopped
	}
	isLate := len(at) > 0 && !slices.ContainsFunc(at, func(f raftdiag.Place) bool { return f.Status != "late" })

	switch {
	case st.id == "H5":
		return x.describeCommit()
	case isLate:
		return say("%s was delayed here for %s", x.name, at.names())
	case st.id == "H4":
		return x.describeMissingQuorum(at, down)
	case st.id == "H1":
		return x.describeMissingAppends(at)
	case st.id == "H2":
		return x.describeMissingResponses(at)
	}
	return x.describeLoss(at)
}

func (x *entryRows) describeCommit() fact {
	for _, n := range x.Group.Nodes {
		if n.Node == generic.Deref(x.Episode.Leader) && n.Commit != nil && x.Episode.IsOngoing() {
			return say("the commit index of %s is still %d", x.leader, *n.Commit).counting(int(*n.Commit))
		}
	}
	return say("%s did not commit %s in time", x.leader, x.name)
}

func (x *entryRows) describeMissingQuorum(at, down followers) fact {
	f := x.describeMatched()
	if x.Episode.MemberPoint != "" {
		f = fact{text: cmp.Or(x.describeMatch(at), "the match index of "+at.names()+" does not advance")}
	}

	if n := at.count(rejections); n.total > 0 {
		f.text += "; " + phrase.Count(n.total) + " " + x.Append + " rejected"
	} else if len(down) > 0 {
		f.text += "; " + down.say("{node} {is|are} down")
	}
	return f
}

func (x *entryRows) describeMissingAppends(at followers) fact {
	n := at.count(appendsSent)
	if at.count(appendsHeld).least > 0 {
		return say("%s created %s %s for %s and sent none", x.leader, phrase.Count(n.total), x.Append, at.names()).counting(0).outOf(n.total)
	}
	return say("%s sent 0 %s with %s to %s", x.leader, x.Append, x.name, at.names()).counting(0)
}

func (x *entryRows) describeMissingResponses(at followers) fact {
	switch n := at.count(responsesSent); {
	case at.count(responsesHeld).least > 0:
		return say("%s created %s and sent none", at.names(), n.of(x.Responses)).counting(0).outOf(n.total)
	case n.isKnown && n.total == 0:
		return say("%s sent 0 %s", at.names(), x.Responses).counting(0)
	}
	return say("%s sent no %s for %s", at.names(), x.Response, x.name).counting(0)
}

// describeLoss counts the appends that reached the followers in at, or their responses that reached the leader.
func (x *entryRows) describeLoss(at followers) fact {
	receiver := at.names()
	messageType := x.Append
	received, sent := at.count(appendsReceived), at.count(appendsSent)
	if x.stopGate() == "heard" {
		receiver, messageType = x.leader, x.Responses
		received, sent = at.count(responsesReceived), at.count(responsesSent)
	}
	verb := " received "
	if HidesTransport(x.Group) {
		verb = " stepped "
	}

	f := received.outOf(sent, messageType).after(receiver + verb)
	if !received.isKnown {
		f = say("%s%sno %s for %s", receiver, verb, messageType, x.name)
	} else if received.total > 0 {
		f.text += ", none for " + x.name
	}

	if at.count(heartbeatResponses).least > 1 { // one may have been in flight
		f.text += "; heartbeats arrive"
	}
	return f
}
