package analysis

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

func outputOf(text string) ownOutput {
	return readOwnOutput(Output{"output", io.NewSectionReader(strings.NewReader(text), 0, int64(len(text)))}, nil)
}

func TestOwnPanics(t *testing.T) {
	out := outputOf(`warning: unused variable: error
12 |     let error = 1;
thread 'writes' panicked at tests/cluster.rs:9:5:
timed out
thread '<unnamed>' panicked at src/node.rs:40:9:
bad key
error: test failed, to rerun pass --lib
`)
	q := Query{Test: model.TestRun{Failure: &model.TestFailure{Message: "cluster.rs:9: timed out"}}}
	panics := slices.DeleteFunc(out.panics, func(line model.Quote) bool { return q.hasShown(&model.Answer{}, line) })

	if len(out.errors) > 0 || len(panics) != 1 || panics[0].Line != 5 || !strings.HasSuffix(panics[0].Text, "node.rs:40:9: bad key") {
		t.Errorf("errors %+v, panics %+v", out.errors, panics)
	}
}

func TestOwnErrorsFromLastWriteToFailure(t *testing.T) {
	out := outputOf(`2025-05-06T10:00:00.100Z ERROR the peer has not started
cannot open the cache
` + strings.Repeat("applied\n", lastLines) + `2025-05-06T10:00:02.100Z INFO failed over to node 2
2025-05-06T10:00:02.200Z ERROR no address for peer 2
cannot answer the client
2025-05-06T10:00:09.100Z ERROR the listener is closed
`)
	at := func(second int) model.Stamp {
		return model.Stamp(time.Date(2025, 5, 6, 10, 0, second, 0, time.UTC).UnixNano())
	}

	for _, c := range []struct {
		name string
		span failureSpan
		want []int64
	}{
		{"after a write", failureSpan{at(1), at(9)}, []int64{24, 25}},
		{"without a write", failureSpan{model.NoStamp, at(9)}, []int64{1, 2, 24, 25}},
	} {
		var got []int64
		for _, q := range out.listErrorsIn(c.span, nil) {
			got = append(got, q.Line)
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got the lines %v, want %v", c.name, got, c.want)
		}
	}
}

// The trace shows that votes do not arrive, and the log says why.
func TestSendErrorExplainsLostMessages(t *testing.T) {
	var trace, log strings.Builder
	seq := 0
	call := func(node int, fields string) {
		seq++
		fmt.Fprintf(&trace, `{"time":"2025-05-06T10:00:%02d.5Z","node":"%d","kind":"call","seq":%[1]d,"call":{"pid":1,"instance":%[2]d,%s,`+
			`"state":["Candidate",%[1]d,0,0,0,0,0,0,0,0]}}`+"\n", seq, node, fields)
	}
	for node := 1; node <= 2; node++ {
		call(node, `"op":"new","library":"etcd-raft","election_tick":2,"first":1,"last":0,"conf":[[1,2],[],[]]`)
	}
	for i := 1; i <= 6; i++ {
		call(1, `"op":"tick"`)
		call(1, fmt.Sprintf(`"op":"ready","number":%d,"messages":[["MsgVote",1,2,%[1]d,0,0,0,0,false,0,0,[],null]]`, i))
		fmt.Fprintf(&log, "2025-05-06T10:00:%02d.6Z ERROR cannot send: no address for peer 2\n", seq)
		call(1, fmt.Sprintf(`"op":"advance","number":%d`, i))
		call(2, `"op":"tick"`)
	}

	dir := t.TempDir()
	for name, text := range map[string]string{"trace.log": trace.String(), "app.log": log.String()} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	r, err := Diagnose(t.Context(), Query{Inputs: []string{dir}, Test: model.TestRun{Outcome: model.TestFailed}})
	if err != nil {
		t.Fatal(err)
	}
	if a := r.Answer; a.Cause == nil || *a.Cause != "no-address" || filepath.Base(a.Proof[0].Source) != "app.log" {
		t.Errorf("%s %s", a.Headline, a.Because)
	}
}

func TestRefusedConnectionsOfStressAreStaged(t *testing.T) {
	kind := func(text string) *errorKind { return &errorKind{first: model.Quote{Text: text}} }
	refused, run := kind("dial tcp: connection refused"), &model.StressRun{}
	if !refused.isStaged(run) || refused.isStaged(nil) || kind("cannot open the store").isStaged(run) {
		t.Error("want only a refused connection under stress to count as staged")
	}
}

func TestTimeoutIsStagedOnlyBesideSilentNode(t *testing.T) {
	timeout := errorKind{first: model.Quote{Text: "failed to reach peer 1: i/o timeout"}}
	if !timeout.isStaged(&model.StressRun{Stopped: []string{"node1.log"}}) || timeout.isStaged(&model.StressRun{}) {
		t.Error("a timeout is staged if and only if a node is stopped")
	}
}
