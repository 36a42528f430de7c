package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// privateCopy is the Symptom.What that marks the start and stop of a temporary server running on a copy of the member's
// data. k3s runs one at every start.
const privateCopy = "private copy"

// skipPrivateCopy reclassifies the lines of such a temporary server as unrelated, until it stops or the next server starts.
// It removes its peers and elects itself, which means nothing for the cluster. Its failures are kept, because they come from
// the member's data and terminate the member's process.
func (w *writer) skipPrivateCopy(it *item.Item) {
	e := &it.Event
	y := e.Symptom
	switch {
	case y != nil && y.What == privateCopy:
		w.isPrivateCopy = y.Sign != model.ShuttingDown
	case y != nil && y.Sign == model.StartedUp:
		w.isPrivateCopy = false
		return
	case !w.isPrivateCopy, e.Kind == model.Panicked, y != nil && slices.Contains(failuresOfData, y.Sign), y == nil && e.Kind == model.NoKind:
		return
	}

	*it = item.Item{Line: it.Line, Row: -1, Envelope: it.Envelope, Event: model.Event{Time: e.Time, Writer: e.Writer}}
	it.SetOtherLine(e.Time, it.Envelope)
}

var failuresOfData = []model.Sign{model.Died, model.StorageBroken, model.RequestFailed, model.UnknownError}
