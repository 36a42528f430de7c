package history

import (
	"slices"

	"github.com/raftdiag/raftdiag/timeline"
)

// ListDuplicatedLogs returns a pair of logs for each ID that two processes use at once. No log is in two pairs, so a process that has
// several IDs counts once.
func (e *Evidence) ListDuplicatedLogs() (pairs [][2]*timeline.Speaker) {
	var ids []string
	var logs []*timeline.Speaker
	for _, d := range e.Duplicates {
		if slices.Contains(ids, d.ID) || slices.Contains(logs, d.a) || slices.Contains(logs, d.b) {
			continue
		}

		ids, logs = append(ids, d.ID), append(logs, d.a, d.b)
		pairs = append(pairs, [2]*timeline.Speaker{d.a, d.b})
	}
	return pairs
}
