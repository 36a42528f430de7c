package collect_test

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/internal/command/collect"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// shells returns the common shells that are installed on this machine.
func shells(t *testing.T) [][]string {
	t.Helper()
	var out [][]string
	for _, s := range [][]string{{"dash"}, {"busybox", "sh"}, {"bash"}, {"sh"}} {
		if _, err := exec.LookPath(s[0]); err == nil {
			out = append(out, s)
		}
	}
	if len(out) == 0 {
		t.Skip("no shell here")
	}
	return out
}

func script(t *testing.T, system model.System, o collect.Options) string {
	t.Helper()
	s, err := collect.Script(system, o)
	if err != nil {
		t.Fatalf("%s by %s: %v", system, o.Way, err)
	}
	return s
}

// Every system has a script for every access method, and each shell can parse it.
func TestScriptsParse(t *testing.T) {
	list := shells(t)
	dir := t.TempDir()
	var files, checked []string
	for _, name := range collect.Systems() {
		for _, way := range collect.Ways() {
			file := filepath.Join(dir, name+"-"+way+".sh")
			text := script(t, model.System(name), collect.Options{Way: collect.Way(way), Nodes: []string{"a"}})
			if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			files = append(files, file)
			if way == "ssh" || name == "etcd" {
				checked = append(checked, file)
			}
		}
	}
	for _, want := range []string{"etcd", "kubeadm", "consul", "nomad", "vault", "nats", "ovn", "rabbitmq", "rqlite", "kafka", "clickhouse-keeper", "swarm", "cockroachdb", "tikv"} {
		if !slices.Contains(collect.Systems(), want) {
			t.Errorf("no script for %s", want)
		}
	}
	for _, s := range model.Systems() { // a report offers the script if it includes one of the commands
		probe := slices.ContainsFunc(remedies.Commands(s.System), func(c remedies.Command) bool { return c.Probe != "" })
		if probe != slices.Contains(collect.Systems(), string(s.System)) {
			t.Errorf("%s: a part of a script: %v, a script: %v", s.System, probe, !probe)
		}
	}
	for _, f := range files {
		for _, s := range list {
			if out, err := exec.Command(s[0], append(slices.Clone(s[1:]), "-n", f)...).CombinedOutput(); err != nil {
				t.Errorf("%s: %v: %v\n%s", filepath.Base(f), s, err, out)
			}
		}
	}
	if _, err := exec.LookPath("shellcheck"); err == nil {
		if out, err := exec.Command("shellcheck", append([]string{"-s", "sh"}, checked...)...).CombinedOutput(); err != nil {
			t.Errorf("shellcheck: %v\n%.4000s", err, out)
		}
	}
	if _, err := collect.Script(model.HashicorpRaft, collect.Options{}); !errors.Is(err, collect.ErrNoScript) {
		t.Errorf("a library has a script: %v", err)
	}
}

// fakes replace the programs that the script calls. m1 and m2 respond; m3 does not.
var fakes = map[string]string{
	"ssh": `while [ "${1#-o}" != "$1" ]; do shift 2; done
host=${1#*@}; shift
[ "$host" != m3 ] || { echo "ssh: connect to host m3 port 22: Connection refused" >&2; exit 255; }
HOST=$host exec sh -c "$*"`,
	"hostname": `echo "${HOST:-m1}"`,
	"kubectl": `case "$*" in
*"get pods"*"-o name"*) printf 'pod/m1\npod/m2\npod/m3\n';;
*"get pods"*) printf 'NAME   READY   STATUS    RESTARTS   AGE\nm1     1/1     Running   0          41d\n';;
*describe*) printf 'Name:         m1\nEnvironment:\n  PGPASS:  hunter2\n';;
*m3*) echo "Error from server (NotFound): pods m3 not found" >&2; exit 1;;
*--previous*) echo "Error from server (BadRequest): previous terminated container not found" >&2; exit 1;;
*" logs m1"*) HOST=m1 exec journalctl;;
*" logs m2"*) HOST=m2 exec journalctl;;
*--raw*/m1:*|*--raw*/m2:*) exec curl "$3";;
*" exec m"*) while [ "$1" != -- ]; do shift; done; shift; exec "$@";;
*) exit 1;;
esac`,
	"docker": `case "$*" in
*"--format {{.Names}}"*) printf 'm1\nm2\nm3\n';;
"ps -a"*) printf 'CONTAINER ID   IMAGE   NAMES\n0123456789ab   etcd    m1\n';;
"exec m3"*) sleep 60;;
*m3*) echo 'Error response from daemon: container m3 is not running' >&2; exit 1;;
inspect*) echo "10.0.0.1 ";;
logs*) eval "host=\${$#}"; HOST=$host exec journalctl;;
exec*) shift 2; exec "$@";;
esac`,
	"journalctl": `case ${HOST:-m1} in m1) cat "$LOGS/node1.log";; m2) cat "$LOGS/node2.log";; esac
echo 'connect http://admin:hunter2@10.0.0.1/ --password hunter2 {"token":"hunter2"} SWMTKN-1-hunter2 Authorization: Bearer hunter2'`,
	"curl": `for url; do :; done
case $url in
*/debug/vars) printf '{\n"cmdline": ["etcd","--secret=hunter2"],\n"raft.status": {"id":"4f61f0a11faeb29d","term":7,"vote":"4f61f0a11faeb29d","commit":51,"lead":"0","raftState":"StatePreCandidate","applied":51,"progress":{},"leadtransferee":"0"}\n}\n';;
*) echo '{"health":"false","reason":"RAFT NO LEADER"}';;
esac`,
	"ss":      "exit 1",
	"pgrep":   "exit 1",
	"etcdctl": `echo '{"level":"warn","error":"context deadline exceeded"}'; exit 1`,
}

