package agree

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/klauspost/compress/zstd"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// A law returns how a subject breaks it, and whether it applies at all.
type law struct {
	name  string
	check func(*subject) (breaches []string, applies bool)
}

var laws = []law{
	{"pairs", checkPairs},
	{"clock", checkClock},
	{"sums", checkSums},
	{"rows", checkRows},
	{"point", checkPoint},
	{"exit", checkExit},
	{"outputs", checkOutputs},
	{"container", checkContainer},
}

// A subject is the input of one run and the report on it.
type subject struct {
	ctx    context.Context
	texts  [][]byte // unpacked
	census *census
	logs   *diagnose.Logs
	report *model.Report
	screen string          // the first, at 80 columns
	listed []model.Passage // see passages
}

// open reads and judges the files of one run. The caller must close the subject's logs.
func open(ctx context.Context, outcome model.TestOutcome, paths ...string) (*subject, error) {
	s := &subject{ctx: ctx}
	for _, path := range paths {
		text, err := readFile(path)
		if err != nil {
			return nil, err
		}
		s.texts = append(s.texts, text)
	}
	s.census = takeCensus(s.texts)

	o := diagnose.Options{Test: model.TestRun{Outcome: outcome}, Workers: 1}
	logs, err := diagnose.Open(ctx, paths, o)
	if err != nil {
		return nil, err
	}
	s.logs = logs

	var screen strings.Builder
	s.report, err = logs.Report(o)
	if err == nil {
		err = report.Brief(&screen, s.report, report.Options{Width: 80})
	}
	if err != nil {
		return nil, errors.Join(err, logs.Close())
	}
	s.screen = screen.String()
	return s, nil
}

// Check applies all laws to the files of one run. It returns the names of those that apply, and an error that lists each
// breach. A run with the outcome NoTest has the one that its trace records.
func Check(ctx context.Context, outcome model.TestOutcome, paths ...string) (applied []string, err error) {
	s, err := open(ctx, outcome, paths...)
	if err != nil {
		return nil, err
	}
	defer s.logs.Close()

	for _, l := range laws {
		breaches, applies := l.check(s)
		if applies {
			applied = append(applied, l.name)
		}
		for _, breach := range breaches {
			err = errors.Join(err, fmt.Errorf("law %s: %s", l.name, breach))
		}
	}
	if err != nil {
		return applied, fmt.Errorf("%w\n%s", err, s.screen)
	}
	return applied, nil
}

// readFile returns the unpacked content of a file.
func readFile(path string) ([]byte, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}

	switch filepath.Ext(path) {
	case ".gz":
		r, err := gzip.NewReader(bytes.NewReader(data))
		if err != nil {
			return nil, fmt.Errorf("unpack %s: %w", path, err)
		}
		return io.ReadAll(r)
	case ".zst":
		r, err := zstd.NewReader(bytes.NewReader(data), zstd.WithDecoderConcurrency(1))
		if err != nil {
			return nil, fmt.Errorf("unpack %s: %w", path, err)
		}
		defer r.Close()
		return io.ReadAll(r)
	}
	return data, nil
}
