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

// inProject runs the test in a member of a workspace whose .cargo/config.toml has this text, and returns the workspace.
func inProject(t *testing.T, config string) string {
	dir := t.TempDir()
	writeFile(t, config, dir, ".cargo/config.toml")
	writeFile(t, "[build]\n# rustc-wrapper = \"off\"\n", dir, "member/.cargo/config.toml")
	t.Chdir(filepath.Join(dir, "member"))

	t.Setenv("CARGO_HOME", t.TempDir())
	for _, name := range []string{"RUSTC_WRAPPER", "CARGO_BUILD_RUSTC_WRAPPER", "CARGO_TERM_COLOR", ownWrapperVariable} {
		t.Setenv(name, "") // restores it
		os.Unsetenv(name)
	}
	return dir
}

func TestNextWrapper(t *testing.T) {
	dir := inProject(t, "[build]\nrustc-wrapper = 'tools/cache'\n")
	writeFile(t, "build.rustc-wrapper = 'from-file'", "extra.toml")
	for _, c := range []struct{ name, own, args, want string }{
		{"a file", "", "build", filepath.Join(dir, "tools/cache")},
		{"the last option", "", "--config build.rustc-wrapper='a' build --config=build.rustc-wrapper='b'", "b"},
		{"an option that turns it off", "", "build --config build.rustc-wrapper=''", ""},
		{"an option that names a file", "", "build --config extra.toml", "from-file"},
		{"the variable", "own", "build --config build.rustc-wrapper='a'", "own"},
	} {
		t.Run(c.name, func(t *testing.T) {
			if c.own != "" {
				t.Setenv("RUSTC_WRAPPER", c.own)
			}

			// A script's cargo starts with the environment of the session.
			for _, command := range []cargoCommand{{}, parseCargo(strings.Fields(c.args))} {
				for _, setting := range command.wrapperEnv(dir) {
					name, value, _ := strings.Cut(setting, "=")
					t.Setenv(name, value)
				}
			}
			if got := os.Getenv(nextWrapperVariable); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestQualifiedOverride(t *testing.T) {
	for config, want := range map[string]bool{
		`[profile.dev.package."raft@0.7.0"]`:                         true,
		`[profile.dev.package.'raft:0.7.0']`:                         true,
		`[profile.dev.package."https://example.com/raft-rs#raft"]`:   true,
		`[profile.dev.package."https://example.com/raft#0.7.0"]`:     true,
		`[profile.dev.package.raft]`:                                 false,
		`[profile.dev.package."raft-proto@0.7.0"]`:                   false,
		`raft = { git = "https://example.com/raft", path = "raft" }`: false,
	} {
		w := workspace{Root: inProject(t, config)}
		if got := (cargoCommand{}).hasQualifiedOverride(w, "raft"); got != want {
			t.Errorf("%s: got %t", config, got)
		}
	}
}

func TestWithColor(t *testing.T) {
	for _, c := range []struct{ config, command, want string }{
		{"", "cargo test -- --color never", "cargo test --color=always -- --color never"},
		{"", "cargo nextest run", "cargo nextest run --color=always"},
		{"", "cargo --color never test", "cargo --color never test"},
		{"[term]\ncolor = 'never'", "cargo test", "cargo test"},
		{"", "cargo xtask test", "cargo xtask test"},
		{"", "go test", "go test"},
	} {
		inProject(t, c.config)
		if got := strings.Join(WithColor(strings.Fields(c.command)), " "); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

// With cargo test -q, only failed tests are named. A thread that one of them started is no test, whatever its name.
func TestUnnamedTests(t *testing.T) {
	tests := &Tests{}
	tests.Add("")
	tests.Add("fails")
	tests.ReadOutput("fails", strings.NewReader("raftdiag: trace 7-2\n"))

	got := []string{tests.of(7, 1, "passes"), tests.of(7, 2, "event_loop"), tests.of(7, 3, "event_loop")}
	if want := []string{"passes", "fails", ""}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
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
