//go:build long && unix

package main

import (
	"cmp"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// withoutAdapter makes the servers those of a user who has never heard of raftdiag. The hooks stay out of a program with an adapter.
var (
	adapterLine    = regexp.MustCompile(`(?m)^.*/hashicorptrace.*\n`)
	withoutAdapter = strings.NewReplacer("hashicorptrace.NewRaft(", "raft.NewRaft(", ", cfg.Trace)", ")")
)

// TestStressTraced runs servers with a bug in the storage or in the transport under raftdiag stress --trace, and wants its line
// on the screen. It needs curl.
func TestStressTraced(t *testing.T) {
	module := enterModule(t)
	raftdiag := os.Getenv("RAFTDIAG")
	if raftdiag == "" {
		raftdiag = filepath.Join(t.TempDir(), "raftdiag")
		if out, err := exec.Command("go", "build", "-C", "..", "-o", raftdiag, "./cmd/raftdiag").CombinedOutput(); err != nil {
			t.Fatalf("build raftdiag: %v\n%s", err, out)
		}
	}

	// They share the module's folder, and so run one after another.
	for _, c := range []struct{ name, steps, screen string }{
		{"etcd-healthy", "leader-restart", `^OK The cluster passed 3 steps`},
		{"etcd-no-hardstate", "all-restart", `^(DOWN|UNSAFE) .*etcdkv/\w+\.go:\d+, in .*HardState`},
		{"etcd-drop-resp-late", "steady:2", `^DOWN No write succeeded .*H2 .*\.go:\d+, in .*continue`},
		{"hashicorp-follower-store-blocks-late", "steady:2", `^DOWN .*StoreLogs.*\.go:\d+`},
		{"hashicorp-append-hangs-late", "steady:2", `^DOWN .*Stacks: on node\d, .* blocked in fault at main\.go:\d+`},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := runs[slices.IndexFunc(runs, func(r run) bool { return r.name == c.name })]
			if err := cmp.Or(copyEdited(r, module), removeAdapter(filepath.Join(module, r.program()))); err != nil {
				t.Fatal(err)
			}

			url := writeProcfile(t, module) + "$I/keys/$K"
			stress := exec.CommandContext(t.Context(), raftdiag, "stress", "Procfile", "--trace", "--steps", c.steps, "--timeout", "15s",
				"--build", "go build -buildvcs=false -o server ./"+r.program(), "--put", "curl -fs -X PUT -d $V "+url, "--get", "curl -fs "+url)
			stress.Dir, stress.Stderr = module, t.Output()
			stress.Env = append(os.Environ(), "TMPDIR="+t.TempDir(), "no_proxy=127.0.0.1")

			screen, err := stress.Output()
			if !regexp.MustCompile(c.screen).MatchString(strings.Join(strings.Fields(string(screen)), " ")) {
				t.Errorf("want %q (error: %v)", c.screen, err)
			}
			t.Logf("\n%s", screen)
		})
	}
}

func removeAdapter(dir string) error {
	paths, _ := filepath.Glob(filepath.Join(dir, "*.go")) // the build fails without them
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err == nil {
			err = os.WriteFile(path, []byte(adapterLine.ReplaceAllString(withoutAdapter.Replace(string(text)), "")), 0o666)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// writeProcfile returns the address for clients, without its last digit.
func writeProcfile(t *testing.T, dir string) string {
	// Ports from the kernel's own range would not do, since a connection could take one while its node is down.
	prefix := 1000 + os.Getpid()%1000
	for !arePortsFree(prefix) {
		prefix++
	}

	text := ""
	for id := 1; id <= 3; id++ {
		text += fmt.Sprintf(`node%d: ./server -id $I -dir "$DATA" -http 127.0.0.1:%d$I -peers 1=%[3]s4,2=%[3]s5,3=%[3]s6`+"\n",
			id, prefix, fmt.Sprint("127.0.0.1:", prefix))
	}
	if err := os.WriteFile(filepath.Join(dir, "Procfile"), []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return fmt.Sprint("127.0.0.1:", prefix)
}

func arePortsFree(prefix int) bool {
	for digit := 1; digit <= 6; digit++ {
		listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d%d", prefix, digit))
		if err != nil || listener.Close() != nil {
			return false
		}
	}
	return true
}
