//go:build cargo && unix

package rusttrace

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// These tests build testdata/programs, and need cargo, nextest and protoc. RAFTDIAG names a prebuilt binary.
func TestMain(m *testing.M) {
	target, _ := filepath.Abs(cmp.Or(os.Getenv("CARGO_TARGET_DIR"), "testdata/programs/target"))
	os.Setenv("CARGO_TARGET_DIR", target)
	if os.Getenv("RAFTDIAG") == "" {
		os.Setenv("RAFTDIAG", filepath.Join(target, "tmp", "raftdiag"))
		if out, err := exec.Command("go", "build", "-o", os.Getenv("RAFTDIAG"), "../../../cmd/raftdiag").CombinedOutput(); err != nil {
			fmt.Printf("build raftdiag: %v\n%s", err, out)
			os.Exit(1)
		}
	}
	m.Run()
}

// shell runs a script in which `trace` is raftdiag run --trace. The output ends with the exit code.
func shell(t testing.TB, script string) (output, traces string, cpu time.Duration) {
	dir := t.TempDir()
	cmd := exec.Command("sh", "-c",
		`trace() { "$RAFTDIAG" run --trace "$@"; }; server="$CARGO_TARGET_DIR/debug/onraft"; `+script+`; echo "exit $?"`)
	cmd.Dir = "testdata/programs"
	cmd.Env = append(cmd.Environ(), "RAFTDIAG_ARTIFACTS="+dir, "RUST_BACKTRACE=0", "CARGO_TERM_COLOR=never")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", script, err, out)
	}
	walkFiles(dir, nil, func(path string) {
		if filepath.Base(path) == "trace.log" || filepath.Base(filepath.Dir(path)) == "logs" {
			traces += readText(path)
		}
	})
	return string(out), traces, cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
}

// expect checks text against regular expressions, separated by "; ". One that starts with "!" must not match.
func expect(t testing.TB, text, patterns string) {
	t.Helper()
	for want := range strings.SplitSeq(patterns, "; ") {
		if pattern, isAbsent := strings.CutPrefix(want, "!"); regexp.MustCompile(pattern).MatchString(text) == isAbsent {
			t.Errorf("want %s in:\n%s", want, text[max(0, len(text)-3000):])
		}
	}
}

func TestCargo(t *testing.T) {
	const (
		build    = "cargo build --locked -p onraft"
		run      = "cargo run --locked -p onraft -- "
		test     = "cargo test --locked -p onraft --test cluster "
		openraft = "trace cargo run --locked -p onopenraft -- "
		quiet    = `^(raftdiag: .*(was built with tracing|to record on any host).*\n)*exit 0`
		debugLog = `DEBUG RaftCore\{id=1 .*replication\{id=1 target=2\}; !secret`
	)
	for _, c := range []struct{ name, script, output, trace string }{
		{"warm target", build + " -q; trace " + run + "drop-replies 1",
			"exit 101; take_persisted_messages; in handle_ready; onraft was built with tracing; !Compiling (raft-proto|slog)",
			`"at":"onraft/src/lib.rs:\d+"; !secret`},
		{"switch", build + " -q; trace " + build + " -q; " + build + "; trace " + run + "1", "exit 0; !Compiling", "^$"},
		{"only a build", build + " -q; trace " + build, "exit 0; built with tracing; !warning", "^$"},
		{"later run", "trace " + build + " -q 2>/dev/null; trace " + run + "1",
			"exit 0; raftdiag: OK  Writes commit; built with tracing", "^$"},
		{"make", "trace " + build + ` -q 2>/dev/null; printf '%s: Cargo.toml\n\t%s\n' "$server" '` + build + `' | make -f -; trace "$server" 1`,
			"exit 0; no trace was written", "^$"},
		{"stuck script", `trace sh -c '` + run + `drop-replies 1; true'`,
			"exit 0; writes were stuck; DOWN  H2; in handle_ready", `"op":"ready"`},
		{"passing script", `trace sh -c '` + test + `passes >/dev/null 2>&1'`, quiet, "^$"},
		{"server of a hidden test", `trace sh -c '` + test + `other_process >/dev/null 2>&1; true'`, quiet, "^$"},
		{"server of a script", `trace sh -c '` + run + `drop-replies 1; ` + test + `-- passes without_raft'`, "exit 101; DOWN  H2; !alone",
			`"program":"onraft"; !"passes"`},
		{"wrapper option", `trace ` + build + ` --config 'build.rustc-wrapper="/no/wrapper"'`, "exit 101; /no/wrapper", "^$"},
		{"plain build", "trace " + build + " -q 2>/dev/null; " + build + `; trace "$server" 1`, "exit 0; no trace was written", "^$"},
		{"script and kill", `trace sh -c '` + build + `; "$0" 3 kill; exit 7' "$server"`, "exit 7", `"state":\["Follower",1,1,1,4,4,`},
		{"library panic", "trace " + run + "apply-too-far", `panicked at .*raft-0[\d.]+/src/raft_log.rs`, `"panic":"applied\(1000\)`},
		{"size cap", "export RAFTDIAG_TRACE_MIB=1; trace " + run + "500 kill", "cut at 1 MiB",
			`"state":\["Follower",1,1,1,501,501,; !"op":"campaign"`},
		{"wrapped and passing", "export RAFTDIAG_TRACE_MIB=1; trace --fail-on unsafe " + run + "500",
			"exit 0; safety was not checked; !no safety violation", ""},
		{"wrapped and stuck", "export RAFTDIAG_TRACE_MIB=1; trace " + run + "500 drop-replies 1", "exit 101; DOWN  H2; in handle_ready", ""},
		{"failed write", `trace ` + build + `; trace --fail-on unsafe sh -c 'trap "" XFSZ; ulimit -f 100; exec "$0" 100' "$server"`,
			"exit 70; safety was not checked; TMPDIR; !no safety violation", ""},
		{"bad size cap", "export RAFTDIAG_TRACE_MIB=big; trace " + run, "exit 64; positive number", "^$"},
		{"own wrapper", "export RUSTC_WRAPPER=/no/wrapper; trace " + build, "exit 101; /no/wrapper", "^$"},
		{"parallel tests", "trace " + test, "exit 101; run the failed test alone; in target cluster; !raftdiag: trace",
			`"test":"fails_on_own_thread"; "test":"fails_on_other_thread"; !"passes"; !"program":"onraft"`},
		{"killed tests", "trace " + test + "-- --ignored --test-threads=2", "exit 101", `"test":"hangs"`},
		{"test with a server", "trace " + test + "other_process", "exit 101; !alone", `"program":"onraft"`},
		{"passing test", "trace --fail-on unsafe " + test + "passes", "exit 0; no safety violation in 2 traces", "^$"},
		{"cargo outside PATH", build + ` -q; trace sh -c '"$0" run -p onraft kill' "$(command -v cargo)"; ` + build + `; trace "$server"`,
			"no trace was written", `"op":"ready"`},
		{"profile override", "trace cargo --config 'profile.dev.package.\"raft@0.7.0\".opt-level=0' run --locked -p onraft 1",
			"exit 0; raftdiag: OK", "^$"},
		{"no subscriber", openraft + "never", "no quorum; !the write is committed", debugLog},
		{"earlier subscriber", openraft + "before", "no quorum; the write is committed; INFO.*openraft::", debugLog},
		{"later subscriber", openraft + "after", "no quorum; the write is committed", debugLog},
		{"openraft test", "trace cargo test --locked -p onopenraft --bins", "exit 101", debugLog},
	} {
		t.Run(c.name, func(t *testing.T) {
			output, trace, _ := shell(t, c.script)
			expect(t, output, c.output)
			expect(t, trace, c.trace)
		})
	}
}

