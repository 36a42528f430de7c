package remedies_test

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/model"
)

// Where the logs show etcd and only another input shows kubeadm, the steps are kubeadm's.
func TestDistributionOfReport(t *testing.T) {
	r := &model.Report{System: model.Kubeadm, Groups: []model.Group{{
		Nodes:    []model.NodeState{{Node: "a", Logged: true, Sources: []string{"a.log"}}},
		Episodes: []model.Episode{{Causes: []model.Cause{{Name: "node-down", Nodes: []string{"a"}}}}},
	}}}
	new(remedies.Advisor).Advise(r, func(string) model.System { return model.Etcd })
	if got := r.Groups[0].Episodes[0].System; got != model.Kubeadm {
		t.Errorf("the remedies are those of %s", got)
	}
}
