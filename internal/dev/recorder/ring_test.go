//go:build long && linux

package recorder

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/inject/segment"
)

func testCheckpoints(t *trial) {
	t.run("60 idle 5", func() { t.awaitSegments(2) })
	t.expectCheckpoints()
}

// expectCheckpoints checks that each checkpoint repeats what the lines before it have said.
func (t *trial) expectCheckpoints() {
	known := map[string]string{}
	repeated := 0
	seq := t.lines(t.files()[0])[0].Get("seq").Int()
	for _, path := range t.files() {
		lines := t.lines(path)
		t.expect(lines[0].Raw, fmt.Sprintf(`"op":"segment","started":%d\b`, segment.Parse(path).Started.UnixNano()))

		for _, line := range lines {
			t.expect(line.Raw, fmt.Sprintf(`"seq":%d,`, seq))
			seq++

			call, ofNode := line.Get("call"), " of node "+line.Get("node").Str
			facts := map[string]string{"conf": "conf", "state": "state", "role": "role", "term": "term", "library": "library",
				"last_term": "entries|@reverse|0.1"}
			switch call.Get("op").Str {
			case "commit":
				facts["commit"] = "index"
			case "new":
				facts["last_term"] = "last_term"
			case "enter": // the entries are not in the log until the call returns
				facts = map[string]string{"open call of " + call.Get("method").Str: "entries|@reverse|0.1"}
			case "return":
				if term := known["open call of "+call.Get("method").Str+ofNode]; term != "" {
					known["last_term"+ofNode] = term
				}
			}
			if call.Get("library").Str == "hashicorp-raft" { // it has a line for each part of the state
				delete(facts, "state")
			}

			for name, field := range facts {
				key, value := name+ofNode, call.Get(field).Raw
				switch {
				case value == "":
				case !call.Get("checkpoint").Bool():
					known[key] = value
				case known[key] == value:
					repeated++
				case known[key] != "":
					t.Errorf("the %s is %s, but a checkpoint has %s", key, known[key], value)
				}
			}
		}
	}
	if repeated < 10 {
		t.Errorf("the checkpoints repeat only %d values", repeated)
	}
}

func testIdle(t *trial) {
	t.run("100 idle kill", func() { t.awaitSegments(2 * ringSize) })
	t.expectFull()
	if t.beforeHole() != nil {
		t.Errorf("an idle cluster keeps old segments: %v", t.numbers())
	}
	t.expect(t.shell(`raftdiag "$dir"`), "exit 0; ^OK")
}

// expectStart checks that the segment with the first line that matches has outlived newer ones, as have its neighbours.
func (t *trial) expectStart(pattern string) {
	t.Helper()
	t.expectFull()
	kept := t.beforeHole()
	waits := 1
	if strings.Contains(t.read(last(t.files(), 2)...), `"method":"FSM.Apply"`) { // this call blocks, and may have begun in a later segment
		waits++
	}
	if len(kept) < keptOfWait || len(kept) > waits*keptOfWait {
		t.Fatalf("the ring has the segments %v", t.numbers())
	}
	t.expect(t.read(kept[0]), "!"+pattern)
	t.expect(t.read(kept[1:]...), pattern)
}

// lastEntry returns a pattern for the lines that store the last entry.
func (t *trial) lastEntry() string { return fmt.Sprintf(`"entries":\[\[%d,`, t.lastIndex()) }

func (t *trial) lastIndex() (index int64) {
	for _, line := range t.lines(last(t.files(), 2)...) {
		index = max(index, line.Get("call.last").Int())
	}
	return index
}

// settle lets all nodes finish the earlier writes.
func (t *trial) settle() { t.awaitSegments(3) }

func testStall(t *trial) {
	t.run("50 idle stall idle kill", t.settle, func() {
		t.wrap()
		t.awaitPulses(12) // the judges wait for some time too
		t.wrap()
	})
	t.expectStart(t.lastEntry())
	t.expect(t.shell(`raftdiag "$dir"`), t.stall)
}

// Segments end while the learner stores its first entries, as they may on a busy machine.
func testCheckpointsInStore(t *trial) {
	t.env = append(t.env, "HELD=2")
	t.run("200 release idle", func() { t.awaitSegments(2) })
	t.expectCheckpoints()
}

