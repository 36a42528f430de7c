package testrun

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/command/evidence"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report"
)

// A Diagnosis diagnoses the output of a command, treating each run of a test separately.
type Diagnosis struct {
	q           analysis.Query
	evidenceOut string // directory for evidence; empty for none
	stderr      io.Writer

	seeksBreaches bool // the command has succeeded, so nothing else needs evidence

	Report        *model.Report // nil if no line is about Raft
	selfReported  int           // failed tests that printed a report of their own
	EvidenceNotes string        // messages about --evidence-out, for stderr

	runs         []judgedRun
	failed       []*gotest.Run   // see gotest.Failed
	cutOff       *gotest.Run     // see findCutOff; may be nil
	names        map[string]bool // of the runs so far
	evidenceRuns int             // runs whose evidence was written
	firstFailure string          // the first failed run and its message, for an output without Raft lines
	isAlone      bool            // only one run is relevant

	readsTraces  bool               // follow the paths that test helpers print; a saved output may name any file
	results      []report.FailedRun // see failures
	extraResults int                // those among them for the further failed subtests of a run

	kept *os.File // see keep; may be nil

	args           []string // of the command under run
	isSuite        bool     // some run has a Runner
	hasBuildFailed bool     // and no test ran

	silent        []silentRun
	unsplit       []silentRun                   // see suiteTest
	sharedReports map[*gotest.Run]*model.Report // by gotest.Run.Shared
}

// A judgedRun is the report on one run of a test.
type judgedRun struct {
	model.TestRun
	name   string // unique among the runs
	report *model.Report
	note   string // a caveat on the attribution of lines to the run
	doubt  string // the safety violation that its lines show if they are those of one cluster

	isMixed bool     // see gotest.Run.Mixed
	toSplit string   // the step that gives an output which is not mixed; empty for Go
	trace   string   // the path of its logs, if these are not in the output
	groups  []string // only these are judged; nil means all

	query *analysis.Query // reads its logs again; may be nil
}

func (r judgedRun) isUnsafe() bool { return *r.report.Verdict == model.Unsafe }

// hasBreach reports whether the run is worth a report even if it has passed. The merged logs of two correct clusters also seem to
// break invariants; [Diagnosis.judge] has kept only those safety violations that cannot be such an artefact.
func (r judgedRun) hasBreach() bool { return r.isUnsafe() || !r.isMixed && showsBreach(r.report) }

// showsBreach reports whether r has a safety violation or a broken invariant.
func showsBreach(r *model.Report) bool {
	return slices.ContainsFunc(r.Groups, func(g model.Group) bool { return g.Verdict == model.Unsafe || answer.FailsAudit(&g) })
}

// hasOwnViolation reports whether a violation cannot be an artefact of mixing in another test's lines: either the program
// reported it, or a node restarted with its log but without its term, which no node of a new cluster does.
func (r judgedRun) hasOwnViolation() bool {
	keptLog := func(e model.Episode) bool {
		return len(e.Causes) > 0 && e.Causes[0].Name == causes.HardstateUnpersisted
	}
	return slices.ContainsFunc(r.report.Groups, func(g model.Group) bool {
		return slices.ContainsFunc(g.Episodes, keptLog) ||
			slices.ContainsFunc(g.Violations, func(v model.Violation) bool { return v.Unsafe && v.SelfReported })
	})
}

const (
	noOwnLines      = "no Raft log line is known to belong to this run"
	mixedClusters   = "several clusters ran at once, and the output does not show which test printed each line"
	separateGoTests = "run the tests again with go test -json -parallel 1, or log t.Name() under the key group"

	mixedNote = "this go test output does not show which test printed each line, " +
		"so lines from other tests may be included (hint: go test -v or -json)"
	lastClusterNote = "this go test output does not show which test printed each line, " +
		"so only the last cluster that started was analyzed (hint: go test -v or -json)"
	interleavedNote = "tests ran in parallel, so only lines printed through t.Log were read " +
		"(hint: log to t.Output(), or use go test -json -parallel 1)"
)

