package collect_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/command/collect"
	"github.com/raftdiag/raftdiag/model"
)

// formatPod returns the JSON of a pod that is given as NAMESPACE NAME LABELS CONTAINER [MOUNT [OWNER]].
func formatPod(line string) string {
	f := append(strings.Fields(line), "/data", "StatefulSet")
	labels := `"` + strings.NewReplacer("=", `":"`, ",", `","`).Replace(f[2]) + `"`
	return fmt.Sprintf(`{"metadata":{"namespace":%q,"name":%q,"labels":{%s},"ownerReferences":[{"kind":%q}]},"spec":{"containers":[{"name":%q,"volumeMounts":[{"mountPath":%q}]}]}}`,
		f[0], f[1], labels, f[5], f[3], f[4])
}

func TestFindClusters(t *testing.T) {
	const name, instance = "app.kubernetes.io/name=", ",app.kubernetes.io/instance="
	for _, c := range []struct {
		about    string
		pods     []string
		system   model.System
		selector string
		want     string
	}{
		{about: "kubeadm", pods: []string{"kube-system a component=etcd etcd /etc/kubernetes/pki/etcd", "kube-system b component=kube-apiserver api"}, want: "kubeadm kube-system [a];"},
		{about: "RKE2 has the same labels", pods: []string{"kube-system a component=etcd etcd /var/lib/rancher/rke2/server/tls/etcd/server-ca.crt"}, want: "rke2 kube-system [a];"},
		{about: "certificates elsewhere", pods: []string{"kube-system a component=etcd etcd"}, want: "kubeadm kube-system [a];"},
		{about: "installations are kept apart", pods: []string{"x a " + name + "etcd" + instance + "one e", "x b " + name + "etcd" + instance + "two e", "x c " + name + "etcd" + instance + "one e", "y a " + name + "etcd" + instance + "one e"},
			want: "etcd x [a c];etcd x [b];etcd y [a];"},
		{about: "a job and a toolbox are no servers", pods: []string{"x a " + name + "etcd e /data Job", "x b " + name + "nats nats-box"}},
		{about: "all labels must fit", pods: []string{"x a app=consul,component=client consul", "x b app=consul,component=server consul"}, want: "consul x [b];"},
		{about: "Redis is left alone", pods: []string{"x a " + name + "redis redis"}},
		{about: "unless it is named", pods: []string{"x a " + name + "redis redis", "x b " + name + "etcd e"}, system: "redisraft", want: "redisraft x [a];"},
		{about: "labels and a container of the user's", pods: []string{"x a app=mine main"}, system: model.Consul, selector: "app=mine", want: "consul x [a]main;"},
	} {
		var items []string
		for _, line := range c.pods {
			items = append(items, formatPod(line))
		}
		pods, err := collect.ReadPods(strings.NewReader(`{"items":[` + strings.Join(items, ",") + `]}`))
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, found := range collect.FindClusters(pods, c.system, collect.Options{Selector: c.selector}) {
			got += fmt.Sprintf("%s %s %v%s;", found.System, found.Namespace, found.Nodes, found.Container)
		}
		if got != c.want {
			t.Errorf("%s: got %s, want %s", c.about, got, c.want)
		}
	}
}
