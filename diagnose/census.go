package diagnose

import (
	"cmp"
	"context"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/raftdiag/raftdiag/internal/base/limit"
	"github.com/raftdiag/raftdiag/model"
)

// A census counts groups, servers and nodes while the logs are read, and stops the reading at the first limit that is exceeded.
type census struct {
	maxGroups int
	stop      context.CancelCauseFunc
	isOver    atomic.Bool

	mu                     sync.Mutex
	groups, servers, names map[string]bool
	nodes                  map[model.NodeID]bool
	err                    error
}

func newCensus(maxGroups int, stop context.CancelCauseFunc) *census {
	return &census{maxGroups: cmp.Or(max(maxGroups, 0), DefaultMaxGroups), stop: stop,
		groups: map[string]bool{}, servers: map[string]bool{}, names: map[string]bool{}, nodes: map[model.NodeID]bool{}}
}

// counting returns open with the events of each source counted. Beyond a limit they are dropped.
func (c *census) counting(open opener) opener {
	return func(source string, order int) func(*model.Event) {
		next := open(source, order)
		var seen sourceCensus
		return func(e *model.Event) {
			if c.isOver.Load() {
				return
			}
			if seen.isNews(e) {
				c.add(e)
			}
			next(e)
		}
	}
}

func (c *census) add(e *model.Event) {
	c.mu.Lock()
	defer c.mu.Unlock()

	addName(c.groups, e.Group)
	addName(c.servers, serverOf(e))
	addName(c.names, selfOf(e))
	for _, n := range nodesOf(e) {
		if n != 0 {
			c.nodes[n] = true
		}
	}

	switch allowed := mostNodes + nodesPerGroup*len(c.groups); {
	case c.err != nil:
		return
	case len(c.groups) > c.maxGroups:
		c.err = &limit.Error{Most: c.maxGroups, What: "Raft groups",
			Hint: "raise the limit with analyze --max-groups, at 5 GiB of memory or more for a million; " +
				"or split the work with raftdiag scan"}
	case len(c.servers) > mostServers:
		c.err = tooManyServers()
	case max(len(c.nodes), len(c.names)) > allowed:
		c.err = &limit.Error{Most: allowed, What: "node names",
			Hint: "pass the logs of one cluster; raftdiag formats shows what is read as a node"}
	default:
		return
	}

	c.isOver.Store(true)
	c.stop(c.err)
}

func addName(set map[string]bool, name string) {
	if name != "" && !set[name] {
		set[strings.Clone(name)] = true // it may be part of a large buffer
	}
}

// nodesOf includes the ends of a message, since a field with very many values is not read as the writer.
func nodesOf(e *model.Event) [3]model.NodeID { return [...]model.NodeID{e.Node, e.From, e.To} }

// serverOf returns the writer of an event that only a server logs, or "". The lines of clients and of other programs may come from any
// number of pods, and are left out later.
func serverOf(e *model.Event) string {
	if e.Kind != model.SymptomSeen {
		return ""
	}

	y := e.Symptom
	isUnspecific := y.Sign == model.OtherLine || y.Sign == model.NoiseLine || y.Sign == model.UnknownError
	if isUnspecific || y.What == model.Hint || y.What == model.ClientLink || y.What == model.ClientRequest {
		return ""
	}
	return e.Writer
}

// selfOf returns the first name by which a line calls its own node, or "".
func selfOf(e *model.Event) string {
	if e.Kind != model.SymptomSeen || len(e.Symptom.Self) == 0 {
		return ""
	}
	return e.Symptom.Self[0]
}

// A sourceCensus remembers what one source has reported, so that few events need the census's lock.
type sourceCensus struct {
	groups, servers, names seenSet[string]
	nodes                  seenSet[model.NodeID]
	recentNodes            [8]model.NodeID // direct-mapped, since the nodes of a merged log take turns
}

func (s *sourceCensus) isNews(e *model.Event) bool {
	isNews := s.groups.add(e.Group)
	for _, n := range nodesOf(e) {
		if recent := &s.recentNodes[n%8]; n != 0 && *recent != n {
			*recent = n
			isNews = s.nodes.add(n) || isNews
		}
	}
	if e.Kind == model.SymptomSeen {
		isNews = s.servers.add(serverOf(e)) || isNews
		isNews = s.names.add(selfOf(e)) || isNews
	}
	return isNews
}

type seenSet[T comparable] struct {
	last T
	all  map[T]struct{}
}

// add reports whether v is new and not zero.
func (s *seenSet[T]) add(v T) bool {
	var zero T
	if v == s.last || v == zero {
		return false
	}

	s.last = v
	if _, isKnown := s.all[v]; isKnown {
		return false
	}
	if s.all == nil {
		s.all = map[T]struct{}{}
	}
	s.all[v] = struct{}{}
	return true
}
