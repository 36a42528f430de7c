package template

import (
	"encoding/binary"
	"math"
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
)

// Candidates finds the templates that may fit a message from its first byte on. It looks at
// fewer places than an Index: at the beginning for templates that begin with text, and at every
// fourth byte for the anchors of the others.
type Candidates struct {
	texts  []candidate
	heads  [1 << 13]int32 // by hash of a beginning: one and the place of the first text, 0 for none
	inner  [1 << 15]int32 // likewise by hash of four bytes
	always []int32
}

type candidate struct {
	anchorText
	last byte // of the text: spares most looks at it
}

// headLengths are how many bytes of its beginning a template is known by: the most that it has.
var headLengths = [...]int{26, 16, 8, 4}

func headHash(s []byte, n int) uint64 {
	h := uint64(binary.LittleEndian.Uint32(s))
	if n >= 8 {
		h = binary.LittleEndian.Uint64(s) + 31*binary.LittleEndian.Uint64(s[n-8:])
	}
	return h * 0x9e3779b97f4a7c15 >> (64 - 13)
}

func innerHash(s []byte) uint32 { return binary.LittleEndian.Uint32(s) * 0x9e3779b1 >> (32 - 15) }

// NewCandidates indexes the templates that are not nil. Each has its place in the list as its number.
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
		for a := bytesOf(t.Anchor); len(a) >= 4; a = a[1:] {
			if n := &shared[innerHash(a)]; *n < math.MaxUint8 {
				*n++
			}
		}
	}
	const window = 7 // bytes that hold four bytes at each alignment
	for n, t := range templates {
		if t == nil {
			continue
		}
		head, anchor := t.Parts[0].Text, bytesOf(t.Anchor)
		if k := slices.IndexFunc(headLengths[:], func(n int) bool { return n <= len(head) }); k >= 0 {
			first := &c.heads[headHash(bytesOf(head), headLengths[k])]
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

// Find returns the numbers of the templates for a message in found, each once, in order.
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

// chain appends the numbers of those texts from place k on that s holds around i.
func (c *Candidates) chain(k int32, s []byte, i int, found []int32) []int32 {
	for ; k != 0; k = c.texts[k-1].next {
		if t := &c.texts[k-1]; i >= t.at && i-t.at+len(t.text) <= len(s) && s[i-t.at+len(t.text)-1] == t.last && ascii.HasPrefix(s[i-t.at:], t.text) {
			found = append(found, t.n)
		}
	}
	return found
}
