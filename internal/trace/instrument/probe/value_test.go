package probe

import (
	"bytes"
	"encoding/gob"
	"testing"
)

// A hash that differed between the leader's command and a follower's copy would report a safety violation.
func TestHashSurvivesGob(t *testing.T) {
	type command struct {
		Key, Value string
		Count      *int
		Shards     map[int][]string
		Done       chan bool
		local      int
	}
	seen := map[int64]bool{}
	for _, c := range []command{
		{Count: new(0), Shards: map[int][]string{}, Done: make(chan bool), local: 1},
		{Key: "a"}, {Value: "a"}, {Key: "ab"}, {Key: "ba"}, {Count: new(1)},
		{Shards: map[int][]string{1: {"a"}, 2: {}}}, {Shards: map[int][]string{2: {"a"}, 1: {}}},
	} {
		var wire bytes.Buffer
		var received command
		if gob.NewEncoder(&wire).Encode(c) != nil || gob.NewDecoder(&wire).Decode(&received) != nil {
			t.Fatalf("cannot transfer %+v", c)
		}
		if Hash(&c) != Hash(received) || seen[Hash(c)] {
			t.Errorf("%+v: the hash changes in transfer, or is that of another command", c)
		}
		seen[Hash(c)] = true
	}
}
