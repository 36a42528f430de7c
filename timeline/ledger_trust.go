package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// A missing line is a missing message only if [Timeline.ProveAbsence] says so. This file finds what each stage expects, and where.

// Gates is a set of the stages from Sent to Heard.
type Gates uint8

// Has reports whether the set has a stage.
func (s Gates) Has(g Gate) bool { return s&(1<<(g-Sent)) != 0 }

// With returns the set with a stage added.
func (s Gates) With(g Gate) Gates { return s | 1<<(g-Sent) }

// stageLines are the lines that show each stage.
var stageLines = [NumGates]struct {
	d    Direction
	mt   model.MessageType
	verb string
}{
	Sent:     {Out, model.MsgApp, "sent"},
	Received: {In, model.MsgApp, "received"},
	Answered: {Out, model.MsgAppResp, "sent"},
	Heard:    {In, model.MsgAppResp, "received"},
}

// nameAt returns the program's name for the message of a stage.
func (v *linkView) nameAt(g Gate) string { return v.pat.Names.Of(stageLines[g].mt) }

// weighAbsence returns a stage at which no counted exchange has a line.
func (v *linkView) weighAbsence(g Gate) ledgerStage {
	if g == Received {
		if stage, ok := v.findOtherSignOfDelivery(); ok {
			return stage
		}
	}

	// Nothing is due at a stage of the voter until the one before is passed.
	switch {
	case v.laneAt(g) == nil && (g == Sent || g == Heard):
		return v.lacksLog(v.leader)
	case v.laneAt(g) == nil:
		return v.lacksLog(v.p.Node)
	case g == Received && v.l != nil && !v.p.Head.OK():
		return untrustedStage("", "it is unknown whether it was sent")
	case g == Answered && v.resumesAt(v.p.Receipt), g == Heard && v.resumesAt(v.p.Reply):
		return untrustedStage("", "node %s logged nothing for most of the wait, and responded after that", v.NodeName(v.p.Node))
	}

	x := [...]func(*linkView) awaited{Sent: (*linkView).awaitSend, Received: (*linkView).awaitReceipt,
		Answered: (*linkView).awaitResponse, Heard: (*linkView).awaitHearing}[g](v)
	stage := v.missedStage(x)

	// A restart may lose the first append, but not those that are sent after it.
	if sends := v.lines[Sent]; g == Received && stage.Absence.Doubt() == Interrupted && len(sends) > 1 {
		x.From, x.To = v.t.expectedReceiveRange(v.leader, v.p.Node, v.p.Head.I, int(sends[len(sends)-1]))
		stage = v.missedStage(x)
	}
	if stage.Absence.Doubt() == NoStatement {
		return v.lacksStatement(g)
	}
	if doubtful, isDoubtful := v.doubtFields(g); isDoubtful && (g != Answered || v.p.Receipt.OK()) {
		return doubtful
	}

	// An error that the voter's handler has returned shows that the link works in both directions.
	if reply := v.findErrorReply(); g == Heard && reply.OK() && v.p.Reply.OK() {
		return passedStage(reply, "an error arrived in place of its response")
	}

	endsUnexplained := g == Received && stage.Absence.Doubt() == Uncovered && !v.f.endsWithExit()
	if endsUnexplained && v.l != nil && v.isHeadOverdue() {
		v.p.Quiet = v.f.End()
	}
	return stage
}

// An awaited is a line that a stage lacks, with what to say of it.
type awaited struct {
	Expectation
	what   string      // names the line
	broken ledgerStage // if its absence is proven
	open   ledgerStage // if it is not due, or not yet overdue
}

