package testrun

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
)

// suiteTest judges a test of pytest, Maven, Gradle or a JUnit report by its own lines, or leaves it for unsplitTests.
func (d *Diagnosis) suiteTest(ctx context.Context, o analysis.Output, r *gotest.Run) error {
	if r.Outcome == model.TestFailed {
		r.Failure = d.readFailure(o, r, r.Name)
	}

	// The nodes of an output that lacks its end would seem to have stopped working.
	if r.Cut {
		d.leaveOpen(r, "the runner has cut the output of this test", r.ToCapture)
		return nil
	}

	if r.Outcome == model.TestPassed {
		if isHealthy, err := d.judgeIfHealthy(ctx, o, r); isHealthy || err != nil {
			return err
		}
	}

	p, own, err := d.copyOnce(ctx, o, r)
	if err != nil {
		return err
	}
	defer p.close()

	// A runner need not mark the attempts and subtests of a test that passes, and no test passes after all its nodes have lost their logs.
	if mayBeRepeated := r.IsRepeated || r.Outcome == model.TestPassed; mayBeRepeated && p != nil {
		if isJudged, err := d.judgeRepeated(ctx, p, r); isJudged || err != nil {
			return err
		}
	}

	before := len(d.runs)
	switch {
	case p == nil:
	case !own.isTimed && r.Outcome == model.TestFailed:
		err = d.judgeUntimed(ctx, o, r, p, own)
	default:
		err = d.judgeExcerpt(ctx, judgedRun{TestRun: r.TestRun}, p)
	}
	if len(d.runs) == before {
		d.unsplit = append(d.unsplit, silentRun{r, o})
	} else if r.Outcome == model.TestFailed {
		d.runs[before].noteException(own.logged)
	}
	return err
}

// judgeUntimed judges a failed test whose lines p have no times, as pytest captures them by default. Without times, no wait
// can be measured.
func (d *Diagnosis) judgeUntimed(ctx context.Context, o analysis.Output, r *gotest.Run, p *excerpt, own *testStream) error {
	if isJudged, err := d.judgeTimedCopy(ctx, o, r, own); isJudged || err != nil {
		return err
	}

	before := len(d.runs)
	if err := d.judgeExcerpt(ctx, judgedRun{TestRun: r.TestRun}, p); err != nil || len(d.runs) == before {
		return err
	}

	ask := "log the time of each line, with milliseconds"
	if r.Runner == model.Pytest {
		ask = "run pytest with --log-format='%(asctime)s.%(msecs)03d %(message)s'"
	}

	switch run := &d.runs[before]; {
	case run.breaksRule():
	case run.report.Answer.State == model.Open:
		inputs := run.report.Inputs
		run.report = openReport(r.TestRun, "the Raft lines of this test have no times, so they cannot show a stall", ask)
		run.report.Inputs = inputs
	default:
		run.report.Notes = slices.Insert(run.report.Notes, 0, "the rules that name a bug need times (hint: "+ask+")")
	}
	return nil
}

// judgeTimedCopy looks for the events of a test among the lines that were not captured, and judges the cluster that has just those.
func (d *Diagnosis) judgeTimedCopy(ctx context.Context, o analysis.Output, r *gotest.Run, own *testStream) (bool, error) {
	if r.Shared == nil {
		return false, nil
	}
	p, shared, err := d.copyOnce(ctx, o, r.Shared)
	defer p.close()
	if p == nil || !shared.isTimed {
		return false, err
	}

	s, err := separate(ctx, p.held(), d.q.Formats)
	if err != nil {
		return false, err
	}

	// Two tests with the same IDs can log nearly the same, so only one cluster may fit.
	copies := slices.DeleteFunc(slices.Clone(s.all), func(c *testCluster) bool { return c.isParallel || !maps.Equal(c.events, own.events) })
	if len(copies) != 1 {
		return false, nil
	}
	return true, d.judgeCluster(ctx, unsplitOutput{s, p, r.Shared}, copies[0], r.TestRun)
}

