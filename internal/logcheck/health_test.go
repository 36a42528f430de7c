package logcheck

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func (r *run) diagnose(t *testing.T) *Result { return r.checkWith(t, &Collector{Diagnoses: true}) }

// failWrites has the clients of node 1 time out. each is called while one waits.
func (r *run) failWrites(each func()) *run {
	for range 8 {
		r.log(1, "proposing")
		each()
		r.log(1, "proposal failed", "error", "timeout")
	}
	return r
}

func TestFaultIsNoMistake(t *testing.T) {
	if got := healthyRun().diagnose(t); got.Run.describeFault() != "" {
		t.Errorf("a healthy run:\n%s", textOf(got))
	}

	garble := set("prev_log_term", 7)
	if got := healthyRun().change(receivedAppends, garble).diagnose(t); namesOf(got.Mistakes) != "ends-disagree" {
		t.Errorf("writes succeed:\n%s", textOf(got))
	}

	r := healthyRun()
	got := r.failWrites(func() { r.idle(10) }).change(receivedAppends, garble).diagnose(t)
	if len(got.Mistakes) > 0 || namesOf(got.Hints) != "ends-disagree" || !strings.Contains(textOf(got), "not a healthy run") {
		t.Errorf("writes fail:\n%s", textOf(got))
	}
}

func TestClusterThatNeverWorked(t *testing.T) {
	r, term := newRun(3, habits{}), 0
	r.failWrites(func() {
		term++
		r.now = r.now.Add(time.Second)
		r.send(1, 2, "RequestVote", term)
		r.send(2, 1, "RequestVoteReply", term, "granted", false)
	})

	got := r.drop(statement("role changed", "")).diagnose(t)
	if got.Missing == nil || got.Missing.Statement != "role changed" || len(got.Mistakes) > 0 {
		t.Errorf("want no statement of a later step:\n%s", textOf(got))
	}
}

func TestAdviceForLibraries(t *testing.T) {
	r := healthyRun().drop(progress.or(statement("proposal done", ""))).printedAs(func(l line) string {
		if starts(l) {
			return fmt.Sprintf(`{"time":%q,"node":"%d","kind":"boot","tracer":"hashicorptrace"}`, l.time.Format(time.RFC3339Nano), l.writer)
		}
		return slogJSON(l)
	})
	got := textOf(r.diagnose(t))
	if !strings.Contains(got, "hashicorptrace.ProposalDone") || !strings.Contains(got, "logging hashicorp-raft") {
		t.Errorf("want the adapter's call, and no progress:\n%s", got)
	}
}
