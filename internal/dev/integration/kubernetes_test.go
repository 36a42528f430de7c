package integration

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"
)

// TestKubernetes stages outages on kubeadm nodes, runs kubectl raftdiag, and follows the steps that it prints. Each drill needs only
// a healthy cluster, so -run can select any of them. They mostly wait for the kubelets, so two clusters run side by side.
func TestKubernetes(t *testing.T) {
	path := installKubernetes(t)
	type drill struct {
		name string
		run  func(*testing.T, *controlPlane)
	}
	for name, drills := range map[string][]drill{
		"first": {{"healthy", testHealthy}, {"rights", testRights}, {"crash-loop", testCrashLoop}, {"quota", testQuota},
			{"stop-loop", testStopLoop}, {"new-addresses", testNewAddresses}},
		"second": {{"one-down", testOneDown}, {"no-quorum", testNoQuorum}, {"expired", testExpired},
			{"majority-lost", testMajorityLost}, {"only-member", testOnlyMember}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var c *controlPlane
			for _, d := range drills {
				cluster := t
				t.Run(d.name, func(t *testing.T) {
					if c == nil {
						c = startControlPlane(cluster, path)
					}
					defer func() {
						if t.Failed() {
							c.abandon(t)
							c = nil
						}
					}()
					c.awaitReady(t)
					d.run(t, c)
				})
			}
		})
	}
}

func expectCode(t *testing.T, r Result, code int, parts ...string) {
	t.Helper()
	if r.Code != code {
		t.Fatalf("exit code %d, want %d:\n%s%s", r.Code, code, r.Stdout, r.Stderr)
	}
	expectText(t, r.Stdout+r.Stderr, parts...)
}

// apiServerLog is a pattern for the log files of cp1's API server.
const apiServerLog = "/mnt/cp1/var/log/pods/*_kube-apiserver-*/kube-apiserver/*.log"

// diagnoseAPIServer diagnoses the API server's log alone, as kubectl logs prints it.
func (c *controlPlane) diagnoseAPIServer(t *testing.T) *kubeAnswer {
	t.Helper()
	c.run(t, workstation, "cat "+apiServerLog+" | cut -d ' ' -f 4- > api.log")
	return c.diagnose(t, "api.log")
}

func testHealthy(t *testing.T, c *controlPlane) {
	r, _ := c.runPlugin(t, "-A -n nowhere --full --request-timeout 1m")
	expectCode(t, r, 0, "listing pods\n", "querying status",
		"etcd under kubeadm in namespace kube-system: etcd-cp1, etcd-cp2, etcd-cp3\n", "OK ")
	if strings.Contains(r.Stdout, "More: ") || strings.Contains(r.Stderr, "Failed requests") {
		t.Errorf("this is not the full report, or a request failed:\n%s%s", r.Stdout, r.Stderr)
	}
	c.diagnoseAPIServer(t).expect(t, "fine|open", "") // on a busy machine, a request times out during its start
}

func testRights(t *testing.T, c *controlPlane) {
	c.run(t, workstation, `
		kubectl -n kube-system create role pods --verb get,list --resource pods
		kubectl -n kube-system create role logs --verb get --resource pods/log
		kubectl -n kube-system create rolebinding pods --role pods --user lister --user reader
		kubectl -n kube-system create rolebinding logs --role logs --group readers`)
	const slow = " --request-timeout 1m"
	r, _ := c.runPlugin(t, "--as reader --as-group readers -n kube-system"+slow)
	expectCode(t, r, 0, "OK ", `User "reader" cannot create resource "pods/exec"`, "evidence is missing: not allowed to create pods/exec")
	r, _ = c.runPlugin(t, "--as lister -n kube-system"+slow)
	expectCode(t, r, 65, "no log or status was collected", "get pods/log in namespace kube-system")
	r, _ = c.runPlugin(t, "--as lister -A"+slow)
	expectCode(t, r, 65, "not allowed to list pods")
}

// damageLog overwrites a key in a member's WAL and kills the member, which then fails at each start.
func (c *controlPlane) damageLog(t *testing.T, node string) {
	t.Helper()
	c.run(t, node, `wal=$(ls /var/lib/etcd/member/wal/*.wal | tail -n 1)
		printf damaged | dd of="$wal" bs=1 seek="$(grep -abo /registry/configmaps "$wal" | head -n 1 | cut -d: -f1)" conv=notrunc`)
	c.kill(t, node, "etcd")
	c.awaitLog(t, node, 1, `"level":"(fatal|panic)"`)
}

