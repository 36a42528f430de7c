package parser

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/systems"
)

// A Reading is what the packs make of one line by itself.
type Reading struct {
	Event raftdiag.Event
	// Pack and Rule are the rule that read the line. Rule is nil where code did.
	Pack raftdiag.System
	Rule *systems.Rule
}

// ReadLine reads one line without the lines around it. It reports false for a line that is
// only guessed at by its words, or not read at all.
func (f *Described) ReadLine(line string) (Reading, bool) {
	p, it := f.reader(), item{}
	if p.readLine([]byte(line), &it) != raft || it.dialect == anyDialect || it.dialect == freeformDialect {
		return Reading{}, false
	}
	if p.hit != nil && p.hit.of.dialect == it.dialect {
		return Reading{it.ev, p.hit.of.pack, p.hit.Rule}, true
	}
	return Reading{Event: it.ev}, it.dialect != otherRaft
}
