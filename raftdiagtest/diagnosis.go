package raftdiagtest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

const (
	width    = 92 // columns of the report, which go test indents by 8
	patience = time.Minute
)

// diagnosis reads the logs of a test and returns what to print, and the verdict, which is empty if nothing was read.
func (r *Recorder) diagnosis(outcome model.TestOutcome) (text string, verdict model.RunVerdict) {
	var b strings.Builder
	size, err := r.size()
	if err != nil {
		fmt.Fprintf(&b, "A log is not complete: %s\n", report.Safe(err.Error()))
	}

	if size == 0 {
		if err == nil {
			b.WriteString("nothing: no node wrote to its log (hint: give Node(name) or its Handler to the logger of each node)")
		}
		return b.String(), ""
	}

	dir, _ := r.folder() // it exists, since something was written
	ctx, stop := context.WithTimeout(context.Background(), patience)
	defer stop()

	o := r.Options
	o.Test = model.TestRun{Outcome: outcome, Name: r.t.Name()}
	arguments := "--test-outcome " + string(outcome) + " " + shell.Files(dir)
	if rep, err := diagnose.Read(ctx, []string{dir}, o); err == nil || errors.Is(err, diagnose.ErrNothingRead) { // the report explains it
		_ = report.Brief(&b, rep, report.Options{Width: width, Arguments: arguments}) // a strings.Builder never fails
		if rep.Verdict != nil {
			verdict = *rep.Verdict
		}
	} else {
		fmt.Fprintln(&b, report.Safe(err.Error()))
	}

	if command := "raftdiag analyze --full " + arguments; !strings.Contains(b.String(), command) { // raftdiag run needs this line
		b.WriteString("More: " + command)
	}
	return strings.TrimSuffix(b.String(), "\n"), verdict
}

// size returns the bytes in all logs, and the first error in writing one.
func (r *Recorder) size() (total int64, first error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, n := range r.nodes {
		size, err := n.state()
		total += size
		if first == nil {
			first = err
		}
	}
	return total, first
}
