package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"text/tabwriter"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/model"
)

// mostCalmPercent is the share of runs with visible harm that may be OK or RECOVERED.
const mostCalmPercent = 1

// The grades of a state.
const (
	alarm       = "alarm"        // DOWN, IMPAIRED or UNSAFE
	falseDown   = "false-down"   // writes are said to fail, and all succeed
	falseBreach = "false-breach" // writes are said to be lost or nodes to diverge, and neither has happened
	unknown     = "unknown"
	calm        = "calm" // OK or RECOVERED
)

// The grades of the audit, on a run that loses an acknowledged write or diverges.
const (
	unsafe = "unsafe"
	atRisk = "at-risk"
	missed = "missed"
)

// The grades of a cause.
const (
	ownPart   = "own-part"
	otherPart = "other-part"
	noPart    = "no-part"
)

// harmRules are the invariants that the truth can refute. A mutant may break any other without doing harm.
var harmRules = []string{causes.WriteLost, "commands-differ"}

// The rows of the table, besides the classes of visible harm.
const (
	allVisible = "visible harm in all"
	onlyUnsafe = "without it, but unsafe"
)

// A paperScore counts the grades in each row.
type paperScore map[string]map[string]int

// gradeRuns grades the program on the runs that are saved in dir.
func gradeRuns(o options, dir string, out io.Writer) error {
	names := listRuns(dir)
	if names == nil {
		return fmt.Errorf("no runs in %s (hint: save some with -paper -keep)", dir)
	}

	runs, answers, errs := make([]*paperRun, len(names)), make([]*model.Answer, len(names)), make([]error, len(names))
	var running sync.WaitGroup
	for job := range o.jobs {
		running.Go(func() {
			defer abort.ExitOnPanic()
			for i := job; i < len(names); i += o.jobs {
				if runs[i], answers[i], errs[i] = analyzeRun(o.program, filepath.Join(dir, names[i])); errs[i] != nil {
					return
				}
			}
		})
	}
	running.Wait()
	if err := errors.Join(errs...); err != nil {
		return err
	}

	sum, audits, parts := paperScore{}, map[string]int{}, map[string]int{}
	for i, r := range runs {
		a := answers[i]
		class := r.Class()
		if r.losesData() {
			class += "; loss: " + gradeAudit(a)
			audits[gradeAudit(a)]++
		}
		if r.IsVisible {
			class += "; " + r.gradePart(a)
			parts[r.gradePart(a)]++
		}
		fmt.Fprintf(out, "%-12s %s (%s) %s => %s: %s\n", sum.add(r, a), names[i], class, r.Mutant, a.State, a.Headline)
	}

	fmt.Fprintf(out, "\nlost writes or diverged: %d UNSAFE, %d with another breach, %d missed\n",
		audits[unsafe], audits[atRisk], audits[missed])
	fmt.Fprintf(out, "visible harm: %d name the mutated part, %d only other parts, %d none\n", parts[ownPart], parts[otherPart], parts[noPart])
	return errors.Join(sum.print(out), sum.check(o.need))
}

func (r *paperRun) losesData() bool { return r.Outcome.Lost != nil || r.Outcome.Diverged != nil }

func gradeAudit(a *model.Answer) string {
	switch {
	case a.Unsafe:
		return unsafe
	case paperraft.FindBreach(a) != "":
		return atRisk
	}
	return missed
}

// gradePart grades the parts of the first deviation. A panic is located by its frame, and blames no part of Raft.
func (r *paperRun) gradePart(a *model.Answer) string {
	if len(a.Deviations) == 0 {
		return noPart
	}

	named := a.Deviations[0].Parts
	switch {
	case slices.ContainsFunc(named, func(part string) bool { return slices.Contains(r.Parts, part) }):
		return ownPart
	case len(named) == 0, slices.Equal(named, []string{"panic"}):
		return noPart
	}
	return otherPart
}

// analyzeRun returns the truth of a saved run, and a program's answer on its logs.
func analyzeRun(program, dir string) (*paperRun, *model.Answer, error) {
	text, err := os.ReadFile(filepath.Join(dir, truthFile))
	if err != nil {
		return nil, nil, err
	}
	var r paperRun
	if err := json.Unmarshal(text, &r); err != nil {
		return nil, nil, fmt.Errorf("read the truth of %s: %w", dir, err)
	}

	var report struct{ Answer *model.Answer }
	text, exit := exec.Command(program, "analyze", "-q", "-o", "json", filepath.Join(dir, logsDir)).Output() // a fault is an exit code too
	if err := json.Unmarshal(text, &report); err != nil || report.Answer == nil {
		return nil, nil, errors.Join(fmt.Errorf("analyze %s: no answer", dir), exit, err)
	}
	return &r, report.Answer, nil
}

func (r *paperRun) grade(a *model.Answer) string {
	allSucceed := r.Harm.IsServing && !r.ShareFails
	claimsLoss := slices.ContainsFunc(a.Deviations, func(d model.Deviation) bool { return slices.Contains(harmRules, d.Rule) })
	switch {
	case claimsLoss && !r.losesData():
		return falseBreach
	case a.Unsafe:
		return alarm
	case a.State == model.Down && a.Scope == model.ClusterScope && allSucceed:
		return falseDown
	case a.State == model.Down, a.State == model.Impaired:
		return alarm
	case a.State == model.Open:
		return unknown
	}
	return calm
}

// add counts the answer on a run, and returns its grade.
func (s paperScore) add(r *paperRun, a *model.Answer) string {
	rows := []string{onlyUnsafe}
	if r.IsVisible {
		rows = []string{r.Class(), allVisible}
	}

	grade := r.grade(a)
	for _, row := range rows {
		if s[row] == nil {
			s[row] = map[string]int{}
		}
		s[row][grade]++
	}
	return grade
}

func (s paperScore) countRuns(row string) (n int) {
	for _, count := range s[row] {
		n += count
	}
	return n
}

// check fails unless need percent of the runs with visible harm raise an alarm, and few are calm. A need of 0 checks nothing.
func (s paperScore) check(need int) error {
	runs, grades := s.countRuns(allVisible), s[allVisible]
	switch {
	case need == 0:
	case grades[falseBreach]+s[onlyUnsafe][falseBreach] > 0:
		return errors.New("some runs get a false breach")
	case 100*grades[calm] > mostCalmPercent*runs:
		return fmt.Errorf("more than %d %% of the runs with visible harm are OK or RECOVERED", mostCalmPercent)
	case 100*grades[alarm] < need*max(runs, 1):
		return fmt.Errorf("fewer than %d %% of the runs with visible harm raise a true alarm", need)
	}
	return nil
}

func (s paperScore) print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintln(w, "\n\truns\talarm\tfalse DOWN\tfalse breach\tUNKNOWN\tOK or RECOVERED\t")
	for _, row := range slices.Sorted(maps.Keys(s)) {
		g := s[row]
		fmt.Fprintf(w, "%s\t%d\t%d\t%d\t%d\t%d\t%d\t\n", row, s.countRuns(row), g[alarm], g[falseDown], g[falseBreach], g[unknown], g[calm])
	}
	return w.Flush()
}