// The script collects from the nodes that respond, reports those that do not, omits credentials, and writes an archive that
// raftdiag reads.
func TestGather(t *testing.T) {
	sweep.OnlyFull(t)
	if runtime.GOOS == "windows" {
		t.Skip("needs programs that are scripts")
	}
	list := shells(t)
	logs, err := filepath.Abs("../../../diagnose/testdata")
	if err != nil {
		t.Fatal(err)
	}
	bin := t.TempDir()
	for name, text := range fakes {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+text+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	for _, way := range collect.Ways() {
		for i, shell := range list {
			if i > 0 && way != "ssh" {
				continue // the access methods differ in their commands, not in shell syntax
			}
			t.Run(way+" in "+strings.Join(shell, " "), func(t *testing.T) {
				t.Parallel()
				nodes := []string(nil)
				if way == "ssh" {
					nodes = []string{"m1", "root@m2", "m3"}
				}
				text := script(t, model.Etcd, collect.Options{Way: collect.Way(way), Nodes: nodes})
				text = strings.NewReplacer("\napart=5", "\napart=0", "\npatience=15", "\npatience=3", "within 60", "within 3").Replace(text)
				dir := t.TempDir()
				if err := os.WriteFile(filepath.Join(dir, "collect.sh"), []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
				do := func(args ...string) string {
					cmd := exec.Command(shell[0], append(append(slices.Clone(shell[1:]), "collect.sh"), args...)...)
					cmd.Dir = dir
					cmd.Env = append(os.Environ(), "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"), "LOGS="+logs)
					out, err := cmd.CombinedOutput()
					if err != nil {
						t.Fatalf("%v\n%s", err, out)
					}
					return string(out)
				}
				archives := func() []string {
					found, err := filepath.Glob(filepath.Join(dir, "raftdiag-*"))
					if err != nil {
						t.Fatal(err)
					}
					return found
				}
				if out := do("-n"); !strings.Contains(out, "It is read-only") || !strings.Contains(out, "m1") || len(archives()) > 0 {
					t.Fatalf("-n says %q and leaves %q", out, archives())
				}
				out := do()
				if way != "local" && !strings.Contains(out, "- m3: ") {
					t.Errorf("it does not say that m3 is silent:\n%s", out)
				}
				found := archives()
				if len(found) != 1 || !strings.HasSuffix(found[0], ".tar.gz") {
					t.Fatalf("it leaves %q\n%s", found, out)
				}
				if raw, err := exec.Command("tar", "-xzOf", found[0]).Output(); err != nil || strings.Contains(string(raw), "hunter2") || !strings.Contains(string(raw), "root@m1:~# ") {
					t.Errorf("the archive holds credentials, or no answer of m1: %v\n%.3000s", err, raw)
				}
				r, err := diagnose.Files(context.Background(), found[0])
				if err != nil {
					t.Fatal(err)
				}
				var read []string
				for _, in := range r.Inputs {
					if in.Events > 0 {
						read = append(read, filepath.Base(filepath.Dir(in.Source))+"/"+filepath.Base(in.Source))
					}
				}
				slices.Sort(read)
				want := []string{"m1/current.log", "m1/status.txt", "m2/current.log", "m2/status.txt"}
				switch way {
				case "local":
					want = want[:2]
				case "docker":
					want = append(want, "m3/status.txt") // records the timeout
				}
				if !slices.Equal(read, want) {
					t.Errorf("raftdiag reads %q of the archive, want %q", read, want)
				}
			})
		}
	}
}

// The archive is named after the time, so the fake date makes its name known.
func TestArchiveReplacesNothing(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}

	dir := t.TempDir()
	archive := filepath.Join(dir, "raftdiag-etcd-now.tar.gz")
	if err := os.WriteFile(archive, []byte("earlier"), 0o600); err != nil {
		t.Fatal(err)
	}

	bin := t.TempDir()
	for name, text := range map[string]string{"date": "echo now", "ssh": "exit 1"} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+text+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}

	cmd := exec.Command("sh", "-c", script(t, model.Etcd, collect.Options{Way: "ssh", Nodes: []string{"m1"}}))
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	out, err := cmd.CombinedOutput()
	if text, _ := os.ReadFile(archive); err == nil || string(text) != "earlier" {
		t.Errorf("got the error %v, and the archive has %.20q: %s", err, text, out)
	}
}

