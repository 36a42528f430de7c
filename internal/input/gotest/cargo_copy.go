package gotest

import (
	"bufio"
	"io"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// rustLine returns a line as the test printed it, without colours.
func (r *Run) rustLine(line string) string {
	text := plainText([]byte(line))
	if r.isIndented {
		text = strings.TrimPrefix(text, "    ")
	}
	if m := libtestMarks.FindStringSubmatch(text); m != nil {
		return text[len(m[1]):]
	}
	return text[len(libtestName.FindString(text)):]
}

// copyRust is Copy for a Rust test. It leaves out the test's own panic, which would be read as the death of a node,
// unless a Raft library raised it in a test that failed.
func (r *Run) copyRust(w io.Writer, output io.ReaderAt) (before int64, err error) {
	own, _, _ := r.readRustReasons(output)
	if own == nil || r.Outcome != model.TestPassed && raftLibrary.MatchString(own.first.Text) {
		own = &rustReason{}
	}

	before = r.spans[0].line - 1
	c := copier{out: bufio.NewWriter(w), written: before}
	r.eachLine(output, func(line int64, text string) {
		if (line < own.first.Line || line > own.last) && !isOfHarness(text) {
			c.skipTo(line)
			_, _ = c.out.WriteString(text + "\n")
			c.written++
		}
	})
	return before, c.out.Flush()
}

// saveRust writes a run as libtest prints a single test, so that the file can be read again. Lines without a test's name get
// no frame.
func (s *saver) saveRust(r *Run, parts []part, output io.ReaderAt, kept int64) {
	if r.Name != "" {
		s.frame("running 1 test\ntest %s ... ", r.Name)
	}

	for _, p := range parts {
		r.Cut, p.from = r.Cut || p.from < kept, min(max(p.from, kept), p.to)
		original := Run{TestRun: r.TestRun, isIndented: r.isIndented, spans: []span{p.span}}
		original.eachLine(output, func(_ int64, text string) {
			if isFrame := harnessLine.MatchString(text) && text[0] != ' ' || text == "    "+r.Name; !isFrame {
				from := s.size
				s.write(text + "\n")
				r.add(span{line: s.lines, lines: 1, from: from, to: s.size, origin: p.origin})
			}
		})
	}

	r.isIndented = false
	word := map[model.TestOutcome]string{model.TestPassed: "ok", model.TestFailed: "FAILED"}[r.Outcome]
	if word != "" && r.Name != "" {
		s.frame("%s", word)
	}
}
