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

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/testrun/stacks"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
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
	var all []snapshot
	names, _ := fs.Glob(os.DirFS(test.Dir), "locks-*-*") // the pattern is valid
	for _, name := range names {
		file := filepath.Join(test.Dir, name)
		// A file that ends in .new is still being written.
		if test.Outcome != raftdiag.TestPassed && !strings.HasSuffix(name, ".new") {
			text, err := os.ReadFile(file)
			t.warn(err)
			if s := t.readSnapshot(string(text), test); len(s.holds) > 0 {
				s.process = strings.Split(name, "-")[1]
				all = append(all, s)
			}
		}
		_ = os.Remove(file) // the watchdog may just have renamed it
	}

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

	head, _ := json.Marshal(holds)          // numbers and strings always encode
	for ; test != nil; test = test.Parent { // a subtest may use the cluster of its parent
		t.warn(os.WriteFile(filepath.Join(test.Dir, stacks.RecordFile), fmt.Appendf(head, "\n%s", newest.stacks), 0o666))
		if _, err := os.Stat(filepath.Join(test.Dir, goshim.TraceFile)); err == nil || test.Parent != nil && test.Parent.Name == "" {
			break
		}
	}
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

// readSnapshot omits the holds that ended before the test returned, and those of the tests that ran beside it.
func (t *Tracer) readSnapshot(text string, test *goshim.Test) (s snapshot) {
	const teardown = 500 * time.Millisecond // its deferred calls may have released the holder

	returned := lastReturn(test)
	isParallel := slices.ContainsFunc(test.All(), func(t *goshim.Test) bool { return t.Overlaps })
	s.stacks, text, _ = strings.Cut(text, "\ntaken ")
	_, _ = fmt.Sscan(text, &s.taken)
	holds := map[int]stacks.Hold{}
	for line := range strings.Lines(text) {
		var number int
		var h stacks.Hold
		var at int64
		var owner string
		if _, err := fmt.Sscanf(line, "held %d %d %d %q %d %q", &number, &h.Mutex, &h.Millis, &h.Lock.File, &h.Lock.Line, &owner); err == nil {
			if !isParallel || slices.Contains(test.RelatedDirs(), owner) {
				holds[number] = h
			}
		} else if _, err := fmt.Sscanf(line, "released %d %d", &number, &at); err == nil {
			if returned.IsZero() || returned.Sub(time.Unix(0, at)) > teardown {
				delete(holds, number)
			}
		}
	}
	for _, number := range slices.Sorted(maps.Keys(holds)) {
		h := holds[number]
		dir, ok := t.dirs[path.Dir(h.Lock.File)]
		if !ok {
			continue
		}
		source, err := os.ReadFile(filepath.Join(dir, path.Base(h.Lock.File)))
		t.warn(err)
		for _, section := range Sections(h.Lock.File, source) {
			if section.Lock.Line == h.Lock.Line {
				s.holds = append(s.holds, stacks.Hold{Mutex: h.Mutex, Millis: h.Millis, Section: section, IsParallel: isParallel})
			}
		}
	}
	return s
}

func (t *Tracer) warn(err error) {
	if text := fmt.Sprint("the holders of mutexes were not recorded: ", err); err != nil && !slices.Contains(t.warnings, text) {
		t.warnings = append(t.warnings, text)
	}
}

// Warnings returns why records are missing.
func (t *Tracer) Warnings() []string { return t.warnings }
