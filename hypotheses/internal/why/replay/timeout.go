package replay

import (
	"slices"
	"time"
)

// shortestTimeout returns the time below which no election timer of the program fires.
//
// Tests outside the course often choose shorter timeouts than the paper, which an early first campaign shows. Timeouts are drawn
// from a range whose ends differ by a factor of about two. In the labs, whose harness records its faults, an early campaign comes
// from a timer that starts expired, as does one within a few milliseconds anywhere.
func (r *replay) shortestTimeout() time.Duration {
	const atOnce = 10 * time.Millisecond

	isOutsideCourse := r.tracer.Name == "overlay" && !slices.Contains(r.tracer.Covers, "faults")
	if isOutsideCourse && r.timeout > atOnce && r.timeout < minTimeout {
		return r.timeout / 2
	}
	return minTimeout
}
