package mapped

import (
	"cmp"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// A History completes the facts of one log with what its earlier lines have shown. Its zero value is ready for use.
type History struct {
	// Leaders are those that the log itself has shown so far. A pipe of several nodes cannot be searched for them beforehand.
	Leaders Leaders

	latest map[speaker]*[stage.NumHoles]string
}

// A speaker is a node of a log. Without a node it stands for all of them.
type speaker struct{ writer, node string }

// maxBroadcast is the most members that a broadcast goes to. With more, {node} has probably captured another value, and the events
// would grow with the square of the lines.
const maxBroadcast = 64

// Complete calls each with the complete fact, or for a broadcast with one for each peer. f must be a clone that the cluster has resolved.
// writer is the process that a collector's prefix names.
func (h *History) Complete(c *Cluster, f Fact, writer string, at model.Stamp, each func(*Fact)) {
	h.carry(&f, writer)
	if c.LacksSenders {
		h.Leaders.Add(&f, at)
	}
	if f.lacksSender() {
		f.Values[stage.PeerHole] = cmp.Or(h.Leaders.find(&f, at), c.Leaders.find(&f, at))
	}

	if f.Values[stage.PeerHole] != broadcast {
		each(&f)
		return
	}

	members, self := c.members[f.Values[stage.GroupHole]], c.ID(f.Values[stage.NodeHole])
	if len(members) > maxBroadcast {
		members = nil
	}

	peers := slices.DeleteFunc(slices.Sorted(maps.Keys(members)), func(id model.NodeID) bool { return id == self })
	for _, id := range peers {
		f.Values[stage.PeerHole] = members[id]
		each(&f)
	}
	if len(peers) == 0 {
		f.Values[stage.PeerHole] = ""
		each(&f)
	}
}

// carry fills the holes that the rule carries, and notes the values for later lines.
func (h *History) carry(f *Fact, writer string) {
	earlier := h.valuesOf(speaker{writer, f.Values[stage.NodeHole]})
	for _, hole := range f.Rule.carry {
		if hole == stage.RejectHole {
			hole = stage.OKHole
		}
		f.Values[hole] = cmp.Or(f.Values[hole], earlier[hole])
	}

	for _, s := range [...]speaker{{writer, f.Values[stage.NodeHole]}, {writer, ""}} {
		latest := h.valuesOf(s)
		for hole, value := range f.Values {
			latest[hole] = cmp.Or(value, latest[hole])
		}
	}
}

func (h *History) valuesOf(s speaker) *[stage.NumHoles]string {
	if values := h.latest[s]; values != nil {
		return values
	}
	if h.latest == nil || len(h.latest) > maxNamings {
		h.latest = map[speaker]*[stage.NumHoles]string{}
	}

	h.latest[s] = new([stage.NumHoles]string)
	return h.latest[s]
}
