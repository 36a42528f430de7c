package journal

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// listAckSteps returns the steps in which some writes were acknowledged, each once.
func (j *Journal) listAckSteps(writes []int) (steps []string) {
	for _, n := range writes {
		if step := j.acks[n].step; step != "" && !slices.Contains(steps, step) {
			steps = append(steps, step)
		}
	}
	return steps
}

// FindStep returns the step in which the last of some lines was logged, or the empty string if one of them cannot be placed.
func (j *Journal) FindStep(lines []model.Quote) string {
	last := -1
	for _, q := range lines {
		i := j.placeLine(q)
		if i < 0 {
			return ""
		}
		last = max(last, i)
	}

	if last < 0 {
		return ""
	}
	return j.steps[last].Step
}

// placeLine returns the index in j.steps of the step in which a line was logged, or -1.
func (j *Journal) placeLine(q model.Quote) int {
	node := NodeOf(q.Source)
	at, end := phrase.ParseTime(&q.Time), phrase.ParseTime(&j.Run.End)

	for i, step := range slices.Backward(j.steps) {
		if before, isCounted := step.Lines[node]; isCounted && LogBeside(q.Source) == q.Source {
			if q.Line > before {
				return i
			}
			continue
		}

		// A time outside of the run is in another zone. One in whole seconds may be too coarse.
		isExact := at.Nanosecond() != 0 && !at.After(end)
		if isExact && at.After(step.Time) {
			return i
		}
	}
	return -1
}

// FindLastStart returns how many lines a node's log had before the step in which it was last started.
func (j *Journal) FindLastStart(log string) int64 {
	return j.linesAtStart[NodeOf(log)]
}

// noteStart notes that some nodes are started in the present step.
func (j *Journal) noteStart(nodes []string) {
	for _, node := range nodes {
		if len(j.steps) > 0 {
			j.linesAtStart[node] = j.steps[len(j.steps)-1].Lines[node]
		}
	}
}
