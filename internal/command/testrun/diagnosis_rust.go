package testrun

import (
	"context"
	"io"
	"math"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
)

const (
	separateRustTests = "run the test alone, with cargo nextest, or with cargo test -- --test-threads=1 2>&1"
	sharedNote        = "the output does not show which of the parallel tests printed each line (hint: " + separateRustTests + ")"
)

// A silentRun is a run of a Rust test that has no Raft lines of its own.
type silentRun struct {
	*gotest.Run
	output analysis.Output
}

// isAboutRaft reports whether an event shows that a test runs Raft. Any program can panic.
func isAboutRaft(e *model.Event) bool {
	if e.Kind == model.Panicked {
		return e.Has(model.HasCommit)
	}
	return e.Symptom == nil || e.Symptom.Sign != model.OtherLine
}

// rustTest judges a run of a Rust test by its own lines, or leaves it for silentTests.
func (d *Diagnosis) rustTest(ctx context.Context, o analysis.Output, r *gotest.Run) error {
	if r.Outcome == model.TestFailed {
		r.Failure = d.readFailure(o, r, r.Name)
	}

	p, err := copyRun(o, r, false)
	if err != nil {
		return err
	}
	defer p.close()

	hasRaft := false
	res, err := eachEvent(ctx, p.held(), d.q.Formats, func(e *model.Event) {
		hasRaft = hasRaft || isAboutRaft(e)
	})
	if err != nil {
		return err
	}
	defer res.Close()

	before := len(d.runs)
	if hasRaft {
		err = d.judgeExcerpt(ctx, judgedRun{TestRun: r.TestRun}, p)
	}
	if len(d.runs) == before {
		d.silent = append(d.silent, silentRun{r, o})
	}
	return err
}

// silentTests judges the lines that parallel tests share, and gives every other failed test a report with its message.
// whole is the output that shared lines refer to, if that is not each run's own.
func (d *Diagnosis) silentTests(ctx context.Context, whole *analysis.Output) error {
	hasSharedLogs := map[*gotest.Run]bool{}
	d.sharedReports = map[*gotest.Run]*model.Report{}
	for _, r := range d.silent {
		if _, isDone := hasSharedLogs[r.Shared]; isDone || r.Shared == nil || r.Outcome != r.Shared.Outcome {
			continue
		}
		if whole != nil {
			r.output = *whole
		}
		var err error
		if hasSharedLogs[r.Shared], err = d.sharedLines(ctx, r); err != nil {
			return err
		}
	}

	hasLogs := len(d.runs) > 0
	for _, has := range hasSharedLogs {
		hasLogs = hasLogs || has
	}

	if !hasLogs && whole == nil { // analyze reports that it has read nothing
		return nil
	}

	for _, r := range d.silent {
		isJudged := slices.ContainsFunc(d.runs, func(j judgedRun) bool { return j.TestRun == r.TestRun })
		isNeeded := r.Outcome == model.TestFailed || hasSharedLogs[r.Shared] && len(d.runs) == 0
		if isJudged || !isNeeded {
			continue
		}

		ask := "if this test runs Raft, trace it: raftdiag run --trace -- cargo test"
		if hasSharedLogs[r.Shared] {
			ask = separateRustTests
		}

		run := judgedRun{TestRun: r.TestRun, name: d.name(r.TestRun), report: openReport(r.TestRun, noOwnLines, ask)}
		d.runs = append(d.runs, run)
		if hasSharedLogs[r.Shared] && d.sharedReports[r.Shared] == nil {
			d.sharedReports[r.Shared] = run.report
		}
	}
	return nil
}

