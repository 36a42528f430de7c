package parser

import (
	"cmp"
	"path/filepath"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/systems"
)

// Markers are searched for in the first markedFrom bytes of a source, and then only in the first markedEach bytes of each
// block, since the signs of a process's environment recur throughout its log.
const (
	markedFrom = 4 * defaultBlock
	markedEach = 1 << 8
)

// findMarkers records the system markers that occur in the block.
func (b *block) findMarkers(p *reader) {
	data := b.data
	if b.offset >= markedFrom {
		data = data[:min(len(data), markedEach)]
	}
	b.hasServerText = p.guess.IsServerText(data)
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

// addMarkers adds the markers that were found in one source to all of them. One program wrote the files of a log, although
// only some may show which.
func (st *stream) addMarkers(from *source, numbers []int32) {
	known := len(from.markers)
	from.addMarkers(numbers)
	if len(from.markers) == known {
		return
	}

	for _, s := range st.sources {
		s.addMarkers(numbers)
	}
}

// system is the system that wrote the source.
func (s *source) system() model.System {
	if s.restored != nil {
		return s.restored.system
	}

	markers := s.markers
	if s.hasOwnRaft { // a marker is a word that any Raft may use
		markers = nil
	}
	system := s.described.packsInForce().Detect(&s.formats, markers, s.statusSystem)

	// No server logs the statements. A program that does may import a server's packages, or share its words and its logger.
	_, isBuiltIn := model.SystemByName(string(system))
	isOfUser := !isBuiltIn && system != model.UnknownSystem
	isDeclared := s.recordStats.IsStated || s.hasOwnRaft && s.mapped.Lines > 0
	switch {
	case !isDeclared, isOfUser:
		return system
	case system == model.Etcd && s.isOnLibrary && !s.hasOwnRaft:
		// Its transport and its WAL work only with its library. Their words alone prove none: any Raft may log "bootstrapping cluster".
		return model.EtcdRaft
	}
	return s.findLibrary(markers)
}

// libraryDialects are those of the libraries' packs.
var libraryDialects = []dialect.ID{dialect.EtcdRaft, dialect.HashicorpRaft, dialect.RaftRs, dialect.Dragonboat, dialect.Openraft}

// findLibrary returns the library that the messages of a program identify, or the lines that only it prints.
func (s *source) findLibrary(markers []int32) model.System {
	counted := []dialect.ID{dialect.ReadyLoop, dialect.Events, dialect.Describe, dialect.StateTrace, dialect.Fields}
	for _, d := range libraryDialects {
		// A library that is never ticked logs only its role, behind the node's ID. No message then says that the Raft is hand-written.
		mayBeIdle := !s.hasOwnRaft && (d == dialect.EtcdRaft || d == dialect.RaftRs)
		if s.isOnLibrary || s.namesLibrary[d] || mayBeIdle {
			counted = append(counted, d)
		}
	}

	// The lines count without their envelopes, since a logger identifies nothing.
	var formats [dialect.Count][envelope.Count]int64
	for _, d := range counted {
		for _, n := range s.formats[d] {
			formats[d][envelope.Bare] += n
		}
	}

	packs := s.described.packsInForce()
	return packs.Detect(&formats, packs.KeepLibraries(markers), model.UnknownSystem)
}

// SystemOf returns the system that wrote an input.
func (r *Result) SystemOf(source string) model.System {
	if s := r.sources[source]; s != nil {
		return s.system()
	}
	return model.UnknownSystem
}

// System returns the system that the inputs have in common. If one shows a distribution and others only the server that it
// embeds, the distribution wins.
func (r *Result) System() model.System {
	var all, ofServers []model.System
	for _, in := range r.Inputs {
		all = append(all, in.System)
		if r.streams[r.sources[in.Source]].hasServer() {
			ofServers = append(ofServers, in.System)
		}
	}

	if _, agree := systems.Set(r.formats.Packs()).CommonSystem(all); !agree && len(ofServers) > 0 {
		all = ofServers // the other logs only have lines that any program may write
	}

	s, _ := systems.Set(r.formats.Packs()).CommonSystem(all)
	if s != model.Etcd {
		return s
	}

	// These files from raftdiag collect are not inputs if none of their commands returned Raft data. The commands still show
	// the distribution's paths and namespace.
	for name, src := range r.sources {
		if base := filepath.Base(name); base == "status.txt" || base == "around.txt" {
			all = append(all, src.system())
		}
	}

	distribution, _ := systems.Set(r.formats.Packs()).CommonSystem(all)
	return cmp.Or(distribution, s)
}
