package hypotheses

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/serverlogs/history"
)

// IsError reports whether an event is trouble that a log gives away, and not
// what comes with every start, stop or hand-over.
func IsTrouble(e *raftdiag.Event) bool {
	return history.IsError[history.SignOf(e)] && (e.Symptom == nil || e.Symptom.Trouble != raftdiag.Cancelled)
}