// missedStage returns the stage that a missing line breaks, or why that proves nothing.
func (v *linkView) missedStage(x awaited) (stage ledgerStage) {
	x.Term, x.IsEarly = v.term, x.IsEarly || x.open.Note != ""
	proof := v.t.ProveAbsence(x.Expectation, v.pat)
	switch at := proof.Interruption(); {
	case proof.OK():
		stage = x.broken
	case proof.Doubt() == LacksLines:
		stage = v.lacksLines(x.Log, x.what)
	case at.OK():
		stage = untrustedStage("", "no line shows %s, but %s before that was overdue", x.what, at).
			asking(x.Log.Node, "read the exit or the uncaught error in the {log|logs} of {node}")
		stage.By = at.Proof
	case x.open.Note != "":
		stage = x.open
	case proof.Doubt() == Uncovered:
		stage = v.endsTooSoon(x.Log.Node, "no line shows %s, but node %s's log does not cover the wait", x.what, v.NodeName(x.Log.Node))
	default:
		stage = untrustedStage("", "no line shows %s", x.what)
	}

	stage.Absence = proof
	return stage
}

// isProven reports whether a line of the link's term is proven to be absent.
func (v *linkView) isProven(e Expectation) bool {
	return v.missedStage(awaited{Expectation: e}).Absence.OK()
}

// doubtFields reports whether there are lines at a stage that may be those of the entry, although their fields do not say so.
func (v *linkView) doubtFields(g Gate) (stage ledgerStage, isDoubtful bool) {
	n := v.p.Node
	if v.mayHideAccept && (g == Sent || g == Heard) {
		return untrustedStage("the field reject of each "+v.nameAt(Answered),
			"the logs do not show whether node %s accepts or rejects", v.NodeName(n)), true
	}

	unplaced, ambiguous := 0, 0
	for k := range v.counted {
		switch x := &v.counted[k]; {
		case g == Answered && x.answer.isAmbiguous, g == Heard && x.heard.isAmbiguous:
			ambiguous++
		case g == Answered && x.answer.outcome == fallsShort:
			unplaced++
		}
	}
	for k := range v.all {
		if v.isUnplaced(&v.all[k], g) {
			unplaced++
		}
	}

	// A few such lines among many exchanges belong to heartbeats or to earlier appends. So do the ambiguous responses, if no
	// response ever follows an append that is pending alone.
	before := len(v.lines[max(g-1, Sent)])
	if before-ambiguous < v.pat.Rounds {
		unplaced += ambiguous
	}

	switch {
	case unplaced == 0 || g > Sent && 2*unplaced < before:
		return stage, false
	case g == Received:
		return untrustedStage("the previous index of each received "+v.nameAt(Received),
			"node %s received appends, but its log does not show their index", v.NodeName(n)), true
	}
	return untrustedStage("the index of each "+v.nameAt(Answered), "node %s sends responses, which may be those to other appends",
		v.NodeName(n)), true
}

// isUnplaced reports whether an exchange without a send has a line at a stage during the stall, and no index to place it by.
func (v *linkView) isUnplaced(x *exchange, g Gate) bool {
	at := x.line(g)
	if x.sent != absent || at == absent || v.laneAt(g).rec(int(at)).has(model.HasIndex) {
		return false
	}

	switch g {
	case Received:
		return !x.isEmpty()
	case Answered:
		return x.request == nil && v.p.Receipt.OK() && int(at) > v.p.Receipt.I
	}
	return int(at) > v.s.From
}

// doubtUncounted withdraws what the ledger says of appends that are logged without their entries, if the voter responds to
// them. All appends are counted then, so they may all be heartbeats, and those that are missing may be the ones with the entry.
func (v *linkView) doubtUncounted() {
	stages := &v.ledger.Stages
	isUncounted := func(x exchange) bool { return x.sent != absent && x.request.isUncounted() }
	if !slices.ContainsFunc(v.counted, isUncounted) || slices.ContainsFunc(v.counted, func(x exchange) bool { return x.isFull() }) {
		return
	}
	acceptsEntry := func(x exchange) bool { return v.acceptsHead(&x, Answered) || v.acceptsHead(&x, Heard) }
	if slices.ContainsFunc(v.all, acceptsEntry) {
		return
	}

	if len(v.lines[Answered])+len(v.lines[Heard]) == 0 {
		if stages[Received].IsPassed && v.mayIgnoreHeartbeats() {
			stages[Sent] = untrustedStage("the number of entries of each "+v.nameAt(Sent),
				"the logs do not show the number of entries of the appends, and node %s did not respond to all earlier ones either",
				v.NodeName(v.p.Node))
		}
		return
	}

	for g := Sent; g <= Heard; g++ {
		isComplete := g > Sent && len(v.lines[g])+v.pat.Rounds > len(v.lines[g-1]) && len(v.lines[g-1]) >= v.pat.Rounds
		if stages[g].IsPassed && !isComplete && (g > Sent || len(v.lines[Heard]) > 0) {
			stages[g] = untrustedStage("the number of entries of each "+v.nameAt(Sent),
				"the logs do not show the number of entries of the appends that node %s responds to", v.NodeName(v.p.Node))
		}
	}
}

