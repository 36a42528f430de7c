package conditions

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// endWithoutFault returns the ending for logs without a fault since the given time, which is 0 if they never had one.
// It is open if they do not show a healthy cluster either.
func (v *view) endWithoutFault(since model.Stamp) ending {
	if c := v.findUnexcusedError(); c != nil {
		s := v.describeInconclusive("unexcused", []*history.Member{c.node}, c.last)
		if advice := v.adviseOn(c, c.last); advice != nil {
			s.steps = advice
		}
		return ending{symptom: s}
	}

	// A clean shutdown is an answer however short the excerpt is, and whether or not a cluster had formed.
	stops := v.listNodes(func(c *condition) bool { return c == v.findStop(c.node) })
	s, isUnformed := v.describeUnformedCluster()
	if len(stops) > 0 || !isUnformed {
		if warning, ok := v.describeLastWarning(); ok {
			return ending{symptom: warning}
		}
		if len(stops) == 0 && !v.isLed && v.IsTooShort() {
			return ending{symptom: v.describeInconclusive("too-short", v.logged, v.listLastLines()...)}
		}
		s = v.describeCalm(stops, since)
	}

	s.harmless = v.listHarmless()
	if v.isLed {
		s.scope = model.ClusterScope
	}
	if len(stops) == 0 {
		return ending{symptom: s}
	}

	stop := candidate{name: causes.Stopped, certainty: model.Proven, lines: v.quote(s.lines...), steps: v.askWhoStopped(stops[0])}
	return ending{symptom: s, offered: stop}
}

// describeCalm returns the all-clear. stops are the nodes that have shut down cleanly, and since is as in endWithoutFault.
func (v *view) describeCalm(stops []*history.Member, since model.Stamp) symptom {
	x, ifRunning, ifStopped := values{nodes: v.nameNodes(stops)}, "calm", "stopped-calmly"
	if since > 0 {
		x.took, ifRunning, ifStopped = time.Duration(v.ActiveUntil()-since), "calm-since", "stopped-after-calm"
	}

	s := newSymptom(model.Fine, headline{says: x.clause(v.States[ifRunning]), nodes: v.logged})
	if len(stops) > 0 {
		s = newSymptom(model.Fine, headline{says: x.clause(v.States[ifStopped]), nodes: stops}, v.findStop(stops[0]).first)
	}

	s.basis = model.InferredBasis // a fault need not be logged
	if v.endsInLinkError() {
		s.doubt = endsTooSoon
	}
	return s
}

// endsAtWork reports whether logs without a current leader show a working cluster all the same: a commit, a server that has caught up
// or long accepted clients, a client that was served, or a leader until all nodes shut down cleanly.
// No start or election may follow that line.
func (v *view) endsAtWork() bool {
	if v.Table.IsLeaderless(v.group) {
		return false
	}

	areAllStopped := !slices.ContainsFunc(v.logged, func(m *history.Member) bool { return v.findStop(m) == nil })
	for _, f := range slices.Backward(v.Facts) {
		switch {
		case f.Group != v.group && f.Group != "":
		case f == v.lastCommit, f.IsReady(), f.ShowsLeader() && areAllStopped:
			return true
		case f.Sign == model.Serving && v.hasStart(f.By) && v.Table.IsServing(f.By, v.group):
			return true
		case areAllStopped && f.At >= v.ShutdownAt: // a leader steps down when it stops
		case f.Sign == model.StartedUp, f.IsOfElection():
			return false
		}
	}
	return len(v.logged) == 1 && v.IsServedClient(v.logged[0])
}

// endsTooSoon is the doubt about logs that end just after an incident.
const endsTooSoon = "the logs end too soon to show that the last incident is over"

// endsInLinkError reports whether the only log ends in a link error that is harmless only if it stops.
func (v *view) endsInLinkError() bool {
	return v.countLogs() == 1 && slices.ContainsFunc(v.open, func(c *condition) bool {
		return c.Layer == "link" && !c.CostsVote && v.ActiveUntil()-c.last.End <= v.Timeouts(history.Around)
	})
}

