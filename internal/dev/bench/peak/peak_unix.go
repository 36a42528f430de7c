//go:build unix

package peak

import (
	"os"
	"runtime"
	"syscall"
)

// Of returns the peak resident size of an exited process. On Linux a child inherits its parent's, so the caller must stay
// small.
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
