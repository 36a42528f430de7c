package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	library "github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/limit"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/model"
)

// exitCodes documents the codes for explain and the manual page.
var exitCodes = []struct {
	code int
	doc  string
}{
	{exit.Healthy, "healthy, or degraded without delaying any write"},
	{exit.Fault, "fault: a failure point is confirmed, even if the cluster later recovered, or an invariant is broken"},
	{exit.Undecided, "undecided: a stall has no known failure point, the state is DOWN or UNKNOWN, or a test failed or did not finish"},
	{exit.Unsafe, "unsafe: a Raft safety property is violated"},
	{exit.Usage, "usage error"},
	{exit.NoEvent, "no Raft events found in the input; reports are still written, without a verdict"},
	{exit.Internal, "internal error"},
}

// exitCode prints the error, if there is one to print, and returns its exit code.
func exitCode(err error, errOut io.Writer) int {
	if err == nil {
		return exit.Healthy
	}

	if bug, ok := errors.AsType[*library.InternalError](err); ok {
		fmt.Fprintln(errOut, "raftdiag:", abort.DescribePanic(bug.Panic, bug.Stack))
		return exit.Internal
	}

	var unknown *library.GroupError
	if errors.As(err, &unknown) {
		err = cmp.Or(checkGroups([]string{unknown.Group}, unknown.Groups), err)
	}

	c := exit.Error{Code: exit.Internal, Err: err}
	if _, isTooLarge := errors.AsType[*limit.Error](err); isTooLarge {
		c.Code = exit.Usage
	}
	errors.As(err, &c)
	if c.Err != nil {
		fmt.Fprintf(errOut, "raftdiag: %s\n", secrets.Hide(err.Error()))
	}
	return c.Code
}

// verdictCode returns the exit code of a verdict. A nil verdict means that no event was read.
func verdictCode(v *model.RunVerdict) int {
	if v == nil {
		return exit.NoEvent
	}

	switch *v {
	case model.Healthy, model.Degraded:
		return exit.Healthy
	case model.Fault:
		return exit.Fault
	case model.Undecided:
		return exit.Undecided
	case model.Unsafe:
		return exit.Unsafe
	}
	return exit.Internal
}

// noArgs rejects any argument as a usage error.
func noArgs(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return exit.Usagef("%s takes no arguments, got %q (hint: %s --help)", cmd.CommandPath(), args[0], cmd.CommandPath())
	}
	return nil
}

// oneArg accepts at most one argument.
func oneArg(cmd *cobra.Command, args []string) error {
	if len(args) > 1 {
		return exit.Usagef("%s takes at most one argument, got %d (hint: %s --help)", cmd.CommandPath(), len(args), cmd.CommandPath())
	}
	return nil
}