// One test fails among several that pass. Each way to run them must find the same trace, and no other.
func TestSameDiagnosis(t *testing.T) {
	for _, c := range []struct{ name, tests, output, trace string }{
		{"own thread", "-p onraft --test cluster -- passes own_thread", "DOWN  H2", `"fails_on_own_thread"; !"passes`},
		{"other thread", "-p onraft --test cluster -- passes other_thread", "DOWN  H2", `"fails_on_other_thread"; !"passes`},
		{"no nodes", "-p onraft --test cluster -- passes without_raft", "1 without Raft logs; !DOWN", "^$"},
		{"namesake", "-p onraft --test another --test cluster -- own_thread", "DOWN  H2", `"program":"cluster-; !"program":"another-`},
		{"openraft", "-p onopenraft --bins", "DOWN; !UNSAFE", `RaftCore\{id=1; !RaftCore\{id=[78]`},
	} {
		t.Run(c.name, func(t *testing.T) {
			var first string
			for _, command := range []string{"test", "test -q", "nextest run --no-fail-fast"} {
				file := filepath.Join(t.TempDir(), "report.json")
				output, trace, _ := shell(t, fmt.Sprintf("trace -o json=%s -- cargo %s --locked %s", file, command, c.tests))
				expect(t, output, c.output+"; !raftdiag: warning")
				expect(t, trace, c.trace)

				var r model.Report
				if err := json.Unmarshal([]byte(readText(file)), &r); err != nil || r.Answer == nil {
					t.Fatalf("cargo %s: no answer (%v):\n%s", command, err, output)
				}
				got := fmt.Sprintln(len(r.Groups), r.Answer.Group, r.Answer.State, r.Answer.Headline, r.Answer.Because)
				first = cmp.Or(first, got)
				if got != first {
					t.Errorf("cargo %s: %scargo test: %s", command, got, first)
				}
			}
		})
	}
}

// BenchmarkWrite reports the CPU time that tracing adds to a write on three nodes, in a release build.
func BenchmarkWrite(b *testing.B) {
	const writes = 20_000 // enough to hide the start of the processes, and below the size cap
	const build = "cargo build --locked --release -p onraft"
	cpuOf := func(prefix string) time.Duration {
		output, _, _ := shell(b, prefix+build)
		expect(b, output, "exit 0")
		output, _, cpu := shell(b, fmt.Sprint(prefix, `"$CARGO_TARGET_DIR/release/onraft" `, writes))
		expect(b, output, "^exit 0") // a missing or cut trace would cause a warning
		return cpu
	}
	var added time.Duration
	for b.Loop() {
		added += cpuOf("trace ") - cpuOf("")
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(1000*added.Seconds()/float64(b.N*writes), "added-CPU-ms/write")
}
