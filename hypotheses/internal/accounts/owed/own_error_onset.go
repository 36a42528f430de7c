package owed

import "github.com/raftdiag/raftdiag/model"

// mostEarlierLines bounds the search for an earlier occurrence of an error. A routine one shows within that many lines.
const mostEarlierLines = 20_000

// checkOnset marks an error that precedes the lines in which it was found. It reports false if such an error has also ended before the
// log does, so that it neither begins nor lasts with the symptom. Nor does one of a node that a run has stopped.
func (j *Judge) checkOnset(e *ownError, file *logFile) bool {
	if e.isCrash || e.isLast {
		return true
	}
	if j.areStopped([]model.NodeID{file.writer}) {
		return false
	}

	read, shape := j.options.ReadErrors(file.source), shapeOf(e.line.Text)
	occursIn := func(from, to int64) bool {
		for line := max(1, from); line < to; line++ {
			if text := read(line); text != "" && shapeOf(text) == shape {
				return true
			}
		}
		return false
	}

	scanned := file.start - errorWindow
	e.isOlder = occursIn(scanned-mostEarlierLines, scanned)

	end := file.lines.Last().Proof.Position().Line
	return !e.isOlder || occursIn(max(file.start, end-errorWindow), end+errorWindow)
}
