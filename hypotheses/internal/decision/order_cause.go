package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// repeatedErrors is how many errors rule out a race with a shutdown or a change of leader.
const repeatedErrors = 3

// The messages that Raft sends again until they have their effect. A commit shows that enough of them get through.
var (
	appendTypes    = []model.MessageType{model.MsgApp, model.MsgAppResp}
	heartbeatTypes = []model.MessageType{model.MsgHeartbeat, model.MsgHeartbeatResp}
	voteTypes      = []model.MessageType{model.MsgVote, model.MsgVoteResp, model.MsgPreVote, model.MsgPreVoteResp}
	resentTypes    = slices.Concat(appendTypes, heartbeatTypes, voteTypes)
)

// isOvercome reports whether a proven mistake had no part in the failure: its damage was repaired, or it only loses
// messages, and none that matter.
func (t *trial) isOvercome(l *check.Lead) bool {
	if t.isRepaired(l) {
		return true
	}
	if l.Effect != check.LosesMessages || l.IsFatal {
		return false
	}
	// A trace in which nothing commits, and no write is stuck, does not show that anything was harmless.
	isShown := t.LastCommit != 0 || t.stallPoint() != ""
	return isShown && t.Cut == nil && !t.touchesFailure(l)
}

// isRepaired reports whether a snapshot has replaced the entries that l damaged, on each of its nodes.
func (t *trial) isRepaired(l *check.Lead) bool {
	isDamaged := func(id model.NodeID) bool { return t.Restored[id] < l.Entry }
	damagesOnlyEntries := l.Entry != 0 && l.Effect == check.OtherEffect && !l.IsFatal
	return damagesOnlyEntries && !slices.ContainsFunc(l.Touched, isDamaged)
}

// touchesFailure reports whether l persists, and concerns the stuck write or other work that is overdue.
func (t *trial) touchesFailure(l *check.Lead) bool {
	switch {
	case l.IsBrief:
		return t.isStalledAt(l.Touched)
	case l.IsLasting:
		return !t.isRepaired(l)
	case l.Effect == check.LosesMessages:
		return t.needsMessages(l)
	case l.Effect == check.StopsLoop:
		return t.needsLoop(l)
	case l.Effect == check.RejectsWrites:
		return t.LastWrite < l.Until || t.isOverdueAt(l.Touched)
	}

	// The rest is a state at the end of the trace, such as a wrong member, which no commit disproves.
	return true
}

// needsLoop reports whether the failure can be for lack of the loops that l stops.
func (t *trial) needsLoop(l *check.Lead) bool {
	if t.LastCommit == 0 || t.isStalledAt(l.Touched) || t.isOverdueAt(l.Touched) {
		return true
	}

	// A program may let an idle group sleep, so something must be waiting, or have been cut short.
	isNeeded := t.LacksQuorumWithout(t.listStopped()) || slices.Contains(l.Touched, t.Leader)
	isAwaited := l.IsMidWork || t.isOverdueAt(t.Voters) || t.hasWorkingNode()
	return isNeeded && isAwaited
}

// needsMessages reports whether the failure can be for lack of the messages that l loses.
func (t *trial) needsMessages(l *check.Lead) bool {
	hasAny := func(types []model.MessageType) bool {
		return slices.ContainsFunc(l.Messages, func(m model.MessageType) bool { return slices.Contains(types, m) })
	}
	isResent := !slices.ContainsFunc(l.Messages, func(m model.MessageType) bool { return !slices.Contains(resentTypes, m) })

	switch t.stallPoint() {
	case catalogue.NoLeader.Name:
		return true
	case catalogue.NoResponse.Name, catalogue.NoDelivery.Name, catalogue.NoQuorum.Name:
		// The leader sends its appends, so heartbeats and votes have done their part. If nothing arrives on their link,
		// they are the evidence: a leader sends a silent follower few appends.
		isOnDeadLink := !l.IsLinkUp && t.isStalledAt(l.Touched)
		return !isResent || hasAny(appendTypes) || isOnDeadLink
	}

	switch {
	case slices.Equal(l.Messages, []model.MessageType{model.MsgProp}) && l.Level != model.FaultLevel:
		return t.LastWrite < l.Until // otherwise the client has probably retried
	case !isResent, t.LastCommit == 0, t.Leader == 0:
		return true
	case !hasAny(appendTypes) && !hasAny(heartbeatTypes):
		// A node that loses its votes does no harm under a leader, unless it is cut off altogether.
		return false
	}
	return t.stall != nil || t.isOverdueAt(l.Touched) || t.withholdsCommit(l)
}

// withholdsCommit reports whether a test fails while a node lacks a committed entry, and l is a recorded drop of its messages
// since that commit. A message that was dropped is not in flight, so the wait need not be overdue.
func (t *trial) withholdsCommit(l *check.Lead) bool {
	isAwaited := slices.ContainsFunc(t.Owed, func(o check.Owed) bool {
		return o.Kind == model.PendingApply && o.Since <= l.Until && overlaps(o.Touched, l.Touched)
	})
	return isAwaited && l.Level == model.FaultLevel && t.outcome == model.TestFailed
}

