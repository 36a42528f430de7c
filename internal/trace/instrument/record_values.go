package instrument

import "github.com/raftdiag/raftdiag/internal/trace/instrument/probe"

// These methods name the values of each kind of record, in the layout of package probe. decode has checked their number.

// Booted.

func (e *record) bootID() int64    { return e.values[probe.Slots] }
func (e *record) peerCount() int64 { return e.values[probe.Slots+1] }
func (e *record) idText() []int64  { return e.values[probe.Slots+2:] }

// Assigned and Saved.

func (e *record) holdsLock() bool  { return e.values[probe.Slots] == 1 }
func (e *record) logTail() []int64 { return e.values[probe.Slots+1:] }
func (e *record) savedMask() int64 { return e.values[probe.Slots] }

// Progressed.

func (e *record) peer() int64     { return e.values[0] }
func (e *record) isMatch() bool   { return e.values[1]&1 == 1 }
func (e *record) progress() int64 { return e.values[2] }

// Built, Called, Returned and Answered.

func (e *record) builtTag() int64     { return e.values[0] }
func (e *record) sentBuiltTag() int64 { return e.values[probe.HeaderSlots] }
func (e *record) destination() int64  { return e.values[probe.HeaderSlots+1] }
func (e *record) hints() []int64      { return e.values[probe.HeaderSlots+2:] }
func (e *record) returnedTag() int64  { return e.values[probe.ResponseSlots] }
func (e *record) hasSucceeded() bool  { return e.values[probe.ResponseSlots+1] == 1 }
func (e *record) returnsError() bool  { return e.values[probe.ResponseSlots] == 1 }

// These give an untagged call what a tag would have carried.

func (e *record) setBuiltTag(tag int64)     { e.values[0] = tag }
func (e *record) setSentBuiltTag(tag int64) { e.values[probe.HeaderSlots] = tag }
func (e *record) setDestination(id int64)   { e.values[probe.HeaderSlots+1] = id }
func (e *record) setFailed()                { e.values[probe.ResponseSlots+1] = 0 }

// Starting and the faults.

func (e *record) targetID() int64  { return e.values[0] }
func (e *record) target() groupKey { return groupKey{e.values[1], e.values[2]} }
func (e *record) process() int64   { return e.values[3] }

// Proposing, Proposed and Declined.

const proposedTermSlot = 1

func (e *record) hash() int64         { return e.values[0] }
func (e *record) index() int64        { return e.values[0] }
func (e *record) proposedTerm() int64 { return e.values[proposedTermSlot] }
func (e *record) hasResults() bool    { return e.what == probe.Proposed && len(e.values) == 3 }
func (e *record) isAccepted() bool    { return e.hasResults() && e.values[2] == 1 }
