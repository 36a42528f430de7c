package timeline

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// Whether the voter was running while the entry waited. A later stop, such as a teardown or Ctrl-C, explains nothing.

// findStop looks for evidence that the voter's process had ended by its first unanswered append.
func (v *linkView) findStop() {
	p := &v.p
	if by, why := v.t.DownProof(p.Node, v.pat); by.OK() && !v.runsMeanwhile() && !v.followsLaterLeader() {
		p.Down, p.DownWhy = by, why
	} else if exit := v.findEarlierExit(); exit.OK() {
		p.Down, p.DownWhy = exit, "its log ends with a "+v.f.rec(exit.I).kind.String()
	} else if start := v.findRestart(); start.OK() {
		p.Down, p.DownWhy = start, "its log breaks off, and resumes with a start"
	}
	v.ledger.Stopped = p.Down
	if !p.Down.OK() {
		v.ledger.Silent = v.findPause()
	}
}

// findPause returns the voter's last line before its process paused, if that covers most of the wait of an entry that has ended. Its
// last responses may leave only as it resumes. A voter that ends with an unanswered request may be blocked in its handler instead.
func (v *linkView) findPause() Proof {
	if v.l == nil || v.f == nil {
		return Proof{}
	}
	gap, isPaused := v.t.Pause(v.f, v.pat)
	if !isPaused || 2*gap.Silence < v.l.elapsed(v.s.From, v.hi) {
		return Proof{}
	}

	request, _ := neighbours([][]int32{v.f.Receives(v.there())}, gap.Last, v.f.lo, v.f.hi)
	before, after := v.findDeliveriesAround(gap.Last + 1)
	coversWait := before >= v.lo && !v.isOverdue(v.l, v.s.From, before) && after > v.s.From
	resumesReceiving := after < v.l.hi // a voter that is cut off is also silent, until it campaigns
	if !coversWait || !resumesReceiving || v.f.Count(model.Sent, request, gap.Last+1) == 0 {
		return Proof{}
	}

	// A voter that gets no messages has nothing to log. A paused one resumes with those that have queued up.
	if len(positionsIn(v.l.failures[v.p.Node], max(before, v.s.From), after)) > 0 {
		return Proof{}
	}
	return Proof{v.f, gap.Last}
}

// followsLaterLeader reports whether the voter hears from the leader of a later term, so that its log ends after the stall.
func (v *linkView) followsLaterLeader() bool {
	return v.f != nil && v.f.Term() > v.term && v.f.hearsTerm(v.term+1, v.f.lo-1, v.f.hi)
}

// findEarlierExit returns the exit with which the voter's log ends before the leader's term, if it was connected until then.
func (v *linkView) findEarlierExit() Proof {
	if v.f == nil || v.f.Term() == 0 || v.f.Term() >= v.term || v.t.outlivesPeers(v.f, v.p.Node, v.pat) || v.t.IsInFinalShutdown(v.f) {
		return Proof{}
	}
	exit, _ := v.f.Exit()
	return exit
}

// findRestart returns the start with which the voter's log resumes, if it broke off just as the voter stopped responding and
// has no line for most of the wait.
func (v *linkView) findRestart() Proof {
	if v.l == nil || v.f == nil || len(v.f.Incarnations) == 1 || v.match.At >= 0 && !v.isOverdue(v.l, v.s.From, v.match.At) {
		return Proof{}
	}

	for _, run := range v.f.Incarnations[1:] {
		pause := v.f.elapsed(run.Begin-1, run.Begin+1)
		if run.Opened == "file" || 2*pause < v.l.elapsed(v.s.From, v.hi) || pause == 0 {
			continue
		}

		// The last message to arrive before the break was sent before the entry was overdue, and the first after it later.
		before, after := v.findDeliveriesAround(run.Begin)
		heard, _ := neighbours([][]int32{v.f.byKind[model.Received]}, run.Begin-1, v.f.lo, v.f.hi)
		wasConnected := before >= v.lo && v.f.Elections(heard, run.Begin) == 0
		if wasConnected && !v.isOverdue(v.l, v.s.From, before) && after > v.s.From {
			return Proof{v.f, run.Begin}
		}
	}
	return Proof{}
}

// findDeliveriesAround returns the leader's last send that the voter receives before a position, and its first that the voter
// receives from there on. They default to just outside the leader's lane.
func (v *linkView) findDeliveriesAround(i int) (before, after int) {
	before, after = v.l.lo-1, v.l.hi
	for _, mt := range [...]model.MessageType{model.MsgApp, model.MsgHeartbeat} {
		p := v.t.Pair(Channel{v.leader, v.p.Node, mt})
		for j, k := range p.SendOf {
			switch {
			case k < 0:
			case int(p.Receives[j]) < i:
				before = max(before, int(p.Sends[k]))
			case !p.Vague(int(k)):
				after = min(after, int(p.Sends[k]))
			}
		}
	}
	return before, after
}

