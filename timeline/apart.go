package timeline

import (
	"iter"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// The groups of a cluster may be taken in by several stores, each of which gets the
// events of some groups and all events that name none. What a store has to know of the
// others' groups is little: samples of who wrote about which.

// A remoteGroups is what a store knows about the groups that other stores hold.
type remoteGroups struct {
	first  bool // this store has the lines without a group for its own
	voices map[string][]laneKey
}

// MostSampled is how many groups of one writer and node are worth a Sample.
const MostSampled = manyGroups + 1

// A Sample is a group of which a source speaks, with the writer and node of its lines.
type Sample struct {
	Writer, Group string
	Node          raftdiag.NodeID // 0 if the lines do not name it
}

// Apart says that the store gets some groups of several. samples are, by source, some of
// all groups: up to MostSampled for each writer and node. One store is the first: it
// takes the lines that name no group for a group, where no line names any.
func (s *Store) Apart(first bool, samples map[string][]Sample) {
	s.apart = &remoteGroups{first: first, voices: map[string][]laneKey{}}
	for source, list := range samples {
		for _, x := range list {
			s.apart.voices[source] = append(s.apart.voices[source], laneKey{writer: x.Writer, group: x.Group, node: x.Node})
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
	for _, list := range a.voices {
		if slices.ContainsFunc(list, func(k laneKey) bool { return k.group != "" }) {
			return true
		}
	}
	return false
}

// hasKnownNode reports whether the node of any line in any store is known.
func (a *remoteGroups) hasKnownNode(node func(source, writer, group string) raftdiag.NodeID) bool {
	if a == nil {
		return false
	}
	for source, list := range a.voices {
		if slices.ContainsFunc(list, func(k laneKey) bool { return nodeOfLane(source, k, node) != 0 }) {
			return true
		}
	}
	return false
}

func nodeOfLane(source string, k laneKey, node func(source, writer, group string) raftdiag.NodeID) raftdiag.NodeID {
	if k.node == 0 && node != nil {
		return node(source, k.writer, k.group)
	}
	return k.node
}

// countGroups counts the groups of all stores, exactly up to manyGroups.
func (a *remoteGroups) countGroups(own []string, node func(source, writer, group string) raftdiag.NodeID) int {
	if a == nil {
		return len(own)
	}
	all := map[string]bool{}
	for _, g := range own {
		all[g] = true
	}
	for source, list := range a.voices {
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
		for _, key := range f.store.apart.voices[f.name] {
			if !yield(key) {
				return
			}
		}
	}
}

// Signs ends the intake of a store that got only what Speakers and Answers need, and
// returns timelines without groups.
func (s *Store) Signs(node func(source, writer, group string) raftdiag.NodeID) *Timelines {
	t := &Timelines{store: s, groups: map[string]map[raftdiag.NodeID]*nodeRows{}, common: map[raftdiag.NodeID][]segment{},
		Unattributed: map[string]int64{}}
	t.collectSpeakers(s.feeds, node)
	t.collectAnswers(s.feeds)
	return t
}

// Hear takes the speakers and the answers of other timelines.
func (t *Timelines) Hear(from *Timelines) {
	t.speakers, t.hinting, t.answers = from.speakers, from.hinting, from.answers
}

// Speaks reports whether events of a kind make speakers or answers.
func Speaks(k raftdiag.Kind) bool { return isSpeakerEvent(k) || k == raftdiag.StatusSeen }
