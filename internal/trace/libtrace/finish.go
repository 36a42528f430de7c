package libtrace

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
)

const (
	rawPrefix    = "calls-"  // starts the name of the file that each process writes
	failedSuffix = ".failed" // follows that name in the name of an empty file, after a failed write
)

func listRaw(t *goshim.Test) []string {
	names, _ := fs.Glob(os.DirFS(t.Dir), rawPrefix+"*") // the pattern is valid
	return slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, failedSuffix) })
}

// Finish joins the files of a test's processes. If an outer test has nodes, it gets them, because they may belong to its cluster.
func (tr *Tracer) Finish(t *goshim.Test) {
	if t.IsDiscarded {
		return
	}

	owner := t
	for outer := t.Parent; outer != nil && outer.Name != ""; outer = outer.Parent {
		if len(listRaw(outer)) > 0 {
			owner = outer
		}
	}

	for _, name := range listRaw(t) {
		path := filepath.Join(t.Dir, name)
		var err error
		if os.Remove(path+failedSuffix) == nil {
			t.HasFailedWrite = true
			err = calltrace.MarkGap(path)
		}

		isCut, copyErr := appendRaw(owner, path)
		if isCut {
			tr.warn(fmt.Sprintf("a trace was cut at %d MiB, so later calls are missing (hint: raise %s)",
				goshim.LimitMiB(), goshim.LimitVariable))
		}

		if err = cmp.Or(err, copyErr); err != nil {
			owner.HasFailedWrite = true
			tr.unusable = append(tr.unusable, owner)
			tr.warn(fmt.Sprintf("the trace of %s was discarded: %v", cmp.Or(owner.Name, "the command"), err))
		}
	}

	// The nodes of a process whose calls are missing without a gap would seem to have died.
	if slices.Contains(tr.unusable, t) {
		_ = os.Remove(filepath.Join(t.Dir, goshim.TraceFile)) // it may not exist
	}
}

// appendRaw moves the whole lines of a file to the trace of a test. What follows the test's return is its teardown.
// isCut reports whether the lines end at the size limit.
func appendRaw(t *goshim.Test, path string) (isCut bool, err error) {
	from, err := os.Open(path)
	if err != nil {
		return false, err
	}
	defer os.Remove(path)
	defer from.Close()

	to, err := os.OpenFile(filepath.Join(t.Dir, goshim.TraceFile), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o666)
	if err != nil {
		return false, err
	}

	end := t.Returned
	if len(t.Subtests) > 0 { // parallel ones run after their parent has returned
		end = t.Ended
	}

	r := bufio.NewReader(from)
	w := bufio.NewWriter(to)
	var last []byte
	for {
		var line []byte
		line, err = r.ReadBytes('\n')
		if err != nil || !end.IsZero() && timeOf(line).After(end) {
			break
		}

		_, _ = w.Write(line) // Flush returns the error
		last = line
	}

	if errors.Is(err, io.EOF) {
		err = nil // a killed process may leave half a line
	}

	return bytes.Contains(last, []byte(`"op":"cut"`)), cmp.Or(err, w.Flush(), to.Close())
}

func timeOf(line []byte) time.Time {
	stamp, _, _ := bytes.Cut(bytes.TrimPrefix(line, []byte(`{"time":"`)), []byte(`"`))
	at, _ := time.Parse(time.RFC3339Nano, string(stamp)) // a line without a time is kept
	return at
}

func (tr *Tracer) warn(text string) {
	if !slices.Contains(tr.warnings, text) {
		tr.warnings = append(tr.warnings, text)
	}
}

// Warnings returns what the traces lack.
func (tr *Tracer) Warnings() []string { return tr.warnings }
