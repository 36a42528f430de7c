package conditions

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// A reach is whose writes a fault stops.
type reach uint8

const (
	ofNodes    reach = iota // those through some nodes; the logs do not show the others
	ofNobody                // the fault only impairs its nodes
	ofQuorum                // it only impairs its nodes, but all logs together show no quorum
	ofClient                // those of a client whose member has no leader
	ofMinority              // those through some nodes, while the others have a leader
	ofCluster               // all
)

// endInFault returns the ending for the worst of the conditions that hold.
func (v *view) endInFault(worst *condition) ending {
	root, reach := v.findFaultRoot(worst), v.findReach(worst)
	cause, isOwn := v.explainFault(worst, root, reach)

	e := ending{symptom: v.describeFault(worst, root, reach, cause, isOwn), offered: cause, first: worst.first}
	if deepest := v.findRoot(worst, v.open); deepest.first.At < worst.first.At {
		e.first = deepest.first
	}

	if cause.source == nil && len(v.absences) > 1 {
		e.others = v.listOtherAbsences(cause.suspects)
	} else {
		e.others = v.findSecondFault(worst, root, cause)
	}
	return e
}

// findFaultRoot is findRoot, which also allows for missing votes.
func (v *view) findFaultRoot(worst *condition) *condition {
	root := v.findRoot(worst, v.open)
	if root == worst && worst.is("no-leader") { // an unresolvable peer may be the vote that it lacks
		root = cmp.Or(v.find(worst.node, func(c *condition) bool { return c.reason == v.reasons["name_unknown"] }), root)
	}

	if root.is("votes-denied") && v.Table.AreUnloggedMissing(v.group) { // the survivors could not elect a leader with every vote either
		root = cmp.Or(findWorst(generic.Filter(v.open, func(c *condition) bool { return c.is("no-majority") })), root)
	}
	return root
}

func (v *view) findReach(worst *condition) reach {
	key, _ := v.chooseHeadline(worst)
	faulty := v.listNodes(func(c *condition) bool { return c.isDown() && slices.Contains(v.holding, c) })
	blocksAllWrites := worst.isAlarm() || worst.is("commits-wait")

	switch {
	case !worst.isDown() && v.present.LacksQuorum && v.Table.HasAllLogs(v.group) && v.countLogs() > 1:
		return ofQuorum
	case !worst.isDown():
		return ofNobody
	case worst.node.IsWitness && key == leaderless:
		return ofClient
	case v.isLed && !blocksAllWrites && v.countLogs() > 1:
		return ofMinority
	case v.Table.LacksQuorumWithout(v.group, faulty) && !v.Table.IsRefusedByPeers(worst.node, v.group):
		return ofCluster
	}
	return ofNodes
}

// explainFault chooses the cause of a fault, and reports whether it is the condition worst itself.
func (v *view) explainFault(worst, root *condition, reach reach) (cause candidate, isOwn bool) {
	stated := v.blame(root)
	isDirect := root == worst || worst.Effect == stopped && root.node == worst.node
	if !isDirect && root.Effect != noEffect && !root.isStated() {
		stated.certainty = lower(stated.certainty, model.Likely)
	}

	cause, isOfRoot := stated, false
	if pattern, ok := v.preferPattern(root, stated); ok {
		cause = pattern
	} else if unstarted, ok := v.blameUnstarted(worst); ok {
		cause = unstarted
	} else if v.needsAbsence(root) {
		cause = v.blameAbsence(v.absences[0])
	} else {
		isOfRoot = true
	}

	// The leader's own log would show it if the others had no quorum either.
	leader := v.present.Leader
	isLeaderLogged := leader != nil && leader.HasLog() && (v.Table.IsRunning(leader) || v.Table.HasAllLogs(v.group))
	isLeftOut := worst.Effect == leaderless && isLeaderLogged && !v.isLed && !worst.node.IsWitness
	othersHaveQuorum := isLeftOut || reach == ofMinority
	isUnexplained := isOfRoot && v.isSymptom(root) && worst.Effect == leaderless
	if othersHaveQuorum && cause.name == causes.QuorumLost || reach == ofMinority && isUnexplained {
		return v.explainExclusion(worst, cause), false
	}

	if !isOfRoot || root != worst {
		return cause, false
	}

	// The headline describes the same condition, so the cause says only what that leaves out.
	key, _ := v.chooseHeadline(worst)
	switch {
	case reach == ofNobody:
		stated.says = v.sayReason(worst)
	case reach == ofClient:
		stated.says = v.say("client-few-votes").says
	case worst.isPlainOutage(reach) && key == leaderless && worst.name == "no-leader", v.isLoneExit(worst, reach):
		stated.says = ""
	}
	return stated, true
}

// isPlainOutage reports whether a condition takes members down, and its lines give no reason.
func (c *condition) isPlainOutage(reach reach) bool {
	return (reach == ofNodes || reach == ofCluster) && c.reason == nil && !c.node.IsWitness
}

// isLoneExit reports whether one node has exited without a reason. The sentence of that condition says more than "is not running".
func (v *view) isLoneExit(c *condition, reach reach) bool {
	key, nodes := v.chooseHeadline(c)
	return c.isPlainOutage(reach) && key == stopped && c.name == "exited" && len(nodes) == 1
}

