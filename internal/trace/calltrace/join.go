package calltrace

import (
	"cmp"
	"maps"
	"slices"
)

// Join finds the clusters, by the strongest evidence first. It refuses a trace beyond mostInstances or mostIDs.
func (t *Trace) Join(testOf TestOf) error {
	s, err := t.takeCensus(testOf)
	if err != nil {
		return err
	}

	s.joinByMessages()
	for _, n := range s.instances {
		s.joinByLog(n)
	}
	for _, n := range s.instances {
		s.joinByPeerIDs(n)
	}
	for _, n := range s.instances {
		s.joinByMembership(n)
	}
	s.joinLoneServers()
	s.joinRestartedServers()

	t.instances = s.instances
	for _, n := range t.instances {
		c := n.Cluster
		if c.Calls > 0 { // an earlier instance has completed it
			continue
		}

		c.complete()
		if err := c.checkSize(); err != nil {
			return err
		}
		c.number = len(t.Clusters)
		t.Clusters = append(t.Clusters, c)
	}

	nameClusters(t.Clusters)
	relateSiblings(t.Clusters)

	if len(t.processes) > 1 && slices.ContainsFunc(t.Clusters, func(c *Cluster) bool { return c.Gap != nil }) {
		t.recount()
	}
	return nil
}

// takeCensus returns the instances, each in a cluster of its own.
func (t *Trace) takeCensus(testOf TestOf) (*census, error) {
	if t.processes == nil {
		t.assembleProcesses()
	}
	t.sortProcesses()
	t.alignClocks()

	s := newCensus(testOf)
	for c := range t.merge(borrowed) {
		s.add(c)
		if len(s.instances) > mostInstances {
			return nil, refuse(c.Pos.Source, mostInstances, "starts of nodes")
		}
	}

	for _, n := range s.instances {
		n.endAt(n.process.exit())
		n.createdKeys = Recent[uint64, bool]{}
	}
	return s, nil
}

// recount leaves out the calls that other processes made after a gap, and those after a cutoff.
func (t *Trace) recount() {
	for _, c := range t.Clusters {
		c.Calls = 0
	}
	for c := range t.replay(borrowed) {
		if c != nil {
			c.Instance.Cluster.Calls++
			c.Instance.Cluster.later.compareCommits(c.Committed)
		}
	}
}

// joinByMessages joins each instance to the senders of what it has stepped.
func (s *census) joinByMessages() {
	// An earlier cluster with the same IDs has created the same messages.
	for _, l := range s.links {
		active := filter(l.candidates, func(o *Instance) bool { return !o.used.isBefore(l.to.started) })
		l.candidates = preferOwnProcess(l.to, active)
	}
	slices.SortStableFunc(s.links, func(a, b *link) int { return cmp.Or(len(a.candidates)-len(b.candidates), b.messages-a.messages) })

	for _, l := range s.links {
		if len(l.candidates) == 1 {
			joinNearest(l.to, l.candidates)
		}
	}
	for _, n := range s.instances {
		n.provenCluster = n.Cluster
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
		return (hasFailed || o.hasWritten(n.Last, n.LastTerm)) && o.precedes(n) && !o.isOfOtherTest(n)
	})
	hasJoined := joinNearest(n, preferOwnProcess(n, writers))

	// In a crowd, the real predecessor may be one that was not compared.
	if hasJoined && s.isCrowded(n.ID) {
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
		other, hasRival := findNearest(n, preferOwnProcess(n, candidates))
		if other == nil {
			continue
		}

		// An ID alone does not tell a restart from a new cluster, or one instance of a crowd from the others.
		isRestart := n.Cluster.sharesID(other)
		isInCrowd := s.isCrowded(id) && len(candidates) > 1

		unite(n.Cluster, other)
		if hasRival || isRestart || isInCrowd {
			n.Cluster.IsGuessed = true
		}
	}
}

func preferOwnProcess(n *Instance, candidates []*Instance) []*Instance {
	if own := filter(candidates, n.SharesProcess); own != nil {
		return own
	}
	return candidates
}

// joinNearest unites the cluster of n with that which findNearest returns, and reports whether there is one.
func joinNearest(n *Instance, candidates []*Instance) bool {
	other, hasRival := findNearest(n, candidates)
	if other == nil {
		return false
	}

	unite(n.Cluster, other)
	if hasRival {
		n.Cluster.IsGuessed = true
	}
	return true
}

// findNearest returns the cluster of the candidate that most likely belongs with n, and whether another might as well.
// It returns nil if none fits, or if the cluster of n already has a candidate.
func findNearest(n *Instance, candidates []*Instance) (nearest *Cluster, hasRival bool) {
	own := n.Cluster
	if slices.ContainsFunc(candidates, func(o *Instance) bool { return o.Cluster == own }) {
		return nil, false
	}

	fitting := filter(candidates, func(o *Instance) bool { return own.fits(o.Cluster) })
	if fitting == nil {
		return nil, false
	}

	// The third node 1 that a test creates probably belongs with its third node 2.
	nearest = slices.MinFunc(fitting, func(a, b *Instance) int {
		return cmp.Or(
			cmp.Compare(distance(a.rank, n.rank), distance(b.rank, n.rank)),
			cmp.Compare(distance(a.Start, n.Start), distance(b.Start, n.Start)),
			cmp.Compare(distance(a.number, n.number), distance(b.number, n.number)))
	}).Cluster

	// A cluster that is itself a guess may fail to fit only for that reason.
	isOther := func(o *Instance) bool { return o.Cluster != nearest }
	isOtherGuess := func(o *Instance) bool { return isOther(o) && o.Cluster.IsGuessed }
	return nearest, slices.ContainsFunc(fitting, isOther) || slices.ContainsFunc(candidates, isOtherGuess)
}

func distance[T ~int | ~int64](a, b T) T { return max(a-b, b-a) }
