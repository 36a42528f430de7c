//go:build unix

package peak

import (
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"strconv"
	"strings"
	"syscall"
)

// Run runs a command, and returns its own peak resident size in bytes, or 0 if that is unknown.
//
// On Linux a child starts with the peak of its parent. So Run first lowers that of this process to its present size, and a command that
// stays below that size has an unknown peak.
func Run(cmd *exec.Cmd) (bytes int64, err error) {
	debug.FreeOSMemory()
	_ = os.WriteFile("/proc/self/clear_refs", []byte("5"), 0) // if it fails, more peaks are unknown
	if err := cmd.Start(); err != nil {
		return 0, err
	}

	inherited := readOwnPeak()
	if err = cmd.Wait(); cmd.ProcessState == nil {
		return 0, err
	}

	if usage, ok := cmd.ProcessState.SysUsage().(*syscall.Rusage); ok {
		bytes = int64(usage.Maxrss)
	}
	if runtime.GOOS != "darwin" && runtime.GOOS != "ios" {
		bytes <<= 10
	}

	const slack = 1 << 20 // the kernel counts pages in batches
	if bytes <= inherited+slack {
		return 0, err
	}
	return bytes, err
}

// readOwnPeak returns the peak of this process on Linux, and otherwise 0.
func readOwnPeak() int64 {
	status, _ := os.ReadFile("/proc/self/status")
	_, value, _ := strings.Cut(string(status), "VmHWM:")
	value, _, _ = strings.Cut(value, "kB")
	kibibytes, _ := strconv.ParseInt(strings.TrimSpace(value), 10, 64)
	return kibibytes << 10
}
