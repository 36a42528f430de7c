package testrun

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// A test prints its own text among the lines of its nodes. Read as a log, the first of these would report a missing leader, and the second
// a time in the year 2085:
//
//	    kv_test.go:40: timed out waiting for the leader
//	got map[1:3650000000000000123]

var (
	// logRecord matches a logger's line, also behind the call site that t.Log adds: it is JSON, or has a time or a level near its start.
	logRecord = regexp.MustCompile(`^\s*(\S+\.go:\d+: )?(\{|(time|ts|level)=|\d{10}|\S{0,24}( +\d+ | )?\d\d:\d\d:\d\d|` +
		`\W?(TRACE|DEBUG|INFO|WARN|ERROR))`)
	testFileMessage = regexp.MustCompile(`^ +\S+_test\.go:\d+:`)
	crashBegins     = regexp.MustCompile(`^(panic: |fatal error: |goroutine \d+ |thread '|WARNING: DATA RACE|Traceback \(most)`)
	mayBeNodesLine  = regexp.MustCompile(`\d\d:\d\d:\d\d|(?i:error)|Exception`)
)

func isStatement(line []byte) bool {
	hasNode := bytes.Contains(line, []byte("node=")) || bytes.Contains(line, []byte(`"node":`))
	return hasNode && slices.ContainsFunc(stage.All, func(s *stage.Stage) bool { return bytes.Contains(line, []byte(s.Text)) })
}

// isOwnMessage reports whether a failure, which may be nil, is certainly not a node's log line that happened to come last.
func isOwnMessage(f *model.TestFailure) bool {
	return f != nil && !logRecord.MatchString(f.Shown.Text) && !isStatement([]byte(f.Shown.Text))
}

// A textFinder tells a test's text from the lines of its nodes, in their order.
type textFinder struct {
	failure int64 // the line of the test's message, or 0

	// isStated is set if the nodes log the statements. Otherwise any bare print may be their log.
	isStated bool

	indent     int // of the test's last message, which deeper lines continue; otherwise 0
	hasCrashed bool
}

func (f *textFinder) isText(line []byte, number int64) bool {
	indent := len(line) - len(bytes.TrimLeft(line, " "))
	if isStatement(line) || len(bytes.TrimSpace(line)) == 0 {
		return false
	}
	if f.indent > 0 && indent > f.indent {
		return !logRecord.Match(line)
	}

	f.indent = 0
	f.hasCrashed = f.hasCrashed || crashBegins.Match(line)
	mayBeText := number == f.failure || f.isStated && !logRecord.Match(line)
	if !mayBeText || testfail.KindOf(string(line)).IsViolation() { // that is a finding of the test's own safety check
		return false
	}
	if indent > 0 && (number == f.failure || testFileMessage.Match(line)) {
		f.indent = indent
		return true
	}
	return f.isStated && indent == 0 && !f.hasCrashed && !mayBeNodesLine.Match(line)
}

// dropTestText replaces the test's own lines by empty ones. failure may be nil. With formats of the user's, any line may be mapped.
func (e *excerpt) dropTestText(failure *model.TestFailure, hasFormats bool) error {
	var finder textFinder
	if isOwnMessage(failure) {
		finder.failure = failure.Shown.Line
	}
	err := e.eachLine(func(line []byte, _ int64) { finder.isStated = !hasFormats && (finder.isStated || isStatement(line)) })
	if err != nil || finder == (textFinder{}) {
		return err
	}

	return e.keepLines(func(line []byte, number int64) bool { return !finder.isText(line, number) })
}

func (e *excerpt) eachLine(visit func(line []byte, number int64)) error {
	number := e.before
	return intake.EachLine(io.NewSectionReader(e.Text, 0, e.Text.Size()), func(line []byte, _ int64) error {
		number++
		visit(line, number)
		return nil
	})
}

// keepLines replaces all other lines by empty ones.
func (e *excerpt) keepLines(keeps func(line []byte, number int64) bool) error {
	file, err := spool.CreateUnlinked("")
	if err != nil {
		return err
	}

	var size int64
	w := bufio.NewWriter(file)
	err = e.eachLine(func(line []byte, number int64) {
		if !keeps(line, number) {
			line = []byte("\n")
		}
		n, _ := w.Write(line) // Flush returns the error
		size += int64(n)
	})

	e.close()
	e.file, e.Text = file, io.NewSectionReader(file, 0, size)
	return errors.Join(err, w.Flush())
}