// A user's value is always a single shell word, whatever it contains.
func TestWords(t *testing.T) {
	s := script(t, model.RabbitMQ, collect.Options{Group: "a'; reboot; '", Nodes: []string{"$(reboot)"}})
	for _, want := range []string{`group='a'\''; reboot; '\'''`, `echo '$(reboot)'`} {
		if !strings.Contains(s, want) {
			t.Errorf("no %s in\n%s", want, s)
		}
	}
}

// The script queries each system's endpoints with the paths of its key files intact, and lists an HTTP error as no response.
// It also lists a peer port that refuses connections.
func TestRequests(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs programs that are scripts")
	}
	shell, bin := shells(t)[0], t.TempDir()
	const note = `IFS='|'; echo "${0##*/}|$*" >>calls` + "\n"
	for name, text := range map[string]string{
		"etcdctl": note, "journalctl": note + "echo line", "tail": `[ "$1" = -c ] && exit 1; sed -n '$p'`,
		"pgrep": "exit 1", "ss": "echo 'LISTEN 0 4096 10.7.0.5:2380 0.0.0.0:*'",
		"curl": note + `case $* in
*/members) echo 'curl: (60) SSL certificate problem' >&2; exit 60;;
*/metrics) printf '\nhttp_code=415\n';;
*/health) printf '{"health":"false"}\nhttp_code=503\n';;
*) printf '{}\nhttp_code=200\n';;
esac`,
	} {
		if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+text+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	const k3s = "/var/lib/rancher/k3s/server/tls/etcd/"
	for _, c := range []struct {
		system model.System
		tls    systems.TLS
		calls  []string
	}{
		{model.Etcd, systems.TLS{CACert: "/my certs/*.crt"}, []string{"|--cacert|/my certs/*.crt|http://127.0.0.1:2379/health", "etcdctl|--endpoints=http://127.0.0.1:2379|--cacert|/my certs/*.crt|endpoint"}},
		{model.Kubeadm, systems.TLS{}, []string{"/peer.key|https://10.7.0.5:2380/members"}},
		{model.K3s, systems.TLS{}, []string{"/client.key|https://127.0.0.1:2382/debug/vars", "|--cacert|" + k3s + "peer-ca.crt|--cert|" + k3s + "peer-server-client.crt"}},
		{model.CockroachDB, systems.TLS{}, []string{"/_status/range/1\n", "/_status/range/2\n", "journalctl|-q|-u|*cockroach*"}},
	} {
		text := strings.Replace(script(t, c.system, collect.Options{Way: collect.Local, TLS: c.tls}), "\napart=5", "\napart=0", 1)
		cmd := exec.Command(shell[0], append(slices.Clone(shell[1:]), "-c", text)...)
		cmd.Dir = t.TempDir()
		cmd.Env = append(os.Environ(), "PATH="+bin+string(os.PathListSeparator)+os.Getenv("PATH"))
		said, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", c.system, err, said)
		}
		calls, err := os.ReadFile(filepath.Join(cmd.Dir, "calls"))
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range c.calls {
			if !strings.Contains(string(calls), want) {
				t.Errorf("%s: no call has %q:\n%s", c.system, want, calls)
			}
		}
		out := string(said)
		if c.system != model.CockroachDB && (!strings.Contains(out, "/metrics: HTTP status 415") || strings.Contains(out, "/health")) {
			t.Errorf("%s: /metrics gave no answer, and /health did:\n%s", c.system, out)
		}
		// Only a distribution's peer certificates are known. Nothing shows the scheme of this etcd, so its peer port is left alone.
		asksPeer := c.system == model.Kubeadm || c.system == model.K3s
		if strings.Contains(string(calls), "/members") != asksPeer || strings.Contains(out, "/members: curl: (60)") != asksPeer {
			t.Errorf("%s: want a failed request for /members: %v\n%s%s", c.system, asksPeer, calls, out)
		}
	}
}
