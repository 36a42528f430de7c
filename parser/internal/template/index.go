package template

import (
	"bytes"
	"slices"
)

// An Index finds which of many texts a line contains, in one pass. It keys each text by its rarest trigram, and compares the
// whole text wherever that trigram occurs.
//
// An automaton (Aho and Corasick, Communications of the ACM, 1975) would avoid the comparison, but takes megabytes for a
// thousand texts, and longer to build than most logs take to read.
type Index struct {
	texts []anchorText
	known [1 << anchorBits / 64]uint64 // bit set of the trigram hashes in use
	first [1 << bucketBits]int32       // upper bits of the hash -> 1-based index into texts, 0 for none
	short []int32                      // indexes of the texts shorter than three bytes
	all   []string
}

// An anchorText is an entry in a hash chain.
type anchorText struct {
	text string
	at   int   // offset of the hashed bytes in text
	n    int32 // index in the caller's list
	next int32 // 1-based index of the next entry in the chain
}

const anchorBits, bucketBits = 15, 12

// anchorHash mixes three bytes.
func anchorHash(three uint32) uint32 { return three * 0x9e3779b1 >> (32 - anchorBits) }

// NewIndex indexes texts, which are identified by their index in the list.
func NewIndex(texts []string) *Index {
	a := &Index{all: texts, texts: make([]anchorText, 0, len(texts))}
	three := func(t string, i int) uint32 { return uint32(t[i])<<16 | uint32(t[i+1])<<8 | uint32(t[i+2]) }
	var shared [1 << anchorBits]uint16
	for _, t := range texts {
		for i := 0; i+3 <= len(t); i++ {
			if n := &shared[anchorHash(three(t, i))]; *n < 1<<16-1 {
				*n++
			}
		}
	}

	for n, t := range texts {
		if len(t) < 3 {
			a.short = append(a.short, int32(n))
			continue
		}

		best := 0
		for i := 1; i+3 <= len(t); i++ {
			if shared[anchorHash(three(t, i))] < shared[anchorHash(three(t, best))] {
				best = i
			}
		}

		h := anchorHash(three(t, best))
		a.known[h/64] |= 1 << (h % 64)
		head := &a.first[h>>(anchorBits-bucketBits)]
		a.texts = append(a.texts, anchorText{text: t, at: best, n: int32(n), next: *head})
		*head = int32(len(a.texts))
	}
	return a
}

// Find appends the sorted, distinct indexes of the texts that s contains.
func (a *Index) Find(s []byte, found []int32) []int32 {
	from := len(found)
	for i := 2; i < len(s); i++ {
		h := anchorHash(uint32(s[i-2])<<16 | uint32(s[i-1])<<8 | uint32(s[i]))
		if a.known[h/64]&(1<<(h%64)) == 0 {
			continue
		}
		for k := a.first[h>>(anchorBits-bucketBits)]; k != 0; {
			t := &a.texts[k-1]
			if at := i - 2 - t.at; at >= 0 && len(s)-at >= len(t.text) && string(s[at:at+len(t.text)]) == t.text {
				found = append(found, t.n)
			}
			k = t.next
		}
	}

	for _, n := range a.short {
		if bytes.Contains(s, []byte(a.all[n])) {
			found = append(found, n)
		}
	}

	if len(found)-from > 1 {
		slices.Sort(found[from:])
		found = found[:from+len(slices.Compact(found[from:]))]
	}
	return found
}
