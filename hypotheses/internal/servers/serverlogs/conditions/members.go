package conditions

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
)

func (v *view) countLogs() int { return len(v.logged) }

// hasStart reports whether the log of m shows a start of its process.
func (v *view) hasStart(m *history.Member) bool { return len(v.Runs[m.Index]) > 0 }

// isRestarted reports whether the condition's node began a run after its last line.
func (v *view) isRestarted(c *condition) bool { return v.Table.IsRestartedAfter(c.last) }

// findStop returns the clean shutdown that ends the log of m, or nil.
func (v *view) findStop(m *history.Member) *condition {
	return v.find(m, func(c *condition) bool { return c.is("stopped") && v.FinalStop[m.Index] != nil })
}

// hasRemoteLeader reports whether the last leader is another member, whose lines can be ordered against those of m.
func (v *view) hasRemoteLeader(m *history.Member) bool {
	return v.IsAligned && v.leader != nil && v.leader != m
}
