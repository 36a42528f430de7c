package timeline

import "sync"

// A pairArena allocates a timeline's pairings and their slices from pooled blocks.
type pairArena struct {
	blocks    []*arenaBlock
	pairings  []Pairing // this and the next two fields are the unused rest of the newest block
	positions []int32
	marks     []bool
}

type arenaBlock struct {
	pairings  [16]Pairing
	positions [1 << 10]int32
	marks     [1 << 10]bool
}

var arenaBlocks = sync.Pool{New: func() any { return new(arenaBlock) }}

// allocPairing allocates a pairing and two slices of the given lengths. The int32 slice is not zeroed.
func (r *pairArena) allocPairing(positions, marks int) (*Pairing, []int32, []bool) {
	if max(positions, marks) > len(arenaBlock{}.positions)/2 {
		return new(Pairing), make([]int32, positions), make([]bool, marks)
	}
	if len(r.pairings) == 0 || len(r.positions) < positions || len(r.marks) < marks {
		b := arenaBlocks.Get().(*arenaBlock)
		r.blocks, r.pairings, r.positions, r.marks = append(r.blocks, b), b.pairings[:], b.positions[:], b.marks[:]
	}
	return &takeFront(&r.pairings, 1)[0], takeFront(&r.positions, positions), takeFront(&r.marks, marks)
}

// release returns the blocks to the pool, which invalidates the pairings.
func (r *pairArena) release() {
	for _, b := range r.blocks {
		clear(b.pairings[:])
		clear(b.marks[:])
		arenaBlocks.Put(b)
	}
	*r = pairArena{}
}

// takeFront removes and returns the first n elements of memory.
func takeFront[T any](memory *[]T, n int) []T {
	out := (*memory)[:n:n]
	*memory = (*memory)[n:]
	return out
}
