package parser

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/meaning"
)

// A Statement is one kind of line that no rule matches, and how it was understood.
type Statement struct {
	Text    string // without its values, as a format file names it
	Label   string // the values that tell its kinds apart, such as a type of message; may be empty
	Kind    string // of its events; "message" if the writer's ID gives the direction; empty if it is not read
	Type    string // of its messages, if it has any
	Problem string // why its lines, or one of their fields, cannot be read; empty if they can
	Lines   int64
	Fields  []FieldUse

	Sample  string // its first line
	Writers []StatementCount
	Stages  Stages // those that it shows

	// IsVerified reports whether its counts agree with those of another stage, or its index rises as a commit index does.
	IsVerified bool

	// IsRepeat is set if it is not read because another statement logs the same messages.
	IsRepeat bool `json:",omitempty"`

	// IsDocumented is set if it is one of the statements of raftdiag explain logging, which are read exactly. The meanings of its
	// fields are then the documented keys.
	IsDocumented bool `json:",omitempty"`

	// MentionsRaft is set if it has a word or a key of messages or writes.
	MentionsRaft bool `json:",omitempty"`
}

// A FieldUse is a key of a record, with dots if it is nested, and its meaning in a format file. An unused key has none.
type FieldUse struct{ Key, Meaning string }

// A StatementCount has the lines of a statement that one node has written.
type StatementCount struct {
	Node        string // the name of the writer or the log if the node is unknown
	Lines       int64
	First, Last model.Stamp
	LastAt      model.Position
}

// Stages is a set of the steps of a write: an append is sent and received, its response is sent and received, and before and
// after those it is proposed and committed.
type Stages uint8

// The stages.
const (
	AppendSent       = Stages(item.Sent)
	AppendReceived   = Stages(item.Received)
	ResponseSent     = Stages(item.Answered)
	ResponseReceived = Stages(item.Heard)
	WriteProposed    = Stages(item.Proposed)
	WriteCommitted   = Stages(item.Committed)
)

// A Verification says how far the counts of a cluster's lines bear out the reading of a log.
type Verification struct {
	IsOfProgram bool   `json:",omitempty"` // its statements were read; the other fields are zero otherwise
	Problem     string `json:",omitempty"` // why the reading is not verified; empty if it is
	Untrusted   Stages `json:",omitempty"` // a missing line there is no missing message
	Generic     Stages `json:",omitempty"` // their statements log any type of message
	Exact       Stages `json:",omitempty"` // built-in formats show them

	IsMapped       bool `json:",omitempty"` // a mapping has read it, and nothing was guessed
	IsContradicted bool `json:",omitempty"` // no fault of the cluster can explain Problem
}

// Verification returns that of a source.
func (r *Result) Verification(source string) Verification {
	return r.streams[r.sources[source]].verification()
}

func (r *resolver) verification() Verification {
	switch {
	case r == nil:
	case r.reading == nil:
		return r.stored.Reading
	case r.reading.UseOf(r.order()).IsOfProgram():
		return Verification{true, r.reading.Problem, Stages(r.reading.Untrusted), Stages(r.reading.Generic), Stages(r.reading.Exact),
			r.reading.IsClosed(), r.reading.IsContradicted()}
	}
	return Verification{}
}

// isVerified reports whether the counts of a source bear out its reading, so that its other lines hide no stage.
func (r *Result) isVerified(s *source) bool {
	v := r.streams[s].verification()
	return v.IsOfProgram && v.Problem == ""
}

// ShiftsIndexes reports whether some events have [model.ShiftedIndexes].
func (r *Result) ShiftsIndexes() bool {
	return slices.ContainsFunc(r.all, func(s *source) bool {
		res := r.streams[s]
		return res != nil && res.reading != nil && res.reading.IsShifted
	})
}

// readingNotes returns the warnings about the readings of all logs.
func (r *Result) readingNotes() (notes []string) {
	seen := map[*meaning.Reading]bool{nil: true}
	for _, s := range r.all {
		res := r.streams[s]
		if res == nil || seen[res.reading] {
			continue
		}

		seen[res.reading] = true
		notes = append(notes, res.reading.Warnings...)
		if res.reading.HasCounter(res.order()) && res.reading.UseOf(res.order()).IsOfProgram() {
			notes = append(notes, "these logs have a counter and no clock; the durations in this report assume 0.1 ms for each count")
		}
	}

	slices.Sort(notes)
	return slices.Compact(notes)
}

