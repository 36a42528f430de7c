package contract_test

import (
	"fmt"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestSnapshotMayBeDeclinedOnce(t *testing.T) {
	const (
		leads    = `hashicorp; 1 new conf=[[1],[],[]]; 1 start conf=[[1],[],[]]; 1 term term=2; 1 role role="Leader"; 1 commit index=2;`
		declines = `1 return method="FSM.Snapshot" error="not~now"; 1 commit index=3;`
	)

	expectReport(t, leads+declines, "!IMPAIRED")
	expectReport(t, leads+declines+declines+"1 commit index=4", "IMPAIRED", "not now")
}

// Neither keeps a write from committing.
func TestWaitsBesideWritesAreNoFault(t *testing.T) {
	const (
		leads  = `hashicorp; 1 new conf=[[1],[],[]]; 1 start conf=[[1],[],[]]; 1 term term=2; 1 role role="Leader"; 1 commit index=2;`
		writes = `wait; wait; 1 enter method="LogStore.StoreLogs" entries=[[3,2,0,7,0]]; 1 return method="LogStore.StoreLogs"
			1 commit index=3; 1 enter method="FSM.Apply" committed_entries=[[3,2,0,7,0]]; 1 return method="FSM.Apply";`
	)

	for rule, script := range map[string]string{
		"callback-blocked": `1 enter method="FSMSnapshot.Persist"; 1 overdue method="FSMSnapshot.Persist" waited_ms=2000;` + writes,
		"not-bootstrapped": `2 new conf=[[],[],[]]; 2 start conf=[[],[],[]];` + writes + `2 leaderless`,
	} {
		a := judge(t, model.TestFailed, save(t, expand(leads+script))).Answer
		if a.State != model.Open || len(a.Deviations) == 0 || a.Deviations[0].Rule != rule {
			t.Errorf("%s: %s: %s %+v", rule, a.State, a.Headline, a.Deviations)
		}
	}
}

func TestShardsOfOneProcessAreNoCause(t *testing.T) {
	const alone = `%[1]d new pid=%[2]d conf=[[],[],[]]; %[1]d start; %[1]d bootstrap conf=[[%[1]d],[],[]]; %[1]d bootstrapped
		%[1]d configuration conf=[[%[1]d],[],[]] servers=[<"id":%[1]d>]; %[1]d term term=2; %[1]d role role="Leader";`

	for pid, isSuspect := range map[int]bool{1: false, 2: true} {
		script := "hashicorp;" + fmt.Sprintf(alone, 1, 1) + fmt.Sprintf(alone, 2, pid) + "1 commit index=2; 2 commit index=2"

		found := judge(t, model.TestFailed, save(t, expand(script))).Answer.Deviations
		if len(found) != 1 || found[0].Rule != "bootstrap-conflict" || found[0].IsSuspect != isSuspect {
			t.Errorf("node 2 in process %d: %+v", pid, found)
		}
	}
}
