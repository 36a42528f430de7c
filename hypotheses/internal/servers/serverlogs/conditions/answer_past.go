package conditions

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/members"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// answerQuiet builds the answer for logs without an open condition. If the pattern analysis shows that
// an incident persists nonetheless, it also returns the first line of that incident.
func (v *view) answerQuiet(hasLeader bool) (*model.Answer, *history.Fact) {
	past, f := v.findLastIncident(hasLeader)
	if failed := v.findFailedRun(); failed != nil && (f == nil || !f.HadOutage && !f.IsOngoing) && (past == nil || !past.isDown()) {
		past, f = failed, nil // an outage matters more than later slowness
	}
	if past != nil || f != nil {
		return v.answerPastIncident(past, f, hasLeader)
	}

	if c := v.findJustEnded(); c != nil {
		a := v.newAnswer(model.Open, "just-ended", []*history.Member{c.node})
		v.addProof(a, c.best, c.endedBy)
		v.isTooSoon = true
		return a, nil
	}
	return v.answerFine(hasLeader, 0), nil
}

// findFailedRun returns the worst past condition that kept a process from working for a whole run, or nil.
func (v *view) findFailedRun() *condition {
	return findWorst(generic.Filter(v.past, func(c *condition) bool {
		return c.isDown() && (v.IsInFailedRun(c.first) || v.IsInFailedRun(c.last))
	}))
}

// findStopAfterRecovery returns the clean shutdown that ends the only log, if its last run had a leader until then.
func (v *view) findStopAfterRecovery(since model.Stamp) *condition {
	logged := v.logged
	if len(logged) != 1 || !v.hasStart(logged[0]) || v.Table.IsLeaderless(v.group) {
		return nil
	}
	if !v.KnowsLeaderSince(logged[0], max(since, v.Table.LastStart(logged[0]).At)) {
		return nil
	}
	return v.findStop(logged[0])
}

// findLastIncident returns the worst past condition and the finding. Each is nil unless it is worth reporting.
// A finding whose nodes have long been logging without errors is marked as ended.
func (v *view) findLastIncident(hasLeader bool) (*condition, *Finding) {
	f := v.finding
	if f == nil {
		return findWorst(generic.Filter(v.past, func(c *condition) bool { return c.Effect != noEffect && c.isLocal() })), nil
	}
	if f.IsOngoing && v.isLongAgo(f.Last.End, history.LongQuiet) && v.areLogging(f.Nodes) {
		f.IsOngoing, f.To = false, f.Last.End
	}

	past := findWorst(generic.Filter(v.past, func(c *condition) bool {
		// A peer that was back before the incident began, or was lost after its end, is no cause of one that is about others.
		isApart := c.endedBy != nil && (c.endedBy.At < f.First.At || c.first.At > f.To)
		if isApart && c.missesKnownPeer() && len(f.Nodes) > 0 && !slices.Contains(f.Nodes, c.first.About) {
			return false
		}
		return c.Effect != noEffect && f.First.At-c.last.End <= v.Timeouts(history.LongQuiet)
	}))
	if f.HadOutage || f.IsOngoing {
		return past, f
	}

	isTrivial := f.Cause == "" || hasLeader && v.hasOnlyBriefWaits(f)
	if f.Certainty == model.Possible || isTrivial && past == nil {
		return past, nil
	}
	return past, f
}

