//go:build long

package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
)

// TestGoTraceGRPC records examples/grpcraft afresh, under the same go as TestGoTrace.
func TestGoTraceGRPC(t *testing.T) {
	isolateGo(t)
	testscript.Run(t, testscript.Params{
		Dir:                 "testdata/grpcraft",
		RequireExplicitExec: true,
		Cmds:                map[string]func(*testscript.TestScript, bool, []string){"code": code},
		Setup: func(e *testscript.Env) error {
			if dir := os.Getenv("RAFTDIAG_TEST_GO"); dir != "" {
				e.Setenv("PATH", dir+string(os.PathListSeparator)+e.Getenv("PATH"))
			}
			return os.CopyFS(filepath.Join(e.WorkDir, "src"), os.DirFS("../../examples/grpcraft"))
		},
	})
}
