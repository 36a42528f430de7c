package contract_test

import (
	"testing"

	"github.com/raftdiag/raftdiag"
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
		a := judge(t, raftdiag.TestFailed, save(t, expand(leads+script))).Answer
		if a.State != raftdiag.Open || len(a.Deviations) == 0 || a.Deviations[0].Rule != rule {
			t.Errorf("%s: %s: %s %+v", rule, a.State, a.Headline, a.Deviations)
		}
	}
}
