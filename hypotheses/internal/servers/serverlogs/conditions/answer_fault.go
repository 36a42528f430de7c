package conditions

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// answerFault builds the answer from the worst of the conditions that hold at the end.
func (v *view) answerFault(worst *condition, counted []*condition, hasLeader bool) *model.Answer {
	root := v.findRoot(worst, v.open)
	if root == worst && worst.is("no-leader") { // an unresolvable peer may be the vote that it lacks
		root = cmp.Or(v.find(worst.node, func(c *condition) bool { return c.reason == v.reasons["name_unknown"] }), root)
	}

	if root.is("votes-denied") && v.Table.AreUnloggedMissing(v.group) { // the survivors could not elect a leader with every vote either
		root = cmp.Or(findWorst(generic.Filter(v.open, func(c *condition) bool { return c.is("no-majority") })), root)
	}

	sentence, nodes := v.chooseHeadline(worst, counted)
	a := v.newAnswer(model.Down, sentence, nodes)
	if sentence == leaderless && worst.group != "" {
		a.Headline = values{nodes: v.nameNodes(nodes)}.fill(v.States["group-leaderless"])
	}

	v.setSince(a, v.findOnset(worst, root, counted))
	v.setCause(a, root)
	isDirect := root == worst || worst.Effect == stopped && root.node == worst.node
	if !isDirect && root.Effect != noEffect && !root.isStated() {
		a.Certainty = lower(a.Certainty, model.Likely)
	}

	usesPattern := v.preferFinding(a, root) || v.explainByUnstarted(a, worst)
	if !usesPattern && v.needsAbsence(root) {
		usesPattern = v.explainByAbsence(a)
	}

	// The leader's own log would show it if the others had no quorum either.
	leader := v.present.Leader
	isLeaderLogged := leader != nil && leader.HasLog() && (v.Table.IsRunning(leader) || v.Table.HasAllLogs(v.group))
	isExcluded := worst.Effect == leaderless && isLeaderLogged
	if isExcluded && !hasLeader && !worst.node.IsWitness && generic.Deref(a.Cause) == causes.QuorumLost {
		v.explainExclusion(a, worst)
		usesPattern = true
	}

	isOwnCause := root == worst && !usesPattern
	v.addProof(a, worst.best, worst.first)
	isUnexplainedStart := root.Cause == causes.StartFailed && !root.isOfPack() && root.reason == nil
	if isOwnCause && worst.name == "exited" && worst.reason == nil {
		v.addLastErrors(a, worst.first)
	} else if isUnexplainedStart && len(a.Proof) == 1 {
		v.addLastErrors(a, root.first)
	}

	faulty := v.listNodes(func(c *condition) bool { return c.isDown() && slices.Contains(counted, c) })
	blocksAllWrites := worst.isAlarm() || worst.is("commits-wait")
	switch {
	case !worst.isDown() && v.present.LacksQuorum && v.Table.HasAllLogs(v.group) && v.countLogs() > 1:
		a.Scope, a.Headline = model.ClusterScope, v.States["no-majority"]
		a.Claim = &model.Claim{Kind: model.ClaimQuorumLost}
		v.setSince(a, v.present.LostAt)
	case !worst.isDown():
		a.State = model.Impaired
		v.setHeadline(a, worst)
		if isOwnCause {
			a.Because = v.valuesOf(root).fill(root.reasonText())
		}
		if worst.name == unknownError && worst.isStated() {
			a.Headline = v.valuesOf(worst).fill(v.States["logs-error"])
		}
	case worst.node.IsWitness && sentence == leaderless:
		a.Headline = v.States["client-leaderless"]
		if hasLeader {
			a.State, a.Claim = model.Impaired, nil
		}
		if worst.isReworded() {
			a.Headline = v.valuesOf(worst).fill(worst.Says)
		}
		if isOwnCause {
			a.Because = v.States["client-few-votes"]
		}
		a.Unknown = append(a.Unknown, v.Unknown["cluster"])
	case hasLeader && !blocksAllWrites && v.countLogs() > 1:
		v.setMembersOut(a, nodes)
		isUnexplained := !usesPattern && v.isSymptom(root) && worst.Effect == leaderless
		if isUnexplained || generic.Deref(a.Cause) == causes.QuorumLost { // the other members do have a quorum
			v.explainExclusion(a, worst)
		}
	case v.Table.LacksQuorumWithout(v.group, faulty) && !v.Table.IsRefusedByPeers(worst.node, v.group):
		a.Scope = model.ClusterScope
		if sentence == leaderless {
			a.Headline = v.States["cluster-leaderless"]
		}
		v.setSince(a, v.Table.OutageSince(v.group, v.since))
	case worst.Effect == stopped || len(a.Unknown) == 0:
		a.Unknown = append(a.Unknown, v.Unknown["cluster"])
	}

	if hasLeader && a.State == model.Impaired {
		a.Scope = model.ClusterScope
	} else if a.State == model.Impaired {
		a.Unknown = append(a.Unknown, v.Unknown["commits"])
	}

	if isOwnCause {
		v.dropRepeatedCause(a, worst, sentence)
	}

	if v.source == nil && len(v.absences) > 1 {
		v.addOtherAbsences(a)
	} else {
		v.addSecondFault(a, worst, root)
	}
	return a
}

