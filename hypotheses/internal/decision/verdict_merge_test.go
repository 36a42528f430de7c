package decision

import (
	"testing"

	"github.com/raftdiag/raftdiag"
)

func TestMergeVerdict(t *testing.T) {
	all := &raftdiag.Report{}
	for _, part := range []*raftdiag.Report{
		{Verdict: new(raftdiag.Healthy), Summary: "healthy"},
		{Summary: "nothing read"},
		{Verdict: new(raftdiag.Fault), Summary: "first fault"},
		{Verdict: new(raftdiag.Fault), Summary: "second fault"},
		{Verdict: new(raftdiag.Degraded), Summary: "degraded"},
	} {
		MergeVerdict(all, part)
	}
	if *all.Verdict != raftdiag.Fault || all.Summary != "first fault" {
		t.Errorf("got %s, %q", *all.Verdict, all.Summary)
	}
}
