package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
)

var nightly = flag.Bool("nightly", false, "also run the tests that take many minutes")

// A partitionCase is a run of raftdiag stress that has, or may draw, a partition or a power loss.
type partitionCase struct {
	name, env, flags string
	nodeFlags        string
	nodes            int // 0 for three
	code             int
	output           string // matches the progress and the screen, with single spaces

	user         *syscall.Credential
	isRestricted bool // it may not create namespaces
	lacksFUSE    bool
	usesRequests bool // in place of curl
}

const (
	withReads = "--linearizable "
	staleRead = `UNSAFE Stale read through node\d.* was cut off.*still led term.*put \d+ was acknowledged.*get returned`
)

var unavailable = regexp.MustCompile(`(namespaces|mounts|FUSE|/dev/fuse) cannot be`)

// TestPartitions needs curl. It does not run beside TestStress, since the clients would starve each other.
func TestPartitions(t *testing.T) {
	cases := []partitionCase{
		{name: "linearizable", env: "READS=linearizable", flags: withReads + "--steps isolate-leader",
			output: `OK The cluster passed 3 steps.*were linearizable.*Not tested: disk faults;`},
		{name: "deposed-read", env: "FAULT=deposed-read", flags: withReads + "--steps isolate-leader", code: 3, output: staleRead},
		{name: "same ports", flags: "--steps start", output: `OK The cluster passed 1 step`},
	}
	if os.Geteuid() == 0 {
		const nobody = 65534
		for _, c := range slices.Clone(cases) {
			c.name, c.user = c.name+" without root", &syscall.Credential{Uid: nobody, Gid: nobody}
			cases = append(cases, c)
		}
	}

	// That seed draws a partition.
	runAll(t, append(cases,
		partitionCase{name: "fallback", flags: "--host-network --steps random,steady --seed 7", isRestricted: true,
			output: `No partitions: namespaces cannot be .* skip .* ok steady .*Not tested: partitions \(namespaces cannot be`},
		partitionCase{name: "no fallback by name", flags: "--host-network --steps bridge", isRestricted: true, code: 64,
			output: `bridge cannot be staged`},
		partitionCase{name: "no host network unasked", flags: "--steps start", isRestricted: true, code: 64,
			output: `cannot be isolated.*pass --host-network`},
	))
}

func TestPowerLoss(t *testing.T) {
	const once = "--skip each-leader --steps power-loss"
	runAll(t, []partitionCase{
		{name: "synced", env: "READS=linearizable", flags: withReads + once + ",isolate-leader", usesRequests: true,
			output: `ok power-loss .*OK The cluster passed 3 steps`},

		// A snapshot syncs the log. If one node took it just before the power loss, that node would keep every write.
		{name: "unsynced-log", env: "FAULT=unsynced-log", nodeFlags: "-snapshot 100000", flags: once, usesRequests: true, code: 3,
			output: `UNSAFE .*Step: power-loss \(cut the power.*Power loss: node\d lost its unsynced changes to log.jsonl`},

		// That seed draws all-restart and power-loss.
		{name: "fallback", flags: "--steps random:2,steady --seed 17", lacksFUSE: true,
			output: `No power loss: .* skip power-loss ok steady .*Not tested: power loss \(`},
		{name: "no fallback by name", flags: once, lacksFUSE: true, code: 64, output: `power-loss cannot be staged`},
	})
}

func TestRandomSteps(t *testing.T) {
	if !*nightly {
		t.Skip("needs -nightly")
	}

	for seed := 1; seed <= 4; seed++ {
		random := func(name string, nodes, seed int) partitionCase {
			return partitionCase{name: fmt.Sprint(name, ", seed ", seed), env: "READS=linearizable", nodes: nodes,
				flags: fmt.Sprint(withReads, "--steps random:10 --seed ", seed), usesRequests: seed%2 == 0,
				output: "OK The cluster passed 12"}
		}
		runAll(t, []partitionCase{random("three nodes", 3, seed), random("five nodes", 5, 10+seed)})
	}

	// That seed draws five steps that keep the leader, and then isolate-leader. A step such as slow-link deposes a leader only by chance.
	const shrinks, shrunk = "--steps random:20 --seed 4922 --shrink", `UNSAFE .*Shrunk: from \d+ steps to [123]\b.*failed again in [123] of 3`
	runAll(t, []partitionCase{
		{name: "deposed-read", env: "FAULT=deposed-read", flags: withReads + shrinks, code: 3, output: shrunk},

		// If the next leader took a snapshot during the partition, that would replace the conflicting entries.
		{name: "no-truncation", env: "FAULT=no-truncation READS=linearizable", nodeFlags: "-snapshot 100000", flags: withReads + shrinks,
			code: 3, output: shrunk},
	})
}