func testCrashLoop(t *testing.T, c *controlPlane) {
	c.damageLog(t, "cp3")
	c.await(t, workstation, "kubectl -n kube-system get pod etcd-cp3 | grep CrashLoopBackOff")
	c.write(t)
	d := c.diagnoseByPlugin(t)
	d.expect(t, "impaired", "log-corrupt")
	expectText(t, d.full, "kubectl -n kube-system exec etcd-cp", "/etc/kubernetes/manifests/etcd.yaml")
	c.follow(t, d, "[Rr]eplace the etcd member on cp3")
}

func testQuota(t *testing.T, c *controlPlane) {
	c.run(t, "cp1", `pki=/etc/kubernetes/pki/etcd
		id=$(`+etcdctl+`endpoint status -w fields | awk '/"MemberID"/ {print $3}')
		curl -fsS --cacert $pki/ca.crt --cert $pki/server.crt --key $pki/server.key https://127.0.0.1:2379/v3/maintenance/alarm \
			-d '{"action": "ACTIVATE", "alarm": "NOSPACE", "memberID": "'$id'"}'`)
	expectCode(t, c.exec(t, workstation, "kubectl create configmap refused"), 1, "database space exceeded")
	d := c.diagnoseByPlugin(t)
	d.expect(t, "down", "quota-exceeded")
	c.follow(t, d, "disarm the alarm")
}

// testStopLoop ends a pod's sandbox again and again, as a cgroup driver mismatch does, and then breaks its liveness probe.
func testStopLoop(t *testing.T, c *controlPlane) {
	const healthy = "curl -fsS http://127.0.0.1:2381/health"
	for attempt := range 3 {
		c.await(t, "cp2", healthy)
		c.run(t, "cp2", "sleep 4; ctr -n k8s.io task kill -s KILL $(crictl pods --name etcd --state ready -q)")
		c.await(t, "cp2", fmt.Sprintf("grep 'Name:etcd-cp2.*Attempt:%d' /var/log/containerd.log", attempt+1))
	}
	// The kubelet may delete an earlier run's log during the copy.
	c.await(t, "cp2", "mkdir -p /mnt/collected-sandbox && cp -r /var/log/{pods/*_etcd-*,kubelet.log,containerd.log} /mnt/collected-sandbox")
	d := c.diagnose(t, "collected-sandbox")
	d.expect(t, "down|impaired", "stop-loop") // the kubelet may have started the next run
	expectText(t, d.full, "sandbox", "SystemdCgroup")

	c.run(t, "cp2", `cp /etc/kubernetes/manifests/etcd.yaml etcd.yaml
		sed -e 's#/livez#/wrong#; s/failureThreshold: 8/failureThreshold: 2/' \
			-e 's/\(initialDelay\|period\)Seconds: 10/\1Seconds: 2/' etcd.yaml > new.yaml
		mv new.yaml /etc/kubernetes/manifests/etcd.yaml`)
	c.await(t, workstation, `kubectl -n kube-system get events -o jsonpath='{range .items[*]}{.count} {.message}{"\n"}{end}' |
		grep '^[3-9].*failed liveness'`)
	d = c.diagnoseByPlugin(t)
	d.expect(t, "impaired", "stop-loop")
	expectText(t, d.full, "liveness")
	c.run(t, "cp2", "mv etcd.yaml /etc/kubernetes/manifests/")
	c.checkHealthy(t)
}

// stop leaves nodes without etcd and without a kubelet to restart it.
func (c *controlPlane) stop(t *testing.T, nodes ...string) {
	t.Helper()
	for _, node := range nodes {
		c.run(t, node, "systemctl stop kubelet")
		c.kill(t, node, "etcd")
	}
}

func testOneDown(t *testing.T, c *controlPlane) {
	c.stop(t, "cp3")
	c.awaitLog(t, "cp1", 3, "connection refused.*|unhealthy status")
	c.write(t)
	d := c.diagnoseByPlugin(t)
	d.expect(t, "impaired", "node-down")
	c.follow(t, d, "kubelet restart etcd on cp3")
}

// awaitNoQuorum waits until cp1 has campaigned for a while.
func (c *controlPlane) awaitNoQuorum(t *testing.T) {
	t.Helper()
	c.await(t, "cp1", `[ "$(tail -qn 400 /var/log/pods/*_etcd-*/etcd/*.log | tac |
		sed '/elected leader/q' | grep -c 'starting a new election')" -ge 8 ]`)
}