// sharedLines judges the lines that r shares with parallel tests, and reports whether any is about Raft. Merged clusters
// would look faulty, so it takes only the groups in which each node starts once. A passing test may leave its cluster
// broken, so if a test failed it takes only the groups whose lines end just before a failure.
func (d *Diagnosis) sharedLines(ctx context.Context, r silentRun) (hasRaft bool, err error) {
	p, err := copyRun(r.output, r.Shared, false)
	if err != nil {
		return false, err
	}
	defer p.close()

	starts, lastLine := map[string][]model.NodeID{}, map[string]int64{}
	var started clusterStarts
	res, err := eachEvent(ctx, p.held(), d.q.Formats, func(e *model.Event) {
		started.observe(e)
		if e.Kind == model.Booted {
			starts[e.Group] = append(starts[e.Group], e.Node)
		}
		if isAboutRaft(e) {
			lastLine[e.Group] = max(lastLine[e.Group], e.Pos.Line)
		}
	})
	if err != nil {
		return false, err
	}
	defer res.Close()

	run := judgedRun{TestRun: r.Shared.TestRun, note: sharedNote}
	for group, nodes := range starts {
		slices.Sort(nodes)
		isOneCluster := len(slices.Compact(nodes)) == len(nodes)
		if isOneCluster && (run.Outcome != model.TestFailed || r.Shared.IsBeforeFailure(lastLine[group])) {
			run.groups = append(run.groups, group)
		}
	}

	if len(run.groups) == 0 {
		return len(lastLine) > 0, d.judgeInTurn(ctx, r.Shared, p, started.all)
	}

	var failed []string
	for _, f := range d.failed {
		if f.Shared == r.Shared {
			failed = append(failed, f.Name)
		}
	}

	if len(failed) == 1 {
		run.TestRun = r.TestRun
	}

	before := len(d.runs)
	err = d.judgeExcerpt(ctx, run, p)
	if len(d.runs) == before {
		return true, err
	}

	rep := d.runs[before].report
	if len(failed) > 1 { // any of them may own a group
		for i := range rep.Groups {
			rep.Groups[i].Test = phrase.List(failed)
		}
	}
	rep.Notes = append(rep.Notes, run.note)
	d.sharedReports[r.Shared] = rep
	return true, err
}

// judgeInTurn judges shared lines in which one cluster runs after another, as with cargo test -q -- --test-threads=1. A cluster is a
// test's if it starts after the previous result, and ends before that test's own. Without a failure, each is judged as a passing run.
func (d *Diagnosis) judgeInTurn(ctx context.Context, shared *gotest.Run, p *excerpt, all clusters) error {
	if !slices.ContainsFunc(all, func(c *cluster) bool { return c.hasVote }) { // nothing would show that clusters overlap
		return nil
	}
	for k := range all {
		if all[:k+1].endInParallel() {
			return nil
		}
	}

	inTurn := all.countInTurn(shared.Results)
	for k, c := range all[:inTurn] {
		end := int64(math.MaxInt64)
		if k+1 < len(all) {
			end = all[k+1].from
		}

		run := judgedRun{TestRun: shared.TestRun, isMixed: mayRunBeside(shared, all[:k], c), toSplit: separateRustTests}
		i := slices.IndexFunc(d.silent, func(r silentRun) bool {
			isInTurn := r.Turn[0] <= c.from && max(c.from, c.lastReceipt) < r.Turn[1]
			return r.Shared == shared && isInTurn && r.Turn[1] <= end
		})
		if i >= 0 {
			run.TestRun, end = d.silent[i].TestRun, d.silent[i].Turn[1]
		} else if shared.Outcome != model.TestPassed {
			continue
		}

		if err := d.judgeLines(ctx, run, p, c.from, end); err != nil {
			return err
		}
	}

	// A failed test gets a report of its own from silentTests.
	if inTurn < len(all) && shared.Outcome != model.TestFailed {
		run := shared.TestRun
		run.Unsplit = separateRustTests
		d.runs = append(d.runs, judgedRun{TestRun: run, name: d.name(run), report: openReport(run, mixedClusters, run.Unsplit)})
	}
	return nil
}

// mayRunBeside reports whether one of the earlier clusters may still log beside c. The result before c proves nothing if tests run in
// parallel, since it may be that of any test. With -q, only a result among the messages of c shows that they do.
func mayRunBeside(shared *gotest.Run, earlier clusters, c *cluster) bool {
	isParallel := shared.IsParallel || hasResultIn(shared.Results, c.from, c.lastReceipt)
	return isParallel && slices.ContainsFunc(earlier, func(o *cluster) bool { return !o.hasEnded() })
}

// judgeLines judges the lines of p in [from, end), and drops those before them from p.
func (d *Diagnosis) judgeLines(ctx context.Context, run judgedRun, p *excerpt, from, end int64) error {
	if err := p.skipTo(from); err != nil {
		return err
	}
	own := &excerpt{Output: p.Output, before: p.before}
	defer own.close()

	if rest := *own; rest.skipTo(end) == nil { // otherwise no line follows
		own.Text = io.NewSectionReader(p.Text, 0, p.Text.Size()-rest.Text.Size())
	}
	return d.judgeExcerpt(ctx, run, own)
}
