package simlog

import "testing"

func TestTranslateToRust(t *testing.T) {
	for etcd, want := range map[string]string{
		"1a became pre-candidate at term 3": "became pre-candidate at term 3, raft_id: 26, term: 3",
		"a [logterm: 1, index: 10, vote: 0] cast MsgVote for b [logterm: 1, index: 11] at term 2": "[logterm: 1, index: 10, vote: 0] cast vote for 11 [logterm: 1, index: 11] at term 2, raft_id: 10",
		"1 switched to configuration voters=(1 2 3)":                                              "",
	} {
		if got := translateToRust(etcd); got != want {
			t.Errorf("%q becomes %q, want %q", etcd, got, want)
		}
	}
}
