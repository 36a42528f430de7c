package conditions

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// answerFine builds the answer for logs without a fault since the given time, which is 0 if they never had one.
// The answer is open if they do not show a healthy cluster either.
func (v *view) answerFine(hasLeader bool, since model.Stamp) *model.Answer {
	if c := v.findUnexcusedError(); c != nil {
		a := v.answerInconclusive("unexcused", []*history.Member{c.node}, c.last)
		v.followLine(a, c, c.last)
		return a
	}

	x, ifRunning, ifStopped := values{}, "calm", "stopped-calmly"
	if since > 0 {
		x.took, ifRunning, ifStopped = time.Duration(v.ActiveUntil()-since), "calm-since", "stopped-after-calm"
	}

	var a *model.Answer
	if stops := v.listNodes(func(c *condition) bool { return c == v.findStop(c.node) }); len(stops) > 0 {
		a = v.newAnswer(model.Fine, ifStopped, stops)
		x.nodes = v.nameNodes(stops)
		a.Headline = x.fill(v.States[ifStopped])
		a.Cause = new(causes.Stopped)
		v.addProof(a, v.findStop(stops[0]).first)
		v.askWhoStopped(a, stops[0])
	} else if a = v.answerUnformedCluster(); a == nil {
		a = v.newAnswer(model.Fine, ifRunning, v.logged)
		a.Headline = x.fill(v.States[ifRunning])
	}

	if hasLeader {
		a.Scope = model.ClusterScope
	}

	if a.State == model.Fine {
		if doubt := v.answerLastWarning(); doubt != nil {
			return doubt
		}

		// A clean shutdown is an answer however short the excerpt is.
		if !hasLeader && a.Cause == nil && v.IsTooShort() {
			return v.answerInconclusive("too-short", v.logged, v.listLastLines()...)
		}
	}

	v.addHarmless(a)
	return a
}

// listLastLines returns the last recognised line of each log.
func (v *view) listLastLines() (lines []*history.Fact) {
	for _, m := range v.logged {
		s := m.Lines[len(m.Lines)-1]
		lines = append(lines, &history.Fact{Sighting: s, By: m, Sign: history.SignOf(&s.Event)})
	}
	return lines
}

// answerUnformedCluster returns an open answer if the logs show a start or an election without a
// resulting leader, or several single-node clusters. Otherwise it returns nil.
func (v *view) answerUnformedCluster() *model.Answer {
	starting := generic.Filter(v.logged, func(m *history.Member) bool { return v.hasStart(m) && !v.Table.IsServing(m, v.group) })
	if len(starting) > 0 && !v.HasKnownLeader(v.group) {
		a := v.answerInconclusive("starting", starting, v.Table.LastStart(starting[0]))
		if !slices.ContainsFunc(starting, func(m *history.Member) bool {
			return (!v.HasStamps || v.Table.IsStillStarting(m)) && !slices.ContainsFunc(v.Table.ListLastRun(m), history.WithSign(model.Serving))
		}) {
			a.Headline = v.States["leader-not-logged"]
		}
		return a
	}

	if alone := generic.Filter(v.logged, func(m *history.Member) bool { return v.findSoleLeadership(m) != nil }); len(alone) > 1 {
		v.isInconclusive = true
		return v.answerInconclusive("separate-runs", alone, v.findSoleLeadership(alone[0]), v.findSoleLeadership(alone[1]))
	}
	if f := v.findUnfinishedElection(); f != nil {
		return v.answerInconclusive("leader-not-logged", []*history.Member{f.By}, f)
	}
	return nil
}

// answerInconclusive returns an open answer with the default step and no cause.
func (v *view) answerInconclusive(sentence string, nodes []*history.Member, proof ...*history.Fact) *model.Answer {
	a := v.newAnswer(model.Open, sentence, nodes)
	v.addProof(a, proof...)
	v.setMeaning(a, systems.Meaning{}, values{})
	return a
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
