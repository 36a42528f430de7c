package integration

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"
)

// waitTimeout is generous, since CI machines are slow and shared. No test waits that long unless it fails.
const waitTimeout = 5 * time.Minute

const etcdctl = `crictl exec $(crictl ps --name '^etcd$' -q) etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt ` +
	`--cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key `

const etcdVersion = "v3.6.16"

// goProgram builds a main package of a released Go module into the cache, and returns its directory.
// Neither Debian nor conda-forge has crictl, or an etcd as recent as kubeadm's.
func goProgram(t *testing.T, name, module, version, pkg string) string {
	t.Helper()
	return install(t, "go", []string{name + "=" + version}, func(dir string) {
		work := t.TempDir()
		for _, args := range [][]string{
			{"mod", "init", "build"}, {"get", module + "@" + version}, {"build", "-trimpath", "-o", filepath.Join(dir, name), module + pkg},
		} {
			cmd := exec.Command("go", args...)
			cmd.Dir, cmd.Env = work, append(os.Environ(), "GOFLAGS=-mod=mod -buildvcs=false", "GOWORK=off")
			Run(t, cmd)
		}
	})
}

// installKubernetes returns a PATH with the programs of a control-plane node, and raftdiag as a plugin of kubectl.
func installKubernetes(t *testing.T) string {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Fatal("this test creates namespaces and runs containers, which needs root (hint: sudo -E make integration)")
	}
	for _, program := range []string{"unshare", "nsenter", "ip", "curl"} {
		Require(t, program, "the nodes use it")
	}
	plugin := t.TempDir()
	for _, name := range []string{"raftdiag", "kubectl-raftdiag"} {
		Must(t, os.Symlink(Binary(t, "raftdiag"), filepath.Join(plugin, name)))
	}
	return strings.Join([]string{
		plugin,
		filepath.Join(Conda(t, "kubernetes-server=1.34", "kubernetes-node=1.34", "kubernetes-client=1.34"), "bin"),
		filepath.Join(Debian(t, "containerd", "runc"), "usr/bin"),
		goProgram(t, "etcd", "go.etcd.io/etcd/server/v3", etcdVersion, ""),
		goProgram(t, "etcdctl", "go.etcd.io/etcd/etcdctl/v3", etcdVersion, ""),
		goProgram(t, "etcdutl", "go.etcd.io/etcd/etcdutl/v3", etcdVersion, ""),
		goProgram(t, "crictl", "sigs.k8s.io/cri-tools", "v1.34.0", "/cmd/crictl"),
	}, ":")
}

// A controlPlane is the three nodes of testdata/kubeadm.sh, and a workstation on their network.
type controlPlane struct {
	*Process
	unshare   *os.Process // it is in the network and mount namespaces
	pid       string      // of unshare
	path      string
	nodes     []string          // that have not been lost
	addresses map[string]string // by node
	writes    int               // how many ConfigMaps the API server has acknowledged
	outputs   int               // how many directories of collected files there are
}

// workstation is the target for a command that runs outside the nodes.
const workstation = ""

// startControlPlane starts the nodes, which run until the end of t.
func startControlPlane(t *testing.T, path string) *controlPlane {
	t.Helper()
	script, err := filepath.Abs("testdata/kubeadm.sh")
	Must(t, err)
	cmd := exec.Command("unshare", "--net", "--mount", "--pid", "--kill-child", "--mount-proc", "bash", script, path)
	c := &controlPlane{Process: Start(t, "kubeadm.sh", cmd), path: path, nodes: []string{"cp1", "cp2", "cp3"},
		addresses: map[string]string{"cp1": "10.94.0.1", "cp2": "10.94.0.2", "cp3": "10.94.0.3"}}
	c.unshare, c.pid = cmd.Process, strconv.Itoa(cmd.Process.Pid)
	return c
}

// awaitReady waits until a new cluster is healthy.
func (c *controlPlane) awaitReady(t *testing.T) {
	t.Helper()
	if c.writes > 0 {
		return
	}
	c.Await(t, "the kubelets", waitTimeout, func() error {
		if !strings.Contains(c.Output(), "the kubelets have started") {
			return errors.New("not started")
		}
		return nil
	})
	// The API server calls the kubelets as a member of this group. A request that timed out may have created the binding.
	c.await(t, workstation, "kubectl --request-timeout=5s create clusterrolebinding admins "+
		"--clusterrole cluster-admin --group kubeadm:cluster-admins || kubectl --request-timeout=5s get clusterrolebinding admins")
	c.checkHealthy(t)
}

