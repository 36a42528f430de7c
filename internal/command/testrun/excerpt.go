package testrun

import (
	"bufio"
	"context"
	"errors"
	"io"
	"os"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
)

// An excerpt is a part of a command's output whose lines keep their numbers.
type excerpt struct {
	analysis.Output
	before int64    // lines of the output that precede it
	file   *os.File // backs the text; nil if the text is the original output
}

// copyRun returns the lines of a test run. The caller must close the excerpt.
func copyRun(o analysis.Output, r *gotest.Run, withSubtests bool) (*excerpt, error) {
	file, err := spool.CreateUnlinked("")
	if err != nil {
		return nil, err
	}

	before, copyErr := r.Copy(file, o.Text, withSubtests)
	size, err := file.Seek(0, io.SeekCurrent)
	if err := errors.Join(copyErr, err); err != nil {
		spool.Remove(file)
		return nil, err
	}
	return &excerpt{analysis.Output{Name: o.Name, Text: io.NewSectionReader(file, 0, size)}, before, file}, nil
}

func (e *excerpt) close() {
	if e != nil && e.file != nil {
		spool.Remove(e.file)
		e.file = nil
	}
}

// skipTo drops everything before the given line number.
func (e *excerpt) skipTo(line int64) error {
	in := bufio.NewReader(io.NewSectionReader(e.Text, 0, e.Text.Size()))
	var skipped int64
	for e.before < line-1 {
		text, err := in.ReadSlice('\n')
		skipped += int64(len(text))
		if err == nil {
			e.before++
		} else if !errors.Is(err, bufio.ErrBufferFull) {
			return err
		}
	}

	e.Text = io.NewSectionReader(e.Text, skipped, e.Text.Size()-skipped)
	return nil
}

// held returns the excerpt as a parser input. It is marked as a pipe, since its name does not identify a node.
func (e *excerpt) held() parser.Held {
	text := e.Text
	return parser.Held{Name: e.Name, Pipe: true, Size: text.Size(), Before: e.before, Open: func() io.ReadSeekCloser {
		return nopCloser{io.NewSectionReader(text, 0, text.Size())}
	}}
}

type nopCloser struct{ *io.SectionReader }

func (nopCloser) Close() error { return nil }

// eachEvent calls visit for each event of a log, in order.
func eachEvent(ctx context.Context, log parser.Held, formats *parser.Described, visit func(*model.Event)) (*parser.Result, error) {
	open := func(string, int) func(*model.Event) { return visit }
	return parser.Read(ctx, nil, parser.Options{Workers: 1, Formats: formats, Held: []parser.Held{log}, Open: open})
}

// hasRaftLines reports whether a log has a line about Raft.
func hasRaftLines(ctx context.Context, log parser.Held, formats *parser.Described) (bool, error) {
	if log.Size == 0 {
		return false, nil
	}
	res, err := eachEvent(ctx, log, formats, func(*model.Event) {})
	if err != nil {
		return false, err
	}
	return slices.ContainsFunc(res.Inputs, func(in model.Input) bool { return in.Events > 0 }), res.Close()
}
