//go:build long

package libtrace_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func newHashicorpCounter(t *testing.T, version string) counter {
	c := counter{t, t.TempDir()}
	c.check(os.CopyFS(c.dir, os.DirFS("testdata/hashicorp")))
	goMod := "module example.com/counter\ngo 1.19\nrequire github.com/hashicorp/raft " + version + "\n"
	c.check(os.WriteFile(filepath.Join(c.dir, "go.mod"), []byte(goMod), 0o666))
	c.goTool("list", "-mod=mod", "-deps")
	return c
}

// expectTwoClusters runs two healthy clusters with the same IDs into one trace.
func (c counter) expectTwoClusters() {
	_, r := c.run("TestParallel", "", "")
	for _, g := range r.Groups {
		isBehind := func(n model.NodeState) bool {
			return n.Commit == nil || *n.Commit < 6 || n.Node != "0" && n.Node != "east"
		}
		if len(r.Groups) != 2 || len(g.Nodes) != 2 || slices.ContainsFunc(g.Nodes, isBehind) || len(g.Replay.Deviations) > 0 {
			c.Errorf("%d groups, nodes %+v, %+v", len(r.Groups), g.Nodes, g.Replay)
		}
	}
}

func TestHashicorpVersions(t *testing.T) {
	for _, version := range []string{"v1.1.0", "v1.8.0"} {
		t.Run(version, func(t *testing.T) {
			c := newHashicorpCounter(t, version)
			c.build()
			c.expectTwoClusters()
			for _, bug := range []struct{ rule, until, code string }{
				{"callback-blocked", `"overdue","method":"FSM.Apply".*\n`, "m.Barrier("},
				{"apply-error", `"apply_error".*\n`, ") Apply("},
				{"notify-unread", `"overdue".*\n`, "raft.NewRaft("},
				{"not-bootstrapped", "leaderless", "raft.NewRaft("},
				{"store-failed", "read-only", ") StoreLogs("},
				{"entry-unreadable", "no such key", ") GetLog("},
				{"restore-failed", "step_failed", ") Restore("},
				{"snapshot-not-kept", "SnapshotStore.List", ") Persist("},
				{"member-address", "(?s)(send_failed.*){3}", "n.AddNonvoter("},
			} {
				t.Setenv("UNTIL", bug.until)
				c.expectBug("", bug.rule, bug.code)
			}
		})
	}
}

func TestHashicorpRaces(t *testing.T) {
	t.Parallel()
	c := newHashicorpCounter(t, "v1.8.0")
	if c.goTool("env", "CGO_ENABLED") != "1" {
		t.Skip("the race detector needs a C compiler")
	}
	c.build("-race")
	c.expectTwoClusters()
	if out, _ := c.run("TestRace", "", "race"); !regexp.MustCompile(`(?s)DATA RACE.*machine\.Apply`).MatchString(out) {
		t.Errorf("the program's race is hidden:\n%s", out)
	}
}
