package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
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

// findRefusedProposals judges the proposals that a node rejects, with one span for each reason.
func (in *input) findRefusedProposals(l *timeline.Lane) (spans []*span) {
	lo, hi := l.Bounds()
	byCause := map[string][]timeline.Proof{}
	for _, p := range append(l.All(raftdiag.ProposalDropped, lo, hi), in.findRefusedForwards(l)...) {
		if name := in.classifyRefusal(l, p); name != "" {
			byCause[name] = append(byCause[name], p)
		}
	}

	for _, name := range generic.SortedKeys(byCause) {
		list := byCause[name]
		slices.SortStableFunc(list, func(a, b timeline.Proof) int { return cmp.Compare(a.I, b.I) })
		first, last := list[0], list[len(list)-1]

		// A client can retry elsewhere, so neither a single rejection nor a few among many accepted proposals are a fault.
		isRepeated := len(list) >= in.patience.Rounds || in.patience.Complete
		if !isRepeated || in.countAccepted(l, first, last) > len(list) {
			continue
		}

		isFollowerRefusal := name == causes.NotLeader || name == causes.ForwardingDisabled && l.Shows(raftdiag.State) == 0
		if isFollowerRefusal && in.isProbing(l, list) {
			continue
		}

		role, _ := l.RoleAt(first.I + 1)
		isBriefTransfer := name == causes.TransferInProgress && !l.Passed(in.patience, 3, first.I, last.I)
		if isBriefTransfer && slices.ContainsFunc(in.timeline.Leaders(), func(c timeline.Claim) bool { return c.Term > role.Term }) {
			continue // the transfer completed in time
		}

		r := in.newSpan(check.Down, first, role.Term,
			fmt.Sprintf("node %s rejects proposals (%s): %s", l.Node, phrase.Times(len(list)), refusalWords[name]),
			cause{name, []raftdiag.NodeID{l.Node}, fmt.Sprintf("node %s: %s", l.Node, refusalWords[name]),
				check.AddQuotes(in.quote(first, "the first rejected proposal"), in.quote(last, "the last rejected proposal")...)})
		r.setLeader(role.Lead)

		// A client that pauses between its attempts looks like a load balancer. It has no reason to search if the program forwards.
		if isFollowerRefusal && in.isAskedElsewhere(l, list, 0, retryDelay) && !slices.ContainsFunc(in.timeline.Lanes, forwardsProposals) {
			r.State = check.Open
			r.SuspectAny([]*catalogue.Hypothesis{catalogue.ProposalDropped}, in.quote(first, "the first rejected proposal"),
				"check whether clients retry a rejected proposal on another node")
		} else {
			in.confirm(r, catalogue.ProposalDropped).Gate = refusalGate(name)
		}
		spans = append(spans, r)
	}
	return spans
}

// retryDelay is the longest that a client usually waits before it asks another node.
const retryDelay = raftdiag.Stamp(50 * time.Millisecond)

// isProbing reports whether a node's refusals as a follower are part of a client's search for
// the leader: a test offers its proposals to every node, no node leads, or another node is asked at once.
func (in *input) isProbing(l *timeline.Lane, refusals []timeline.Proof) bool {
	if in.test != raftdiag.NoTest || len(in.timeline.Leaders()) == 0 && len(in.timeline.Lanes) > 1 {
		return true
	}
	if isRetried := in.isAskedElsewhere(l, refusals, 0, retryDelay); !isRetried || len(refusals) < manyRounds*in.patience.Rounds {
		return isRetried // a few refusals have no rate to compare with
	}

	// Under load, some proposal follows every refusal. A search asks the nodes in a burst, whereas a load balancer spreads its
	// proposals over the interval. A harness may ask this node last, so the burst can also precede the refusal.
	var intervals []raftdiag.Stamp
	for k, p := range refusals[1:] {
		intervals = append(intervals, l.StampNear(p.I)-l.StampNear(refusals[k].I))
	}

	slices.Sort(intervals)
	burst := intervals[len(intervals)/2] / raftdiag.Stamp(4*len(in.timeline.Lanes))
	if burst == 0 { // the timestamps are too coarse to tell
		return !slices.ContainsFunc(in.timeline.Lanes, forwardsProposals)
	}
	return in.isAskedElsewhere(l, refusals, burst, burst)
}

