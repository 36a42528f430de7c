package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag/cluster"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/evidence"
	"github.com/raftdiag/raftdiag/internal/lab"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/timeline"
)

func newGrade() *cobra.Command {
	var (
		e        grader
		seeds    string
		names    []string
		damages  []string
		specs    []string
		full     bool
		evidence bool
		verbose  bool
		quiet    bool
	)

	cmd := &cobra.Command{
		Use:   "grade",
		Short: "Measure diagnostic accuracy on injected faults",
		Long: `grade runs the reference cluster on a virtual clock with known faults and with
harmless look-alikes, damages the logs, diagnoses them, and compares each diagnosis
with the ground truth. The seed varies the nodes, groups, timers, latencies, clocks,
election settings and log format. The same seed always produces identical logs. Seeds above 100 add reordered messages, staggered
starts, idle periods and graceful shutdowns.

A fault that has no impact, compared with the same run without it, is graded as
healthy. Simple baselines are graded alongside raftdiag. Some cases, and the seeds
from ` + fmt.Sprint(lab.HeldOutSeeds) + ` upwards, are held out and reported separately.

Damages: ` + damageNames() + `.`,
		Example: `  raftdiag grade
  raftdiag grade --seeds 1-50 -o markdown=accuracy.md -o json=marks.json
  raftdiag grade --faults drop-responses,healthy --damage none,drop20 -v
  raftdiag grade --damage transport,mixed --seeds 1-2
  raftdiag grade --from-boot --damage none,transport --seeds 1-2 -v
  raftdiag grade --faults partition --seeds 7 --keep wrong/
  raftdiag grade --full -o markdown=accuracy.md`,
		Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			outs, err := parseOutputs(specs, gradeFormats)
			if err != nil {
				return err
			}

			var p matrix
			if p.first, p.last, err = parseSeeds(seeds); err != nil {
				return err
			}
			if p.cases, err = parseCases(names); err != nil {
				return err
			}
			if p.damages, err = parseDamages(damages); err != nil {
				return err
			}

			if e.fromBoot {
				p.cases = slices.DeleteFunc(p.cases, func(c cluster.FaultInfo) bool { return !c.CanBeginAtBoot() })
				if len(p.cases) == 0 {
					return exit.Usagef("--from-boot: none of these faults can start at boot")
				}
			}

			p.evidence = evidence
			e.matrices = []matrix{p}
			if full {
				e.matrices = fullMatrices()
			}
			if e.parallel < 1 {
				return exit.Usagef("--parallel must be at least 1")
			}
			if err := e.checkKeep(); err != nil {
				return err
			}

			e.reportProgress(cmd.ErrOrStderr(), verbose, quiet)
			t, err := e.run(cmd.Context())
			if err != nil {
				return err
			}

			tables := t.Tables()
			stdout := cmd.OutOrStdout()
			return writeAll(outs, stdout, renderOptions(stdout, colorNever), func(format string, w io.Writer, _ report.Options) error {
				switch format {
				case "json":
					enc := json.NewEncoder(w)
					enc.SetIndent("", " ")
					return enc.Encode(t)
				case "markdown":
					_, err := io.WriteString(w, lab.Markdown(tables))
					return err
				}
				_, err := io.WriteString(w, lab.Text(tables))
				return err
			})
		},
	}

	outputFlag(cmd, &specs, gradeFormats)
	flags := cmd.Flags()
	flags.StringVar(&seeds, "seeds", "1-10", "range of seeds, as `FIRST-LAST`")
	flags.StringSliceVar(&names, "faults", nil,
		"only these `FAULTS`; all includes the held-out ones; harmless selects the look-alikes (default all except the held-out ones)")
	flags.StringSliceVar(&damages, "damage", []string{"none"}, "`DAMAGES` to apply to each run's logs, or all")
	flags.BoolVar(&full, "full", false, "run the whole matrix of cases, seeds and damages (an hour on two cores)")
	cmd.MarkFlagsMutuallyExclusive("full", "faults")
	cmd.MarkFlagsMutuallyExclusive("full", "seeds")
	cmd.MarkFlagsMutuallyExclusive("full", "damage")
	flags.BoolVar(&evidence, "evidence", false, "report the fewest lines that reproduce each undamaged run's verdict")
	cmd.MarkFlagsMutuallyExclusive("full", "evidence")
	flags.BoolVar(&e.fromBoot, "from-boot", false, "inject each fault as NAME:at=0s, before the first message")
	cmd.MarkFlagsMutuallyExclusive("full", "from-boot")
	flags.IntVar(&e.parallel, "parallel", runtime.NumCPU(), "number of concurrent runs")
	flags.StringVar(&e.keep, "keep", "", "keep the logs and truth.json of each misdiagnosed run in `DIR`")
	flags.BoolVar(&e.noBaselines, "no-baselines", false, "grade raftdiag only")
	flags.BoolVarP(&verbose, "verbose", "v", false, "print each misdiagnosed run")
	flags.BoolVarP(&quiet, "quiet", "q", false, "suppress progress")
	complete(cmd, "faults", faultNames())
	return cmd
}

