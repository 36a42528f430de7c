package template

import (
	"encoding/binary"
	"math"
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// Candidates finds the templates that may match a message from its start. It probes fewer positions than an Index: the start
// for templates that begin with literal text, and every fourth byte for the anchors of the others.
type Candidates struct {
	texts  []candidate
	heads  [1 << 13]int32 // hash of a prefix -> 1-based index into texts, 0 for none
	inner  [1 << 15]int32 // likewise by hash of four bytes
	always []int32
}

type candidate struct {
	anchorText
	last byte // last byte of the text; avoids most full comparisons
}

// headLengths are the prefix lengths that are hashed. A template uses the longest that its leading text allows.
var headLengths = [...]int{26, 16, 8, 4}

func headHash(s []byte, n int) uint64 {
	h := uint64(binary.LittleEndian.Uint32(s))
	if n >= 8 {
		h = binary.LittleEndian.Uint64(s) + 31*binary.LittleEndian.Uint64(s[n-8:])
	}
	return h * 0x9e3779b97f4a7c15 >> (64 - 13)
}

func innerHash(s []byte) uint32 { return binary.LittleEndian.Uint32(s) * 0x9e3779b1 >> (32 - 15) }

// NewCandidates indexes the non-nil templates, which are identified by their index in the list.
func NewCandidates(templates []*Template) *Candidates {
	c := &Candidates{texts: make([]candidate, 0, len(templates))}
	add := func(t anchorText) int32 {
		c.texts = append(c.texts, candidate{t, t.text[len(t.text)-1]})
		return int32(len(c.texts))
	}

	var shared [len(c.inner)]uint8
	for _, t := range templates {
		if t == nil {
			continue
		}
		for a := ascii.Bytes(t.Anchor); len(a) >= 4; a = a[1:] {
			if n := &shared[innerHash(a)]; *n < math.MaxUint8 {
				*n++
			}
		}
	}

	const window = 7 // the shortest anchor that has four bytes at every alignment
	for n, t := range templates {
		if t == nil {
			continue
		}

		head, anchor := t.Parts[0].Text, ascii.Bytes(t.Anchor)
		if k := slices.IndexFunc(headLengths[:], func(n int) bool { return n <= len(head) }); k >= 0 {
			first := &c.heads[headHash(ascii.Bytes(head), headLengths[k])]
			*first = add(anchorText{text: head, n: int32(n), next: *first})
			continue
		}

		if len(anchor) < window {
			c.always = append(c.always, int32(n))
			continue
		}

		for alignment := range 4 {
			at := alignment // the rarest four bytes
			for i := at; i+4 <= len(anchor); i += 4 {
				if shared[innerHash(anchor[i:])] < shared[innerHash(anchor[at:])] {
					at = i
				}
			}
			first := &c.inner[innerHash(anchor[at:])]
			*first = add(anchorText{text: t.Anchor, at: at, n: int32(n), next: *first})
		}
	}
	return c
}

// Find returns the sorted, distinct indexes of the candidates for s. It reuses the storage of found.
func (c *Candidates) Find(s []byte, found []int32) []int32 {
	found = append(found[:0], c.always...)
	for _, n := range headLengths {
		if len(s) >= n {
			if k := c.heads[headHash(s, n)]; k != 0 {
				found = c.chain(k, s, 0, found)
			}
		}
	}

	for i := 0; i+4 <= len(s); i += 4 {
		if k := c.inner[innerHash(s[i:])]; k != 0 {
			found = c.chain(k, s, i, found)
		}
	}

	if len(found) > 1 {
		slices.Sort(found)
		found = slices.Compact(found)
	}
	return found
}

// chain walks the hash chain that starts at k, and appends the templates whose text occurs in s around offset i.
func (c *Candidates) chain(k int32, s []byte, i int, found []int32) []int32 {
	for ; k != 0; k = c.texts[k-1].next {
		t := &c.texts[k-1]
		if start := i - t.at; start >= 0 && ascii.At(s, start+len(t.text)-1) == t.last && ascii.HasPrefix(s[start:], t.text) {
			found = append(found, t.n)
		}
	}
	return found
}