// isAskedElsewhere reports whether another node gets a proposal around the time of most refusals.
func (in *input) isAskedElsewhere(l *timeline.Lane, refusals []timeline.Proof, before, after raftdiag.Stamp) bool {
	asked := 0
	for _, p := range refusals {
		at := l.StampNear(p.I)
		if slices.ContainsFunc(in.timeline.Lanes, func(o *timeline.Lane) bool { return o != l && o.IsProposedTo(at-before, at+after) }) {
			asked++
		}
	}
	return 4*asked >= 3*len(refusals)
}

func forwardsProposals(l *timeline.Lane) bool { return l.Prints(timeline.Out, raftdiag.MsgProp) > 0 }

// findRefusedForwards returns the forwarded proposals that a leader dropped.
func (in *input) findRefusedForwards(l *timeline.Lane) []timeline.Proof {
	lo, hi := l.Bounds()
	return slices.DeleteFunc(l.All(raftdiag.StepFailed, lo, hi), func(p timeline.Proof) bool {
		e := p.Event()
		role, _ := l.RoleAt(p.I + 1)
		return e.Type != raftdiag.MsgProp || role.Role != raftdiag.Leader || !strings.Contains(strings.ToLower(e.Text), "proposal dropped")
	})
}

var refusalWords = map[string]string{
	causes.NotLeader:          "it is not the leader and does not forward them",
	causes.ForwardingDisabled: "it has a leader but does not forward to it",
	causes.TransferInProgress: "a leadership transfer is in progress",
	causes.UncommittedLimit:   "the uncommitted log has reached its size limit",
	causes.QuotaExceeded:      "the store has exceeded its quota",
}

func refusalGate(name string) timeline.Gate {
	if name == causes.ForwardingDisabled || name == causes.NotLeader {
		return timeline.Forwarded
	}
	return timeline.Proposed
}

// classifyRefusal returns the cause of a rejected proposal, from the error text or else from the node's role. It returns ""
// if the cause is unknown or another finding covers it.
func (in *input) classifyRefusal(l *timeline.Lane, p timeline.Proof) string {
	role, known := l.RoleAt(p.I + 1)
	has := func(words ...string) bool { return mentions(p.Event().Text, words...) }
	switch {
	case has("quota", "nospace", "space exceeded"):
		return causes.QuotaExceeded
	case has("no leader", "leader unknown", "unknown leader", "leaderless"):
		return ""
	case has("transfer"):
		return causes.TransferInProgress
	case has("uncommitted", "too large", "limit", "quota of proposals"):
		return causes.UncommittedLimit
	case has("forwarding"):
		return causes.ForwardingDisabled
	case has("not leader", "not the leader", "notleader", "not a leader"):
		start, hasBooted := l.Last(raftdiag.Booted, p.I)
		_, hasCommit := l.CommitAt(p.I)
		wouldShowLeader := l.ShowsIn() || hasBooted && !hasCommit
		if role.Lead == 0 && wouldShowLeader && !hearsLeader(l, max(int(role.At), start.I), p.I) {
			return "" // there is no leader to name
		}
		return causes.NotLeader
	case role.Role == raftdiag.Leader:
		if l.Transferring(p.I) {
			return causes.TransferInProgress
		}
		switch {
		case in.isDuringStall(l, p.I):
			return "" // the stall's consequence
		case p.Event().Text != "" && !has("drop") && in.owed != nil:
			return "" // the program's own error, which the account of writes quotes
		case l.Uncommitted(p.I):
			return causes.UncommittedLimit
		}
		// A leader that rejects proposals with nothing uncommitted is transferring leadership.
		return causes.TransferInProgress
	case known && role.Role != raftdiag.Follower && role.Role != raftdiag.UnknownRole:
		return ""
	case role.Lead != 0 && role.Lead != l.Node, role.Lead == 0 && hearsLeader(l, int(role.At), p.I):
		return causes.ForwardingDisabled
	}
	return ""
}

