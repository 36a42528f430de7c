package logcheck

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A group has the lanes of one Raft group, once the node of each is known.
type group struct {
	name  string
	lanes []*lane

	links []*exchange // appends, heartbeats and snapshots, in all terms
	terms []term

	writers map[model.NodeID]bool // nodes that log any statement
	talkers map[model.NodeID]bool // nodes that log messages
	peers   map[model.NodeID]bool // nodes that another's messages name
}

// A term has the exchanges of one term. Those from a node to itself are left out.
type term struct {
	number         model.Term // 0 if the messages print none
	appends, votes []*exchange
}

// maxExchanges bounds the pairs of exchanges that the rules compare. Five nodes have at most 20 exchanges in a term.
const maxExchanges = 128

func newGroup(name string, lanes []*lane) *group {
	g := &group{name: name, lanes: lanes,
		writers: map[model.NodeID]bool{}, talkers: map[model.NodeID]bool{}, peers: map[model.NodeID]bool{}}

	links := exchanges{}
	for _, l := range lanes {
		g.writers[l.node] = true
		for _, c := range l.channels() {
			g.talkers[l.node] = true
			if c.peer == 0 || c.peer == l.node {
				continue
			}

			g.peers[c.peer] = true
			if !isVote(c.message) {
				x := links.add(l.node, c.peer, c.step, c.tally)
				x.isPaired[c.step] = x.isPaired[c.step] || c.isPaired()
			}
		}
	}

	g.links, g.terms = links.sorted(), joinTerms(lanes)
	return g
}

// joinTerms returns the terms that every lane has counted completely.
func joinTerms(lanes []*lane) (terms []term) {
	fullFrom := model.Term(math.MaxUint64)
	for _, l := range lanes {
		fullFrom = min(fullFrom, l.fullFrom)
	}

	appends, votes := map[model.Term]exchanges{}, map[model.Term]exchanges{}
	for _, l := range lanes {
		for key, t := range l.terms {
			if key.term >= fullFrom || key.peer == l.node {
				continue
			}
			if appends[key.term] == nil {
				appends[key.term], votes[key.term] = exchanges{}, exchanges{}
			}

			if key.isVote {
				votes[key.term].add(l.node, key.peer, key.step, *t)
			} else {
				appends[key.term].add(l.node, key.peer, key.step, *t)
			}
		}
	}

	for _, number := range slices.Sorted(maps.Keys(appends)) {
		a, v := appends[number].sorted(), votes[number].sorted()
		terms = append(terms, term{number, a[:min(len(a), maxExchanges)], v[:min(len(v), maxExchanges)]})
	}
	return terms
}

// exchanges are keyed by their caller and callee.
type exchanges map[[2]model.NodeID]*exchange

func (m exchanges) add(node, peer model.NodeID, s step, t tally) *exchange {
	ends := [2]model.NodeID{peer, node}
	if s.isOfCaller() {
		ends = [2]model.NodeID{node, peer}
	}

	if m[ends] == nil {
		m[ends] = &exchange{caller: ends[0], callee: ends[1]}
	}
	m[ends].steps[s].join(t)
	return m[ends]
}

func (m exchanges) sorted() []*exchange {
	return slices.SortedFunc(maps.Values(m), func(a, b *exchange) int {
		return cmp.Or(cmp.Compare(a.caller, b.caller), cmp.Compare(a.callee, b.callee))
	})
}

// find returns the exchange from caller to callee, which has no lines if the list lacks it.
func find(list []*exchange, caller, callee model.NodeID) *exchange {
	i, ok := slices.BinarySearchFunc(list, (*exchange)(nil), func(x, _ *exchange) int {
		return cmp.Or(cmp.Compare(x.caller, caller), cmp.Compare(x.callee, callee))
	})
	if !ok {
		return &exchange{caller: caller, callee: callee}
	}
	return list[i]
}

// silentPeers returns the nodes that messages name, and that are not among those of logs.
func (g *group) silentPeers(logs map[model.NodeID]bool) (silent []model.NodeID) {
	for n := range g.peers {
		if !logs[n] {
			silent = append(silent, n)
		}
	}
	slices.Sort(silent)
	return silent
}
