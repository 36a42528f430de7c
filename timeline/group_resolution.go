package timeline

import (
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Resolution returns the smallest difference that the timestamps of all lanes can show, such as a second. It is 0 if they have
// nanoseconds.
func (t *Timeline) Resolution() (coarsest time.Duration) {
	for _, l := range t.Lanes {
		if l.Len() > 0 && l.End().Time() != model.NoStamp {
			coarsest = max(coarsest, time.Duration(l.timeResolution()))
		}
	}
	return coarsest
}
