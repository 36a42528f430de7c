package logs

import (
	"cmp"
	"math"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// deliveryCauses explains H3: the appends to the blocked voters, or their responses, do not arrive.
func deliveryCauses(c *stalledEntry, blocked []*timeline.Place) []cause {
	var out []cause
	for _, p := range blocked {
		if p.Emptied.OK() {
			out = append(out, cause{causes.Undecodable, []model.NodeID{c.Stall.Tenure.Leader, p.Node},
				say.Format("node {} receives the appends without their entries", say.ID(c, p.Node)),
				check.AddQuotes(c.in.quote(p.Head, "sent with entries"), c.in.quote(p.Emptied, "received without entries")...)})
		} else if p.Stop == timeline.Heard {
			out = append(out, c.linkCauses(p, p.Node, c.Stall.Tenure.Leader)...)
		} else {
			out = append(out, c.linkCauses(p, c.Stall.Tenure.Leader, p.Node)...)
		}
	}
	return out
}

// linkCauses explains why messages from one node do not reach another.
func (c *stalledEntry) linkCauses(p *timeline.Place, from, to model.NodeID) []cause {
	misrouted := c.misroutingCauses(from, to)
	ofSender, unclassified := c.senderErrorCauses(p, from, to)
	if stated := slices.Concat(misrouted, ofSender, c.receiverErrorCauses(from, to)); len(stated) > 0 {
		return stated
	}

	// A repeated error of no known class is the best evidence, and the traffic says what kind of fault it is.
	if n := len(unclassified); n >= c.in.patience.Rounds && c.followsAppend(p, unclassified[n-1]) {
		stated := c.in.sendErrorCause(unclassified[n-1], to)
		guessed := c.lossCauses(p, from, to)
		if guessed[0].name != causes.Partition && guessed[0].name != causes.OneWayPartition {
			stated.name, stated.nodes = guessed[0].name, guessed[0].nodes // some messages arrive, so the peer is reachable
		} else if c.in.passesOnlyVotes(unclassified[0], to) {
			stated.name, stated.nodes = causes.PacketLoss, guessed[0].nodes
			c.guessedCause = stated.name // the link may also have come back between the two
		}
		return append([]cause{stated}, guessed...)
	}

	var out []cause
	if isPersistedUnlogged(p) && len(c.StoppedAt(timeline.Heard)) == len(c.Places)-1 {
		out = append(out, cause{causes.AnswerNotSent, []model.NodeID{from},
			say.Format("node {}'s responses are among the persisted messages of a Ready, but no line shows that those are sent", say.ID(c, from)),
			c.in.quote(p.Reply, "created; no send is logged")})
		c.guessedCause = causes.AnswerNotSent
	}
	return append(out, c.lossCauses(p, from, to)...)
}

// passesOnlyVotes reports whether a node never receives an append, but still hears from a sender after its transport's error.
func (in *input) passesOnlyVotes(failure timeline.Proof, to model.NodeID) bool {
	l := in.timeline.Lane(to)
	return l != nil && l.Prints(timeline.In, model.MsgApp) == 0 && in.timeline.IsHeardAfter(failure, to)
}

// misroutingCauses returns the nodes that receive the messages of a link in place of its recipient.
func (c *stalledEntry) misroutingCauses(from, to model.NodeID) (out []cause) {
	for _, l := range c.in.timeline.Lanes {
		if q, ok := l.Stray(from, to); ok {
			out = append(out, cause{causes.WrongPeerAddress, []model.NodeID{from},
				say.Format("node {} receives messages from node {} that are addressed to node {}", say.ID(c, l.Node), say.ID(c, from), say.ID(c, to)),
				c.in.quote(q, "a message to node {} arrived at node {}", say.ID(c, to), say.ID(c, l.Node))})
		}
	}
	return out
}

// senderErrorCauses returns a cause for each class of error that the sender's transport logs, and the errors without a class.
func (c *stalledEntry) senderErrorCauses(p *timeline.Place, from, to model.NodeID) (out []cause, unclassified []timeline.Proof) {
	sender := c.in.timeline.Lane(from)
	if sender == nil {
		return nil, nil
	}

	// Errors during the startup or the shutdown are about peers that do not run.
	lo, hi := sender.Bounds()
	if from == c.Stall.Tenure.Leader {
		lo = max(c.Stall.Tenure.Begin, sender.StartupEnd(to, c.Stall.From))
		hi = c.Stall.To
	} else {
		lo = max(lo, sender.StartupEnd(to, hi))
	}
	if shutdown, ok := c.in.timeline.ShutdownBegins()[sender]; ok {
		hi = max(lo, min(hi, shutdown))
	}

	for _, q := range c.in.dropBriefRefusals(sender.Failures(to, lo, hi)) {
		name := errclass.Of(q.Event().Text).InTransport
		if name == causes.Partition && (c.in.losesAllAppends() || answer.PassesHeartbeats(c.place(p))) {
			name = causes.PacketLoss
		}

		// A partition needs both ends running, and a paused process times out too.
		if name == causes.Partition && c.in.timeline.Lane(to) != nil && !c.in.timeline.GoesOn(to, from, c.in.patience) {
			silent := c.in.sendErrorCause(q, to)
			silent.name, silent.nodes = causes.Unreachable, []model.NodeID{to}
			return []cause{silent}, nil
		}

		switch {
		case slices.ContainsFunc(out, func(o cause) bool { return o.name == name }) || c.isAfterStall(q):
		case name == "":
			unclassified = append(unclassified, q)
		default:
			q = c.in.preferRepeatedError(q, to, hi)
			out = append(out, cause{name, []model.NodeID{from, to}, describeSendError(c, q, to), c.in.cite(q, q.Event().Text)})
		}
	}
	return out, unclassified
}

// receiverErrors says what a node does that logs an error of one of these classes.
var receiverErrors = map[string]say.Phrase{
	causes.Undecodable:       "cannot decode incoming messages",
	causes.ClusterIDMismatch: "rejects incoming messages",
	causes.TLSFailure:        "rejects incoming connections",
}

// receiverErrorCauses returns the last error with which the recipient refuses a message, if that is of the link.
func (c *stalledEntry) receiverErrorCauses(from, to model.NodeID) []cause {
	receiver := c.in.timeline.Lane(to)
	if receiver == nil {
		return nil
	}

	q, ok := receiver.Last(model.StepFailed, c.laneEnd(receiver))
	if !ok || c.isAfterStall(q) {
		return nil
	}

	text := q.Event().Text
	name := errclass.Of(text).InTransport
	if receiverErrors[name] == "" {
		return nil
	}
	return []cause{{name, []model.NodeID{from, to},
		say.Format("node {} {}: {}", say.ID(c, to), say.Words(receiverErrors[name]), sayError(q)), c.in.cite(q, text)}}
}

// followsAppend reports whether q was logged after the stuck append was sent or received. Earlier errors may be from startup.
func (c *stalledEntry) followsAppend(p *timeline.Place, q timeline.Proof) bool {
	if q.Lane == c.Stall.Tenure.Lane {
		return q.I > c.Stall.From
	}
	return p.Receipt.OK() && q.I > p.Receipt.I
}

// isPersistedUnlogged reports whether a follower's lost response is one of the messages that
// raft-rs hands out separately, in a log that shows no hand-over at all.
func isPersistedUnlogged(p *timeline.Place) bool {
	isResponseLost := p.Stop == timeline.Heard && p.Reply.OK() && !p.Marks[p.Stop].Late
	if !isResponseLost || p.Lane.Shows(model.HandedOver) > 0 || p.Lane.IsRaftlog() {
		return false
	}
	ready, ok := p.Lane.Last(model.Ready, p.Reply.I)
	return ok && ready.Event().Persisted > 0 && ready.Event().Immediate == 0
}

// isAfterStall reports whether p's node already knew the entry to be committed when it logged p.
func (c *stalledEntry) isAfterStall(p timeline.Proof) bool {
	commit, ok := p.Lane.CommitAt(p.I)
	return ok && commit >= c.Stall.Index && !c.isOfOneVoter
}

// arrivesTooLate reports whether receipt k of pr is a message of the leader's term that arrived in a later term.
func (c *stalledEntry) arrivesTooLate(pr *timeline.Pairing, k int) bool {
	if pr.To == nil {
		return false
	}
	role, ok := pr.To.RoleAt(int(pr.Receives[k]))
	return ok && role.Term > c.Stall.Tenure.Term && c.isOfTenure(pr.To, int(pr.Receives[k]))
}

// isOfTenure reports whether the message at position i carries the leader's term.
func (c *stalledEntry) isOfTenure(l *timeline.Lane, i int) bool {
	term, ok := l.Proof(i).Term()
	return ok && term == c.Stall.Tenure.Term
}

// laneEnd returns the end of the part of l that is relevant to the stall.
func (c *stalledEntry) laneEnd(l *timeline.Lane) int {
	if l == c.Stall.Tenure.Lane {
		return c.Stall.To
	}
	_, hi := l.Bounds()
	return hi
}

// lossCauses distinguishes a partition from a slow or lossy link by the traffic between the two nodes while the entry is
// stuck.
func (c *stalledEntry) lossCauses(p *timeline.Place, from, to model.NodeID) []cause {
	who := []model.NodeID{from, to}
	ev := c.place(p).Evidence
	if p.OnWay {
		slow := cause{causes.SlowNetwork, who,
			say.Format("messages between nodes {} and {} arrive with high latency: {}", say.ID(c, from), say.ID(c, to),
				say.Part(p.Marks[p.Stop].Why)), ev}
		if c.arrivesInBurst(p) {
			return []cause{{causes.SenderBlocked, []model.NodeID{p.Node, c.Stall.Tenure.Leader},
				say.Format("messages that node {} sent over a long period arrive in one burst, which suggests a blocked queue", say.ID(c, p.Node)),
				ev}, slow}
		}
		return []cause{slow}
	}

	there, back := c.countTraffic(p, from, to), c.countTraffic(p, to, from)

	// Heartbeats have equal headers and may not pair, so the losses between them can look like one run.
	isUp := answer.PassesHeartbeats(c.place(p))
	isCut := there.isCut() && !isUp

	switch cuts := c.in.timeline.LossRuns(from, to); {
	case c.in.timeline.LosesOnlyEntries(from, to):
		return []cause{{causes.PacketLoss, who,
			say.Format("appends without entries from node {} reach node {}, and those with entries do not", say.ID(c, from), say.ID(c, to)), ev}}
	case cuts >= 3 && there.late == 0:
		return []cause{{causes.FlappingLink, who,
			say.Format("delivery from node {} to node {} is interrupted {} times and resumes in between", say.ID(c, from), say.ID(c, to),
				say.Count(cuts)),
			ev}}
	case c.hasSlowRoundTrips(p):
		return []cause{{causes.SlowNetwork, who,
			say.Format("messages between nodes {} and {} arrive with high latency; only the most recent ones are still missing",
				say.ID(c, from), say.ID(c, to)), ev}}
	case c.in.losesAllAppends():
		return []cause{{causes.PacketLoss, who,
			say.Format("votes elect one leader after another, but no append reaches node {}", say.ID(c, p.Node)), ev}}
	case isCut && (back.isCut() || back.passed == 0):
		return []cause{{causes.Partition, who,
			say.Format("delivery from node {} to node {} stops while the entry is pending ({} consecutive messages lost), "+
				"and nothing arrives in the other direction", say.ID(c, from), say.ID(c, to), say.Count(there.lost)), ev},
			{causes.OneWayPartition, who,
				say.Format("no message from node {} reaches node {}; the logs do not show whether the other direction works", say.ID(c, from),
					say.ID(c, to)),
				ev}}
	case isCut && back.passed > 0:
		return []cause{{causes.OneWayPartition, who,
			say.Format("delivery from node {} to node {} stops while the entry is pending ({} consecutive messages lost), "+
				"but {} messages arrive in the other direction", say.ID(c, from), say.ID(c, to), say.Count(there.lost), say.Count(back.passed)), ev}}
	case there.late > 0:
		slow := cause{causes.SlowNetwork, who,
			say.Format("{} messages from node {} to node {} arrive after the leader has lost leadership",
				say.Count(there.late), say.ID(c, from), say.ID(c, to)), ev}
		held := cause{causes.SenderBlocked, who,
			say.Format("or they were queued in node {}'s transport; these two logs cannot distinguish that from network delay", say.ID(c, from)), ev}
		if c.arrivesInBurstLater(from, to) {
			held.summary = say.Format("{} messages from node {} to node {} arrive in one burst after the leader has lost leadership, "+
				"which suggests a blocked queue", say.Count(there.late), say.ID(c, from), say.ID(c, to))
			return []cause{held, slow}
		}
		return []cause{slow, held}
	case there.passed > 0 && there.lost > 0:
		return []cause{{causes.PacketLoss, who,
			say.Format("of the messages from node {} to node {} while the entry is pending, {} are missing and {} arrive: {}",
				say.ID(c, from), say.ID(c, to), say.Count(there.lost), say.Count(there.passed), c.sayArrivals(there)), ev}}
	case there.passed > 0 && back.passed > 0 && back.lost > 0:
		// The delay in this direction comes from losses in the other.
		return []cause{{causes.PacketLoss, []model.NodeID{to, from},
			say.Format("of the messages from node {} to node {} while the entry is pending, {} are missing and {} arrive: {}",
				say.ID(c, to), say.ID(c, from), say.Count(back.lost), say.Count(back.passed), c.sayArrivals(back)), ev}}
	case isUp:
		return []cause{{causes.PacketLoss, who,
			say.Format("the message from node {} to node {} that the entry waits for is lost, while heartbeats arrive", say.ID(c, from),
				say.ID(c, to)),
			ev}}
	case back.passed > 0:
		return []cause{{causes.OneWayPartition, who,
			say.Format("no message from node {} reaches node {} while the entry is pending, but {} messages arrive in the other direction",
				say.ID(c, from), say.ID(c, to), say.Count(back.passed)), ev}}
	case back.lost > 0 || p.Stop == timeline.Received:
		return []cause{{causes.Partition, who,
			say.Format("no message is delivered between node {} and node {} while the entry is pending", say.ID(c, from), say.ID(c, to)), ev},
			{causes.OneWayPartition, who,
				say.Format("no message from node {} reaches node {}; the logs do not show whether the other direction works", say.ID(c, from),
					say.ID(c, to)),
				ev}}
	}
	return []cause{{causes.OneWayPartition, who,
		say.Format("no message from node {} reaches node {} while the entry is pending", say.ID(c, from), say.ID(c, to)), ev}}
}

// losesAllAppends reports whether several leaders were elected and no node ever received an append. Then the links work, for some messages.
func (in *input) losesAllAppends() bool {
	return len(in.timeline.Tenures()) >= in.patience.Rounds && !slices.ContainsFunc(in.timeline.Lanes, func(l *timeline.Lane) bool {
		votes := l.Prints(timeline.In, model.MsgVote) + l.Prints(timeline.In, model.MsgVoteResp)
		return l.Prints(timeline.In, model.MsgApp) > 0 || votes == 0
	})
}

// hasSlowRoundTrips reports whether most round trips between the leader and the voter exceeded the patience while the entry
// was pending, and only the latest messages are missing.
func (c *stalledEntry) hasSlowRoundTrips(p *timeline.Place) bool {
	return c.in.timeline.HasSlowTrips(c.Stall, p.Node, c.in.patience)
}

// arrivesInBurstLater reports whether the messages that arrived after the leader's term did so within a quarter of the time
// over which they were sent, each measured on its own node's clock. Latency alone would preserve their spacing.
func (c *stalledEntry) arrivesInBurstLater(from, to model.NodeID) bool {
	for _, mt := range []model.MessageType{model.MsgAppResp, model.MsgApp, model.MsgHeartbeatResp, model.MsgHeartbeat} {
		pr := c.in.timeline.Pair(timeline.Channel{From: from, To: to, Type: mt})
		var sent, came []model.Stamp
		grain := model.Stamp(0)
		for k, i := range pr.Sends {
			r := pr.ReceiveOf[k]
			if r < 0 || pr.Vague(k) || !c.isOfTenure(pr.From, int(i)) {
				continue
			}
			at := int(pr.Receives[r])
			reachesDeposedLeader := pr.To == c.Stall.Tenure.Lane && at >= c.Stall.Tenure.End
			if reachesDeposedLeader || pr.From == c.Stall.Tenure.Lane && c.arrivesTooLate(pr, int(r)) {
				sent, came = append(sent, pr.From.StampNear(int(i))), append(came, pr.To.StampNear(at))
				grain = max(grain, model.Stamp(pr.From.Grain(int(i))), model.Stamp(pr.To.Grain(at)))
			}
		}

		if n := len(sent); n >= timeline.DefaultPatience.Rounds && sent[0] != model.NoStamp && came[0] != model.NoStamp {
			return 4*(slices.Max(came)-slices.Min(came)+grain) <= slices.Max(sent)-slices.Min(sent)-grain
		}
	}
	return false
}

// arrivesInBurst reports whether the voter's responses that arrived around its acknowledgement were sent over at least half
// of the wait, but arrived within a quarter of it, each measured on its own node's clock.
func (c *stalledEntry) arrivesInBurst(p *timeline.Place) bool {
	lane := c.Stall.Tenure.Lane
	if p.MatchAt < 0 || lane == nil {
		return false
	}

	wait := lane.StampNear(p.MatchAt) - lane.StampNear(c.Stall.From)
	heard := lane.StampNear(p.MatchAt)
	for _, mt := range []model.MessageType{model.MsgAppResp, model.MsgHeartbeatResp} { // their routes may differ
		pr := c.in.timeline.Pair(timeline.Channel{From: p.Node, To: lane.Node, Type: mt})
		var first, last model.Stamp
		n := 0
		since, until := heard-wait/8, heard+wait/8
		for k, end := c.in.timeline.SendsArriving(pr.Channel, since, until); k < end; k++ {
			r := pr.ReceiveOf[k]
			if r < 0 || pr.Vague(k) {
				continue
			}
			if came := pr.To.StampNear(int(pr.Receives[r])); came < since || came > until {
				continue
			}
			sent := pr.From.StampNear(int(pr.Sends[k]))
			n++
			if n == 1 {
				first, last = sent, sent
			}
			first = min(first, sent)
			last = max(last, sent)
		}

		if n >= timeline.DefaultPatience.Rounds && wait > 8*model.Stamp(lane.Grain(p.MatchAt)) && 2*(last-first) >= wait {
			return true
		}
	}
	return false
}

// A flow counts the delivered and lost messages of a link while the entry was pending.
type flow struct {
	passed, lost int
	late         int // arrived after the leader lost leadership
	runs         int // of consecutive losses
	types        [len(linkTypes)]struct{ passed, lost int }
}

// linkTypes are the messages by which a link is judged.
var linkTypes = [...]model.MessageType{model.MsgApp, model.MsgAppResp,
	model.MsgSnap, model.MsgHeartbeat, model.MsgHeartbeatResp}

// isCut reports whether all losses are consecutive, as in a partition. Random or type-specific loss lets messages through in
// between.
func (f flow) isCut() bool { return f.runs == 1 && f.lost >= timeline.DefaultPatience.Rounds }

// sayArrivals counts the messages of each type that arrive.
func (c *stalledEntry) sayArrivals(f flow) say.Value {
	var counts []say.Value
	for k, mt := range linkTypes {
		if n := f.types[k]; n.passed+n.lost > 0 {
			counts = append(counts, say.Clause("{} {} of {}", c.in.sayType(mt), say.Count(n.passed), say.Count(n.passed+n.lost)))
		}
	}
	return say.Clause("{} arrive", say.List(counts))
}

// countTraffic counts the messages of a link during the stall, whose bounds are positions in the leader's lane.
func (c *stalledEntry) countTraffic(p *timeline.Place, from, to model.NodeID) (f flow) {
	leader := c.Stall.Tenure.Lane
	if leader == nil {
		return f
	}

	var pairs [len(linkTypes)]*timeline.Pairing
	for k, mt := range linkTypes {
		pairs[k] = c.in.timeline.Pair(timeline.Channel{From: from, To: to, Type: mt})
	}

	begin := c.Stall.From
	if p.Head.OK() {
		begin = min(begin, p.Head.I) // the unacknowledged append may be older than the entry
	}

	// lo and hi are positions in the sender's lane.
	isFromLeader := from == leader.Node
	lo := begin
	hi := c.Stall.To
	if !isFromLeader {
		lo, hi = c.findSendBounds(pairs[:], begin, c.Stall.To)
		if p.Receipt.OK() && slices.ContainsFunc(pairs[:], func(pr *timeline.Pairing) bool { return pr.Blurred }) {
			lo = max(lo, p.Receipt.I) // equal responses from before the stall bound nothing
		}
	}

	var sends []pairedSend
	for which, pr := range pairs {
		tally := &f.types[which]
		first, end := countBefore(pr.Sends, lo), countBefore(pr.Sends, max(lo, hi))
		showsLosses := c.in.proveUnreceived(pr, c.Begin(), end-first).OK()

		// If the last receipt precedes the stall, so does whichever receipt has the values of one of these messages.
		if isAllLost := !isFromLeader && countBefore(pr.Receives, begin) == len(pr.Receives); isAllLost {
			for k := first; k < end && showsLosses; k++ {
				sends = append(sends, pairedSend{pr.Sends[k], false})
			}
		} else {
			tally.passed = c.in.timeline.CountArrivals(pr.Channel, first, end)

			// The receipt of any other send may belong to another message with the same header.
			for k := range c.in.timeline.ClearSends(pr.Channel, first, end) {
				if hasArrived := pr.ReceiveOf[k] >= 0; hasArrived || showsLosses {
					sends = append(sends, pairedSend{pr.Sends[k], hasArrived})
				}
			}
		}
		if showsLosses {
			tally.lost = end - first - tally.passed
		}

		if isFromLeader {
			for _, r := range pr.ReceiveOf[first:end] {
				if r >= 0 && c.arrivesTooLate(pr, int(r)) {
					f.late++
				}
			}
		} else {
			unpaired, late := c.countLeaderReceipts(pr, begin)
			tally.passed += unpaired
			f.late += late
		}

		f.passed += tally.passed
		f.lost += tally.lost
	}

	f.runs = countLossRuns(sends)
	return f
}

// findSendBounds translates a period of the leader's lane into a follower's. A follower's message counts if it was sent after
// the last one to arrive before the period, and before the first one to arrive after it.
func (c *stalledEntry) findSendBounds(pairs []*timeline.Pairing, begin, end int) (lo, hi int) {
	lo = -1
	hi = math.MaxInt32
	for _, pr := range pairs {
		after, before := c.in.timeline.SendBounds(pr.Channel, begin, end)
		lo, hi = max(lo, after), min(hi, before)
	}
	return lo, hi
}

// countLeaderReceipts counts a follower's messages that arrive during the stall without a logged send, and its responses that
// arrive after the leadership has ended.
func (c *stalledEntry) countLeaderReceipts(pr *timeline.Pairing, begin int) (unpaired, late int) {
	for j := countBefore(pr.Receives, begin); j < len(pr.Receives) && int(pr.Receives[j]) < c.Stall.To; j++ {
		if pr.SendOf[j] < 0 {
			unpaired++
		}
	}

	if pr.Channel.Type == model.MsgAppResp {
		for _, i := range pr.Receives[countBefore(pr.Receives, c.Stall.Tenure.End):] {
			if c.isOfTenure(pr.To, int(i)) {
				late++
			}
		}
	}
	return unpaired, late
}

// countBefore returns how many of some sorted positions are below i.
func countBefore(positions []int32, i int) int {
	n, _ := slices.BinarySearch(positions, int32(i))
	return n
}

// A pairedSend is the position of a message whose fate is certain.
type pairedSend struct {
	at          int32
	isDelivered bool
}

// countLossRuns counts the runs of consecutive losses.
func countLossRuns(sends []pairedSend) (runs int) {
	slices.SortFunc(sends, func(a, b pairedSend) int { return cmp.Compare(a.at, b.at) })
	for i, m := range sends {
		if !m.isDelivered && (i == 0 || sends[i-1].isDelivered) {
			runs++
		}
	}
	return runs
}

// proveUnreceived decides whether it counts that the receiver of a channel logs none of count messages, which are sent from a line on.
func (in *input) proveUnreceived(pr *timeline.Pairing, due timeline.Proof, count int) timeline.AbsenceProof {
	var from, to int
	if pr.To != nil {
		from, to = pr.To.Bounds()
		if due.Lane == pr.From {
			from = max(from, in.timeline.CutAt(due, 0)[pr.To.Node]-1)
		}
	}
	return in.prove(expectIn(pr.To, from, to, due, timeline.ReceiptLine(pr.Channel.Type), count))
}
