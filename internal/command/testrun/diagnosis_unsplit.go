package testrun

import (
	"context"
	"io"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
)

const unsplitLines = "the output does not show which test printed each Raft line"

// unsplitTests judges the tests that have no Raft lines of their own by those that they share with others: first those of their class,
// and then those outside of all classes.
func (d *Diagnosis) unsplitTests(ctx context.Context) error {
	waiting, blocks := map[*gotest.Run][]*gotest.Run{}, []silentRun{}
	for _, r := range d.unsplit {
		waiting[r.Shared] = append(waiting[r.Shared], r.Run)
		for b := r.Shared; b != nil && !slices.ContainsFunc(blocks, func(o silentRun) bool { return o.Run == b }); b = b.Shared {
			blocks = append(blocks, silentRun{b, r.output})
		}
	}
	slices.SortStableFunc(blocks, func(a, b silentRun) int { return countWider(b.Run) - countWider(a.Run) })

	for _, b := range blocks {
		tests := waiting[b.Run]
		if len(tests) == 0 || ctx.Err() != nil {
			continue
		}

		p, _, err := d.copyOnce(ctx, b.output, b.Run)
		if p == nil && err == nil {
			waiting[b.Shared] = append(waiting[b.Shared], tests...)
			continue
		} else if err == nil {
			err = d.judgeUnsplit(ctx, p, b.Run, tests)
			p.close()
		}
		if err != nil {
			return err
		}
	}

	for _, r := range waiting[nil] {
		d.leaveOpen(r, noOwnLines, "if this test runs Raft, "+r.ToCapture)
	}
	d.unsplit = nil
	return nil
}

func countWider(block *gotest.Run) (n int) {
	for ; block.Shared != nil; block = block.Shared {
		n++
	}
	return n
}

// unsplitOutput is the lines that some tests share, and their clusters.
type unsplitOutput struct {
	*separation
	lines *excerpt
	block *gotest.Run
}

// judgeUnsplit judges the lines p of a block, which any of tests may have printed, among others.
func (d *Diagnosis) judgeUnsplit(ctx context.Context, p *excerpt, block *gotest.Run, tests []*gotest.Run) error {
	s, err := separate(ctx, p.held(), d.q.Formats)
	if err != nil {
		return err
	}
	u := unsplitOutput{s, p, block}

	failed := gotest.Failed(tests)
	if len(failed) == 0 {
		return d.judgeEachCluster(ctx, u, tests)
	}

	var unplaced []*gotest.Run
	for _, r := range failed {
		before := len(d.runs)
		if err := d.judgePlaced(ctx, u, r); err != nil {
			return err
		}
		if len(d.runs) == before {
			unplaced = append(unplaced, r)
		}
	}
	return d.judgeUnplaced(ctx, u, unplaced, unsplitLines)
}

// judgeEachCluster judges the clusters of tests that did not fail.
func (d *Diagnosis) judgeEachCluster(ctx context.Context, u unsplitOutput, tests []*gotest.Run) error {
	run := model.TestRun{Runner: u.block.Runner, Package: u.block.Package, Name: u.block.Name, Outcome: model.TestPassed,
		Unsplit: u.block.ToCapture}
	isAborted := slices.ContainsFunc(tests, func(r *gotest.Run) bool { return r.Aborted })

	for i, c := range u.all {
		if isAborted && i == len(u.all)-1 {
			run.Outcome = model.TestUnfinished
		}
		if c.isParallel {
			report := openReport(run, mixedClusters, run.Unsplit)
			d.runs = append(d.runs, judgedRun{TestRun: run, name: d.name(run), report: report})
		} else if err := d.judgeCluster(ctx, u, c, run); err != nil {
			return err
		}
	}
	return nil
}

// judgePlaced judges a failed test if its lines are known after all: their group is its name, the command ran a single cluster, or
// one cluster ran between the previous result and its own.
func (d *Diagnosis) judgePlaced(ctx context.Context, u unsplitOutput, r *gotest.Run) error {
	groups := slices.DeleteFunc(slices.Clone(u.groups), func(g string) bool { return !isNamedAfter(g, r.Name) })
	if hasRunOnce := r.Runs == 0 && !r.IsRepeated; hasRunOnce && len(groups) > 0 { // all attempts have the same name
		lines := &excerpt{Output: u.lines.Output, before: u.lines.before}
		defer lines.close()
		return d.judgeExcerpt(ctx, judgedRun{TestRun: r.TestRun, groups: groups}, lines)
	}

	// The results and the lines may come through different pipes, so the ends of a cluster can overtake them.
	own := slices.DeleteFunc(slices.Clone(u.all), func(c *testCluster) bool {
		middle := (c.from + c.to) / 2
		isInTurn := c.hasStart && r.Turn[0] < middle && middle < r.Turn[1]
		return !isInTurn && r.Runner != model.PlainCommand
	})
	if len(own) != 1 || own[0].isParallel {
		return nil
	}

	u.all = slices.DeleteFunc(u.all, func(c *testCluster) bool { return c == own[0] })
	return d.judgeCluster(ctx, u, own[0], r.TestRun)
}

