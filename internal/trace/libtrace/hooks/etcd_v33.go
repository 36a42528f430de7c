//go:build ignore

package hooks

import pb "go.etcd.io/raft/v3/raftpb"

func raftdiagProgress(r *raft) map[uint64]*Progress {
	all := map[uint64]*Progress{}
	r.forEachProgress(func(id uint64, p *Progress) { all[id] = p })
	return all
}

func raftdiagConfState(r *raft) (cs pb.ConfState) {
	for id := range r.prs {
		cs.Nodes = append(cs.Nodes, id)
	}
	for id := range r.learnerPrs {
		cs.Learners = append(cs.Learners, id)
	}
	return cs
}

// bootstrapped stands for RawNode.Bootstrap of later versions.
func (t *raftdiagTracer) bootstrapped() {
	if t != nil && len(t.r.raftLog.unstable.entries) > 0 {
		t.begin("bootstrap")
		t.call.at = raftdiagCaller()
		t.end()
	}
}
