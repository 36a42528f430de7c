package record

import (
	"bytes"
	"iter"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A Stated is the declared meaning of a record: its stage, and the slot of each field. No survey changes it.
// The zero value is that of a record whose meaning has to be guessed.
//
// A slot is an index into the slots of the record, plus one. A field whose value is missing or bad has none.
type Stated struct {
	Stage *stage.Stage
	Type  model.MessageType // of a message, or of the one that could not be sent; 0 if the line names none

	At [vocabulary.NumFields]uint8

	// The guesser's vocabulary has no field for these.
	Learners, OutgoingVoters, EntryTerm, Hash, Done, PendingSnapshot uint8

	OfSnapshot  bool // it responds to a snapshot
	IsOfLibrary bool // its message is a raftpb.Message, with the fields and the IDs of that
	IsOfRaftRs  bool // that message has the names of raft-rs
	IsWhole     bool // an encoder has printed that message, so a field that is missing is zero

	Bad [stage.NumKeys]uint8 // the values that do not fit their keys
}

// SlotOf returns where the slot of a documented key is kept.
func (st *Stated) SlotOf(key stage.Key) *uint8 {
	switch key {
	case stage.Learners:
		return &st.Learners
	case stage.OutgoingVoters:
		return &st.OutgoingVoters
	case stage.EntryTerm:
		return &st.EntryTerm
	case stage.Hash:
		return &st.Hash
	case stage.Done:
		return &st.Done
	case stage.PendingSnapshot:
		return &st.PendingSnapshot
	}
	return &st.At[FieldOf(key)]
}

// Uses reports whether the slot with an index has a documented key or its synonym, with a good value or a bad one.
func (st *Stated) Uses(index int) bool {
	slot := uint8(index + 1)
	others := [...]uint8{st.Learners, st.OutgoingVoters, st.EntryTerm, st.Hash, st.Done, st.PendingSnapshot}
	return slices.Contains(st.At[:], slot) || slices.Contains(others[:], slot) || slices.Contains(st.Bad[:], slot)
}

// OtherKeys yields the slots of a statement that have no meaning, and so may name its group after all.
func (r *Record) OtherKeys() iter.Seq[Slot] {
	return func(yield func(Slot) bool) {
		for i, x := range r.Slots {
			if mayNameGroup(x) && !r.Stated.Uses(i) && !yield(x) {
				return
			}
		}
	}
}

// mayNameGroup rules out the keys of the logger and of the library's message, and the places in the source.
func mayNameGroup(x Slot) bool {
	k := x.Key
	isOfMessage := k.Parent != nil && k.Parent.Spelling == stage.Raft.String()
	isKnown := k.Field != vocabulary.None && k.Field != vocabulary.ID && k.Field != vocabulary.Group
	isOtherField := k.Origin == InField && !isKnown && !isOfMessage
	return isOtherField && x.Class.IsToken() && !k.IsSourcePlace()
}

// FieldOf returns the field under which a documented key is in [Stated.At], or None.
func FieldOf(key stage.Key) vocabulary.Field { return fields[key] }

var fields = [stage.NumKeys]vocabulary.Field{
	stage.Node: vocabulary.Self, stage.Group: vocabulary.Group, stage.Peer: vocabulary.Peer, stage.MessageType: vocabulary.Type,
	stage.Term: vocabulary.Term, stage.Index: vocabulary.Index, stage.Commit: vocabulary.Commit, stage.Entries: vocabulary.Entries,
	stage.PrevLogIndex: vocabulary.PrevIndex, stage.PrevLogTerm: vocabulary.PrevTerm,
	stage.LastLogIndex: vocabulary.LastIndex, stage.LastLogTerm: vocabulary.LastTerm, stage.LastIndex: vocabulary.LastIndex,
	stage.LastIncludedIndex: vocabulary.Snapshot, stage.LastIncludedTerm: vocabulary.LogTerm,
	stage.Success: vocabulary.Success, stage.Granted: vocabulary.Granted, stage.Match: vocabulary.Match, stage.Next: vocabulary.Next,
	stage.Voters: vocabulary.Voters, stage.Role: vocabulary.Role, stage.Error: vocabulary.Error,
	stage.State: vocabulary.Role, stage.Paused: vocabulary.Paused, stage.RecentActive: vocabulary.Active, stage.Inflight: vocabulary.Inflight,
}

// Names yields the names in a list of nodes, without their quotes. The list may lack its brackets.
func Names(x *Slot) iter.Seq[[]byte] {
	list := x.Value
	if x.Class == List {
		list = Inside(list)
	}

	return func(yield func([]byte) bool) {
		for element := range Elements(list) {
			if !yield(bytes.Trim(element, `"'`)) {
				return
			}
		}
	}
}
