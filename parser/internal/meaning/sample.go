package meaning

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A Log is the sample of one log: consecutive lines, without those that an exact reader has taken.
type Log struct {
	Order int
	Lines []Line
	Total int64 // all lines that the sample spans
	Exact Exact

	IsListed bool                             // the user asks for its statements, whatever it is
	Label    model.NodeID                     // the user's
	NodeOf   func(writer string) model.NodeID // as the name of the writer or the file suggests
}

// Exact is what the exact readers have found in the lines that a sample spans.
type Exact struct {
	Lines       int
	Distinctive int // those in the wording of one library or server
	Described   int // messages that DescribeMessage has printed
	Nodes       map[model.NodeID]bool
	Stages      item.Stages // those that they would show

	// Named are the nodes of event lines whose names, such as raft-1, a statement would take for numbers. See [Exact.AddNames].
	Named map[model.NodeID]bool

	UsesLibrary      bool // a pack has recognised the Raft that runs
	IsOnLibrary      bool // that pack is a library's, and no server's
	KnowsTypeNumbers bool // it is etcd's raft or raft-rs
	HasCommits       bool
	HasMessages      bool
}

// A Line is one line of a sample.
type Line struct {
	record.Record
	Time          model.Stamp
	Writer, Group string // as its envelopes name them
	NamesRaft     bool
}

// A sample has the lines from which a reading is decided, and reads them again after each lesson.
type sample struct {
	*Reading
	reader  *Reader
	samples []*Log
	voices  []*voice

	lines      []*line // those that may have a meaning
	statements []*statement
	unjoined   []model.NodeID // names that belong to one of several writers

	isFrozen bool // an earlier reading is verified, so lessons may only be added
	isStale  bool // there are lessons that lines does not reflect
}

// A voice is a writer as far as the envelopes show it. It is one node, unless the log merges several.
type voice struct {
	log    *Log
	writer string
	lines  []*line

	node           model.NodeID // of its lines that name none
	isAnonymous    bool         // node is a placeholder
	isConcatenated bool         // other nodes write under the same name, earlier or later
}

// A line is a Line under the current reading.
type line struct {
	*Line
	voice *voice
	shape *shape
	plan  *plan // its first; may be nil
	e     model.Event

	node, peer model.NodeID // the writer, and the far end of a message
	term       model.Term   // its own, or else the last one of its node
}

// A statement has the lines that share a lesson.
type statement struct {
	*shape // of the first
	lines  []*line
}

// Decide returns the reading of a cluster's logs. previous is the reading that was used until now.
func Decide(previous *Reading, logs []*Log) *Reading {
	s := &sample{Reading: previous.next(), samples: logs, isFrozen: previous.isFinal()}
	s.reader = NewReader(item.NewContext(), s.Reading)
	s.listVoices()
	s.listStated()

	if s.IsStated() {
		declare(s, previous)
	} else {
		(&survey{sample: s}).guess(previous)
	}

	for _, vo := range s.voices {
		for _, l := range vo.lines {
			s.teach(l.shape.id, func(*lesson) {})
		}
	}
	return s.Reading
}

// run takes the lessons of each step in turn.
func (s *sample) run(steps ...func()) {
	for _, step := range steps {
		s.read()
		step()
	}
}

// listVoices splits the sample by writer, and wherever the clock jumps back as it does between concatenated logs.
func (s *sample) listVoices() {
	const rewind = model.Stamp(2 * time.Second)
	for _, log := range s.samples {
		s.setLog(log.Order, &logReading{nodes: map[string]model.NodeID{}})
		s.knowsTypeNumbers, s.Exact = s.knowsTypeNumbers || log.Exact.KnowsTypeNumbers, s.Exact|log.Exact.Stages
		if !s.isFrozen {
			maps.Copy(s.named, log.Exact.Named)
		}

		current, latest := map[string]*voice{}, map[string]model.Stamp{}
		lines := make([]line, len(log.Lines))

		for i := range log.Lines {
			l := &lines[i]
			l.Line = &log.Lines[i]
			vo := current[l.Writer]
			if isRewound := l.Time != model.NoStamp && latest[l.Writer]-l.Time > rewind && l.Time <= vo.start()+rewind; vo == nil || isRewound {
				next := &voice{log: log, writer: l.Writer, isAnonymous: true, isConcatenated: vo != nil}
				next.node = model.HashName(fmt.Sprint("\x00", len(s.voices)))
				if vo != nil {
					vo.isConcatenated = true
				}
				vo, current[l.Writer], s.voices = next, next, append(s.voices, next)
			}

			l.voice, vo.lines, latest[l.Writer] = vo, append(vo.lines, l), cmp.Or(l.Time, latest[l.Writer])
			s.lines = append(s.lines, l)
		}
	}

	for _, vo := range s.voices {
		vo.takeTimesFromCounters()
	}

	// 0 is read as a node until findNodeZero has decided. A line that occurs once and has no meaning will not get one.
	s.CountsFromZero, s.isStale = s.CountsFromZero || !s.isFrozen, true
	s.read()
	lines := map[string]int{}
	for _, st := range s.statements {
		lines[st.id] = len(st.lines)
	}
	s.lines = slices.DeleteFunc(s.lines, func(l *line) bool { return lines[l.shape.id] == 1 && !l.isOfRaft() })
}

// takeTimesFromCounters gives the lines without a time that of their counters, if those rise like a clock.
func (vo *voice) takeTimesFromCounters() {
	var c census
	if c.addCounters(vo); !c.hasCounter() {
		return
	}
	for _, l := range vo.lines {
		if l.Time == model.NoStamp && l.Counter > 0 {
			l.Time = timeOfCounter(l.Counter)
		}
	}
}

