//go:build unix

package peak

import (
	"os"
	"runtime"
	"syscall"
)

// Of is the largest resident size that an ended process had. A child
// inherits its parent's on Linux, so this program itself must stay small.
func Of(p *os.ProcessState) int64 {
	usage, ok := p.SysUsage().(*syscall.Rusage)
	if !ok {
		return 0
	}
	if runtime.GOOS == "darwin" || runtime.GOOS == "ios" {
		return int64(usage.Maxrss)
	}
	return int64(usage.Maxrss) << 10
}
