package cluster

import (
	"testing"
	"time"

	"go.etcd.io/raft/v3"

	"github.com/raftdiag/raftdiag/internal/dev/sweep"
)

// With at=0s every fault is in effect before the first message, or waits for a first commit.
func TestEveryFaultFromBoot(t *testing.T) {
	for _, name := range needsRunningCluster {
		if _, ok := Lookup(name); !ok {
			t.Errorf("there is no fault %s", name)
		}
	}
	for i, info := range sweep.Every(8, Faults()) {
		conf := Config{Nodes: 3 + 2*(i%2), Groups: 1 + i%3, Duration: 3 * time.Second, Virtual: &Virtual{Seed: uint64(i)}}
		o, _ := virtually(t, conf, info.Name+":at=0s")
		if !info.CanBeginAtBoot() {
			if len(o.Faults) != 1 || o.Faults[0].Then[0].Commit < 2 {
				t.Errorf("%s does not wait for a commit\n%v", info.Name, o)
			}
			continue
		}
		if len(o.Faults) != 1 || !o.Faults[0].At.Equal(o.Start) || len(o.Messages) > 0 && !o.Messages[0].Made.After(o.Start) {
			t.Errorf("%s does not begin before the first message\n%v", info.Name, o)
		}
	}
}

// A fault of replication from boot leaves the first node in the lead, and no entry commits.
func TestNothingCommitsFromBoot(t *testing.T) {
	check := func(t *testing.T, fault string, o *Outcome) {
		t.Helper()
		if o.Replica(1, "orders-0").Role != raft.StateLeader {
			t.Errorf("%s: node 1 does not lead\n%v", fault, o)
		}
		for _, n := range o.Nodes {
			if n.Replicas[0].Commit > 1 { // the bootstrap snapshot has index 1
				t.Errorf("%s: an entry has committed\n%v", fault, o)
			}
		}
	}
	for _, fault := range []string{
		"dropped-before-send:at=0s", "drop-requests:at=0s", "drop-responses:at=0s", "undecodable:at=0s", "step-error:at=0s",
		"answer-not-sent:at=0s", "stale-answer:at=0s", "progress-uninitialised:at=0s", "messages-lost:from=leader,at=0s",
	} {
		for seed := range sweep.Size[uint64](1, 5) {
			o, _ := virtually(t, Config{Nodes: 3 + int(seed), PreVote: seed%2 == 0, Virtual: &Virtual{Seed: seed}}, fault)
			check(t, fault, o)
		}
	}
	t.Run("real clock", func(t *testing.T) {
		fault, err := ParseFault("drop-requests:at=0s")
		if err != nil {
			t.Fatal(err)
		}
		// No other node campaigns, however slow the machine is.
		conf := Config{Election: 10000, Duration: time.Minute, Faults: []Fault{fault}}
		o, err := run(t.Context(), conf, func(c *cluster, end func()) {
			defer end()
			c.await(c.ctx, func() bool { return c.leader("orders-0") != 0 })
			c.clock.Sleep(c.ctx, 6*c.o.Tick)
		})
		if err != nil {
			t.Fatal(err)
		}
		check(t, fault.String(), o)
	})
}
