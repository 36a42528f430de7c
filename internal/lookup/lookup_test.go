package lookup

import (
	"strings"
	"sync"
	"testing"

	"github.com/raftdiag/raftdiag"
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
		system  raftdiag.System
		cause   string
		matters string // how it begins
	}{
		{"NOSPACE", "", "quota-exceeded", "Yes."},
		{"apply request took too long", "", "slow-disk", "Often not"},
		{"x509: certificate has expired", "", "tls-failure", "This line alone"},
		{"panic: tocommit(12) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or lost?", "", "log-lost", "Yes. The process ends"},
		{"No cluster leader", raftdiag.Nomad, "quorum-lost", "Not by itself"},
		{`{"level":"fatal","ts":"2025-10-20T12:00:00.250Z","caller":"etcdserver/raft.go:250","msg":"failed to save Raft hard state and entries","error":"no space left on device"}`, "", "disk-full", "Yes. The process ends"},
		{"8e9e05c52164694d became leader at term 2", "", "", "No."},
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
	for text, system := range map[string]raftdiag.System{"": "", "a": "", "the cat sat on the mat": "", "apply request took too long": raftdiag.NATS} {
		if entries := loadIndex(t).Find(text, system); len(entries) > 0 {
			t.Errorf("%q in %q finds %q", text, system, entries[0].Text)
		}
	}
}

// Every rule says what it means and whether that matters, and one with a cause says what to do.
func TestAllEntriesAreWhole(t *testing.T) {
	for _, e := range loadIndex(t).All() {
		if e.Means == "" || e.Matters == "" || e.Cause != "" && e.Step == "" || strings.Contains(e.Matters+e.Step, "{node}") {
			t.Errorf("%s: %q is explained as %+v", e.Dialect, e.Text, e.Explanation)
		}
	}
}
