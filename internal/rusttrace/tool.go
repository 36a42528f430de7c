package rusttrace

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

// The names under which a Session links the raftdiag binary.
const (
	shimName    = "cargo"
	wrapperName = "raftdiag-rustc"
)

// RunTool acts as the cargo shim or the rustc wrapper, if the process was started as one. args is os.Args.
func RunTool(args []string, stderr io.Writer) (code int, isTool bool) {
	var err error
	switch name := programName(args[0]); {
	case name == shimName:
		err = runCargo(args[1:])
	case name == wrapperName && len(args) > 1:
		err = runRustc(args[1:], stderr)
	default:
		return 0, false
	}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return exit.ExitCode(), true
	} else if err != nil {
		fmt.Fprintf(stderr, "raftdiag: run --trace: %v\n", err)
		return 1, true
	}
	return 0, true
}

func programName(path string) string { return strings.TrimSuffix(filepath.Base(path), ".exe") }

func executable(dir, name string) string {
	if runtime.GOOS == "windows" {
		name += ".exe"
	}
	return filepath.Join(dir, name)
}

// become replaces this process with a command, so that signals reach it. Where that is impossible, it waits for it.
func become(args ...string) error {
	cmd := exec.Command(args[0], args[1:]...)
	if cmd.Err == nil {
		replaceProcess(cmd)
	}
	signal.Notify(make(chan os.Signal, 1), os.Interrupt) // the console interrupts the command too
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	return cmd.Run()
}

// option returns the value in the first "name value" or "name=value".
func option(args []string, name string) string {
	for i, arg := range args {
		if value, ok := strings.CutPrefix(arg, name+"="); ok {
			return value
		}
		if arg == name && i+1 < len(args) {
			return args[i+1]
		}
	}
	return ""
}
