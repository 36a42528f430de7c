// Package shim lets the raftdiag binary stand in for a build tool.
package shim

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strings"
)

// Name returns the name of the program at path.
func Name(path string) string { return strings.TrimSuffix(filepath.Base(path), ".exe") }

// Path returns the path of a program in dir.
func Path(dir, name string) string {
	if runtime.GOOS == "windows" {
		name += ".exe"
	}
	return filepath.Join(dir, name)
}

// Link makes a program available under another path. Windows restricts symbolic links, so it may copy.
func Link(program, path string) error {
	if os.Symlink(program, path) == nil {
		return nil
	}
	content, err := os.ReadFile(program)
	if err != nil {
		return err
	}
	return os.WriteFile(path, content, 0o777)
}

// Become replaces this process with a command, so that signals reach it. Where that is impossible, it waits for it.
func Become(args ...string) error {
	cmd := exec.Command(args[0], args[1:]...)
	if cmd.Err == nil {
		replaceProcess(cmd)
	}
	signal.Notify(make(chan os.Signal, 1), os.Interrupt) // the console interrupts the command too
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	return cmd.Run()
}

// ExitCode returns the exit code of the real tool, or prints why it did not run.
func ExitCode(err error, stderr io.Writer) int {
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return exit.ExitCode()
	} else if err != nil {
		fmt.Fprintf(stderr, "raftdiag: run --trace: %v\n", err)
		return 1
	}
	return 0
}
