package testrun

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
)

// merge combines the runs into one report with a group for each, or returns nil if there are none. If any run failed, the
// report covers only the failed runs, with a note for each other run that breaks an invariant.
func (d *Diagnosis) merge() *model.Report {
	if len(d.runs) == 0 {
		return nil
	}

	all := &model.Report{Schema: model.ReportSchema}
	note := func(text string) {
		if text != "" && !slices.Contains(all.Notes, text) {
			all.Notes = append(all.Notes, text)
		}
	}

	runs := d.runs
	if len(d.failed) > 0 {
		runs = nil
		for _, run := range d.runs {
			if run.Outcome == model.TestFailed {
				runs = append(runs, run)
			} else if run.isUnsafe() {
				note(fmt.Sprintf("%s did not fail, but its logs show a safety violation: %s", run.name, run.report.Summary))
			} else if run.hasBreach() {
				note(fmt.Sprintf("%s did not fail, but its logs show a broken invariant: %s", run.name, run.report.Summary))
			} else if run.doubt != "" {
				note(fmt.Sprintf("%s did not fail, but its logs come from several clusters, or show a safety violation: %s", run.name, run.doubt))
			}
		}
		if len(runs) == 0 {
			runs = []judgedRun{d.unjudged(d.failed[0])}
		}

		// Of equal answers, the first is shown. pytest prints the message of the last attempt only.
		lacksMessage := func(run judgedRun) bool { return run.Runner != "" && run.Number < run.Runs && run.Failure == nil }
		hasMessage := func(run judgedRun) bool { return !lacksMessage(run) }
		runs = slices.Concat(slices.DeleteFunc(slices.Clone(runs), lacksMessage), slices.DeleteFunc(runs, hasMessage))
	}

	for _, run := range runs {
		r := run.report
		hypotheses.MergeVerdict(all, r)

		for _, g := range r.Groups {
			g.Group = run.nameGroup(g.Group)
			if len(runs) > 1 && len(r.Inputs) > 0 && r.Inputs[0].Last != nil {
				g.TestRun.LastLine = cmp.Or(r.Inputs[0].LastLine, *r.Inputs[0].Last)
			}
			if d.q.Redactor != nil { // an import path identifies its owner
				g.TestRun.Package = ""
			}
			all.Groups = append(all.Groups, g)
		}

		// Each run's report lists the damaged inputs.
		inputs := slices.DeleteFunc(slices.Clone(r.Inputs), func(in model.Input) bool {
			isSame := func(other model.Input) bool { return other.Source == in.Source }
			return slices.ContainsFunc(d.q.Damaged, isSame) && slices.ContainsFunc(all.Inputs, isSame)
		})
		all.Inputs, all.Harmless = append(all.Inputs, inputs...), append(all.Harmless, r.Harmless...)
		all.RoutineNotes, all.UnreadNotes = append(all.RoutineNotes, r.RoutineNotes...), append(all.UnreadNotes, r.UnreadNotes...)
		note(run.note)
		for _, n := range r.Notes {
			note(n)
		}
	}

	hypotheses.Decide(all)
	return all
}

// unjudged returns a placeholder report for a run without Raft lines.
func (d *Diagnosis) unjudged(r *gotest.Run) judgedRun {
	run := judgedRun{TestRun: r.TestRun, name: d.name(r.TestRun)}
	summary, ask := noOwnLines, "log the Raft events of each node in this test"
	if r.Reported {
		summary, ask = "this run has printed a report of its own", fmt.Sprintf("read the test's output after %q", gotest.Reported)
	}
	if r.Interleaved {
		run.note, ask = interleavedNote, separateGoTests
	}
	run.report = openReport(r.TestRun, summary, ask)
	return run
}

// openReport returns an undecided report for a run. summary gives the reason, and ask the next step.
func openReport(run model.TestRun, summary, ask string) *model.Report {
	g := hypotheses.Unjudged(summary, ask)
	g.TestRun = run
	g.TestRun.Rerun = gotest.Rerun(run)
	if run.Outcome == model.TestFailed {
		g.Test = cmp.Or(run.Name, run.Package)
		if run.Runner != "" {
			g.Test = cmp.Or(g.Test, "The test")
		}
	}
	r := &model.Report{Schema: model.ReportSchema, Groups: []model.Group{g}}
	hypotheses.SetVerdict(r)
	hypotheses.Decide(r)
	return r
}

// name returns a name that no other run has: TestA, or TestA#6 for its sixth run.
func (d *Diagnosis) name(r model.TestRun) string {
	base := cmp.Or(r.Name, r.Package)
	if r.Number > 0 {
		base += fmt.Sprintf("#%d", r.Number)
	}

	if r.Unsplit != "" && base == "" {
		base = "cluster"
	}

	name := base
	if d.names[name] && r.Package != "" && r.Unsplit == "" {
		name = r.Package + "." + base
	}

	for n := 2; d.names[name]; n++ {
		name = fmt.Sprintf("%s-%d", base, n)
	}

	d.names[name] = true
	return name
}
