package shows

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// An Origin is the kind of program that wrote a trace.
type Origin uint8

// The origins. A trace that shows neither kind gets the rules for both.
const (
	EitherOrigin Origin = iota
	HandWritten
	Library
)

// OriginOf returns what the lanes declare, or else what their events show. Another tracer's name declares nothing.
func OriginOf(lanes []*timeline.Lane) Origin {
	hasLoop := false
	hasOwnState := false
	sampled := 0
	for _, l := range lanes {
		switch l.Tracer() {
		case "rafttrace", "overlay":
			return HandWritten
		case "etcdtrace", "hashicorptrace":
			return Library
		}

		// The paper has neither a Ready nor a heartbeat message.
		hasLoop = hasLoop ||
			l.Shows(model.Ready)+l.Prints(timeline.Out, model.MsgHeartbeat)+l.Prints(timeline.In, model.MsgHeartbeat) > 0
		_, hi := l.Bounds()
		if saved, ok := l.Last(model.HardStateSaved, hi); ok && saved.Event().Set.Has(model.HasVote) {
			hasOwnState = true
		}

		// A program polls its library's status. A single line is no polling.
		sampled = max(sampled, l.Shows(model.State)+l.Shows(model.LogRow)+l.Shows(model.ProgressRow))
	}

	switch {
	case hasLoop:
		return Library
	case hasOwnState:
		return HandWritten
	case sampled > 1:
		return Library
	}
	return EitherOrigin
}
