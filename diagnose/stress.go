package diagnose

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/crash"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// preferTraces keeps the logs of a traced run from repeating its traces. A run in an archive is found only once the reading has begun.
func (s *journalSearch) preferTraces(open opener) opener {
	return func(source string, order int) func(*model.Event) {
		if s.found == nil {
			return open(source, order)
		}
		return s.found.PreferTrace(source, open(source, order))
	}
}

// StagedFaults returns what raftdiag stress did to the nodes. ok is false if the logs are not those of such a run.
func (l *Logs) StagedFaults() (faults []model.Saying, ok bool) {
	if l.journal == nil {
		return nil, false
	}
	return l.journal.Faults, true
}

// WitnessCalls returns the operations by which raftdiag stress has found that reads are not linearizable, if it has.
func (l *Logs) WitnessCalls() []model.Saying {
	if l.journal == nil {
		return nil
	}
	return l.journal.Calls
}

// stressRun returns a copy of the run in the journal, or nil if the logs have none.
func (l *Logs) stressRun() *model.StressRun {
	if l.journal == nil {
		return nil
	}

	run := l.journal.Run
	run.Evidence = slices.Clone(run.Evidence)
	for i, q := range run.Evidence {
		run.Evidence[i].Text = l.Text(q.Position())
	}
	if run.Outcome == model.StressExited && len(run.Evidence) > 0 {
		l.quoteCrashOfRun(&run)
	}
	if run.Outcome == model.StressPassed {
		run.Crashes = l.crashes.list()
	}
	if run.Witness != nil {
		run.Witness = new(*run.Witness)
	}
	return &run
}

// quoteCrashOfRun replaces the last line of a node that has exited, if that ends the report of a crash, with the message of the crash.
func (l *Logs) quoteCrashOfRun(run *model.StressRun) {
	last := run.Evidence[0]
	line := l.LastCrash(last.Source)
	if line == 0 || line <= l.journal.FindLastStart(last.Source) {
		return
	}

	read := func(n int64) string { return l.Text(model.Position{Source: last.Source, Line: n}) }
	run.Evidence[0] = model.Quote{Source: last.Source, Line: line, Text: read(line), IsDecisive: true}
	run.Frame = crash.FindStack(line, read).Frame
}

// dateBreach looks up in the journal during which step the first breach was logged. It needs the times of the quotes.
func (l *Logs) dateBreach(r *model.Report) {
	for i := range r.Groups {
		g := &r.Groups[i]
		if breaches := g.Breaches(); l.journal != nil && g.Stress != nil && len(breaches) > 0 {
			g.Stress.BreachIn = l.journal.FindStep(breaches[0].Proof)
		}
	}
}

// findLeaders adds to a witness who led when its wrong read began. Only logs with accounts are read exactly enough for that.
func (l *Logs) findLeaders(r *model.Report) {
	if len(r.Groups) != 1 || r.Groups[0].Accounts == nil {
		return
	}
	run := r.Groups[0].Stress
	if run == nil || run.Witness == nil {
		return
	}
	lives := l.Timelines.Build(r.Groups[0].Group)
	if len(lives) != 1 {
		return
	}

	began := run.Witness.WrongRead().Began

	var leaders []model.StressLeader
	for _, lane := range lives[0].Lanes {
		if lane.Len() == 0 {
			continue
		}
		node := journal.NodeOf(lane.End().Position().Source)
		if term, ok := findTermLed(lane, node, began, run); ok {
			leaders = append(leaders, model.StressLeader{Node: node, Term: uint64(term)})
		}
	}

	slices.SortFunc(leaders, func(a, b model.StressLeader) int { return cmp.Compare(a.Term, b.Term) })
	run.Witness.Leaders = leaders
}

// findTermLed returns the term that a node led at a time of the journal, if its timestamps show that.
func findTermLed(lane *timeline.Lane, node, moment string, run *model.StressRun) (model.Term, bool) {
	lo, hi := lane.Bounds()
	if !journal.SharesClock(run, lane.StampNear(lo), lane.StampNear(hi-1)) {
		return 0, false
	}

	// A coarse timestamp may be that of a later line.
	at := phrase.DecodeStamp(&moment)
	after, _ := lane.PlaceAt(at)
	before, _ := lane.PlaceAt(at - model.Stamp(lane.Grain(min(after, hi-1))))
	i := slices.IndexFunc(lane.Tenures(), func(t *timeline.Tenure) bool { return t.Begin < before && after <= t.End })
	if i < 0 {
		return 0, false
	}

	// The tenure of a node that was killed lasts until its next line.
	tenure := lane.Tenures()[i]
	since := lane.StampNear(tenure.Begin).Time().UTC().Format(time.RFC3339Nano)
	wasKilled := slices.ContainsFunc(journal.ListFaults(run, since, moment), func(f model.StressFault) bool {
		return f.Kind == model.StressKilled && f.Nodes[0] == node
	})
	return tenure.Term, !wasKilled
}
