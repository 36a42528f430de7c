package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// An entry is the log entry that an episode follows to each follower. Its counts cover the time for which it waited.
type entry struct {
	answer.MessageNames
	group     *raftdiag.Group
	episode   *raftdiag.Episode
	followers followers
	leader    string // "leader 1"
	name      string // "entry 11"
}

func newEntry(g *raftdiag.Group, e *raftdiag.Episode) *entry {
	x := &entry{MessageNames: answer.NameMessages(g), group: g, episode: e, leader: "the leader", name: "the new entries"}
	x.followers = followers(e.Followers).where(func(f *raftdiag.Place) bool { return !f.Leader })
	if e.Leader != nil {
		x.leader = "leader " + *e.Leader
	}
	if e.Index != nil {
		x.name = fmt.Sprintf("entry %d", *e.Index)
	}
	return x
}

// weigh decides a stage by the gates that the followers passed. point is the confirmed failure point, or empty.
func (x *entry) weigh(st stage, point string) (Mark, string) {
	stopped := x.followers.where(func(f *raftdiag.Place) bool { return f.Status != "passed" && f.Status != "unknown" })
	down := stopped.where(func(f *raftdiag.Place) bool { return f.Status == "down" })
	if st.point == point {
		return Failed, x.describeFailure(st, stopped, down)
	}
	isRuledOut := slices.ContainsFunc(x.episode.Hypotheses, func(f raftdiag.Finding) bool {
		return f.Name == st.point && f.Verdict == raftdiag.RuledOut
	})
	if st.id == "H4" || st.id == "H5" {
		return x.weighQuorum(st, point, isRuledOut)
	}
	passed := x.followers.thatPassed(st.gate)
	rank := slices.Index(answer.Gates, st.gate)
	before := stopped.where(func(f *raftdiag.Place) bool { return f.Status == "down" || slices.Index(answer.Gates, f.Gate) < rank })
	here := stopped.where(func(f *raftdiag.Place) bool { return f.Gate == st.gate })
	stopsEarlier := point != "no-quorum" && slices.Index(answer.Gates, x.stopGate()) < rank
	switch isCutOff := len(before) > 0 && (len(passed) == 0 || stopsEarlier); {
	case isCutOff && len(down) == len(before):
		return NotReached, "not reached: " + down.say("{node} {is|are} down")
	case isCutOff:
		return NotReached, string(NotReached)
	case len(passed) == 0 && len(here) > 0 && point == "":
		return NotLogged, "undecided: " + x.name + " stops here for " + here.names() + " only"
	case len(passed) == 0:
		return NotLogged, x.describeMissing()
	case !isRuledOut && point == "no-delivery" && hidesTransport(x.group):
		return NotLogged, "undecided: the messages are in a Ready, but sending is not traced"
	case !isRuledOut && point == "", st.id == "H3" && passed.lostMostAppends():
		return NotLogged, "undecided: " + x.describeSuccess(st, passed)
	}
	return Passed, x.describeSuccess(st, passed)
}

// hidesTransport reports whether g is from a trace that shows a message only in a Ready and in a peer's Step.
func hidesTransport(g *raftdiag.Group) bool {
	return g.Replay != nil && g.Replay.Contract == string(raftdiag.EtcdRaft)
}

// stopGate is the gate at which the entry is known to stop, or the last one.
func (x *entry) stopGate() string {
	if x.episode.MemberPoint != "" && len(x.followers) > 0 {
		return x.followers[0].Gate
	}
	return cmp.Or(deref(x.episode.Gate), "applied")
}

func (x *entry) weighQuorum(st stage, point string, isRuledOut bool) (Mark, string) {
	matched, voters := x.countMatched()
	hasQuorum := (point == "no-commit-advance" || point == "") && 2*matched > voters
	switch {
	case x.episode.MemberPoint != "" && st.id == "H4":
		return Passed, "the other voters form a quorum"
	case x.episode.MemberPoint != "":
		return Passed, cmp.Or(describeLedgers(x.group, st), "commit advances")
	case st.id == "H4" && hasQuorum:
		return Passed, fmt.Sprintf("%d of %d voters stored %s", matched, voters, x.name)
	case st.id == "H4" && point == "no-commit-advance":
		return x.weighAcknowledgements(voters)
	case point == "" && !isRuledOut:
		return NotLogged, string(NotLogged)
	case st.id == "H4" && x.describeMatch(x.followers) != "":
		return NotReached, "not reached: " + x.describeMatch(x.followers)
	}
	return NotReached, string(NotReached)
}

