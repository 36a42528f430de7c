package calltrace

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// A Cluster is the instances that form one Raft group.
type Cluster struct {
	Name                   string // its group in reports; empty if the trace has no other
	Library, Program, Test string // each may be empty
	Instances              []*Instance
	Siblings               []*Cluster // all clusters of its program and test, itself included
	Calls                  int

	IsGuessed    bool // other instances would fit as well, so a comparison of two instances proves nothing
	IsHeadless   bool // its first calls are missing
	IsAmongTests bool // it belongs to a test, and the trace has others
	Gap          *Gap // nil if its later calls are complete

	// IsRestartedEmpty is set if all its servers were replaced by processes without their logs. That may be a new cluster.
	IsRestartedEmpty bool
	// IsFinished is set if its test went on to create another cluster, and did not use this one again.
	IsFinished bool

	Teardown raftdiag.Stamp // when its test, having ended, began to shut it down; 0 if unknown

	family *family
	place  int // in Siblings
}

// Join finds the clusters, by the strongest evidence first.
func (t *Trace) Join(testOf TestOf) {
	t.sortProcesses()
	s := newCensus(testOf)
	for c := range t.merged {
		s.add(c)
	}
	for _, n := range s.instances {
		n.endAt(n.process.exit())
		n.created = Recent[uint64, bool]{}
	}

	s.joinByMessages()
	for _, n := range s.instances {
		s.joinByLog(n)
	}
	for _, n := range s.instances {
		s.joinByPeerIDs(n)
	}
	s.joinLoneServers()
	s.joinRestartedServers()

	for _, n := range s.instances {
		if n.Cluster.Calls == 0 {
			n.Cluster.complete()
			t.Clusters = append(t.Clusters, n.Cluster)
		}
	}
	t.nameClusters()
	if len(t.processes) > 1 && slices.ContainsFunc(t.Clusters, func(c *Cluster) bool { return c.Gap != nil }) {
		t.recount()
	}
}

// recount leaves out the calls that other processes made after a gap.
func (t *Trace) recount() {
	for _, c := range t.Clusters {
		c.Calls = 0
	}
	for c := range t.Calls() {
		c.Instance.Cluster.Calls++
	}
}

func (s *census) joinByMessages() {
	for _, l := range s.links { // an earlier cluster with the same IDs has created the same messages
		l.candidates = preferOwnProcess(l.to, filter(l.candidates, func(o *Instance) bool { return !o.used.isBefore(l.to.started) }))
	}

	slices.SortStableFunc(s.links, func(a, b *link) int { return cmp.Or(len(a.candidates)-len(b.candidates), b.messages-a.messages) })
	for _, l := range s.links {
		if len(l.candidates) == 1 {
			joinNearest(l.to, l.candidates)
		}
	}

	for _, n := range s.instances {
		n.core = n.Cluster
	}

	for _, l := range s.links {
		joinNearest(l.to, l.candidates)
	}
}

// joinByLog joins n to an instance that wrote the entry with which it starts. That covers a restart of all nodes.
func (s *census) joinByLog(n *Instance) {
	if n.IsHashicorp() && n.Last == 1 { // every bootstrap writes that entry
		return
	}
	hasFailed := n.Creation != nil && n.Creation.State == nil // it shows no log
	writers := filter(s.findCandidates(n.ID, n), func(o *Instance) bool {
		written, ok := o.written[n.LastTerm]
		hasWritten := ok && written[0] <= n.Last && n.Last <= written[1]
		return (hasWritten || hasFailed) && o.precedes(n) && !o.isOfOtherTest(n)
	})

	// In a crowd, the real predecessor may be one that was not compared.
	if added := joinNearest(n, preferOwnProcess(n, writers)); added != nil && s.isCrowded(n.ID) {
		n.Cluster.IsGuessed = true
	}
}

// joinByPeerIDs joins n to the instances that it names. That covers a transport that delivers nothing.
func (s *census) joinByPeerIDs(n *Instance) {
	for _, id := range slices.Sorted(maps.Keys(n.peers)) {
		candidates := filter(s.findCandidates(id, n), func(o *Instance) bool {
			// A process with several IDs runs a whole cluster, as a test does. Only single servers have their peers elsewhere.
			isNear := o.process == n.process || !o.process.hasManyIDs && !n.process.hasManyIDs
			return isNear && o.Overlaps(n) && !o.isOfOtherTest(n)
		})
		before := n.Cluster.Instances
		added := joinNearest(n, preferOwnProcess(n, candidates))

		// An ID alone does not tell a restart from a new cluster, or one instance of a crowd from the others.
		isRestart := slices.ContainsFunc(added, func(o *Instance) bool {
			return slices.ContainsFunc(before, func(p *Instance) bool { return p.ID == o.ID })
		})
		if isRestart || added != nil && s.isCrowded(id) && len(candidates) > 1 {
			n.Cluster.IsGuessed = true
		}
	}
}