// These limits bound the memory for a log in which every line is different. A statement with a meaning is always counted.
const (
	maxStatements = 256
	maxWriters    = 16
)

// statementTallies count the lines of a source by statement.
type statementTallies struct {
	list     []*statementTally
	byKey    map[[2]string]*statementTally
	byShape  map[*item.Statement]*statementTally // a cache; nil for those beyond the limit
	frequent []cachedTally                       // some of byShape, which a scan finds sooner
}

type cachedTally struct {
	of *item.Statement
	*statementTally
}

type statementTally struct {
	item.Statement
	line    int64 // its first
	lines   int64
	writers []writerTally
}

type writerTally struct {
	node        model.NodeID
	names       *[]string
	writer      string
	lines, line int64
	first, last model.Stamp
}

// countStatement counts an item of package meaning at a line of the source.
func (s *source) countStatement(it *item.Item, at int64) {
	e, shape := &it.Event, it.Shape
	for _, flaw := range shape.Flaws {
		s.countBadStatement(shape.Text, flaw, at)
	}
	if isOnlyFlaw := len(shape.Flaws) > 0 && !shape.IsDocumented; isOnlyFlaw {
		return
	}
	if shape.IsAdditional && it.Role != item.UnreadLine {
		return
	}
	if shape.IsUnread {
		s.recordStats.Unread.add(s.originalLine(at), shape.Problem)
	}

	t := s.statements.find(shape.Statement, at)
	if t == nil {
		return
	}
	t.lines++

	i := 0
	for i < len(t.writers) && (t.writers[i].node != e.Node || t.writers[i].writer != e.Writer) {
		i++
	}
	if i == maxWriters {
		return
	}
	if i == len(t.writers) {
		t.writers = append(t.writers, writerTally{node: e.Node, names: e.Trace.Names, writer: e.Writer, first: e.Time})
	}

	w := &t.writers[i]
	w.lines, w.line, w.last = w.lines+1, at, max(w.last, e.Time)
}

func (ts *statementTallies) find(st *item.Statement, at int64) *statementTally {
	for _, known := range ts.frequent {
		if known.of == st {
			return known.statementTally
		}
	}

	t, isCached := ts.byShape[st]
	if isCached {
		const mostFrequent = 32 // the statements of a write, from two readers
		if st.IsDocumented && len(ts.frequent) < mostFrequent {
			ts.frequent = append(ts.frequent, cachedTally{st, t})
		}
		return t
	}
	if ts.byKey == nil {
		ts.byKey = map[[2]string]*statementTally{}
	}
	if ts.byShape == nil || len(ts.byShape) > 16*maxStatements {
		ts.byShape = map[*item.Statement]*statementTally{}
	}

	key := [2]string{st.Key, fmt.Sprint(st.Meaning, st.Message, st.IsDocumented)}
	t = ts.byKey[key]
	if isFull := len(ts.list) >= maxStatements && (st.Meaning == "" || len(ts.list) >= 2*maxStatements); t == nil && !isFull {
		t = &statementTally{Statement: *st, line: at}
		t.Fields = nil
		ts.byKey[key], ts.list = t, append(ts.list, t)
	}

	if t != nil {
		t.Fields, t.Problem, t.Stages = joinFields(t.Fields, st.Fields), cmp.Or(t.Problem, st.Problem), t.Stages|st.Stages
		t.IsVerified = t.IsVerified || st.IsVerified
	}
	ts.byShape[st] = t
	return t
}

// joinFields adds the fields of another shape of a statement.
func joinFields[F item.FieldUse | FieldUse](list, more []F) []F {
	const maxFields = 64
	for _, f := range more {
		i := slices.IndexFunc(list, func(o F) bool { return FieldUse(o).Key == FieldUse(f).Key })
		switch {
		case i >= 0 && FieldUse(list[i]).Meaning == "":
			list[i] = f
		case i < 0 && len(list) < maxFields:
			list = append(list, f)
		}
	}
	return list
}

