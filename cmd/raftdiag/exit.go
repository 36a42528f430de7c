package main

import (
	"errors"
	"fmt"
	"io"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/raftdiag/raftdiag"
)

// The exit codes. The format of a report never changes them.
const (
	exitHealthy   = 0 // healthy or degraded; for demo, the diagnosis matches
	exitFault     = 1 // a failure point is confirmed; for demo, the diagnosis differs
	exitUndecided = 2
	exitUnsafe    = 3
	exitUsage     = 64
	exitNoEvent   = 65 // no input yielded a Raft event
	exitInternal  = 70
)

// exitCodes documents the codes for explain and the manual page.
var exitCodes = []struct {
	code int
	doc  string
}{
	{exitHealthy, "healthy, or degraded without delaying any write"},
	{exitFault, "fault: a failure point is confirmed, even if the cluster later recovered"},
	{exitUndecided, "undecided: there is a stall with an unknown failure point, or nothing shows that proposals commit"},
	{exitUnsafe, "unsafe: a Raft safety property is violated"},
	{exitUsage, "usage error"},
	{exitNoEvent, "no Raft events found in the input; reports are still written, without a verdict"},
	{exitInternal, "internal error"},
}

// An exitError carries an exit code. If err is nil, the program exits without printing anything.
type exitError struct {
	code int
	err  error
}

func (c exitError) Error() string {
	if c.err == nil {
		return fmt.Sprintf("exit code %d", c.code)
	}
	return c.err.Error()
}

func (c exitError) Unwrap() error { return c.err }

// usagef returns a usage error.
func usagef(format string, args ...any) error {
	return exitError{exitUsage, fmt.Errorf(format, args...)}
}

// exit returns an error that sets the exit code and prints nothing.
func exit(code int) error {
	if code == 0 {
		return nil
	}
	return exitError{code: code}
}

// exitCode prints the error, if there is one to print, and returns its exit code.
func exitCode(err error, errOut io.Writer) int {
	if err == nil {
		return exitHealthy
	}
	c := exitError{code: exitInternal, err: err}
	errors.As(err, &c)
	if c.err != nil {
		fmt.Fprintf(errOut, "raftdiag: %v\n", err)
	}
	return c.code
}

// verdictCode returns the exit code of a verdict. A nil verdict means that no event was read.
func verdictCode(v *raftdiag.RunVerdict) int {
	if v == nil {
		return exitNoEvent
	}

	switch *v {
	case raftdiag.Healthy, raftdiag.Degraded:
		return exitHealthy
	case raftdiag.Fault:
		return exitFault
	case raftdiag.Undecided:
		return exitUndecided
	case raftdiag.Unsafe:
		return exitUnsafe
	}
	return exitInternal
}

// isClosed reports whether err is a broken pipe.
func isClosed(err error) bool { return errors.Is(err, syscall.EPIPE) }

// noArgs rejects any argument as a usage error.
func noArgs(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return usagef("%s takes no arguments, got %q (hint: %s --help)", cmd.CommandPath(), args[0], cmd.CommandPath())
	}
	return nil
}

// oneArg accepts at most one argument.
func oneArg(cmd *cobra.Command, args []string) error {
	if len(args) > 1 {
		return usagef("%s takes at most one argument, got %d (hint: %s --help)", cmd.CommandPath(), len(args), cmd.CommandPath())
	}
	return nil
}
