package instrument

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/internal/trace/instrument/probe"
)

// expectFailover checks the trace of TestFailover in testdata/typed, which every form of that program must give.
func expectFailover(t *testing.T, tr trace) {
	t.Helper()
	tr.expectWellFormed(t)
	tr.expect(t, [][3]string{
		{"kind=role node=b", "role", "Candidate Leader"},
		{"kind=sent type=MsgApp", "to", "b c b c a c a c b"},
		{"kind=send_failed", "to", "c a a a"},
		{"kind=received type=MsgApp node=c", "index", "0 2 1"},
		{"kind=sent type=MsgAppResp node=c", "reject", "false true false"},
		{"kind=received type=MsgAppResp node=a", "from", "b c b b"},
		{"kind=entry node=b", "index", "1 3"},
	}...)
}

func TestEarlyChunksAreDropped(t *testing.T) {
	chunk := func(what int, isLast int64) *record {
		header := probe.Header{probe.HeaderType: probe.TypeSnapshot, lastChunkSlot: isLast}
		return &record{what: what, values: header[:]}
	}
	transfer := func(isLast int64, work ...*record) []*record {
		return slices.Concat([]*record{chunk(probe.Called, isLast), chunk(probe.Entered, isLast)}, work, []*record{{what: probe.Answered}})
	}
	install := &record{what: probe.Assigned}

	for _, c := range []struct {
		name    string
		records []*record
		kept    int // 0 if it is refused
	}{
		{"two chunks", slices.Concat(transfer(0), transfer(1, install)), 4},
		{"no chunk is marked", transfer(0, install), 4},
		{"an early chunk changes the state", slices.Concat(transfer(0, install), transfer(1)), 0},
	} {
		r := untaggedRun()
		r.records = c.records
		err := r.dropEarlyChunks()
		if (err != nil) != (c.kept == 0) || err == nil && len(r.records) != c.kept {
			t.Errorf("%s: got %d records and error %v, want %d", c.name, len(r.records), err, c.kept)
		}
	}
}

func untaggedRun() *run {
	return &run{overlay: &overlay{program: &rewriter{program: &program{isUntagged: true}}}}
}

func TestUntagged(t *testing.T) {
	sweep.OnlyFull(t)
	t.Parallel()
	out := runTraced(t, copyProgram(t, "typed"), "go", "test", "-trimpath", "./...")
	expectText(t, out.summary, "tracing typed.Node", "2 RPC calls")
	if strings.Contains(out.output, "FAIL") || strings.Contains(out.summary+out.warnings, "package wire") {
		t.Error("tracing made a test fail, or warned of a package without a node")
	}

	tr := out.traces["TestFailover"]
	expectFailover(t, tr)
	tr.expect(t, [][3]string{
		{"kind=boot node=a", "covers", "[term vote log commit propose role messages]"},
		{"kind=sent type=MsgVoteResp node=b", "source", "reply.VoteGranted = true"},
		{"kind=sent type=MsgAppResp reject=true", "source", "return n.reject(req) // gap return n.reject(req) // stale"},
		{"kind=sent type=MsgApp request=3", "func", "Replicate"},
	}...)
	expectText(t, fmt.Sprint(tr[0]["sites"].(map[string]any)["append"]), "func:appendLocked")
	if strings.Contains(fmt.Sprint(tr), "secret") {
		t.Error("the trace has a command")
	}

	out.traces["TestUnreliable"].expect(t,
		[3]string{"type=MsgApp to=b", "kind", "sent received send_failed"},
		[3]string{"type=MsgApp to=c", "kind", "sent received received"})
	out.traces["TestLostField"].expect(t, [3]string{"type=MsgApp to=c", "commit", "1 0"})
	out.traces["TestPanic"].expect(t, [3]string{"type=MsgApp", "kind", "sent received"}, [3]string{"type=MsgAppResp", "kind", ""})

	for test, reason := range map[string]string{
		"TestFakePeer":   "got a reply that no traced handler gave",
		"TestDirectCall": "got a request that no traced call sent",
		"TestSetState":   "currentTerm changed without a traced assignment",
		"TestRemove":     "changes the membership",
		"TestResume":     "a stopped node starts again",
	} {
		expectText(t, out.warnings, reason)
		if out.traces[test] != nil {
			t.Errorf("%s has a trace", test)
		}
	}
}
