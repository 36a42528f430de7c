package answer

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// MessageLost is the rule of a deviation that names the statement at which messages end.
const MessageLost = "message-lost"

// AnnotatedDeviation returns the deviation whose line an annotation marks, or nil. A line that probes have seen a message end
// or a command fail at is exact, even if that is only a possible cause.
func AnnotatedDeviation(g *model.Group) *model.Deviation {
	if d := MainDeviation(g); d != nil || g.Replay == nil || len(g.Replay.Deviations) == 0 {
		return d
	}

	d := &g.Replay.Deviations[0]
	if d.IsSuspect && slices.Contains([]string{MessageLost, "apply-error"}, d.Rule) {
		return d
	}
	return nil
}

// ListLosses returns the statements at which needed messages of a group end.
func ListLosses(g *model.Group) (losses []model.Deviation) {
	if g.Replay == nil {
		return nil
	}
	for _, d := range g.Replay.Deviations {
		if d.Rule == MessageLost {
			losses = append(losses, d)
		}
	}
	return losses
}