// listLastLines returns the last recognised line of each log.
func (v *view) listLastLines() (lines []*history.Fact) {
	for _, m := range v.logged {
		s := m.Lines[len(m.Lines)-1]
		lines = append(lines, &history.Fact{Sighting: s, By: m, Sign: history.SignOf(&s.Event)})
	}
	return lines
}

// describeUnformedCluster returns an open symptom if the logs show a start or an election without a resulting leader, or several
// single-node clusters.
func (v *view) describeUnformedCluster() (symptom, bool) {
	starting := generic.Filter(v.logged, func(m *history.Member) bool { return v.hasStart(m) && !v.Table.IsServing(m, v.group) })
	if len(starting) > 0 && !v.HasKnownLeader(v.group) {
		key := "leader-not-logged"
		if slices.ContainsFunc(starting, v.mayBeStarting) {
			key = "starting"
		}
		return v.describeInconclusive(key, starting, v.Table.LastStart(starting[0])), true
	}

	if alone := generic.Filter(v.logged, func(m *history.Member) bool { return v.findSoleLeadership(m) != nil }); len(alone) > 1 {
		s := v.describeInconclusive("separate-runs", alone, v.findSoleLeadership(alone[0]), v.findSoleLeadership(alone[1]))
		s.doubt = "each log shows a single-node cluster of its own"
		return s, true
	}

	if f := v.findUnfinishedElection(); f != nil {
		return v.describeInconclusive("leader-not-logged", []*history.Member{f.By}, f), true
	}
	return symptom{}, false
}

// mayBeStarting reports whether the last run of m has not served yet, and may be too short to have done so.
func (v *view) mayBeStarting(m *history.Member) bool {
	hasServed := slices.ContainsFunc(v.Table.ListLastRun(m), history.WithSign(model.Serving))
	return !hasServed && (!v.HasStamps || v.Table.IsStillStarting(m))
}

// findUnfinishedElection returns the last vote of a group whose logs never identify a leader, or nil.
func (v *view) findUnfinishedElection() *history.Fact {
	i := generic.LastIndex(v.Facts, func(f *history.Fact) bool {
		return f.Group == v.group && f.HasSign(model.VoteGot, model.VoteDenied)
	})
	if i < 0 || v.HasKnownLeader(v.group) {
		return nil
	}
	return v.Facts[i]
}

// findUnexcusedError returns the condition of the last error-level line that is not known to be harmless, was never cleared,
// and is not followed by a sign of health. It returns nil if there is none.
func (v *view) findUnexcusedError() (last *condition) {
	// Without any sign of health a warning needs an excuse too, and the length of the log is none.
	least, showsHealth := model.Error, v.hasHealthyLine()
	if !showsHealth {
		least = model.Warn
	}

	for _, k := range slices.Concat(v.keys[""], v.keys[v.group]) {
		c := v.newest[k]
		if showsHealth && c.last.Sign == model.UnknownError && v.HasOutlived(c.node, c.last.End) {
			continue
		}

		isFailure := c.last.Trouble != model.NoTrouble || c.last.Sign == model.UnknownError // not every logger prints a level
		isSevere := c.last.Symptom != nil && (c.last.Symptom.Level >= least || !showsHealth && isFailure)
		isDelay := c.took > 0 && isSevere && c.last.Symptom.Level < model.Error // it is over when it is logged
		if !isSevere || isDelay || c.mayBeHarmless() || c.endedBy != nil {
			continue
		}
		isLater := last == nil || c.last.End > last.last.End
		if isLater && !v.Table.IsLedAfter(c.last) && !v.IsHealthyAfter(c.node, c.last.LastPos, c.last.End) {
			last = c
		}
	}
	return last
}
