package messages

import (
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/raftdiag/raftdiag/model"
)

// The result for a line must not depend on the steps cached from earlier lines.
func TestSteps(t *testing.T) {
	keys := rapid.SampledFrom([]string{"from", "to", "term", "log_term", "index", "commit", "committed", "entries", "unstable_entries",
		"unstable", "applied", "last_index", "first_index", "leader", "matched", "next_idx", "pending_snapshot", "immediate_msgs",
		"persisted_msgs", "count", "total", "data_len", "type", "reject", "paused", "recent_active", "state", "raft_state",
		"soft_state", "hard_state", "peer", "x", "", "indexes", "(index", "-> index", "node_id", "topic", "partition", "old_role", "is_learner", "inflight", "data.len()"})
	vals := rapid.SampledFrom([]string{"0", "7", "18446744073709551615", "18446744073709551616", "123456789012345678901", "007", "1.5",
		"Some(3)", "Some(3", "Some()", "Some(x)", "Some(3)x", "None", "true", "false", "False", "MsgAppend", "MsgHeartbeat", "MsgNone", "M",
		"EntryNormal", "EntryConfChange", "Leader", "StateLeader", "Follower", "Probe", "StateReplicate", "Snapshot", "", "...", "nil", `"4"`, "5)", "6]", "7;", "ab c",
		"12345678", "123456789", "Some(HardState { term: 2, vote: 3, commit: 908 })", "Some(HardState { term: 2, vote: 3, commit: 908 }", "Some(HardState { term: 2 })"})
	kinds := model.Kinds()
	signs := rapid.SampledFrom([]string{", ", ", ", ", ", " ", ",", "", ": ", "(", ", un", ", =", ", a b="})
	p := newReader()
	rapid.Check(t, func(t *rapid.T) {
		var b []byte
		for range rapid.IntRange(1, 6).Draw(t, "fields") {
			b = append(b, signs.Draw(t, "sign")...)
			b = append(append(append(b, keys.Draw(t, "key")...), '='), vals.Draw(t, "value")...)
		}
		behind := rapid.SampledFrom([]string{"\n", "1", ", term=5", "false", ")"}).Draw(t, "behind")
		s := append(b, strings.Repeat(behind, rapid.IntRange(0, 40).Draw(t, "times"))...)[:len(b)]
		kind := rapid.SampledFrom(kinds).Draw(t, "kind").Kind
		got, want := model.Event{Kind: kind}, model.Event{Kind: kind}
		var x, y lineExtras
		ok := p.readFields(s, &got, &x)
		slow := newReader()
		slow.steps = maxSteps // disables the cache
		if slow.readFields(s, &want, &y) != ok || ok && (got != want || !reflect.DeepEqual(x, y)) {
			t.Fatalf("%q: %+v %+v; pair and field: %+v %+v", s, got, x, want, y)
		}
		if p.steps == maxSteps || p.stepRoots[kind&63].tries > maxTries {
			p = newReader()
		}
	})
}
