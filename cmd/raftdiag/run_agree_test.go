//go:build long

package main

import (
	"context"
	"flag"
	"io/fs"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/raftdiag/raftdiag/internal/dev/agree"
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/model"
)

// checkKeptTraces returns a function that has the traces of a script checked against the laws of package agree, when the
// script ends.
func checkKeptTraces(t *testing.T) func(*testscript.Env) {
	var checked atomic.Int32
	t.Cleanup(func() {
		isWholeRun := !strings.Contains(flag.Lookup("test.run").Value.String(), "/")
		if checked.Load() == 0 && isWholeRun {
			t.Error("no script has kept a trace")
		}
	})

	check := func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.Name() != goshim.TraceFile {
			return err
		}
		if info, err := entry.Info(); err != nil || info.Size() == 0 {
			return err
		}

		if _, err := agree.Check(context.Background(), model.NoTest, path); err != nil {
			t.Errorf("%s: %v", path, err)
		}
		checked.Add(1)
		return nil
	}

	return func(e *testscript.Env) {
		e.Defer(func() {
			if err := filepath.WalkDir(e.WorkDir, check); err != nil {
				t.Error(err)
			}
		})
	}
}
