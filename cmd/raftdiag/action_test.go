package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"go.yaml.in/yaml/v4"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
)

// An action holds the fields of action.yml that the test uses.
type action struct {
	Inputs map[string]struct{ Default string }
	Runs   struct {
		Steps []struct {
			Name string
			Run  string
			Env  map[string]string
		}
	}
}

func readAction(t *testing.T) action {
	data, err := os.ReadFile("../../action.yml")
	if err != nil {
		t.Fatal(err)
	}
	var a action
	if err := yaml.Unmarshal(data, &a); err != nil {
		t.Fatal(err)
	}
	return a
}

// step runs a step of the action as a runner does, with some inputs set, and returns
// its output.
func (a action) step(t *testing.T, name string, inputs, env map[string]string) (string, error) {
	t.Helper()
	for _, s := range a.Runs.Steps {
		if s.Name != name {
			continue
		}
		cmd := exec.Command("bash", "--noprofile", "--norc", "-e", "-o", "pipefail", "-c", s.Run)
		cmd.Env = os.Environ()
		for k, v := range s.Env {
			input := strings.TrimSuffix(strings.TrimPrefix(v, "${{ inputs."), " }}")
			value, ok := inputs[input]
			if !ok {
				value = a.Inputs[input].Default
			}
			cmd.Env = append(cmd.Env, k+"="+value)
		}
		for k, v := range env {
			cmd.Env = append(cmd.Env, k+"="+v)
		}
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	t.Fatalf("action.yml has no step %q", name)
	return "", nil
}

// The GitHub Action installs a release with a matching checksum, writes the job summary and the annotations, and exits with
// raftdiag's code.
func TestAction(t *testing.T) {
	for _, tool := range []string{"bash", "curl", "tar", "awk"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skip(err)
		}
	}
	a := readAction(t)
	program, err := exec.LookPath("raftdiag")
	if err != nil {
		t.Fatal(err)
	}
	archive := packed(t, "#!/bin/sh\nexec '"+program+"' \"$@\"\n")
	name := fmt.Sprintf("raftdiag_1.2.3_%s_%s.tar.gz", runtime.GOOS, runtime.GOARCH)
	releases := http.NewServeMux()
	releases.HandleFunc("GET /releases/latest", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "/releases/tag/v1.2.3", http.StatusFound)
	})
	releases.HandleFunc("GET /releases/tag/v1.2.3", func(http.ResponseWriter, *http.Request) {})
	releases.HandleFunc("GET /releases/download/v1.2.3/"+name, func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(archive) })
	releases.HandleFunc("GET /releases/download/v1.2.3/SHA256SUMS", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, "%x  other\n%x  %s\n", sha256.Sum256(nil), sha256.Sum256(archive), name)
	})
	server := httptest.NewServer(releases)
	defer server.Close()

	dir := t.TempDir()
	env := map[string]string{"RUNNER_TEMP": dir, "NO_PROXY": "*",
		"RUNNER_OS":   map[string]string{"linux": "Linux", "darwin": "macOS"}[runtime.GOOS],
		"RUNNER_ARCH": map[string]string{"amd64": "X64", "arm64": "ARM64"}[runtime.GOARCH]}
	for _, file := range []string{"GITHUB_PATH", "GITHUB_OUTPUT", "GITHUB_STEP_SUMMARY"} {
		env[file] = filepath.Join(dir, file)
	}
	read := func(file string) string {
		text, err := os.ReadFile(env[file])
		if err != nil {
			t.Error(err)
		}
		return string(text)
	}
	install := map[string]string{"releases": server.URL + "/releases"}
	if out, err := a.step(t, "Install raftdiag", install, env); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	env["PATH"] = strings.TrimSpace(read("GITHUB_PATH")) + string(filepath.ListSeparator) + os.Getenv("PATH")

	out, err := a.step(t, "Diagnose the cluster", map[string]string{"logs": "testdata/logs/stuck/node1.log\n\ntestdata/logs/stuck/node[23].log\n", "args": "--complete"}, env)
	if exited, ok := err.(*exec.ExitError); !ok || exited.ExitCode() != exit.Fault {
		t.Errorf("%v\n%s", err, out)
	}
	if !strings.Contains(out, "\n::error ") || !strings.Contains(out, "DOWN") || strings.Count(out, "\n::") != 1 {
		t.Errorf("got %s", out)
	}
	if s := read("GITHUB_STEP_SUMMARY"); !strings.Contains(s, "no-response") || len(s) > 1<<20 {
		t.Errorf("the summary is %s", s)
	}
	outputs := read("GITHUB_OUTPUT")
	_, report, _ := strings.Cut(outputs, "report=")
	report, _, _ = strings.Cut(report, "\n")
	if !strings.Contains(outputs, "verdict=fault\n") || !exists(filepath.Join(report, "evidence")) || !exists(filepath.Join(report, "junit.xml")) {
		t.Errorf("outputs %s", outputs)
	}
	if out, err := a.step(t, "Diagnose the cluster", map[string]string{"logs": "testdata/logs/healthy"}, env); err != nil || strings.Contains(out, "::") {
		t.Errorf("healthy: %v\n%s", err, out)
	}

	// The reports of a public repository have no names, unless the user wants them.
	for _, c := range []struct {
		isPrivate, redact string
		hasNames          bool
	}{{"false", "auto", false}, {"", "auto", false}, {"true", "auto", true}, {"false", "false", true}, {"true", "true", false}} {
		env["IS_PRIVATE"] = c.isPrivate
		inputs := map[string]string{"logs": "../../fixtures/real/etcd-two-killed", "redact": c.redact, "fail-on": "never"}
		if out, err := a.step(t, "Diagnose the cluster", inputs, env); err != nil || strings.Contains(out, " m2 ") != c.hasNames {
			t.Errorf("%+v: %v\n%s", c, err, out)
		}
	}

	// Matrix jobs get distinct artifact names, unless the user sets one.
	if !strings.Contains(outputs, "artifact=raftdiag\n") {
		t.Errorf("outside a matrix: outputs %s", outputs)
	}
	env["GITHUB_JOB"], env["JOB_INDEX"], env["JOB_TOTAL"] = "e2e", "1", "3"
	for given, want := range map[string]string{"raftdiag": "raftdiag-e2e-1", "mine": "mine"} {
		out, err := a.step(t, "Diagnose the cluster", map[string]string{"logs": "testdata/logs/healthy", "artifact": given}, env)
		if err != nil || !strings.Contains(read("GITHUB_OUTPUT"), "artifact="+want+"\n") {
			t.Errorf("want the artifact %s: %v\n%s%s", want, err, out, read("GITHUB_OUTPUT"))
		}
	}

	// At a tag, the action installs that release. This mirror has no "latest" redirect.
	releases.HandleFunc("GET /tagged/download/", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, strings.Replace(r.URL.Path, "/tagged/", "/releases/", 1), http.StatusFound)
	})
	env["ACTION_REF"] = "v1.2.3"
	if out, err := a.step(t, "Install raftdiag", map[string]string{"releases": server.URL + "/tagged"}, env); err != nil {
		t.Errorf("at a tag: %v\n%s", err, out)
	}

	archive = append(archive, 0)
	sums := sha256.Sum256(archive[:len(archive)-1])
	releases.HandleFunc("GET /old/download/v1.2.3/"+name, func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(archive) })
	releases.HandleFunc("GET /old/download/v1.2.3/SHA256SUMS", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintf(w, "%x  %s\n", sums, name) })
	if out, err := a.step(t, "Install raftdiag", map[string]string{"releases": server.URL + "/old", "version": "v1.2.3"}, env); err == nil {
		t.Errorf("an archive with another checksum is installed:\n%s", out)
	}
	if out, err := a.step(t, "Install raftdiag", map[string]string{"releases": server.URL, "version": "1.2.3/../x"}, env); err == nil || !strings.Contains(out, "not a release number") {
		t.Errorf("%v\n%s", err, out)
	}
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// packed returns a release archive that contains program.
func packed(t *testing.T, program string) []byte {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	w := tar.NewWriter(z)
	if err := w.WriteHeader(&tar.Header{Name: "raftdiag", Mode: 0o755, Size: int64(len(program))}); err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write([]byte(program)); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}
