package watch

import "testing"

func TestWrapped(t *testing.T) {
	c := Change{Opened, incident{What: "Node etcd-1 cannot reach its peers at kube-system/etcd-2.",
		Do: "etcdctl endpoint status --cluster -w table"}}
	const want = `no time in the logs  UNKNOWN    begins:
  Node etcd-1 cannot reach its peers at
  kube-system/etcd-2.
  do: etcdctl endpoint status --cluster -w table`
	if got := c.Wrapped(40); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}
