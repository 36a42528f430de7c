package locktrace

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/input/stacks"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/model"
)

// A snapshot is the latest dump of one package's watchdog.
type snapshot struct {
	process string
	taken   int64 // in Unix nanoseconds
	stacks  string
	holds   []stacks.Hold
}

// Finish writes the record of the mutexes that were held when a test failed.
func (t *Tracer) Finish(test *goshim.Test) {
	all := t.takeSnapshots(test)
	if len(all) == 0 {
		return
	}

	newest := slices.MaxFunc(all, func(a, b snapshot) int { return cmp.Compare(a.taken, b.taken) })
	var holds []stacks.Hold
	for _, s := range all {
		// Addresses mean nothing in another process, and the record has the stacks of only one.
		if s.process == newest.process {
			holds = append(holds, s.holds...)
		}
	}

	head, _ := json.Marshal(holds) // numbers and strings always encode
	record := fmt.Appendf(head, "\n%s", newest.stacks)

	// A subtest may use the cluster of its parent, so the record goes up to the test that has a trace.
	for ; test != nil; test = test.Parent {
		t.warn(os.WriteFile(filepath.Join(test.Dir, stacks.RecordFile), record, 0o666))

		if _, err := os.Stat(filepath.Join(test.Dir, goshim.TraceFile)); err == nil || test.Parent != nil && test.Parent.Name == "" {
			break
		}
	}
}

// takeSnapshots removes the watchdogs' files of a test. Unless it has passed, it returns those that have holds.
func (t *Tracer) takeSnapshots(test *goshim.Test) (all []snapshot) {
	names, _ := fs.Glob(os.DirFS(test.Dir), "locks-*-*") // the pattern is valid
	for _, name := range names {
		file := filepath.Join(test.Dir, name)
		isComplete := !strings.HasSuffix(name, ".new")
		if test.Outcome != model.TestPassed && isComplete {
			text, err := os.ReadFile(file)
			t.warn(err)

			if s := t.readSnapshot(string(text), test); len(s.holds) > 0 {
				s.process = strings.Split(name, "-")[1]
				all = append(all, s)
			}
		}

		_ = os.Remove(file) // the watchdog may just have renamed it
	}
	return all
}

// lastReturn returns when a test and its subtests had all returned, or zero if one never did. Parallel ones outlast their parent.
func lastReturn(test *goshim.Test) (last time.Time) {
	for _, t := range test.All() {
		if t.Returned.IsZero() && t.Ended.IsZero() {
			return time.Time{}
		}
		if t.Returned.After(last) {
			last = t.Returned
		}
	}
	return last
}

func (t *Tracer) readSnapshot(text string, test *goshim.Test) (s snapshot) {
	s.stacks, text, _ = strings.Cut(text, "\ntaken ")
	_, _ = fmt.Sscan(text, &s.taken)

	isParallel := slices.ContainsFunc(test.All(), func(t *goshim.Test) bool { return t.Overlaps })
	holds := readHolds(text, test, isParallel)
	for _, number := range slices.Sorted(maps.Keys(holds)) {
		h := holds[number]
		for _, section := range t.sectionsAt(h.Lock) {
			s.holds = append(s.holds, stacks.Hold{Mutex: h.Mutex, Millis: h.Millis, Section: section, IsParallel: isParallel})
		}
	}
	return s
}

// readHolds returns holds by their numbers. It omits those that ended before the test returned, and those of the tests that ran beside it.
func readHolds(text string, test *goshim.Test, isParallel bool) map[int]stacks.Hold {
	const teardown = 500 * time.Millisecond // its deferred calls may have released the holder

	returned := lastReturn(test)
	holds := map[int]stacks.Hold{}
	for line := range strings.Lines(text) {
		var number int
		var h stacks.Hold
		var at int64
		var owner string

		_, err := fmt.Sscanf(line, "held %d %d %d %q %d %q", &number, &h.Mutex, &h.Millis, &h.Lock.File, &h.Lock.Line, &owner)
		if err == nil {
			if !isParallel || slices.Contains(test.RelatedDirs(), owner) {
				holds[number] = h
			}
		} else if _, err := fmt.Sscanf(line, "released %d %d", &number, &at); err == nil {
			if returned.IsZero() || returned.Sub(time.Unix(0, at)) > teardown {
				delete(holds, number)
			}
		}
	}
	return holds
}

// sectionsAt returns the critical sections that start on a line of the user's packages.
func (t *Tracer) sectionsAt(lock model.Location) []stacks.Section {
	dir, ok := t.dirs[path.Dir(lock.File)]
	if !ok {
		return nil
	}

	source, err := os.ReadFile(filepath.Join(dir, path.Base(lock.File)))
	t.warn(err)
	return slices.DeleteFunc(Sections(lock.File, source), func(s stacks.Section) bool { return s.Lock.Line != lock.Line })
}

func (t *Tracer) warn(err error) {
	if text := fmt.Sprint("the holders of mutexes were not recorded: ", err); err != nil && !slices.Contains(t.warnings, text) {
		t.warnings = append(t.warnings, text)
	}
}

// Warnings returns why records are missing.
func (t *Tracer) Warnings() []string { return t.warnings }