// doubtCatchUp withdraws what appends of earlier entries have passed, unless one of them is known to be stuck. The voter may have
// acknowledged them in a line that is missing, and then nothing shows that the leader sent it the entry.
func (v *linkView) doubtCatchUp() {
	stages := &v.ledger.Stages
	isOpen := func(s ledgerStage) bool { return !s.IsPassed && !s.IsTrusted }
	breaksEarlier := slices.ContainsFunc(stages[Sent:Heard], func(s ledgerStage) bool { return s.IsBroken() })
	if !v.p.Head.OK() || !isOpen(stages[Heard]) || breaksEarlier {
		return
	}
	if slices.ContainsFunc(v.counted, func(x exchange) bool { return x.sent != absent && v.mayReachAbove(&x, v.s.Index-1) }) {
		return
	}

	for g := Sent; g < Heard; g++ {
		stages[g] = stages[Heard]
	}
}

func (v *linkView) lacksLog(n model.NodeID) ledgerStage {
	if n == v.leader && v.l == nil && v.t.Lane(n) != nil {
		return v.endsTooSoon(n, "the leader's log does not show the entry")
	}

	stage := untrustedStage(fmt.Sprintf("node %s's log", v.NodeName(n)), "node %s's log was not provided", v.NodeName(n))
	if n == v.leader {
		stage.Note = "the leader's log was not provided"
	}
	return stage.asking(n, "add the {log|logs} of {node}")
}

// lacksStatement returns a stage whose messages its lane does not show, or not with their peer.
func (v *linkView) lacksStatement(g Gate) ledgerStage {
	l, line, name := v.laneAt(g), stageLines[g], v.nameAt(g)
	missing := fmt.Sprintf("lines of node %s that show %s %s", v.NodeName(l.Node), line.verb, name)
	if l.hidesPeer(line.d, line.mt) {
		return untrustedStage(missing, "node %s logs %s %s without its peer", v.NodeName(l.Node), line.verb, name).
			asking(l.Node, fmt.Sprintf("on {node}, log the sender and the recipient of each %s %s", line.verb, name))
	}

	note := "node %s's log shows no %s %s at all"
	if l.Prints(line.d, line.mt) > 0 {
		note = "node %s's log may not show each %s %s"
	}
	return untrustedStage(missing, note, v.NodeName(l.Node), line.verb, name).
		asking(l.Node, fmt.Sprintf("on {node}, log each %s %s", line.verb, name))
}

func (v *linkView) endsTooSoon(n model.NodeID, note string, args ...any) ledgerStage {
	return untrustedStage(fmt.Sprintf("more of node %s's log", v.NodeName(n)), note, args...).asking(n, "add more of the {log|logs} of {node}")
}

func (v *linkView) lacksLines(l *Lane, what string) ledgerStage {
	return untrustedStage(fmt.Sprintf("the lines missing from node %s's log", v.NodeName(l.Node)),
		"so many lines are known to be missing from node %s's log that %s may be among them", v.NodeName(l.Node), what).
		asking(l.Node, "add the lines that are missing from the {log|logs} of {node}, and turn off any sampling")
}

