// Package intern keeps one copy of the names that recur in logs: groups, writers and error texts.
package intern

import (
	"encoding/binary"
	"math/bits"
	"sync"
)

// A Table returns the same string for equal names, without allocating. It is not safe for concurrent use.
//
// It is a four-way set-associative cache: a hash selects a set, and once the table has reached its maximum size, a new name
// evicts one of that set. Memory is therefore bounded, and deliberate collisions cost only an allocation each.
type Table struct {
	Shared *Shared  // nil if there are no other tables
	names  []string // sets of four
	shift  uint     // turns a hash into a set index
	misses int      // since the last growth
}

// Shared is the pool behind all tables of a run, so that equal names have the same address whichever goroutine read them.
type Shared struct {
	mu    sync.RWMutex
	Names map[string]string
}

const maxCommonNames = 1 << 18

// string interns b. Once the pool is full, it returns a fresh copy of a new name.
func (c *Shared) string(b []byte) string {
	if c == nil {
		return string(b)
	}

	c.mu.RLock()
	s, ok := c.Names[string(b)]
	full := len(c.Names) >= maxCommonNames
	c.mu.RUnlock()
	if ok {
		return s
	}

	s = string(b)
	if full {
		return s
	}

	c.mu.Lock()
	defer c.mu.Unlock()

	if other, ok := c.Names[s]; ok {
		return other
	}

	c.Names[s] = s
	return s
}

const (
	minNames    = 1 << 10
	maxNames    = 1 << 18
	longestName = 256 // longer strings are unlikely to be names, and are not interned
)

// NewTable returns an empty table.
func NewTable() *Table {
	in := &Table{}
	in.resize(minNames)
	return in
}

func (in *Table) resize(n int) {
	old := in.names
	in.names = make([]string, n)
	in.shift = 64 - uint(bits.TrailingZeros(uint(n/4)))
	in.misses = 0
	for _, s := range old {
		if s != "" {
			in.insert(s, in.set([]byte(s)))
		}
	}
}

// set is the set of names to which b belongs.
func (in *Table) set(b []byte) []string {
	i := hash(b) >> in.shift * 4
	return in.names[i : i+4 : i+4]
}

// insert stores s in a free slot of set, or evicts another name.
func (in *Table) insert(s string, set []string) {
	for i := range set {
		if set[i] == "" {
			set[i] = s
			return
		}
	}
	set[in.misses&3] = s
}

// String returns b as a string. Equal names share memory until they are evicted.
func (in *Table) String(b []byte) string {
	if len(b) == 0 {
		return ""
	}
	if len(b) > longestName {
		return string(b)
	}

	set := in.set(b)
	for i := range set {
		if set[i] == string(b) {
			return set[i]
		}
	}

	s := in.Shared.string(b)
	in.misses++
	if in.misses > len(in.names)/2 && len(in.names) < maxNames {
		in.resize(2 * len(in.names))
		set = in.set(b)
	}

	in.insert(s, set)
	return s
}

// hash mixes all bytes of b. Use the upper bits of the result.
func hash(b []byte) uint64 {
	const k0, k1 = 0x9e3779b97f4a7c15, 0xd6e8feb86659fd93
	h := uint64(len(b)) * k1
	mix := func(w uint64) {
		hi, lo := bits.Mul64(h^w, k0)
		h = hi ^ lo
	}

	for len(b) > 16 {
		mix(binary.LittleEndian.Uint64(b))
		b = b[8:]
	}

	switch n := len(b); {
	case n >= 8:
		mix(binary.LittleEndian.Uint64(b))
		mix(binary.LittleEndian.Uint64(b[n-8:]))
	case n >= 4:
		mix(uint64(binary.LittleEndian.Uint32(b))<<32 | uint64(binary.LittleEndian.Uint32(b[n-4:])))
	case n > 0:
		mix(uint64(b[0])<<16 | uint64(b[n/2])<<8 | uint64(b[n-1]))
	}
	return h * k1
}