// hearsLeader reports whether another node's appends or heartbeats arrive between two positions. In logs without state
// lines, that is the only sign that a node knows its leader. The node ignores a deposed leader, whose term is lower than its own.
func hearsLeader(l *timeline.Lane, lo, hi int) bool {
	isFromLeader := func(i int32) bool {
		if int(i) < lo || int(i) >= hi {
			return false
		}
		p := l.Proof(int(i))
		return p.Event().Term == 0 || p.Event().Term >= termAt(p)
	}

	for _, c := range l.Channels(timeline.In) {
		if c.Type != raftdiag.MsgApp && c.Type != raftdiag.MsgHeartbeat || c.From == l.Node {
			continue
		}
		if slices.ContainsFunc(l.Receives(c), isFromLeader) {
			return true
		}
	}
	return false
}

// isDuringStall reports whether position i of a leader's lane lies within a known stall.
func (in *input) isDuringStall(l *timeline.Lane, i int) bool {
	return slices.ContainsFunc(in.listStuckEntries(), func(r *span) bool {
		s := r.Stall
		return s != nil && s.Tenure.Lane == l && i >= s.From && i < s.To
	})
}

// countAccepted counts the node's successful proposals between its first and last rejected one.
func (in *input) countAccepted(l *timeline.Lane, first, last timeline.Proof) int {
	return max(l.Count(raftdiag.Proposed, first.I+1, last.I), l.Count(raftdiag.Replied, first.I+1, last.I))
}

// transportCause returns the cause for the transport error at p, or nil if the error has no class.
func (in *input) transportCause(to raftdiag.NodeID, p timeline.Proof) []cause {
	if errclass.Of(p.Event().Text).InTransport == "" {
		return nil
	}
	return []cause{in.sendErrorCause(p, to)}
}

// nearFailure is the greatest distance, in events, between related lines such as a message and its transport error.
const nearFailure = 16

// findLostForwards judges MsgProp that a node sends to a leader.
func (in *input) findLostForwards(l *timeline.Lane) (spans []*span) {
	for _, c := range l.Channels(timeline.Out) {
		if c.Type != raftdiag.MsgProp || c.To == l.Node {
			continue
		}

		var why []cause
		lost := in.timeline.LostSends(c)
		_, hi := l.Bounds()
		if tail := in.timeline.UnpairedTail(c); len(tail) > 0 {
			if p, failed := l.FailuresTo(c.To, tail[0].I, hi); failed && in.timeline.GoesOn(c.To, c.From, in.patience) {
				if to := in.timeline.Lane(c.To); to == nil || to.Prints(timeline.In, c.Type) == 0 {
					// Proposals sent before the transport error may have arrived without being logged.
					tail = slices.DeleteFunc(tail, func(s timeline.Proof) bool { return s.I < p.I-nearFailure })
				}
				lost = tail // the transport error confirms the loss
				why = in.transportCause(c.To, p)
			}
		}

		lo, _ := l.Bounds()
		who := []raftdiag.NodeID{l.Node, c.To}
		detail := "they do not arrive"
		assumes := ""

		// Rows whose heading is missing may be attributed to the wrong group, in which their recipient never led.
		hasLed := slices.ContainsFunc(in.timeline.Leaders(), func(claim timeline.Claim) bool { return claim.Leader == c.To })
		if held := l.HeldBack(c, lo, hi, in.patience); hasLed && len(held) > len(lost) {
			lost = held
			who = who[:1]
			detail = "never hands them to the transport"
			assumes = l.HandOverCoverage(c.Type, in.patience).Assumption(timeline.AssumesHandOver(c.Type))
		} else if hasLed && len(lost) == 0 {
			lost = in.findUnreceivedForwards(l, c)
		}

		if len(lost) < in.patience.Rounds && !(in.patience.Complete && len(lost) > 0) {
			continue
		}

		first := cause{causes.ForwardLost, who, fmt.Sprintf("node %s forwards proposals to node %s, but %s", l.Node, c.To, detail),
			check.AddQuotes(in.quote(lost[0], "the first lost proposal"), in.quote(lost[len(lost)-1], "the last lost proposal")...)}
		r := in.newSpan(check.Lost, lost[0], termAt(lost[0]),
			fmt.Sprintf("%d proposals that node %s forwards to node %s do not arrive", len(lost), l.Node, c.To), append([]cause{first}, why...)...)
		r.Leader = new(c.To.String())
		r.Assumes = assumes
		in.confirm(r, catalogue.ProposalDropped).Gate = timeline.Forwarded

		// They are lost only for as long as their sender is cut off.
		if a, ok := in.findAbsenceAround(lost[0], lost[len(lost)-1]); ok {
			r.SetCauses(append(mergeCauses([]cause{in.absenceCause(&a)}), r.Causes...))
			r.At, r.From, r.To = a.First, momentAt(a.First), momentAt(a.Back)
		}
		spans = append(spans, r)
	}
	return spans
}