func (v *linkView) awaitSend() awaited {
	s := v.s
	x := awaited{what: "an append", Expectation: Expectation{Line: SendLine(model.MsgApp), Count: v.countExpectedAppends(v.hi),
		Due: Proof{v.l, s.From}, Log: v.l, From: s.From, To: v.hi}}

	switch {
	case !v.showsEntryCreation():
		lacks := fmt.Sprintf("the earlier part of node %s's log", v.NodeName(v.leader))
		x.open = untrustedStage(lacks, "the leader's log begins after the entry was appended").
			asking(v.leader, "add the earlier part of the log of {node}")
	case v.until > v.hi && (!v.isDeposedAfter(s.From) || v.mayHaveSteppedDown()):
		x.open = untrustedStage("", "node %s lost its leadership before the append was due", v.NodeName(v.leader))
	}

	by := x.Due
	if r, ok := v.l.Last(model.Ready, v.hi); ok && r.I > s.From && v.l.Prints(Out, model.MsgApp) == 0 {
		by = r // a Ready row states its number of messages
	}

	// Entry 1 also stands for an unknown end of the voter's log.
	x.broken = brokenStage(by, "the leader sends node %s no entries", v.NodeName(v.p.Node))
	if next := max(v.match.Index+1, s.Index); next > 1 {
		x.broken = brokenStage(by, "the leader sends node %s no append that covers entry %d", v.NodeName(v.p.Node), next)
	}
	return x
}

// mayHaveSteppedDown reports whether the leader would not log that it steps down, and takes no proposal after its heartbeats end.
func (v *linkView) mayHaveSteppedDown() bool {
	l := v.l
	if l.Count(model.Sent, v.s.From, v.hi) > 0 || l.Shows(model.RoleChanged)+l.Shows(model.State) > 0 {
		return false
	}

	sent, _ := l.Last(model.Sent, v.s.From)
	proposal, _ := neighbours([][]int32{l.byKind[model.Proposing], l.byKind[model.Proposed]}, v.hi-1, v.s.From, v.hi)
	return l.elapsed(sent.I, proposal+1) <= l.HeartbeatInterval()
}

// countExpectedAppends counts the appends that the leader should have logged between the start of the stall and position end:
// as many as another voter got, or one per heartbeat response.
func (v *linkView) countExpectedAppends(end int) int {
	most := 1
	for _, c := range v.l.sends.channels {
		if c.Type == model.MsgApp && c.To != v.p.Node {
			most = max(most, len(positionsIn(v.l.Sends(c), v.s.From, end)))
		}
	}
	return max(most, len(positionsIn(v.l.Receives(Channel{v.p.Node, v.leader, model.MsgHeartbeatResp}), v.s.From, end)))
}

// mayIgnoreHeartbeats reports whether the voter responded to some appends before the stall, and left a large share unanswered. A program
// may respond only to those with entries.
func (v *linkView) mayIgnoreHeartbeats() bool {
	if v.f == nil {
		return false
	}

	responses := v.f.Sends(v.back())
	if len(responses) == 0 {
		return false
	}

	receipts := positionsIn(v.f.Receives(v.there()), v.f.lo, int(responses[len(responses)-1]))
	ignored := len(receipts) - len(responses)
	return ignored >= v.pat.Rounds && 4*ignored >= len(receipts)
}

// showsEntryCreation reports whether the leader's log starts early enough to show the entry being appended.
func (v *linkView) showsEntryCreation() bool {
	s := v.s
	begin := v.l.Incarnations[v.l.incarnationAt(s.From)].Begin
	want := s.Index
	if v.match.By.OK() {
		want = min(want, v.match.Index+1)
	}

	if slices.ContainsFunc(stepsBetween(v.l.lasts, begin-1, s.From+1), func(st Step) bool { return st.Value < want }) {
		return true
	}

	// The stall's first rows may themselves create the entry.
	for i := s.From; want >= s.Index && i < v.hi && i < s.From+blockRows; i++ {
		e := v.l.Event(i)
		if e.Kind == model.Proposed && e.Index >= want || e.Kind == model.Ready && e.Entries > 0 {
			return true
		}
	}

	// Seeing the start of the tenure is enough, since a new leader probes every peer.
	return s.Proposals != nil || s.Tenure.showsElection()
}

