//go:build ignore

// This file is all that a probe reads of a message or an entry, once the program has copied or dereferenced it. The program may have
// read only one field, so these reads call nothing that the race detector checks, not even a getter.

package hooks

import (
	"unsafe"

	pb "go.etcd.io/raft/v3/raftpb"
)

// A raftdiagView says where a message, an entry or a slice of them is.
type raftdiagView struct {
	address                       unsafe.Pointer
	length                        int // of a slice
	isSlice, hasPointers, isEntry bool
	isPayload                     bool // it stands for the data of the proposal whose entries are there
}

// raftdiagViewOf takes the address of a variable, and reads only the pointer or the slice that this may be.
//
//go:norace
func raftdiagViewOf(variable interface{}) raftdiagView {
	switch v := variable.(type) {
	case **raftdiagMessage:
		return raftdiagView{address: unsafe.Pointer(*v)}
	case **raftdiagEntry:
		return raftdiagView{address: unsafe.Pointer(*v), isEntry: true}
	case *[]raftdiagMessage:
		return raftdiagView{address: raftdiagFirst(unsafe.Pointer(v)), length: len(*v), isSlice: true}
	case *[]*raftdiagMessage:
		return raftdiagView{address: raftdiagFirst(unsafe.Pointer(v)), length: len(*v), isSlice: true, hasPointers: true}
	case *[]raftdiagEntry:
		return raftdiagView{address: raftdiagFirst(unsafe.Pointer(v)), length: len(*v), isSlice: true, isEntry: true}
	case *[]*raftdiagEntry:
		return raftdiagView{address: raftdiagFirst(unsafe.Pointer(v)), length: len(*v), isSlice: true, hasPointers: true, isEntry: true}
	}
	return raftdiagView{}
}

// raftdiagViewAt takes the address of a message or an entry. It is apart from raftdiagViewOf, whose argument must not escape to the heap.
func raftdiagViewAt(pointer interface{}) raftdiagView {
	if e, isEntry := pointer.(*raftdiagEntry); isEntry {
		return raftdiagView{address: unsafe.Pointer(e), isEntry: true}
	}
	return raftdiagView{address: unsafe.Pointer(pointer.(*raftdiagMessage))}
}

// raftdiagFirst returns the address of the array of a slice. Go 1.19 has no unsafe.SliceData.
//
//go:norace
func raftdiagFirst(slice unsafe.Pointer) unsafe.Pointer { return *(*unsafe.Pointer)(slice) }

// count returns the number of messages or entries.
func (v raftdiagView) count() int {
	if v.isSlice || v.address == nil {
		return v.length
	}
	return 1
}

// element reads the slice only if it has pointers.
//
//go:norace
func (v raftdiagView) element(i int) raftdiagView {
	var address unsafe.Pointer
	switch {
	case v.hasPointers:
		address = *(*unsafe.Pointer)(unsafe.Pointer(uintptr(v.address) + uintptr(i)*unsafe.Sizeof(address)))
	case v.isEntry:
		address = unsafe.Pointer(uintptr(v.address) + uintptr(i)*unsafe.Sizeof(raftdiagEntry{}))
	default:
		address = unsafe.Pointer(uintptr(v.address) + uintptr(i)*unsafe.Sizeof(raftdiagMessage{}))
	}
	return raftdiagView{address: address, isEntry: v.isEntry}
}

// key reads the header of one message or entry. A proposal is not known unless notePayload has seen it.
//
//go:norace
func (v raftdiagView) key() (k raftdiagKey, isKnown bool) {
	if v.isEntry {
		return raftdiagCommandKey((*raftdiagEntry)(v.address)), true
	}

	m := (*raftdiagMessage)(v.address)
	if k = raftdiagMessageKey(m); k.hasPayload() {
		payload := raftdiagFindRef(raftdiagPayloadOf(m))
		if payload == nil {
			return raftdiagKey{}, false
		}
		k.data = payload.hash
	}
	return k, true
}

// notePayload hashes the data of a proposal, which only the library or a decoder has just handled. The copies of the message
// share its entries, so they find the hash by that address.
//
//go:norace
func (v raftdiagView) notePayload() {
	if v.isEntry {
		return
	}
	if m := (*raftdiagMessage)(v.address); raftdiagMessageKey(m).hasPayload() {
		raftdiagNewRef(raftdiagPayloadOf(m)).hash = raftdiagHash(m.Entries[0].GetData())
	}
}

//go:norace
func raftdiagPayloadOf(m *raftdiagMessage) raftdiagView {
	return raftdiagView{address: unsafe.Pointer(&m.Entries[0]), isPayload: true}
}

// hasPayload reports whether the key needs a hash of the data, because the headers of all proposals are equal.
func (k raftdiagKey) hasPayload() bool { return k.kind == int32(pb.MsgProp) && k.count > 0 }

// raftdiagMessageKey returns the key without its data, or the zero key for a message that is not for another node.
//
//go:norace
func raftdiagMessageKey(m *raftdiagMessage) (k raftdiagKey) {
	if m == nil {
		return k
	}

	const firstThread = ^uint64(0) - 1 // the storage threads have the two highest IDs
	from, to := raftdiagLoadUint(m.From), raftdiagLoadUint(m.To)
	if to == None || to == from || to >= firstThread {
		return k
	}

	return raftdiagKey{
		kind:    int32(raftdiagLoadType(m.Type)),
		from:    from,
		to:      to,
		term:    raftdiagLoadUint(m.Term),
		logTerm: raftdiagLoadUint(m.LogTerm),
		index:   raftdiagLoadUint(m.Index),
		commit:  raftdiagLoadUint(m.Commit),
		reject:  raftdiagLoadBool(m.Reject),
		hint:    raftdiagLoadUint(m.RejectHint),
		count:   uint64(len(m.Entries)),
	}
}

// raftdiagCommandKey returns the zero key for an entry without a command. The address tells the nodes of a process apart.
//
//go:norace
func raftdiagCommandKey(e *raftdiagEntry) (k raftdiagKey) {
	if e == nil || raftdiagLoadEntryType(e.Type) != pb.EntryNormal || len(e.Data) == 0 {
		return k
	}
	address := uint64(uintptr(unsafe.Pointer(&e.Data[0])))
	return raftdiagKey{isCommand: true, index: raftdiagLoadUint(e.Index), term: raftdiagLoadUint(e.Term), data: address}
}

// The fields are pointers from v3.7 on. For older versions, package libtrace removes the calls of these functions.

//go:norace
func raftdiagLoadUint(p *uint64) (v uint64) {
	if p != nil {
		v = *p
	}
	return v
}

//go:norace
func raftdiagLoadBool(p *bool) (v bool) {
	if p != nil {
		v = *p
	}
	return v
}

//go:norace
func raftdiagLoadType(p *pb.MessageType) (v pb.MessageType) {
	if p != nil {
		v = *p
	}
	return v
}

//go:norace
func raftdiagLoadEntryType(p *pb.EntryType) (v pb.EntryType) {
	if p != nil {
		v = *p
	}
	return v
}
