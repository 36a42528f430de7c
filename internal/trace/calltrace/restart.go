package calltrace

import (
	"fmt"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag"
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

		key, ok := n.Cluster.describeServers()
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
func (c *Cluster) describeServers() (key string, ok bool) {
	ids := map[raftdiag.NodeID]bool{}
	for _, n := range c.Instances {
		if n.process.hasManyIDs || n.Creation == nil {
			return "", false
		}
		ids[n.ID] = true
	}

	first := c.Instances[0]
	return fmt.Sprintf("%q %q %v", first.Program, first.Test, slices.Sorted(maps.Keys(ids))), len(ids) > 1
}

// startsEmptyAfter reports whether each node of c starts after its namesake in old has ended, in a new process, and with less
// than the log that it had written.
func (c *Cluster) startsEmptyAfter(old *Cluster) bool {
	hasLostEntries := false
	for _, n := range c.Instances {
		for _, o := range old.Instances {
			if o.ID != n.ID {
				continue
			}
			if o.process == n.process || !o.precedes(n) {
				return false
			}
			hasLostEntries = hasLostEntries || n.Last < o.lastWritten()
		}
	}
	return hasLostEntries
}

func (n *Instance) lastWritten() (last raftdiag.Index) {
	for _, entries := range n.written {
		last = max(last, entries[1])
	}
	return last
}

// markFinished marks the clusters of one program and test that were last used before another was created.
func markFinished(siblings []*Cluster) {
	// A single node may be one that failed to join.
	var newest *Instance
	for _, c := range slices.Backward(siblings) {
		if len(c.Instances) > 1 {
			newest = c.Instances[0]
			break
		}
	}
	if newest == nil {
		return
	}

	for _, c := range siblings {
		c.IsFinished = !slices.ContainsFunc(c.Instances, func(n *Instance) bool { return !n.precedes(newest) })
	}
}