// abandon saves the logs and the collected files of a failed drill, and stops the cluster.
func (c *controlPlane) abandon(t *testing.T) {
	t.Helper()
	dir, err := filepath.Abs(filepath.Join("../../..", "bin", "integration", t.Name()))
	Must(t, errors.Join(err, os.RemoveAll(dir), os.MkdirAll(dir, 0o755)))
	c.exec(t, workstation, "cp -r --parents cp?/var/log collected* '"+dir+"'")
	t.Logf("the logs are in %s", dir)
	_ = c.unshare.Kill() // it may have exited
}

// command returns a bash script that runs on a node or on the workstation, with the kubeconfig of cp1.
func (c *controlPlane) command(place, script string) *exec.Cmd {
	args := []string{"--target", c.pid, "--net", "--mount", "--pid=/proc/" + c.pid + "/ns/pid_for_children", "env", "--chdir=/mnt"}
	if place != workstation {
		args = append(args, "on", place)
	}
	cmd := exec.Command("nsenter", append(args, "timeout", fmt.Sprint(waitTimeout.Seconds()), "bash", "-c", script)...)
	cmd.Env = []string{"PATH=/mnt/bin:" + c.path + ":/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/mnt",
		"KUBECONFIG=/mnt/cp1/etc/kubernetes/super-admin.conf"}
	return cmd
}

func (c *controlPlane) exec(t *testing.T, place, script string) Result {
	t.Helper()
	return Exec(t, c.command(place, script))
}

func (c *controlPlane) run(t *testing.T, place, script string) string {
	t.Helper()
	return Run(t, c.command(place, "set -e\n"+script))
}

// await repeats a script until it succeeds.
func (c *controlPlane) await(t *testing.T, place, script string) {
	t.Helper()
	c.Await(t, script, waitTimeout, func() error {
		if r := c.exec(t, place, script); r.Code != 0 {
			time.Sleep(time.Second) // kubectl and crictl are expensive to start
			return fmt.Errorf("exit code %d: %s%s", r.Code, tail(r.Stdout), tail(r.Stderr))
		}
		return nil
	})
}

// awaitLog waits until the log of a node's etcd has n lines that match a pattern.
func (c *controlPlane) awaitLog(t *testing.T, node string, n int, pattern string) {
	t.Helper()
	c.await(t, node, fmt.Sprintf(`[ "$(cat $(ls -t /var/log/pods/*_etcd-*/etcd/*.log | head -n 1) | grep -cE '%s')" -ge %d ]`, pattern, n))
}

// kill kills the processes of a container, as a crash would.
func (c *controlPlane) kill(t *testing.T, node, container string) {
	t.Helper()
	c.run(t, node, `for id in $(crictl ps --name '^`+container+`$' -q); do ctr -n k8s.io task kill -s KILL "$id"; done`)
}

// write creates ConfigMaps through the API server, and counts them once it has acknowledged them.
func (c *controlPlane) write(t *testing.T) {
	t.Helper()
	const batch = 20
	var objects strings.Builder
	for i := range batch {
		fmt.Fprintf(&objects, `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"write-%d"}}`+"\n", c.writes+i)
	}
	c.await(t, workstation, "kubectl --request-timeout=20s apply --server-side --validate=false -f - <<END\n"+objects.String()+"END")
	c.writes += batch
}

// checkHealthy checks that the remaining nodes are the voters, that writes succeed, and that each member has every acknowledged write.
func (c *controlPlane) checkHealthy(t *testing.T) {
	t.Helper()
	c.write(t)
	for _, node := range c.nodes {
		c.await(t, node, etcdctl+"endpoint health")
		keys := c.run(t, node, etcdctl+"--command-timeout=1m get --prefix --keys-only /registry/configmaps/default/write-")
		if n := len(strings.Fields(keys)); n != c.writes {
			t.Fatalf("%s has %d of %d acknowledged writes", node, n, c.writes)
		}
	}
	members := c.run(t, "cp1", etcdctl+"member list")
	voters := regexp.MustCompile(`, started, .*, false\n`).FindAllString(members, -1)
	if strings.Count(members, "\n") != len(c.nodes) || len(voters) != len(c.nodes) {
		t.Fatalf("the voters are not %v:\n%s", c.nodes, members)
	}
	for _, node := range c.nodes {
		// The kubelet reports a static pod's phase some seconds after exec works, and port-forward needs that phase.
		const kubectl = "kubectl --request-timeout=10s -n kube-system "
		c.await(t, workstation, kubectl+"exec etcd-"+node+" -- etcdctl version && "+
			kubectl+"get pod etcd-"+node+" -o jsonpath={.status.phase} | grep -x Running")
	}
}