// findOtherSignOfDelivery looks for lines other than a receipt that show whether the append arrived: the voter's log has grown,
// another node got it, or the leader's transport reports an error with no later sign of life from the voter.
func (v *linkView) findOtherSignOfDelivery() (stage ledgerStage, ok bool) {
	p := &v.p
	if by := v.findLogGrowth(); by.OK() {
		return passedStage(by, "node %s's log grew to cover it", v.NodeName(p.Node)), true
	}
	if !p.Head.OK() {
		return stage, false
	}

	if k := slices.IndexFunc(p.Strays, func(s Proof) bool { return s.Event().From == v.leader }); k >= 0 {
		return brokenStage(p.Strays[k], "node %s received a message addressed to node %s", v.NodeName(p.Strays[k].Lane.Node),
			v.NodeName(p.Node)), true
	}

	k := slices.IndexFunc(p.Failures, func(f Proof) bool { return f.I > p.Head.I && v.showsLoss(f) })
	if k < 0 {
		return stage, false
	}
	for _, mt := range [...]model.MessageType{model.MsgAppResp, model.MsgHeartbeatResp} {
		if len(positionsIn(v.l.Receives(Channel{p.Node, v.leader, mt}), p.Failures[len(p.Failures)-1].I, v.hi)) > 0 {
			return stage, false
		}
	}

	failure := p.Failures[k]
	p.Refused = v.l.endsRefused(positionsIn(v.l.failures[p.Node], p.Head.I, v.hi))
	if p.Refused && v.f != nil {
		p.Refused = !v.t.outlivesPeers(v.f, p.Node, v.pat) && !v.runsMeanwhile() && !v.t.reachesLaterTerm(failure, p.Node)
	}
	return brokenStage(failure, "the transport reports: %s", failure.Event().Text), true
}

// showsLoss reports whether an error of the leader's transport shows that a request did not arrive. A call also times out
// if it is not answered, or if its response is lost.
func (v *linkView) showsLoss(failure Proof) bool {
	text := failure.Event().Text
	return !v.pat.MayUseCalls || errclass.Trouble(text) != model.TimedOut || strings.Contains(text, "dial")
}

// findLogGrowth returns a row that shows the voter's log grown past the head within the leader's term.
func (v *linkView) findLogGrowth() Proof {
	if v.f == nil {
		return Proof{}
	}
	k := slices.IndexFunc(v.f.roles, func(r RoleStep) bool { return r.Term == v.term })
	if k < 0 {
		return Proof{}
	}

	begin := int(v.f.roles[k].At)
	if before, _ := v.f.LastAt(begin); before >= v.p.HeadLast {
		return Proof{}
	}
	for _, s := range stepsBetween(v.f.lasts, begin-1, v.f.hi) {
		role, _ := v.f.RoleAt(int(s.At) + 1)
		isResponse := v.f.rec(int(s.At)).isMessage() // the exchanges have those, with their outcomes
		if s.Value >= v.p.HeadLast && !isResponse && role.Term == v.term && role.Role != model.Leader {
			return Proof{v.f, int(s.At)}
		}
	}
	return Proof{}
}

func (v *linkView) awaitReceipt() awaited {
	n := v.p.Node
	x := awaited{what: "its arrival",
		Expectation: Expectation{Line: ReceiptLine(model.MsgApp), Due: cmp.Or(v.p.Head, v.s.Receipt), Log: v.f}}
	if why := v.explainShortLog(); why != "" {
		x.open = v.endsTooSoon(n, "%s", why)
		return x
	}

	// Undelivered heartbeats that follow the head count as missing receipts too.
	x.Count = len(v.lines[Sent])
	beats := v.t.Pair(Channel{v.leader, n, model.MsgHeartbeat})
	k, _ := slices.BinarySearch(beats.Sends, int32(v.p.Head.I))
	for ; k < len(beats.Sends) && int(beats.Sends[k]) < v.hi && beats.ReceiveOf[k] < 0; k++ {
		x.Count++
	}
	x.From, x.To = v.t.expectedReceiveRange(v.leader, n, v.p.Head.I, v.p.Head.I)

	by := v.f.End()
	if at := v.lastHeard(); at >= 0 {
		by.I = at
	}
	x.broken = brokenStage(by, "node %s's log continues without showing the append", v.NodeName(n))
	return x
}

