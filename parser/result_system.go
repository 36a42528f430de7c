package parser

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/systems"
)

// Markers are looked for in the beginning of a source as a whole, and further
// on in the first bytes of each block: what runs a process shows all the time.
const (
	markedFrom = 4 * defaultBlock
	markedEach = 1 << 8
)

// findMarkers notes the texts of markers that the block holds.
func (b *block) findMarkers(p *reader) {
	data := b.data
	if b.offset >= markedFrom {
		data = data[:min(len(data), markedEach)]
	}
	b.ofServer = p.guess.IsServerText(data)
	p.rules.FindMarkers(data)
}

// addMarkers keeps the numbers of the markers of a source in order.
func (s *source) addMarkers(numbers []int32) {
	for _, n := range numbers {
		if i, found := slices.BinarySearch(s.markers, n); !found {
			s.markers = slices.Insert(s.markers, i, n)
		}
	}
}

// system is the system that wrote the source.
func (s *source) system() raftdiag.System {
	if s.restored != nil {
		return s.restored.system
	}
	return s.described.packsInForce().Detect(&s.formats, s.markers, s.statusSystem)
}

// SystemOf tells which system wrote an input.
func (r *Result) SystemOf(source string) raftdiag.System {
	if s := r.sources[source]; s != nil {
		return s.system()
	}
	return raftdiag.UnknownSystem
}

// System is the system that all inputs are of, as far as they tell; where one
// shows a distribution and others only what it runs, it is the distribution.
func (r *Result) System() raftdiag.System {
	var all, ofServers []raftdiag.System
	for _, in := range r.Inputs {
		if all = append(all, in.System); r.streams[r.sources[in.Source]].hasServer() {
			ofServers = append(ofServers, in.System)
		}
	}
	if _, agree := systems.Set(r.formats.Packs()).CommonSystem(all); !agree && len(ofServers) > 0 {
		all = ofServers // the other logs only have lines that any program may write
	}
	s, _ := systems.Set(r.formats.Packs()).CommonSystem(all)
	if s != raftdiag.Etcd {
		return s
	}
	// These files of raftdiag collect are no inputs if no command in them got an answer about
	// Raft. Their commands still have the paths and the namespace of the distribution.
	for name, src := range r.sources {
		if base := filepath.Base(name); base == "status.txt" || base == "around.txt" {
			all = append(all, src.system())
		}
	}
	distribution, _ := systems.Set(r.formats.Packs()).CommonSystem(all)
	return cmp.Or(distribution, s)
}

// Versions returns the versions that a source prints or, if it prints none, the newest
// earlier piece of the same log that does.
func (r *Result) Versions(source string) []systems.Version {
	s := r.sources[source]
	if r.streams[s] == nil {
		return nil
	}
	pieces := r.streams[s].st.sources
	for _, piece := range slices.Backward(pieces[:slices.Index(pieces, s)+1]) {
		if len(piece.versions) > 0 {
			return slices.Sorted(maps.Values(piece.versions))
		}
	}
	return nil
}
