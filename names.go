package raftdiag

import (
	"cmp"
	"hash/fnv"
	"regexp"
)

// HashName returns the ID of a node that its program identifies by a string: the 32-bit FNV-1a hash.
// Events carry this number, and reports show the name.
func HashName(name string) NodeID {
	h := fnv.New32a()
	_, _ = h.Write([]byte(name)) // never fails
	return NodeID(h.Sum32())
}

// NodeNames maps hashed IDs, in decimal, to their names.
type NodeNames map[string]string

// Add adds a name under its hash.
func (n NodeNames) Add(name string) { n[HashName(name).String()] = name }

var wholeNumber = regexp.MustCompile(`\b\d+\b`)

// Replace returns text with the names in the place of their hashes.
func (n NodeNames) Replace(text string) string {
	if len(n) == 0 {
		return text
	}
	return wholeNumber.ReplaceAllStringFunc(text, func(id string) string { return cmp.Or(n[id], id) })
}
