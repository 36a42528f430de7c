package parser

import (
	"bytes"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/systems"
)

// versions are the last version that the rules of each pack have read. A program may
// print that of a system which it embeds beside its own.
type versions map[raftdiag.System]systems.Version

// add takes the numbers with which a word begins: 1.15.2 of v1.15.2+ent.
func (v *versions) add(pack raftdiag.System, word []byte) {
	word = bytes.TrimLeft(word, `"' v`)
	word = bytes.TrimRight(word[:len(word)-len(bytes.TrimLeft(word, "0123456789."))], ".")
	if bytes.IndexByte(word, '.') > 0 {
		v.addAll(versions{pack: systems.Version(word)})
	}
}

func (v *versions) addAll(later versions) {
	if *v == nil {
		*v = later
	} else {
		maps.Copy(*v, later)
	}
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
