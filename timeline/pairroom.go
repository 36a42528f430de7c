package timeline

import "sync"

// A pairRoom is where the pairings of a timeline stand. It cuts them and their lists
// from blocks, which the next timeline uses again.
type pairRoom struct {
	blocks   []*roomBlock
	pairings []Pairing // what is left of the newest block, as are places and marks
	places   []int32
	marks    []bool
}

type roomBlock struct {
	pairings [16]Pairing
	places   [1 << 10]int32
	marks    [1 << 10]bool
}

var roomBlocks = sync.Pool{New: func() any { return new(roomBlock) }}

// allocPairing allocates a pairing with the given numbers of places and marks. Places are
// uninitialised, and marks are false.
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

// giveBack frees the blocks. The pairings must not be used after it.
func (r *pairRoom) giveBack() {
	for _, b := range r.blocks {
		clear(b.pairings[:])
		clear(b.marks[:])
		roomBlocks.Put(b)
	}
	*r = pairRoom{}
}

// takeFront takes n elements off the beginning of the memory.
func takeFront[T any](memory *[]T, n int) []T {
	out := (*memory)[:n:n]
	*memory = (*memory)[n:]
	return out
}
