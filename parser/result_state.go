package parser

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
	"github.com/raftdiag/raftdiag/parser/internal/stamp"
	"github.com/raftdiag/raftdiag/systems"
)

// A State is the serialisable form of a Result, without the events. Join combines states.
type State struct {
	Sources  []SourceState
	Streams  []StreamState
	Archives []ArchiveState `json:",omitempty"`
	Notes    []string       `json:",omitempty"` // on copies of pipes

	OwnOutputs []string `json:",omitempty"` // the names of the skipped outputs of raftdiag
}

// A SourceState is the serialisable form of one source.
type SourceState struct {
	Name    string
	Path    string    `json:",omitempty"` // absolute; where its lines can be read again
	Label   string    `json:",omitempty"`
	Node    uint64    `json:",omitempty"` // from the label
	Pipe    bool      `json:",omitempty"`
	Copies  []string  `json:",omitempty"`
	Begin   []byte    `json:",omitempty"` // the first bytes of the file
	Size    int64     `json:",omitempty"`
	Written time.Time `json:",omitzero"`
	Packing uint8     `json:",omitempty"`
	Marks   []int64   `json:",omitempty"` // alternating lines and offsets, delta-encoded
	Archive int       `json:",omitempty"` // 1-based index in Archives

	Piece      int    `json:",omitempty"` // 1-based index among the pieces of a log that was joined by time
	FirstPiece string `json:",omitempty"`

	Converted, Turned, Counted bool   `json:",omitempty"`
	Format                     string `json:",omitempty"`
	System                     model.System
	Alarms                     []model.Alarm                    `json:",omitempty"`
	UnknownErrors              UnknownErrors                    `json:",omitzero"`
	OngoingErrors              OngoingErrors                    `json:",omitzero"`
	Versions                   map[model.System]systems.Version `json:",omitempty"`
	WriterVersions             map[string]rules.Versions        `json:",omitempty"`
	Tests                      []TestLine                       `json:",omitempty"`
	FailedTest                 int64                            `json:",omitempty"`
	Ending                     ending                           `json:",omitzero"`
	Mapped                     mappedLines                      `json:",omitzero"`

	Lines, Events, Garbled, LostEvents, Orphans, Undirected, Capped, Yearless int64 `json:",omitempty"`
	Stamped, FirstLine, Binary, Sniffed, OwnLines, Places, Erased             int64 `json:",omitempty"`

	LostToCap     longLines `json:",omitzero"`
	First, Last   model.Stamp
	LastOther     model.Stamp                 `json:",omitempty"`
	EitherDay     bool                        `json:",omitempty"`
	Damage        Damage                      `json:",omitempty"`
	Nodeless      map[string]NodelessFailures `json:",omitempty"`
	Records       RecordStats                 `json:",omitzero"`
	BadStatements []BadStatement              `json:",omitempty"`
	Flawed        flawedEvents                `json:",omitzero"`
	OwnNote       string                      `json:",omitempty"`
	IsDamaged     bool                        `json:",omitempty"`
	Error         string                      `json:",omitempty"`
	Seen          *Coverage                   `json:",omitempty"`
}

// An ArchiveState is an archive that held sources.
type ArchiveState struct {
	Name, Form string
	Passed     int
	Error      string `json:",omitempty"`
}

// A StreamState holds the evidence about the nodes in one log, including its rotated files.
type StreamState struct {
	Sources             []string
	Node                uint64       `json:",omitempty"` // from a label
	Zero, Speaks, Dated bool         `json:",omitempty"`
	WordsOnly, Exact    bool         `json:",omitempty"` // no exact rule read a line; exact rules read its Raft lines
	Reading             Verification `json:",omitzero"`
	Mentioned, Speakers []uint64
	Writers             []WriterState
}

// A WriterState is one process, as identified by the lines of a stream.
type WriterState struct {
	Name   string
	Merged bool `json:",omitempty"`
	Named  bool `json:",omitempty"` // it is merged, and every event names its node
	Dated  bool `json:",omitempty"`
	Server bool `json:",omitempty"` // a line proves that it is a Raft server
	Parts  []PartState
}

