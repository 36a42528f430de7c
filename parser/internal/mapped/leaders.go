package mapped

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// Leaders says who led when, for the appends whose lines do not name their sender. Its zero value is ready for use.
type Leaders struct {
	byGroup map[string]*groupLeaders
}

type groupLeaders struct {
	byTerm  map[string]string
	tenures []tenure        // by time
	leads   map[string]bool // the nodes whose latest line is a leader's
}

// A tenure begins with the first line of a node as leader.
type tenure struct {
	node string
	from model.Stamp
}

// Add notes a fact, which must be a clone. The facts of each node must come in their order.
func (l *Leaders) Add(f *Fact, at model.Stamp) {
	node, term := f.Values[stage.NodeHole], f.Values[stage.TermHole]
	isRole := f.Meaning.Stage == stage.RoleChanged
	if node == "" || !isRole && !f.isOfLeader() {
		return
	}

	g := l.group(f.Values[stage.GroupHole])
	sends := f.Meaning.Stage == stage.Sending
	if !sends && !(isRole && f.Values[stage.RoleHole] == "leader") {
		delete(g.leads, node)
		return
	}

	// A role may be logged with the term before or after, so a message outranks it.
	if term != "" && (sends || g.byTerm[term] == "") {
		g.byTerm[term] = node
	}
	if !g.leads[node] {
		g.leads[node] = true
		g.tenures = slices.Insert(g.tenures, g.countUntil(at), tenure{node, at})
	}
}

func (l *Leaders) group(name string) *groupLeaders {
	if l.byGroup == nil {
		l.byGroup = map[string]*groupLeaders{}
	}
	if l.byGroup[name] == nil {
		l.byGroup[name] = &groupLeaders{byTerm: map[string]string{}, leads: map[string]bool{}}
	}
	return l.byGroup[name]
}

// countUntil returns how many tenures have begun by a time.
func (g *groupLeaders) countUntil(at model.Stamp) int {
	n, _ := slices.BinarySearchFunc(g.tenures, at+1, func(t tenure, at model.Stamp) int { return cmp.Compare(t.from, at) })
	return n
}

// find returns the sender of a message that only a leader sends: that of its term, or without terms the newest one. It may be empty.
func (l *Leaders) find(f *Fact, at model.Stamp) string {
	g := l.byGroup[f.Values[stage.GroupHole]]
	if g == nil || len(g.tenures) == 0 {
		return ""
	}

	self, leader := f.Values[stage.NodeHole], ""
	if term := f.Values[stage.TermHole]; term != "" && len(g.byTerm) > 0 {
		leader = g.byTerm[term]
	} else {
		// By another clock, the first append may arrive before it was sent.
		leader = g.tenures[max(g.countUntil(at)-1, 0)].node
	}

	if leader == self {
		return ""
	}
	return leader
}
