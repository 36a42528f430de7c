package timeline

import "sync"

// A pairRoom allocates a timeline's pairings and their slices from pooled blocks.
type pairRoom struct {
	blocks   []*roomBlock
	pairings []Pairing // this and the next two fields are the unused rest of the newest block
	places   []int32
	marks    []bool
}

type roomBlock struct {
	pairings [16]Pairing
	places   [1 << 10]int32
	marks    [1 << 10]bool
}

var roomBlocks = sync.Pool{New: func() any { return new(roomBlock) }}

// allocPairing allocates a pairing and two slices of the given lengths. The int32 slice is not zeroed.
func (r *pairRoom) allocPairing(places, marks int) (*Pairing, []int32, []bool) {
	if max(places, marks) > len(roomBlock{}.places)/2 {
		return new(Pairing), make([]int32, places), make([]bool, marks)
	}
	if len(r.pairings) == 0 || len(r.places) < places || len(r.marks) < marks {
		b := roomBlocks.Get().(*roomBlock)
		r.blocks, r.pairings, r.places, r.marks = append(r.blocks, b), b.pairings[:], b.places[:], b.marks[:]
	}
	return &takeFront(&r.pairings, 1)[0], takeFront(&r.places, places), takeFront(&r.marks, marks)
}

// giveBack returns the blocks to the pool, which invalidates the pairings.
func (r *pairRoom) giveBack() {
	for _, b := range r.blocks {
		clear(b.pairings[:])
		clear(b.marks[:])
		roomBlocks.Put(b)
	}
	*r = pairRoom{}
}

// takeFront removes and returns the first n elements of memory.
func takeFront[T any](memory *[]T, n int) []T {
	out := (*memory)[:n:n]
	*memory = (*memory)[n:]
	return out
}