func preferOwnProcess(n *Instance, candidates []*Instance) []*Instance {
	if own := filter(candidates, func(o *Instance) bool { return o.process == n.process }); own != nil {
		return own
	}
	return candidates
}

// joinNearest adds the cluster of one candidate to that of n, unless it has one of them, and returns the added instances.
// The third node 1 that a test creates probably belongs with its third node 2.
func joinNearest(n *Instance, candidates []*Instance) (added []*Instance) {
	own := n.Cluster
	if slices.ContainsFunc(candidates, func(o *Instance) bool { return o.Cluster == own }) {
		return nil
	}

	fitting := filter(candidates, func(o *Instance) bool { return own.fits(o.Cluster) })
	if fitting == nil {
		return nil
	}

	other := slices.MinFunc(fitting, func(a, b *Instance) int {
		return cmp.Or(distance(a.rank, n.rank)-distance(b.rank, n.rank), cmp.Compare(distance(a.Start, n.Start), distance(b.Start, n.Start)),
			distance(a.number, n.number)-distance(b.number, n.number))
	}).Cluster

	isRival := func(o *Instance) bool { return o.Cluster != other && (o.Cluster.IsGuessed || own.fits(o.Cluster)) }
	own.IsGuessed = own.IsGuessed || other.IsGuessed || slices.ContainsFunc(candidates, isRival)
	own.IsRestartedEmpty = own.IsRestartedEmpty || other.IsRestartedEmpty
	for _, o := range other.Instances {
		o.Cluster, own.Instances = own, append(own.Instances, o)
	}
	return other.Instances
}

func distance[T ~int | ~int64](a, b T) T { return max(a-b, b-a) }

// fits reports whether two clusters can be one: they are of one test, and no ID is in use twice at a time.
func (c *Cluster) fits(o *Cluster) bool {
	for _, a := range c.Instances {
		for _, b := range o.Instances {
			isTwin := a.ID == b.ID && !a.precedes(b) && !b.precedes(a)
			if isTwin || a.isOfOtherTest(b) {
				return false
			}
		}
	}
	return true
}

// complete derives the fields of a cluster from its instances.
func (c *Cluster) complete() {
	slices.SortFunc(c.Instances, compareCreation)
	c.Teardown = c.findTeardown()
	latest := map[raftdiag.NodeID]*Instance{}
	for _, n := range c.Instances {
		if old := latest[n.ID]; old != nil {
			n.Previous, old.Next = old, n
			old.endAt(n.started)
		}
		latest[n.ID] = n
		c.Library, c.Program, c.Test = cmp.Or(c.Library, n.Library), cmp.Or(c.Program, n.Program), cmp.Or(c.Test, n.Test)
		c.Calls, c.IsHeadless = c.Calls+n.calls, c.IsHeadless || n.Creation == nil || n.process.isHeadless
		// A cluster that was dropped before the gap may have been restarted after it.
		if gap := n.process.cut; gap != nil && (c.Gap == nil || gap.Time < c.Gap.Time) {
			c.Gap = gap
		}
	}
}

func (t *Trace) nameClusters() {
	byTest, siblings := map[string][]*Cluster{}, map[[2]string][]*Cluster{}
	for _, c := range t.Clusters {
		key := [2]string{c.Program, c.Test}
		byTest[c.Test], siblings[key] = append(byTest[c.Test], c), append(siblings[key], c)
	}

	for _, clusters := range siblings {
		markFinished(clusters)
		relate(clusters)
	}

	for test, clusters := range byTest {
		for i, c := range clusters {
			var name []string
			c.IsAmongTests = len(byTest) > 1 && test != ""
			if c.IsAmongTests {
				name = append(name, test)
			}
			if len(clusters) > 1 || len(byTest) > 1 && test == "" {
				name = append(name, fmt.Sprint("cluster-", i+1))
			}
			c.Name = strings.Join(name, "/")
		}
	}
}