// lastHeard returns the position of the voter's last message from the leader in its term, or -1.
func (v *linkView) lastHeard() int {
	at := -1
	for _, mt := range [...]model.MessageType{model.MsgApp, model.MsgHeartbeat, model.MsgSnap} {
		if positions := v.messagesOfTerm(v.f, In, Channel{v.leader, v.p.Node, mt}); len(positions) > 0 {
			at = max(at, int(positions[len(positions)-1]))
		}
	}
	return at
}

// explainShortLog says why the voter's log may not span the time at which the head would have arrived. It is empty if it does.
func (v *linkView) explainShortLog() string {
	n := v.p.Node
	switch {
	case v.l == nil:
		return fmt.Sprintf("node %s's log was not provided", v.NodeName(v.leader))
	case !v.isHeadOverdue():
		return "the leader's log ends too soon after the append"
	case !v.beginsBeforeHead():
		return fmt.Sprintf("node %s's log may begin after the append", v.NodeName(n))
	case v.f.IsOfCalls() && v.f.End().Time() < v.p.Head.Time():
		return fmt.Sprintf("node %s's trace ends before the append", v.NodeName(n))
	}

	from := v.lastHeard()
	if from < 0 {
		from = v.findVote()
	}

	run := v.f.Incarnations[v.f.incarnationAt(max(from, v.f.lo))]
	role, _ := v.f.RoleAt(run.End)
	bothOutlastTerm := role.Term > v.term && v.l.Term() > v.term
	if v.pat.Complete || v.pat.Whole || bothOutlastTerm || v.countDelivered(v.p.Head.I, v.f.lo) >= v.pat.Rounds {
		return ""
	}

	switch {
	case from < 0:
		return fmt.Sprintf("node %s's log shows no message from the leader in term %d", v.NodeName(n), v.term)
	case !v.isOverdue(v.f, from, v.f.hi) && !v.goesOn(v.f, from) || v.f.endedIdle(from):
		return fmt.Sprintf("node %s's log ends too soon after its last message from the leader", v.NodeName(n))
	}
	return ""
}

// countDelivered counts the leader's appends and heartbeats that were sent after one position and received after another.
func (v *linkView) countDelivered(sentAfter, receivedAfter int) (n int) {
	// If the voter's log ends early in the wait, a receipt may be that of an earlier, equal message whose send is not logged.
	mayPairEarlier := v.l != nil && v.t.missingShare(v.l) > 0 &&
		v.t.CutAt(Proof{v.l, sentAfter}, v.l.elapsed(sentAfter, v.l.hi)/2)[v.p.Node] == v.f.hi

	for _, mt := range [...]model.MessageType{model.MsgHeartbeat, model.MsgApp} {
		p := v.t.Pair(Channel{v.leader, v.p.Node, mt})
		for k := len(p.Sends) - 1; k >= 0 && int(p.Sends[k]) > sentAfter; k-- {
			mayBeEarlier := mayPairEarlier && p.Vague(k)
			if j := p.ReceiveOf[k]; j >= 0 && int(p.Receives[j]) > receivedAfter && !mayBeEarlier {
				n++
			}
		}
	}
	return n
}

// findVote returns the position at which the voter voted for the leader or entered its term, or -1.
func (v *linkView) findVote() int {
	for _, i := range v.ofTerm(v.f, v.f.Sends(Channel{v.p.Node, v.leader, model.MsgVoteResp})) {
		if !v.f.rec(int(i)).isReject() {
			return int(i)
		}
	}

	for k, r := range v.f.roles {
		if r.Term >= v.term && (k > 0 || r.Term > v.term) {
			return int(r.At)
		}
	}
	return -1
}