func runAll(t *testing.T, cases []partitionCase) {
	// Another user may not be able to enter the folders of the test.
	dir, err := os.MkdirTemp("", "paperkv-")
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(dir)

	const prepare = `cp "$1" "$0/paperkv" && cp "$2" "$0/raftdiag" && chmod 755 "$0"/* && chmod 1777 "$0"`
	if out, err := exec.Command("sh", "-c", prepare, dir, build(t, "."), buildRaftdiag(t)).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}

	var runs sync.WaitGroup
	ports := 2100
	for _, c := range cases {
		// Runs with namespaces can share their ports.
		prefix := "127.0.0.1:2100"
		if c.isRestricted || c.lacksFUSE {
			ports = findFreePorts(ports + 1)
			prefix = fmt.Sprint("127.0.0.1:", ports)
		}
		runs.Go(func() { t.Run(c.name, func(t *testing.T) { c.check(t, dir, prefix) }) })
	}
	runs.Wait()
}

func (c partitionCase) check(t *testing.T, dir, prefix string) {
	args := []string{"./raftdiag", "stress", c.writeProcfile(t, dir, prefix), "--put", "curl -fs " + prefix + "$I/$K -d $V"}
	if strings.Contains(c.flags, withReads) {
		args = append(args, "--get", "curl -fs "+prefix+"$I/$K")
	}
	if c.usesRequests {
		args = append(args[:3], "--put", "POST http://"+prefix+"$I/$K $V", "--get", "GET http://"+prefix+"$I/$K", "--rate", "200")
	}
	args = append(args, strings.Fields(c.flags)...)

	// In a mount namespace of its own, another device takes the place of FUSE. Where there can be none, power loss is unavailable anyway.
	const withoutFUSE = `{ [ ! -e /dev/fuse ] || mount --bind /dev/null /dev/fuse; } && exec "$@"`
	if c.lacksFUSE && exec.Command("unshare", "-Urm", "true").Run() == nil {
		args = append([]string{"unshare", "-Urm", "sh", "-c", withoutFUSE, "sh"}, args...)
	} else if c.lacksFUSE && os.Geteuid() == 0 {
		t.Skip("FUSE can be hidden from root only in a namespace")
	}

	attributes := &syscall.SysProcAttr{Credential: c.user}
	if c.isRestricted && exec.Command("unshare", "-Ur", "true").Run() == nil {
		// The limit is that of the new user namespace. Where there can be none, the machine is restricted already.
		args = append([]string{"unshare", "-Ur", "sh", "-c", `echo 0 >/proc/sys/user/max_net_namespaces && exec "$@"`, "sh"}, args...)
	} else if c.isRestricted && os.Geteuid() == 0 {
		t.Skip("root can be restricted only in a user namespace")
	}

	stress := exec.CommandContext(t.Context(), args[0], args[1:]...)
	stress.Dir, stress.SysProcAttr = dir, attributes
	stress.Env = append(os.Environ(), "no_proxy=127.0.0.1", "TMPDIR="+dir, "FAULT=none", "READS=local")
	stress.Env = append(stress.Env, strings.Fields(c.env)...)

	output, err := stress.CombinedOutput()
	words := strings.Join(strings.Fields(string(output)), " ")
	if !c.isRestricted && !c.lacksFUSE && unavailable.MatchString(words) {
		t.Skip(words)
	}
	if !regexp.MustCompile(c.output).MatchString(words) || stress.ProcessState.ExitCode() != c.code {
		t.Errorf("want %q and the exit code %d, got (error: %v):\n%s", c.output, c.code, err, output)
	}
}

func (c partitionCase) writeProcfile(t *testing.T, dir, prefix string) string {
	var peers []string
	for i := range max(c.nodes, clusterSize) {
		peers = append(peers, fmt.Sprint(prefix, i+1))
	}

	var text strings.Builder
	for i := range peers {
		fmt.Fprintf(&text, `node%d: ./paperkv -node $I -data "$DATA" -peers %s -fault $FAULT -reads $READS %s`+"\n",
			i+1, strings.Join(peers, ","), c.nodeFlags)
	}

	path := filepath.Join(dir, "Procfile-"+strings.ReplaceAll(c.name, " ", "-"))
	if err := os.WriteFile(path, []byte(text.String()), 0o644); err != nil {
		t.Fatal(err)
	}
	return path
}
