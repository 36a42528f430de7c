package check

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/model"
)

// A result has a failure point only after Confirm with a line, and until Lower.
func TestConfirm(t *testing.T) {
	h := catalogue.NoQuorum
	var r Result
	if r.State != Open || r.Point() != nil || r.Finding(h).IsRuledOut {
		t.Errorf("a new result is not open: %+v", r)
	}
	r.Confirm(h, nil)
	if r.Point() != nil || r.ToDecide == nil || len(r.Suspects) != 1 {
		t.Errorf("without a line, the point is not just suspected: %+v", r)
	}
	r.Confirm(h, []model.Quote{{Source: "a.log", Line: 1}})
	if r.Point() != h {
		t.Errorf("with a line, the point is %v", r.Point())
	}
	r.Lower("give more")
	if r.Point() != nil || len(r.Finding(h).Proof) != 1 || r.ToDecide.Logs != "Give more" {
		t.Errorf("a lowered result must keep its line and ask: %+v", r)
	}
}
