package parser

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// reportExtensions are those of raftdiag's reports that no log has.
var reportExtensions = []string{".md", ".html", ".xml"}

// IsOwnOutput reports whether a file, which may be compressed, is a saved output of raftdiag. [Read] skips those.
func IsOwnOutput(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	return hasOwnOutput(f)
}

// SkippedOutput returns the entry of a report for such a file.
func SkippedOutput(name string) model.Input {
	why := fmt.Sprintf("read %s: %v", name, ownoutput.ErrSkipped)
	return model.Input{Source: name, Format: ownoutput.Format, Error: &why, IsPassedOver: true}
}

func hasOwnOutput(stored io.Reader) bool {
	const magicSize = 512
	in := bufio.NewReaderSize(stored, magicSize)
	magic, _ := in.Peek(magicSize) // an error shows when the file is read as a log

	text, err := intake.Unpack(in, intake.PackingOf(magic))
	if err != nil {
		return false
	}
	defer text.Close()
	return ownoutput.Is(intake.NewTextReader(text))
}

func (s *source) isOwnOutput() bool {
	switch {
	case s.err != nil, s.segment != nil, s.held != nil && s.held.Before > 0:
		return false
	case s.in != nil && s.log == nil:
		return s.in.hasOwnOutput()
	}

	f, err := s.open()
	if err != nil {
		return false
	}
	defer f.Close()
	return hasOwnOutput(f)
}

// hasOwnOutput judges a pipe by as much as its buffer holds, and consumes nothing. It waits for more only if the start is no log.
func (p *spooled) hasOwnOutput() bool {
	if start, _ := p.Peek(p.Buffered()); !ownoutput.Begins(start) {
		return false
	}
	head, _ := p.Peek(p.Size()) // it may end earlier
	return ownoutput.Is(bytes.NewReader(head))
}

// dropOwnOutputs returns the sources without the outputs of raftdiag, and records their names. They leave before anything counts
// or compares the files, so that they cannot change how another is read.
func (r *Result) dropOwnOutputs(all []*source) []*source {
	isOwn := map[*source]bool{}
	for _, s := range all {
		if s.isOwnOutput() {
			isOwn[s] = true
			r.ownOutputs = append(r.ownOutputs, s.name)
		}
	}

	drop := func(s *source) bool { return isOwn[s] }
	for _, a := range r.archives {
		a.logs = slices.DeleteFunc(a.logs, drop)
	}
	return slices.DeleteFunc(all, drop)
}

// listOwnOutputs names the skipped outputs. Without other inputs, they are the reason why nothing was read.
func (r *Result) listOwnOutputs() {
	isAlone := len(r.Inputs) == 0
	for _, name := range r.ownOutputs {
		in := SkippedOutput(name)
		if isAlone {
			in.IsPassedOver = false
			r.Inputs = append(r.Inputs, in)
		} else {
			r.PassedOver = append(r.PassedOver, in)
		}
	}
}

// eraseOwnLines empties the lines of b that raftdiag has printed into the log, before anything else looks at them.
func (f *blockReader) eraseOwnLines(b *block) {
	var erased []ownoutput.Span
	b.data, erased = f.own.Erase(b.data)
	for _, span := range erased {
		b.erased = append(b.erased, lineRange{span.From, span.To})
	}
}

// addErased records the erased lines of the source's next block.
func (s *source) addErased(erased []lineRange) {
	s.addDiagnostics(erased)
	for _, r := range erased {
		// A message of standard error is not worth a warning of its own.
		if r.to-r.from > 1 {
			s.erased += r.to - r.from
		}
	}
}