var gradeFormats = []string{"text", "json", "markdown"}

func damageNames() string {
	var names []string
	for _, d := range lab.Damages() {
		names = append(names, d.Name)
	}
	return strings.Join(names, ", ")
}

func parseSeeds(s string) (first, last uint64, err error) {
	if n, err := fmt.Sscanf(s, "%d-%d", &first, &last); err == nil && n == 2 && first <= last {
		return first, last, nil
	}
	if n, err := fmt.Sscanf(s, "%d", &first); err == nil && n == 1 && !strings.Contains(s, "-") {
		return first, first, nil
	}
	return 0, 0, exit.Usagef("--seeds %s: invalid range (hint: 1-50)", s)
}

func parseCases(names []string) ([]cluster.FaultInfo, error) {
	all := lab.Cases()
	if len(names) == 0 {
		return slices.DeleteFunc(all, func(c cluster.FaultInfo) bool { return lab.HeldOut(c.Name) }), nil
	}

	switch {
	case slices.Equal(names, []string{"all"}):
		return all, nil
	case slices.Equal(names, []string{"harmless"}):
		return slices.DeleteFunc(all, func(c cluster.FaultInfo) bool { return !lab.Harmless(c) }), nil
	}

	var list []cluster.FaultInfo
	for _, name := range names {
		i := slices.IndexFunc(all, func(c cluster.FaultInfo) bool { return c.Name == name })
		if i < 0 {
			return nil, exit.Usagef("unknown fault %q%s", name, didYouMean(name, faultNames()))
		}
		list = append(list, all[i])
	}
	return list, nil
}

func parseDamages(names []string) ([]lab.Damage, error) {
	var list []lab.Damage
	for _, name := range names {
		d, ok := lab.DamageByName(name)
		if name == "all" {
			list = append(list, lab.Damages()...)
			continue
		}
		if !ok {
			return nil, exit.Usagef("unknown damage %q (hint: %s, or all)", name, damageNames())
		}
		list = append(list, d)
	}
	return list, nil
}

// A grader simulates runs and grades their diagnoses.
type grader struct {
	matrices    []matrix
	parallel    int
	keep        string   // directory for the logs of misdiagnosed runs
	kept        sync.Map // the directories that have been written there
	noBaselines bool
	fromBoot    bool // each fault is NAME:at=0s
	onProgress  func(done, all int, marks []*lab.Scorecard)
}

// A matrix is the cross product of cases, a range of seeds and damages.
type matrix struct {
	cases       []cluster.FaultInfo
	first, last uint64
	damages     []lab.Damage
	evidence    bool // also minimise the evidence of undamaged runs
}

// runs returns the number of simulations. All damages share one.
func (p *matrix) runs() int { return len(p.cases) * int(p.last-p.first+1) }

// fullMatrices returns the runs of make accuracy: 50 seeds of every case (the first few under all damages), enough further
// seeds to exceed 2,000 harmless runs, and the held-out seeds.
func fullMatrices() []matrix {
	all := lab.Cases()
	harmlessCases := slices.DeleteFunc(slices.Clone(all), func(c cluster.FaultInfo) bool { return !lab.Harmless(c) })
	none := lab.Damages()[:1]
	last := 1 + uint64(2000/len(harmlessCases))
	return []matrix{
		{cases: all, first: 1, last: fullDamaged, damages: lab.Damages(), evidence: true},
		{cases: all, first: fullDamaged + 1, last: 50, damages: none},
		{cases: harmlessCases, first: 51, last: max(last, 51), damages: none},
		{cases: all, first: lab.HeldOutSeeds, last: lab.HeldOutSeeds + 9, damages: none},
	}
}

// fullDamaged is the number of seeds that --full grades under all damages.
const fullDamaged = 3