// weighAcknowledgements decides H4 by the responses that the leader received, where its match indexes do not reflect them.
func (x *entry) weighAcknowledgements(voters int) (Mark, string) {
	acked := x.followers.where(func(f *raftdiag.Place) bool {
		return f.Voter && (f.Status == "passed" || f.Traffic != nil && f.Traffic.IsAcknowledged)
	})
	text := fmt.Sprintf("%d of %d followers acknowledged %s", len(acked), voters-1, x.name)
	if 2*(len(acked)+1) > voters { // the leader's own copy belongs to H5
		return Passed, text
	}
	return NotLogged, "undecided: " + text
}

func (x *entry) countMatched() (matched, voters int) {
	for _, f := range x.episode.Followers {
		if f.Voter {
			if voters++; f.Status == "passed" {
				matched++
			}
		}
	}
	return matched, voters
}

// describeMatch gives the match indexes of followers that still lack the entry, or the empty string.
func (x *entry) describeMatch(list followers) string {
	list = list.where(func(f *raftdiag.Place) bool { return f.Status != "passed" })
	var matches []string
	for _, f := range list {
		if f.Traffic == nil || f.Traffic.Match == nil || !x.episode.IsOngoing() {
			return ""
		}
		matches = append(matches, strconv.FormatUint(*f.Traffic.Match, 10))
	}
	if len(list) == 0 || len(list) > phrase.MostNamed {
		return ""
	}
	if len(slices.Compact(slices.Clone(matches))) == 1 {
		matches = matches[:1]
	}
	return list.say("{node} {is|are} matched at") + " " + phrase.List(matches)
}

func (x *entry) describeMissing() string {
	if missing := x.followers.where(func(f *raftdiag.Place) bool { return !f.Logged }); len(missing) > 0 {
		return "not logged: no log of " + missing.names()
	}
	return string(NotLogged)
}

func (x *entry) describeSuccess(st stage, passed followers) string {
	switch st.id {
	case "H1":
		if n, snapshots := passed.count(appendsSent), passed.count(snapshotsSent); snapshots.total > 0 {
			return fmt.Sprintf("%s sent %s "+x.Append+" and %s "+x.Snapshot+" to %s",
				x.leader, phrase.Count(n.total), phrase.Count(snapshots.total), passed.names())
		} else if n.total > 0 {
			return fmt.Sprintf("%s sent %s to %s", x.leader, n.of(x.Append), passed.names())
		}
		return fmt.Sprintf("%s sent %s to %s", x.leader, x.name, passed.names())
	case "H2":
		if n := passed.count(responsesSent); n.total > 0 {
			return passed.names() + " sent " + n.of(x.Responses)
		}
		return passed.names() + " responded to " + x.name
	}
	if heard := passed.thatPassed("heard"); len(heard) > 0 && slices.Index(answer.Gates, x.stopGate()) > slices.Index(answer.Gates, "heard") {
		if n := heard.count(responsesReceived); n.total > 0 {
			return x.leader + " received " + n.outOf(heard.count(responsesSent), x.Responses)
		}
		return x.leader + " received the responses of " + heard.names()
	}
	if n := passed.count(appendsReceived); n.total > 0 {
		return passed.names() + " received " + n.outOf(passed.count(appendsSent), x.Append)
	}
	return passed.names() + " received " + x.name
}

func (x *entry) describeFailure(st stage, stopped, down followers) string {
	matched, voters := x.countMatched()
	gate := x.stopGate()
	at := stopped.where(func(f *raftdiag.Place) bool { return f.Gate == gate })
	if len(at) == 0 {
		at = stopped
	}
	switch {
	case st.id == "H5":
		i := slices.IndexFunc(x.group.Nodes, func(n raftdiag.NodeState) bool { return n.Node == deref(x.episode.Leader) })
		if i >= 0 && x.group.Nodes[i].Commit != nil && x.episode.IsOngoing() {
			return fmt.Sprintf("the commit index of %s is still %d", x.leader, *x.group.Nodes[i].Commit)
		}
		return fmt.Sprintf("%s did not commit %s in time", x.leader, x.name)
	case len(at) > 0 && !slices.ContainsFunc(at, func(f raftdiag.Place) bool { return f.Status != "late" }):
		return fmt.Sprintf("%s was delayed here for %s", x.name, at.names())
	case st.id == "H4":
		text := fmt.Sprintf("%d of %d voters stored %s", matched, voters, x.name)
		if x.episode.MemberPoint != "" {
			text = cmp.Or(x.describeMatch(at), "the match index of "+at.names()+" does not advance")
		}
		if n := at.count(rejections); n.total > 0 {
			return text + "; " + phrase.Count(n.total) + " " + x.Append + " rejected"
		} else if len(down) > 0 {
			return text + "; " + down.say("{node} {is|are} down")
		}
		return text
	case st.id == "H1":
		if n := at.count(appendsSent); at.count(appendsHeld).least > 0 {
			return fmt.Sprintf("%s created %s %s for %s and sent none", x.leader, phrase.Count(n.total), x.Append, at.names())
		}
		return fmt.Sprintf("%s sent 0 %s with %s to %s", x.leader, x.Append, x.name, at.names())
	case st.id == "H2":
		if n := at.count(responsesSent); at.count(responsesHeld).least > 0 {
			return fmt.Sprintf("%s created %s and sent none", at.names(), n.of(x.Responses))
		} else if n.isKnown && n.total == 0 {
			return at.names() + " sent 0 " + x.Responses
		}
		return fmt.Sprintf("%s sent no %s for %s", at.names(), x.Response, x.name)
	}
	text := x.describeLoss(at.names(), at.count(appendsReceived), at.count(appendsSent), x.Append)
	if gate == "heard" {
		text = x.describeLoss(x.leader, at.count(responsesReceived), at.count(responsesSent), x.Responses)
	}
	if at.count(heartbeatResponses).least > 1 { // one may have been in flight
		text += "; heartbeats arrive"
	}
	return text
}