// Statements returns the kinds of line that no rule matches in the logs of programs on Raft, the most frequent first.
func (r *Result) Statements() []Statement {
	var lists [][]Statement
	for _, s := range r.all {
		lists = append(lists, r.listStatements(s))
	}
	return joinStatements(lists...)
}

func (r *Result) listStatements(s *source) (list []Statement) {
	for _, t := range s.statements.list {
		x := Statement{Text: t.Text, Label: t.Label, Kind: t.Meaning, Type: t.Message, Problem: t.Problem, Lines: t.lines,
			Stages: Stages(t.Stages), IsVerified: t.IsVerified, IsRepeat: t.IsRepeat, IsDocumented: t.IsDocumented,
			MentionsRaft: t.MentionsRaft}
		x.Sample = r.rawLine(s, t.line)
		for _, f := range t.Fields {
			x.Fields = append(x.Fields, FieldUse(f))
		}
		for _, w := range t.writers {
			x.Writers = append(x.Writers, StatementCount{r.nameWriter(s, w), w.lines, w.first, w.last,
				model.Position{Source: s.name, Line: s.originalLine(w.line)}})
		}
		list = append(list, x)
	}
	return joinStatements(list)
}

func (r *Result) nameWriter(s *source, w writerTally) string {
	n := w.node
	if n == 0 {
		n = r.Node(s.name, w.writer, "")
	}
	if n == 0 {
		return cmp.Or(w.writer, s.name)
	}
	return cmp.Or(r.streams[s].reading.NameOf(n), n.String())
}

// joinStatements adds up the statements of several logs, and returns the most frequent first.
func joinStatements(lists ...[]Statement) (joined []Statement) {
	at := map[[5]string]int{}
	for _, x := range slices.Concat(lists...) {
		key := [5]string{x.Text, x.Label, x.Kind, x.Type, fmt.Sprint(x.IsDocumented)}
		if _, ok := at[key]; !ok {
			at[key] = len(joined)
			joined = append(joined, Statement{Text: x.Text, Label: x.Label, Kind: x.Kind, Type: x.Type, Sample: x.Sample,
				IsRepeat: x.IsRepeat, IsDocumented: x.IsDocumented, MentionsRaft: x.MentionsRaft})
		}

		sum := &joined[at[key]]
		sum.Lines, sum.Stages, sum.IsVerified = sum.Lines+x.Lines, sum.Stages|x.Stages, sum.IsVerified || x.IsVerified
		sum.Fields, sum.Problem = joinFields(sum.Fields, x.Fields), cmp.Or(sum.Problem, x.Problem)
		for _, w := range x.Writers {
			sum.addWriter(w)
		}
	}

	slices.SortStableFunc(joined, func(a, b Statement) int { return cmp.Compare(b.Lines, a.Lines) })
	return joined
}

func (x *Statement) addWriter(w StatementCount) {
	i, ok := slices.BinarySearchFunc(x.Writers, w, func(a, b StatementCount) int { return compareNatural(a.Node, b.Node) })
	if !ok {
		x.Writers = slices.Insert(x.Writers, i, w)
		return
	}

	sum := &x.Writers[i]
	sum.Lines, sum.First = sum.Lines+w.Lines, min(sum.First, w.First)
	if w.Last >= sum.Last {
		sum.Last, sum.LastAt = w.Last, w.LastAt
	}
}

// rawLine returns a line as it is written, or the empty string if it cannot be read again. A long one is cut.
func (r *Result) rawLine(s *source, line int64) string {
	const longestSample = 4 << 10
	r.texts.Lock()
	defer r.texts.Unlock()

	c := r.openCursor(s)
	r.makeSeekable(c, s)
	raw, err := c.seek(s, line)
	if err != nil {
		c.close()
		return ""
	}

	raw = r.Masker().shorten(raw, longestSample)
	return string(bytes.ToValidUTF8(bytes.TrimSpace(raw[:min(len(raw), longestSample)]), nil))
}