// suffices reports whether l, with the other nodes that have stopped, accounts for the stall.
// One stopped voter of three does not explain a lost quorum.
func (t *trial) suffices(l *check.Lead) bool {
	if l.Effect != check.StopsLoop || t.stall == nil || t.stall.FailurePoint == nil {
		return true
	}
	isLeader := slices.ContainsFunc(l.Touched, func(id model.NodeID) bool { return t.Names.NodeName(id) == generic.Deref(t.stall.Leader) })
	return isLeader || t.stallPoint() == catalogue.ApplyStalled.Name || t.LacksQuorumWithout(t.listStopped())
}

// isEstablished reports whether the way in which the run ended shows that l caused it, which the calls alone leave open.
func (t *trial) isEstablished(l *check.Lead) bool {
	if t.Cut != nil {
		return false
	}

	switch l.Effect {
	case check.ReturnsError:
		return l.IsFatal
	case check.RejectsWrites:
		// Each leader in turn may get the error only once, so the errors of all nodes count.
		return l.IsFatal || l.Errors >= repeatedErrors && t.LastWrite < l.From

	case check.NeverCampaigns:
		// If any node can campaign, or any cluster has elected a leader, the others may just be waiting for it.
		canCampaign := slices.ContainsFunc(generic.SortedKeys(t.LastCall), func(id model.NodeID) bool {
			return !slices.Contains(t.listTouched(check.NeverCampaigns), id)
		})
		return t.outcome == model.TestFailed && !t.HasElected && !canCampaign

	case check.StopsLoop:
		// A test may just stop driving its nodes, but then none runs on, and at least one has finished its work.
		stuck := t.listStuckMidWork()
		areAllStuck := len(t.Voters) > 1 && !slices.ContainsFunc(t.Voters, func(id model.NodeID) bool { return !slices.Contains(stuck, id) })
		isNoShutdown := t.hasWorkingNode() || areAllStuck
		return isStuckMidWork(l) && t.LacksQuorumWithout(stuck) && isNoShutdown

	case check.LosesMessages:
		isUnanswered := slices.ContainsFunc(t.Owed, func(o check.Owed) bool {
			isStillAwaited := o.IsOverdue && o.Since > t.LastWrite
			return o.Kind == model.PendingProposal && isStillAwaited && overlaps(o.Touched, l.Touched)
		})
		return isUnanswered && l.IsLinkUp && slices.Contains(l.Messages, model.MsgProp)
	}
	return false
}

// stallPoint returns the hypothesis that holds at the end, for the cluster or for a member, or nothing.
func (t *trial) stallPoint() string {
	if t.stall == nil {
		return ""
	}
	return cmp.Or(generic.Deref(t.stall.FailurePoint), t.stall.MemberPoint)
}

// isStalledAt reports whether the stall is at one of the nodes.
func (t *trial) isStalledAt(nodes []model.NodeID) bool {
	if t.stallPoint() == "" {
		return false
	}
	return slices.ContainsFunc(nodes, func(id model.NodeID) bool {
		isBehind := slices.ContainsFunc(t.stall.Followers,
			func(f model.Place) bool { return f.Node == t.Names.NodeName(id) && f.Status != "passed" })
		return isBehind || t.stall.Leader == nil || *t.stall.Leader == t.Names.NodeName(id)
	})
}

// isOverdueAt reports whether one of the nodes has an overdue obligation.
func (t *trial) isOverdueAt(nodes []model.NodeID) bool {
	return slices.ContainsFunc(t.Owed, func(o check.Owed) bool { return o.IsOverdue && overlaps(o.Touched, nodes) })
}

// listTouched returns the nodes of the deviations that have an effect up to the end.
func (t *trial) listTouched(effect check.Effect) (nodes []model.NodeID) {
	for _, l := range t.Leads {
		if l.Effect == effect && (l.MayStall || l.Level == model.FaultLevel) {
			nodes = append(nodes, l.Touched...)
		}
	}
	return nodes
}

// hasWorkingNode reports whether some node goes on to the end.
func (t *trial) hasWorkingNode() bool {
	stopped := t.listStopped()
	return slices.ContainsFunc(generic.SortedKeys(t.LastCall), func(id model.NodeID) bool { return !slices.Contains(stopped, id) })
}

func isStuckMidWork(l *check.Lead) bool {
	return l.Effect == check.StopsLoop && l.IsMidWork && !l.IsBrief && l.MayStall
}

// listStuckMidWork returns the nodes whose loops have stopped with work in hand, at whatever line.
func (t *trial) listStuckMidWork() (nodes []model.NodeID) {
	for i := range t.Leads {
		if isStuckMidWork(&t.Leads[i]) {
			nodes = append(nodes, t.Leads[i].Touched...)
		}
	}
	return nodes
}

// listStopped returns the nodes that do no work at the end.
func (t *trial) listStopped() []model.NodeID {
	nodes := slices.Concat(t.listTouched(check.StopsLoop), t.listTouched(check.Panics))
	for _, id := range t.Voters {
		if _, isRunning := t.LastCall[id]; !isRunning {
			nodes = append(nodes, id)
		}
	}
	return nodes
}

func overlaps[Node comparable](a, b []Node) bool {
	return slices.ContainsFunc(a, func(id Node) bool { return slices.Contains(b, id) })
}
