package journal

import (
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// An ack is a write that has succeeded.
type ack struct {
	step         string
	began, ended time.Time
}

// FoundEarlier ends the summary of a loss whose first write an earlier read has found.
const FoundEarlier = "an earlier read found it."

// foundBefore is how the journals of 0.11, which record no reads, say that any read has found that write.
const foundBefore = "another read has found it."

// findFirstLost returns the first write of the record of a loss, or nil if it may never have had an entry.
func (j *Journal) findFirstLost(end Record) *raftdiag.StressLoss {
	wasFound := end.Lacking != "" || strings.HasSuffix(end.Summary, FoundEarlier) || strings.HasSuffix(end.Summary, foundBefore)
	if !wasFound || len(end.Writes) == 0 || len(end.Nodes) == 0 {
		return nil
	}

	write := j.acks[end.Writes[0]]
	if write.began.IsZero() {
		return nil
	}

	loss := &raftdiag.StressLoss{Began: formatTime(write.began), Acknowledged: formatTime(write.ended)}
	for _, node := range end.Nodes {
		loss.MissingIn = append(loss.MissingIn, j.LogOf(node))
	}
	return loss
}