// reportProgress prints progress to w: continuously on a terminal, otherwise every 10 %.
func (e *grader) reportProgress(w io.Writer, verbose, quiet bool) {
	start, tenth := time.Now(), 0
	terminal := stream.IsTerminal(w)
	e.onProgress = func(done, all int, marks []*lab.Scorecard) {
		if verbose {
			for _, m := range marks {
				if m.Tool == "raftdiag" && m.Grade != lab.Right {
					fmt.Fprintf(w, "%-8s %s, %s: %s (verdict %s, impact %s)\n", m.Grade, m.Plan, m.Damage, m.Why, m.Verdict, m.Impact)
				}
			}
		}

		if quiet {
			return
		}

		spent := time.Since(start)
		left := (spent * time.Duration(all-done) / time.Duration(done)).Round(time.Second)
		switch {
		case terminal && done < all:
			fmt.Fprintf(w, "\r\x1b[K%d of %d runs, %s left", done, all, left)
		case terminal:
			fmt.Fprint(w, "\r\x1b[K")
		case done*10/all > tenth:
			tenth = done * 10 / all
			fmt.Fprintf(w, "%d of %d runs, %s left\n", done, all, left)
		}
	}
}

// run grades all matrices, stopping at the first error.
func (e *grader) run(ctx context.Context) (*lab.Tally, error) {
	type task struct {
		*matrix
		c    cluster.FaultInfo
		seed uint64
	}

	all := 0
	for i := range e.matrices {
		all += e.matrices[i].runs()
	}

	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)

	tasks := make(chan task)
	t := &lab.Tally{}
	var mu sync.Mutex
	var wg sync.WaitGroup
	for range max(1, e.parallel) {
		wg.Go(func() {
			defer abort.ExitOnPanic()

			for k := range tasks {
				r, marks, err := e.grade(ctx, k.matrix, k.c, k.seed)
				if err != nil {
					cancel(fmt.Errorf("grade %s with seed %d: %w", k.c.Name, k.seed, err))
					continue
				}
				mu.Lock()
				t.Add(r, marks)
				if e.onProgress != nil {
					e.onProgress(t.Runs, all, marks)
				}
				mu.Unlock()
			}
		})
	}

	for i := range e.matrices {
		p := &e.matrices[i]
		for seed := p.first; seed <= p.last && ctx.Err() == nil; seed++ {
			for _, c := range p.cases {
				select {
				case tasks <- task{p, c, seed}:
				case <-ctx.Done():
				}
			}
		}
	}

	close(tasks)
	wg.Wait()
	return t, context.Cause(ctx)
}

// grade simulates one run and grades the diagnosis of its logs under each damage.
func (e *grader) grade(ctx context.Context, p *matrix, c cluster.FaultInfo, seed uint64) (*lab.Run, []*lab.Scorecard, error) {
	plan, err := lab.Draw(c, seed)
	if err != nil {
		return nil, nil, err
	}
	if e.fromBoot {
		plan.FromBoot()
	}

	run, err := plan.Do(ctx)
	if err != nil {
		return nil, nil, err
	}

	var marks []*lab.Scorecard
	for _, d := range p.damages {
		files := run.Logs(d)
		got, err := diagnoseFiles(ctx, files, seed%5 == 1, p.evidence && d.Name == "none")
		if err != nil {
			return nil, nil, err
		}

		m := run.Judge(files, d, got)
		marks = append(marks, m)
		for _, b := range lab.Baselines() {
			if d.Name == "none" && !e.noBaselines {
				marks = append(marks, run.Compare(b, files, d))
			}
		}

		if e.keep != "" && m.Grade != lab.Right {
			if err := e.keepRun(e.keptDir(c, seed, d), files, run); err != nil {
				return nil, nil, err
			}
		}
	}
	return run, marks, nil
}

// keptDir returns the directory for the logs of a misdiagnosed run.
func (e *grader) keptDir(c cluster.FaultInfo, seed uint64, d lab.Damage) string {
	return filepath.Join(e.keep, fmt.Sprintf("%s-%d-%s", c.Name, seed, d.Name))
}

// keepRun stores a run once, although the flags may select it several times.
func (e *grader) keepRun(dir string, files []simlog.File, run *lab.Run) error {
	if _, isKept := e.kept.LoadOrStore(dir, true); isKept {
		return nil
	}
	return store(dir, files, run)
}

// checkKeep refuses a --keep that has the directory of one of the runs, since any of them may be misdiagnosed.
func (e *grader) checkKeep() error {
	if entries, _ := os.ReadDir(e.keep); len(entries) == 0 { // without --keep, or if it is missing
		return nil
	}

	for _, p := range e.matrices {
		for seed := p.first; seed <= p.last; seed++ {
			for _, c := range p.cases {
				for _, d := range p.damages {
					if err := overwrite.CheckNew(e.keptDir(c, seed, d)); err != nil {
						return exit.Usagef("--keep: %w", err)
					}
				}
			}
		}
	}
	return nil
}

