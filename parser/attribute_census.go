package parser

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A census classifies the lines in a stream's window, to decide whether the stream is parsed heuristically.
type census struct {
	total     int64 // all lines, except the stack trace after a final panic
	lines     int   // lines that can be parsed heuristically
	fields    int   // continuation lines with the fields of such a line's message
	raftTerms int   // lines with Raft-specific vocabulary
	raft      int   // lines that mention Raft by name
	commits   int   // lines with only a commit index
	elections int   // lines in which a node becomes the leader of a term
	messages  int   // lines with a message and its term
	exact     int   // lines in a known dialect

	packOfRaft, packOfOther dialect.ID // of the last line that showsRaft, and of the last other one

	endsInPanic  bool
	isStructured bool // see recordCensus
	usesLibrary  bool // a pack has recognised the Raft that runs, so the other lines are about something else
	hasExactLine bool // a line matched a dialect, a process exited, or a test harness reported a violation
	hasExactRaft bool // a dialect shows a role, a leader, an election or a message
}

// At least one line in linesPerRaftLine must parse heuristically for a log to count as a Raft log.
const linesPerRaftLine = 10

// isRaftLog reports whether the log is a Raft log in an unknown format: some line can only be about Raft, enough lines parse
// heuristically, and few match a dialect. A log with an election and messages with terms qualifies however many unrelated
// lines it has.
func (c *census) isRaftLog() bool {
	if c.usesLibrary || c.isStructured {
		return false
	}
	if c.elections > 0 && c.messages > 1 && c.exact == 0 {
		return true
	}
	oftenNamesRaft := c.raft > 0 && 2*c.raft >= c.lines
	isAboutRaft := c.raftTerms > 0 || c.commits > 2 || oftenNamesRaft
	return isAboutRaft && int64(c.lines+c.fields)*linesPerRaftLine >= c.total && 3*c.exact < c.lines
}

// addItem counts an item found at the given line of the window.
func (c *census) addItem(it *item.Item, line int64) {
	e := &it.Event
	if it.Dialect == dialect.None && e.Time == raftdiag.NoStamp {
		return
	}
	if line > c.total {
		c.total, c.endsInPanic = line, false
	}

	sign := raftdiag.OtherLine
	if e.Kind == raftdiag.SymptomSeen {
		sign = e.Symptom.Sign
	}

	switch {
	case it.Dialect == dialect.Freeform:
		c.hasExactLine = c.hasExactLine || it.Row&freeform.FromHarness != 0
	case it.Dialect == dialect.Fields && !c.isStructured: // one of a few among debug prints
		c.lines++
		c.raftTerms++
		c.addTerm(e)
	case it.Dialect == dialect.Openraft: // the program's other lines are not those of a Raft
		c.hasExactLine, c.hasExactRaft, c.usesLibrary = true, true, true
	case it.Dialect == dialect.None, it.Role == item.FileHead, e.Kind == raftdiag.Garbled, sign == raftdiag.NoiseLine:
	case e.Kind == raftdiag.Panicked, sign == raftdiag.Died:
		c.hasExactLine, c.endsInPanic = true, true
	default:
		c.exact++
		c.hasExactLine = true
		c.hasExactRaft = c.hasExactRaft || showsRaft(e.Kind, sign)
		if it.IsDistinctive {
			c.addPackLine(it.Dialect, showsRaft(e.Kind, sign))
		}
	}
}

// addPackLine notes a line of a distinctive dialect. A hand-written Raft may word its roles and elections as a library does, as in
// "became leader", so a library is recognised only by a line of another kind as well.
func (c *census) addPackLine(d dialect.ID, showsRaft bool) {
	if showsRaft {
		c.packOfRaft = d
	} else {
		c.packOfOther = d
	}
	c.usesLibrary = c.usesLibrary || c.packOfRaft == c.packOfOther
}

// addTerm counts the elections and messages among heuristically parsed events.
func (c *census) addTerm(e *raftdiag.Event) {
	switch {
	case !e.Has(raftdiag.HasTerm):
	case e.Kind == raftdiag.State && e.Role == raftdiag.Leader:
		c.elections++
	case e.Kind == raftdiag.Sent, e.Kind == raftdiag.Received:
		c.messages++
	}
}

// end records the number of lines in the window. Call it after the last addItem.
func (c *census) end(lines int64) {
	if !c.endsInPanic {
		c.total = lines
	}
}

func showsRaft(kind raftdiag.Kind, sign raftdiag.Sign) bool {
	switch sign {
	case raftdiag.RoleTaken, raftdiag.LeaderKnown, raftdiag.LeaderLost, raftdiag.CampaignBegun:
		return true
	}
	return kind == raftdiag.Sent || kind == raftdiag.Received || kind == raftdiag.State
}

// isHeuristicOnly reports whether everything known about a Raft log comes from heuristic parsing.
func (c *census) isHeuristicOnly() bool { return c.isRaftLog() && !c.hasExactLine }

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
	return res.hasOnlyBystanders() || r.hasExactLog && res.freeform.isHeuristicOnly()
}
