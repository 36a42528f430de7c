package gotest

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// Save writes all lines of a run and its subtests to w, as go test -v prints them. It returns a copy of the run that
// refers to what was written. output is what the Splitter has read; lines before the offset kept are no longer in it.
//
// If other tests may have printed some of the lines, it leaves out the "=== RUN" lines, which would claim them all.
func (r *Run) Save(w io.Writer, output io.ReaderAt, kept int64) (*Run, error) {
	var parts []part
	saved := r.clone(nil, &parts)
	slices.SortStableFunc(parts, func(a, b part) int { return cmp.Compare(a.from, b.from) })
	s := saver{out: bufio.NewWriter(w), begun: map[*Run]bool{}}
	if r.IsRust {
		s.saveRust(saved, parts, output, kept)
		return saved, s.out.Flush()
	}

	s.isFramed = !slices.ContainsFunc(All([]*Run{r}), func(r *Run) bool { return r.Mixed || r.Interleaved })
	s.announce(saved)
	in := bufio.NewReader(nil)
	for _, p := range parts {
		if p.from < kept {
			saved.Cut = true
			p.from = kept
			if p.to <= kept {
				continue
			}
		}
		in.Reset(io.NewSectionReader(output, p.from, p.to-p.from))
		if err := s.copy(p, in, r.isJSON); err != nil {
			return nil, err
		}
	}

	if r.Aborted && r.Outcome == model.TestFailed {
		s.frame(exitNote)
	}

	s.results(saved, "")
	return saved, s.out.Flush()
}

// A part is a span, and the run that gets its lines.
type part struct {
	span
	run *Run
}

// clone copies a run and its subtests without their spans, which it adds to parts.
func (r *Run) clone(parent *Run, parts *[]part) *Run {
	c := *r
	c.parent, c.spans, c.Subtests, c.isJSON, c.Logs = parent, nil, nil, false, slices.Clone(r.Logs)
	for _, s := range r.spans {
		*parts = append(*parts, part{s, &c})
	}
	for _, sub := range r.Subtests {
		c.Subtests = append(c.Subtests, sub.clone(&c, parts))
	}
	return &c
}

// A saver writes a run. Its writer keeps the first error for Flush.
type saver struct {
	out         *bufio.Writer
	lines, size int64 // written so far; lines counts the complete ones
	isMidLine   bool
	isFramed    bool
	begun       map[*Run]bool
	current     *Run // that was announced last
}

func (s *saver) write(text string) {
	if text != "" {
		_, _ = s.out.WriteString(text)
		s.lines, s.size = s.lines+int64(strings.Count(text, "\n")), s.size+int64(len(text))
		s.isMidLine = !strings.HasSuffix(text, "\n")
	}
}

// frame writes a line of go test's own.
func (s *saver) frame(format string, args ...any) {
	if s.isMidLine {
		s.write("\n")
	}
	s.write(fmt.Sprintf(format+"\n", args...))
}

// announce writes the line that introduces a run's output.
func (s *saver) announce(r *Run) {
	switch {
	case !s.isFramed || r == s.current:
	case s.begun[r]:
		s.frame("=== NAME  %s", r.Name)
	default:
		if r.parent != nil && !s.begun[r.parent] {
			s.announce(r.parent)
		}
		s.frame("=== RUN   %s", r.Name)
	}
	s.begun[r], s.current = true, r
}

func (s *saver) copy(p part, in *bufio.Reader, isJSON bool) error {
	s.announce(p.run)
	written := span{line: s.lines + 1, from: s.size, origin: p.origin}
	for {
		line, err := in.ReadBytes('\n')
		text := string(line)
		if isJSON {
			e, _ := readEvent(line)
			s.write(e.text)
		} else {
			s.write(text)
		}
		if err == io.EOF {
			break
		} else if err != nil {
			return err
		}
	}

	written.lines, written.to = s.lines+1-written.line, s.size
	p.run.add(written)
	return nil
}

func (s *saver) results(r *Run, indent string) {
	word := map[model.TestOutcome]string{model.TestPassed: "PASS", model.TestFailed: "FAIL"}[r.Outcome]
	switch {
	case word == "":
	case r.Name == "":
		s.frame("%s\t%s", map[string]string{"PASS": "ok  ", "FAIL": "FAIL"}[word], r.Package)
	default:
		s.frame("%s--- %s: %s (%ss)", indent, word, r.Name, cmp.Or(r.seconds, "0.00"))
	}

	for _, sub := range r.Subtests {
		s.results(sub, indent+"    ")
	}
}
