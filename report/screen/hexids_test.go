package screen

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestHexIDs(t *testing.T) {
	const headline = "Node 1099511627775 waits for node 17."
	for library, want := range map[string]string{"etcd-raft": "Node ffffffffff waits for node 17.", "raft-rs": headline} {
		s := &Screen{Headline: headline}
		s.useHexIDs(HexIDs(&model.Group{Voters: []string{"17", "1099511627775"}, Replay: &model.Replay{Contract: library}}))
		if s.Headline != want {
			t.Errorf("%s: got %q, want %q", library, s.Headline, want)
		}
	}
}
