package parser

import (
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/parser/internal/item"
)

func TestReasonCorrectsRule(t *testing.T) {
	etcd := func(level, msg, err string) string {
		return `{"level":"` + level + `","ts":"2025-04-08T06:00:00Z","caller":"etcdserver/server.go:7","msg":"` + msg + `","error":"` + err + `"}`
	}
	const nats = "[7] 2025/10/20 12:00:00.250000 "
	for _, c := range []struct{ name, line, want string }{
		{"noise with a routine error", etcd("warn", "failed to get version", "connection refused"), "noise"},
		{"noise on a full disk", etcd("warn", "failed to get version", "no space left on device"), "storage_broken disk_full"},
		{"noise without descriptors", etcd("warn", "failed to get version", "too many open files"), "unknown_error too_many_files"},
		{"noise, reason in the message", nats + "[ERR] Error marshaling ports file: out of memory", "unknown_error out_of_memory"},
		{"noise whose own words name a fault", nats + "[WRN] Received corrupt remote usage update", "noise"},
		{"fatal noise", etcd("fatal", "failed to get version", "context canceled"), "died"},
		{"a fatal EOF", etcd("fatal", "failed to purge wal file", "unexpected EOF"), "died closed"},
		{"corruption", etcd("fatal", "failed to repair WAL", "unexpected EOF"), "died corrupted"},
		{"a WAL that cannot be opened", etcd("fatal", "failed to repair WAL", "permission denied"), "died permission_denied"},
		{"an unreadable snapshot", etcd("warn", "failed to unmarshal snappb.Snapshot", "input/output error"), "storage_broken disk_broken"},
	} {
		var it item.Item
		if newReader().readLine([]byte(c.line), &it) != item.Raft || !strings.HasPrefix(it.Event.Symptom.String(), c.want) {
			t.Errorf("%s: got %v, want %s", c.name, it.Event.Symptom, c.want)
		}
	}
}
