package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// privateCopy is the What of the start and the stop of a server that a member's process runs on
// a copy of its data, as k3s does at each start.
const privateCopy = "private copy"

// skipPrivateCopy turns a line of a server that runs on a private copy of a member's data into one about other matters.
// Such a server removes its peers and elects itself, which says nothing about the cluster. Its failures stay, since
// they are those of the member's data and end the member's process. It runs until its last line or the next start.
func (w *writer) skipPrivateCopy(it *item.Item) {
	e := &it.Event
	y := e.Symptom
	switch {
	case y != nil && y.What == privateCopy:
		w.isPrivateCopy = y.Sign != raftdiag.ShuttingDown
	case y != nil && y.Sign == raftdiag.StartedUp:
		w.isPrivateCopy = false
		return
	case !w.isPrivateCopy, e.Kind == raftdiag.Panicked, y != nil && slices.Contains(failuresOfData, y.Sign), y == nil && e.Kind == raftdiag.NoKind:
		return
	}
	*it = item.Item{Line: it.Line, Row: -1, Envelope: it.Envelope, Event: raftdiag.Event{Time: e.Time, Writer: e.Writer}}
	it.SetOtherLine(e.Time, it.Envelope)
}

var failuresOfData = []raftdiag.Sign{raftdiag.Died, raftdiag.StorageBroken, raftdiag.RequestFailed, raftdiag.UnknownError}
