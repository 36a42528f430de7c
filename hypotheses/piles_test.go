//go:build long

package hypotheses

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// 100,000 random symptoms get an answer that is no all-clear and covers every group. A quadratic judge would also time out.
func TestSymptomPiles(t *testing.T) {
	for _, x := range []struct {
		name          string
		lines, groups int
		gap           float64
		nodes         int
	}{{"one group", 100_000, 0, 0.01, 3}, {"slow and long", 100_000, 0, 3, 3}, {"many groups", 100_000, 2000, 0.01, 3}, {"hundred nodes", 100_000, 0, 0.1, 100}} {
		t.Run(x.name, func(t *testing.T) {
			c, r := newLogBuilder(), rand.New(rand.NewPCG(1, 2))
			name := func(i int) string { return fmt.Sprintf("n%d", i+1) }
			term := model.Term(1)
			for i := range x.lines {
				e := randomSymptom(r, x.groups)
				if y := e.Symptom; y != nil {
					y.Self, y.Members = nil, nil
					if len(y.Peer) > 0 {
						y.Peer = []string{name(r.IntN(x.nodes))}
					}
					if y.Sign == model.NamesItself || y.Sign == model.StartedUp {
						y.Self = []string{name(i % x.nodes)}
					}
				}
				if e.Term != 0 {
					term += model.Term(r.IntN(20) / 19)
					e.Term = term
				}
				c.put(name(i%x.nodes)+".log", float64(i)*x.gap, e)
			}
			report := Judge(c.store.Finish(nil), Options{})
			Decide(report)
			if a := report.Answer; a == nil || a.State == model.Fine || *report.Verdict == model.Healthy {
				t.Fatalf("logs full of errors got the answer %+v", a)
			}
			groups := 0
			for _, g := range report.Groups {
				groups += max(g.Alike, 1)
			}
			if groups < x.groups {
				t.Errorf("the report covers %d groups, want %d", groups, x.groups)
			}
		})
	}
}
