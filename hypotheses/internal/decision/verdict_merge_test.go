package decision

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestMergeVerdict(t *testing.T) {
	all := &model.Report{}
	for _, part := range []*model.Report{
		{Verdict: new(model.Healthy), Summary: "healthy"},
		{Summary: "nothing read"},
		{Verdict: new(model.Fault), Summary: "first fault"},
		{Verdict: new(model.Fault), Summary: "second fault"},
		{Verdict: new(model.Degraded), Summary: "degraded"},
	} {
		MergeVerdict(all, part)
	}
	if *all.Verdict != model.Fault || all.Summary != "first fault" {
		t.Errorf("got %s, %q", *all.Verdict, all.Summary)
	}
}
