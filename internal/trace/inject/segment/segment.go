// Package segment reads the names of the files that the hooks of libraries write, in Go and in Rust:
//
//	calls-LIBRARY-NODE-STARTED-PID-NUMBER.jsonl
package segment

import (
	"fmt"
	"regexp"
	"strconv"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// A Name identifies a segment.
type Name struct {
	Process string // the same for all segments of one ring
	Started time.Time
	Number  int // from 1
}

var pattern = regexp.MustCompile(`^(.*-(\d+)-\d+)-(\d+)\.jsonl$`)

// Parse returns the zero Name for the path of any other file.
func Parse(path string) Name {
	parts := pattern.FindStringSubmatch(path)
	if parts == nil {
		return Name{}
	}

	started, _ := strconv.ParseInt(parts[2], 10, 64) // both are digits
	number, _ := strconv.Atoi(parts[3])
	return Name{Process: parts[1], Started: time.Unix(0, started), Number: number}
}

// HasWrapped reports whether a process has removed one of its segments. The paths must be sorted.
func HasWrapped(paths []string) bool {
	counts := map[string]int{}
	for _, path := range paths {
		name := Parse(path)
		counts[name.Process]++
		if name.Number > counts[name.Process] {
			return true
		}
	}
	return false
}

// WrapWarning explains such a trace to the user of raftdiag run.
func WrapWarning() string {
	return fmt.Sprintf("a trace was cut at %d MiB, so older calls are missing (hint: raise %s)", host.LimitMiB(), host.LimitVariable)
}
