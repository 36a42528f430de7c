package parser

import (
	"fmt"
	"testing"
)

// Two followers log the same lists at once, so only the spans can tell their lines apart.
func TestSpanNamesNode(t *testing.T) {
	for span, namesNode := range map[string]bool{
		"raft{node_id=%d}":                  true,
		`replica{group="g" raft_id=%d}`:     true,
		"node{id=%d}:send{node_id=9}":       true,
		"raft{id=%d}":                       false,
		"add_node{node_id=%d}":              false,
		"connect{port=70}:node{node_id=%d}": false,
	} {
		var log []string
		var wrote []uint64
		for _, text := range []string{
			"ready() HAS_READY for g-0: raft_state=Follower, term=1, commit=4, leader=1",
			"Committed entries for g-0: count=1, first_index=Some(4), last_index=Some(4)",
			"  Committed entry 0: index=4, term=1, type=EntryNormal, data_len=1",
			"Applied entry 4 to state machine for g-0",
		} {
			for _, node := range []uint64{2, 3} {
				log = append(log, fmt.Sprintf("2025-05-06T10:00:00.%06dZ  INFO "+span+": app::log: %s", len(log), node, text))
				wrote = append(wrote, node)
			}
		}
		right, wrong, open, why := attributed(t, log, wrote)
		if namesNode && right != len(log) || !namesNode && right+wrong > 0 {
			t.Errorf("%s: %d right, %d wrong, %d without a node\n%s", span, right, wrong, open, why)
		}
	}
}
