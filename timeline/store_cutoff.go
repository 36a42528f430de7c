package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// cutoffText marks the line of a trace at which a test first failed, or began its teardown. After it the cluster may recover, or
// lose one node after another, and neither says why the test failed. Each node that was running has the mark.
const cutoffText = "judged"

// findCutoff returns the last row with that mark, or nil.
func findCutoff(lanes []*Lane) (last *record) {
	for _, l := range lanes {
		if l.col.tracer == nil { // which spares a pass over each log
			continue
		}
		for i := l.lo; i < l.hi; i++ {
			if r := l.rec(i); r.kind == model.Injected && l.Event(i).Text == cutoffText && (last == nil || r.line > last.line) {
				last = r
			}
		}
	}
	return last
}

// cutOff ends the lanes at a row, and drops those that begin after it.
func cutOff(lanes []*Lane, mark *record) []*Lane {
	for _, l := range lanes {
		for i := l.lo; i < l.hi; i++ {
			if r := l.rec(i); r.source() == mark.source() && r.line > mark.line {
				l.hi = i
				break
			}
		}
	}
	return slices.DeleteFunc(lanes, func(l *Lane) bool { return l.Len() == 0 })
}

// VisitUncut is like Visit, but also has the events after the failure of a test. See [Timeline.IsCutOff].
func (t *Timelines) VisitUncut(group string, see func([]*Timeline)) { t.visit(group, true, see) }

// BuildUncut is like Build, but also has those events.
func (t *Timelines) BuildUncut(group string) []*Timeline { return t.buildGroup(group, true, nil) }