// start returns the first time of a voice. vo may be nil.
func (vo *voice) start() model.Stamp {
	if vo != nil {
		for _, l := range vo.lines {
			if l.Time != model.NoStamp {
				return l.Time
			}
		}
	}
	return model.NoStamp
}

// read applies the lessons so far to the lines.
func (s *sample) read() {
	if !s.isStale {
		return
	}
	s.isStale, s.reader.shapes, s.statements = false, nil, nil

	type speaker struct {
		node  model.NodeID
		group string
	}
	byID, terms := map[string]*statement{}, map[speaker]model.Term{}
	for _, l := range s.lines {
		s.readLine(l)
		if l.e.Has(model.HasTerm) {
			terms[speaker{l.node, l.e.Group}] = l.e.Term
		}
		l.term = terms[speaker{l.node, l.e.Group}]

		st := byID[l.shape.id]
		if st == nil {
			st = &statement{shape: l.shape}
			byID[l.shape.id], s.statements = st, append(s.statements, st)
		}
		st.lines = append(st.lines, l)
	}
}

func (s *sample) readLine(l *line) {
	e := &l.e
	l.shape, l.plan, *e = s.reader.shapeOf(&l.Record), nil, model.Event{}
	if len(l.shape.plans) > 0 {
		l.plan = l.shape.plans[0]
		s.reader.fill(e, l.plan, &l.Record)
	} else {
		e.Node, e.Group = s.nodeIn(l, v.Self), string(l.value(v.Group))
		if n, _, ok := record.ParseNumber(l.value(v.Term)); ok {
			e.Term, e.Set = model.Term(n), model.HasTerm
		}
	}

	e.Group = cmp.Or(e.Group, l.Group)
	l.node = cmp.Or(e.Node, l.voice.node)
	if !l.isMessage() {
		l.peer = cmp.Or(s.nodeIn(l, v.Peer), s.nodeIn(l, v.To), s.nodeIn(l, v.From))
		return
	}

	Orient(e, &l.plan.Shape, cmp.Or(e.Node, l.voice.namedNode()))
	own := e.From
	if l.peer = e.To; e.Kind == model.Received {
		own, l.peer = e.To, e.From
	}
	if e.Kind == model.NoKind {
		own, l.peer = 0, s.nodeIn(l, v.Peer)
	}
	l.node = cmp.Or(e.Node, own, l.voice.node)
}

// Orient decides the direction of a message by its writer self, where the words leave it open. self may be 0.
func Orient(e *model.Event, s *item.Shape, self model.NodeID) {
	switch {
	case self == 0 || e.Kind != model.NoKind && !s.HasWeakDirection:
	case s.NamesRequester && e.Type.IsResponse():
		e.Kind, e.To, e.From = model.Sent, e.From, 0
		if e.Set ^= model.HasFrom | model.HasTo; e.To == self {
			e.Kind = model.Received
		}
	case self == e.From:
		e.Kind = model.Sent
	case self == e.To, s.NamesRequester:
		e.Kind = model.Received
	}
}

func (vo *voice) namedNode() model.NodeID {
	if vo.isAnonymous {
		return 0
	}
	return vo.node
}

// value returns the value of a field, or nil.
func (l *line) value(f v.Field) []byte {
	if !l.shape.has(f) {
		return nil
	}
	return l.Slots[l.shape.at[f]-1].Value
}

// nodeIn returns the node in a field of a line, or 0.
func (s *sample) nodeIn(l *line, f v.Field) model.NodeID {
	if !l.shape.has(f) {
		return 0
	}
	use := asEnd
	if f == v.Self {
		use = asWriter
	}
	return s.reader.parseNode(l.value(f), use, &model.Event{})
}

func (l *line) isMessage() bool { return l.plan != nil && l.plan.IsMessage }

// isOfRaft reports whether the line has a meaning, or words that promise one.
func (l *line) isOfRaft() bool {
	return l.plan != nil || l.shape.has(v.Term, v.Match, v.PrevIndex) || l.shape.Naming > v.Generic
}

// isExchanged reports whether the line shows a request or a response that passes between two nodes.
func (l *line) isExchanged() bool {
	return l.isMessage() && !l.plan.IsFailure && requester(l.e.Type) != v.None
}

func (l *line) hasBothEnds() bool { return l.shape.has(v.From) && l.shape.has(v.To) }

// filter returns the lines for which keep is true.
func filter(lines []*line, keep func(*line) bool) (kept []*line) {
	for _, l := range lines {
		if keep(l) {
			kept = append(kept, l)
		}
	}
	return kept
}

// isMost reports whether n is nearly all of a total that is not 0. Logs lose lines, and nodes have faults.
func isMost(n, total int) bool { return total > 0 && 10*n >= 9*total }

// fewLines is the least number of lines from which values teach anything.
const fewLines = 3

// learnKey gives a key another meaning, unless it is the user's or has been verified.
func (s *sample) learnKey(k *record.Key, f v.Field) {
	if _, isKnown := s.keys[k.Path]; !k.IsMapped && !(isKnown && s.isFrozen) && s.fieldOf(k) != f {
		s.keys[k.Path], s.isStale = f, true
	}
}

// learn changes the lesson of a statement, unless it is documented or has been verified.
func (s *sample) learn(st *statement, change func(*lesson)) {
	if !st.IsDocumented && !s.Reading.statements[st.id].isVerified {
		s.teach(st.id, change)
		s.isStale = true
	}
}
