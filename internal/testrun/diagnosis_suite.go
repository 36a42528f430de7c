package testrun

import (
	"context"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/analysis"
	"github.com/raftdiag/raftdiag/internal/testrun/gotest"
)

// suiteTest judges a test of pytest, Maven, Gradle or a JUnit report by its own lines, or leaves it for unsplitTests.
func (d *Diagnosis) suiteTest(ctx context.Context, o analysis.Output, r *gotest.Run) error {
	if r.Outcome == raftdiag.TestFailed {
		r.Failure = d.readFailure(o, r, r.Name)
	}

	// The nodes of an output that lacks its end would seem to have stopped working.
	if r.Cut {
		d.leaveOpen(r, "the runner has cut the output of this test", r.ToCapture)
		return nil
	}

	p, err := d.copyOnce(ctx, o, r)
	if err != nil {
		return err
	}
	defer p.close()

	before := len(d.runs)
	if p != nil {
		err = d.judgeExcerpt(ctx, judgedRun{TestRun: r.TestRun}, p)
	}
	if len(d.runs) == before {
		d.unsplit = append(d.unsplit, silentRun{r, o})
	}
	return err
}

// leaveOpen gives a failed test a report with its name and its message.
func (d *Diagnosis) leaveOpen(r *gotest.Run, summary, ask string) {
	if r.Outcome == raftdiag.TestFailed {
		d.runs = append(d.runs, judgedRun{TestRun: r.TestRun, name: d.name(r.TestRun), report: openReport(r.TestRun, summary, ask)})
	}
}

// A testStream is what a test has written to one of the streams that its runner keeps.
type testStream struct {
	*gotest.Run
	events  map[eventKey]int
	total   int
	isTimed bool
}

// An eventKey is equal for the copies of a line, whatever their prefixes.
type eventKey struct {
	kind        raftdiag.Kind
	node        raftdiag.NodeID
	term, index uint64
}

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
// The caller must close the excerpt.
func (d *Diagnosis) copyOnce(ctx context.Context, o analysis.Output, r *gotest.Run) (*excerpt, error) {
	var kept []*testStream
	for _, run := range r.Streams() {
		s, err := d.readStream(ctx, o, run)
		if err != nil {
			return nil, err
		}

		if i := slices.IndexFunc(kept, s.repeats); i < 0 {
			kept = append(kept, s)
		} else if s.isBetterThan(kept[i]) {
			kept[i] = s
		}
	}

	if !slices.ContainsFunc(kept, func(s *testStream) bool { return s.total > 0 }) {
		return nil, nil
	}

	var streams []*gotest.Run
	for _, s := range kept {
		streams = append(streams, s.Run)
	}
	return copyRun(o, r.Join(streams), false)
}

func (d *Diagnosis) readStream(ctx context.Context, o analysis.Output, r *gotest.Run) (*testStream, error) {
	p, err := copyRun(o, r, false)
	if err != nil {
		return nil, err
	}
	defer p.close()

	s := &testStream{Run: r, events: map[eventKey]int{}}
	res, err := eachEvent(ctx, p.held(), d.q.Formats, func(e *raftdiag.Event) {
		if isAboutRaft(e) {
			s.events[eventKey{e.Kind, e.Node, uint64(e.Term), uint64(e.Index)}]++
			s.total++
			s.isTimed = s.isTimed || e.Time != raftdiag.NoStamp
		}
	})
	if err != nil {
		return nil, err
	}
	return s, res.Close()
}
