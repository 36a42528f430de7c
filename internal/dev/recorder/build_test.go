//go:build long && linux

package recorder

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

const built = "exit 0; was built with tracing; RAFTDIAG_RECORD=FOLDER; !warning; !removed"

type cases map[string]func(*trial)

// common holds for each library.
var common = cases{
	"off":            testOff,
	"kill":           testKill,
	"checkpoints":    testCheckpoints,
	"idle":           testIdle,
	"stall":          testStall,
	"other files":    slow(testOtherFiles),
	"crash loop":     slow(testCrashLoop),
	"small crashes":  slow(testSmallCrashes),
	"later failure":  slow(testLaterFailure),
	"bad settings":   testBadSettings,
	"removed folder": testRemovedFolder,
	"full disk":      testFullDisk,
	"under run":      slow(testUnderRun),
}

// withReady holds for the libraries whose loop is the program's.
var withReady = cases{
	"lost proposal": testLostProposal,
	"recovery":      slow(testRecovery),
	"no leader":     slow(testNoLeader),
	"open Ready":    slow(testOpenReady),
}

func slow(test func(*trial)) func(*trial) {
	return func(t *trial) {
		if testing.Short() {
			t.Skip("it is slow")
		}
		test(t)
	}
}

func (s server) test(t *testing.T, lists ...cases) {
	for _, list := range lists {
		for _, name := range slices.Sorted(maps.Keys(list)) {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				list[name](s.trial(t))
			})
		}
	}
}

// findRaftdiag builds the command, unless $RAFTDIAG names it.
func findRaftdiag(t *testing.T) string {
	if path := os.Getenv("RAFTDIAG"); path != "" {
		return path
	}
	b := server{}.trial(t)
	b.expect(b.shell(`go build -o "$dir" ../../../cmd/raftdiag`), "exit 0")
	return filepath.Join(b.dir, "raftdiag")
}

func TestGo(t *testing.T) {
	raftdiag := findRaftdiag(t)
	for _, l := range []struct {
		name, module, stall string
		loop, own           cases
	}{
		{"etcd", "go.etcd.io/raft/v3 v3.6.0", "DOWN  H2; // the stall", withReady, cases{
			"long test":       slow(testLongTest),
			"collected nodes": testCollectedNodes, "other systems": slow(testOtherSystems)}},
		{"hashicorp", "github.com/hashicorp/raft v1.8.0", "has not returned from FSM.Apply; // the stall", nil, cases{
			"checkpoints in a store": testCheckpointsInStore, "stall after a slow store": testStallAfterSlowStore,
			"memory": slow(testMemory), "dumps": slow(testDumps), "orderly stops": slow(testOrderlyStops)}},
	} {
		t.Run(l.name, func(t *testing.T) {
			b := server{raftdiag, t.TempDir(), filepath.Join(t.TempDir(), "server"), l.stall}.trial(t)
			b.check(cmp.Or(
				os.CopyFS(b.source, os.DirFS("testdata/"+l.name)),
				os.WriteFile(filepath.Join(b.source, "main.go"), []byte(b.read("testdata/main.go")), 0o666),
				os.WriteFile(filepath.Join(b.source, "go.mod"), []byte("module server\ngo 1.19\nrequire "+l.module), 0o666)))

			b.expect(b.shell(`go list -mod=mod -deps >/dev/null && raftdiag run --trace -- go build && mv server "$server"`), built)
			b.test(t, common, l.loop, l.own, cases{"race": slow(testRace), "make": testMake})
		})
	}
}

func TestRust(t *testing.T) {
	if os.Getenv("CARGO_TARGET_DIR") == "" {
		t.Skip("it needs the settings of .ci/cargo-env")
	}

	const source = "../../trace/rusttrace/testdata/programs"
	b := server{findRaftdiag(t), source, filepath.Join(t.TempDir(), "server"), "DOWN; take_persisted_messages; in handle_ready"}.trial(t)
	b.expect(b.shell(`built=$CARGO_TARGET_DIR/debug/onraft; rm -f "$built"
		raftdiag run --trace -- cargo build --locked -p onraft && cp "$built" "$server"`), built)
	b.test(t, common, withReady, cases{"panic": testPanic, "orderly stops": slow(testOrderlyStops)})
}

func testRace(t *trial) {
	t.binary = filepath.Join(t.TempDir(), "server")
	t.expect(t.shell(`raftdiag run --trace -- go build -race -o "$server"`), built)
	t.run("5 kill")
	t.expect(t.run("200 stall idle kill", t.wrap), "^$")
}

// make compares only times, and a recipe may move what it has built.
func testMake(t *trial) {
	const makefile = `server: main.go\n\tgo build -o server\nmoved: main.go\n\tgo build -o new && mv new moved\n`

	traced := `cp -r . "$dir/source" && cd "$dir/source" && printf '` + makefile + `' >Makefile && raftdiag run --trace -- make server moved`
	t.expect(t.shell(traced), built+"; source/server was built with tracing; source/moved was built with tracing")
	t.expect(t.shell(`cd "$dir/source" && make server moved && ! grep -l RAFTDIAG_RECORD server moved`), "exit 0")
}

func testOtherSystems(t *trial) {
	t.expect(t.shell(`GOOS=darwin GOARCH=arm64 raftdiag run --trace -- go build -o "$dir"`), built)
}

// A build of an earlier command is traced under run, also if a harness passes on only the documented variable.
func testUnderRun(t *trial) {
	for _, prefix := range []string{"", `env -i RAFTDIAG_RECORD="$RAFTDIAG_RECORD"`} {
		t.expect(t.shell(`raftdiag run --trace --fail-on unsafe -- sh -c '`+prefix+` "$server" 5'`), "exit 0; no safety violation in 1 trace")
	}
	t.expect(t.shell(`RAFTDIAG_TRACE_MIB=1 raftdiag run --trace --fail-on unsafe -- "$server" 1500`),
		"exit 0; older calls are missing; safety was not checked; !no safety violation")
}

func testLongTest(t *trial) {
	t.expect(t.shell(`RAFTDIAG_TRACE_MIB=1 raftdiag run --trace -- go test`), "exit 1; older calls are missing; "+t.stall)
}
