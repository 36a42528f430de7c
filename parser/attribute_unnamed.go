package parser

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// An unnamedLog is a heuristically parsed writer that never identifies its node.
type unnamedLog struct {
	name            string // of its first source and its prefix
	node            model.NodeID
	isOnlyCandidate bool // it is the only node that is left
}

// unnamedLogs has the nodes that the debug prints of a stream name, from which its writers without a name get theirs.
type unnamedLogs struct {
	mentioned, loggingNodes map[model.NodeID]bool
	senders                 map[model.NodeID]bool // of the messages that it receives without naming itself
	list                    []unnamedLog
}

func (r *resolver) noteMentions(e *model.Event) {
	if e.Node != 0 {
		r.unnamed.loggingNodes[e.Node] = true
	} else if e.Kind == model.Received {
		r.unnamed.senders[e.From] = true
	}
	for _, n := range [...]model.NodeID{e.Node, e.From, e.To, e.Peer, e.Lead, e.Vote} {
		if n != 0 {
			r.unnamed.mentioned[n] = true
		}
	}
}

// numberUnnamedLogs assigns a node to each log that does not identify one: the only node that others mention and that has no
// log, or else an unused number.
func (r *Result) numberUnnamedLogs(all []*source) {
	type unnamed struct {
		res  *resolver
		w    *writer
		name string
	}

	var left []unnamed
	mentioned, claimed := map[model.NodeID]bool{}, map[model.NodeID]bool{}
	done := map[*resolver]bool{}
	for _, s := range all {
		res := r.streams[s]
		if res == nil || done[res] {
			continue
		}

		done[res] = true
		for n := range res.unnamed.mentioned {
			mentioned[n] = true
		}

		for _, w := range sortedWriters(res) {
			if w.all.merged {
				for n := range res.unnamed.loggingNodes {
					claimed[n] = true
				}
				continue
			}
			if n, _ := r.node(s, w.name, ""); n != 0 {
				claimed[n] = true
			} else if res.isProse() && !slices.ContainsFunc(w.all.list, func(w *writer) bool { return w.self() != 0 }) {
				left = append(left, unnamed{res, w, s.name + "\x00" + w.name})
			}
		}
	}

	if len(left) == 0 || len(left) == 1 && len(mentioned) == 0 {
		return
	}

	slices.SortFunc(left, func(a, b unnamed) int { return strings.Compare(a.name, b.name) })
	var free []model.NodeID
	for n := range mentioned {
		if !claimed[n] && !left[0].res.unnamed.senders[n] {
			free = append(free, n)
		}
	}
	if len(left) == 1 && len(claimed)+len(free) == 0 {
		return
	}

	next := model.NodeID(1)
	for _, u := range left {
		g := unnamedLog{name: u.name}
		if len(left) == 1 && len(free) == 1 {
			g.node, g.isOnlyCandidate = free[0], true
		} else {
			for mentioned[next] || claimed[next] {
				next++
			}
			g.node = next
			next++
		}
		u.res.unnamed.list = append(u.res.unnamed.list, g)
		u.w.assignedNode = g.node
	}
}

// unnamedLogNotes explains the numbers that numberUnnamedLogs assigned.
func (r *Result) unnamedLogNotes(res *resolver, s *source) (notes []string) {
	for _, g := range res.unnamed.list {
		why := "an ID that appears in no line"
		if g.isOnlyCandidate {
			why = "the only node without a log"
		}
		notes = append(notes,
			fmt.Sprintf("%s does not identify its node; it is treated as node %s, %s (hint: label it, as in 2=%s)", s.name, g.node, why, s.name))
	}
	return notes
}
