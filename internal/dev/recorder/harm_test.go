//go:build long && linux

package recorder

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// oneWarning matches all that a server prints.
func oneWarning(reason string) string {
	return `^raftdiag: warning: recording to \S+ has stopped: (?i:` + reason + `).*\n(exit 0\n)?$`
}

func testOff(t *trial) {
	for _, t.env = range [][]string{{}, {"RAFTDIAG_RECORD="}} {
		t.expect(t.run("20"), "^$")
	}
	t.expect(t.shell(`find "$dir/.." -type f`), "^exit 0")
}

func testKill(t *trial) {
	t.env = append(t.env, "RAFTDIAG_RECORD="+filepath.Base(t.dir))
	t.expect(t.run("100 kill"), "^$")

	// The log has one or two entries before the first write.
	text := t.read(t.files()...)
	index := 102
	if strings.Contains(text, "raft-rs") {
		index = 101
	}
	t.expect(text, fmt.Sprintf(`"committed_entries":\[\[%d,; !secret`, index))
	t.expect(t.shell(`stat -c %a "$dir"/* | sort -u`), "^600\nexit 0")
}

func testBadSettings(t *trial) {
	good := t.env
	for setting, reason := range map[string]string{
		"RAFTDIAG_RECORD=" + filepath.Join(t.dir, "missing"): "no such file",
		"RAFTDIAG_RECORD=" + t.binary:                        "not a directory",
		"RAFTDIAG_TRACE_MIB=8M":                              "RAFTDIAG_TRACE_MIB must be a positive number",
	} {
		t.env = append(slices.Clone(good), setting)
		t.expect(t.run("20"), oneWarning(reason))
	}
	if files := t.files(); len(files) > 0 {
		t.Errorf("the server has created %v", files)
	}
}

func testRemovedFolder(t *trial) {
	output := t.run("5 idle 200", func() {
		for _, path := range t.files() {
			t.check(os.Remove(path))
		}
		t.awaitSegments(1)
		t.check(os.Rename(t.dir, t.dir+".moved"))
	})
	t.expect(output, oneWarning("no such file"))

	t.dir += ".moved"
	t.expect(t.read(t.files()...), `"op":"cut".*\n$`)
}

// The disk fills within a segment, and at the start of one.
func testFullDisk(t *trial) {
	if out := t.shell(`unshare -rm mount -t tmpfs none "$dir"`); out != "exit 0\n" {
		t.Skip("it needs a mount namespace: " + out)
	}

	for _, size := range []string{"100k", "128k"} {
		t.dir = t.TempDir()
		t.expect(t.shell(`disk=`+t.TempDir()+` unshare -rm sh -ec 'mount -t tmpfs -o size=`+size+` none "$disk"
			RAFTDIAG_TRACE_MIB=1 RAFTDIAG_RECORD=$disk "$server" 300; cp "$disk"/* "$dir"'`), oneWarning("no space left"))

		t.expect(last(t.lines(t.files()...), 1)[0].Raw, `"op":"cut"`)
		t.expect(t.shell(`raftdiag "$dir"`), "^UNKNOWN; is cut; !DOWN; !RAFTDIAG_TRACE_MIB")
	}
}

// A RawNode has no Stop.
func testCollectedNodes(t *trial) {
	t.run("5 replace collect idle", t.wrap)
	t.expect(t.read(last(t.files(), 2)...), `"instance":4,"op":"new"; !"instance":1,`)
}

func testMemory(t *trial) {
	const clusters = 100
	round := strings.Repeat("30 replace ", clusters) + "idle objects "

	var before, after int
	_, err := fmt.Sscan(t.run(round+round, t.settle, t.settle), &before, &after)
	t.check(err)
	if after-before > 10*clusters { // the tracer has more than 20 for each
		t.Errorf("the heap has grown from %d to %d objects", before, after)
	}
}

// A dump pauses the server, so a disk that is often slow must not cause one each time.
func testDumps(t *trial) {
	t.env = append(t.env, "RAFTDIAG_TRACE_MIB=256")
	t.run("slow slow slow slow")

	previous := map[string]time.Time{}
	for _, line := range t.lines(t.files()...) {
		if line.Get("call.op").Str != "overdue" {
			continue
		}
		key, at := line.Get("node").Str+" "+line.Get("call.waited_ms").Raw, line.Get("time").Time()
		if at.Sub(previous[key]) < time.Minute {
			t.Errorf("a second dump for the node and wait %s", key)
		}
		previous[key] = at
	}
	if len(previous) == 0 {
		t.Error("no wait has a dump")
	}
}
