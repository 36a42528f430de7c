package main

import (
	"context"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"syscall"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/process/interrupt"
	"github.com/raftdiag/raftdiag/internal/command/stress/disk"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/internal/command/testrun"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/rusttrace"
)

func main() {
	exitIfTool()
	os.Exit(run(prepareProcess(), os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}

// exitIfTool serves the other names under which run --trace links this program, such as go and cargo, and the tools of stress.
func exitIfTool() {
	tools := []func([]string, io.Writer) (int, bool){rusttrace.RunTool, goshim.RunTool, testrun.WrapTestBinary, network.RunTool, disk.RunTool}
	for _, tool := range tools {
		if code, isTool := tool(os.Args, os.Stderr); isTool {
			os.Exit(code)
		}
	}
}

// prepareProcess sets up signal and panic handling. It returns a context that the first interrupt cancels.
func prepareProcess() context.Context {
	// A reader such as head or less may close the pipe. Get EPIPE instead of being killed, so that the other outputs are
	// still written.
	signal.Ignore(syscall.SIGPIPE)
	abort.EnableExit(exit.Internal)
	// Make fatal errors, such as running out of memory, raise SIGABRT. The runtime's default exit code, 2, would be mistaken
	// for a verdict.
	debug.SetTraceback("crash")
	limitMemory()
	ctx, _ := interrupt.Context() // it lasts as long as the process
	return ctx
}
