package check

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/model"
)

// A CoverageGap is something that the logs of a group lack, and that may hide a fault. Where no
// stall shows, the hypotheses that it leaves open are unknown and not ruled out.
type CoverageGap struct {
	Why     string // the summary of a finding that it leaves open
	Summary string // the same for the summary of a group without a sign of a fault
	Missing string
	Ask     string
	Open    []*catalogue.Hypothesis
	IsTotal bool // it is so large that other gaps are not mentioned beside it
}

// leavesOpen reports whether the gap leaves a hypothesis open.
func (b *CoverageGap) leavesOpen(h *catalogue.Hypothesis) bool { return slices.Contains(b.Open, h) }

// NewLogGap returns the gap that the missing logs of the nodes named in who leave.
func NewLogGap(who string, open []*catalogue.Hypothesis) CoverageGap {
	return CoverageGap{
		Why:     fmt.Sprintf("these logs contain no evidence for it, but the log of %s was not provided", who),
		Summary: fmt.Sprintf("the log of %s was not provided", who),
		Missing: "the log of " + who,
		Ask:     "add the log of " + who,
		Open:    open,
	}
}

// LeaveOpen makes f, the finding of a hypothesis without evidence, unknown if one of the gaps
// leaves it open.
func LeaveOpen(f *model.HypothesisResult, h *catalogue.Hypothesis, blanks []CoverageGap) {
	for i := range blanks {
		b := &blanks[i]
		if !b.leavesOpen(h) {
			continue
		}
		if f.Verdict == model.RuledOut || b.IsTotal {
			f.Verdict, f.Summary, f.Ask, f.Missing = model.Unknown, b.Why, b.Ask, []string{b.Missing}
			continue
		}
		if !slices.Contains(f.Missing, b.Missing) {
			f.Missing = append([]string{b.Missing}, f.Missing...)
			f.Ask = b.Ask
		}
	}
}
