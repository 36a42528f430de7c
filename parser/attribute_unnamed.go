package parser

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// A guest is a writer whose log, read by its words, never says which node it is.
type guest struct {
	name string // of its first source and its prefix
	node raftdiag.NodeID
	sure bool // it is the only node that is left
}

// host finds numbers for the logs that never say whose they are, so that each can
// be followed: the one node that others speak of and no log is of, or a number
// that nobody has.
func (r *Result) host(all []*source) {
	type unnamed struct {
		res  *resolver
		w    *writer
		name string
	}
	var left []unnamed
	mentioned, claimed := map[raftdiag.NodeID]bool{}, map[raftdiag.NodeID]bool{}
	done := map[*resolver]bool{}
	for _, s := range all {
		res := r.streams[s]
		if res == nil || done[res] {
			continue
		}
		done[res] = true
		for n := range res.ownLog.mentioned {
			mentioned[n] = true
		}
		for _, w := range sortedWriters(res) {
			if w.all.merged {
				for n := range res.ownLog.speakers {
					claimed[n] = true
				}
				continue
			}
			if n, _ := r.node(s, w.name, ""); n != 0 {
				claimed[n] = true
			} else if res.ownLog.speaks() && !slices.ContainsFunc(w.all.list, func(w *writer) bool { return w.self() != 0 }) {
				left = append(left, unnamed{res, w, s.name + "\x00" + w.name})
			}
		}
	}
	if len(left) == 0 || len(left) == 1 && len(mentioned) == 0 {
		return
	}
	slices.SortFunc(left, func(a, b unnamed) int { return compareStrings(a.name, b.name) })
	var free []raftdiag.NodeID
	for n := range mentioned {
		if !claimed[n] {
			free = append(free, n)
		}
	}
	next := raftdiag.NodeID(1)
	for _, u := range left {
		g := guest{name: u.name}
		if len(left) == 1 && len(free) == 1 {
			g.node, g.sure = free[0], true
		} else {
			for mentioned[next] || claimed[next] {
				next++
			}
			g.node = next
			next++
		}
		u.res.ownLog.guests = append(u.res.ownLog.guests, g)
		u.w.guest = g.node
	}
}

func compareStrings(a, b string) int {
	switch {
	case a < b:
		return -1
	case a > b:
		return 1
	}
	return 0
}

// guestNotes tell by which numbers logs go that do not say whose they are.
func (r *Result) guestNotes(res *resolver, s *source) (notes []string) {
	for _, g := range res.ownLog.guests {
		why := "a number that no line names"
		if g.sure {
			why = "the only node that has no other log"
		}
		notes = append(notes, fmt.Sprintf("%s never says whose log it is; it is called node %s here, %s (hint: label it, as in 2=%s)", s.name, g.node, why, s.name))
	}
	return notes
}
