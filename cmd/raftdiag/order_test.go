package main_test

import (
	"testing"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// However much the lines look like a network fault, a majority that has exited comes first.
func TestMajorityDownOutranksNetwork(t *testing.T) {
	for _, name := range []string{"consul-packet-loss", "nomad-all-partitioned", "ovsdb-packet-loss"} {
		logs, _ := readRecording(t, name)
		for i := range logs[:2] {
			logs[i].Data = append(logs[i].Data, "panic: runtime error: index out of range [3] with length 3\n"...)
		}
		a := analyze(t, caseFile{files: logs}.write(t), nil, ".").report.Answer
		if a.State != model.Down || a.Cause == nil || !causes.Has(*a.Cause, causes.NodeIsDown) {
			t.Errorf("%s: %s: %s %s", name, a.State, a.Headline, a.Because)
		}
	}
}