// findUnreceivedForwards returns the proposals that a node forwards to a leader that logs every
// message, receives none of them, and has not made entries of them either.
func (in *input) findUnreceivedForwards(l *timeline.Lane, c timeline.Channel) (lost []timeline.Proof) {
	to := in.timeline.Lane(c.To)
	if to == nil || !to.BeginsWithBoot() {
		return nil
	}
	if to.Prints(timeline.In, c.Type) > 0 || to.Coverage(timeline.In, c.Type, in.patience) != timeline.Logged {
		return nil
	}

	entries := 0
	for _, ten := range to.Tenures() {
		first, _ := to.LastAt(ten.Begin)
		last, _ := to.LastAt(ten.End)
		entries += int(last-min(first, last)) - 1 - to.Count(raftdiag.Proposing, ten.Begin, ten.End) // less its empty entry and its own clients'
	}

	_, hi := l.Bounds()
	for _, i := range l.Sends(c) {
		if l.Passed(in.patience, 1, int(i), hi) {
			lost = append(lost, l.Proof(int(i)))
		}
	}

	if 2*entries >= len(lost) || len(lost) == 0 || !in.timeline.IsHeardAfter(lost[len(lost)-1], c.To) {
		return nil
	}
	return lost
}

// findUnappendedProposals looks for a leader that appends far fewer entries than it receives MsgProp messages, each of which
// carries at least one.
func (in *input) findUnappendedProposals() []*span {
	tenures := in.timeline.Tenures()
	if len(tenures) == 0 {
		return nil
	}

	ten := tenures[len(tenures)-1]
	l := ten.Lane
	var forwards []timeline.Proof
	for _, c := range l.Channels(timeline.In) {
		for _, i := range l.Receives(c) {
			if c.Type != raftdiag.MsgProp {
				break
			}
			if int(i) > ten.Begin && int(i) < ten.End && l.Passed(in.patience, 1, int(i), ten.End) {
				forwards = append(forwards, l.Proof(int(i)))
			}
		}
	}

	if len(forwards) < manyRounds*in.patience.Rounds || l.Shows(raftdiag.LogRow) == 0 || l.Transferring(ten.End) {
		return nil
	}

	first := slices.MinFunc(forwards, func(a, b timeline.Proof) int { return a.I - b.I })
	before, isKnown := l.LastAt(first.I)
	after, isEndKnown := l.LastAt(ten.End) // unknown if a restart ends the tenure
	missing := len(forwards) - l.Count(raftdiag.StepFailed, first.I, ten.End) - int(after-before)
	if !isKnown || !isEndKnown || after < before || missing < max(in.patience.Rounds, len(forwards)/4) {
		return nil
	}

	summary := fmt.Sprintf("leader %s receives %d forwarded proposals, but its log grows by only %d entries",
		l.Node, len(forwards), after-before)
	r := in.newSpan(check.Lost, first, ten.Term, summary,
		cause{causes.StepError, []raftdiag.NodeID{l.Node}, summary, in.quote(first, "a forwarded proposal arrives")})
	r.setLeader(l.Node)
	in.confirm(r, catalogue.ProposalDropped).Gate = timeline.Forwarded
	return one(r)
}
