package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/unfinished"
	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// overdueWork maps each kind of unfinished work to the fault that it proves once it is overdue.
var overdueWork = map[unfinished.Kind]struct {
	mistake, cause string
	point          *catalogue.Hypothesis
}{
	unfinished.FirstAppend: {"leader-never-appends", causes.LeaderStalled, catalogue.NoBroadcast},
	unfinished.Apply:       {"apply-pending", causes.StateMachineBlocked, catalogue.ApplyStalled},
	unfinished.CatchUp:     {"member-behind", causes.FollowerLagging, nil},
}

// findUnfinished returns the work that is pending at the end of a library's trace, or nil. A test that passed has stopped on purpose.
func (in *input) findUnfinished() *unfinished.Work {
	if in.timeline.Life != in.timeline.Lives-1 || in.test == model.TestPassed || !in.isLibraryTrace() {
		return nil
	}
	return unfinished.Find(in.timeline, in.patience)
}

// findOverdueWork looks for such work that has made no progress for too long. Some kinds then show a mistake.
func (in *input) findOverdueWork() []*span {
	u := in.findUnfinished()
	if u == nil || !u.IsOverdue {
		return nil
	}

	if !u.Absence.OK() {
		return one(in.newUnproven(u.Since, u.Absence, u.Missing, catalogue.Points))
	}

	fault, isMistake := overdueWork[u.Kind]
	if !isMistake {
		return one(in.suspectPendingWork(u))
	}

	proof := in.quoteUnfinished(u)
	r := in.newMistake(fault.mistake, fault.cause, u.Nodes, u.Since, proof, u.Says)
	r.Absence = u.Absence
	if fault.point != nil {
		r.State = check.Down
		r.RuleOutAll("writes fail at another point: " + fault.point.Title)
		r.Confirm(fault.point, proof)
	}
	return one(r)
}

// findPendingWork prevents a healthy verdict for work that is not yet overdue.
func (in *input) findPendingWork() []*span {
	u := in.findUnfinished()
	if u == nil || u.Kind == unfinished.CatchUp && in.hasResults() { // the account of members says that it is catching up
		return nil
	}
	return one(in.suspectPendingWork(u))
}

func (in *input) quoteUnfinished(u *unfinished.Work) []model.Quote {
	return check.AddQuotes(in.cite(u.Since, "pending from here on"), in.cite(u.Until, "the log ends here")...)
}

// suspectPendingWork returns the open span for work that proves no fault.
func (in *input) suspectPendingWork(u *unfinished.Work) *span {
	r := in.newMistake("work-pending", "", nil, u.Since, nil, u.Says)
	step := r.Remedy
	r.SuspectAny(catalogue.Points, in.quoteUnfinished(u), "add more of the logs")

	r.Remedy = step
	if u.IsOverdue && in.options.Journal != nil { // that run has waited for its whole timeout
		r.Remedy = "Repeat the run, and take a stack dump of the leader while a write waits."
	}
	r.State = check.Down
	r.Causes = nil
	r.IsTentative = !u.IsOverdue
	if u.Kind == unfinished.Commit {
		r.Index = in.reportIndex(u.Index)
	}
	return r
}

// findLostCommits looks for a restart of the whole cluster that loses its log. It skips tests, which may start a second
// cluster, and a program's own logs, to which the next run may be appended.
func (in *input) findLostCommits() []*span {
	isLastOfSeveral := in.previous != nil && in.timeline.Life == in.timeline.Lives-1
	if !isLastOfSeveral || in.test != model.NoTest || in.shows.Any(isLoose) || !in.isLibraryTrace() {
		return nil
	}

	commit, committed, restart := unfinished.FindLostCommits(in.previous, in.timeline)
	if commit == 0 {
		return nil
	}

	proof := append(in.cite(committed, "the last commit before the restart"), in.cite(restart, "it starts empty")...)
	r := in.newMistake("state-not-durable", causes.LogLost, in.timeline.Nodes, restart, proof,
		say.Format("the nodes restarted with empty logs, and the entries committed[[ up to index {}]] are lost", sayIndex(committed, commit)))
	r.Assumes = "the cluster was meant to keep its data"
	return one(r)
}

func isLoose(log shows.Log) bool { return log.IsLoose }

// noteEmptyRestart names both meanings of such a restart in a program's own logs, which cannot tell them apart.
func (in *input) noteEmptyRestart() (notes []model.Note) {
	isLastOfSeveral := in.previous != nil && in.timeline.Life == in.timeline.Lives-1
	if !isLastOfSeveral || in.test != model.NoTest || !in.shows.Any(isLoose) {
		return nil
	}

	if slices.ContainsFunc(in.audit.Breaches, func(b *audit.Breach) bool { return b.Rule.Part == rules.PersistPart }) {
		return nil
	}

	if commit, committed, restart := unfinished.FindLostCommits(in.previous, in.timeline); commit > 0 {
		notes = append(notes, model.Note{Name: answer.RestartedEmpty,
			Summary: say.Format("the nodes started again with empty logs[[ after entry {} had committed]]: "+
				"that is a new run, or their state is not durable", sayIndex(committed, commit)),
			Evidence: append(in.cite(committed, "the last commit before the restart"), in.cite(restart, "it starts empty")...)})
	}
	return notes
}

// noteEarlierRuns says that the counts of messages are those of the last of several runs.
func (in *input) noteEarlierRuns() []model.Note {
	t := in.timeline
	hasMessages := slices.ContainsFunc(t.Lanes, func(l *timeline.Lane) bool { return l.Shows(model.Sent)+l.Shows(model.Received) > 0 })
	if t.Lives == 1 || !hasMessages || in.test != model.NoTest {
		return nil
	}
	return []model.Note{{Name: answer.SeveralRuns, Evidence: []model.Quote{},
		Summary: say.Format("these logs hold {} runs of the cluster; the totals are those of the last", say.Count(t.Lives))}}
}