// beginsBeforeHead reports whether the voter's log starts before the head was sent: it shows an earlier append, term or
// heartbeat, its own start, or its vote.
func (v *linkView) beginsBeforeHead() bool {
	f := v.f
	hasEarlierTerm := len(f.roles) > 0 && f.roles[0].Term > 0 && f.roles[0].Term < v.term
	hasVoted := slices.ContainsFunc(f.Sends(Channel{v.p.Node, v.leader, model.MsgVoteResp}), func(i int32) bool {
		return f.rec(int(i)).hasTerm(v.term)
	})
	if hasEarlierTerm || hasVoted || f.kinds[model.Booted] > 0 {
		return true
	}

	// A window of a trace begins with the voter's last index, and has every receipt of the appends that the leader repeats.
	if last, ok := f.LastAt(f.hi); ok && last < v.p.HeadLast && f.Tracer() == "calltrace" && len(v.lines[Sent]) >= v.pat.Rounds {
		return true
	}

	isEarlier := func(i int32) bool {
		r := f.rec(int(i))
		if f.IsOfCalls() && lastIndexCarried(r) == 0 { // a heartbeat, which hashicorp/raft answers even while its loop is blocked
			return false
		}
		sent := v.sendOf(i)
		return r.has(model.HasIndex) && lastIndexCarried(r) < v.p.HeadLast || sent != absent && int(sent) < v.p.Head.I
	}
	if slices.ContainsFunc(v.messagesOfTerm(f, In, v.there()), isEarlier) {
		return true
	}

	// If more heartbeats arrived than were sent after the head, some predate it.
	c := Channel{v.leader, v.p.Node, model.MsgHeartbeat}
	return len(v.messagesOfTerm(f, In, c)) > len(positionsIn(v.l.Sends(c), v.p.Head.I, v.l.hi))
}

func (v *linkView) awaitResponse() awaited {
	n, receipt := v.p.Node, v.p.Receipt
	x := awaited{what: "a response", Expectation: Expectation{Line: SendLine(model.MsgAppResp), Log: v.f}}
	if !receipt.OK() {
		x.open = untrustedStage("", "it is unknown whether node %s received it", v.NodeName(n))
		return x
	}

	x.Due, x.From, x.To, x.Count = receipt, receipt.I, v.f.hi, len(v.lines[Received])
	hasWholeLog := v.pat.Complete || v.pat.Whole && v.l != nil && v.isHeadOverdue()
	isOverdue := v.isOverdue(v.f, receipt.I, v.f.hi) || v.goesOn(v.f, receipt.I) || hasWholeLog

	switch isStale := v.isStaleAppend(receipt.I); {
	case !isOverdue:
		x.open = v.endsTooSoon(n, "node %s's log ends too soon after it received the append", v.NodeName(n))
	case v.s.Until > 0 && (isStale || !v.staysInTerm(receipt.I)):
		x.open = untrustedStage("", "node %s left term %d before its response was due", v.NodeName(n), v.term)
	case isStale && len(keep(v.all, func(x *exchange) bool { return int(x.sent) > v.s.From && x.outcome() == rejected })) >= v.pat.Rounds:
		x.open = untrustedStage("", "node %s rejected the appends until it left term %d", v.NodeName(n), v.term)
	case isStale && v.rejectsInLaterTerm(receipt.I):
		x.open = untrustedStage("", "node %s is in a later term, and rejects the appends of term %d", v.NodeName(n), v.term)
	case isStale:
		x.broken = brokenStage(receipt, "node %s is in a later term and does not respond to an append of term %d", v.NodeName(n), v.term)
	default:
		x.broken = brokenStage(receipt, "node %s received it and kept running, but sent no response", v.NodeName(n))
	}
	return x
}

// rejectsInLaterTerm reports whether the voter's next response after position i is a rejection with a later term than the leader's.
func (v *linkView) rejectsInLaterTerm(i int) bool {
	responses := positionsIn(v.f.Sends(v.back()), i, v.f.hi)
	if len(responses) == 0 {
		return false
	}
	r := v.f.rec(int(responses[0]))
	return r.isReject() && r.has(model.HasTerm) && r.term() > v.term
}

