package watch

import (
	"net"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

func TestLatencyMetrics(t *testing.T) {
	l := &model.Latency{Median: 20 * time.Millisecond, P99: 420 * time.Millisecond, Slowdown: &model.Slowdown{},
		Nodes: []model.StepLatency{{Step: model.FollowerStep, Node: "2", Median: 1500 * time.Microsecond, P99: time.Second}}}
	s := newServer(&net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}, "127.0.0.1")
	s.Show(Update{diagnosis: &diagnosis{Report: &model.Report{Groups: []model.Group{{Group: "a", Latency: l}, {Group: "untimed"}}}}})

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
