package main

import (
	"encoding/json"
	"os/exec"
	"slices"
	"testing"
)

// With the status outputs that were taken during the fault, H4 and H5 are decided.
func TestStatusOutputs(t *testing.T) {
	type hypothesis struct{ ID, Verdict string }
	type group struct{ Hypotheses []hypothesis }
	for name, want := range map[string]struct{ verdict, h4 string }{
		"etcd-two-killed":       {"fault", "confirmed"},
		"hraft-two-killed":      {"fault", "confirmed"},
		"nats-two-killed":       {"fault", "confirmed"},
		"etcd-follower-killed":  {"degraded", "ruled_out"},
		"hraft-follower-killed": {"degraded", "ruled_out"},
		"nats-follower-killed":  {"degraded", "ruled_out"},
	} {
		out, _ := exec.Command(builtProgram(t), "analyze", "-o", "json", "testdata/"+name+"/*.gz").Output() // the exit code is the verdict
		var r struct {
			Verdict string
			Groups  []group
		}
		if err := json.Unmarshal(out, &r); err != nil {
			t.Fatal(name, err)
		}
		decided := slices.ContainsFunc(r.Groups, func(g group) bool {
			return slices.Contains(g.Hypotheses, hypothesis{"H4", want.h4}) && slices.Contains(g.Hypotheses, hypothesis{"H5", "ruled_out"})
		})
		if r.Verdict != want.verdict || !decided {
			t.Errorf("%s: got %v, want %v", name, r, want)
		}
	}
}
