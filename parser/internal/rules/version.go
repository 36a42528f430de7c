package rules

import (
	"bytes"
	"maps"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// Versions holds the last version that each pack's rules have read. A program may log the version of an embedded system as
// well as its own.
type Versions map[model.System]systems.Version

// add records the numeric part of a version: 1.15.2 for v1.15.2+ent.
func (v *Versions) add(pack model.System, word []byte) {
	word = bytes.TrimLeft(word, `"' v`)
	word = bytes.TrimRight(word[:len(word)-len(bytes.TrimLeft(word, "0123456789."))], ".")
	if bytes.IndexByte(word, '.') > 0 {
		v.AddAll(Versions{pack: systems.Version(word)})
	}
}

// AddAll adds the versions of later lines, which replace earlier ones.
func (v *Versions) AddAll(later Versions) {
	if *v == nil {
		*v = later
	} else {
		maps.Copy(*v, later)
	}
}
