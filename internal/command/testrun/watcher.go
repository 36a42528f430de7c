package testrun

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/base/process/stream"
	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/internal/input/godump"
	"github.com/raftdiag/raftdiag/internal/input/gotest"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/model"
)

// A watcher follows the output of go test while the command runs. It saves each failed run to a file and
// forgets the others, after a safety check. Failed runs are diagnosed when the command
// has ended, so that the diagnosis does not change the timing of the tests.
type watcher struct {
	splitter gotest.Splitter
	output   *spool.Tail
	dir      string // for the saved runs
	progress *testProgress
	echo     io.Writer // receives go test's plain-text output; nil if the output is forwarded unchanged

	saved          int // files so far
	total, failed  int // finished runs, and the failed ones among them
	unattributable int // runs whose lines may be those of other tests
	hasRust        bool
	kept           []savedRun
	suite          []*gotest.Run // the runs that have a Runner, once the command has ended
	interrupted    *savedRun     // a run that neither passed nor failed; may be nil
	err            error         // the first error in saving a run

	checker *safetyChecker // nil for the output of one traced binary, whose passing runs are checked by their traces
	traces  *goTrace       // nil unless Go is traced
}

// A savedRun is a run of a top-level test, and the file with its output.
type savedRun struct {
	*gotest.Run
	path  string
	order int
	test  *goshim.Test // of a traced run that passed
}

func newWatcher(output *spool.Tail, dir string, progress *testProgress, echo io.Writer) *watcher {
	w := &watcher{output: output, dir: dir, progress: progress, echo: echo}
	w.splitter.Ended = w.ended
	if echo != nil {
		w.splitter.Rest = func(text []byte) {
			progress.clear()
			_, _ = echo.Write(text) // as with go test itself, a closed output does not stop the tests
		}
	}
	output.Follower = &w.splitter
	return w
}

func (w *watcher) ended(r *gotest.Run) {
	isFailed := len(gotest.Failed([]*gotest.Run{r})) > 0
	if !isFailed && r.Outcome != model.TestPassed {
		if r.Aborted && w.interrupted == nil && len(w.kept) == 0 {
			if saved, err := w.save(r); err == nil {
				w.interrupted = &saved
				w.show(saved)
			}
		}
		return
	}

	w.hasRust = w.hasRust || r.IsRust
	if r.Mixed {
		w.unattributable++
	}
	if !r.Mixed || isFailed {
		w.total++
	}
	if isFailed {
		w.failed++
	}

	w.progress.update(w.total, w.failed, r.Number > 1)
	if !isFailed && (w.checker == nil || r.Mixed || w.traces.checks(r)) {
		return
	}

	saved, err := w.save(r)
	switch {
	case err != nil:
		w.err = cmp.Or(w.err, fmt.Errorf("keep the output of %s: %w", r.Name, err))
		if isFailed && w.echo != nil && r.Name != "" { // a full disk must not hide why it failed
			_, _ = r.Save(w.echo, w.output.Whole(), w.output.Dropped)
		}
	case !isFailed:
		w.checker.queue <- saved
	default:
		w.kept = append(w.kept, saved)
		w.show(saved)
	}
}

// show prints the output of a run, unless the command's output is forwarded.
func (w *watcher) show(r savedRun) {
	if w.echo != nil && r.Name != "" { // the splitter has passed on the lines outside of tests
		w.progress.clear()
		w.err = cmp.Or(w.err, copyFile(w.echo, r.path))
	}
}

// outputPath returns an unused path for the output of a run, such as TestA-17.log.
func outputPath(dir string, r *gotest.Run) string {
	name := fileName(cmp.Or(r.Name, r.Package, "test"))
	name = name[:min(len(name), 100)]
	if r.Number > 0 {
		name += "-" + strconv.Itoa(r.Number)
	}

	return unusedPath(filepath.Join(dir, name), ".log")
}

// unusedPath returns base+extension, with a number between them if that exists. Another package or process may have a test of the same
// name, and two names may differ only in what fileName replaces.
func unusedPath(base, extension string) string {
	path := base + extension
	for n := 2; ; n++ {
		if _, err := os.Lstat(path); err != nil {
			return path
		}
		path = fmt.Sprintf("%s.%d%s", base, n, extension)
	}
}

// createPrivate creates a file that only its owner can read, also after it is moved out of its folder. The output in it is not masked.
func createPrivate(path string) (*os.File, error) {
	return overwrite.Create(path, 0o600)
}

// save writes a run to a file.
func (w *watcher) save(r *gotest.Run) (savedRun, error) {
	w.saved++
	path := outputPath(w.dir, r)
	f, err := createPrivate(path)
	if err != nil {
		return savedRun{}, err
	}
	saved, err := r.Save(f, w.output.Whole(), w.output.Dropped)
	return savedRun{Run: saved, path: path, order: w.saved}, errors.Join(err, f.Close())
}

// saveWhole writes the output of all runs to a file, and returns its path.
func (w *watcher) saveWhole() (string, error) {
	path := outputPath(w.dir, &gotest.Run{TestRun: model.TestRun{Name: "output"}})
	f, err := createPrivate(path)
	if err != nil {
		return "", err
	}
	_, err = io.Copy(f, w.output.Reader())
	return path, errors.Join(err, f.Close())
}

func copyFile(to io.Writer, path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()

	folder := &godump.Folder{To: to, Kept: path}
	_, err = io.Copy(folder, f)
	if err = cmp.Or(err, folder.Close()); err != nil && !stream.IsClosed(err) {
		return err
	}
	return nil
}

// finish is called when the command has ended. It waits for the safety checks, and leaves in kept the failed runs and those with a breach.
func (w *watcher) finish() {
	w.suite = w.splitter.Finish()
	if w.output.Err != nil {
		w.err = cmp.Or(w.err, fmt.Errorf("keep a copy of the output: %w", w.output.Err))
	}

	for _, r := range w.kept {
		r.AddTotals()
	}

	if w.traces != nil {
		w.traces.finish()
	}

	if c := w.checker; c != nil {
		close(c.queue)
		c.done.Wait()
		for _, r := range c.breaches {
			if r.test == nil {
				r.AddTotals()
			} else {
				w.traces.addTotals(r.Run)
			}
		}
		w.kept = append(w.kept, c.breaches...)
		w.err = cmp.Or(w.err, c.err)
	}

	w.progress.clear()
	slices.SortFunc(w.kept, func(a, b savedRun) int { return a.order - b.order })
}

// A safetyChecker diagnoses passing runs in the background, and removes the files of those without a breach.
type safetyChecker struct {
	queue chan savedRun // when it is full, the command waits
	done  sync.WaitGroup

	checkTally
	breaches []savedRun
	err      error
}

func newSafetyChecker(q analysis.Query) *safetyChecker {
	c := &safetyChecker{queue: make(chan savedRun, 64)}
	q.Jobs = 1
	c.done.Go(func() {
		defer abort.ExitOnPanic()

		for r := range c.queue {
			d := Diagnosis{q: q, names: map[string]bool{}, readsTraces: r.test != nil}
			err := d.saved(context.Background(), r)
			c.err = cmp.Or(c.err, err)
			c.add(d.runs)

			if slices.ContainsFunc(d.runs, judgedRun.hasBreach) {
				c.breaches = append(c.breaches, r)
			} else if err == nil {
				_ = os.Remove(r.path) // a leftover file does no harm
				if r.test != nil {
					discardTraces(r.test)
				}
			}
		}
	})
	return c
}
