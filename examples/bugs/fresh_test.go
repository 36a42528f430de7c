//go:build long

package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/goshim"
	"github.com/raftdiag/raftdiag/internal/libtrace"
)

// freshRuns are recorded on every change. $RUNS replaces them by other patterns, such as hooks/hashicorp-*.
const freshRuns = `adapter/*-healthy adapter/etcd-lose-resp adapter/hashicorp-fsm-blocks adapter/own-match-not-updated
	hooks/*-healthy-snapshot hooks/etcd-lose-resp hooks/hashicorp-restore-fails`

// TestFresh grades new recordings, so that the stored ones cannot hide a fault in a tracer. A server is traced by its own
// calls of an adapter, or by the hooks of run --trace.
func TestFresh(t *testing.T) {
	if err := os.Chdir(".."); err != nil { // t.Chdir forbids parallel subtests
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.Chdir("bugs") })
	for pattern := range strings.FieldsSeq(cmp.Or(os.Getenv("RUNS"), freshRuns)) {
		tracer, names, _ := strings.Cut(pattern, "/")
		chosen := slices.DeleteFunc(slices.Clone(runs), func(r run) bool {
			matches, _ := path.Match(names, r.name)
			return !matches || tracer == "hooks" && r.program() == "ownkv"
		})
		if len(chosen) == 0 {
			t.Errorf("no run matches %s", pattern)
		}
		for _, r := range chosen {
			t.Run(tracer+"/"+r.name, func(t *testing.T) {
				binary, err := buildTraced(t, r, tracer == "hooks") // before any server runs, since a build would starve it
				if err != nil {
					t.Fatal(err)
				}
				t.Parallel()
				// A busy machine causes real incidents now and then. A faulty tracer fails every time.
				for range attempts {
					if err = gradeFresh(t, r, binary, tracer == "hooks"); err == nil {
						return
					}
					t.Log(err)
				}
				t.Fail()
			})
		}
	}
}

func buildTraced(t *testing.T, r run, hasHooks bool) (string, error) {
	dir := t.TempDir()
	if !hasHooks {
		return build(r, dir, "build")
	}
	root, _ := os.Getwd() // go reports a missing directory
	r.edits = slices.Concat(r.edits, replace("../internal/kv/config.go", `"trace", true`, `"trace", false`))
	files, err := r.editedFiles(root)
	call, o := &goshim.Call{Go: "go", Dir: root, Env: os.Environ(), Args: []string{"build", "./" + r.program()}}, goshim.NewOverlay()
	if err := cmp.Or(err, call.Load(t.Context())); err != nil {
		return "", err
	}
	for path, text := range files {
		o.Files[path] = []byte(text)
	}
	// The adapter is turned off, so it must not keep the hooks out.
	call.Packages = slices.DeleteFunc(call.Packages, func(p *goshim.Package) bool { return strings.Contains(p.ImportPath, "/rafttrace/") })
	if err := new(libtrace.Tracer).Rewrite(t.Context(), call, o); err != nil {
		return "", err
	}
	overlay, err := goshim.WriteOverlays(dir, o)
	binary := filepath.Join(dir, "server")
	if err == nil {
		_, err = call.Tool(t.Context(), "build", "-trimpath", "-buildvcs=false", "-ldflags=-s", overlay, "-o", binary, "./"+r.program())
	}
	return binary, err
}

func gradeFresh(t *testing.T, r run, binary string, hasHooks bool) error {
	logs, calls := t.TempDir(), t.TempDir()
	c := &cluster{binary: binary, dir: t.TempDir(), forwards: r.program() == "etcdkv", env: []string{goshim.DirVariable + "=" + calls}}
	files, err := execute(r, c)
	var o outcome
	if err := cmp.Or(err, json.Unmarshal(files["run.json"], &o), store(logs, files)); err != nil {
		return err
	}
	input := filepath.Join(logs, "*.log.zst")
	if hasHooks {
		new(libtrace.Tracer).Finish(&goshim.Test{Dir: calls, Returned: c.ended})
		input = filepath.Join(calls, goshim.TraceFile)
	}
	report, err := diagnose.Files(t.Context(), input)
	if err != nil {
		return err
	}
	checkLaws(t, input)

	a := report.Answer
	if len(a.Deviations) > 0 && a.Deviations[0].Explains && a.FailurePoint == nil { // a broken call says more than a failure point
		r.truth.points = ""
	}
	if result, reason := grade(r.truth, o, a); result != right {
		return fmt.Errorf("%s%s: %s %s %s", result, reason, a.State, a.Headline, a.Because)
	}
	t.Log(a.State, a.Headline, a.Because)
	return nil
}
