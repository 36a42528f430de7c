package rules

import (
	"bytes"
	"maps"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/systems"
)

// Versions are the last version that the rules of each pack have read. A program may
// print that of a system which it embeds beside its own.
type Versions map[raftdiag.System]systems.Version

// add takes the numbers with which a word begins: 1.15.2 of v1.15.2+ent.
func (v *Versions) add(pack raftdiag.System, word []byte) {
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
