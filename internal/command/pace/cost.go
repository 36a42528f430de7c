package pace

import (
	"cmp"
	"time"
)

// A Cost is the time that a diagnosis or a preview has taken.
type Cost struct {
	At   time.Time // when it began
	Took time.Duration
	CPU  time.Duration // Took, without the time that it waited for a CPU
}

// Measure returns a function that gives the cost of the work since this call.
func Measure() func() Cost {
	began, usedBefore := time.Now(), cpuTime()
	return func() Cost {
		took := time.Since(began)
		return Cost{At: began, Took: took, CPU: min(took, cmp.Or(cpuTime()-usedBefore, took))}
	}
}

// pause returns a multiple of c. The time for which the work waited for a CPU is as good as a pause.
func (c Cost) pause(times, least time.Duration) time.Duration {
	waited := c.Took - c.CPU
	return max(least, times*c.CPU-waited)
}
