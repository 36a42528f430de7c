package exact

import (
	"strconv"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// On etcd's raft, the key raft has the message, as an encoder or as raft.DescribeMessage prints it:
//
//	"raft":{"type":3,"to":2,"from":1,"term":2,"logTerm":2,"index":4,"entries":null,"commit":4,"reject":false}
//	raft="{Type:MsgApp To:2 From:1 Term:2 LogTerm:2 Index:4 Entries:[] Commit:4 Reject:false}"
//	raft="1->2 MsgApp Term:2 Log:2/4 Commit:4"

// libraryFields has the fields of raftpb.Message by their spelling. Those that a diagnosis does not need are None.
var libraryFields = map[string]v.Field{
	"type": v.Type, "msgtype": v.Type, "to": v.To, "from": v.From, "term": v.Term, "logterm": v.LogTerm, "index": v.Index,
	"entries": v.Entries, "commit": v.Commit, "reject": v.Reject, "rejecthint": v.Hint,
	"vote": v.None, "snapshot": v.None, "context": v.None, "responses": v.None,
}

func isRaftKey(k *record.Key) bool { return k.Spelling == "raft" && isOfRecord(k.Parent) }

// readLibraryMessage reads the value of the key raft, and reports whether it is a message.
func (f *Finder) readLibraryMessage() bool {
	if i := f.findSlot(isRaftKey); i != 0 && f.readDescription(i) {
		return true
	}

	typeSlot := f.findSlot(func(k *record.Key) bool {
		return libraryFields[k.Spelling] == v.Type && k.Parent.Parent != nil && isRaftKey(k.Parent)
	})
	t, ok := model.MessageTypeByName(string(f.valueOf(typeSlot)))
	if !ok || t > model.MsgForgetLeader {
		return false
	}

	st := f.record.Stated
	message := f.record.Slots[typeSlot-1].Key.Parent
	hasOtherKeys := false
	for i, x := range f.record.Slots {
		field, isKnown := libraryFields[x.Key.Spelling]
		switch {
		case x.Key.Parent != message:
			if isSnapshotIndex(x.Key, message) && x.Class == record.Number && t == model.MsgSnap {
				st.At[v.Snapshot] = uint8(i + 1)
			}
		case field != v.None && (field == v.Type || fitsLibrary(&x, field)):
			st.At[field] = uint8(i + 1)
		default:
			hasOtherKeys = hasOtherKeys || !isKnown && !f.record.OmitsZeros || field != v.None
		}
	}

	// Fields that the author has picked, or that protojson has renamed, are left to the guesser: one that is missing may be zero.
	isMarshalled := f.record.Slots[typeSlot-1].Class == record.Number && !hasOtherKeys &&
		(t != model.MsgApp || st.At[v.LogTerm] != 0 || st.At[v.Entries] != 0)
	hasAllFields := st.At[v.LogTerm] != 0 && (st.At[v.Hint] != 0 || f.record.IsCut) // the hint is among the last
	isPrinted := f.record.OmitsZeros || hasAllFields
	if st.At[v.To] == 0 || !isMarshalled && !isPrinted {
		return false
	}

	// Protobuf text repeats the key for each entry, so a cut line may have lost some.
	if f.record.IsCut && f.record.OmitsZeros {
		st.At[v.Entries] = 0
	}
	st.Type, st.IsOfLibrary, st.IsWhole = t, true, !f.record.IsCut
	st.IsOfRaftRs = f.record.Slots[typeSlot-1].Key.Spelling == "msgtype"
	f.record.Stated = st
	return true
}

func isSnapshotIndex(k, message *record.Key) bool {
	metadata := k.Parent
	return k.Spelling == "index" && metadata.Spelling == "metadata" && metadata.Parent.Parent == message
}

func fitsLibrary(x *record.Slot, field v.Field) bool {
	switch field {
	case v.Entries:
		return x.Class == record.List || x.Class == record.Null || x.Class == record.Number
	case v.Reject:
		return x.Class == record.Flag
	}
	return x.Class == record.Number
}

// describedKey is the key of the slots that readDescription adds.
var describedKey = &record.Key{Path: "raft", Name: "raft", Spelling: "raft", Parent: &record.Key{}}

// readDescription reads the text of raft.DescribeMessage in a slot, and replaces it by a slot for each of its values.
func (f *Finder) readDescription(i uint8) bool {
	x := &f.record.Slots[i-1]
	text := x.Value
	if from := ascii.OffsetIn(f.text, text); from > 0 && f.text[from-1] == '=' { // without quotes, the scanner ends it at a blank
		text = f.text[from:]
	}

	var e model.Event
	if !f.readDescribed(text, &e) {
		return false
	}

	st := &f.record.Stated
	st.Type, st.IsOfLibrary = e.Type, true
	st.At[v.Type] = i
	x.Value, x.Class = []byte(e.Type.String()), record.Word

	f.numbers = f.numbers[:0]
	add := func(to *uint8, bit model.Field, n uint64) {
		if e.Has(bit) {
			from := len(f.numbers)
			f.numbers = strconv.AppendUint(f.numbers, n, 10)
			f.record.Slots = append(f.record.Slots, record.Slot{Key: describedKey, Value: f.numbers[from:], Class: record.Number})
			*to = uint8(len(f.record.Slots))
		}
	}

	add(&st.At[v.From], model.HasFrom, uint64(e.From))
	add(&st.At[v.To], model.HasTo, uint64(e.To))
	add(&st.At[v.Term], model.HasTerm, uint64(e.Term))
	add(&st.At[v.LogTerm], model.HasLogTerm, uint64(e.LogTerm))
	add(&st.At[v.Index], model.HasIndex, uint64(e.Index))
	add(&st.At[v.Commit], model.HasCommit, uint64(e.Commit))
	add(&st.At[v.Entries], model.HasEntries, e.Entries)
	add(&st.EntryTerm, model.HasEntryTerm, uint64(e.EntryTerm))
	add(&st.At[v.Hint], model.HasHint, uint64(e.Hint))
	add(&st.At[v.Snapshot], model.HasSnapshot, uint64(e.Snapshot))
	if e.Reject {
		add(&st.At[v.Reject], model.HasReject, 1)
	} else {
		add(&st.At[v.Reject], model.HasReject, 0)
	}
	return true
}
