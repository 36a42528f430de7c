package parser

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
)

// A census counts what the exact readers have found in some lines of a stream.
type census struct {
	exact   int   // lines in a known dialect
	panicAt int64 // the line of the panic with which the items end, or 0

	packs, libraries packLines // of all distinctive dialects, and of those of libraries

	usesLibrary  bool // a pack has recognised the Raft that runs, so the other lines are about something else
	isOnLibrary  bool // that pack is a library's, and no server's
	hasExactLine bool // a line matched a dialect, a process exited, or a test harness reported a violation
	hasExactRaft bool // a dialect shows a role, a leader, an election or a message
}

// addItem counts an item found at the given line.
func (c *census) addItem(it *item.Item, line int64) {
	e := &it.Event
	if it.Dialect == dialect.None && e.Time == model.NoStamp {
		return
	}
	if line > c.panicAt {
		c.panicAt = 0
	}

	sign := model.OtherLine
	if e.Kind == model.SymptomSeen {
		sign = e.Symptom.Sign
	}

	switch {
	case it.Dialect == dialect.Freeform:
		c.hasExactLine = c.hasExactLine || it.Role == item.HarnessLine
	case it.Dialect == dialect.Openraft: // the program's other lines are not those of a Raft
		c.hasExactLine, c.hasExactRaft, c.usesLibrary, c.isOnLibrary = true, true, true, true
	case it.Dialect == dialect.None, it.Role == item.FileHead, e.Kind == model.Garbled, sign == model.NoiseLine:
	case e.Kind == model.Panicked, sign == model.Died:
		c.hasExactLine, c.panicAt = true, line
	default:
		c.exact++
		c.hasExactLine = true
		c.hasExactRaft = c.hasExactRaft || showsRaft(e.Kind, sign)

		isOfElection := showsRaft(e.Kind, sign) || sign == model.VoteGot
		if it.IsDistinctive && c.packs.add(it.Dialect, isOfElection) {
			c.usesLibrary = true
		}
		if it.IsDistinctive && it.IsOfLibraryPack && c.libraries.add(it.Dialect, isOfElection) {
			c.isOnLibrary = true
		}
	}
}

// packLines has the dialects of the last line about a role or an election, and of the last other one.
type packLines struct{ ofElection, ofOther dialect.ID }

// add notes a line, and reports whether its dialect is recognised. A hand-written Raft may word its roles and elections as a library
// does, as in "became leader" and "vote granted", so that takes a line of another kind as well.
func (p *packLines) add(d dialect.ID, isOfElection bool) bool {
	if isOfElection {
		p.ofElection = d
	} else {
		p.ofOther = d
	}
	return p.ofElection == p.ofOther
}

func showsRaft(kind model.Kind, sign model.Sign) bool {
	switch sign {
	case model.RoleTaken, model.LeaderKnown, model.LeaderLost, model.CampaignBegun:
		return true
	}
	return kind == model.Sent || kind == model.Received || kind == model.State
}

// order identifies the stream in a reading.
func (r *resolver) order() int { return r.st.sources[0].order }

// isProse reports whether the stream has the debug prints of a Raft.
func (r *resolver) isProse() bool {
	return r.stored.Speaks || r.reading != nil && r.reading.UseOf(r.order()) == meaning.AsProse
}

func (r *resolver) countsFromZero() bool {
	return r.stored.Zero || r.reading != nil && r.reading.CountsFromZero && r.reading.UseOf(r.order()).IsOfProgram()
}

// isHeuristicOnly reports whether everything known about a Raft log comes from its debug prints.
func (r *resolver) isHeuristicOnly() bool { return r.isProse() && !r.census.hasExactLine }

// follow makes the reader parse lines as they were for a stream.
func (p *reader) follow(r *resolver) {
	if r.reading != nil {
		p.setReading(r.reading, r.order())
	}
}

// ByWords reports whether a source was parsed heuristically because it matches no dialect.
func (r *Result) ByWords(source string) bool {
	s := r.sources[source]
	return s != nil && s.freeformLines > 0
}

// IsLeftOut reports whether a source must be excluded from the diagnosis: it belongs to another program in a bundle, or it
// was only parsed heuristically while another source has Raft lines in a known format. Pass it to timeline's Store.Discard.
func (r *Result) IsLeftOut(source string) bool {
	res := r.streams[r.sources[source]]
	if res == nil {
		return false
	}
	return res.hasOnlyBystanders() || r.hasExactLog && res.isHeuristicOnly()
}
