package conditions

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
)

// An End is the result for the end of a group's logs, with the details needed to merge it with earlier incidents.
type End struct {
	*check.Result // its effect on writes and its causes, for an episode; it has no claim

	// NewSymptom returns the symptom, once the episodes show which of them it is and its failure point. Either may be zero.
	NewSymptom func(episode *int, point string) *model.StateFinding
	Cause      *model.CauseFinding // may be nil
	Others     []model.Finding
	Limits     []string

	Final      model.AnswerState // the state of the symptom
	Proof      []model.Quote     // the lines of the cause and of the symptom
	First      *history.Fact     // the first line of the problem that lasts to the end, or nil
	Outages    []*history.Span   // the times without a leader that last to the end
	HasLeader  bool              // a leader is known at the end, and nothing suggests that it lacks a quorum
	IsSettled  bool              // the logs end with a leader or at work, and with no problem, so the result is not an episode
	Preference string            // the name of the Preference that chose the cause, if any
	IsPast     bool              // it is about an incident that has ended
	IsAtStart  bool              // see check.Claim
}

// conclude returns the result for an ending of g. clocks are mentioned only if no other problem is.
func (v *view) conclude(g *model.Group, e ending, clocks []model.Finding) *End {
	s, cause := e.symptom, v.chooseCause(e)
	isWorking := v.isLed || s.state == model.Fine && v.endsAtWork()
	end := &End{Result: v.findEffect(e), Others: e.others, First: e.first, HasLeader: v.isLed, Preference: v.preference,
		IsSettled: e.first == nil && s.doubt == "" && isWorking, IsPast: s.isPast, IsAtStart: s.isAtStart}
	if e.first != nil {
		end.Outages = v.present.Outage
	}
	if len(e.others) == 0 {
		end.Others = clocks
	}

	// The episode has the cause even where the findings may not, for the full report.
	ofCause, ofSymptom := v.quoteFindings(s, cause, v.listWarnings(s, cause))
	if cause.name != "" {
		end.SetCauses([]model.Cause{check.DescribeCause(cause.name, v.findBasis(cause, s.isPast), v.findCertainty(cause, s.isPast),
			v.nameSuspects(cause), listQuotes(addLines(ofCause, ofSymptom...)))})
	}

	if doubt, ok := v.describeLeaderDoubt(s.state); ok {
		s, cause, ofCause, ofSymptom, end.Others = doubt, candidate{certainty: model.Proven}, nil, v.quote(doubt.lines...), nil

		// After an outage the verdict is a fault already, and another episode would report it as a second incident.
		if v.finding == nil || !v.finding.HadOutage {
			end.IsSettled, end.Says = false, doubt.doubt
		}
	}

	end.Final, end.Limits, end.Proof = s.state, slices.Concat(cause.limits, s.limits), listQuotes(addLines(ofCause, ofSymptom...))
	end.Cause, end.NewSymptom = v.newFindings(g, s, cause, ofCause, ofSymptom)
	return end
}

// findEffect returns what an ending means for writes.
func (v *view) findEffect(e ending) *check.Result {
	s, r := e.symptom, &check.Result{State: check.Open}
	if v.formatSince(s) != nil {
		r.Began = s.since
	}
	if e.first == nil {
		r.Says = cmp.Or(s.doubt, "no recognised line shows a leader at the end of the logs")
		return r
	}

	r.Says = s.says
	switch {
	case len(v.present.Outage) > 0 || s.state == model.Down && s.scope == model.ClusterScope:
		r.State = check.Down
	case s.state != model.Down && v.isLed && v.canStillCommit():
		r.State = check.Impaired
	}

	proof := []model.Quote{v.Quote(e.first, "")}
	if !v.isLed && (v.Table.IsFragmented(v.group) || len(v.dead) > 0 || v.lacksStartedQuorum()) {
		r.State = check.Down
		r.Confirm(catalogue.NoQuorum, proof)
	} else if v.lacksLeader() {
		r.Confirm(catalogue.NoLeader, proof)
	}
	return r
}

// canStillCommit reports whether a group with a leader commits in spite of the conditions that hold or are suspected.
func (v *view) canStillCommit() bool {
	return !slices.ContainsFunc(slices.Concat(v.holding, v.suspected), func(c *condition) bool {
		isLeader, isOnlySuspected := c.node == v.leader, len(v.holding) == 0
		isUnexplained := c.Cause == "" && !c.is("slow-requests") && v.isRoot(c)
		isDiskFault := c.Layer == "storage" && c.isStated()
		mayBlockLeader := isUnexplained && (isLeader || isOnlySuspected)
		mayBeLeadersDisk := isDiskFault && (isLeader || v.countLogs() == 1)
		isLeaderUnstable := c.is("leader-flaps") || c.Layer == "election" && isOnlySuspected
		return mayBlockLeader || mayBeLeadersDisk || isLeaderUnstable
	})
}

// lacksLeader reports whether the group has been leaderless for longer than an election takes, or its only voter has
// crashed.
func (v *view) lacksLeader() bool {
	if v.Table.IsOnlyVoterDead(v.group) {
		return true
	}

	return !v.present.IsUnconfirmed && v.Table.IsLeaderless(v.group) && slices.ContainsFunc(v.open, func(c *condition) bool {
		if c.is("lost-majority") {
			return true
		}
		return c.Effect == leaderless && v.holds(c) && !v.Table.IsRefusedByPeers(c.node, v.group) && !v.followsRestart(c)
	})
}

// followsRestart reports whether a condition falls within the settling time after another member's clean restart.
func (v *view) followsRestart(c *condition) bool {
	recent := history.Between(v.Facts, c.last.End-v.Timeouts(history.Quiet), c.first.At)
	return v.IsAligned && slices.ContainsFunc(recent, func(f *history.Fact) bool {
		return f.Sign == model.ShuttingDown && f.By != c.node && v.StartsAgain(f.By, f.At)
	})
}
