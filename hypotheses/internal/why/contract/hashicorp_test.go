package contract_test

import "testing"

func TestSnapshotMayBeDeclinedOnce(t *testing.T) {
	const (
		leads    = `hashicorp; 1 new conf=[[1],[],[]]; 1 start conf=[[1],[],[]]; 1 term term=2; 1 role role="Leader"; 1 commit index=2;`
		declines = `1 return method="FSM.Snapshot" error="not~now"; 1 commit index=3;`
	)

	expectReport(t, leads+declines, "!IMPAIRED")
	expectReport(t, leads+declines+declines+"1 commit index=4", "IMPAIRED", "not now")
}
