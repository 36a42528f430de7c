package diagnose_test

import (
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/hypotheses"
)

// newOf returns a new value of a type that the caller cannot name.
func newOf[T any](*T) *T { return new(T) }

// TestCallsConsumer uses Logs.Calls as another module can: without importing its internal package, in which .ci/api sees
// no change. If this test stops compiling, so do programs written for 0.6 to 0.8.
func TestCallsConsumer(t *testing.T) {
	var recorded []raftdiag.Event
	options := diagnose.Options{Workers: 1, TapCall: func(e *raftdiag.Event) { recorded = append(recorded, *e) }}
	logs, err := diagnose.Open(t.Context(), []string{"../cmd/raftdiag/testdata/released/bc2cb757/no-advance.log.gz"}, options)
	if err != nil {
		t.Fatal(err)
	}
	defer logs.Close()

	var _ interface {
		Tap(func(*raftdiag.Event)) func(*raftdiag.Event)
		Emit()
		Finish() ([]string, error)
		Close() error
	} = hypotheses.Options{Calls: logs.Calls}.Calls

	// Join and Emit are the two steps of Finish.
	var finished, emitted int
	whole, stepwise := newOf(logs.Calls), newOf(logs.Calls)
	defer whole.Close()
	defer stepwise.Close()
	tapWhole := whole.Tap(func(*raftdiag.Event) { finished++ })
	tapStepwise := stepwise.Tap(func(*raftdiag.Event) { emitted++ })
	for _, e := range recorded {
		tapWhole(&e)
		tapStepwise(&e)
	}

	if _, err := whole.Finish(); err != nil {
		t.Fatal(err)
	}
	if err := stepwise.Join(func(pid, instance int, thread string) string { return thread }); err != nil {
		t.Fatal(err)
	}
	stepwise.Emit()
	if emitted == 0 || emitted != finished {
		t.Errorf("Emit passed on %d events, and Finish %d", emitted, finished)
	}

	cluster := logs.Calls.Clusters[0]
	var calls, withRecords int
	for call := range logs.Calls.Calls() {
		if call.Instance.Cluster == cluster && call.Op != "" && call.Pos.Line > 0 {
			calls++
		}
	}
	for call, record := range logs.Calls.CallsAndRecords() {
		if record == nil && call.Instance.Cluster == cluster {
			withRecords++
		}
	}
	if calls != cluster.Calls || withRecords != calls || cluster.Library != "etcd-raft" {
		t.Errorf("got %d and %d of the %d calls into %s", calls, withRecords, cluster.Calls, cluster.Library)
	}
}
