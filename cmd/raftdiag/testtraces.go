package main

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/abort"
	"github.com/raftdiag/raftdiag/internal/gotest"
)

const (
	traceFile    = "trace.log"
	keepVariable = "RAFTDIAG_KEEP" // keeps the traces of passing runs

	overlayDigits = 19 // run --trace suffixes a directory with its start in nanoseconds; test helpers use fewer, random digits
)

var (
	notInTraceName = regexp.MustCompile(`[^\w.-]`)
	traceDirName   = regexp.MustCompile(`^raftdiag-(.+)-(\d+)$`)
)

// A traceDir is a directory raftdiag-TESTNAME-NUMBER with the logs of one run.
type traceDir struct {
	path, test, number string
}

func parseTraceDir(path string) (traceDir, bool) {
	m := traceDirName.FindStringSubmatch(filepath.Base(path))
	if m == nil {
		return traceDir{}, false
	}
	return traceDir{path, m[1], m[2]}, true
}

func (d traceDir) isOverlay() bool { return len(d.number) == overlayDigits }

// pkg returns the import path of the test's package, or "" if it is unknown.
func (d traceDir) pkg() string {
	text, _ := os.ReadFile(filepath.Join(d.path, "package"))
	return strings.TrimSpace(string(text))
}

// mayBelongTo reports whether the directory fits what is known of a run's name and package.
func (d traceDir) mayBelongTo(r *gotest.Run) bool {
	name := notInTraceName.ReplaceAllString(r.Name, "_")
	if !slices.Contains([]string{"", d.test}, name[:min(len(name), 100)]) && name != d.test {
		return false
	}
	pkg := d.pkg()
	return pkg == "" || r.Package == "" || pkg == r.Package
}

// listTraceDirs returns the wanted directories in dir. Those of run --trace are in the order of their runs.
func listTraceDirs(dir string, isWanted func(traceDir) bool) (dirs []traceDir) {
	entries, _ := os.ReadDir(dir) // without entries there are no traces
	for _, e := range entries {
		if d, ok := parseTraceDir(filepath.Join(dir, e.Name())); ok && isWanted(d) {
			dirs = append(dirs, d)
		}
	}
	slices.SortFunc(dirs, func(a, b traceDir) int { return cmp.Compare(a.number, b.number) })
	return dirs
}

// adoptTraces assigns unclaimed logs in dir to tests that crashed before their helper printed the path. Without -v, only the
// directory's name identifies the crashed test.
func adoptTraces(dir string, runs []*gotest.Run) {
	all := gotest.All(runs)
	isClaimed := func(path string) bool {
		return slices.ContainsFunc(all, func(r *gotest.Run) bool {
			return slices.ContainsFunc(r.Logs, func(p string) bool { return p == path || filepath.Dir(p) == path })
		})
	}
	for _, r := range all {
		if hasCrashed := r.Aborted || r.Name == ""; !hasCrashed || len(r.Logs) > 0 {
			continue
		}
		found := listTraceDirs(dir, func(d traceDir) bool { return !d.isOverlay() && d.mayBelongTo(r) && !isClaimed(d.path) })
		if len(found) == 1 {
			r.Logs, r.Name, r.Aborted = []string{found[0].path}, cmp.Or(r.Name, found[0].test), true
		}
	}
}

// overlayTraces assigns the directories of run --trace to test runs. Every run creates one, and prints nothing about it.
// The methods of a nil value do nothing.
type overlayTraces struct {
	dir    string
	finish func(dir string) // writes the trace of a run that has ended, if it has one

	claimed   map[string]bool // by path
	contested map[string]bool // names of tests that several packages have
	unwanted  chan string
	done      sync.WaitGroup
}

func newOverlayTraces(dir string, finish func(string)) *overlayTraces {
	t := &overlayTraces{dir: dir, finish: finish, claimed: map[string]bool{}, contested: map[string]bool{}, unwanted: make(chan string, 64)}
	t.done.Go(func() { // in the background, or the tests would wait to write their output
		defer abort.ExitOnPanic()
		for path := range t.unwanted {
			if finish(path); os.Getenv(keepVariable) == "" {
				_ = os.RemoveAll(path) // a leftover does no harm
			}
		}
	})
	return t
}

func (t *overlayTraces) unclaimed(r *gotest.Run) []traceDir {
	return listTraceDirs(t.dir, func(d traceDir) bool { return d.isOverlay() && !t.claimed[d.path] && d.mayBelongTo(r) })
}

// claim sets TraceDir in a run that has just ended, and in its subtests, if the output shows every run in order.
func (t *overlayTraces) claim(run *gotest.Run) {
	if t == nil || run.Mixed {
		return
	}
	for _, r := range gotest.All([]*gotest.Run{run}) {
		dirs := t.unclaimed(r)
		if slices.ContainsFunc(dirs, func(d traceDir) bool { return d.pkg() != dirs[0].pkg() }) {
			t.contested[r.Name] = true // go test -v names the package only at its end
		}
		if len(dirs) > 0 && !t.contested[r.Name] {
			r.TraceDir, t.claimed[dirs[0].path] = dirs[0].path, true
		}
	}
}

// claimRest handles the failed runs that claim skipped. Call it after the command has exited.
func (t *overlayTraces) claimRest(run *gotest.Run) {
	for _, r := range gotest.All([]*gotest.Run{run}) {
		if r.TraceDir != "" || r.Outcome != raftdiag.TestFailed {
			continue
		}
		dirs, hasCrashed := t.unclaimed(r), r.Aborted || r.Name == ""
		if len(dirs) == 1 || len(dirs) > 1 && hasCrashed {
			last := dirs[len(dirs)-1]
			r.TraceDir, t.claimed[last.path] = last.path, true
			r.Name, r.Aborted = cmp.Or(r.Name, last.test), hasCrashed
		}
	}
}

// attach makes the traces the logs of a run and its subtests.
func (t *overlayTraces) attach(run *gotest.Run) {
	for _, r := range gotest.All([]*gotest.Run{run}) {
		if r.TraceDir == "" {
			continue
		}
		t.finish(r.TraceDir)
		if _, err := os.Stat(filepath.Join(r.TraceDir, traceFile)); err == nil {
			r.Logs = []string{filepath.Join(r.TraceDir, traceFile)}
		} else {
			t.unwanted <- r.TraceDir
		}
	}
}

// discard removes the traces of a run and its subtests.
func (t *overlayTraces) discard(run *gotest.Run) {
	for _, r := range gotest.All([]*gotest.Run{run}) {
		if r.TraceDir != "" {
			t.unwanted <- r.TraceDir
		}
	}
}

// close attaches the traces of the runs that are kept, and removes all others.
func (t *overlayTraces) close(kept []savedRun) {
	if t == nil {
		return
	}
	for _, r := range kept {
		t.claimRest(r.Run)
		t.attach(r.Run)
	}
	for _, d := range t.unclaimed(&gotest.Run{}) {
		t.unwanted <- d.path
	}
	close(t.unwanted)
	t.done.Wait()
}
