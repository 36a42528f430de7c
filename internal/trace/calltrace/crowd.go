package calltrace

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A simulation with many seeds, or a store with many groups, creates thousands of instances with each ID. Comparing all of
// them takes quadratic time, so beyond mostCandidates only the likely ones are compared.
const (
	mostCandidates = 128
	mostIndexed    = 1 << 16 // messages whose creators are known
)

// A rankedID is the first, second or later instance with an ID that a test has created.
type rankedID struct {
	id   model.NodeID
	rank int
}

func (s *census) isCrowded(id model.NodeID) bool { return len(s.byID[id]) > mostCandidates }

// findCandidates returns the instances with an ID that may belong to the cluster of n. In a crowd, these are the ones that
// were created at about the same time as n, or with the same rank.
func (s *census) findCandidates(id model.NodeID, n *Instance) []*Instance {
	if !s.isCrowded(id) {
		return s.byID[id]
	}

	near := slices.Concat(createdAround(s.byID[id], n), createdAround(s.byRank[rankedID{id, n.rank}], n))
	slices.SortFunc(near, compareCreation)
	return slices.Compact(near)
}

// createdAround returns the instances that were created shortly before and after n. all is in the order of creation.
func createdAround(all []*Instance, n *Instance) []*Instance {
	const eachSide = 8
	i, _ := slices.BinarySearchFunc(all, n, compareCreation)
	return all[max(i-eachSide, 0):min(i+eachSide, len(all))]
}

func compareCreation(a, b *Instance) int { return a.number - b.number }

// noteCreated records that n has created a message.
func (s *census) noteCreated(n *Instance, m *Message) {
	isNewInCrowd := s.isCrowded(n.ID) && !n.createdKeys.Get(m.Key)
	n.peers[m.To] = true
	n.createdKeys.Put(m.Key, true)

	if isNewInCrowd {
		creators := s.creators.Get(m.Key)
		s.creators.Put(m.Key, append(creators[max(len(creators)-mostCandidates, 0):], n))
	}
}

// findCreators returns instances among which the sender of a message to n is.
func (s *census) findCreators(m *Message, n *Instance) []*Instance {
	if !s.isCrowded(m.From) {
		return s.byID[m.From]
	}

	// The index lacks what was created before the crowd formed.
	all := slices.Concat(s.byID[m.From][:mostCandidates], s.creators.Get(m.Key), s.findCandidates(m.From, n))
	slices.SortFunc(all, compareCreation)
	return slices.DeleteFunc(slices.Compact(all), func(o *Instance) bool { return o.ID != m.From })
}
