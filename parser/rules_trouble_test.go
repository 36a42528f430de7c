package parser

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

// An entry that a node's own log lacks says nothing about a peer.
func TestOwnLogIsNoPeer(t *testing.T) {
	for _, text := range []string{"requested index is unavailable due to compaction", "requested entry at index is unavailable"} {
		if troubleOf([]byte(text)) == raftdiag.Unavailable {
			t.Errorf("%q is taken for a peer that cannot serve", text)
		}
	}
}
