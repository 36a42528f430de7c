package inpod_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer/inpod"
	"github.com/raftdiag/raftdiag/model"
)

func newTarget(system model.System) *inpod.Target {
	return &inpod.Target{System: system, Flags: []string{"--context", "my prod"}, Namespace: "ns", Container: "c", LogContainer: "c",
		Pods: []inpod.Pod{{Name: "p-0"}, {Name: "p-1", IsRunning: true}, {Name: "p-2", IsRunning: true}}}
}

// rewrite returns the rewritten title and commands of a procedure, one per line. K abbreviates kubectl and its flags.
func rewrite(target *inpod.Target, on string, commands ...string) string {
	a := &model.Answer{Nodes: []string{"m1"}, Steps: []model.AnswerStep{{Says: "Repair.", Heading: &model.Heading{Title: "Repair."}}}}
	for _, command := range commands {
		a.Steps = append(a.Steps, model.AnswerStep{Run: []string{command}, On: &on, IsPart: true})
	}
	r := &model.Report{Answer: a, Groups: []model.Group{{Answer: a, Nodes: []model.NodeState{
		{Node: "m0", Also: []string{"p-0.headless:8201"}}, {Node: "m1", Sources: []string{"dir/p-1/current.log"}}, {Node: "m9"}}}}}
	target.Rewrite(r)
	target.Rewrite(r)

	a = r.Answer
	text := a.Steps[0].Heading.Title
	for _, s := range a.Steps[1:] {
		text += "\n" + strings.Join(s.Run, "\n")
	}
	return strings.ReplaceAll(text, "kubectl --context 'my prod'", "K")
}

func TestRewrite(t *testing.T) {
	vault, etcd, static := newTarget(model.Vault), newTarget(model.Etcd), newTarget(model.Kubeadm)
	static.CACert = "/ca.crt"
	for i := range static.Pods {
		static.Pods[i].IsStatic = true
	}
	for _, c := range []struct {
		about    string
		target   *inpod.Target
		on       string
		commands []string
		want     string
	}{
		{"a command for each pod, with a terminal", vault, "m0 and m1", []string{"vault operator unseal"},
			"K -n ns exec -it p-0 -c c -- vault operator unseal\nK -n ns exec -it p-1 -c c -- vault operator unseal"},
		{"a member without a pod", vault, "m9", []string{"df -h"}, "K -n ns exec POD -c c -- df -h"},
		{"only running pods", vault, "every member", []string{"df -h"}, "K -n ns exec p-1 -c c -- df -h\nK -n ns exec p-2 -c c -- df -h"},
		{"any pod is a running one without a fault", etcd, "", []string{"sleep 5; etcdctl compact $(etcdctl endpoint status | awk 1)"},
			"sleep 5; K -n ns exec p-2 -c c -- etcdctl compact $(K -n ns exec p-2 -c c -- etcdctl endpoint status | awk 1)"},
		{"the member is not known", etcd, "the member with the newest data", []string{"df -h"}, "K -n ns exec POD -c c -- df -h"},
		{"logs, starts and HTTP", etcd, "m1",
			[]string{"journalctl -u etcd -n 50", "systemctl start --no-block etcd", "curl -s http://localhost:2379/metrics | grep x"},
			"K -n ns logs p-1 -c c --tail 50\nK -n ns describe pod p-1\nK get --raw /api/v1/namespaces/ns/pods/p-1:2379/proxy/metrics | grep x"},
		{"a static pod", static, "m1", []string{"alias etcdctl='crictl exec x etcdctl'", "etcdctl member list", "mv etcd.yaml ~/", "df -h"},
			"K -n ns exec p-1 -c c -- etcdctl --cacert /ca.crt member list\nmv etcd.yaml ~/\ndf -h"},
		{"the API server is stopped", static, "m1", []string{"mv kube-apiserver.yaml ~/", "etcdctl member list"},
			"mv kube-apiserver.yaml ~/\netcdctl member list"},
	} {
		if got := rewrite(c.target, c.on, c.commands...); got != "Repair.\n"+c.want {
			t.Errorf("%s:\n%s\nwant:\n%s", c.about, got, c.want)
		}
	}
	got := rewrite(etcd, "m1", "systemctl stop etcd && mv a b", "etcdctl member list")
	if strings.Count(got, "StatefulSet") != 1 || !strings.HasSuffix(got, "\nsystemctl stop etcd && mv a b\netcdctl member list") {
		t.Errorf("a procedure that moves data must stay whole, with one note:\n%s", got)
	}
}

func TestLoad(t *testing.T) {
	dir := t.TempDir()
	if got, err := inpod.Load(dir); got != nil || err != nil {
		t.Errorf("an ordinary directory gives %v, %v", got, err)
	}
	if err := newTarget(model.Vault).Save(dir); err != nil {
		t.Fatal(err)
	}
	if got, err := inpod.Load(dir); err != nil || len(got.Pods) != 3 {
		t.Fatalf("got %v, %v", got, err)
	}
	for _, text := range []string{`{`, `{"namespace":"ns"}`, `{"namespace":"ns","pods":[{"name":"-it"}]}`,
		`{"namespace":"ns","pods":[{"name":"a"}],"kubectl_flags":["delete","pods"]}`} {
		if err := os.WriteFile(filepath.Join(dir, ".pods.json"), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		if got, err := inpod.Load(dir); got != nil || err == nil {
			t.Errorf("%s is accepted", text)
		}
	}
}
