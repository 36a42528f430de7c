package contract_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
)

func listRules(t *testing.T, trace string) (rules []string) {
	for _, g := range judge(t, model.TestFailed, save(t, trace)).Groups {
		for _, d := range g.Replay.Deviations {
			rules = append(rules, d.Rule)
		}
	}
	return rules
}

// Each script breaks its rule if NEW creates a node, and proves nothing if it is a checkpoint.
func TestCheckpointSkipsRules(t *testing.T) {
	for rule, script := range map[string]string{
		"never-ticked":  "1 NEW; 2 new; wait; wait; 1 propose",
		"voter-missing": "1 NEW; 1 tick",
		"storage-read":  "1 NEW last=9 Last=9 Commit=8 Applied=5; 1 ready number=1 committed_entries=[[9,1,0,7,0]]",
		"message-changed": "etcd: 2 new pid=2; 1 NEW Term=1 Last=9; 1 ready number=1 messages=[MsgApp(1,2,1,9)]; wait;" +
			"2 step message=MsgApp(1,2,1,4); wait; 1 tick",
	} {
		if got := listRules(t, expand(strings.ReplaceAll(script, "NEW", "new"))); !slices.Contains(got, rule) {
			t.Errorf("from the creation: got %v, want %s", got, rule)
		}
		if got := listRules(t, expand(strings.ReplaceAll(script, "NEW", "new checkpoint=true"))); slices.Contains(got, rule) {
			t.Errorf("from a checkpoint: got %s", rule)
		}
	}
}

// A mistake in the window in which a stall began counts for as long as nothing has committed.
func TestEarlierWindow(t *testing.T) {
	const onset = "1 ready number=1 entries=[[1,1,0,7,0]]; 1 advance number=1 stored_for=1 stored_log=[1,0,0]"

	for commit, want := range []bool{true, false} {
		// The first line of this script only takes the place of the header.
		newest := expand(fmt.Sprintf("wait; 1 new; 1 new checkpoint=true Commit=%d; 1 tick", commit))
		newest = strings.Replace(newest, `"instance":1,"op":"new"`, `"op":"segment","started":1700000000001000000`, 1)
		newest = strings.ReplaceAll(newest, `"seq":`, `"seq":10`)

		if got := listRules(t, expand(onset)+newest); slices.Contains(got, "entries-not-stored") != want {
			t.Errorf("with the commit index %d: got %v", commit, got)
		}
	}
}

// One response is missing, and then no append arrives that would have brought another.
func TestLostRetriesOutrankOneResponse(t *testing.T) {
	appendOf := func(i int) string {
		return fmt.Sprintf(`["MsgApp",1,2,1,1,%d,0,0,false,0,0,[[%d,1,0,7,0]],null]`, i-1, i)
	}

	script := `etcd: 2 new Term=1 Lead=1; 1 new Term=1; 1 tick Role="Leader" Lead=1;`
	for i := 1; i <= 14; i++ {
		script += fmt.Sprintf("1 propose Last=%[1]d; 1 ready number=%[1]d messages=[%[2]s,MsgHeartbeat(1,2,1,0)]; 1 advance number=%[1]d;",
			i, appendOf(i))
		if i == 1 {
			script += "2 step Last=1 message=" + appendOf(1) + "; 2 ready number=1 messages=[MsgAppResp(2,1,1,1)]; 2 advance number=1;"
		}
		script += "2 step message=MsgHeartbeat(1,2,1,0); wait;"
	}

	a := judge(t, model.NoTest, save(t, expand(script))).Answer
	if !slices.Equal(a.OpenPoints, []string{"no-broadcast", "no-delivery"}) {
		t.Errorf("got %s", a.Headline)
	}
}
