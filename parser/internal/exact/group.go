package exact

import (
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// The group of a statement is in a key whose name says so. Values never decide that:
//
//	committed node=1 commit=7 shard=3                 group 3
//	committed node=1 commit=7 shard.id=3              likewise
//	committed node=1 commit=7 user.group=admins       no group: the key belongs to another object
//	committed node=1 commit=7 source.line=212         no group, however well it would separate the lines

// moreGroupKeys are names for a group that the guesser's vocabulary lacks.
var moreGroupKeys = []string{"tablet", "tabletid", "ring", "ringid"}

// findOtherGroupKey returns the slot of a synonym of the key group, or 0. own is the parent of the key node.
func (f *Finder) findOtherGroupKey(own *record.Key) uint8 {
	for i, x := range f.record.Slots {
		k := x.Key
		isNamed := k.Field == v.Group && !k.IsVague || !k.IsMapped && slices.Contains(moreGroupKeys, k.Spelling)
		if !isNamed || k.Origin != record.InField || !x.Class.IsToken() {
			continue
		}

		// A cloud's region differs between the members of one group. That of TiKV is a number.
		isPlace := k.Spelling == "region" && x.Class != record.Number
		isIDOfField := k.Spelling == "id" && k.Parent.Parent != nil && isBeside(k.Parent, own)
		isOfStatement := isBeside(k, own) || isIDOfField || isOfSpan(k)
		if k.IsMapped || isOfStatement && !isPlace {
			return uint8(i + 1)
		}
	}
	return 0
}
