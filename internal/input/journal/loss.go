package journal

import (
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// An ack is a write that has succeeded.
type ack struct {
	step, log    string
	began, ended time.Time
}

func (a ack) success() model.StressSuccess {
	return model.StressSuccess{Began: model.Stamp(a.began.UnixNano()), Ended: model.Stamp(a.ended.UnixNano()), Log: a.log}
}

func (j *Journal) addSuccess(r Record) {
	run := &j.Run
	run.Acknowledged++

	write := ack{step: run.Step, began: r.Since, ended: r.Time}
	if len(r.Nodes) > 0 && !r.Since.IsZero() {
		write.log = j.LogOf(r.Nodes[0])
		run.Successes = append(run.Successes, write.success())
	}
	j.acks[r.N] = write

	if _, isWritten := j.firstPuts[r.Key]; r.Kind == Put && !isWritten {
		j.firstPuts[r.Key] = r.Time
	}
}

// SharesClock reports whether the timestamps of a node's first and last line can be compared with those of a run. A node may log local
// time without a zone, or no date. Its lines then lie outside of the run.
func SharesClock(run *model.StressRun, first, last model.Stamp) bool {
	const (
		rounding = time.Second
		stopping = time.Minute // nodes log on while their stacks are taken, and zones differ by far more
	)
	start, end := phrase.ParseTime(&run.Start), phrase.ParseTime(&run.End)
	return !first.Time().Before(start.Add(-rounding)) && !last.Time().After(end.Add(stopping))
}

// FoundEarlier ends the summary of a loss whose first write an earlier read has found.
const FoundEarlier = "an earlier read found it."

// NeverFound ends the summary of any other loss that no node has.
const NeverFound = "no read has found it."

// foundBefore is how the journals of 0.11, which record no reads, say that any read has found that write.
const foundBefore = "another read has found it."

// findFirstLost returns the first write of the record of a loss, or nil.
func (j *Journal) findFirstLost(end Record) *model.StressLoss {
	if len(end.Writes) == 0 || len(end.Nodes) == 0 {
		return nil
	}

	write := j.acks[end.Writes[0]]
	if write.began.IsZero() {
		return nil
	}

	loss := &model.StressLoss{Began: formatTime(write.began), Acknowledged: formatTime(write.ended), SentTo: write.log}
	loss.WasFound = end.Lacking != "" || strings.HasSuffix(end.Summary, FoundEarlier) || strings.HasSuffix(end.Summary, foundBefore)
	for _, node := range end.Nodes {
		loss.MissingIn = append(loss.MissingIn, j.LogOf(node))
	}
	return loss
}
