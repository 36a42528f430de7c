package contract_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
)

// elected is a script in which node 1 leads three voters.
const elected = `1 new conf=[[1,2,3],[],[]]; 2 new conf=[[1,2,3],[],[]]; 3 new conf=[[1,2,3],[],[]]
	1 tick Role="Leader" Term=1 Lead=1; 2 tick Term=1 Lead=1; 3 tick Term=1 Lead=1;`

// steps are the parts of scripts that several cases share. After RUNNING, all nodes have applied entry 1.
var steps = strings.NewReplacer(
	"RUNNING_WITHOUT_3", elected+commitScript(1, "2"),
	"RUNNING", elected+commitScript(1, "2", "3"),
	"WRITE_ON_ALL", commitScript(2, "2", "3"),
	"WRITE_WITHOUT_3", commitScript(2, "2"),
	"BEAT_WITHOUT_3", `wait; 1 tick; 2 tick; 3 tick; 1 ready number=29 messages=[MsgHeartbeat(1,2,1,0),MsgHeartbeat(1,3,1,0)]
		1 advance number=29; 2 step message=MsgHeartbeat(1,2,1,0); 2 ready number=29 messages=[MsgHeartbeatResp(2,1,1,0)]
		2 advance number=29; 1 step message=MsgHeartbeatResp(2,1,1,0)`,
	"TICKS", "1 tick; 2 tick; 3 tick",
)

// commitScript has leader 1 commit entry i with some followers. Its Readys are numbered from 10*i.
func commitScript(i int, followers ...string) string {
	entry := fmt.Sprintf("[[%d,1,0,%d,0]]", i, 100+i)
	handle := func(node string, number int, fields string) string {
		return fmt.Sprintf("%[1]s ready number=%[2]d %[3]s; %[1]s advance number=%[2]d;", node, 10*i+number, fields)
	}

	script := fmt.Sprintf("1 propose Last=%d;", i) + handle("1", 0, "entries="+entry)
	for k, f := range followers {
		request, response := fmt.Sprintf("MsgApp(1,%s,1,%d)", f, i-1), fmt.Sprintf("MsgAppResp(%s,1,1,%d)", f, i)
		script += handle("1", 1+k, "messages=["+request+"]") + fmt.Sprintf("%s step message=%s Last=%d;", f, request, i)
		script += handle(f, 0, "entries="+entry+" messages=["+response+"]") + "1 step message=" + response + ";"
	}
	for _, node := range append([]string{"1"}, followers...) {
		script += handle(node, 5, fmt.Sprintf("committed_entries=%s Commit=%d Applied=%[2]d", entry, i))
	}
	return script
}

// TestOrder prints the answer for a failed test, with the standing of each deviation and what was pending.
// The argument panic gives the message of the test's panic, and no-test makes it a run of servers.
func TestOrder(t *testing.T) {
	datadriven.RunTest(t, "testdata/order", func(t *testing.T, d *datadriven.TestData) string {
		run := model.TestRun{Outcome: model.TestFailed}
		if d.HasArg("no-test") {
			run.Outcome = model.NoTest
		}
		if d.HasArg("panic") {
			run.Failure = &model.TestFailure{IsPanic: true}
			d.ScanArgs(t, "panic", &run.Failure.Message)
		}

		r, err := diagnose.Read(t.Context(), []string{save(t, expand(steps.Replace(d.Input)))}, diagnose.Options{Test: run, Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		a := r.Answer
		if len(a.Withdrawn) > 0 {
			t.Errorf("%s: withdrawn: %+v", d.Pos, a.Withdrawn)
		}

		out := fmt.Sprintln(a.State)
		for _, x := range a.Deviations {
			out += fmt.Sprintf("%s: %s\n", describeStanding(x), x.Summary)
			for _, related := range x.Related {
				out += fmt.Sprintf("  %s %s\n", related.Label, related.Location.Function)
			}
		}
		for _, o := range a.Pending {
			out += fmt.Sprintf("pending %s: %s\n", o.Kind, o.Summary)
		}
		return out
	})
}

func describeStanding(d model.Deviation) string {
	switch {
	case d.Explains:
		return strings.TrimSpace(string(d.Certainty) + " cause")
	case d.IsSuspect:
		return "suspect"
	}
	return string(d.Level)
}
