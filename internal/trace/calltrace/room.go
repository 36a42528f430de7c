package calltrace

import "github.com/raftdiag/raftdiag/model"

// A room has the memory for the frequent parts of one unpacked call. A pass that only borrows its calls uses it again.
type room struct {
	arguments  []Arguments
	works      []Work
	stored     []Stored
	details    []Details
	hardStates []HardState
	messages   []Message
	entries    []Entry
	progress   []model.Progress
}

// vacate lets the next call overwrite the parts.
func (r *room) vacate() {
	r.arguments = r.arguments[:0]
	r.works = r.works[:0]
	r.stored = r.stored[:0]
	r.details = r.details[:0]
	r.hardStates = r.hardStates[:0]
	r.messages = r.messages[:0]
	r.entries = r.entries[:0]
	r.progress = r.progress[:0]
}

// reserve returns n further items of a list of a room, or nil for none. They may have old values. Earlier items stay valid.
func reserve[T any](list *[]T, n uint64) []T {
	if n == 0 {
		return nil
	}
	if uint64(cap(*list)-len(*list)) < n {
		*list = make([]T, 0, uint64(len(*list))+n)
	}

	start := len(*list)
	*list = (*list)[:start+int(n)]
	return (*list)[start:len(*list):len(*list)]
}

// place returns a copy of v in a list of a room.
func place[T any](list *[]T, v T) *T {
	p := &reserve(list, 1)[0]
	*p = v
	return p
}
