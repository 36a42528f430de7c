package events

import (
	"encoding/binary"
	"math/bits"
	"unsafe"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// A form is how the value of a key is read.
type form uint8

const (
	skipped form = iota
	asKind
	dependsOnKind // depends on the kind, which comes later in the line
	asTime
	asGroup
	asWriter
	asSource
	asLine
	asNumber
	asID
	asFlag
	asText
	asType
	asRole
	asOldRole
	asState
	asEntryType
	asDuration
	asConfig
	asCounter // a number; any other value belongs to the logger and is skipped
	asHash
	asSite
	asTracer
	asCall
)

// Bits in addition to those of model.Field, for the keys that every kind has.
const (
	seenKind model.Field = 1 << (63 - iota)
	seenTime
	seenNode
	seenGroup
	seenWriter
	seenSource
	seenLine
	seenSeq
	seenRequest
	seenHash
	seenAt
	seenFunc
	seenGuards
	seenTracer
	seenCall

	seenTrace  = seenSeq | seenRequest | seenHash | seenAt | seenFunc | seenGuards | seenTracer | seenCall
	seenAlways = seenKind | seenTime | seenNode | seenGroup | seenWriter | seenSource | seenLine | seenTrace
)

// A meaning describes how to decode one event key.
type meaning struct {
	bit model.Field
	how form
	at  uintptr // offset of a number, flag or enum in Event; 0 for other fields
}

var meanings = func() map[string]meaning {
	var e model.Event
	return map[string]meaning{
		"kind":             {seenKind, asKind, 0},
		"time":             {seenTime, asTime, 0},
		"node":             {seenNode, asID, unsafe.Offsetof(e.Node)},
		"group":            {seenGroup, asGroup, 0},
		"writer":           {seenWriter, asWriter, 0},
		"source":           {seenSource, asSource, 0},
		"line":             {seenLine, asLine, 0},
		"seq":              {seenSeq, asCounter, unsafe.Offsetof(e.Trace) + unsafe.Offsetof(e.Trace.Seq)},
		"request":          {seenRequest, asCounter, unsafe.Offsetof(e.Trace) + unsafe.Offsetof(e.Trace.Request)},
		"hash":             {seenHash, asHash, 0},
		"at":               {seenAt, asSite, 0},
		"func":             {seenFunc, asSite, 0},
		"guards":           {seenGuards, asSite, 0},
		"tracer":           {seenTracer, asTracer, 0},
		"covers":           {seenTracer, asTracer, 0},
		"tracer_process":   {seenTracer, asTracer, 0},
		"names":            {seenTracer, asTracer, 0},
		"sites":            {seenTracer, asTracer, 0},
		"call":             {seenCall, asCall, 0},
		"type":             {model.HasType, asType, unsafe.Offsetof(e.Type)},
		"from":             {model.HasFrom, asID, unsafe.Offsetof(e.From)},
		"to":               {model.HasTo, asID, unsafe.Offsetof(e.To)},
		"role":             {model.HasRole, asRole, unsafe.Offsetof(e.Role)},
		"old_role":         {model.HasOldRole, asOldRole, unsafe.Offsetof(e.OldRole)},
		"term":             {model.HasTerm, asNumber, unsafe.Offsetof(e.Term)},
		"vote":             {model.HasVote, asID, unsafe.Offsetof(e.Vote)},
		"lead":             {model.HasLead, asID, unsafe.Offsetof(e.Lead)},
		"log_term":         {model.HasLogTerm, asNumber, unsafe.Offsetof(e.LogTerm)},
		"index":            {model.HasIndex, asNumber, unsafe.Offsetof(e.Index)},
		"first":            {model.HasFirst, asNumber, unsafe.Offsetof(e.First)},
		"last":             {model.HasLast, asNumber, unsafe.Offsetof(e.Last)},
		"commit":           {model.HasCommit, asNumber, unsafe.Offsetof(e.Commit)},
		"applied":          {model.HasApplied, asNumber, unsafe.Offsetof(e.Applied)},
		"unstable":         {model.HasUnstable, asNumber, unsafe.Offsetof(e.Unstable)},
		"entries":          {model.HasEntries, asNumber, unsafe.Offsetof(e.Entries)},
		"entry_term":       {model.HasEntryTerm, asNumber, unsafe.Offsetof(e.EntryTerm)},
		"reject":           {model.HasReject, asFlag, unsafe.Offsetof(e.Reject)},
		"hint":             {model.HasHint, asNumber, unsafe.Offsetof(e.Hint)},
		"snapshot":         {model.HasSnapshot, asNumber, unsafe.Offsetof(e.Snapshot)},
		"done":             {model.HasDone, asFlag, unsafe.Offsetof(e.Done)},
		"of_snapshot":      {model.HasOfSnapshot, asFlag, unsafe.Offsetof(e.OfSnapshot)},
		"peer":             {model.HasPeer, asID, unsafe.Offsetof(e.Peer)},
		"match":            {model.HasMatch, asNumber, unsafe.Offsetof(e.Match)},
		"next":             {model.HasNext, asNumber, unsafe.Offsetof(e.Next)},
		"state":            {model.HasProgressState, asState, unsafe.Offsetof(e.Progress.State) + unsafe.Offsetof(e.Progress)},
		"paused":           {model.HasPaused, asFlag, unsafe.Offsetof(e.Paused)},
		"pending_snapshot": {model.HasPendingSnapshot, asNumber, unsafe.Offsetof(e.PendingSnapshot)},
		"recent_active":    {model.HasRecentActive, asFlag, unsafe.Offsetof(e.RecentActive)},
		"inflight":         {model.HasInflight, asNumber, unsafe.Offsetof(e.Inflight)},
		"learner":          {model.HasLearner, asFlag, unsafe.Offsetof(e.Learner)},
		"count":            {model.HasCount, asNumber, unsafe.Offsetof(e.Count)},
		"immediate":        {model.HasImmediate, asNumber, unsafe.Offsetof(e.Immediate)},
		"persisted":        {model.HasPersisted, asNumber, unsafe.Offsetof(e.Persisted)},
		"entry_type":       {model.HasEntryType, asEntryType, unsafe.Offsetof(e.EntryType)},
		"size":             {model.HasSize, asNumber, unsafe.Offsetof(e.Size)},
		"duration_ns":      {model.HasDuration, asDuration, 0},
		"config":           {model.HasConfig, asConfig, 0},
		"text":             {model.HasText, asText, 0},
	}
}()

// A keyStep is a node in a trie of the key sequences seen so far. Most lines have the same keys in the same order, so each
// key is resolved once, and decoding only compares a key with the known successors of the previous one.
type keyStep struct {
	text       string // the key with its quotes and colon
	word, mask [3]uint64
	meaning
	next  *keyStep   // first child
	other *keyStep   // next sibling
	kinds []*keyStep // the variant of this step for each kind, where the trie branches on it
	kind  model.Kind // if known at this point
	seen  model.Field
}

// maxKeySteps bounds the trie for logs with unusual keys.
const maxKeySteps = 1 << 12

// matches reports whether the key starts at b[i]. It may read beyond len(b).
func (s *keyStep) matches(b []byte, i int) bool {
	size := len(s.text)
	if i+size > len(b) || cap(b)-i < 24 {
		return i < len(b) && ascii.HasPrefix(b[i:], s.text)
	}
	// Compare all three words at once, since a branch on each would be hard to predict.
	p := (*[24]byte)(b[i : i+24])
	return binary.LittleEndian.Uint64(p[:])&s.mask[0]^s.word[0]|
		binary.LittleEndian.Uint64(p[8:])&s.mask[1]^s.word[1]|
		binary.LittleEndian.Uint64(p[16:])&s.mask[2]^s.word[2] == 0 &&
		(size <= 24 || ascii.HasPrefix(b[i+24:], s.text[24:]))
}

// setMeaning resolves the key for s.kind.
func (s *keyStep) setMeaning() {
	s.meaning = meanings[s.text[1:len(s.text)-2]]
	switch {
	case s.bit&^seenAlways != 0 && s.kind == model.NoKind:
		s.meaning = meaning{how: dependsOnKind}
	case s.bit&^(seenAlways|scan.KindFields[s.kind]) != 0:
		s.meaning = meaning{}
	}
	s.seen |= s.bit
}

// learnKey adds the key at b[i] as a new successor of s. It returns nil for a duplicate key or unusual syntax.
func (p *Reader) learnKey(s *keyStep, b []byte, i int) *keyStep {
	if i >= len(b) || b[i] != '"' || p.keySteps == maxKeySteps {
		return nil
	}

	end := scan.PlainEnd(b, i+1)
	if end+1 >= len(b) || b[end] != '"' || b[end+1] != ':' {
		return nil
	}
	switch string(b[i+1 : end]) {
	case "inferred", "counts_from_zero", "minus_one":
		return nil // these qualify other fields
	}

	n := &keyStep{text: string(b[i : end+2]), kind: s.kind, seen: s.seen, other: s.next}
	n.mask, n.word = ascii.MaskedWords(n.text)
	n.setMeaning()
	if n.bit&s.seen != 0 {
		return nil
	}

	s.next = n
	p.keySteps++
	return n
}

// stepForKind returns the variant of s for kind k, or nil if the trie is full.
func (p *Reader) stepForKind(s *keyStep, k model.Kind) *keyStep {
	if s.kinds == nil {
		s.kinds = make([]*keyStep, len(scan.KindFields))
	}

	n := s.kinds[k]
	if n == nil && p.keySteps < maxKeySteps {
		n = &keyStep{}
		*n = *s
		n.next, n.other, n.kinds, n.kind = nil, nil, nil, k
		n.setMeaning()
		s.kinds[k] = n
		p.keySteps++
	}
	return n
}

// A layout is the location of a field within an Event.
type layout struct {
	Offset uintptr
	Narrow bool // one byte wide rather than eight
	Known  bool
}

// FieldLayout returns the layout of the field with the given bit.
func FieldLayout(bit model.Field) layout { return fieldLayouts[bits.TrailingZeros64(uint64(bit))] }

// fieldLayouts is indexed by bit number. Only numbers, flags and enums have a layout.
var fieldLayouts = func() (layouts [65]layout) {
	for _, m := range meanings {
		if m.at != 0 && m.bit&seenAlways == 0 {
			layouts[bits.TrailingZeros64(uint64(m.bit))] = layout{Offset: m.at, Narrow: m.how != asNumber && m.how != asID, Known: true}
		}
	}
	return layouts
}()