// staysInTerm reports whether the voter stays in the leader's term after position i for long enough to respond: a quarter of an
// election timeout is at least a heartbeat interval.
func (v *linkView) staysInTerm(i int) bool {
	end := v.f.hi
	if k := slices.IndexFunc(v.f.roles, func(r RoleStep) bool { return r.Term > v.term }); k >= 0 {
		end = int(v.f.roles[k].At) + 1
	}
	return 4*v.f.elapsed(i, end) > v.t.EstimateElectionTimeout(v.l)
}

// findErrorReply returns the last of the errors that the leader keeps getting in place of the voter's responses.
func (v *linkView) findErrorReply() (last Proof) {
	count := 0
	for _, f := range v.p.Failures {
		if f.I < v.p.Head.I {
			continue
		}
		if text := f.Event().Text; errclass.IsErrorReply(text) || errclass.MayBeOfHandler(text) {
			last, count = f, count+1
		}
	}
	if count < v.pat.Rounds || last != v.p.Failures[len(v.p.Failures)-1] {
		return Proof{}
	}
	return last
}

func (v *linkView) awaitHearing() awaited {
	x := awaited{what: "the response", broken: brokenStage(Proof{}, "no response to it from node %s arrived", v.NodeName(v.p.Node)),
		Expectation: Expectation{Line: ReceiptLine(model.MsgAppResp), Count: max(len(v.lines[Answered]), len(v.lines[Sent])),
			Due: cmp.Or(v.p.Head, Proof{v.l, v.s.From}), Log: v.l, From: v.s.From, To: v.hi}}

	switch {
	case !v.isHeadOverdue():
		x.open = v.endsTooSoon(v.leader, "the leader's log ends too soon after the append")
	case v.ledger.Stages[Answered].IsPassed && !v.leaderLogCoversResponse():
		x.open = v.endsTooSoon(v.leader, "node %s's log may end before the response could arrive", v.NodeName(v.leader))
	}
	return x
}

// resumesAt reports whether a line of the voter closely follows a gap in its log of half the wait, and its responses arrive
// after the tenure. A process that was paused answers too late, and no message is lost.
func (v *linkView) resumesAt(line Proof) bool {
	if !line.OK() || v.l == nil || len(positionsIn(v.l.Receives(v.back()), v.hi, v.l.hi)) == 0 {
		return false
	}

	// A gap that the leader's log has too is a step of the clocks, or a pause of the whole machine.
	half := v.l.elapsed(v.s.From, v.hi) / 2
	if v.l.longestGap(v.s.From, v.hi) > half {
		return false
	}

	resumed, _ := v.f.PlaceAt(line.Time() - model.Stamp(half))
	return v.f.logsHeartbeats(v.pat) && v.f.longestGap(max(v.f.lo, resumed-1), line.I+1) > max(half, slowFactor*v.l.HeartbeatInterval())
}

// leaderLogCoversResponse reports whether the leader's log lasts long enough to show the voter's first response. It does if a later
// message from the voter arrived, if the voter kept receiving the leader's logged messages for the patience, or if the
// response promptly followed an append sent at least that long ago.
func (v *linkView) leaderLogCoversResponse() bool {
	first := int(v.lines[Answered][0])
	if v.pat.Complete || v.pat.Whole || v.t.lastDeliveredSend(v.f, v.leader) > first {
		return true
	}
	if v.f.Rounds(first, v.f.hi) >= v.pat.Rounds && v.countDelivered(v.lo, first) >= v.pat.Rounds {
		return true
	}
	if !v.p.Receipt.OK() || v.isOverdue(v.f, v.p.Receipt.I, first) {
		return false
	}

	p := v.t.Pair(Channel{v.leader, v.p.Node, v.f.rec(v.p.Receipt.I).mtype})
	j, _ := slices.BinarySearch(p.Receives, int32(v.p.Receipt.I))
	k := int(p.SendOf[j])
	if k >= 0 && p.Vague(k) {
		// The send is one of several identical ones. Assume the latest that leaves a send for each later receipt.
		k = max(0, len(p.Sends)-(len(p.Receives)-j))
	}
	return k >= 0 && (v.until > v.hi || v.isOverdue(v.l, int(p.Sends[k]), v.hi) || v.goesOn(v.l, int(p.Sends[k])))
}
