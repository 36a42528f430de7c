package lookup

import (
	"strings"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/model"
)

var builtinIndex = sync.OnceValues(func() (*Index, error) { return NewIndex(nil) })

func loadIndex(t *testing.T) *Index {
	t.Helper()
	x, err := builtinIndex()
	if err != nil {
		t.Fatal(err)
	}
	return x
}

func TestFind(t *testing.T) {
	for _, c := range []struct {
		text    string
		system  model.System
		cause   string
		matters string // how it begins
	}{
		{"NOSPACE", "", "quota-exceeded", "Writes fail"},
		{"database space exceeded", "", "quota-exceeded", "The whole cluster"},
		{"Error from server: etcdserver: mvcc: database space exceeded", "k3s", "quota-exceeded", "The whole cluster"},
		{"walpb: crc mismatch", "", "log-corrupt", "This member cannot start"},
		{"context deadline exceeded", "", "", "The operation's outcome is unknown"},
		{"permission denied", "", "start-failed", "Unknown from this line"},
		{`2025-10-20T12:00:00.250Z [ERROR] agent: Coordinate update error: error="No cluster leader"`, "", "quorum-lost", "Writes and all but"},
		{`2025-10-20T12:00:00.250Z [ERROR] nomad: failed to add raft peer: error="node is not the leader"`, "", "", "Unknown from this line"},
		{"apply request took too long", "", "", "Often harmless"},
		{"x509: certificate has expired", "", "tls-failure", "New connections"},
		{"panic: tocommit(12) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or lost?", "", "log-lost", "The process exits"},
		{"No cluster leader", model.Nomad, "quorum-lost", "Writes and all but"},
		{`{"level":"fatal","ts":"2025-10-20T12:00:00.250Z","caller":"etcdserver/raft.go:250","msg":"failed to save Raft hard state and entries","error":"no space left on device"}`, "", "disk-full", "The process exits"},
		{"8e9e05c52164694d became leader at term 2", "", "", "None."},
		{"raft2026/01/05 08:00:00 WARN: 4 attempted to restore snapshot but it is not in the ConfState {[1 2 3] [] [] [] false}; should never happen", "", "snapshot-failed", "The cluster is impaired"},
		{"leadership transfer timeout", "", "", "Unknown from this line"},
		{"* node has been removed from the HA cluster.", "", "member-removed", "This node cannot join"},
	} {
		entries := loadIndex(t).Find(c.text, c.system)
		if len(entries) == 0 {
			t.Errorf("%s: nothing is found", c.text)
		} else if e := entries[0]; e.Cause != c.cause || !strings.HasPrefix(e.Matters, c.matters) {
			t.Errorf("%s: got %+v, want the cause %q and %q", c.text, e, c.cause, c.matters)
		}
	}
}

func TestFindNothing(t *testing.T) {
	for text, system := range map[string]model.System{"": "", "a": "", "the node of a tree has two children": "", "the cat sat on the mat": "", "apply request took too long": model.NATS, "mvcc: database space exceeded": model.NATS} {
		if entries := loadIndex(t).Find(text, system); len(entries) > 0 {
			t.Errorf("%q in %q finds %q", text, system, entries[0].Text)
		}
	}
}

// Every entry explains its meaning and whether it matters. One with a cause also has a next step.
func TestAllEntriesAreWhole(t *testing.T) {
	for _, e := range append(loadIndex(t).All(), loadIndex(t).Messages()...) {
		if e.Means == "" || e.Matters == "" || e.Cause != "" && e.Step == "" || strings.Contains(e.Matters+e.Step, "{node}") {
			t.Errorf("%s: %q is explained as %+v", e.Dialect, e.Text, e.Explanation)
		}
	}
}

// A procedure is printed only if the line proves its cause, and it applies to clusters of any size and state.
func TestExplainProcedure(t *testing.T) {
	for text, want := range map[string]string{
		"mvcc: database space exceeded": "etcdctl alarm disarm",
		"wal: crc mismatch":             "",
		"NOSPACE":                       "etcdctl alarm disarm",
		"etcdserver: no leader":         "",
		"slow fdatasync":                "",
	} {
		card, got := loadIndex(t).Explain(text, "").Cards[0], ""
		if p := card.Procedure; p != nil {
			got = p.Steps[len(p.Steps)-1].Run
		}
		if got != want || len(card.More) != 1 || !strings.HasSuffix(card.More[0], "--system etcd") {
			t.Errorf("%s: the procedure ends with %q, want %q; the pointer is %q", text, got, want, card.More)
		}
	}
}

// Procedures for a single member, or for a cluster that still has a quorum, say so before anything else.
func TestProceduresStateTheirScope(t *testing.T) {
	list := ListProcedures(remedies.Advisor{}, "log-corrupt", model.Etcd)
	if first, last := list[0].Notes[0], list[len(list)-1].Notes[0]; !strings.Contains(first.Text, "with a quorum") || last.Text != "clusters with one member." {
		t.Errorf("the first procedure begins with %v, and the last with %v", first, last)
	}
}
