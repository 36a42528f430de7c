package libtrace_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/libtrace"
)

func dirWith(t *testing.T, name, text string) string {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestUntracedLibraryHasAReason(t *testing.T) {
	library := &goshim.Package{ImportPath: "go.etcd.io/raft/v3", Dir: dirWith(t, "raft.go", "package raft"), GoFiles: []string{"raft.go"}}
	for other, want := range map[string]string{
		"example.com/kv": "the hooks do not fit this version: it has no struct raft",
		"github.com/raftdiag/raftdiag/rafttrace/etcdtrace": "not traced twice",
	} {
		o := goshim.NewOverlay()
		err := new(libtrace.Tracer).Rewrite(t.Context(), &goshim.Call{Packages: []*goshim.Package{{ImportPath: other}, library}}, o)
		if got := fmt.Sprint(err, o.Warnings); !strings.Contains(got, want) || len(o.Edits) > 0 {
			t.Errorf("%s: %s, %d edited files", other, got, len(o.Edits))
		}
	}
}

func TestFinishGivesSubtestsToTheirCluster(t *testing.T) {
	line := func(second int) string { return fmt.Sprintf(`{"time":"1970-01-01T00:00:0%dZ"}`+"\n", second) }
	parent := &goshim.Test{Name: "TestA", Dir: dirWith(t, "calls-1", line(1)+line(4)), Ended: time.Unix(3, 0)}
	parent.Subtests = []*goshim.Test{{Name: "TestA/b", Dir: dirWith(t, "calls-1", line(2)+`{"time":`), Parent: parent}}
	var tracer libtrace.Tracer
	tracer.Finish(parent.Subtests[0])
	tracer.Finish(parent)
	if got, err := os.ReadFile(filepath.Join(parent.Dir, goshim.TraceFile)); string(got) != line(2)+line(1) {
		t.Errorf("got %q, %v", got, err)
	}
}
