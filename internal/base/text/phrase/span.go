package phrase

import (
	"fmt"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// FinestSpan is the shortest time that is shown. Writing a log line takes about as long.
const FinestSpan = 10 * time.Microsecond

// Span formats the difference of two timestamps with no more digits than their resolution allows: 2.1 ms, 2 ms, <1 s.
func Span(d, resolution time.Duration) string {
	unit := max(resolution, FinestSpan)
	if d < unit {
		return "<" + Span(unit, unit)
	}

	switch d = d.Round(unit); {
	case d < 100*time.Microsecond:
		return fmt.Sprintf("%.2f ms", float64(d)/float64(time.Millisecond))
	case d < 100*time.Millisecond && unit < time.Millisecond:
		return fmt.Sprintf("%.1f ms", float64(d)/float64(time.Millisecond))
	case d < time.Second:
		return fmt.Sprintf("%d ms", d.Round(time.Millisecond).Milliseconds())
	case d < time.Minute && unit >= time.Second:
		return fmt.Sprintf("%.0f s", d.Seconds())
	}
	return Duration(d)
}

// Step returns the name that screens use for a step of a write's time: "network", "network + follower".
func Step(s model.LatencyStep) string { return strings.ReplaceAll(string(s), "+", " + ") }
