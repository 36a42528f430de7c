package parser

import (
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
	"github.com/raftdiag/raftdiag/systems"
)

// takeVersion moves the version that a rule has just read to the line's item, whose writer is only known later.
func (b *block) takeVersion(p *reader, it *item.Item) {
	for system, number := range p.rules.Versions {
		it.Version = &item.Version{System: system, Number: string(number)}
	}

	b.versions.AddAll(p.rules.Versions)
	p.rules.Versions = nil
}

func (s *source) addVersion(writer string, v *item.Version) {
	if s.writerVersions == nil {
		s.writerVersions = map[string]rules.Versions{}
	}
	if s.writerVersions[writer] == nil {
		s.writerVersions[writer] = rules.Versions{}
	}
	s.writerVersions[writer][v.System] = systems.Version(v.Number)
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

// LastVersion returns the last version of a system that one writer states in a source, or in the other pieces of the same log.
// It is empty if there is none.
func (r *Result) LastVersion(system model.System, source, writer string) systems.Version {
	log := r.streams[r.sources[source]]
	if log == nil {
		return ""
	}

	for _, piece := range slices.Backward(log.st.sources) {
		if version := piece.writerVersions[writer][system]; version != "" {
			return version
		}
	}
	return ""
}
