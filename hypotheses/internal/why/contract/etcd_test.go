package contract_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// expectReport checks the full report of a run outside a test. A text that starts with ! must be absent.
func expectReport(t *testing.T, script string, texts ...string) {
	t.Helper()
	var out strings.Builder
	if err := report.Text(&out, judge(t, model.NoTest, save(t, expand(script))), report.Options{}); err != nil {
		t.Fatal(err)
	}
	for _, text := range texts {
		if words, isAbsent := strings.CutPrefix(text, "!"); strings.Contains(strings.Join(strings.Fields(out.String()), " "), words) == isAbsent {
			t.Errorf("want %q in:\n%s", text, &out)
		}
	}
}

func TestLostMessagesDoNotAccuseTheNetwork(t *testing.T) {
	script := `etcd: 2 new; 1 campaign Role="Leader" Term=1 Lead=1; 1 ready messages=[MsgApp(1,2,1,0)]; 1 advance
		2 step message=MsgApp(1,2,1,0) Term=1 Lead=1;`
	for i := 1; i < 30; i++ {
		script += fmt.Sprintf(`wait; 1 propose Last=%d; 1 ready entries=[[%[1]d,1,0,5,0]] messages=[MsgHeartbeat(1,2,1,0),`+
			`["MsgApp",1,2,1,1,%d,0,0,false,0,0,[[%[1]d,1,0,5,0]],null]]; 1 advance; 1 tick; 2 tick; 2 step message=MsgHeartbeat(1,2,1,0);`, i, i-1)
	}
	expectReport(t, script, "between Ready and Step", "H1 or H3", "node 2 stepped 0",
		"!partition", "!packet-loss", "!ruled out H1")
}

func TestOKExcludesTheStateMachine(t *testing.T) {
	expectReport(t, `etcd: 1 new conf=[[1],[],[]]; 1 tick Role="Leader" Term=1 Lead=1; 1 propose Last=1
		1 ready number=1 entries=[[1,1,0,5,0]]; 1 advance number=1 Commit=1
		1 ready number=2 committed_entries=[[1,1,0,5,0]]; 1 advance number=2 Applied=1`, "answers clients is not traced", "!Writes commit")
}

func TestMissingTickIsLocatedInTheLoop(t *testing.T) {
	r := judge(t, model.TestFailed, save(t, expand(`etcd: 1 new conf=[[1],[],[]]
		1 ready number=1
		9x 1 apply_conf_change; 1 advance number=1; wait; 1 drop`)))
	if d := r.Answer.Deviations; len(d) == 0 || d[0].Rule != "never-ticked" || d[0].Location.Line != 2 {
		t.Errorf("%+v", d)
	}
}

// The leader appends every forwarded proposal. Then both nodes restart without their HardState, and so without voters.
func TestRestartWithoutHardStateIsDown(t *testing.T) {
	script := `etcd: 2 new; 1 campaign Role="Leader" Term=1 Vote=1 Lead=1 Last=1
		1 ready number=1 hard_state=[1,1,0] entries=[[1,1,0,5,0]]; 1 advance number=1;`
	for i := 2; i < 20; i++ {
		script += fmt.Sprintf(`2 ready number=%[1]d entries=[[%[1]d,1,0,5,0]] messages=[MsgProp(2,1,0,0)]; 2 advance number=%[1]d
			1 step message=MsgProp(2,1,0,0) Last=%[1]d Commit=%[1]d; 1 ready number=%[1]d entries=[[%[1]d,1,0,5,0]] messages=[MsgHeartbeat(1,2,1,0)]
			1 advance number=%[1]d Applied=%[1]d; 2 step message=MsgHeartbeat(1,2,1,0) Term=1 Lead=1 Last=%[1]d; wait;`, i)
	}
	script += `1 drop; 2 drop; 1b new conf=[[],[],[]] last=19 last_term=1 Last=19
		2b new conf=[[],[],[]] last=19 last_term=1 Last=19; 9x 1b tick; 9x 2b tick`
	expectReport(t, script, "DOWN", "Storage kept term 0", "!goes only from", "!1 Leader")
}

func TestAsyncAdviceNamesResponses(t *testing.T) {
	expectReport(t, `etcd: 1 new async=true; 2 new async=true
		2 ready number=1 entries=[[1,1,0,5,0]] persisted_messages=[MsgAppResp(2,1,1,1)] Term=1 Last=1
		1 step message=MsgAppResp(2,1,1,1); 2b new async=true Term=1
		1 ready number=1 messages=[MsgHeartbeat(1,2,1,0)]; 2b step message=MsgHeartbeat(1,2,1,0)`,
		"the Responses of a MsgStorageAppend only after", "!Ready.Messages")
}

// Node 3 responds to every heartbeat, and stays behind while the others commit.
func TestAwaitedSnapshotIsUndecided(t *testing.T) {
	const (
		snapshot = `["MsgSnap",1,3,1,0,0,0,0,false,0,0,[],[5,1,[[1,2,3],[],[]]]]`
		started  = `etcd: 1 new conf=[[1,2,3],[],[]] last=5 Last=5 Commit=5 Applied=5; 2 new conf=[[1,2,3],[],[]] last=5 Last=5 Commit=5 Applied=5
			3 new conf=[[1,2,3],[],[]]; 1 campaign Role="Leader" Term=1 Lead=1; 1 ready first=6 messages=[%s]; 1 advance;`
		round = `1 propose Last=%[1]d; 1 ready first=6 entries=[[%[1]d,1,0,5,0]] progress=[[2,%[2]d,%[1]d,"Replicate",false],[3,0,1,%[3]q,true]] ` +
			`messages=[["MsgApp",1,2,1,1,%[2]d,0,0,false,0,0,[[%[1]d,1,0,5,0]],null],MsgHeartbeat(1,3,1,0)]; 1 advance
			2 step message=["MsgApp",1,2,1,1,%[2]d,0,0,false,0,0,[[%[1]d,1,0,5,0]],null] Term=1 Lead=1 Last=%[1]d Commit=%[2]d Applied=%[2]d
			2 ready entries=[[%[1]d,1,0,5,0]] persisted_messages=[MsgAppResp(2,1,1,%[1]d)]; 2 advance
			3 step message=MsgHeartbeat(1,3,1,0) Term=1 Lead=1; 3 ready messages=[MsgHeartbeatResp(3,1,1,0)]; 3 advance
			1 step message=MsgAppResp(2,1,1,%[1]d) Commit=%[1]d Applied=%[1]d; 1 step message=MsgHeartbeatResp(3,1,1,0); wait; 1 tick; 2 tick; 3 tick;`
	)

	for _, c := range []struct{ state, lastMessage, says string }{
		{"Snapshot", snapshot, "still waits for snapshot 5 to arrive"},
		{"Probe", "MsgApp(1,3,1,0)", "still waits for Storage"},
	} {
		script := fmt.Sprintf(started, c.lastMessage)
		for i := 6; i < 40; i++ {
			script += fmt.Sprintf(round, i, i-1, c.state)
		}
		expectReport(t, script, "UNKNOWN", c.says, "!IMPAIRED", "!did not reach")
	}
}
