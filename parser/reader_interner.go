package parser

import (
	"encoding/binary"
	"encoding/json"
	"math/bits"
	"sync"
	"unicode/utf8"

	"github.com/raftdiag/raftdiag/parser/internal/stamp"
)

// An interner is what reading a line remembers of the lines before it, so that
// it need not allocate: names (of groups, of writers, and texts that recur),
// and the minute of the last time stamp. It is for one goroutine.
//
// The names are kept as a processor's cache keeps memory: a hash selects a set
// of four, and a new name displaces one of its set once the whole has grown to
// its limit. So it is bounded, and names chosen to collide cost no more than
// their allocation.
type interner struct {
	common *commonNames // nil if there are no other interners
	names  []string     // sets of four
	shift  uint         // of the hash, to the number of the set
	misses int          // since the last growth
	clock  stamp.JSONClock
	group  string  // the newest
	text   []byte  // a string without its escapes
	begin  keyStep // of our events: after it come the keys that were read first
	steps  int     // that were learnt
}

// commonNames are what the interners of a run have in common: equal names are at
// one place in memory, whoever read them, and what goes by their place finds one
// of each.
type commonNames struct {
	mu    sync.RWMutex
	names map[string]string
}

const maxCommonNames = 1 << 18

// string is string(b), and the same one for equal names as long as there is room.
func (c *commonNames) string(b []byte) string {
	if c == nil {
		return string(b)
	}
	c.mu.RLock()
	s, ok := c.names[string(b)]
	full := len(c.names) >= maxCommonNames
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
	if other, ok := c.names[s]; ok {
		return other
	}
	c.names[s] = s
	return s
}

const (
	minNames    = 1 << 10
	maxNames    = 1 << 18
	longestName = 256 // longer ones are hardly names
)

func newInterner() *interner {
	in := &interner{}
	in.resize(minNames)
	return in
}

func (in *interner) resize(n int) {
	old := in.names
	in.names = make([]string, n)
	in.shift = 64 - uint(bits.TrailingZeros(uint(n/4)))
	in.misses = 0
	for _, s := range old {
		if s != "" {
			in.place(s, in.set([]byte(s)))
		}
	}
}

// set is the set of names to which b belongs.
func (in *interner) set(b []byte) []string {
	i := hash(b) >> in.shift * 4
	return in.names[i : i+4 : i+4]
}

// place puts a name into a free place of its set, or in place of another.
func (in *interner) place(s string, set []string) {
	for i := range set {
		if set[i] == "" {
			set[i] = s
			return
		}
	}
	set[in.misses&3] = s
}

// string is string(b), the same one for equal names as long as it is kept.
func (in *interner) string(b []byte) string {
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
	s := in.common.string(b)
	if in.misses++; in.misses > len(in.names)/2 && len(in.names) < maxNames {
		in.resize(2 * len(in.names))
		set = in.set(b)
	}
	in.place(s, set)
	return s
}

// hash mixes all bytes of b; its upper bits are good.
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

// readEscaped reads the JSON string at i, which holds escapes or bytes beyond
// ASCII, and gives the index after it, or -1.
func (in *interner) readEscaped(b []byte, i int) (string, int) {
	end := skipString(b, i)
	if end < 0 {
		return "", -1
	}
	raw := b[i+1 : end-1]
	if utf8.Valid(raw) {
		text := in.text[:0]
		for len(raw) > 0 {
			n := plainEnd(raw, 0)
			for n < len(raw) && raw[n] >= utf8.RuneSelf {
				n = plainEnd(raw, n+1)
			}
			text, raw = append(text, raw[:n]...), raw[n:]
			if len(raw) == 0 {
				break
			}
			if raw[1] != 'u' {
				text, raw = append(text, escaped[raw[1]]), raw[2:]
				continue
			}
			r, _ := hex4(raw, 2)
			if 0xd800 <= r && r < 0xe000 { // half of a pair
				text = nil
				break
			}
			text, raw = utf8.AppendRune(text, r), raw[6:]
		}
		if text != nil {
			in.text = text
			return in.string(text), end
		}
	}
	var s string
	if json.Unmarshal(b[i:end], &s) != nil {
		return "", -1
	}
	return s, end
}
