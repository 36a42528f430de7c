package nodenames

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

func TestQuotedLinesStay(t *testing.T) {
	id := raftdiag.HashName("east").String()
	q := raftdiag.Quote{Source: id, Text: id, Says: id}
	if Restore(&q, raftdiag.NodeNames{id: "east"}); q != (raftdiag.Quote{Source: id, Text: id, Says: "east"}) {
		t.Errorf("got %+v", q)
	}
}