// tests diagnoses the runs in the outputs of tests, and reports whether there are any.
func (d *Diagnosis) tests(ctx context.Context, outputs []analysis.Output) (bool, error) {
	var all []*gotest.Run
	runs, seen := make([][]*gotest.Run, len(outputs)), map[string]bool{}
	for i, o := range outputs {
		sum := sha256.New()
		read, err := gotest.Read(io.TeeReader(io.NewSectionReader(o.Text, 0, o.Text.Size()), sum))
		if errors.Is(err, gotest.ErrBuildFailed) {
			d.hasBuildFailed = true
		} else if err != nil {
			return false, exit.Error{Code: exit.NoEvent, Err: fmt.Errorf("read %s: %w", o.Name, err)}
		}
		if key := string(sum.Sum(nil)); !seen[key] { // a copy of an output holds no further runs
			runs[i], seen[key] = read, true
		}
		all = append(all, runs[i]...)
	}

	for _, r := range all {
		useLauncher(r, d.args)
		d.isSuite = d.isSuite || r.Runner != ""
	}

	gotest.Number(all)
	d.failed, d.cutOff = gotest.Failed(all), findCutOff(all)
	d.names = map[string]bool{}
	d.isAlone = len(d.failed) == 1 || len(gotest.All(all)) == 1
	for i, o := range outputs {
		for _, r := range runs[i] {
			if err := d.test(ctx, o, r); err != nil {
				return false, err
			}
		}
	}

	if err := d.silentTests(ctx, nil); err != nil {
		return false, err
	}
	if err := d.unsplitTests(ctx); err != nil {
		return false, err
	}
	return len(all) > 0, d.conclude(ctx, outputs, all)
}

// conclude makes the report on all runs, once each is judged.
func (d *Diagnosis) conclude(ctx context.Context, outputs []analysis.Output, all []*gotest.Run) error {
	if len(d.runs) == 0 {
		if err := d.addUnattributed(ctx, outputs, gotest.All(all)); err != nil {
			return err
		}
	}

	d.addCutOff()
	d.Report = d.merge()
	if d.Report != nil && ctx.Err() != nil {
		d.Report.Notes = slices.Insert(d.Report.Notes, 0, "interrupted: later test runs were not read")
	}
	return nil
}

// test judges a run. Its subtests are judged one by one, unless the run has Raft lines of
// its own: then they share its cluster.
func (d *Diagnosis) test(ctx context.Context, o analysis.Output, r *gotest.Run) error {
	if ctx.Err() != nil {
		return nil
	}

	if d.readsTraces {
		if slices.ContainsFunc(r.Logs, isPresent) { // its subtests may have clusters of their own as well
			for _, sub := range gotest.All(r.Subtests) {
				if _, err := d.trace(ctx, o, sub); err != nil {
					return err
				}
			}
		}
		if found, err := d.trace(ctx, o, r); found || err != nil {
			return err
		}

		// A trace says more than the log lines in the parent's output.
		explains := func(sub *gotest.Run) bool {
			return sub.Outcome == r.Outcome && slices.ContainsFunc(sub.Logs, isPresent)
		}
		if slices.ContainsFunc(gotest.All(r.Subtests), explains) {
			return d.subtests(ctx, o, r)
		}
	}

	if r.IsRust {
		return d.rustTest(ctx, o, r)
	}
	if r.Runner != "" {
		return d.suiteTest(ctx, o, r)
	}
	if r.Reported {
		d.selfReported++
		return nil
	}

	p, err := copyRun(o, r, false)
	if err != nil {
		return err
	}
	defer func() { p.close() }()

	if len(r.Subtests) > 0 {
		if isShared, err := hasRaftLines(ctx, p.held(), d.q.Formats); err != nil {
			return err
		} else if !isShared {
			return d.subtests(ctx, o, r)
		}

		p.close()
		if p, err = copyRun(o, r, true); err != nil {
			return err
		}
	}

	run := judgedRun{TestRun: r.TestRun, isMixed: r.Mixed && !r.IsGrouped}
	failed := gotest.Failed([]*gotest.Run{r})
	if len(failed) == 1 {
		run.TestRun = failed[0].TestRun
	}

	if run.Outcome == model.TestFailed {
		if f := d.readFailure(o, r, run.Name); analysis.DependsOnOutput(f) || isOwnMessage(f) {
			run.Failure = f
			if len(failed) == 1 {
				failed[0].Failure = f // for its report, if it has no Raft lines
			}
		}
	}

	if len(r.Subtests) > 0 && len(failed) > 0 {
		if run.groups, err = d.findOwnGroups(ctx, p, failed); err != nil {
			return err
		}
	}

	if r.Interleaved {
		run.note = interleavedNote
	}

	if r.Mixed && !r.IsGrouped {
		run.note = mixedNote
		if r.Outcome == model.TestPassed {
			run.note = lastClusterNote
		}
	}

	if r.Mixed {
		started, err := findClusters(ctx, p.held(), d.q.Formats)
		if err != nil {
			return err
		}
		if started.endInParallel() {
			run.name, run.note, run.report = d.name(run.TestRun), "", openReport(run.TestRun, mixedClusters, separateGoTests)
			d.runs = append(d.runs, run)
			return nil
		}
		if err := p.skipTo(started.newestStart()); err != nil {
			return err
		}
	}
	return d.judgeExcerpt(ctx, run, p)
}