// A PartState is one of the concatenated logs of a writer.
type PartState struct {
	Said   uint64       `json:",omitempty"`
	Panics int          `json:",omitempty"`
	Traces []TraceState `json:",omitempty"`
}

// A TraceState is the Trace of a group. Groups with equal traces are merged under the name that sorts first.
type TraceState struct {
	Group string
	Trace
	Runs int     `json:",omitempty"`
	Zero []int64 `json:",omitempty"` // events without a node, by source
}

// A Trace is a log's evidence about which node wrote a group's lines.
type Trace struct {
	Self  uint64 `json:",omitempty"` // the sender of outgoing messages
	To    uint64 `json:",omitempty"` // the receiver of incoming messages
	ToAll bool   `json:",omitempty"` // all incoming messages agree on To
}

// restored holds the precomputed properties of a source that was rebuilt from a SourceState.
type restored struct {
	originalLines int64 // 0 if as many as lines
	format        string
	system        model.System
	alarms        []model.Alarm
	unknownErrors UnknownErrors
	ongoingErrors OngoingErrors
	freeformNote  string
	written       time.Time
	begin         []byte
	text          func(line int64) (string, bool)
}

// line returns line n, if it was saved.
func (r *restored) line(n int64) (string, bool) {
	if r.text == nil {
		return "", false
	}
	return r.text(n)
}

// A Turn is the position of a source in reading order.
type Turn struct {
	Source string
	Order  int
	GoesOn bool // it continues the log of the previous source
}

// Turns are the sources that were read, in the order in which Options.Open is called.
func (r *Result) Turns() []Turn {
	var out []Turn
	for s, res := range r.streams {
		out = append(out, Turn{s.name, s.order, res.st.sources[0] != s})
	}
	slices.SortFunc(out, func(a, b Turn) int { return a.Order - b.Order })
	return out
}

// State returns the serialisable form of r.
func (r *Result) State() *State {
	out := &State{OwnOutputs: r.ownOutputs}
	archives := map[*archive]int{}
	for _, h := range r.archives {
		a := ArchiveState{Name: h.name, Form: h.found.Form, Passed: h.found.Passed}
		if h.found.Err != nil {
			a.Error = h.found.Err.Error()
		}
		out.Archives = append(out.Archives, a)
		archives[h] = len(out.Archives)
	}

	for _, s := range r.all {
		x := s.state(r.streams[s])
		x.Archive, x.OngoingErrors = archives[s.archive], r.findOngoingErrors(s)
		out.Sources = append(out.Sources, x)
	}

	done := map[*resolver]bool{}
	for _, s := range r.all {
		if res := r.streams[s]; res != nil && !done[res] {
			done[res] = true
			out.Streams = append(out.Streams, res.state())
		}
	}

	for _, sp := range r.spools {
		if n := sp.note(); n != "" {
			out.Notes = append(out.Notes, n)
		}
	}
	return out
}

