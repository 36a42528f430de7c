package remedies_test

import (
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/remedies"
)

// Where the logs show etcd and only another input shows kubeadm, the steps are kubeadm's.
func TestDistributionOfReport(t *testing.T) {
	r := &raftdiag.Report{System: raftdiag.Kubeadm, Groups: []raftdiag.Group{{
		Nodes:    []raftdiag.NodeState{{Node: "a", Logged: true, Sources: []string{"a.log"}}},
		Episodes: []raftdiag.Episode{{Causes: []raftdiag.Cause{{Name: "node-down", Nodes: []string{"a"}}}}},
	}}}
	remedies.Advise(r, func(string) raftdiag.System { return raftdiag.Etcd })
	if got := r.Groups[0].Episodes[0].System; got != raftdiag.Kubeadm {
		t.Errorf("the remedies are those of %s", got)
	}
}