// findOwnGroups returns the groups in p that are named after some subtests. Any others may be those of their siblings.
func (d *Diagnosis) findOwnGroups(ctx context.Context, p *excerpt, subtests []*gotest.Run) (groups []string, err error) {
	res, err := eachEvent(ctx, p.held(), d.q.Formats, func(e *model.Event) {
		isOwn := func(r *gotest.Run) bool { return strings.Contains(r.Name, "/") && isNamedAfter(e.Group, r.Name) }
		if !slices.Contains(groups, e.Group) && slices.ContainsFunc(subtests, isOwn) {
			groups = append(groups, e.Group)
		}
	})
	if err != nil {
		return nil, err
	}
	return groups, res.Close()
}

// judgeExcerpt adds the report on a run's lines, without the text of the test.
func (d *Diagnosis) judgeExcerpt(ctx context.Context, run judgedRun, p *excerpt) error {
	if p.Text.Size() == 0 {
		return nil
	}
	if err := p.dropTestText(run.Failure, len(d.q.FormatFiles) > 0); err != nil {
		return err
	}
	return d.judge(ctx, run, nil, []parser.Held{p.held()})
}

func (d *Diagnosis) subtests(ctx context.Context, o analysis.Output, r *gotest.Run) error {
	for _, sub := range r.Subtests {
		if err := d.test(ctx, o, sub); err != nil {
			return err
		}
	}
	return nil
}

// readFailure returns why a run failed, or nil, and notes the first such reason.
func (d *Diagnosis) readFailure(o analysis.Output, r *gotest.Run, name string) *model.TestFailure {
	f := explainFailure(&d.q, o, r, "")
	if f != nil && d.firstFailure == "" {
		d.firstFailure = cmp.Or(name, "the test") + " failed after: " + f.Message
	}
	return f
}

// judge adds the report on a run, if its logs have lines about Raft.
func (d *Diagnosis) judge(ctx context.Context, run judgedRun, inputs []string, held []parser.Held) (err error) {
	run.name = d.name(run.TestRun)
	evidenceOut := d.evidenceOut
	switch {
	case d.evidenceRuns == maxEvidenceRuns, len(d.failed) > 0 && run.Outcome != model.TestFailed:
		evidenceOut = ""
	case evidenceOut != "" && !d.isAlone:
		evidenceOut = unusedPath(filepath.Join(evidenceOut, fileName(run.name)), "")
	}

	q := d.q
	q.Inputs, q.Held, q.Test, q.Groups = inputs, held, run.TestRun, run.groups
	run.report, err = d.diagnose(ctx, q, evidenceOut)
	if err == nil && run.report.Verdict == nil && len(testfail.Deviations(run.Failure)) > 0 {
		inputs := run.report.Inputs
		run.report, run.note = openReport(run.TestRun, noOwnLines, "trace the test with raftdiag run --trace"), ""
		run.report.Inputs = inputs
		q.QuoteSource(run.report)
	}

	if err != nil || run.report.Verdict == nil {
		delete(d.names, run.name)
		return err
	}

	toSplit, err := d.askToSplit(ctx, run, held)
	if err != nil {
		return err
	}
	if toSplit != "" {
		run.doubt = describeViolation(run.report)
		run.report = openReport(run.TestRun, "these lines come from several clusters, or show a safety violation: "+run.doubt, toSplit)
	} else if q.KeepsRuns && slices.ContainsFunc(run.report.Inputs, func(in model.Input) bool { return in.Events > 0 }) {
		run.query, err = d.keep(q)
	}

	d.runs = append(d.runs, run)
	return err
}

