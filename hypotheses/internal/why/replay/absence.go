package replay

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// owedLines has the line that each rule of omission lacks.
var owedLines = map[*rules.Rule]timeline.Statement{
	rules.NoCampaign:    timeline.SendLine(model.MsgVote),
	rules.NoVoteRequest: timeline.SendLine(model.MsgVote),
	rules.WinUnused:     timeline.SendLine(model.MsgApp),
	rules.NoHeartbeat:   timeline.SendLine(model.MsgApp),
	rules.NoResponse:    timeline.LineOf(model.Sent),
	rules.NoCommit:      timeline.LineOf(model.Committed),
	rules.NoApply:       timeline.LineOf(model.Applied),
	rules.NoInstall:     timeline.LineOf(model.Applied),

	rules.SilentLeader:     timeline.SendLine(model.MsgApp),
	rules.CommitNotLearned: timeline.LineOf(model.Committed),
}

// owesLine reports whether d rests on a line that its node has not logged.
func (d *deviation) owesLine() bool { return owedLines[d.rule] != timeline.Statement{} }

// proveUnmet decides whether it counts that the node of d has not logged the line that it owes up to now.
func (r *replay) proveUnmet(d *deviation) timeline.AbsenceProof {
	t := r.lives[slices.IndexFunc(r.lives, func(t *timeline.Timeline) bool { return slices.Contains(t.Lanes, d.at.Lane) })]
	e := timeline.Expectation{Line: owedLines[d.rule], Due: d.at.Proof, Log: t.Lane(d.node.id), IsEarly: d.isCutOff || r.now <= d.due}
	e.Wait = max(time.Duration(d.due-d.time), time.Nanosecond)
	if e.Log != nil {
		e.From, _ = e.Log.PlaceAt(r.start + model.Stamp(d.time))
		e.To, _ = e.Log.PlaceAt(r.start + model.Stamp(r.now))
	}
	if e.Log == d.at.Lane { // a silence is noticed only when it ends
		e.From = min(e.From, d.at.I)
	}

	p := timeline.DefaultPatience
	p.IsTrace, p.Whole = true, r.options.Test.IsFinished()
	return t.ProveAbsence(e, p)
}

// mayBeUnlogged reports whether an obligation may have been met without a line. One that is not yet overdue is ranked as cut off.
func (d *deviation) mayBeUnlogged() bool {
	doubt := d.absence.Doubt()
	return doubt != timeline.NoDoubt && doubt != timeline.Uncovered
}
