package intake

import "testing"

func TestWriter(t *testing.T) {
	for path, want := range map[string]string{
		"/var/log/pods/kube-system_etcd-ctl-0_0f9c1a52-3f6c-4a56-9d52-21fd2d6d8a11/etcd/0.log":                        "etcd-ctl-0",
		"kube-system_etcd-ctl-1_3c1df0ac5e0a0c3ab6d5f1d2c8d8c5aa/etcd/12.log":                                         "etcd-ctl-1",
		"containers/etcd-ctl-2_kube-system_etcd-0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef.log": "etcd-ctl-2",
		"gather/namespaces/openshift-etcd/pods/etcd-ctl-0/etcd/etcd/logs/current.log":                                 "etcd-ctl-0",
		"dump/queues/nats-2/logs.txt":                             "nats-2",
		"nomad-debug/server/srv-a.global/monitor.log":             "srv-a.global",
		"debug/nodes/3/logs/cockroach.log":                        "n3",
		"sosreport-ctl7-0123-2025-03-04-abcdefg/var/log/messages": "ctl7",
		"node1.log": "", "logs/node1.log": "", "a/b/12.log": "", "current.log": "", "n2/raft.log": "",
	} {
		if got := Writer(path); got != want {
			t.Errorf("%s: %q, want %q", path, got, want)
		}
	}
}

func TestRun(t *testing.T) {
	const pod = "kube-system_etcd-ctl-0_0f9c1a52-3f6c-4a56-9d52-21fd2d6d8a11/etcd/"
	a, first, ok := Run(pod + "3.log")
	b, second, also := Run(pod + "12.log")
	if !ok || !also || a != b || first >= second {
		t.Errorf("%s %d, %s %d", a, first, b, second)
	}
	a, first, _ = Run("d/etcd-0/logs/previous.log")
	b, second, _ = Run("d/etcd-0/logs/current.log")
	if a != b || first >= second {
		t.Errorf("%s %d, %s %d", a, first, b, second)
	}
	if _, _, ok := Run("logs/12.log"); ok {
		t.Error("12.log is no run of a container")
	}
}