func (s *source) state(res *resolver) SourceState {
	x := SourceState{
		Name: s.name, Label: s.label, Node: uint64(s.node), Pipe: s.pipe, Copies: s.copies, Packing: uint8(s.kind), Written: s.written(),
		Converted: s.isConverted(), Format: s.fullFormat(), System: s.system(), Alarms: s.alarmList(),
		UnknownErrors: s.findUnknownErrors(), Versions: s.versions, WriterVersions: s.writerVersions, Tests: s.tests,
		Lines: s.lines, Events: s.events, Garbled: s.garbled, LostEvents: s.lostEvents, Orphans: s.orphans, Undirected: s.undirected,
		Erased: s.erased, Capped: s.capped, LostToCap: s.lostToCap, Yearless: s.yearless, Stamped: s.stamped, FirstLine: s.firstLine,
		Binary: s.binary, Sniffed: s.sniffed, OwnLines: s.freeformLines, Flawed: s.flawed, Records: s.recordStats, Nodeless: s.nodeless,
		First: s.first, Last: s.last, LastOther: s.lastOther, Damage: s.damage, EitherDay: s.dayOrder == stamp.AmbiguousOrder,
		BadStatements: s.badStatements, Piece: s.piece, FirstPiece: s.firstPiece, FailedTest: s.failedTest, Ending: s.ending,
		Mapped: s.mapped,
	}

	if n := s.originalLines(); n != s.lines {
		x.Places = n
	}
	if s.log != nil {
		x.Turned, x.Counted = s.log.Turned, s.log.Counted
	}
	if s.freeformLines > 0 {
		x.OwnNote = s.freeformNote(res)
	}
	if s.info != nil {
		x.Size = s.info.Size()
	}

	if s.err != nil {
		x.Error, x.IsDamaged = s.err.Error(), s.isDamaged
	}

	if s.coverage != nil {
		seen := *s.coverage
		seen.Err = nil
		x.Seen = &seen
	}

	if x.Converted || s.path == "" {
		return x
	}
	if abs, err := filepath.Abs(s.path); err == nil {
		x.Path, x.Begin = abs, s.readHead()
	}

	last := mark{}
	for _, m := range s.marks {
		x.Marks = append(x.Marks, m.line-last.line, m.offset-last.offset)
		last = m
	}
	return x
}

func (res *resolver) state() StreamState {
	out := StreamState{Node: uint64(res.node), Zero: res.countsFromZero(), Speaks: res.isProse(),
		Dated:     res.calendar.LatestWithYear != model.NoStamp,
		WordsOnly: res.isHeuristicOnly(), Exact: res.census.hasExactRaft,
		Reading: res.verification(), Mentioned: numbers(res.unnamed.mentioned), Speakers: numbers(res.unnamed.loggingNodes)}

	for _, s := range res.st.sources {
		out.Sources = append(out.Sources, s.name)
	}

	for _, w := range sortedWriters(res) {
		x := WriterState{Name: w.name, Merged: w.all.merged, Server: w.all.isServer, Dated: w.all.isDated,
			Named: w.all.merged && !w.all.hasUnnamed}
		for _, part := range w.all.list {
			x.Parts = append(x.Parts, PartState{Said: uint64(part.namedNode), Panics: part.panics, Traces: part.traces(len(w.all.list) == 1)})
		}
		out.Writers = append(out.Writers, x)
	}
	return out
}

func (id *identity) trace() Trace { return Trace{uint64(id.self), uint64(id.to), id.toAll} }

// numbers returns the sorted IDs as integers, which keeps NodeZero distinct from 0 in JSON.
func numbers(ids map[model.NodeID]bool) []uint64 {
	var out []uint64
	for _, n := range slices.Sorted(maps.Keys(ids)) {
		out = append(out, uint64(n))
	}
	return out
}

// traces lists the traces of a writer's groups, merging equal ones if dedupe is set.
func (w *writer) traces(dedupe bool) []TraceState {
	type class struct {
		Trace
		group string
	}

	at := map[class]int{}
	var out []TraceState
	for group, id := range w.idents {
		c := class{Trace: id.trace()}
		if group == "" || !dedupe {
			c.group = "\x00" + group
		}

		i, ok := at[c]
		if !ok {
			i = len(out)
			at[c] = i
			out = append(out, TraceState{Group: group, Trace: c.Trace})
		}

		t := &out[i]
		t.Group, t.Runs = min(t.Group, group), max(t.Runs, id.runs)
		for k, n := range id.zero {
			for len(t.Zero) <= k {
				t.Zero = append(t.Zero, 0)
			}
			t.Zero[k] += n
		}
	}

	slices.SortFunc(out, func(a, b TraceState) int { return strings.Compare(a.Group, b.Group) })
	return out
}

// Trace returns a source's evidence about the node behind a writer and group. It reports false if they have no lines.
func (r *Result) Trace(source, writer, group string) (Trace, bool) {
	if res := r.streams[r.sources[source]]; res != nil && res.writers[writer] != nil {
		if id := res.writers[writer].firstSender().idents[group]; id != nil {
			return id.trace(), true
		}
	}
	return Trace{}, false
}

