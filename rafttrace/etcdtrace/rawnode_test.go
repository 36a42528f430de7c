package etcdtrace

import (
	"errors"
	"io"
	"strings"
	"testing"

	"go.etcd.io/raft/v3"
)

func sliceOf[T any](items ...T) []T { return items }

func TestRawNode(t *testing.T) {
	var out trace
	c1, s1 := configure(t, 1, "[1,2]")
	c2, s2 := configure(t, 2, "[1,2]")
	rn1, err1 := raft.NewRawNode(c1)
	rn2, err2 := raft.NewRawNode(c2)
	if err := errors.Join(err1, err2); err != nil {
		t.Fatal(err)
	}
	nodes, storages := sliceOf(WrapRaw(rn1, c1, &out), WrapRaw(rn2, c2, io.Discard)), sliceOf(s1, s2)
	settle := func(err error) {
		for range 10 {
			for i, n := range nodes {
				rd := n.Ready()
				err = errors.Join(err, storages[i].Append(rd.Entries))
				for _, m := range rd.Messages {
					n.HandedOver(m)
					err = errors.Join(err, nodes[1-i].Step(m))
				}
				n.Advance(rd)
			}
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := nodes[0].Propose(nil); !errors.Is(err, raft.ErrProposalDropped) {
		t.Errorf("a proposal without a leader: %v", err)
	}
	settle(nodes[0].Campaign())
	settle(nodes[0].Propose([]byte("secret")))
	before := out.String()
	settle(nil)
	if out.String() != before || strings.Contains(before, "node:2") {
		t.Errorf("an empty Ready or a discarded node is traced:\n%s", &out)
	}
	nodes[0].ReportSnapshot(2, raft.SnapshotFinish)
	nodes[0].Stop()
	out.await(t, "tracer:etcdtrace", "kind:proposal_dropped", "kind:handed_over,type:MsgVote", "kind:proposing,size:6",
		"kind:appended,term:1,index:3", "kind:received,type:MsgAppResp,from:2,to:1,term:1,index:3", "kind:applied,index:3",
		"kind:snapshot_reported,peer:2,reject:false", "kind:stop")
}