// runsMeanwhile reports whether the voter was still running when the entry had waited for the patience: its log continues
// that long after it has the entry, or a message between it and the leader was delivered that late.
func (v *linkView) runsMeanwhile() bool {
	if seen := slices.Concat(v.lines[Received], v.lines[Answered]); len(seen) > 0 && v.isOverdue(v.f, int(slices.Min(seen)), v.f.hi) {
		return true
	}
	if v.l == nil {
		return false
	}

	for c, positions := range v.l.receives.all() {
		late := positionsIn(positions, v.s.From, v.hi)
		if c.From == v.p.Node && len(late) > 0 && v.isOverdue(v.l, v.s.From, int(late[len(late)-1])) {
			return true
		}
	}

	return v.f != nil && slices.ContainsFunc(v.l.sends.channels, func(c Channel) bool {
		return c.To == v.p.Node && isAppendOrHeartbeat(c.Type) && v.receivesLateSend(v.t.Pair(c))
	})
}

// receivesLateSend reports whether the voter received a message of p that was sent after the entry had waited for the patience.
func (v *linkView) receivesLateSend(p *Pairing) bool {
	isLate := func(send int32) bool { return int(send) > v.s.From && v.isOverdue(v.l, v.s.From, int(send)) }

	// If all sends are logged, the nth receive belongs to the nth send or a later one. The margin allows for a few lost lines.
	if n := min(len(p.Receives), len(p.Sends)) - 2*v.pat.Rounds; n > 0 {
		logsAllSends := v.l.BeginsWithBoot() && v.t.missingShare(v.l) == 0 && !slices.Contains(p.Twice, true) && !slices.Contains(p.SendOf, -1)
		if logsAllSends && isLate(p.Sends[n-1]) {
			return true
		}
	}

	for k := len(p.Sends) - 1; k >= 0 && int(p.Sends[k]) > v.s.From; k-- {
		if p.isDelivered(k) {
			return isLate(p.Sends[k])
		}
	}
	return false
}

// findSilence records that a voter may have stopped without a line that proves it.
func (v *linkView) findSilence() {
	p, stages := &v.p, &v.ledger.Stages
	if p.Down.OK() || stages[Heard].IsPassed && v.f == nil || v.f != nil && v.f.GoesOn || v.runsMeanwhile() {
		return
	}

	if n := len(p.Failures); n > 0 && errclass.IsErrorReply(p.Failures[n-1].Event().Text) {
		return
	}

	// A process that lives to hear the next leader did not end during the stall.
	if v.followsLaterLeader() && len(v.f.Incarnations) == 1 {
		return
	}

	isUnheard := v.f == nil || !v.t.outlivesPeers(v.f, p.Node, v.pat)
	p.IsUnheard = isUnheard && !stages[Heard].IsPassed
	if !isUnheard || v.l == nil || v.f == nil || v.f.endsWithExit() {
		return
	}

	heard := v.l.lastReceiptFrom(p.Node)
	hasLaterLeader := v.f.Term() > v.term // under which it may have gone on
	if cmp.Or(v.f.whole, v.f).logsHeartbeats(v.pat) && !hasLaterLeader && v.isSilentSince(heard) {
		v.ledger.Silent = v.f.End()
	}

	// A voter that used to log heartbeats would have logged more of them within an election timeout, or a campaign.
	endsEarly := heard >= v.lo && len(v.f.rounds[heardRound]) >= v.pat.Rounds && v.l.Overdue(v.pat, heard, v.l.hi-1)
	if !p.IsUnheard || !endsEarly && !v.ledger.Silent.OK() {
		return
	}

	// Some transports send nothing to a peer whose connection has closed. Only a leader that still addresses it shows H1.
	if stages[Sent].IsBroken() && !p.Head.OK() && !v.l.sendsToSince(p.Node, v.s.From) {
		stages[Sent] = v.endsTooSoon(p.Node, "the leader sends node %s nothing after that node's log ends", v.NodeName(p.Node))
	}

	// The leader's transport reports the same errors for a process that has ended.
	if by := stages[Received].By; stages[Received].IsBroken() && by.Lane == v.l && by.Event().Kind == model.SendFailed && !p.Refused {
		stages[Received] = v.endsTooSoon(p.Node, "node %s's log ends as the leader's sends to it begin to fail", v.NodeName(p.Node))
	}
	if !stages[Sent].IsBroken() && !stages[Received].IsBroken() {
		p.EndsEarly, p.Quiet = true, v.f.End()
	}
}

