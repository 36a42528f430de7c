package main

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// softLimit keeps the process below 1 GiB as long as its live data allows.
const softLimit = 900 << 20

// leastGrowth is how much garbage a small heap may gather before it is collected.
const leastGrowth = 48 << 20

// limitMemory makes the garbage collector work harder near softLimit; by default the
// heap grows to twice its live data. The limit rises with the live data, so that larger
// inputs do not spend their time in the collector. GOGC and GOMEMLIMIT override it.
func limitMemory() {
	if os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != "" {
		return
	}
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	size := int64(live[0].Value.Uint64())
	debug.SetMemoryLimit(max(softLimit, size/10*13))
	debug.SetGCPercent(int(min(max(100*leastGrowth/(size+1), 100), 800)))
	runtime.AddCleanup(new(*int), func(struct{}) { limitMemory() }, struct{}{}) // after the next collection
}
