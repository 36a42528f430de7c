package timeline

import (
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A record is one event in 64 bytes without pointers, so that the garbage collector need not scan millions of them. The
// meaning of a, b, c and d depends on the kind; see pack and unpack. An event that does not fit is stored in Store.wide, and
// a is its index there.
type record struct {
	time  int64
	line  uint32
	kind  model.Kind
	mtype model.MessageType
	flags uint16
	set   uint64 // fields in the low 46 bits, extended in bit 46, wide in bit 47, the source in the high 16
	from  uint16 // interned node: sender, vote or peer
	to    uint16 // interned node: receiver or leader
	text  uint32 // interned text, or the offset of an extension
	a, b  uint64
	c, d  uint64
}

const (
	flagReject uint16 = 1 << iota
	flagPaused
	flagRecent
	flagLearner
	roleShift    = 4  // 3 bits
	oldRoleShift = 7  // 3 bits
	stateShift   = 10 // 2 bits: progress state
	entryShift   = 12 // 2 bits: entry type
	repeatShift  = 14 // 2 bits: how many repeats of the row were dropped, at most three

	// flagLoose stands for InferredOrder, for which the fields have no bit left. Only a Progress row can be paused.
	flagLoose = flagPaused

	// These stand for HasDone and its value, likewise in flags that only a Progress row uses.
	flagHasDone = flagRecent
	flagDone    = flagLearner

	// flagOfSnapshot stands for OfSnapshot, in the place of the type of an entry, which no message has.
	flagOfSnapshot = 1 << entryShift

	// The fields that say how a line counts are stored lower, in the bits of those that no packed event has.
	numberingFields = model.ShiftedIndexes | model.NegativeIndex | model.NegativeTerm
	packedNumbering = model.HasStatus | model.InferredText | model.InferredNode
	numberingFactor = numberingFields / packedNumbering

	extendedBit = 1 << 46
	wideBit     = 1 << 47
	setMask     = 1<<46 - 1
	srcShift    = 48
)

func (r *record) source() int            { return int(r.set >> srcShift) }
func (r *record) has(f model.Field) bool { return model.Field(r.set&setMask)&f == f }
func (r *record) isWide() bool           { return r.set&wideBit != 0 }
func (r *record) isExtended() bool       { return r.set&extendedBit != 0 }
func (r *record) role() model.Role       { return model.Role(r.flags >> roleShift & 7) }
func (r *record) repeatCount() int       { return int(r.flags >> repeatShift) }
func (r *record) isReject() bool         { return r.flags&flagReject != 0 }

// isLoose reports whether an author has placed the line, so that it may precede or follow its step.
func (r *record) isLoose() bool { return r.flags&flagLoose != 0 && r.kind != model.ProgressRow }

// isOfSnapshot reports whether the record of a message responds to a snapshot.
func (r *record) isOfSnapshot() bool { return r.flags&flagOfSnapshot != 0 }

// isMessage reports whether the record is a sent or received message.
func (r *record) isMessage() bool {
	return r.kind == model.Sent || r.kind == model.Received || r.kind == model.HandedOver
}

// shows reports whether the record is a packed event of kind k with the fields f.
func (r *record) shows(k model.Kind, f model.Field) bool {
	return r.kind == k && !r.isWide() && r.has(f)
}

// contentKey returns the record without its position, so that equal keys mean the same content at
// the same time.
func (r *record) contentKey(s *Store) record {
	x := *r
	x.line, x.text = 0, s.textKey(r)
	x.flags &= 1<<repeatShift - 1
	x.set &= setMask | wideBit
	if r.isWide() {
		x.a = s.contentIDs[r.a]
	}
	return x
}

// hasSameContent reports whether two records have the same content and timestamp.
func (r *record) hasSameContent(o *record, s *Store) bool {
	if r.time != o.time || r.kind != o.kind {
		return false
	}

	sameNumbers := r.b == o.b && r.c == o.c && r.d == o.d
	sameChannel := r.mtype == o.mtype && r.from == o.from && r.to == o.to
	if !sameNumbers || !sameChannel {
		return false
	}

	sameFlags := (r.flags^o.flags)&(1<<repeatShift-1) == 0 && (r.set^o.set)&(setMask|wideBit) == 0
	if !sameFlags || s.textKey(r) != s.textKey(o) {
		return false
	}
	return r.a == o.a || r.isWide() && s.contentIDs[r.a] == s.contentIDs[o.a]
}

func packUint32s(hi, lo uint64) (uint64, bool) {
	const limit = 1 << 32
	return hi<<32 | lo&(limit-1), hi < limit && lo < limit
}

// pack stores e in r, except for its source. It reports false if e does not fit.
//
// It normalizes messages in two ways. If the sender is known, the peer becomes the receiver. Entries, hint, snapshot and
// count share one field, since no message has more than one of them.
func (f *sourceFeed) pack(r *record, e *model.Event) bool {
	set := e.Set
	if e.Kind != model.ProgressRow {
		set &^= model.InferredOrder | model.HasDone | model.HasOfSnapshot
	}

	fitsHeader := uint64(e.Pos.Line) < 1<<32 && set&^numberingFields <= setMask && set&packedNumbering == 0
	set = set&^numberingFields | set&numberingFields/numberingFactor
	fitsFlags := e.Role|e.OldRole <= 7 && e.Progress.State <= 3 && e.EntryType <= 3
	if !fitsHeader || !fitsFlags || e.Config != nil {
		return false
	}

	// Assign field by field: copying a freshly built record stalls on store forwarding.
	*r = record{}
	r.time, r.line, r.kind, r.mtype, r.set = int64(e.Time), uint32(e.Pos.Line), e.Kind, e.Type, uint64(set)
	r.flags = uint16(e.Role)<<roleShift | uint16(e.OldRole)<<oldRoleShift |
		uint16(e.Progress.State)<<stateShift | uint16(e.EntryType)<<entryShift
	if e.Reject {
		r.flags |= flagReject
	}
	if e.Has(model.InferredOrder) {
		r.flags |= flagLoose
	}
	if e.Text != "" {
		r.text = f.internText(e.Text)
	}

	ok1, ok2 := true, true
	switch e.Kind {
	case model.Sent, model.Received, model.HandedOver, model.SendFailed, model.StepFailed, model.Created, model.Stepped:
		from, to := e.From, e.To
		if e.Has(model.HasPeer) {
			if from != 0 && to != 0 && to != e.Peer {
				return false // the transport's peer differs from the addressee
			}
			if to == 0 && from != 0 {
				to = e.Peer
				r.set = r.set&^uint64(model.HasPeer) | uint64(model.HasTo)
			} else if from == 0 {
				from = e.Peer
			} else {
				r.set &^= uint64(model.HasPeer)
			}
		}

		if e.Has(model.HasDone) {
			r.flags |= flagHasDone
		}
		if e.Done {
			r.flags |= flagDone
		}
		if e.OfSnapshot {
			r.flags |= flagOfSnapshot
		}

		r.from, r.to = f.internNode(from), f.internNode(to)
		r.a, ok1 = packUint32s(uint64(e.Term), uint64(e.LogTerm))
		r.b, r.c = uint64(e.Index), uint64(e.Commit)
		tail, others := e.Entries, uint64(model.HasHint|model.HasSnapshot|model.HasCount)
		if uint64(e.Hint)|uint64(e.Snapshot)|e.Count != 0 {
			for _, x := range [...]struct {
				n   uint64
				bit model.Field
			}{{uint64(e.Hint), model.HasHint}, {uint64(e.Snapshot), model.HasSnapshot}, {e.Count, model.HasCount}} {
				if x.n == 0 {
					continue
				}
				if tail != 0 {
					return false
				}
				tail, others = x.n, others&^uint64(x.bit)
			}
		}

		if tail != 0 {
			r.set &^= others
		}
		r.d, ok2 = packUint32s(uint64(e.EntryTerm), tail)
	case model.State, model.RoleChanged, model.HardStateSaved:
		r.from, r.to = f.internNode(e.Vote), f.internNode(e.Lead)
		r.a, r.b, r.c, r.d = uint64(e.Term), uint64(e.Commit), uint64(e.Applied), uint64(e.Last)
	case model.Ready:
		r.from, r.to = f.internNode(e.Vote), f.internNode(e.Lead)
		r.a, ok1 = packUint32s(e.Immediate, e.Persisted)
		r.b, ok2 = packUint32s(e.Entries, e.Count)
		r.c, r.d = uint64(e.Term), uint64(e.Commit)
	case model.ProgressRow:
		r.from = f.internNode(e.Peer)
		if e.Paused {
			r.flags |= flagPaused
		}
		if e.RecentActive {
			r.flags |= flagRecent
		}
		if e.Learner {
			r.flags |= flagLearner
		}
		r.a, r.b, r.c, r.d = uint64(e.Match), uint64(e.Next), uint64(e.PendingSnapshot), e.Inflight
	case model.LogRow:
		if e.First >= 1<<32 || e.Text != "" {
			return false
		}
		r.text = uint32(e.First) // a LogRow has no text
		r.a, r.b, r.c, r.d = uint64(e.Last), uint64(e.Commit), uint64(e.Applied), e.Unstable
	case model.Committed:
		r.a, r.b, r.c = uint64(e.First), uint64(e.Last), uint64(e.Commit)
		r.d, ok1 = packUint32s(uint64(e.Term), e.Count)
	case model.EntryCommitted, model.Proposed, model.Proposing, model.Waiting, model.Replied,
		model.Applied, model.ProposalDropped, model.ProposalTimedOut, model.Slow, model.ApplyFailed:
		r.to = f.internNode(e.Lead)
		r.a, r.b, r.c = uint64(e.Index), uint64(e.Term), e.Size|e.Count
		// Size and Count share field c, and HasCount selects between them.
		displaced := e.Count
		if e.Has(model.HasCount) {
			displaced = e.Size
		}
		if displaced != 0 || e.Duration < 0 {
			return false
		}
		r.d = uint64(e.Duration)
		if e.Has(model.HasEntryTerm) { // of Applied, which has no duration
			r.d = uint64(e.EntryTerm)
		}
	case model.Appended, model.SnapshotCreated, model.SnapshotReceived, model.SnapshotInstalled:
		r.a, r.b, r.c, r.d = uint64(e.Index), uint64(e.Term), e.Count, uint64(e.Last)
	case model.Outgoing:
		r.a = e.Count
	case model.Panicked:
		r.a, r.b, r.c, r.d = uint64(e.Index), uint64(e.Term), uint64(e.Commit), uint64(e.Last)
	case model.Misconfigured:
		r.from = f.internNode(e.Peer)
	case model.Stopped, model.StorageFailed, model.Garbled, model.Injected, model.Untraced:
	default:
		return false
	}
	return ok1 && ok2
}

// unpack is the inverse of pack. It does not set the source, node or group.
func unpack(r *record, e *model.Event, nodes []model.NodeID, texts []string) {
	*e = model.Event{} // a literal with fields would be built apart, and copied
	e.Kind, e.Set, e.Time, e.Role = r.kind, model.Field(r.set&setMask), model.Stamp(r.time), r.role()
	e.OldRole, e.EntryType = model.Role(r.flags>>oldRoleShift&7), model.EntryType(r.flags>>entryShift&3)
	e.Set = e.Set&^packedNumbering | e.Set&packedNumbering*numberingFactor

	if r.kind == model.LogRow {
		e.First = model.Index(r.text)
	} else {
		e.Text = texts[r.text]
	}

	if r.isLoose() {
		e.Set |= model.InferredOrder
	}

	e.Pos.Line = int64(r.line)
	e.Type, e.Reject = r.mtype, r.isReject()
	from, to := nodes[r.from], nodes[r.to]
	switch r.kind {
	case model.Sent, model.Received, model.HandedOver, model.SendFailed, model.StepFailed, model.Created, model.Stepped:
		if e.Has(model.HasPeer) {
			e.Peer = from
		} else {
			e.From = from
		}

		if r.flags&flagHasDone != 0 {
			e.Done, e.Set = r.flags&flagDone != 0, e.Set|model.HasDone
		}
		if r.isOfSnapshot() {
			e.OfSnapshot, e.EntryType, e.Set = true, 0, e.Set|model.HasOfSnapshot
		}

		e.To = to
		e.Term, e.LogTerm = model.Term(r.a>>32), model.Term(uint32(r.a))
		e.Index, e.Commit = model.Index(r.b), model.Index(r.c)
		e.EntryTerm = model.Term(r.d >> 32)
		tail := uint64(uint32(r.d))

		switch {
		case e.Has(model.HasHint) && tail != 0:
			e.Hint = model.Index(tail)
		case e.Has(model.HasSnapshot) && tail != 0:
			e.Snapshot = model.Index(tail)
		case e.Has(model.HasCount) && tail != 0:
			e.Count = tail
		default:
			e.Entries = tail
		}
	case model.State, model.RoleChanged, model.HardStateSaved:
		e.Vote, e.Lead = from, to
		e.Term, e.Commit, e.Applied, e.Last = model.Term(r.a), model.Index(r.b), model.Index(r.c), model.Index(r.d)
	case model.Ready:
		e.Vote, e.Lead = from, to
		e.Immediate, e.Persisted = r.a>>32, uint64(uint32(r.a))
		e.Entries, e.Count = r.b>>32, uint64(uint32(r.b))
		e.Term, e.Commit = model.Term(r.c), model.Index(r.d)
	case model.ProgressRow:
		e.Peer = from
		e.Progress.State = model.ProgressState(r.flags >> stateShift & 3)
		e.Paused, e.RecentActive, e.Learner = r.flags&flagPaused != 0, r.flags&flagRecent != 0, r.flags&flagLearner != 0
		e.Match, e.Next, e.PendingSnapshot, e.Inflight = model.Index(r.a), model.Index(r.b), model.Index(r.c), r.d
	case model.LogRow:
		e.Last, e.Commit, e.Applied = model.Index(r.a), model.Index(r.b), model.Index(r.c)
		e.Unstable = r.d
	case model.Committed:
		e.First, e.Last, e.Commit = model.Index(r.a), model.Index(r.b), model.Index(r.c)
		e.Term, e.Count = model.Term(r.d>>32), uint64(uint32(r.d))
	case model.EntryCommitted, model.Proposed, model.Proposing, model.Waiting, model.Replied,
		model.Applied, model.ProposalDropped, model.ProposalTimedOut, model.Slow, model.ApplyFailed:
		e.Lead = to
		e.Index, e.Term = model.Index(r.a), model.Term(r.b)
		if e.Has(model.HasCount) {
			e.Count = r.c
		} else {
			e.Size = r.c
		}
		if e.Has(model.HasEntryTerm) {
			e.EntryTerm = model.Term(r.d)
		} else {
			e.Duration = time.Duration(r.d)
		}
	case model.Appended, model.SnapshotCreated, model.SnapshotReceived, model.SnapshotInstalled:
		e.Index, e.Term, e.Count, e.Last = model.Index(r.a), model.Term(r.b), r.c, model.Index(r.d)
	case model.Outgoing:
		e.Count = r.a
	case model.Panicked:
		e.Index, e.Term, e.Commit, e.Last = model.Index(r.a), model.Term(r.b), model.Index(r.c), model.Index(r.d)
	case model.Misconfigured:
		e.Peer = from
	}
}

// setHeader unpacks the header of a rowShape into r.
func (r *record) setHeader(x uint64) {
	r.kind, r.mtype, r.flags = model.Kind(x), model.MessageType(x>>8), uint16(x>>16)
	r.from, r.to = uint16(x>>32), uint16(x>>48)
}

// A column is a growable array of records.
type column struct {
	rows []record // of which n are set
	n    int
	// forwards counts the received MsgProp rows that were dropped as duplicates. mergeSegments sets it.
	forwards int
	// tick is the timestamp resolution if every row was examined, and otherwise 0. See resolutionFinder.
	tick int64
	// lacksLateLines is set once dropLateLines has examined the rows.
	lacksLateLines bool
	// concurrent is set if the rows may be those of two processes. mergeSegments sets it, without the node.
	concurrent *ConcurrentLogs

	provenance
}

// appendRow appends a record and returns it.
func (c *column) appendRow() *record {
	if c.n == len(c.rows) {
		c.grow(max(4, c.n))
	}
	c.n++
	return &c.rows[c.n-1]
}

// grow makes room for n more records.
func (c *column) grow(n int) {
	if len(c.rows)-c.n >= n {
		return
	}
	grown := make([]record, c.n+n)
	copy(grown, c.rows[:c.n])
	c.rows = grown
}

func (c *column) at(i int) *record { return &c.rows[i] }

func (c *column) all() []record { return c.rows[:c.n] }

func (c *column) truncate(n int) { c.n = n }
