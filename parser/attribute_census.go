package parser

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// A census counts the lines in the window of a stream. It decides whether the stream is read by its words.
type census struct {
	total     int64 // lines; those after a final panic are its stack, and do not count
	lines     int   // that can be read by their words
	fields    int   // that continue such a line with the fields of its message
	raftTerms int   // with terms that only Raft has
	raft      int   // that name Raft
	commits   int   // with a commit index and nothing else
	elections int   // in which a node becomes the leader of a term
	messages  int   // with a message and its term
	exact     int   // that a dialect knows

	endsInPanic  bool
	hasExactLine bool // a dialect knows a line, a process ends, or a test harness states a violation
	hasExactRaft bool // a dialect shows a role, a leader, an election or a message
}

// linesPerRaftLine is the most lines that a log may have for each one that is understood by its words.
const linesPerRaftLine = 10

// isRaftLog reports whether the log is a Raft log in words of its own: some line can only be about Raft,
// a clear share of the lines is understood, and no dialect knows most of them. A log that shows an election and
// messages with terms is one however many other lines it has.
func (c *census) isRaftLog() bool {
	if c.elections > 0 && c.messages > 1 && c.exact == 0 {
		return true
	}
	isAboutRaft := c.raftTerms > 0 || c.commits > 2 || c.raft > 0 && 2*c.raft >= c.lines
	return isAboutRaft && int64(c.lines+c.fields)*linesPerRaftLine >= c.total && 3*c.exact < c.lines
}

// addItem takes an item at a line of the window.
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
	case it.Dialect == dialect.None, it.Role == item.FileHead, e.Kind == raftdiag.Garbled, sign == raftdiag.NoiseLine:
	case e.Kind == raftdiag.Panicked, sign == raftdiag.Died:
		c.hasExactLine, c.endsInPanic = true, true
	default:
		c.exact++
		c.hasExactLine = true
		c.hasExactRaft = c.hasExactRaft || showsRaft(e.Kind, sign)
	}
}

// addTerm takes an event that was parsed heuristically.
func (c *census) addTerm(e *raftdiag.Event) {
	switch {
	case !e.Has(raftdiag.HasTerm):
	case e.Kind == raftdiag.State && e.Role == raftdiag.Leader:
		c.elections++
	case e.Kind == raftdiag.Sent, e.Kind == raftdiag.Received:
		c.messages++
	}
}

// end takes the number of lines in the window, after all its items.
func (c *census) end(lines int64) {
	if !c.endsInPanic {
		c.total = lines
	}
}

func showsRaft(kind raftdiag.Kind, sign raftdiag.Sign) bool {
	return kind == raftdiag.Sent || kind == raftdiag.Received || kind == raftdiag.State ||
		sign == raftdiag.RoleTaken || sign == raftdiag.LeaderKnown || sign == raftdiag.LeaderLost || sign == raftdiag.CampaignBegun
}

// ByWords reports whether a source was read by its words: no dialect knows it.
func (r *Result) ByWords(source string) bool {
	s := r.sources[source]
	return s != nil && s.freeformLines > 0
}

// IsLeftOut reports whether a source must not be judged: it is another program's in a bundle, or all that is known of it comes from its words,
// and exact rules read the Raft lines of another source. Pass it to timeline's Store.Discard.
func (r *Result) IsLeftOut(source string) bool {
	res := r.streams[r.sources[source]]
	return res != nil && (res.hasOnlyBystanders() || r.hasExactLog && res.freeform.isRaftLog() && !res.freeform.hasExactLine)
}
