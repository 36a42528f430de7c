package parser

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

// The system is detected from the dialect, the envelope and names in the lines, or else from the other inputs.
func TestSystems(t *testing.T) {
	const campaign = "3c1f7a90b2d4e856 is starting a new election at term 7"
	for _, c := range []struct {
		name, line string
		want       model.System
	}{
		{"etcd", `{"level":"info","ts":"2025-03-01T10:00:00.5Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"` + campaign + `"}`, model.Etcd},
		{"etcd under kubeadm", `{"level":"info","ts":"2025-03-01T10:00:00.5Z","caller":"embed/etcd.go:121","msg":"starting etcd server","trusted-ca":"/etc/kubernetes/pki/etcd/ca.crt"}
{"level":"info","ts":"2025-03-01T10:00:01.5Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"` + campaign + `"}`, model.Kubeadm},
		{"k3s", `Mar 01 10:00:00 srv-a k3s[812]: {"level":"info","ts":"2025-03-01T10:00:00.5Z","logger":"raft","caller":"etcdserver/zap_raft.go:77","msg":"` + campaign + `"}`, model.K3s},
		{"Swarm", `time="2025-03-01T10:00:00.5Z" level=info msg="` + campaign + `" module=raft node.id=9xk2m4v7c1b8n3q5w6e0r2t4y`, model.Swarm},
		{"Placement Driver", `[2025/03/01 10:00:00.500 +00:00] [INFO] [raft.go:929] ["` + campaign + `"]`, model.PD},
		{"a program on etcd's library", "2025/03/01 10:00:00 INFO: " + campaign, model.EtcdRaft},
		{"Consul", "2025-03-01T10:00:00.500Z [WARN]  agent.server.raft: heartbeat timeout reached, starting election: last-leader=10.1.0.2:8300", model.Consul},
		{"Nomad", "2025-03-01T10:00:00.500Z [WARN]  nomad.raft: heartbeat timeout reached, starting election: last-leader=10.1.0.2:4647", model.Nomad},
		{"Vault", "2025-03-01T10:00:00.500Z [WARN]  storage.raft: heartbeat timeout reached, starting election: last-leader=10.1.0.2:8201", model.Vault},
		{"a program on hashicorp/raft that uses Consul's port", `{"level":"warning","msg":"heartbeat timeout reached, starting election","last-leader":"10.1.0.2:8300","time":"2025-03-01T10:00:00Z"}`, model.HashicorpRaft},
		{"NATS", "[7] 2025/03/01 10:00:00.500000 [WRN] JetStream cluster stream 'APP > JOBS' has NO quorum, stalled.", model.NATS},
		{"nothing that tells", "Mar 01 10:00:00 host-a cron[99]: session opened", model.UnknownSystem},
	} {
		t.Run(c.name, func(t *testing.T) {
			file := filepath.Join(t.TempDir(), "a.log")
			if err := os.WriteFile(file, []byte(c.line+"\n"), 0o644); err != nil {
				t.Fatal(err)
			}
			r, err := Read(context.Background(), []string{file}, Options{Open: func(string, int) func(*model.Event) { return func(*model.Event) {} }})
			if err != nil {
				t.Fatal(err)
			}
			defer r.Close()
			if got := r.SystemOf(file); got != c.want {
				t.Errorf("SystemOf answers %q, not %q", got, c.want)
			}
			if got := r.System(); got != c.want {
				t.Errorf("System answers %q, not %q", got, c.want)
			}
		})
	}
}