// answerPastIncident decides whether the last incident is recovered, unconfirmed or too old to matter.
// One of past and f may be nil. The results are those of answerQuiet.
func (v *view) answerPastIncident(past *condition, f *Finding, hasLeader bool) (*model.Answer, *history.Fact) {
	a := v.newAnswer(model.Open, "lapsed", v.logged)

	// A minority that campaigns in vain beside a leader is no lost quorum. The cluster lacked a leader only once that was deposed.
	hasOnlyFailovers := f != nil && f.Failover != nil && f.Cause == ""
	isOfMinority := hasOnlyFailovers && past != nil && v.findRoot(past, v.past).Cause == causes.QuorumLost
	if isOfMinority {
		past = nil
	}

	var first *history.Fact
	var last model.Stamp
	var root *condition
	if past != nil {
		root = v.findRoot(past, v.past)
		v.setCause(a, root)
		first, last = past.first, past.last.End
	}

	if f != nil {
		first, last = f.First, f.To
		if isOfMinority {
			first, last = f.Failover.First, f.Failover.To
		}

		// The symptoms of successive faults add up to a network fault that never existed. Across several outages, name
		// the peer that was missed most.
		links := generic.Filter(v.past, (*condition).missesKnownPeer)
		if !causes.Has(f.Cause, causes.BlamesNetwork) || !v.hasChanged(f, f.To-members.LongestRetry) {
			v.preferFinding(a, root)
		} else if root != nil && v.isSymptom(root) && len(links) > 0 && len(v.ChangesBetween(first.At, last)) > history.Repeated {
			a.Proof = nil
			v.setCause(a, slices.MaxFunc(links, func(a, b *condition) int { return a.events - b.events }))
		}
	}

	v.excuseSurvivors(a, first.At)
	v.addProof(a, first)
	v.setSince(a, first.At)
	if past != nil && past.Effect == leaderless && history.InRange(first.At, past.first.At, past.last.End) {
		v.setSince(a, past.first.At)
	}

	proof := v.findRecovery(past, first, last)
	if v.isNegligible(past, f, last, proof != nil && hasLeader) {
		return v.answerFine(hasLeader, last), nil
	}

	voters, _ := v.Voters(v.group)
	stop := v.findStopAfterRecovery(last)
	endsOwnCondition := past != nil && past.endedBy == proof && past.About == ""
	switch {
	case f != nil && f.IsOngoing && proof == nil && !v.Table.HasGoneQuiet(f.Last.By):
		a.Headline, a.Certainty = v.States["too-little"], lower(a.Certainty, model.Possible)
		if past == nil && f.Cause == causes.NodeRestart {
			a.Headline, a.Claim = v.States["just-restarted"], &model.Claim{Kind: model.ClaimRestarted}
		}
		return a, first
	case hasLeader && slices.ContainsFunc(voters, v.Table.IsAbsent):
		v.setMembersOut(a, nil)
		v.explainByAbsence(a)
		v.setSince(a, v.Table.AbsentSince(v.present.Absent[0]))
		return a, v.Table.EvidenceOf(v.present.Absent[0])

	case proof == nil, slices.ContainsFunc(voters, v.Table.IsUnaccountedFor):
	case v.mayFailAgain(root):
		return v.answerRestarted(root), first
	case endsOwnCondition && !v.HasKnownLeader(v.group) && !v.Table.IsLeaderless(v.group):
		v.setRecovered(a, proof) // the node has recovered, but nothing is known about the cluster
		a.Unknown = []string{v.Unknown["commits"]}
	case hasLeader && (f == nil || v.areBack(f)):
		v.setRecovered(a, proof)
		a.Scope, a.Unknown = model.ClusterScope, []string{}
	case stop != nil && (f == nil || v.areBack(f)):
		v.setRecovered(a, proof)
		a.Unknown, a.Also = []string{}, append(a.Also, v.valuesOf(stop).fill(v.States["stopped-later"]))
	}

	if a.State == model.Open && v.isLongAgo(last, history.LongQuiet) {
		a.Unknown = []string{} // the open questions assume a cause that persists
	}

	if a.State == model.Open {
		v.claimLastError(a)
	}

	v.isPast = true
	return a, nil
}

// excuseSurvivors withdraws a past exit from the suspects if all of them kept running. Only their connections broke.
func (v *view) excuseSurvivors(a *model.Answer, since model.Stamp) {
	mayHaveExited := func(m *history.Member) bool { return !v.Table.HasRunSince(m, since) }
	if generic.Deref(a.Cause) == causes.NodeDown && len(v.suspects) > 0 && !slices.ContainsFunc(v.suspects, mayHaveExited) {
		v.setMeaning(a, v.Returned, values{nodes: v.nameNodes(v.suspects)})
	}
}

// claimLastError quotes the last error of the group first, and claims that none follows it.
func (v *view) claimLastError(a *model.Answer) {
	last := history.Latest(generic.Filter(v.Facts, func(f *history.Fact) bool {
		isError := history.IsError[f.Sign] || f.Sign == model.UnknownError
		return isError && (f.Group == "" || f.Group == v.group)
	}))
	if last == nil || v.FormatStamp(last.End) == nil {
		return
	}

	a.Claim = &model.Claim{Kind: model.ClaimCeased, Until: v.FormatStamp(last.End)}
	a.Proof = check.AddQuotes([]model.Quote{v.Quote(last, "the last error")}, a.Proof[:min(len(a.Proof), maxProofs-1)]...)
}

func (v *view) setRecovered(a *model.Answer, proof *history.Fact) {
	hasRegisteredAgain := proof.What() == history.ReplayedRecord && slices.Equal(v.suspects, []*history.Member{proof.About})
	if generic.Deref(a.Cause) == causes.NodeDown && hasRegisteredAgain {
		a.Cause = new(causes.NodeRestart) // as with its own log, which would show the start
	}
	a.State, a.Headline, a.Until, a.Steps = model.Recovered, v.States["recovered"], v.FormatStamp(proof.At), []model.AnswerStep{}
	a.Proof = check.AddQuotes(a.Proof[:min(len(a.Proof), 2)], v.Quote(proof, "end of the incident"))
}

