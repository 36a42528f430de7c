package contract_test

import (
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func TestRestartOfAllServers(t *testing.T) {
	trace := save(t, expand(`1 new pid=1; 2 new pid=2
		2 ready number=1 entries=[[1,1,0,5,0]] persisted_messages=[MsgAppResp(2,1,1,1)] Term=1 Last=1
		2 take number=1 part="persisted_messages"; 1 step message=MsgAppResp(2,1,1,1); 2 advance number=1
		1b new pid=3; 2b new pid=4; 1b tick`))

	// Without a failure, nothing shows that the data was meant to survive.
	for outcome, explains := range map[model.TestOutcome]bool{model.TestFailed: true, model.NoTest: false} {
		r := judge(t, outcome, trace)
		if len(r.Groups) != 1 {
			t.Fatalf("got %d groups, want 1", len(r.Groups))
		}

		found := r.Groups[0].Replay.Deviations
		i := slices.IndexFunc(found, func(d model.Deviation) bool { return d.Rule == "restart-lost" })
		if i < 0 || found[i].Explains != explains {
			t.Errorf("outcome %q: want restart-lost, explaining: %v; got %+v", outcome, explains, found)
		}
	}
}

func TestFinishedClusterIsNotBlamed(t *testing.T) {
	const cutOff = `1 new; 2 new
		1 ready number=1 messages=[MsgVote(1,2,1,0)] Role="Candidate" Term=1; 1 take number=1 part="messages"; 1 advance number=1; .
		1 ready number=2 messages=[MsgVote(1,2,2,0)] Term=2; 1 take number=2 part="messages"; 1 advance number=2; .
		1 ready number=3 messages=[MsgVote(1,2,3,0)] Term=3; 1 take number=3 part="messages"; 1 advance number=3; .
		1 ready number=4 messages=[MsgVote(1,2,4,0)] Term=4; 1 take number=4 part="messages"; 1 advance number=4; .
		1 ready number=5 messages=[MsgVote(1,2,5,0)] Term=5; 1 take number=5 part="messages"; 1 advance number=5
		2 tick; 1 drop; 2 drop
	`
	next := "1b new; 2b new;" + write("1b", "2b", 1, 6)

	for script, isBlamed := range map[string]bool{cutOff: true, cutOff + next: false} {
		a := judge(t, model.TestFailed, save(t, expand(script))).Answer
		if (a.State == model.Down) != isBlamed {
			t.Errorf("blamed: want %v; got %s: %s", isBlamed, a.State, a.Headline)
		}
	}
}
