package testrun

import (
	"bytes"
	"context"
	"slices"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
)

// Nearly all tests of a large suite pass and are healthy. To parse a short log costs several times as much as to judge it, so such a test
// is parsed once, and not also to compare its streams and to look for its clusters.

// judgeIfHealthy adds the report on a test that passed, if its streams can be compared as text and their lines are healthy.
func (d *Diagnosis) judgeIfHealthy(ctx context.Context, o analysis.Output, r *gotest.Run) (bool, error) {
	streams, err := dropCopies(o, r.Streams())
	if len(streams) == 0 || err != nil {
		return false, err
	}

	p, err := copyRun(o, r.Join(streams), false)
	if err != nil {
		return false, err
	}
	defer p.close()

	// Any other result may be an artefact, and must leave no evidence.
	before, evidenceOut := len(d.runs), d.evidenceOut
	d.evidenceOut = ""
	err = d.judgeExcerpt(ctx, judgedRun{TestRun: r.TestRun}, p)
	d.evidenceOut = evidenceOut
	if len(d.runs) == before || err != nil {
		return false, err
	}

	run := d.runs[before]
	if *run.report.Verdict == model.Healthy && !run.hasBreach() && !slices.ContainsFunc(run.report.Groups, hasEarlierRuns) {
		return true, nil
	}

	delete(d.names, run.name)
	d.runs = d.runs[:before]
	return false, nil
}

// hasEarlierRuns reports whether a group's answer is only on the last of several clusters.
func hasEarlierRuns(g model.Group) bool {
	return g.Answer != nil && slices.Contains(g.Answer.UnknownKinds, model.UnknownRuns)
}

// dropCopies returns the streams without those that have the same statements as an earlier one. It returns none if only their events
// can show which are copies.
func dropCopies(o analysis.Output, streams []*gotest.Run) (kept []*gotest.Run, err error) {
	if len(streams) <= 1 {
		return streams, nil
	}

	var first []string
	for _, s := range streams {
		ends, err := listStatementEnds(o, s)
		switch {
		case err != nil:
			return nil, err
		case len(ends) == 0:
			kept = append(kept, s)
		case first == nil:
			first, kept = ends, append(kept, s)
		case !slices.Equal(ends, first):
			return nil, nil
		}
	}

	if first == nil {
		return nil, nil
	}
	return kept, nil
}

// listStatementEnds returns the end of each statement in a stream. That is equal in its copies, whatever their prefixes.
func listStatementEnds(o analysis.Output, stream *gotest.Run) (ends []string, err error) {
	const endBytes = 24 // less than the shortest statement, and enough for its last fields

	p, err := copyRun(o, stream, false)
	if err != nil {
		return nil, err
	}
	defer p.close()

	err = p.eachLine(func(line []byte, _ int64) {
		if isStatement(line) {
			line = bytes.TrimSpace(line)
			ends = append(ends, string(line[max(0, len(line)-endBytes):]))
		}
	})
	return ends, err
}