// logsHeartbeats reports whether the lane shows the heartbeats that its node receives.
func (l *Lane) logsHeartbeats(p Patience) bool {
	return len(l.rounds[heardRound]) > 0 && (!p.HasHeartbeatType || l.Prints(In, model.MsgHeartbeat) > 0)
}

// silentTimeouts is for how many election timeouts the leader's log must outlast a silent voter's. A randomised timeout is up to
// twice the shortest. The third allows for a busy machine, and is only needed for timeouts below minOverdue.
const silentTimeouts = 3

// isSilentSince reports whether the voter's log ends with its last message to the leader, which is at position heard, and the
// leader's goes on for so long that a running voter would have logged a campaign.
func (v *linkView) isSilentSince(heard int) bool {
	timeout := v.t.EstimateElectionTimeout(v.l)
	wait := max((silentTimeouts-1)*timeout, silentTimeouts*min(timeout, minOverdue))
	if heard < 0 || timeout == 0 || !v.l.Outlasts(heard, wait) || v.lacksLastSends() {
		return false
	}

	// If no node can send, only a change of role would show a campaign.
	isAsked := v.l.sendsToSince(v.p.Node, heard) || len(v.p.Failures) > 0
	showsCampaign := func(l *Lane) bool {
		return slices.ContainsFunc(l.roles, func(r RoleStep) bool {
			return !l.rec(int(r.At)).isMessage() && (r.Role == model.Candidate || r.Role == model.PreCandidate)
		})
	}
	if !isAsked && (v.f.Shows(model.RoleChanged)+v.f.Shows(model.State) == 0 ||
		v.pat.MayUseCalls && !slices.ContainsFunc(v.t.Lanes, showsCampaign)) {
		return false
	}

	// A voter that blocks in its handler ends with the request.
	request := -1
	for c, positions := range v.f.receives.all() {
		if _, isRequest := responseTo[c.Type]; isRequest && len(positions) > 0 {
			request = max(request, int(positions[len(positions)-1]))
		}
	}
	leavesNoReceipt := v.f.Count(model.Sent, request, v.f.hi) > 0 && len(v.lines[Answered]) >= len(v.lines[Received])

	// One whose responses were lost for a while before its log ends had another fault first.
	undelivered := 0
	delivered := v.t.lastDeliveredSend(v.f, v.leader)
	for c, positions := range v.f.sends.all() {
		if c.To == v.leader {
			undelivered += len(positionsIn(positions, delivered+1, v.f.hi))
		}
	}
	return leavesNoReceipt && undelivered < v.pat.Rounds
}

// lacksLastSends reports whether the voter's log lacks the last messages that the leader received from it, so that it was cut.
func (v *linkView) lacksLastSends() bool {
	missing := 0
	for _, c := range v.l.receives.channels {
		if c.From != v.p.Node {
			continue
		}

		sendOf := v.t.Pair(c).SendOf
		for k := len(sendOf) - 1; k >= 0 && sendOf[k] < 0; k-- {
			missing++
		}
	}
	return missing >= v.pat.Rounds // a killed process may not have written its last lines
}

// EstimateElectionTimeout returns the usual time from a node's last contact, start or campaign to its next campaign. If the logs
// have no such interval, it goes by the heartbeats of a leader. It is 0 if the logs would not show a campaign.
func (t *Timeline) EstimateElectionTimeout(leader *Lane) time.Duration {
	if t.whole != nil {
		return t.whole.EstimateElectionTimeout(leader)
	}

	var waits []time.Duration
	logsCampaigns := false
	for _, l := range t.Lanes {
		logsCampaigns = logsCampaigns || len(l.rounds[electionRound]) > 0
		for _, at := range l.rounds[electionRound] {
			if wait := l.waitBefore(int(at)); wait > 0 {
				waits = append(waits, wait)
			}
		}
	}
	if !logsCampaigns {
		return 0
	}

	// Coarse timestamps overstate the interval of heartbeats.
	beat, longest := leader.HeartbeatInterval(), DefaultPatience.Clock/silentTimeouts
	if len(waits) == 0 {
		return min(cmp.Or(electionBeats*beat, longest), longest)
	}

	// A node that starts with a campaign says nothing of its timeout, which is at least a few heartbeats.
	slices.Sort(waits)
	return max(waits[len(waits)/2], min(time.Duration(DefaultPatience.Rounds)*beat, longest))
}

// waitBefore returns the time from the last message, start or campaign before position i, or 0.
func (l *Lane) waitBefore(i int) time.Duration {
	lists := [][]int32{l.byKind[model.Received], l.byKind[model.Sent], l.byKind[model.Booted], l.rounds[electionRound]}
	from, _ := neighbours(lists, i-1, l.lo, l.hi)
	return l.elapsed(from, i+1)
}