// isNamedAfter reports whether a group is the name of a test, with or without its class. "/" or "-" and a suffix may follow.
func isNamedAfter(group, test string) bool {
	short := test[strings.LastIndexAny(test, ".:")+1:]
	return short != "" && slices.ContainsFunc([]string{test, short}, func(name string) bool {
		rest, ok := strings.CutPrefix(group, name)
		endsName := rest == "" || rest == "()" || rest[0] == '/' || rest[0] == '-'
		return ok && endsName
	})
}

// judgeUnplaced handles failed tests of which any cluster may be the own. A test that passes may leave its cluster stalled, so only
// a cluster that breaks a rule of Raft is reported: that is a bug, whichever test has met it. The other tests get the summary. That does
// not say that no rule is broken, since a lost log looks like the start of another cluster.
func (d *Diagnosis) judgeUnplaced(ctx context.Context, u unsplitOutput, failed []*gotest.Run, summary string) error {
	if len(failed) == 0 {
		return nil
	}

	var faulty, doubtful []*testCluster
	for _, c := range u.all {
		probe := Diagnosis{q: d.q, names: map[string]bool{}}
		probe.q.KeepsRuns, probe.q.StuckWrites = false, nil
		if !c.isParallel {
			if err := probe.judgeCluster(ctx, u, c, model.TestRun{Runner: u.block.Runner, Outcome: model.TestFailed}); err != nil {
				return err
			}
		}
		if slices.ContainsFunc(probe.runs, judgedRun.breaksRule) {
			faulty = append(faulty, c)
		} else if slices.ContainsFunc(probe.runs, func(r judgedRun) bool { return r.doubt != "" }) {
			doubtful = append(doubtful, c)
		}
	}
	faulty = append(faulty, doubtful...)

	// The tests and their clusters are in the same order. If their numbers differ, any pairing is as good as another.
	if slices.ContainsFunc(u.all, func(c *testCluster) bool { return c.isParallel }) {
		summary += ", and several clusters ran at once"
	}
	for i, r := range failed {
		if i >= len(faulty) {
			d.leaveOpen(r, summary, u.block.ToCapture)
			continue
		}

		r.Unsplit = u.block.ToCapture
		if err := d.judgeCluster(ctx, u, faulty[i], r.TestRun); err != nil {
			return err
		}
	}
	return nil
}

// breaksRule reports whether a run's answer blames the program, and not a fault that a test can inject.
func (r judgedRun) breaksRule() bool {
	return r.isUnsafe() || slices.ContainsFunc(r.report.Answer.Deviations, func(d model.Deviation) bool {
		return (d.Explains || d.IsInvariant) && d.Certainty != model.Possible
	})
}

// judgeCluster adds the report on one cluster, as a run of a test.
func (d *Diagnosis) judgeCluster(ctx context.Context, u unsplitOutput, c *testCluster, run model.TestRun) error {
	own := &excerpt{Output: u.lines.Output, before: u.lines.before}
	defer own.close()

	if len(u.turns) > 1 {
		if err := own.skipTo(c.from); err != nil {
			return err
		}

		// A stack trace may follow the last event.
		rest := *own
		if i := slices.IndexFunc(u.turns, func(t turn) bool { return t.line > c.to }); i >= 0 && rest.skipTo(u.turns[i].line) == nil {
			own.Text = io.NewSectionReader(own.Text, 0, own.Text.Size()-rest.Text.Size())
		}
		if err := own.keepLines(func(_ []byte, number int64) bool { return u.clusterAt(number) == c }); err != nil {
			return err
		}
	}
	return d.judgeExcerpt(ctx, judgedRun{TestRun: run, isMixed: c.mayOverlap, toSplit: u.block.ToCapture}, own)
}

// failedCommand judges the whole output of a command that has failed, and whose runner is not known. It reports whether the output has
// the statements: other logs do not show reliably where a cluster starts.
func (d *Diagnosis) failedCommand(ctx context.Context, o analysis.Output) (bool, error) {
	p, isStated := &excerpt{Output: o}, false
	if err := p.eachLine(func(line []byte, _ int64) { isStated = isStated || isStatement(line) }); err != nil || !isStated {
		return false, err
	}

	run := &gotest.Run{TestRun: model.TestRun{Runner: model.PlainCommand, Outcome: model.TestFailed},
		ToCapture: "have the runner write JUnit XML, and pass that file with --logs"}
	d.failed, d.names, d.isAlone = []*gotest.Run{run}, map[string]bool{}, true
	if err := d.judgeUnsplit(ctx, p, run, d.failed); err != nil {
		return true, err
	}
	return true, d.conclude(ctx, nil, nil)
}
