package main

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// softLimit keeps the process below 1 GiB as long as its live data allows.
const softLimit = 900 << 20

// minHeapGrowth is how much garbage a small heap may accumulate between collections.
const minHeapGrowth = 48 << 20

// limitMemory makes the garbage collector work harder near softLimit; by default the
// heap grows to twice its live data. The limit rises with the live data, so that larger
// inputs do not spend their time in the collector. It rises less for data without pointers,
// which costs a collection almost nothing. GOGC and GOMEMLIMIT override it.
func limitMemory() {
	if os.Getenv("GOGC") != "" || os.Getenv("GOMEMLIMIT") != "" {
		return
	}
	heap := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/gc/scan/heap:bytes"}}
	metrics.Read(heap)
	size, scanned := int64(heap[0].Value.Uint64()), int64(heap[1].Value.Uint64())
	debug.SetMemoryLimit(max(softLimit, size+size/10+min(scanned, size)/4))
	debug.SetGCPercent(int(min(max(100*minHeapGrowth/(size+1), 100), 800)))
	runtime.AddCleanup(new(*int), func(struct{}) { limitMemory() }, struct{}{}) // after the next collection
}
