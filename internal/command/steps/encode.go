package steps

import (
	"encoding/binary"
	"encoding/json"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// Each event is encoded as
//
//	shape   an ID for its kind, its logged fields and the set of numbers that follow
//	lane    an ID for its writer, group and node; 0 repeats the previous event's
//	time    the timestamp and the line number, as deltas from the previous event
//	numbers the nonzero ones, in the order of the list below
//	rest    text, configuration, symptom, status and trace, if present
//
// A shape, lane or text is written in full on first use, and gets the next free ID.
// Numbers are varints (encoding/binary). Shape 0 sets the source of the events that
// follow.

// The numbers of an event, by their bit in a shape. The order is part of the format.
const (
	numType = iota
	numFrom
	numTo
	numTerm
	numLogTerm
	numIndex
	numCommit
	numEntries
	numEntryTerm
	numHint
	numSnapshot
	numPeer
	numMatch
	numNext
	numState
	numPending
	numInflight
	numRole
	numOldRole
	numVote
	numLead
	numApplied
	numFirst
	numLast
	numUnstable
	numCount
	numImmediate
	numPersisted
	numEntryType
	numSize
	numDuration

	// Flags without a number.
	isReject
	isPaused
	isActive
	isLearner

	// Optional parts after the numbers.
	hasText
	hasConfig
	hasSymptom
	hasStatus
	hasTrace
	hasCall
)

// A shape is the layout that many events share.
type shape struct {
	kind model.Kind
	set  model.Field
	what uint64 // bits of the list above
}

// An encoder writes the events of one file.
type encoder struct {
	buf    []byte
	shapes map[shape]uint32
	recent [64]struct {
		shape
		id uint32
	}
	texts   map[string]uint32
	lanes   uint32
	lane    uint32 // of the newest event
	time    model.Stamp
	line    int64
	source  string
	scratch []byte
}

// maxTexts limits the interned texts per file. Further texts are written in full each time.
const maxTexts = 1 << 16

func newEncoder() *encoder {
	return &encoder{shapes: map[shape]uint32{}, texts: map[string]uint32{}}
}

// A laneID is the number that a lane has in a file; 0 if it has none yet.
type laneID = uint32

// add writes an event. lane is the number of its lane here, which add sets if it is 0.
func (w *encoder) add(e *model.Event, lane *laneID) {
	if e.Pos.Source != w.source {
		w.source = strings.Clone(e.Pos.Source)
		w.buf = append(w.buf, 0)
		w.buf = appendString(w.buf, w.source)
		w.time, w.line = 0, 0
	}
	s := shape{kind: e.Kind, set: e.Set}
	b := w.scratch[:0]
	num := func(bit int, v uint64) {
		if v != 0 {
			s.what |= 1 << bit
			b = binary.AppendUvarint(b, v)
		}
	}
	flag := func(bit int, v bool) {
		if v {
			s.what |= 1 << bit
		}
	}
	num(numType, uint64(e.Type))
	num(numFrom, uint64(e.From))
	num(numTo, uint64(e.To))
	num(numTerm, uint64(e.Term))
	num(numLogTerm, uint64(e.LogTerm))
	num(numIndex, uint64(e.Index))
	num(numCommit, uint64(e.Commit))
	num(numEntries, e.Entries)
	num(numEntryTerm, uint64(e.EntryTerm))
	num(numHint, uint64(e.Hint))
	num(numSnapshot, uint64(e.Snapshot))
	num(numPeer, uint64(e.Peer))
	num(numMatch, uint64(e.Match))
	num(numNext, uint64(e.Next))
	num(numState, uint64(e.State))
	num(numPending, uint64(e.PendingSnapshot))
	num(numInflight, e.Inflight)
	num(numRole, uint64(e.Role))
	num(numOldRole, uint64(e.OldRole))
	num(numVote, uint64(e.Vote))
	num(numLead, uint64(e.Lead))
	num(numApplied, uint64(e.Applied))
	num(numFirst, uint64(e.First))
	num(numLast, uint64(e.Last))
	num(numUnstable, e.Unstable)
	num(numCount, e.Count)
	num(numImmediate, e.Immediate)
	num(numPersisted, e.Persisted)
	num(numEntryType, uint64(e.EntryType))
	num(numSize, e.Size)
	num(numDuration, uint64(e.Duration))
	flag(isReject, e.Reject)
	flag(isPaused, e.Paused)
	flag(isActive, e.RecentActive)
	flag(isLearner, e.Learner)
	flag(hasText, e.Text != "")
	flag(hasConfig, e.Config != nil)
	flag(hasSymptom, e.Symptom != nil)
	flag(hasStatus, e.Status != nil)
	flag(hasCall, e.Trace.Call != nil)
	flag(hasTrace, e.Trace != model.EventTrace{})
	w.scratch = b

	id, known := w.shape(s)
	out := binary.AppendUvarint(w.buf, uint64(id))
	if !known {
		out = binary.AppendUvarint(out, uint64(s.kind))
		out = binary.AppendUvarint(out, uint64(s.set))
		out = binary.AppendUvarint(out, s.what)
	}
	switch {
	case *lane == 0:
		w.lanes++
		*lane = w.lanes
		out = binary.AppendUvarint(out, uint64(*lane))
		out = appendString(out, e.Writer)
		out = appendString(out, e.Group)
		out = binary.AppendUvarint(out, uint64(e.Node))
	case *lane == w.lane:
		out = append(out, 0)
	default:
		out = binary.AppendUvarint(out, uint64(*lane))
	}
	w.lane = *lane
	out = binary.AppendVarint(out, int64(e.Time-w.time))
	out = binary.AppendVarint(out, e.Pos.Line-w.line)
	w.time, w.line = e.Time, e.Pos.Line
	w.buf = append(out, b...)
	if s.what>>hasText != 0 {
		w.rest(e)
	}
}

// shape returns the number of a shape, and whether it has been used before.
func (w *encoder) shape(s shape) (uint32, bool) {
	h := (uint64(s.set)*0x9e3779b97f4a7c15 ^ s.what*0xd6e8feb86659fd93 ^ uint64(s.kind)*0xa0761d6478bd642f) >> (64 - 6)
	at := &w.recent[h]
	if at.id != 0 && at.shape == s {
		return at.id, true
	}

	id, ok := w.shapes[s]
	if !ok {
		id = uint32(len(w.shapes) + 1)
		w.shapes[s] = id
	}

	at.shape, at.id = s, id
	return id, ok
}

func (w *encoder) rest(e *model.Event) {
	if e.Text != "" {
		w.text(e.Text)
	}

	if c := e.Config; c != nil {
		for _, list := range [...][]model.NodeID{c.Voters, c.VotersOutgoing, c.Learners, c.LearnersNext} {
			if list == nil {
				w.number(0)
				continue
			}
			w.number(uint64(len(list) + 1))
			for _, n := range list {
				w.number(uint64(n))
			}
		}
		w.number(boolBit(c.AutoLeave))
	}

	if y := e.Symptom; y != nil {
		w.number(uint64(y.Sign))
		w.number(uint64(y.Trouble))
		w.number(uint64(y.Level))
		w.number(uint64(y.Way))
		w.list(y.Self)
		w.list(y.Peer)
		w.number(uint64(len(y.Members)))

		for _, m := range y.Members {
			w.list(m.Words)
			w.number(boolBit(m.Learner))
		}

		if y.Condition == "" {
			w.text(y.What)
		} else {
			w.text(y.What + conditionMark + y.Condition)
		}

		w.number(uint64(y.Election))
		w.number(uint64(y.Heartbeat))
	}

	if e.Status != nil {
		b, err := json.Marshal(e.Status)
		if err != nil { // numbers, strings and lists always marshal
			panic(err)
		}
		w.buf = appendString(w.buf, string(b))
	}

	if e.Trace != (model.EventTrace{}) {
		w.trace(e.Trace)
	}
	if e.Trace.Call != nil {
		w.buf = appendString(w.buf, *e.Trace.Call)
	}
}

// trace writes the numbers, and then the rest as one text, which many events share.
func (w *encoder) trace(t model.EventTrace) {
	w.number(t.Seq)
	w.number(t.Request)
	w.number(t.Hash)
	shared := model.Event{Kind: model.Booted, Trace: model.EventTrace{Site: t.Site, Tracer: t.Tracer, Names: t.Names}}
	w.text(string(shared.AppendJSON(nil)))
}

func boolBit(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}

func (w *encoder) number(n uint64) { w.buf = binary.AppendUvarint(w.buf, n) }

// list writes texts; nil and an empty list differ.
func (w *encoder) list(list []string) {
	if list == nil {
		w.number(0)
		return
	}
	w.number(uint64(len(list) + 1))
	for _, s := range list {
		w.text(s)
	}
}

// text writes a text, or its number if it was written before.
func (w *encoder) text(s string) {
	if id, ok := w.texts[s]; ok {
		w.number(uint64(id))
		return
	}
	w.buf = append(w.buf, 0)
	w.buf = appendString(w.buf, s)
	if len(w.texts) < maxTexts {
		w.texts[strings.Clone(s)] = uint32(len(w.texts) + 1)
	}
}

func appendString(b []byte, s string) []byte {
	b = binary.AppendUvarint(b, uint64(len(s)))
	return append(b, s...)
}

// conditionMark separates a symptom's What from its Condition, which has no field in the file format.
const conditionMark = "\x00raises:"