// Follow adds a trace that Trace returned to a result that was joined from states.
func (r *Result) Follow(source, writer, group string, t Trace) {
	if res := r.streams[r.sources[source]]; res != nil && res.writers[writer] != nil {
		w := res.writers[writer].firstSender()
		if w.idents[group] == nil {
			w.idents[group] = &identity{group: group, w: w, self: model.NodeID(t.Self), to: model.NodeID(t.To), toAll: t.ToAll}
		}
	}
}

// A SplitError is returned by Join if the files of one log were read separately.
type SplitError struct{ Log, Other string }

func (e *SplitError) Error() string {
	return fmt.Sprintf("%s and %s are parts of one log but were scanned separately (hint: pass them to the same scan)", e.Log, e.Other)
}

// Join combines states into one result, as if their inputs had been read together in name order. text, which may be nil,
// returns a saved line of a source that cannot be reread.
func Join(states []*State, formats *Described, text func(source string, line int64) (string, bool)) (*Result, error) {
	r := &Result{sources: map[string]*source{}, streams: map[*source]*resolver{}, cursors: map[string]*cursor{}, formats: formats}
	var all []*source
	var notes []string
	known := map[string]*resolver{}
	for _, st := range states {
		var holders []*archive
		for _, a := range st.Archives {
			h := &archive{name: a.Name, found: &intake.Found{Form: a.Form, Passed: a.Passed, Archive: true}}
			if a.Error != "" {
				h.found.Err = errors.New(a.Error)
			}
			holders = append(holders, h)
		}

		r.archives = append(r.archives, holders...)
		for i := range st.Sources {
			x := &st.Sources[i]
			if r.sources[x.Name] != nil {
				return nil,
					fmt.Errorf("two logs are named %s (hint: scan each log once, and give the nodes distinct labels, as in m1=%s)", x.Name, x.Name)
			}
			s := x.source(text)
			if x.Archive > 0 {
				s.archive = holders[x.Archive-1]
				s.archive.logs = append(s.archive.logs, s)
			}
			r.sources[s.name] = s
			all = append(all, s)
		}

		for i := range st.Streams {
			res := st.Streams[i].resolver()
			for _, name := range st.Streams[i].Sources {
				known[name] = res
			}
		}
		notes = append(notes, st.Notes...)
		r.ownOutputs = append(r.ownOutputs, st.OwnOutputs...)
	}

	slices.SortFunc(r.ownOutputs, comparePaths)
	slices.SortStableFunc(all, func(a, b *source) int { return comparePaths(a.name, b.name) })
	slices.SortStableFunc(r.archives, func(a, b *archive) int { return comparePaths(a.name, b.name) })
	for _, st := range streams(all) {
		res := known[st.sources[0].name]
		for _, s := range st.sources {
			if known[s.name] != res {
				return nil, &SplitError{st.sources[0].name, s.name}
			}
			if res != nil {
				res.st, r.streams[s] = st, res
			}
		}
	}

	r.summarize(all, false)
	r.Notes = append(r.Notes, notes...)
	return r, nil
}

// comparePaths orders files as a walk through their directories finds them.
func comparePaths(a, b string) int {
	return slices.Compare(strings.Split(filepath.ToSlash(a), "/"), strings.Split(filepath.ToSlash(b), "/"))
}

