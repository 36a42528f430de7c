package fromlogs

import (
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// isExhaustive is set by the build tag long.
var isExhaustive bool

// A recording truncated during its outage has no withdrawn claim, and is not OK if its lines show errors.
func TestClaimsOfCutRecordings(t *testing.T) {
	for i, r := range recordings(t) {
		if !isExhaustive && i%5 != 0 {
			continue
		}
		t.Run(r.name, func(t *testing.T) {
			t.Parallel()
			report, showsErrors := judge(t, r.logs, 0, r.end(), r.start())
			if report == nil || report.Answer == nil {
				return
			}
			if a := report.Answer; showsErrors && a.State == model.Fine {
				t.Errorf("it is fine: %s", a.Headline)
			}
			for _, c := range report.Answer.Withdrawn {
				t.Errorf("a judge made the claim %q about %v, but %s", c.Kind, c.Nodes, c.Reason)
			}
		})
	}
}