func testNoQuorum(t *testing.T, c *controlPlane) {
	c.stop(t, "cp2", "cp3")
	c.awaitNoQuorum(t)
	began := time.Now()
	r, _ := c.runPlugin(t, "")
	t.Logf("the plugin gave up after %s:\n%s", time.Since(began).Round(100*time.Millisecond), r.Stderr)
	expectCode(t, r, 65, "etcd", "kubectl raftdiag collect kubeadm --by ssh")

	d := c.diagnoseAPIServer(t)
	d.expect(t, "down", "quorum-lost")
	expectText(t, d.full, "kube-apiserver", "crictl ps", "/etc/kubernetes/manifests")

	d = c.diagnoseBySSH(t)
	d.expect(t, "down", "dead-voters", "quorum-lost")
	c.follow(t, d, "Start etcd on cp2 and cp3")
}

// expire reissues a node's certificate with an expiry in the past.
func (c *controlPlane) expire(t *testing.T, node, name string) {
	t.Helper()
	dir := fmt.Sprintf("/proc/%s/root/mnt/%s/etc/kubernetes/pki/etcd/", c.pid, node)
	ca, err := tls.LoadX509KeyPair(dir+"ca.crt", dir+"ca.key")
	Must(t, err)
	pair, err := tls.LoadX509KeyPair(dir+name+".crt", dir+name+".key")
	Must(t, err)
	pair.Leaf.NotAfter = time.Now().Add(-time.Minute)
	signed, err := x509.CreateCertificate(rand.Reader, pair.Leaf, ca.Leaf, pair.Leaf.PublicKey, ca.PrivateKey)
	Must(t, err)
	Must(t, os.WriteFile(dir+name+".crt", pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: signed}), 0o644))
}

func testExpired(t *testing.T, c *controlPlane) {
	for _, node := range c.nodes {
		c.expire(t, node, "peer")
	}
	for _, node := range c.nodes {
		c.kill(t, node, "etcd")
	}
	for _, node := range c.nodes {
		c.awaitLog(t, node, 4, "unhealthy status.*expired")
	}
	d := c.diagnoseBySSH(t)
	d.expect(t, "down", "tls-failure")
	c.follow(t, d, "Renew the certificates")
}

// testMajorityLost loses cp2 and cp3 permanently, and recovers from cp1.
func testMajorityLost(t *testing.T, c *controlPlane) {
	c.stop(t, "cp2", "cp3")
	c.nodes = c.nodes[:1]
	c.awaitNoQuorum(t)
	d := c.diagnoseBySSH(t)
	d.expect(t, "down", "dead-voters", "quorum-lost")
	c.follow(t, d, "[Rr]estore a single-member cluster from cp1")
}

func testOnlyMember(t *testing.T, c *controlPlane) {
	if len(c.nodes) > 1 {
		testMajorityLost(t, c)
	}
	c.damageLog(t, "cp1")
	d := c.diagnoseBySSH(t)
	d.expect(t, "down", "log-corrupt")
	c.follow(t, d, "only etcd member|from the database file if")
}

// testNewAddresses gives each node another address, as a move to another network does.
func testNewAddresses(t *testing.T, c *controlPlane) {
	c.stop(t, c.nodes...)
	c.kill(t, "cp1", "kube-apiserver")
	for _, node := range c.nodes {
		c.addresses[node] += "0"
		c.run(t, node, "ip -4 address flush dev eth0; ip address add "+c.addresses[node]+"/24 dev eth0; ip route add default via 10.94.0.254\n"+
			"systemctl restart kubelet")
	}
	for _, node := range c.nodes {
		c.awaitLog(t, node, 1, "cannot assign requested address")
	}
	d := c.diagnoseBySSH(t)
	d.expect(t, "down", "address-changed", "wrong-peer-address")
	c.followSteps(t, d, "[Ii]ssue certificates and manifests")
	// The last step, which has no command: the other kubelets use cp1's API server.
	for _, node := range c.nodes[1:] {
		c.run(t, node, "sed -i 's/10.94.0.1:/"+c.addresses["cp1"]+":/' /etc/kubernetes/kubelet.conf; systemctl restart kubelet")
	}
	c.checkHealthy(t)
}