// leaveOpen gives a failed test a report with its name and its message.
func (d *Diagnosis) leaveOpen(r *gotest.Run, summary, ask string) {
	if r.Outcome == model.TestFailed {
		d.runs = append(d.runs, judgedRun{TestRun: r.TestRun, name: d.name(r.TestRun), report: openReport(r.TestRun, summary, ask)})
	}
}

// A testStream is what a test has written to one of the streams that its runner keeps.
type testStream struct {
	*gotest.Run
	events  map[eventKey]int
	total   int
	isTimed bool

	logged *model.Quote // its first exception; may be nil
}

// An eventKey is equal for the copies of a line, whatever their prefixes.
type eventKey struct {
	kind  model.Kind
	node  model.NodeID
	term  model.Term
	index model.Index
}

func keyOf(e *model.Event) eventKey { return eventKey{e.Kind, e.Node, e.Term, e.Index} }

// repeats reports whether most events of the shorter of two streams are in the other too. A few differ if a node logs while the
// runner changes its capture.
func (s *testStream) repeats(o *testStream) bool {
	common := 0
	for key, n := range s.events {
		common += min(n, o.events[key])
	}
	return 2*common > min(s.total, o.total)
}

// isBetterThan reports whether s is the copy to keep. Times matter more than the few lines by which two copies may differ.
func (s *testStream) isBetterThan(o *testStream) bool {
	if isSimilar := 10*min(s.total, o.total) >= 9*max(s.total, o.total); isSimilar && s.isTimed != o.isTimed {
		return s.isTimed
	}
	return s.total > o.total
}

// copyOnce returns the lines of a run without the streams that repeat another, or nil if no line is about Raft.
// It also returns the stream with the most events, and with the first exception of any.
// The caller must close the excerpt.
func (d *Diagnosis) copyOnce(ctx context.Context, o analysis.Output, r *gotest.Run) (*excerpt, *testStream, error) {
	var kept []*testStream
	var logged *model.Quote
	var quoted *testStream
	for _, run := range r.Streams() {
		s, err := d.readStream(ctx, o, run)
		if err != nil {
			return nil, nil, err
		}

		if s.IsQuoted() {
			quoted = s
			continue
		}

		logged = cmp.Or(logged, s.logged)
		if i := slices.IndexFunc(kept, s.repeats); i < 0 {
			kept = append(kept, s)
		} else if s.isBetterThan(kept[i]) {
			kept[i] = s
		}
	}

	hasEvents := func(s *testStream) bool { return s.total > 0 }
	if quoted != nil && !slices.ContainsFunc(kept, hasEvents) {
		kept = []*testStream{quoted}
	}
	if !slices.ContainsFunc(kept, hasEvents) {
		return nil, nil, nil
	}

	var streams []*gotest.Run
	for _, s := range kept {
		streams = append(streams, s.Run)
	}

	main := slices.MaxFunc(kept, func(a, b *testStream) int { return a.total - b.total })
	main.logged = logged
	p, err := copyRun(o, r.Join(streams), false)
	return p, main, err
}

func (d *Diagnosis) readStream(ctx context.Context, o analysis.Output, r *gotest.Run) (*testStream, error) {
	p, err := copyRun(o, r, false)
	if err != nil {
		return nil, err
	}
	defer p.close()

	s := &testStream{Run: r, events: map[eventKey]int{}}
	res, err := eachEvent(ctx, p.held(), d.q.Formats, func(e *model.Event) {
		if isAboutRaft(e) {
			s.events[keyOf(e)]++
			s.total++
			s.isTimed = s.isTimed || e.Time != model.NoStamp
		}
	})
	if err != nil {
		return nil, err
	}
	s.logged, err = findLoggedException(p)
	return s, errors.Join(err, res.Close())
}
