package parser

import "testing"

// If the file name is the same on every node, a directory names the process.
func TestFolderName(t *testing.T) {
	for path, want := range map[string]string{
		"/var/log/pods/kube-system_etcd-alpha-0_5d0f/etcd/12.log": "etcd-alpha-0",
		"mg/ns/pods/etcd-alpha-1/etcd/etcd/logs/current.log":      "etcd-alpha-1",
		"mg/ns/pods/etcd-alpha-1/etcd/etcd/logs/previous.log.gz":  "etcd-alpha-1",
		"node2/messages": "node2",
		"logs/3.log":     "",
		"3.log":          "",
		"current.log":    "",
		"node2/raft.log": "",
		"node2.log":      "",
	} {
		if got := folderName(path); got != want {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
	}
}
