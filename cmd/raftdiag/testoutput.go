package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/abort"
	"github.com/raftdiag/raftdiag/report"
)

// failedTests diagnoses the failed tests where the only input is the output of go test.
// It returns nil for anything else, and where the output has no failed test with lines
// about Raft; then q.stdin may be another reader of the same text. release must be
// called when nothing reads it any more.
func failedTests(ctx context.Context, q *question, proof string) (d *failureDiagnosis, release func(), err error) {
	release = func() {}
	if len(q.inputs) != 1 {
		return nil, release, nil
	}
	name := q.inputs[0]
	var again text
	if name == "-" {
		copied, err := q.pipedTests(ctx)
		if copied == nil || err != nil {
			return nil, release, err
		}
		release, again = copied.close, copied.reader
		ctx = context.WithoutCancel(ctx) // an interrupt ends the reading, which is over
	} else {
		if !isTestOutput(name) {
			return nil, release, nil
		}
		f, err := os.Open(name)
		if err != nil {
			return nil, release, err
		}
		defer f.Close()
		again = func() (io.Reader, error) {
			_, err := f.Seek(0, io.SeekStart)
			return f, err
		}
	}
	d = &failureDiagnosis{q: *q, proof: proof}
	d.q.groups, d.q.recorder = nil, nil
	if err := d.output(ctx, name, again); err != nil {
		return nil, release, err
	}
	if d.report != nil {
		return d, release, only(d.report, q.groups)
	}
	if name == "-" {
		q.stdin, err = again()
	}
	return nil, release, err
}

// only leaves the wanted groups in a report; nil wants all.
func only(r *raftdiag.Report, wanted []string) error {
	if len(wanted) == 0 {
		return nil
	}
	var names []string
	for _, g := range r.Groups {
		names = append(names, g.Group)
	}
	if err := knownGroups(wanted, names); err != nil {
		return err
	}
	r.Groups = slices.DeleteFunc(r.Groups, func(g raftdiag.Group) bool { return !slices.Contains(wanted, g.Group) })
	*r.Verdict = raftdiag.Healthy
	for _, g := range r.Groups {
		if g.Verdict.Worse(*r.Verdict) {
			*r.Verdict, r.Summary = g.Verdict, g.Summary
		}
	}
	report.Headlines(r)
	return nil
}

// beginsAsTests reports whether a text begins as go test -v and go test -json do.
func beginsAsTests(head []byte) bool {
	return bytes.HasPrefix(head, []byte("=== RUN ")) || bytes.HasPrefix(head, []byte(`{"Time":"`)) && bytes.Contains(head, []byte(`"Action":"start","Package":"`))
}

// isTestOutput looks at the beginning and the end of a file for the lines of go test.
func isTestOutput(name string) bool {
	info, err := os.Stat(name)
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	f, err := os.Open(name)
	if err != nil {
		return false
	}
	defer f.Close()
	part := make([]byte, 4<<10)
	n, _ := f.ReadAt(part, 0)
	if beginsAsTests(part[:n]) {
		return true
	}
	n, _ = f.ReadAt(part, max(0, info.Size()-int64(len(part))))
	return bytes.Contains(part[:n], []byte("\nFAIL\t")) || bytes.Contains(part[:n], []byte("\n--- FAIL: "))
}

// pipedTests copies the standard input, up to its end or that of ctx, if it begins as
// the output of go test does. Otherwise it returns nil, and q.stdin still has all.
func (q *question) pipedTests(ctx context.Context) (*tail, error) {
	in := q.stdin
	if in == nil {
		return nil, nil
	}
	// A read may block for ever, so it is left behind when ctx ends.
	read := make(chan []byte)
	go func() {
		defer abort.ExitOnPanic()
		defer close(read)
		head := make([]byte, 4<<10)
		n, _ := io.ReadAtLeast(in, head, len("=== RUN "))
		select {
		case read <- head[:n]:
		case <-ctx.Done():
		}
	}()
	var head []byte
	select {
	case head = <-read:
	case <-ctx.Done():
	}
	if !beginsAsTests(head) {
		q.stdin = io.MultiReader(bytes.NewReader(head), in)
		return nil, nil
	}
	s, err := newTail("", spooled)
	if err != nil {
		return nil, err
	}
	done := make(chan struct{})
	go func() {
		defer abort.ExitOnPanic()
		defer close(done)
		w := lineWriter{to: s}
		w.add(head)
		defer w.end()
		buf := make([]byte, 64<<10)
		for {
			n, err := in.Read(buf)
			w.add(buf[:n])
			if err != nil {
				return
			}
		}
	}()
	select {
	case <-done:
	case <-ctx.Done():
		s.end()
	}
	return s, nil
}

// errEnded is the error of a tail that takes no more.
var errEnded = errors.New("the copy has ended")

// end drops what is added from now on.
func (s *tail) end() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.err = errEnded
}
