package lab_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/raftdiag/raftdiag/internal/dev/ordinary"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

// Each of these runs has one ordinary condition that takes a rule of its own.
func TestOrdinaryCases(t *testing.T) {
	sweep.OnlyFull(t)
	for _, c := range []struct {
		name, simulator string
		seed            uint64
		mayBeUndecided  bool
	}{
		{"a follower died under an earlier leader", "paper", 708617631, false},
		{"a new member of a log that counts from zero", "paper", 708617861, true},
		{"the only voter gets few writes, which time out", "paper", 708618053, false},
		{"the only voter gets rare writes", "paper", 708617879, false},
		{"the only voter has no peer yet, and logs no commit", "paper", 9701000, true},
		{"the leader stops during a burst", "paper", 708618238, false},
		{"the leader pauses during a burst", "paper", 708618449, false},
		{"the network becomes slow between two writes", "paper", 802248924, true},
		{"a round trip takes as long as the pause between writes", "paper", 911301073, true},
		{"two runs log no roles", "paper", 802248891, true},
		{"the nodes are shut down by different clocks", "etcd", 708617544, false},
		{"the nodes' logs follow each other in one file", "etcd", 708618121, false},
		{"the leader falls silent with a full window", "etcd", 9700735, false},
		{"the only voter logs no entries", "etcd", 708617636, true},
		{"the leader ignores one follower's responses", "etcd", 708617860, true},
		{"followers pause before their responses leave", "etcd", 708618189, false},
		{"the commit of entry 0, whose append is not logged", "paper", 39, true},
		{"a follower that pauses before its response", "paper", 158, true},
		{"a dead follower in sampled logs", "paper", 300, true},
		{"accepts without an index, and many appends in flight", "paper", 332, true},
		{"the same, and the later appends are lost", "paper", 375, true},
		{"a rejection among the appends in flight", "paper", 7700201, true},
		{"appends in flight to one follower, which the others commit", "paper", 7700851, true},
		{"followers that stop, and sampled heartbeats", "paper", 749, true},
		{"a burst of resends", "paper", 889, true},
		{"a member that was removed before the last incident", "paper", 911300354, true},
		{"rejections of later appends, and only receipts are logged", "paper", 911300383, true},
		{"followers that resume in the next term", "paper", 911300464, true},
		{"a dead follower that was paused before", "paper", 911300518, true},
		{"a dead follower, and sampled heartbeats", "paper", 911300546, true},
		{"an accept of the entry that is paired with a heartbeat", "paper", 911301028, true},
		{"an unanswered retry within a burst of rejections", "etcd", 264, true},
		{"no retry after a burst of rejections", "etcd", 513, true},
		{"followers that are killed during a burst", "etcd", 996, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			all := ordinary.Simulators()
			s := all[slices.IndexFunc(all, func(s ordinary.Simulator) bool { return s.Name == c.simulator })]
			run, err := s.Run(t.Context(), ordinary.Draw(c.seed))
			if err != nil {
				t.Fatal(err)
			}

			r := analyze(t, fmt.Sprint("ordinary-", s.Name, "-", c.seed), run.Files())
			if g := run.Truth.Grade(r); g.False != "" || !g.IsRight && !c.mayBeUndecided {
				t.Errorf("want %v, got %s: %s", run.Truth, r.Answer.State, r.Answer.Headline)
			}
		})
	}
}
