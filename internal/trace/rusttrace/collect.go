package rusttrace

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

// The extensions of the files that the hooks write.
const (
	callsExtension = ".jsonl"
	logExtension   = ".openraft"
)

// logsDir is the base name of a part that has openraft's logs.
const logsDir = "logs"

// Tests says which test each node belongs to. The zero value knows no tests.
type Tests struct {
	byKey   map[string]string // by the name of a thread, or by "PID-INSTANCE"
	spawned map[string]bool   // the threads that a test is known to have started, by "PID-NAME"
}

func (t *Tests) set(key, name string) {
	if t.byKey == nil {
		t.byKey = map[string]string{}
		t.spawned = map[string]bool{}
	}
	t.byKey[key] = name
}

// Add records that a test ran. An empty name stands for tests that the output does not name.
func (t *Tests) Add(name string) { t.set(name, name) }

// Has reports whether a test was added.
func (t *Tests) Has(name string) bool { return t.byKey[name] != "" }

// ReadOutput assigns to a test the nodes that announced themselves in its captured output.
func (t *Tests) ReadOutput(name string, output io.Reader) {
	for lines := bufio.NewReader(output); ; {
		line, err := lines.ReadString('\n')
		if _, key, ok := strings.Cut(line, announcement); ok {
			t.set(strings.TrimSpace(key), name)
		}
		if err != nil {
			return
		}
	}
}

// of returns the test that created an instance, or "". It must be called in the order of creation.
func (t *Tests) of(pid, instance int, thread string) string {
	if t == nil {
		return ""
	}
	if t.Has(thread) || strings.Contains(thread, "::") { // a test that hangs is not in the output
		return thread
	}

	// A thread announces only its first instance.
	threadKey := fmt.Sprint(pid, "-", thread)
	if name := t.byKey[fmt.Sprint(pid, "-", instance)]; name != "" {
		t.spawned[threadKey] = true
		return name
	}

	// cargo test -q does not list the passing tests, nor does a binary that died list the running ones.
	// Only the form of a thread's name is left.
	if _, isIncomplete := t.byKey[""]; isIncomplete && !t.spawned[threadKey] {
		return calltrace.TestOfThread(pid, instance, thread)
	}
	return ""
}

// An Owner is a test. The zero value stands for the processes that no test is known to have started.
type Owner struct {
	Crate string // of the test binary; empty for another program
	Test  string // empty if it is unknown
}

// A Part is the trace of one owner: a file of events for raft-rs, or a directory with each process's log for openraft.
type Part struct {
	Owner
	Path string
}

// Collect splits the traces by owner, and writes each part to a directory of its own in dir.
// keepAs returns the owner to file a trace under, and false to skip it.
func (s *Session) Collect(dir string, tests *Tests, keepAs func(Owner) (Owner, bool)) ([]Part, error) {
	return collect(s.files(callsExtension), s.files(logExtension), filepath.Join(dir, "raftdiag-"), tests, keepAs)
}

// CollectUnowned is Collect for the processes that no test has started. It returns at most one part for each library.
func (s *Session) CollectUnowned(dir string, tests *Tests) ([]Part, error) {
	// Tests ran without the shim, as through an alias, so their servers cannot be told from those of a script.
	if len(tests.byKey) > 0 && len(s.notes(testNotes)) == 0 {
		return nil, nil
	}

	isUnowned := func(o Owner) (Owner, bool) { return o, o == Owner{} }
	return collect(filesIn(s.dir, callsExtension), filesIn(s.dir, logExtension), filepath.Join(dir, "rust-"), nil, isUnowned)
}

// collect writes the parts to directories whose paths start with prefix. If tests is nil, no thread is taken for a test.
func collect(calls, logs []string, prefix string, tests *Tests, keepAs func(Owner) (Owner, bool)) ([]Part, error) {
	c := &collector{prefix: prefix, keepAs: keepAs}
	if _, err := calltrace.Split(calls, tests.of, c.pathsOf("trace.log")); err != nil {
		return nil, err
	}

	err := splitLogs(logs, tests, c.pathsOf(logsDir))
	return c.parts, err
}

type collector struct {
	prefix string
	keepAs func(Owner) (Owner, bool)
	parts  []Part
}

var unsafeInName = regexp.MustCompile(`[^\w.-]`)

// pathsOf returns the function that gives the path of a test's part with this base name, or "" if that is not kept.
func (c *collector) pathsOf(base string) func(program, test string) string {
	paths := map[Owner]string{}
	return func(program, test string) string {
		owner := Owner{Test: test}
		if crate, isTest := crateOf(program); isTest {
			owner.Crate = crate
		}

		owner, isKept := c.keepAs(owner)
		if !isKept {
			return ""
		}

		if paths[owner] == "" {
			// A file name has at most 255 bytes. The number keeps shortened names apart.
			name := unsafeInName.ReplaceAllString(cmp.Or(owner.Test, "command"), "_")
			paths[owner] = filepath.Join(fmt.Sprintf("%s%.100s-%d", c.prefix, name, len(c.parts)+1), base)
			c.parts = append(c.parts, Part{owner, paths[owner]})
		}
		return paths[owner]
	}
}

// LastFile returns the part's trace, or the last of its logs.
func (p Part) LastFile() string {
	if logs := filesIn(p.Path, ".log"); len(logs) > 0 {
		return logs[len(logs)-1]
	}
	return p.Path
}

// Remove deletes the part's directory.
func (p Part) Remove() error { return os.RemoveAll(filepath.Dir(p.Path)) }
