package ordinary

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/dev/simapp"
)

// A Sampler drops frequent lines without a notice, as zap's does. Of the lines of one node with one text, it keeps the First in
// each second, and then one in Every. It applies to the statements at the debug level: messages and progress.
type Sampler struct {
	First, Every int
}

// sample returns the lines that are kept, and the time of the last that is not.
func (s Sampler) sample(lines []*simapp.Line) (kept []*simapp.Line, lastDropped time.Time) {
	if s == (Sampler{}) {
		return lines, lastDropped
	}

	var second time.Time
	inSecond, excess := map[*stage.Stage]int{}, map[*stage.Stage]int{}
	for _, l := range lines {
		if now := l.Time.Truncate(time.Second); !now.Equal(second) {
			second = now
			clear(inSecond)
		}
		inSecond[l.Stage]++

		isDebug := l.Stage == stage.Sending || l.Stage == stage.Received || l.Stage == stage.Progress
		if isDebug && inSecond[l.Stage] > s.First {
			excess[l.Stage]++
			if excess[l.Stage]%s.Every != 0 {
				lastDropped = l.Time
				continue
			}
		}
		kept = append(kept, l)
	}
	return kept, lastDropped
}
