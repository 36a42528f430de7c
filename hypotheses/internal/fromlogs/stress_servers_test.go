package fromlogs

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/dev/corpus"
	"github.com/raftdiag/raftdiag/model"
)

// Under stress, a server's errors about a killed or paused node are expected. Only a fault that no step can stage gets an episode.
func TestServersUnderStress(t *testing.T) {
	const journal = `{"schema":"raftdiag/stress/v1","what":"began","time":"2026-01-01T00:00:00Z","processes":["node1","node2","node3"]}
{"what":"step","time":"2026-01-01T00:00:00Z","step":"steady"}
{"what":"started","time":"2026-01-01T00:00:00Z","processes":["node1","node2","node3"]}
{"what":"ended","time":"2026-01-01T00:01:00Z","summary":"No write succeeded.","outcome":"no-writes"}
`
	path := filepath.Join(t.TempDir(), "journal.jsonl")
	if err := os.WriteFile(path, []byte(journal), 0o600); err != nil {
		t.Fatal(err)
	}

	for recording, want := range map[string][]string{
		"etcd-two-killed":     nil,
		"etcd-leader-paused":  nil,
		"etcd-quota-exceeded": {"quota-exceeded"},
	} {
		r, err := diagnose.Files(t.Context(), append(corpus.Glob(t, "../../../fixtures/real/"+recording+"/*.log*"), path)...)
		if err != nil {
			t.Fatal(err)
		}

		var got []string
		for _, e := range r.Groups[0].Episodes {
			got = append(got, e.Causes[0].Name)
		}
		if !slices.Equal(got, want) || len(r.Groups[0].History) > 0 || r.Answer.State != model.Down {
			t.Errorf("%s: got the causes %v, want %v; the answer is %s: %s", recording, got, want, r.Answer.State, r.Answer.Headline)
		}
	}
}
