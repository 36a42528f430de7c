package report

import (
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// Headlines fills the headline and ongoing fields of a report, its groups and its episodes from their other
// fields. Causes and violations appear under their titles, where those are set.
//
// It also sets the answers. A group keeps the answer that it has, as far as the report supports it: after changing
// its findings, set that to nil. Reports from package diagnose need no such call.
func Headlines(r *model.Report) { hypotheses.Review(r) }

// SeesCommits reports whether the logs show how far the group committed.
func SeesCommits(g *model.Group) bool { return answer.SeesCommits(g) }
