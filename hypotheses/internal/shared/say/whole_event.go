package say

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// The judge of openraft's log keeps whole events, and no lanes. A finding quotes the events of these values itself.

// BetweenEvents returns the time between two lines of one log. It is missing if no time has passed.
func BetweenEvents(first, last *model.Event) Value {
	return positiveTime(time.Duration(last.Time - first.Time))
}

// StatedDuration returns the duration that a line states. It is missing if that has none.
func StatedDuration(e *model.Event) Value { return positiveTime(e.Duration) }

func positiveTime(d time.Duration) Value {
	if d <= 0 {
		return Value{}
	}
	return fixed(phrase.Duration(d))
}

// FieldOfEvent returns a term or an index of a line. It is missing if the line lacks it.
func FieldOfEvent(e *model.Event, f model.Field) Value {
	if n, isLogged := e.Logged(f); isLogged {
		return fixed(n)
	}
	return Value{}
}
