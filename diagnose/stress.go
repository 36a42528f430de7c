package diagnose

import (
	"slices"

	"github.com/raftdiag/raftdiag"
)

// preferTraces keeps the logs of a traced run from repeating its traces. A run in an archive is found only once the reading has begun.
func (s *journalSearch) preferTraces(open opener) opener {
	return func(source string, order int) func(*raftdiag.Event) {
		if s.found == nil {
			return open(source, order)
		}
		return s.found.PreferTrace(source, open(source, order))
	}
}

// StagedFaults returns what raftdiag stress did to the nodes. ok is false if the logs are not those of such a run.
func (l *Logs) StagedFaults() (faults []raftdiag.Saying, ok bool) {
	if l.journal == nil {
		return nil, false
	}
	return l.journal.Faults, true
}

// stressRun returns a copy of the run in the journal, or nil if the logs have none.
func (l *Logs) stressRun() *raftdiag.StressRun {
	if l.journal == nil {
		return nil
	}

	run := l.journal.Run
	run.Evidence = slices.Clone(run.Evidence)
	for i, q := range run.Evidence {
		run.Evidence[i].Text = l.Text(q.Position())
	}
	return &run
}

// dateBreach looks up in the journal during which step the first breach was logged. It needs the times of the quotes.
func (l *Logs) dateBreach(r *raftdiag.Report) {
	for i := range r.Groups {
		g := &r.Groups[i]
		if breaches := g.Breaches(); l.journal != nil && g.Stress != nil && len(breaches) > 0 {
			g.Stress.BreachIn = l.journal.FindStep(breaches[0].Proof)
		}
	}
}
