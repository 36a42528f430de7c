package messages

import (
	"encoding/binary"
	"math/bits"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// groupName takes a group's name off the start of s: __meta-0 from
// `__meta-0: total=2`, `__meta-0 (with wait)` and `"__meta-0", waiting`.
func (p *Reader) groupName(s []byte) (name string, rest []byte, ok bool) {
	words, n := nameIn(s)
	if n > 0 {
		if known := p.groups.slot(words); known.words.equal(words) {
			return known.name, pastName(s, n), true
		}
	}

	name, rest, ok = p.anyGroupName(s)
	if n > 0 && ok && name == string(s[:n]) && len(rest) == len(pastName(s, n)) {
		*p.groups.slot(words) = knownGroup{words, name}
	}
	return name, rest, ok
}

var (
	endsName       = ascii.NewSet(",\"`)")
	trailsName     = ascii.NewSet(":.'")
	cannotOpenName = ascii.NewSet("{<=")
)

// anyGroupName is the uncached path of groupName.
func (p *Reader) anyGroupName(s []byte) (name string, rest []byte, ok bool) {
	if ascii.IsQuote(ascii.At(s, 0)) {
		s = s[1:]
	}

	n := 0
	for n < len(s) && s[n] > ' ' && !endsName[s[n]] {
		n++
	}

	rest = s[n:]
	for n > 0 && trailsName[s[n-1]] {
		n--
	}

	if n == 0 || n > 255 || cannotOpenName[s[0]] {
		return "", rest, false
	}
	return p.Names.String(s[:n]), rest, true
}

// knownGroups is a two-way cache of group names. Parsing a name depends only on its bytes, so a hit needs no
// validation.
type knownGroups [1 << 11]knownGroup

type knownGroup struct {
	words nameWords
	name  string
}

// nameWords is a short name packed into machine words.
type nameWords struct{ x, y, z uint64 }

// equal compares in registers; == would store both and call memequal.
func (w nameWords) equal(o nameWords) bool { return (w.x^o.x)|(w.y^o.y)|(w.z^o.z) == 0 }

// slot returns the cache entry for a name.
func (g *knownGroups) slot(w nameWords) *knownGroup {
	h := (w.x^bits.RotateLeft64(w.y, 23))*0x9e3779b97f4a7c15 + w.z*0xd6e8feb86659fd93
	i := h >> (64 - 11)

	// Among 512 groups, one in five shares its first entry with another group, and they would evict each other on every Ready.
	if first := &g[i]; first.words.equal(w) || first.name == "" {
		return first
	}
	return &g[i^1]
}

// nameIn returns the bytes of s before the first colon, comma or white space, and their count. The count is 0 if there is no
// delimiter within 24 bytes, or if the name may continue after it. Name lengths vary, so it avoids branching on them.
func nameIn(s []byte) (w nameWords, n int) {
	if cap(s) < 24 {
		return w, 0
	}

	all := s[:24] // the first delimiter may be the end of the line
	w.x, w.y, w.z = binary.LittleEndian.Uint64(all), binary.LittleEndian.Uint64(all[8:]), binary.LittleEndian.Uint64(all[16:])
	n = bits.TrailingZeros32(nameEnds(w.x) | nameEnds(w.y)<<8 | nameEnds(w.z)<<16 | 1<<24)
	isInnerColon := n+1 < len(s) && s[n] == ':' && s[n+1] != ' '
	if isInnerColon || n == 24 || n > len(s) {
		return w, 0
	}

	m := &nameMasks[n]
	return nameWords{w.x & m[0], w.y & m[1], w.z & m[2]}, n
}

// nameEnds has a bit for each byte of x that ends a name. Bits above the lowest
// one may be wrong.
func nameEnds(x uint64) uint32 {
	const ones, tops = 0x0101010101010101, 0x8080808080808080
	colon, comma := x^':'*ones, x^','*ones
	ends := ((colon-ones)&^colon | (comma-ones)&^comma | (x-'!'*ones)&^x) & tops
	return uint32(ends >> 7 * 0x0102040810204080 >> 56)
}

// nameMasks[n] selects the first n bytes of three words.
var nameMasks = func() (masks [24][3]uint64) {
	for n := range masks {
		for i := range n {
			masks[n][i/8] |= 0xff << (i % 8 * 8)
		}
	}
	return masks
}()

// pastName returns the text after a name of n bytes and its optional colon.
func pastName(s []byte, n int) []byte {
	if n < len(s) && s[n] == ':' {
		n++
	}
	return s[n:]
}
