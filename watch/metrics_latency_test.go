package watch

import (
	"net"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag"
)

func TestLatencyMetrics(t *testing.T) {
	l := &raftdiag.Latency{Median: 20 * time.Millisecond, P99: 420 * time.Millisecond, Slowdown: &raftdiag.Slowdown{},
		Nodes: []raftdiag.StepLatency{{Step: raftdiag.FollowerStep, Node: "2", Median: 1500 * time.Microsecond, P99: time.Second}}}
	s := newServer(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}, "127.0.0.1")
	s.Show(Update{Look: &Look{Report: &raftdiag.Report{Groups: []raftdiag.Group{{Group: "a", Latency: l}, {Group: "untimed"}}}}})

	w := httptest.NewRecorder()
	s.writeMetrics(w)
	for _, want := range []string{
		`raftdiag_commit_latency_seconds{group="a",stat="median"} 0.02`,
		`raftdiag_commit_latency_seconds{group="a",stat="p99"} 0.42`,
		`raftdiag_write_step_seconds{group="a",step="follower",node="2",stat="median"} 0.0015`,
		`raftdiag_slowdown{group="a"} 1`,
	} {
		if text := w.Body.String(); !strings.Contains(text, want+"\n") || strings.Contains(text, "untimed") {
			t.Errorf("want %s, and no group without a latency, in:\n%s", want, text)
		}
	}
}
