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
	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
	"github.com/raftdiag/raftdiag/internal/trace/inject/segment"
)

const (
	rawPrefix    = "calls-"  // starts the name of each segment
	failedSuffix = ".failed" // follows that name in the name of an empty file, after a failed write
)

func listRaw(t *goshim.Test) []string {
	names, _ := fs.Glob(os.DirFS(t.Dir), rawPrefix+"*") // the pattern is valid
	return slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, failedSuffix) })
}

// Finish writes the traces of a top-level test and its subtests.
func (tr *Tracer) Finish(t *goshim.Test) {
	if t.IsDiscarded || t.Parent != nil {
		return
	}

	switch hasNodes := tr.finishOwners(t); {
	case hasNodes && t.Name == "":
		if tr.copiesLeft == nil {
			tr.copiesLeft = map[*goshim.Test]int{}
		}
		tr.copiesLeft[t] = goshim.MostCopies
	case !hasNodes && tr.copiesLeft[t.Binary] > 0: // further tests are judged by the original, at its end
		if tr.share(t.Binary, t.All()) {
			tr.copiesLeft[t.Binary]--
		}
	}
}

// finishOwners reports whether t or a subtest has nodes. The outermost such test gets those of its subtests, because they may
// belong to its cluster.
func (tr *Tracer) finishOwners(t *goshim.Test) (hasNodes bool) {
	if len(listRaw(t)) == 0 {
		for _, sub := range t.Subtests {
			hasNodes = tr.finishOwners(sub) || hasNodes
		}
		return hasNodes
	}

	// A Ginkgo suite without nodes from before its first spec has only those of its ordered specs.
	users := t.All()[1:]
	isUnordered := func(sub *goshim.Test) bool { return sub.IsUnordered }
	if slices.ContainsFunc(users, isUnordered) && !hasNodesBefore(t, users[0].Began) {
		for _, sub := range t.Subtests {
			tr.finishOwners(sub)
		}
		users = slices.DeleteFunc(users, isUnordered)
	}

	if err := tr.join(t); err != nil {
		tr.discard(t, err)
		return true
	}

	// The original would only report the failures of its subtests again.
	isShared := tr.share(t, users)
	isReported := isShared || slices.ContainsFunc(t.Subtests, func(sub *goshim.Test) bool { return sub.HasOwnFailure() && sub.Trace() != "" })
	if isReported && !t.HasOwnFailure() && !t.Ended.IsZero() {
		_ = os.Remove(t.Trace())
	} else if err := appendMarks(t); err != nil {
		tr.discard(t, err)
	}
	return true
}

func hasNodesBefore(t *goshim.Test, at time.Time) bool {
	return slices.ContainsFunc(listRaw(t), func(name string) bool {
		return segment.Parse(name).Started.Before(at) // without a time it counts as early
	})
}

// join moves the files of all processes of a test and its subtests into its trace.
func (tr *Tracer) join(owner *goshim.Test) (err error) {
	for _, t := range slices.Backward(owner.All()) {
		names := listRaw(t)
		if segment.HasWrapped(names) {
			tr.warn(segment.WrapWarning())
		}

		for _, name := range names {
			path := filepath.Join(t.Dir, name)
			if os.Remove(path+failedSuffix) == nil {
				t.HasFailedWrite = true
				err = cmp.Or(err, calltrace.MarkGap(path))
			}

			isCut, copyErr := appendRaw(owner, path)
			if isCut {
				tr.warn(fmt.Sprintf("a trace was cut at %d MiB, so later calls are missing (hint: raise %s)",
					goshim.LimitMiB(), goshim.LimitVariable))
			}
			err = cmp.Or(err, copyErr)
		}
	}
	return err
}

// discard removes an incomplete trace. The nodes of a process whose calls are missing without a gap would seem to have died.
func (tr *Tracer) discard(t *goshim.Test, cause error) {
	t.HasFailedWrite = true
	tr.warn(fmt.Sprintf("the trace of %s was discarded: %v", cmp.Or(t.Name, "the command"), cause))
	_ = os.Remove(filepath.Join(t.Dir, goshim.TraceFile)) // it may not exist
}

// share gives each failed test a copy of the owner's trace, to be judged at its own failure. It reports whether any got one.
func (tr *Tracer) share(owner *goshim.Test, tests []*goshim.Test) (isShared bool) {
	failed := slices.DeleteFunc(tests, func(t *goshim.Test) bool { return !t.NeedsSharedTrace() })
	if len(failed) > goshim.MostCopies {
		tr.warn(fmt.Sprintf("only the first %d failed subtests of a shared cluster are diagnosed", goshim.MostCopies))
		failed = failed[:goshim.MostCopies]
	}

	for _, t := range failed {
		if err := cmp.Or(copyTrace(owner, t), appendMarks(t)); err != nil {
			tr.discard(t, err)
		} else {
			isShared = true
		}
	}
	return isShared
}

func copyTrace(owner, t *goshim.Test) error {
	from, err := os.Open(filepath.Join(owner.Dir, goshim.TraceFile))
	if err != nil {
		return err
	}
	defer from.Close()

	to, err := openTrace(t)
	if err != nil {
		return err
	}
	_, err = io.Copy(to, from)
	return cmp.Or(err, to.Close())
}

func openTrace(t *goshim.Test) (*os.File, error) {
	return os.OpenFile(filepath.Join(t.Dir, goshim.TraceFile), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o666)
}

// appendMarks adds when the test failed, and when its teardown began.
func appendMarks(t *goshim.Test) error {
	var failed time.Time
	if t.HasOwnFailure() {
		failed = t.Failed
	}
	if !t.FailedInBubble.IsZero() && isOfOneBubble(t.Trace()) {
		failed = t.FailedInBubble
	}

	to, err := openTrace(t)
	if err != nil {
		return err
	}
	_, err = to.WriteString(calltrace.FormatMarks(failed, t.TeardownStart()))
	return cmp.Or(err, to.Close())
}

// isOfOneBubble reports whether all times of a trace are from the same simulated clock. That of each bubble starts anew.
func isOfOneBubble(path string) bool {
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()

	var last time.Time
	for r := bufio.NewReader(f); ; {
		line, err := r.ReadBytes('\n')
		if err != nil {
			return errors.Is(err, io.EOF)
		}

		at := timeOf(line)
		if !host.IsSimulated(at) || at.Before(last) {
			return false
		}
		last = at
	}
}

// appendRaw moves the whole lines of a file to the trace of a test, up to the end of its cleanups.
// isCut reports whether the lines end at the size limit.
func appendRaw(t *goshim.Test, path string) (isCut bool, err error) {
	from, err := os.Open(path)
	if err != nil {
		return false, err
	}
	defer os.Remove(path)
	defer from.Close()

	to, err := openTrace(t)
	if err != nil {
		return false, err
	}

	r := bufio.NewReader(from)
	w := bufio.NewWriter(to)
	var last []byte
	for {
		var line []byte
		line, err = r.ReadBytes('\n')
		if err != nil || !t.Ended.IsZero() && timeOf(line).After(t.Ended) {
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
