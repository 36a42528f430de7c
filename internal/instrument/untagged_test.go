package instrument

import (
	"fmt"
	"strings"
	"testing"
)

// expectFailover checks the trace of TestFailover in testdata/typed, which every form of that program must give.
func expectFailover(t *testing.T, tr trace) {
	t.Helper()
	tr.expectWellFormed(t)
	tr.expect(t, [][3]string{
		{"kind=role node=b", "role", "Candidate Leader"},
		{"kind=sent type=MsgApp", "to", "b c b c a c a c b c"},
		{"kind=send_failed", "to", "c a a a"},
		{"kind=received type=MsgApp node=c", "index", "0 2 1 1"},
		{"kind=sent type=MsgAppResp node=c", "reject", "false true false true"},
		{"kind=received type=MsgAppResp node=a", "from", "b c b b c"},
		{"kind=entry node=b", "index", "1 3"},
	}...)
}

func TestUntagged(t *testing.T) {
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
		{"kind=sent type=MsgAppResp node=c reject=true", "source", "return n.reject(req) // gap return n.reject(req) // stale"},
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
