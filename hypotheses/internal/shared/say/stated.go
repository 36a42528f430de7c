package say

import (
	"fmt"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// These values serve the judges of servers' logs and status outputs. Their lines are in no lane, and they quote them by themselves.

// Stated returns a term, an index or a count that follows from the line or the status output at a position. It is missing without one.
func Stated[N ~uint64](at model.Position, n N) Value {
	if at == (model.Position{}) {
		return Value{}
	}
	return fixed(uint64(n))
}

// Listed returns a term or an index of a line or a status output. It is missing if that has none.
func Listed(e *model.Event, f model.Field) Value {
	if text := e.Listed(f); text != "" {
		return fixed(text)
	}
	return Value{}
}

// Period returns the time between two lines, or one that a line states.
func Period(d time.Duration) Value { return fixed(phrase.Duration(d)) }

// Latency returns a mean of a metric. It keeps one decimal below 10 ms.
func Latency(d time.Duration) Value {
	if d >= 10*time.Millisecond {
		return Period(d)
	}
	return fixed(strings.TrimSuffix(fmt.Sprintf("%.1f", max(d.Seconds()*1000, 0.1)), ".0") + " ms")
}

// Input returns words that come from the input, such as names, an address or an error.
func Input(text string) Value { return fixed(text) }