func (x *entry) describeLoss(receiver string, received, sent count, messageType string) string {
	verb := " received"
	if hidesTransport(x.group) {
		verb = " stepped"
	}
	switch {
	case !received.isKnown:
		return fmt.Sprintf("%s no %s for %s", receiver+verb, messageType, x.name)
	case received.total > 0:
		return fmt.Sprintf("%s %s, none for %s", receiver+verb, received.outOf(sent, messageType), x.name)
	}
	return receiver + verb + " " + received.outOf(sent, messageType)
}

type followers []raftdiag.Place

func (list followers) where(keep func(*raftdiag.Place) bool) followers {
	return slices.DeleteFunc(slices.Clone(list), func(f raftdiag.Place) bool { return !keep(&f) })
}

func (list followers) thatPassed(gate string) followers {
	return list.where(func(f *raftdiag.Place) bool { return f.Status == "passed" || slices.Contains(f.Passed, gate) })
}

// lostMostAppends reports whether so few appends arrived that delivery cannot be said to work.
func (list followers) lostMostAppends() bool {
	received := list.count(appendsReceived)
	return received.total > 0 && 4*received.total < list.count(appendsSent).total
}

func (list followers) names() string { return list.say("{node}") }

func (list followers) say(template string) string {
	var v phrase.Values
	for _, f := range list {
		v.Nodes = append(v.Nodes, f.Node)
	}
	return v.Fill(template)
}

// A count sums one figure over some followers. It is zero unless it is known for all of them.
type count struct {
	isKnown             bool
	nodes, total, least int
}

func (list followers) count(figure func(*raftdiag.Traffic) *int) (c count) {
	for i, f := range list {
		if f.Traffic == nil || figure(f.Traffic) == nil {
			return count{}
		}
		n := *figure(f.Traffic)
		if c.isKnown, c.nodes, c.total = true, i+1, c.total+n; i == 0 || n < c.least {
			c.least = n
		}
	}
	return c
}

// of formats the count as "46 MsgApp each" or "91 MsgApp".
func (c count) of(messageType string) string {
	if c.nodes > 1 && c.total == c.nodes*c.least {
		return phrase.Count(c.least) + " " + messageType + " each"
	}
	return phrase.Count(c.total) + " " + messageType
}

// outOf formats the count as "0 of 92 MsgAppResp".
func (c count) outOf(all count, messageType string) string {
	if all.total == 0 || all.total < c.total {
		return phrase.Count(c.total) + " " + messageType
	}
	return phrase.Count(c.total) + " of " + phrase.Count(all.total) + " " + messageType
}

func appendsSent(t *raftdiag.Traffic) *int        { return t.AppendsSent }
func appendsHeld(t *raftdiag.Traffic) *int        { return &t.AppendsHeld }
func appendsReceived(t *raftdiag.Traffic) *int    { return t.AppendsReceived }
func snapshotsSent(t *raftdiag.Traffic) *int      { return &t.SnapshotsSent }
func responsesSent(t *raftdiag.Traffic) *int      { return t.ResponsesSent }
func responsesHeld(t *raftdiag.Traffic) *int      { return &t.ResponsesHeld }
func responsesReceived(t *raftdiag.Traffic) *int  { return t.ResponsesReceived }
func rejections(t *raftdiag.Traffic) *int         { return &t.Rejections }
func heartbeatResponses(t *raftdiag.Traffic) *int { return &t.HeartbeatResponses }
