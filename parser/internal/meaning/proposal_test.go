package meaning

import (
	"testing"

	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

func TestNumberedKeys(t *testing.T) {
	for key, want := range map[string]v.Field{"prevLogTermNumber": v.PrevTerm, "commit_index_num": v.Commit, "entry_number": v.None} {
		if got, ok := findNumbered(key); got != want || ok != (want != v.None) {
			t.Errorf("%s: got %v, want %v", key, got, want)
		}
	}
}
