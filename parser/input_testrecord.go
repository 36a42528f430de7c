package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag/internal/input/testrecord"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// A RecordedTest is a test run that a line of the input records. run --trace ends each trace with such a line.
type RecordedTest struct {
	model.TestRun
	At model.Position
}

// A TestLine is the undecoded form of a [RecordedTest].
type TestLine struct {
	Line int64
	Text string
}

// Tests returns the test runs that the inputs record, in the order of their lines.
func (r *Result) Tests() []RecordedTest {
	var tests []RecordedTest
	for _, in := range r.Inputs {
		s := r.sources[in.Source]
		if s == nil { // an archive without logs
			continue
		}
		for _, l := range s.tests {
			if s.held != nil {
				l.Line += s.held.Before
			}
			if run, ok := testrecord.Decode(l.Text); ok {
				tests = append(tests, RecordedTest{run, model.Position{Source: s.name, Line: l.Line}})
			}
		}
	}
	return tests
}

// readTestLine keeps the block's current line if it is the record of a test, and reports whether it is. Such a line is no
// event, although it may quote any error. isLast says that the line ends the block.
func (b *block) readTestLine(line []byte, isLast bool) bool {
	// A collector may put a prefix before a record. Searching every line for one would slow down all logs, and a record ends its trace.
	if isLast {
		if i := bytes.Index(line, []byte("{"+testrecord.Key)); i >= 0 {
			line = line[i:]
		}
	}
	if len(line) == 0 || line[0] != '{' {
		return false
	}

	key := line[1:]
	for len(key) > 0 && (key[0] == ' ' || key[0] == '\t') {
		key = key[1:]
	}
	if !ascii.HasPrefix(key, testrecord.Key) {
		return false
	}

	b.tests = append(b.tests, TestLine{b.lines, string(bytes.TrimSpace(line))})
	return true
}