// writeLogs writes files under dir and returns their paths.
func writeLogs(dir string, files []simlog.File) (paths []string, err error) {
	for _, f := range files {
		path := filepath.Join(dir, filepath.FromSlash(f.Name))
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			return nil, err
		}
		if err := overwrite.WriteNew(path, f.Data, 0o666); err != nil {
			return nil, err
		}
		paths = append(paths, path)
	}
	return paths, nil
}

const truthFile = "truth.json"

// store writes the logs of a run and its truth.json to dir. It replaces no file.
func store(dir string, files []simlog.File, run *lab.Run) error {
	if err := os.MkdirAll(dir, 0o777); err != nil { // a run may have no lines
		return err
	}
	if _, err := writeLogs(dir, files); err != nil {
		return err
	}

	truth, err := json.MarshalIndent(run.GroundTruth(), "", "  ")
	if err != nil {
		return err
	}
	return overwrite.WriteNew(filepath.Join(dir, truthFile), append(truth, '\n'), 0o666)
}

// diagnoseFiles diagnoses files as analyze would. It recovers from a panic, which is graded as wrong. The extras are
// optional because pairs doubles the cost and minimize multiplies it by about 100.
func diagnoseFiles(ctx context.Context, files []simlog.File, pairs, minimize bool) (got lab.Diagnosis, err error) {
	defer func() {
		if r := recover(); r != nil {
			first, _, _ := strings.Cut(fmt.Sprint(r), "\n")
			got = lab.Diagnosis{Crash: "panic: " + first}
		}
	}()

	dir, err := abort.MkdirTemp("raftdiag-grade-*")
	if err != nil {
		return got, err
	}
	defer func() { err = errors.Join(err, abort.RemoveAll(dir)) }()

	inputs, err := writeLogs(dir, files)
	if err != nil || len(inputs) == 0 {
		return got, err
	}

	q := analysis.Query{Inputs: inputs, Jobs: 1}
	r, err := analysis.Read(ctx, q)
	if err != nil {
		return got, err
	}
	defer r.Close()

	got.Report, got.Alike = r.JudgeFor(q), hypotheses.LookAlike
	got.Paired = pairs
	if pairs {
		got.Pairs = pairsOf(r.Timelines, dir)
	}
	if minimize && got.Report.Verdict != nil && *got.Report.Verdict != model.Healthy {
		got.Evidence, err = minimizeEvidence(ctx, r, q, got.Report)
	}
	return got, err
}

// labEffort bounds the minimisation by the number of analyses instead of time, so grades are the same on any machine.
var labEffort = evidence.Effort{Analyses: 300, Time: 24 * time.Hour}

// minimizeEvidence measures the smallest set of lines found to reproduce the report's verdict.
func minimizeEvidence(ctx context.Context, r *analysis.Logs, q analysis.Query, rep *model.Report) (*lab.Evidence, error) {
	dir, err := abort.MkdirTemp("raftdiag-few-*")
	if err != nil {
		return nil, err
	}
	defer abort.RemoveAll(dir)

	f := &lab.Evidence{}
	for _, in := range rep.Inputs {
		f.Of += int(in.Lines)
	}

	cut, err := r.WriteEvidence(ctx, q, rep, dir, labEffort)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if err == nil {
		f.Lines, f.Same = cut.Lines, true
	}
	return f, nil
}

// pairsOf lists the sends and receives that the timelines matched with each other.
func pairsOf(all *timeline.Timelines, dir string) (list []lab.Pair) {
	position := func(l *timeline.Lane, i int32) model.Position {
		p := l.Event(int(i)).Pos
		p.Source = filepath.ToSlash(strings.TrimPrefix(strings.TrimPrefix(p.Source, dir), string(filepath.Separator)))
		return p
	}

	for _, g := range all.Groups() {
		for _, t := range all.Build(g) {
			for _, l := range t.Lanes {
				for _, c := range l.Channels(timeline.Out) {
					p := t.Pair(c)
					for k, r := range p.ReceiveOf {
						if r >= 0 {
							list = append(list, lab.Pair{Send: position(p.From, p.Sends[k]), Receive: position(p.To, p.Receives[r])})
						}
					}
				}
			}
		}
	}
	return list
}
