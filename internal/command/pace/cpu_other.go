//go:build !unix

package pace

import "time"

// cpuTime is unknown here, so a diagnosis is taken to use a whole CPU.
func cpuTime() time.Duration { return 0 }
