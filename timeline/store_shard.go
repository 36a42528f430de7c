package timeline

import (
	"iter"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A cluster's groups can be sharded across stores. Each store gets the events of its own groups and all events without a
// group. About the other shards it needs only samples of which writers log which groups.

// A remoteGroups is what a store knows about the groups that other stores hold.
type remoteGroups struct {
	first   bool // this store owns the lines without a group
	samples map[string][]laneKey
}

// MostSampled is the number of Samples that suffices for one writer and node.
const MostSampled = manyGroups + 1

// A Sample is a group that occurs in a source, with the writer and node of its lines.
type Sample struct {
	Writer, Group string
	Node          model.NodeID // 0 if the lines do not name it
}

// Apart makes the store one of several shards. samples lists groups of all shards by source, up to MostSampled for each
// writer and node. first must be true for exactly one shard, which owns the unnamed group if no line names a group.
func (s *Store) Apart(first bool, samples map[string][]Sample) {
	s.apart = &remoteGroups{first: first, samples: map[string][]laneKey{}}
	for source, list := range samples {
		for _, x := range list {
			s.apart.samples[source] = append(s.apart.samples[source], laneKey{writer: x.Writer, group: x.Group, node: x.Node})
		}
	}
}

// ungroupedIsRemote reports whether another store owns the lines without a group.
func (a *remoteGroups) ungroupedIsRemote() bool { return a != nil && !a.first }

// hasNamedGroup reports whether a line in any store names a group.
func (a *remoteGroups) hasNamedGroup() bool {
	if a == nil {
		return false
	}
	for _, list := range a.samples {
		if slices.ContainsFunc(list, func(k laneKey) bool { return k.group != "" }) {
			return true
		}
	}
	return false
}

// hasKnownNode reports whether the node of any line in any store is known.
func (a *remoteGroups) hasKnownNode(node func(source, writer, group string) model.NodeID) bool {
	if a == nil {
		return false
	}
	for source, list := range a.samples {
		if slices.ContainsFunc(list, func(k laneKey) bool { return nodeOfLane(source, k, node) != 0 }) {
			return true
		}
	}
	return false
}

func nodeOfLane(source string, k laneKey, node func(source, writer, group string) model.NodeID) model.NodeID {
	if k.node == 0 && node != nil {
		return node(source, k.writer, k.group)
	}
	return k.node
}

// countGroups counts the groups of all stores, exactly up to manyGroups.
func (a *remoteGroups) countGroups(own []string, node func(source, writer, group string) model.NodeID) int {
	if a == nil {
		return len(own)
	}

	all := map[string]bool{}
	for _, g := range own {
		all[g] = true
	}

	for source, list := range a.samples {
		for _, k := range list {
			if !all[k.group] && k.group != "" && nodeOfLane(source, k, node) != 0 {
				all[k.group] = true
			}
		}
	}
	return len(all)
}

// laneKeys yields the lanes of a source: those in this store, and samples of those in others.
func (f *sourceFeed) laneKeys() iter.Seq[laneKey] {
	return func(yield func(laneKey) bool) {
		for key := range maps.Keys(f.strips) {
			if !yield(key) {
				return
			}
		}
		if f.store.apart == nil {
			return
		}
		for _, key := range f.store.apart.samples[f.name] {
			if !yield(key) {
				return
			}
		}
	}
}

// Signs replaces Finish for a store that received only the events that [Speaks] selects. The result has Speakers and
// Answers, but no groups.
func (s *Store) Signs(node func(source, writer, group string) model.NodeID) *Timelines {
	t := &Timelines{store: s, groups: map[string]map[model.NodeID]*nodeRows{}, common: map[model.NodeID][]segment{},
		Unattributed: map[string]int64{}}
	t.collectProcesses(s.feeds, node)
	t.collectStatuses(s.feeds)
	return t
}

// Hear adopts the Speakers, HintSpeakers and Answers of from.
func (t *Timelines) Hear(from *Timelines) {
	t.processes, t.hintProcesses, t.answers = from.processes, from.hintProcesses, from.answers
}

// Speaks reports whether events of kind k contribute to [Timelines.Speakers] or [Timelines.Answers].
func Speaks(k model.Kind) bool { return isProcessEvent(k) || k == model.StatusSeen }