// hasOnlyBriefWaits reports whether a finding rests on delays that every busy server logs.
func (v *view) hasOnlyBriefWaits(f *Finding) bool {
	lines := append([]*history.Fact{f.First, f.Last}, f.Lines...)
	return !slices.ContainsFunc(lines, func(x *history.Fact) bool { return !v.IsBriefWait(x) })
}

// isNegligible reports whether the last incident is left out of the answer: it stopped no node and no write,
// and the logs continue long after it. An incident that was more than slowness, and whose end is logged,
// is reported as recovered instead. One of past and f may be nil.
func (v *view) isNegligible(past *condition, f *Finding, last model.Stamp, hasRecovered bool) bool {
	if v.Table.IsLeaderless(v.group) {
		return false
	}

	isNotable := false
	if f != nil {
		if f.HadOutage || f.IsOngoing || !v.areBack(f) {
			return false
		}
		isNotable = f.Certainty == model.Proven || causes.Has(f.Cause, causes.NodeIsDown|causes.LooksLikeDown)
	}

	switch {
	case past == nil:
		if isOneBurst := f.First.Duration > 0 && f.To-f.First.At <= v.Timeouts(history.Quiet); isOneBurst {
			return v.isLongAgo(f.To, members.MissedPeriods*history.Quiet)
		}
	case past.isDown(), past.isStated(), past.CostsVote && past.endedBy == nil:
		return false
	case v.isOneBurst(past) && (f == nil || f.To-past.last.End <= v.Timeouts(history.Quiet)):
		return v.isLongAgo(past.last.End, members.MissedPeriods*history.Quiet)
	case !past.mayBeHarmless():
		isNotable = true
	}
	return !(hasRecovered && isNotable) && v.isLongAgo(last, history.LongQuiet)
}

// findJustEnded returns the loss of a peer or leader that ended in the last moments of the logs, or nil.
// It ignores logs that show a start.
func (v *view) findJustEnded() *condition {
	if !v.HasStamps || slices.ContainsFunc(v.Members, v.hasStart) {
		return nil
	}

	for _, k := range slices.Concat(v.keys[""], v.keys[v.group]) {
		c := v.newest[k]
		isSustained := c.Needs <= 1 || c.events > 1 && c.last.End-c.first.At > v.Timeouts(history.AtOnce)
		lostPeer, lostLeader := c.CostsVote && c.reason != nil, c.Effect == leaderless && isSustained
		hasJustEnded := c.endedBy != nil && v.End-c.last.End < v.Timeouts(history.Missed)
		if hasJustEnded && (lostPeer || lostLeader) {
			return c
		}
	}
	return nil
}

// areLogging reports whether all of the nodes keep logging until near the end.
func (v *view) areLogging(nodes []*history.Member) bool {
	return !slices.ContainsFunc(nodes, func(m *history.Member) bool { return !m.HasLog() || v.isLongAgo(m.LastLineAt(), history.Retried) })
}

// areBack reports whether every node that a finding has as down or isolated has since rejoined or left the cluster.
func (v *view) areBack(f *Finding) bool {
	return !causes.Has(f.Cause, causes.NodeIsDown|causes.LooksLikeDown) || !slices.ContainsFunc(f.Nodes, func(m *history.Member) bool {
		return v.Table.IsAwaitedSince(m, f.First, v.group)
	})
}

// findRecovery returns the line that shows recovery from the errors between first and last, or nil.
func (v *view) findRecovery(past *condition, first *history.Fact, last model.Stamp) *history.Fact {
	var proof *history.Fact
	for _, c := range v.past {
		if c.endedBy == nil || c.endedBy.At < first.At || c.first.At > last || c.Effect == noEffect {
			continue
		}
		if proof == nil || c.endedBy.At > proof.At {
			proof = c.endedBy
		}
	}

	if proof != nil && (past == nil || past.endedBy != nil) {
		return proof
	}

	// An outage or a restart ends with a leader, so a weaker sign of health counts only if no leader follows.
	awaitsLeader := v.finding != nil && (v.finding.HadOutage || v.finding.Cause == causes.NodeRestart)
	for _, f := range history.Between(v.Facts, last-v.Timeouts(history.Around), v.ShutdownAt) {
		if f.Seq <= first.Seq || history.IsError[f.Sign] || !f.ShowsHealth() {
			continue
		}
		if f.ShowsLeader() || !awaitsLeader || !v.Table.IsLedAfter(f) {
			return f
		}
	}
	return nil
}
