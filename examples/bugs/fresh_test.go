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
	"github.com/raftdiag/raftdiag/internal/trace/goshim"
	"github.com/raftdiag/raftdiag/internal/trace/libtrace"
	"github.com/raftdiag/raftdiag/internal/trace/libtrace/follow"
	"github.com/raftdiag/raftdiag/model"
)

// freshRuns are recorded on every change. $RUNS replaces them by other patterns, such as hooks/hashicorp-*.
const freshRuns = `adapter/*-healthy adapter/hashicorp-fsm-blocks adapter/own-match-not-updated
	hooks/etcd-healthy hooks/etcd-lose-resp hooks/*-healthy-snapshot hooks/hashicorp-restore-fails
	hooks/etcd-queue-not-read hooks/etcd-select-drops hooks/etcd-app-refused hooks/etcd-resp-not-stepped`

// TestFresh grades new recordings, so that the stored ones cannot hide a fault in a tracer. A server is traced by its own
// calls of an adapter, or by the hooks and probes of run --trace. If $TRACES names a directory, it gets the traces of those.
func TestFresh(t *testing.T) {
	module := enterModule(t)

	for pattern := range strings.FieldsSeq(cmp.Or(os.Getenv("RUNS"), freshRuns)) {
		tracer, names, _ := strings.Cut(pattern, "/")
		chosen := slices.DeleteFunc(listRuns(tracer == "hooks"), func(r run) bool {
			matches, _ := path.Match(names, r.name)
			return !matches
		})
		if len(chosen) == 0 {
			t.Errorf("no run matches %s", pattern)
		}
		for _, r := range chosen {
			t.Run(tracer+"/"+r.name, func(t *testing.T) {
				binary, err := buildTraced(t, r, tracer == "hooks", module) // before any server runs, since a build would starve it
				if err != nil {
					t.Fatal(err)
				}
				t.Parallel()

				// A busy machine causes real incidents now and then. A faulty tracer fails every time.
				// t.Log would hide the failed attempts of a test that passes.
				for range attempts {
					if err = gradeFresh(t, r, binary, tracer == "hooks"); err == nil {
						return
					}
					fmt.Printf("%s: an attempt failed: %v\n", t.Name(), err)
				}
				t.Errorf("all %d attempts failed", attempts)
			})
		}
	}
}

// enterModule changes to the module's folder. It returns one directory for all builds, because the hooked library is
// compiled for each path.
func enterModule(t *testing.T) string {
	if err := os.Chdir(".."); err != nil { // t.Chdir forbids parallel subtests
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.Chdir("bugs") })
	return t.TempDir()
}

func listRuns(hasHooks bool) []run {
	if !hasHooks {
		return instrumentedRuns()
	}
	return slices.DeleteFunc(slices.Concat(runs, probedBugs), func(r run) bool { return r.program() == "ownkv" })
}

// buildTraced builds the hooked servers in the directory module, because the probes are placed in source on disk.
func buildTraced(t *testing.T, r run, hasHooks bool, module string) (string, error) {
	dir := t.TempDir()
	if !hasHooks {
		return build(r, dir, "build")
	}

	r.edits = slices.Concat(r.edits, replace("../internal/kv/config.go", `"trace", true`, `"trace", false`))
	call := &goshim.Call{Go: "go", Dir: module, Env: os.Environ(), Args: []string{"build", "./" + r.program()}}
	if err := cmp.Or(copyEdited(r, module), call.Load(t.Context())); err != nil {
		return "", err
	}

	// The adapter is turned off, so it must not keep the hooks out.
	call.Packages = slices.DeleteFunc(call.Packages, func(p *goshim.Package) bool { return strings.Contains(p.ImportPath, "/rafttrace/") })
	var overlays []*goshim.Overlay
	for _, tracer := range []goshim.Tracer{&libtrace.Tracer{}, &follow.Tracer{}} {
		o := goshim.NewOverlay()
		if err := tracer.Rewrite(t.Context(), call, o); err != nil || len(o.Warnings) > 0 {
			return "", fmt.Errorf("add the hooks: %v %v", err, o.Warnings)
		}
		overlays, call.IsTraced = append(overlays, o), true
	}

	overlay, err := goshim.WriteOverlays(dir, overlays...)
	binary := filepath.Join(dir, "server")
	if err == nil {
		_, err = call.Tool(t.Context(), "build", "-buildvcs=false", "-ldflags=-s", overlay, "-o", binary, "./"+r.program())
	}
	return binary, err
}

// copyEdited fills a directory with the module of the examples, as far as the program of a run needs it.
func copyEdited(r run, module string) error {
	for _, dir := range []string{r.program(), "internal"} {
		to := filepath.Join(module, dir)
		if err := cmp.Or(os.RemoveAll(to), os.CopyFS(to, os.DirFS(dir))); err != nil {
			return err
		}
	}

	files, err := r.editedFiles(module)
	if err != nil {
		return err
	}
	root, _ := filepath.Abs("..") // go reports a missing directory
	for _, name := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		files[filepath.Join(module, name)] = strings.ReplaceAll(string(text), "=> ..", "=> "+root)
	}

	for path, text := range files {
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			return err
		}
	}
	return nil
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
	if dir := os.Getenv("TRACES"); dir != "" && hasHooks {
		to := filepath.Join(dir, r.name)
		if err := cmp.Or(os.RemoveAll(to), os.CopyFS(to, os.DirFS(calls))); err != nil {
			return err
		}
	}

	report, err := diagnose.Files(t.Context(), input)
	if err != nil {
		return err
	}
	checkLaws(t, input)

	a := report.Answer

	if want, ok := probedTruths[r.name]; ok && hasHooks {
		r.truth = cmp.Or(want.truth, r.truth)
		if code := namedLine(r, a); !strings.Contains(code, want.code) {
			return fmt.Errorf("open: names %q, want %q: %s %s %s", code, want.code, a.State, a.Headline, a.Because)
		}
	}
	if len(a.Deviations) > 0 && a.Deviations[0].Explains && a.FailurePoint == nil { // a broken call says more than a failure point
		r.truth.points = ""
	}
	if result, reason := grade(r.truth, o, a); result != right {
		return fmt.Errorf("%s%s: %s %s %s", result, reason, a.State, a.Headline, a.Because)
	}
	t.Log(a.State, a.Headline, a.Because)
	return nil
}

// namedLine returns the source of the line that the first deviation names, or "".
func namedLine(r run, a *model.Answer) string {
	if len(a.Deviations) == 0 || a.Deviations[0].Location == nil {
		return ""
	}
	at := a.Deviations[0].Location

	files, _ := r.editedFiles(".") // the build has reported an error
	text, ok := files[filepath.FromSlash(at.File)]
	if !ok {
		plain, _ := os.ReadFile(at.File) // then no line matches
		text = string(plain)
	}

	if lines := strings.Split(text, "\n"); at.Line <= len(lines) {
		return strings.TrimSpace(lines[at.Line-1])
	}
	return ""
}
