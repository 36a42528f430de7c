package calltrace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A Cluster is the instances that form one Raft group.
type Cluster struct {
	Name                   string      // its group in reports; empty if the trace has no other
	Library, Program, Test string      // each may be empty
	Instances              []*Instance // in the order of their creation; during Join, by compareIDs
	Siblings               []*Cluster  // all clusters of its program and test, itself included
	Calls                  int

	IsGuessed    bool // other instances would fit as well, so a comparison of two instances proves nothing
	IsHeadless   bool // its first calls are missing, and no checkpoint replaces them
	IsWindow     bool // the trace has only a part of its life
	IsAmongTests bool // it belongs to a test, and the trace has others
	Gap          *Gap // nil if its later calls are complete

	// IsRestartedEmpty is set if all its servers were replaced by processes without their logs. That may be a new cluster.
	IsRestartedEmpty bool
	// IsFinished is set if its test went on to create another cluster, and did not use this one again, all before any failure.
	// It is also set for a cluster that started after the test.
	IsFinished bool

	Teardown model.Stamp // when its test, having ended, began to shut it down; 0 if unknown

	cutoff     model.Stamp // see cutoff.go; 0 if there is none
	later      laterWork
	isReplaced bool // as IsFinished, whenever the test failed

	end         model.Stamp // of its last process
	commonStart model.Stamp // of the last instance whose creation is missing
	commit      model.Index // the highest
	latest      map[model.NodeID]*Instance

	number        int // in Trace.Clusters
	siblingNumber int // in Siblings
	family        *family
}

// compareIDs orders instances by their ID, and those with one ID by their creation.
func compareIDs(a, b *Instance) int {
	if a.ID != b.ID {
		return cmp.Compare(a.ID, b.ID)
	}
	return compareCreation(a, b)
}

// namesakes returns the instances of c with an ID, in the order of their creation.
func (c *Cluster) namesakes(id model.NodeID) []*Instance {
	first, _ := slices.BinarySearchFunc(c.Instances, &Instance{ID: id, number: -1}, compareIDs)
	end, _ := slices.BinarySearchFunc(c.Instances, &Instance{ID: id, number: mostInstances}, compareIDs)
	return c.Instances[first:end]
}

// bySize lets a comparison of two clusters go through the smaller one. A node that restarts often is otherwise quadratic.
func bySize(a, b *Cluster) (small, large *Cluster) {
	if len(a.Instances) < len(b.Instances) {
		return a, b
	}
	return b, a
}

// fits reports whether two clusters can be one: they are of one test, and no ID is in use twice at a time.
func (c *Cluster) fits(o *Cluster) bool {
	if areOtherTests(c.Test, o.Test) {
		return false
	}

	small, large := bySize(c, o)
	for _, n := range small.Instances {
		// The namesakes within a cluster follow each other, so only those just before and after n can be its twins.
		i, _ := slices.BinarySearchFunc(large.Instances, n, compareIDs)
		for _, p := range large.Instances[max(i-1, 0):min(i+1, len(large.Instances))] {
			if p.ID == n.ID && !p.precedes(n) && !n.precedes(p) {
				return false
			}
		}
	}
	return true
}

// sharesID reports whether both clusters have an instance with one ID.
func (c *Cluster) sharesID(o *Cluster) bool {
	small, large := bySize(c, o)
	return slices.ContainsFunc(small.Instances, func(n *Instance) bool { return len(large.namesakes(n.ID)) > 0 })
}

// unite moves the instances of one cluster to the other. Only an instance's Cluster says which of the two is left.
func unite(a, b *Cluster) {
	small, large := bySize(a, b)
	large.Test = cmp.Or(large.Test, small.Test)
	large.IsGuessed = large.IsGuessed || small.IsGuessed
	large.IsRestartedEmpty = large.IsRestartedEmpty || small.IsRestartedEmpty

	for _, n := range small.Instances {
		n.Cluster = large
		i, _ := slices.BinarySearchFunc(large.Instances, n, compareIDs)
		large.Instances = slices.Insert(large.Instances, i, n)
	}
}

// complete derives the fields of a cluster from its instances.
func (c *Cluster) complete() {
	slices.SortFunc(c.Instances, compareCreation)
	c.Teardown = c.findTeardown()

	latest := map[model.NodeID]*Instance{}
	for _, n := range c.Instances {
		if old := latest[n.ID]; old != nil {
			n.Previous = old
			old.Next = n
			old.endAt(n.started)
		}
		latest[n.ID] = n

		c.Library = cmp.Or(c.Library, n.Library)
		c.Program = cmp.Or(c.Program, n.Program)
		c.Calls += n.calls
		c.IsHeadless = c.IsHeadless || n.Creation == nil || n.process.isHeadless
		c.IsWindow = c.IsWindow || n.IsResumed() || n.process.isWindow
		c.commit = max(c.commit, n.Commit)
		if n.IsResumed() && n.End-n.Start >= shortestWindow {
			c.commonStart = n.Start
		}
		c.end = max(c.end, n.process.end)
	}

	c.latest = latest
	c.Gap = c.findGap()
	c.findEarlyEnds()
}

// nameClusters names each cluster after its test if the trace has several tests, and numbers those that are then still ambiguous.
func nameClusters(all []*Cluster) {
	byTest := map[string][]*Cluster{}
	for _, c := range all {
		byTest[c.Test] = append(byTest[c.Test], c)
	}

	hasManyTests := len(byTest) > 1
	for test, clusters := range byTest {
		for i, c := range clusters {
			c.IsAmongTests = hasManyTests && test != ""

			var parts []string
			if c.IsAmongTests {
				parts = append(parts, test)
			}
			if len(clusters) > 1 || hasManyTests && test == "" {
				parts = append(parts, fmt.Sprint("cluster-", i+1))
			}
			c.Name = strings.Join(parts, "/")
		}
	}
}
