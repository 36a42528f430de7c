package recent

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// FindInjected returns the fault that a test has recorded for a node before position i of its lane: crashed, disconnected, or none.
func FindInjected(l *timeline.Lane, i int) (fault string) {
	lo, _ := l.Bounds()
	start, _ := l.Last(model.Booted, i)
	for _, p := range l.All(model.Injected, lo, i) {
		switch text := p.Event().Text; {
		case text == "crashed" && p.I > start.I:
			return text
		case text == "disconnected":
			fault = text
		case text == "connected":
			fault = ""
		}
	}
	return fault
}
