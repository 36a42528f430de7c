package hypotheses

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
)

// IsError reports whether an event is an error other than those of every start, shutdown or leadership transfer.
func IsError(e *raftdiag.Event) bool {
	return history.IsError[history.SignOf(e)] && (e.Symptom == nil || e.Symptom.Trouble != raftdiag.Cancelled)
}