// setMembersOut says that the cluster works without some nodes, and without its absent voters.
func (v *view) setMembersOut(a *model.Answer, nodes []*history.Member) {
	out := v.newAnswer(model.Impaired, "member-out", generic.Filter(v.Members, func(m *history.Member) bool {
		return slices.Contains(nodes, m) || v.IsVoter(m, v.group) && v.Table.IsAbsent(m)
	}))

	a.State, a.Scope = out.State, model.ClusterScope
	a.Headline, a.Claim, a.Nodes = out.Headline, out.Claim, out.Nodes
}

// chooseHeadline returns the key in sentences.yaml for the worst condition, and the nodes that it applies to.
func (v *view) chooseHeadline(worst *condition, counted []*condition) (string, []*history.Member) {
	nodes := v.listNodes(func(c *condition) bool {
		isAlike := c.Effect == worst.Effect && (c.isDown() || c.name == worst.name)
		return isAlike && slices.Contains(counted, c)
	})

	failedOnce := worst.Every == 0 && !worst.is("no-leader") && worst.events == 1
	switch {
	case !worst.isDown():
	case worst.is("stop-loop"):
		return "stop-loop", nodes
	case failedOnce && v.isRestarted(worst):
		return "restarted", []*history.Member{worst.node}
	case worst.Effect == stopped && v.isRestarted(worst):
		return "restarts", []*history.Member{worst.node}
	case worst.Effect == stopped && v.HasStamps && worst.loggedAfter() > v.Timeouts(history.Quiet):
		if worst.last.End < worst.node.FirstLineAt() { // standard error often overtakes the buffered lines of a failed start
			return "undated-crash", []*history.Member{worst.node}
		}
		return "runs-after-crash", []*history.Member{worst.node}
	case v.findStop(worst.node) != nil && !v.failsAfterStop(worst):
		return "stopped-in-trouble", generic.Filter(nodes, func(m *history.Member) bool { return v.findStop(m) != nil })
	}
	return worst.Effect, nodes
}

// failsAfterStop reports whether a process exits with an error after its clean shutdown. It may have been restarted, and
// have failed before it logged its start.
func (v *view) failsAfterStop(c *condition) bool {
	return c.Effect == stopped && c.last.Seq > v.FinalStop[c.node.Index].Seq
}

// findOnset returns when the failure began. For a running node, that includes its earlier related conditions.
func (v *view) findOnset(worst, root *condition, counted []*condition) model.Stamp {
	switch {
	case worst.Effect == stopped && worst.first.Text == worst.last.Text && worst.first.Text != "":
		return worst.first.At // a crash loop
	case worst.Effect == stopped:
		return v.findFirstFailedRun(worst).At
	case worst.missesKnownPeer() && v.isSymptom(worst) && v.Table.IsAbsent(worst.peer):
		return v.Table.AbsentSince(worst.peer)
	}

	since := history.Forever
	for _, c := range counted {
		isRelated := c.Effect == worst.Effect || c == root || slices.Contains(root.parts, c)
		if isRelated && c.node == worst.node {
			since = min(since, v.findSince(c))
		}
	}

	// A link may have failed for long while the node still had a leader.
	if worst.Effect == leaderless && v.isSymptom(root) && v.present.ElectedAt > 0 {
		return max(since, v.Table.LeaderlessSince(worst.node, v.group))
	}
	return since
}

// findSince returns when a condition began. If it spans restarts, only the last run counts.
func (v *view) findSince(c *condition) model.Stamp {
	if runs := history.Between(v.Runs[c.node.Index], c.first.At+1, c.last.At); len(runs) > 0 {
		return runs[len(runs)-1].At
	}
	return c.first.At
}

// findFirstFailedRun returns the first occurrence of the condition's last error since its node last had a leader or served.
func (v *view) findFirstFailedRun(c *condition) *history.Fact {
	first := c.last
	for _, f := range slices.Backward(history.Between(v.FactsBy[c.node.Index], 0, c.last.At)) {
		if f.ShowsLeader() || f.Sign == model.Serving {
			break
		}
		if f.Sign == first.Sign && f.Text == first.Text && f.Text != "" {
			first = f
		}
	}
	return first
}

// dropRepeatedCause keeps a single sentence if the cause would only restate the headline.
func (v *view) dropRepeatedCause(a *model.Answer, c *condition, headline string) {
	switch {
	case a.State != model.Down || c.reason != nil || c.node.IsWitness:
	case headline == leaderless && c.name == "no-leader":
		a.Because = ""
	case headline == stopped && c.name == "exited" && len(a.Nodes) == 1:
		a.Headline, a.Because = a.Because, ""
	}
}

// explainExclusion sets the cause for a node that has no leader while the others have one.
func (v *view) explainExclusion(a *model.Answer, c *condition) {
	stated := generic.Filter(slices.Concat(v.open, v.past), func(o *condition) bool {
		isHostSpecific := o.Layer == "storage" || o.Layer == "process"
		canAffectNode := o.node == c.node || o.peer == c.node || !isHostSpecific
		return canAffectNode && o.isStated() && o.last.End >= c.first.At-v.Timeouts(history.Quiet)
	})

	if len(stated) > 0 {
		a.Proof = nil
		v.setCause(a, slices.MaxFunc(stated, compareRanks))
		v.addProof(a, c.best)
		return
	}

	v.suspects = []*history.Member{c.node}
	v.setMeaning(a, v.Excluded, v.valuesOf(c))
}
