package rusttrace

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func writeFile(t *testing.T, text string, path ...string) {
	t.Helper()
	name := filepath.Join(path...)
	if err := os.MkdirAll(filepath.Dir(name), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}

// In each command line, @ marks where the overrides go.
func TestParseCargo(t *testing.T) {
	for line, subcommand := range map[string]string{
		"test @ -- --config x":              "test",
		"+nightly --color never run @ node": "run",
		"--config a=1 @ build":              "build",
		"nextest run @ slow":                "nextest run",
		"@ --version":                       "",
	} {
		c := parseCargo(strings.Fields(strings.Replace(line, "@", "", 1)))
		if c.subcommand != subcommand || c.configAt != slices.Index(strings.Fields(line), "@") {
			t.Errorf("%s: got %+v", line, c)
		}
	}
}

func TestLockedLibraries(t *testing.T) {
	lock := strings.Join([]string{"version = 4", `"app"` + "\n" + `dependencies = ["raft", "slog"]`,
		`"fork"` + "\n" + `dependencies = ["getset 0.1.2", "slog"]`, `"raft"`, `"raft"`, `"raft-proto"`}, "\n[[package]]\nname = ")
	if got := lockedLibraries(lock); !slices.Equal(got, []string{"fork", "raft"}) {
		t.Errorf("got %q", got)
	}
}

func TestConfiguredWrapper(t *testing.T) {
	dir := t.TempDir()
	writeFile(t, "[build]\nrustc-wrapper = 'tools/cache'\n", dir, ".cargo/config.toml")
	writeFile(t, "[build]\n# rustc-wrapper = \"off\"\n", dir, "member/.cargo/config.toml")
	t.Chdir(filepath.Join(dir, "member"))
	if got := (cargoCommand{}).configuredWrapper(); got != filepath.Join(dir, "tools/cache") {
		t.Errorf("got %q", got)
	}
}

func TestInsertKeepsLines(t *testing.T) {
	const other = "\nimpl Other {\n\tpub fn step(&self) {\n\t}\n}\n"
	const text = other + "impl<T> RawNode<T> {\n\tpub fn step(\n\t\t&mut self,\n\t\tmsg: M,\n\t) -> R {\n\t\tif a {\n\t\t}\n\t}\n}\n"
	got, err := hook{owner: "RawNode", before: "see($1);"}.insert(text, "step")
	if err != nil || strings.Count(got, "\n") != strings.Count(text, "\n") {
		t.Fatalf("got %v:%s", err, got)
	}
	for _, want := range []string{other, "see(msg);", "|| -> R {\n\t\tif a {\n\t\t}\n\t});"} {
		if !strings.Contains(got, want) {
			t.Errorf("want %q in:%s", want, got)
		}
	}
}

func TestLibraryThatDoesNotFit(t *testing.T) {
	if _, err := os.Stat("/bin/sh"); err != nil {
		t.Skip("the stand-in for rustc is a shell command")
	}
	s := &Session{dir: t.TempDir()}
	t.Chdir(s.dir)
	t.Setenv(dirVariable, s.dir)
	writeFile(t, "pub struct RawNode<T>(T);", "src/raw_node.rs")
	rustc := []string{wrapperName, "/bin/sh", "-c", `echo "$0" >raft.d`, "src/lib.rs", "--crate-name", "raft", "--emit=link"}
	if code, _ := RunTool(rustc, t.Output()); code != 0 || !strings.HasPrefix(readText("raft.d"), "src/lib.rs\n") {
		t.Errorf("the original was not compiled: exit code %d, %q", code, readText("raft.d"))
	}
	if got := s.Warnings(); len(got) != 1 || !strings.Contains(got[0], "ran untraced: raw_node.rs has no LightReady") {
		t.Errorf("got %q", got)
	}
}

func TestCollectLogs(t *testing.T) {
	s, tests := &Session{dir: t.TempDir()}, &Tests{}
	const binary = "7\tkv-0123456789abcdef\t\t"
	writeFile(t, "1 "+binary+"a\n1 01Z own thread\n2 "+binary+"b\n2 02Z other test\n3 "+binary+"worker\n3 03Z announced\ncut 04Z\n",
		s.dir, "1-7"+logExtension)
	writeFile(t, "1 8\tserver\ta\tmain\n1 03Z before the cut\n1 05Z after it\n", s.dir, "2-8"+logExtension)
	tests.Add("a")
	tests.Add("b")
	tests.ReadOutput("a", strings.NewReader("raftdiag: trace 7-3\n"))
	parts, err := s.Collect(t.TempDir(), tests, func(o Owner) (Owner, bool) { return Owner{Test: o.Test}, o.Test == "a" })
	if err != nil || len(parts) != 1 {
		t.Fatalf("got %v, %v", parts, err)
	}
	for file, want := range map[string]string{"pid7.log": "01Z own thread\n03Z announced\n", "pid8.log": "03Z before the cut\n"} {
		if got := readText(parts[0].Path, file); got != want {
			t.Errorf("%s: got %q, want %q", file, got, want)
		}
	}
	if got := s.Warnings(); len(got) != 1 || !strings.Contains(got[0], "was cut") {
		t.Errorf("got %q", got)
	}
}