func (x *SourceState) source(text func(string, int64) (string, bool)) *source {
	s := &source{
		name: x.Name, path: x.Path, label: x.Label, node: model.NodeID(x.Node), pipe: x.Pipe,
		copies: x.Copies, kind: intake.Packing(x.Packing),
		lines: x.Lines, events: x.Events, garbled: x.Garbled, lostEvents: x.LostEvents, orphans: x.Orphans, undirected: x.Undirected,
		erased: x.Erased, capped: x.Capped, lostToCap: x.LostToCap, yearless: x.Yearless, stamped: x.Stamped, firstLine: x.FirstLine,
		binary: x.Binary, sniffed: x.Sniffed, freeformLines: x.OwnLines, flawed: x.Flawed, recordStats: x.Records, nodeless: x.Nodeless,
		badStatements: x.BadStatements, mapped: x.Mapped,
		first: x.First, last: x.Last, lastOther: x.LastOther, damage: x.Damage, coverage: x.Seen, versions: x.Versions,
		writerVersions: x.WriterVersions,
		piece:          x.Piece, firstPiece: x.FirstPiece, tests: x.Tests, failedTest: x.FailedTest, ending: x.Ending,
	}

	known := &restored{format: x.Format, system: x.System, alarms: x.Alarms, unknownErrors: x.UnknownErrors,
		ongoingErrors: x.OngoingErrors,
		freeformNote:  x.OwnNote, written: x.Written, begin: x.Begin, originalLines: x.Places}
	if text != nil {
		known.text = func(line int64) (string, bool) { return text(x.Name, line) }
	}

	s.restored = known
	if x.Turned || x.Counted {
		s.log = &intake.Log{Turned: x.Turned, Counted: x.Counted}
	}
	if x.EitherDay {
		s.dayOrder = stamp.AmbiguousOrder
	}
	if x.Error != "" {
		s.err, s.isDamaged = errors.New(x.Error), x.IsDamaged
	}

	last := mark{}
	for i := 0; i+1 < len(x.Marks); i += 2 {
		last.line, last.offset = last.line+x.Marks[i], last.offset+x.Marks[i+1]
		s.marks = append(s.marks, last)
	}
	return s
}

func (x *StreamState) resolver() *resolver {
	res := &resolver{node: model.NodeID(x.Node), writers: map[string]*writerParts{}}
	res.stored, res.census.hasExactLine, res.census.hasExactRaft = *x, !x.WordsOnly, x.Exact
	if x.Dated {
		res.calendar.LatestWithYear = 1
	}

	res.unnamed.mentioned, res.unnamed.loggingNodes = map[model.NodeID]bool{}, map[model.NodeID]bool{}
	for _, n := range x.Mentioned {
		res.unnamed.mentioned[model.NodeID(n)] = true
	}

	for _, n := range x.Speakers {
		res.unnamed.loggingNodes[model.NodeID(n)] = true
	}

	for _, w := range x.Writers {
		all := &writerParts{merged: w.Merged, hasUnnamed: !w.Named, isServer: w.Server, isDated: w.Dated}
		res.writers[w.Name] = all
		for _, p := range w.Parts {
			part := newWriter(w.Name, all)
			part.namedNode, part.panics = model.NodeID(p.Said), p.Panics
			for _, t := range p.Traces {
				part.idents[t.Group] = &identity{group: t.Group, w: part, self: model.NodeID(t.Self),
					to: model.NodeID(t.To), toAll: t.ToAll, runs: t.Runs, zero: t.Zero}
			}
		}
	}
	return res
}

// Lost returns the reason why Text could not reread a line, or nil. It applies only to results from Join.
func (r *Result) Lost() error {
	r.texts.Lock()
	defer r.texts.Unlock()
	if len(r.lost) == 0 {
		return nil
	}
	return r.lost[0]
}

// readHead returns the first bytes of a file, which checkUnchanged uses as a fingerprint.
func (s *source) readHead() []byte {
	f, err := s.open()
	if err != nil {
		return nil
	}
	defer f.Close()
	head := make([]byte, 128)
	n, _ := io.ReadFull(f, head)
	return head[:n]
}

// checkUnchanged returns an error if the file of a restored source is missing or has been replaced.
func (s *source) checkUnchanged() error {
	if s.restored == nil {
		return nil
	}
	if _, err := os.Stat(s.path); err != nil {
		return fmt.Errorf("read %s again: %w", s.name, unwrapPath(err))
	}
	if !bytes.HasPrefix(s.readHead(), s.restored.begin) {
		return fmt.Errorf("read %s again: the file has been replaced", s.name)
	}
	return nil
}