// describeFault returns the symptom of a fault. cause and isOwn are the results of explainFault.
func (v *view) describeFault(worst, root *condition, reach reach, cause candidate, isOwn bool) symptom {
	key, nodes := v.chooseHeadline(worst)
	onset := v.findOnset(worst, root)
	switch {
	case key != leaderless:
	case reach == ofClient:
		key = "client-leaderless"
	case reach == ofCluster:
		key = "cluster-leaderless"
	case worst.group != "":
		key = "group-leaderless"
	}

	s := newSymptom(model.Down, v.say(key, nodes...), worst.best, worst.first)
	s.since = onset
	if isOwn && v.isLoneExit(worst, reach) {
		s.says = v.blame(worst).says
	}

	switch reach {
	case ofQuorum:
		s.headline = headline{v.say("no-majority").says, nodes, &model.Claim{Kind: model.ClaimQuorumLost}}
		s.scope, s.basis, s.since = model.ClusterScope, model.ProvenBasis, v.present.LostAt

	case ofNobody:
		s.state, s.headline = model.Impaired, v.sayCondition(worst, nodes...)
		s.since = v.findSeriesStart(worst, onset)
		if worst.name == unknownError && worst.isStated() {
			s.says = v.valuesOf(worst).clause(v.States["logs-error"])
		}
		if v.isLed {
			s.scope = model.ClusterScope
		} else {
			s.limits = []string{v.Unknown["commits"]}
		}

	case ofClient:
		s.limits = []string{v.Unknown["cluster"]}
		if v.isLed {
			s.state, s.scope, s.claim = model.Impaired, model.ClusterScope, nil
		}
		if worst.isReworded() {
			s.says = v.valuesOf(worst).clause(worst.Says)
		}

	case ofMinority:
		s = v.describeMembersOut(nodes, onset, worst.best, worst.first)

	case ofCluster:
		s.scope, s.since = model.ClusterScope, v.Table.OutageSince(v.group, onset)

	case ofNodes:
		if worst.Effect == stopped || len(cause.limits) == 0 {
			s.limits = []string{v.Unknown["cluster"]}
		}
	}

	isUnexplainedStart := root.Cause == causes.StartFailed && !root.isOfPack() && root.reason == nil
	switch {
	case isOwn && worst.name == "exited" && worst.reason == nil:
		s.fatal = worst.first
	case root.isErrorState() && root.reason == nil:
		s.fatal = root.first
	case isUnexplainedStart && len(addLines(cause.lines, v.quoteBeside(cause.lines, maxProofs, s.lines...)...)) == 1:
		s.fatal = root.first
	}
	return s
}

// isErrorState reports whether a running process has given up after an earlier error.
func (c *condition) isErrorState() bool {
	return c.Cause == causes.NodeErrorState || c.name == "vault/sealed-again"
}

// chooseHeadline returns the key in sentences.yaml for the worst condition, and the nodes that it applies to.
func (v *view) chooseHeadline(worst *condition) (string, []*history.Member) {
	nodes := v.listNodes(func(c *condition) bool {
		isAlike := c.Effect == worst.Effect && (c.isDown() || c.name == worst.name)
		return isAlike && slices.Contains(v.holding, c)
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
func (v *view) findOnset(worst, root *condition) model.Stamp {
	switch {
	case worst.Effect == stopped && worst.first.Text == worst.last.Text && worst.first.Text != "":
		return worst.first.At // a crash loop
	case worst.Effect == stopped:
		return v.findFirstFailedRun(worst).At
	case worst.missesKnownPeer() && v.isSymptom(worst) && v.Table.IsAbsent(worst.peer):
		return v.Table.AbsentSince(worst.peer)
	}

	since := history.Forever
	for _, c := range v.holding {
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

// seriesGap is the longest pause between the errors of an attempt that is retried.
const seriesGap = model.Stamp(5 * time.Second)

// findSeriesStart returns when the node began to log a condition's class of error without a pause, which is at onset or before. Other
// lines, such as a connection that lasts for a moment, may have ended the condition in between.
func (v *view) findSeriesStart(c *condition, onset model.Stamp) model.Stamp {
	for _, f := range slices.Backward(history.Between(v.FactsBy[c.node.Index], 0, onset)) {
		isSameError := f.Sign == c.first.Sign && f.Trouble == c.first.Trouble && f.Trouble != model.NoTrouble
		if f.BeginsRun || isSameError && onset-f.End > seriesGap {
			break
		}
		if isSameError {
			onset = min(onset, f.At)
		}
	}
	return onset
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

// explainExclusion returns the cause for a node that has no leader while the others have one. The lines of the refuted cause
// still show what the node misses.
func (v *view) explainExclusion(c *condition, refuted candidate) candidate {
	stated := generic.Filter(slices.Concat(v.open, v.past), func(o *condition) bool {
		isHostSpecific := o.Layer == "storage" || o.Layer == "process"
		canAffectNode := o.node == c.node || o.peer == c.node || !isHostSpecific
		return canAffectNode && o.isStated() && o.last.End >= c.first.At-v.Timeouts(history.Quiet)
	})

	if len(stated) > 0 {
		return v.blame(slices.MaxFunc(stated, compareRanks))
	}
	return v.newCandidate(v.Excluded, v.valuesOf(c), []*history.Member{c.node}, refuted.lines)
}