// askToSplit returns how to separate the clusters of a run that may be unsafe only because their lines are merged, or "" for any other.
func (d *Diagnosis) askToSplit(ctx context.Context, run judgedRun, held []parser.Held) (string, error) {
	switch {
	case !run.isUnsafe() || run.hasOwnViolation():
		return "", nil
	case run.isMixed:
		return cmp.Or(run.toSplit, "run the test again with go test -v or -json"), nil
	case len(held) != 1:
		return "", nil
	}

	started, err := findClusters(ctx, held[0], d.q.Formats)
	if err != nil || !started.startTogether() {
		return "", err
	}
	return "run each cluster in its own subtest, or log its name under the key group", nil
}

// describeViolation returns the summary of an unsafe report, with the broken rule that has led to it.
func describeViolation(r *model.Report) string {
	if i := slices.IndexFunc(r.Answer.Deviations, func(d model.Deviation) bool { return d.Explains }); i >= 0 {
		return r.Summary + ". " + r.Answer.Deviations[i].Summary
	}
	return r.Summary
}

// addUnattributed covers outputs that look like a Raft log as a whole, although no run has Raft lines: parallel tests have printed them, or
// they are a test's message.
func (d *Diagnosis) addUnattributed(ctx context.Context, outputs []analysis.Output, all []*gotest.Run) error {
	i := slices.IndexFunc(all, func(r *gotest.Run) bool { return r.Interleaved || r.Failure != nil && !r.IsRust })
	if i < 0 {
		return nil
	}
	r := all[i]
	if len(d.failed) > 0 {
		r = d.failed[0]
	}

	for _, o := range outputs {
		if has, err := hasRaftLines(ctx, (&excerpt{Output: o}).held(), d.q.Formats); err != nil {
			return err
		} else if has {
			d.runs = append(d.runs, d.unjudged(r))
			if all[i].Interleaved {
				d.runs[0].note = interleavedNote
			}
			break
		}
	}
	return nil
}

// diagnose runs q, and writes the evidence to the directory evidenceOut if that is set.
func (d *Diagnosis) diagnose(ctx context.Context, q analysis.Query, evidenceOut string) (*model.Report, error) {
	return analysis.DiagnoseThen(ctx, q, func(r *analysis.Logs, rep *model.Report) error {
		if evidenceOut == "" || rep.Verdict == nil || *rep.Verdict == model.Healthy {
			return nil
		}
		if d.seeksBreaches && !showsBreach(rep) {
			return nil
		}
		if err := os.MkdirAll(filepath.Dir(evidenceOut), 0o777); err != nil {
			return err
		}

		d.evidenceRuns++
		minimal, err := r.WriteEvidence(ctx, q, rep, evidenceOut, evidence.Usual)
		if err != nil {
			d.EvidenceNotes += fmt.Sprintf("raftdiag: warning: --evidence-out: %s\n", report.Safe(err.Error()))
			return nil
		}

		d.EvidenceNotes += fmt.Sprintf("raftdiag: %s\n", report.Safe(analysis.DescribeEvidence(minimal, q, evidenceOut)))
		if d.evidenceRuns == maxEvidenceRuns {
			d.EvidenceNotes += fmt.Sprintf("raftdiag: --evidence-out stops after %d test runs\n", maxEvidenceRuns)
		}
		return nil
	})
}

// showPayloads turns off the masking in o and in all reports, also in those that were merged or made without logs.
func (d *Diagnosis) showPayloads(o *report.Options) {
	o.ShowCredentials = true
	report.ShowPayloads(d.Report)
	for _, result := range d.results {
		report.ShowPayloads(result.Report)
	}
}

// fileName converts a test name to a portable file name. That has no credential, since no output could recognise one in it.
func fileName(test string) string {
	return strings.Trim(strings.Map(func(c rune) rune {
		if strings.ContainsRune(`/\:*?"<>|=# `, c) || c < ' ' {
			return '_'
		}
		return c
	}, secrets.Hide(test)), ".")
}