// The write waits from the call that stores it, however late that returns.
func testStallAfterSlowStore(t *trial) {
	t.run("50 idle hold stall idle release idle kill", t.settle, t.settle, t.wrap)
	t.expectStart(t.lastEntry())
}

func (t *trial) awaitPulses(count int) {
	seen := map[string]bool{}
	t.await(func() bool {
		for _, path := range last(t.files(), 2) {
			text, _ := os.ReadFile(path) // it may be gone by now
			for line := range strings.Lines(string(text)) {
				if strings.Contains(line, `"op":"alive"`) {
					seen[line] = true
				}
			}
		}
		return len(seen) >= count
	})
}

func testRecovery(t *trial) {
	t.run("50 stall idle recover 5 idle", t.wrap, t.wrap)
	if t.beforeHole() != nil {
		t.Errorf("a stall that has ended keeps its segments: %v", t.numbers())
	}
}

func testNoLeader(t *trial) {
	t.run("50 idle no-leader idle", t.settle, t.wrap)
	t.expectStart(`"op":"campaign"`)
}

func testOpenReady(t *trial) {
	t.run("50 idle no-advance idle kill", t.settle, t.wrap)
	const ready = `("instance":4,"op":"ready"|"op":"ready","instance":6)`
	t.expect(t.read(t.beforeHole()...), ready)
	t.expect(t.read(last(t.files(), 2)...), `"at":.*`+ready+`.*"checkpoint":true`)
}

// Only the follower knows of this write. It waits from its own last append, and the leader's may be in the segment before that.
func testLostProposal(t *trial) {
	t.run("50 idle lose-proposal idle kill", t.settle, t.wrap)
	t.expectStart(fmt.Sprintf(`"node":"2".*\[\[%d,`, t.lastIndex()))
	t.expect(t.read(t.beforeHole()...), t.lastEntry())
}

// All tests of a binary in Rust share one ring.
func testPanic(t *trial) {
	t.run("50 fail-elsewhere idle", t.wrap)
	t.expect(t.read(t.beforeHole()...), `"panicking":true; "op":"propose"`)
}

func testOtherFiles(t *trial) {
	t.run("1")
	own := t.files()[0]
	others := []string{own + ".bak", filepath.Join(t.dir, "notes.txt")}
	for _, node := range []string{"-2-", "-11-", "-other-1-"} {
		others = append(others, filepath.Join(t.dir, strings.Replace(filepath.Base(own), "-1-", node, 1)))
	}
	for _, path := range others {
		t.check(os.WriteFile(path, make([]byte, limit), 0o600))
	}

	t.run("1500")
	for _, path := range others {
		t.check(os.Remove(path))
	}
	t.expectFull()
}

// Each restart fills the ring by itself.
func testCrashLoop(t *trial) {
	t.run("50 idle stall idle kill", t.settle, t.wrap)
	failure := slices.Concat(t.beforeHole()[:keptOfWait], last(t.files(), 2))

	for range 3 {
		t.run("1200 kill")
		t.expectFull()
	}
	t.read(failure...)
}

func testSmallCrashes(t *trial) {
	t.env = append(t.env, "RAFTDIAG_TRACE_MIB=64")
	t.run("kill")
	first := t.files()

	for range 270 {
		t.run("kill")
	}
	t.read(first...)
	if count := len(t.files()); count != 256 {
		t.Errorf("the folder has %d files", count)
	}
}

// After a long run, a crash starts a new loop.
func testLaterFailure(t *trial) {
	for range 4 {
		t.run("kill")
	}
	old, failure := t.files()[0], last(t.files(), 1)[0]
	t.check(os.Chtimes(failure, time.Time{}, time.Now().Add(2*time.Hour)))

	t.run("1500 kill")
	t.read(failure)
	if slices.Contains(t.files(), old) {
		t.Error("the earlier failure is still kept")
	}
}

func testOrderlyStops(t *trial) {
	t.run("1")
	stopped := last(t.files(), 1)[0]
	t.run("1500")
	if slices.Contains(t.files(), stopped) {
		t.Error("an orderly stop is kept as a failure")
	}

	t.run("1")
	t.run("1 kill")
	failure := last(t.files(), 1)
	t.run("1500 kill")
	t.read(failure...)
}
