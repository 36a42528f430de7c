package rusttrace

import (
	"io"
	"strings"

	"github.com/raftdiag/raftdiag/internal/trace/shim"
)

// The names under which a Session links the raftdiag binary.
const (
	shimName    = "cargo"
	wrapperName = "raftdiag-rustc"
)

// RunTool acts as the cargo shim or the rustc wrapper, if the process was started as one. args is os.Args.
func RunTool(args []string, stderr io.Writer) (code int, isTool bool) {
	var err error
	switch name := shim.Name(args[0]); {
	case name == shimName:
		err = runCargo(args[1:])
	case name == wrapperName && len(args) > 1:
		err = runRustc(args[1:], stderr)
	default:
		return 0, false
	}
	return shim.ExitCode(err, stderr), true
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
