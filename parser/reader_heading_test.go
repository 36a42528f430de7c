package parser

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/parser/internal/item"
)

func TestHeadings(t *testing.T) {
	for line, want := range map[string]string{
		"root@node1:~# cat /var/log/srv.log":                        "node1",
		"[ops@db-2 log]$ sudo journalctl -u etcd -n 50":             "db-2",
		"me@laptop ~ % kubectl -n db logs -c etcd etcd-1 | tail -5": "etcd-1",
		"$ docker logs --tail 20 consul2 2>&1":                      "consul2",
		"root@h3:~# docker logs etcd":                               "h3",
		"me@laptop:~$ ssh -i key root@m3 cat /var/log/etcd.log":     "m3",
		"me@laptop:~$ tail -n 100 node2.log.1":                      "node2.log",
		"$ kubectl logs -l app=etcd":                                "",
		"# the leader is down":                                      "",
		"rabbit@node1: lost 5% of its peers":                        "",
		"==== START logs for container etcd of pod db/etcd-0 ====":  "db/etcd-0/etcd",
	} {
		var it item.Item
		newReader().readHeading([]byte(line), &it)
		if it.Event.Writer != want {
			t.Errorf("%s: %q, want %q", line, it.Event.Writer, want)
		}
	}
}

func TestPiecesInOrder(t *testing.T) {
	const pod = "pods/db_etcd-0_0123abcd0123abcd/etcd/"
	for _, want := range [][]string{
		{"raft.log.2025-03-04.2", "raft.log.2025-03-04.10", "raft.log.2025-03-05.0", "raft.log"},
		{pod + "9.log", pod + "10.log.20250304-100000.gz", pod + "10.log.20250304-110000", pod + "10.log"},
		{"a.log.2.xz", "a.log.1", "a.log"},
	} {
		given := slices.Clone(want)
		slices.Reverse(given)
		if got := Pieces(given); len(got) != 1 || !slices.Equal(got[0], want) {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
