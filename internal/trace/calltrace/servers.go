package calltrace

import (
	"fmt"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// joinRestartedServers joins a cluster of server processes to the one that it replaces: the same program with the same IDs,
// none of which has kept an entry. No message or entry connects the two, and each would look healthy alone.
// Within one process, that is a test that goes on to its next cluster.
func (s *census) joinRestartedServers() {
	latest := map[string]*Instance{} // an instance of the latest cluster with each key
	isSeen := map[*Cluster]bool{}
	for _, n := range s.instances {
		if isSeen[n.Cluster] {
			continue
		}
		isSeen[n.Cluster] = true

		key, ok := n.Cluster.describeServers(n.Program)
		if !ok {
			continue
		}
		if old := latest[key]; old != nil && n.Cluster.startsEmptyAfter(old.Cluster) {
			joinNearest(n, []*Instance{old})
			n.Cluster.IsRestartedEmpty = true
		}
		latest[key] = n
	}
}

// describeServers returns a key that is equal for clusters of the same program, test and IDs. It reports false unless there
// are several nodes, each with a process of its own.
func (c *Cluster) describeServers(program string) (key string, ok bool) {
	ids := map[model.NodeID]bool{}
	for _, n := range c.Instances {
		if n.process.hasManyIDs || n.Creation == nil {
			return "", false
		}
		ids[n.ID] = true
	}

	return fmt.Sprintf("%q %q %v", program, c.Test, slices.Sorted(maps.Keys(ids))), len(ids) > 1
}

// startsEmptyAfter reports whether each node of c starts after its namesake in old has ended, in a new process, and with less
// than the log that it had written.
func (c *Cluster) startsEmptyAfter(old *Cluster) bool {
	hasLostEntries := false
	for _, n := range c.Instances {
		// Servers that restart again and again add up in old. The earlier ones have been compared with the later.
		namesakes := old.namesakes(n.ID)
		for _, o := range namesakes[max(len(namesakes)-mostCandidates, 0):] {
			if o.process == n.process || !o.precedes(n) {
				return false
			}
			hasLostEntries = hasLostEntries || n.Last < o.lastWritten
		}
	}
	return hasLostEntries
}

// joinLoneServers joins concurrent processes of one program that each run a node of hashicorp/raft without any peer.
// They were probably meant to form a cluster, and each would look healthy alone.
func (s *census) joinLoneServers() {
	hasPeers := map[*Cluster]bool{}
	for _, n := range s.instances {
		if len(n.peers) > 1 || n.ID != n.Cluster.Instances[0].ID {
			hasPeers[n.Cluster] = true
		}
	}
	lone := filter(s.instances, func(n *Instance) bool { return n.IsHashicorp() && !n.process.hasManyIDs && !hasPeers[n.Cluster] })

	running := map[string][]*Instance{} // by program
	for _, n := range lone {
		others := slices.DeleteFunc(running[n.Program], func(o *Instance) bool { return o.ended.isBefore(n.started) })

		i := slices.IndexFunc(others, func(o *Instance) bool { return o.ID != n.ID && o.Overlaps(n) })
		if i >= 0 {
			joinNearest(n, others[i:i+1])
		}

		if len(others) < mostCandidates {
			others = append(others, n)
		}
		running[n.Program] = others
	}
}

// joinByMembership joins a recorded server to the other members of its configuration, and to its own earlier process. Their files
// need not overlap: the ring of a dead server ends before those of its peers begin, and no message may relate their clocks.
func (s *census) joinByMembership(n *Instance) {
	if !n.process.isOfRing || n.process.hasManyIDs {
		return
	}

	for _, id := range n.Conf.Members() {
		joinNearest(n, filter(s.findCandidates(id, n), func(o *Instance) bool {
			if o.process == n.process || o.process.hasManyIDs || o.Program != n.Program || o.isOfOtherTest(n) {
				return false
			}
			if o.ID == n.ID {
				return o.precedes(n) && n.Last >= o.Commit
			}
			return o.peers[n.ID]
		}))
	}
}
