package cluster

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// An injection is one active fault on one group, or on whole nodes. The fault's script changes the cluster through it, and
// the changes are undone when the fault heals.
type injection struct {
	ctx   *scope // ends when the fault heals
	c     *cluster
	f     *Fault
	group string
	lead  uint64 // the group's leader at the injection
	undo  []func()
	nodes map[string][]uint64

	isSetUp func() // called when the script waits or ends: the fault is in effect then
}

// inject runs a fault's script at its time. It calls release once that has begun.
func (c *cluster) inject(ctx *scope, i int, start time.Time, release func()) {
	defer release()

	f := &c.o.Faults[i]
	info := f.info()
	if info.inject == nil {
		c.o.truth.recordFault(Struck{Fault: *f, At: start, index: i})
		return
	}
	if !c.clock.Sleep(ctx, start.Add(f.At).Sub(c.clock.Now())) {
		return
	}

	groups := c.groups
	if g := f.param("group"); g != "" {
		groups = []string{g}
	}
	if !info.perGroup {
		groups = groups[:1]
	}

	var injections []*injection
	all := map[string][]uint64{}
	for _, g := range groups {
		if info.leader && !f.isFromBoot() {
			if !c.await(ctx, func() bool { return c.settled(g) }) {
				return
			}
			// Prefer a moment with no entries in flight, so that the first affected entry is a new one.
			timeout := c.within(ctx, 6*c.o.Tick)
			c.await(timeout, func() bool { return c.isIdle(g) })
			timeout.end()
		}

		lead := c.leader(g)
		if f.isFromBoot() {
			lead = c.firstLeader
		}
		if info.leader && lead == 0 && !c.await(ctx, func() bool { lead = c.leader(g); return lead != 0 }) { // it stepped down meanwhile
			return
		}

		s := &injection{c: c, f: f, group: g, lead: lead, nodes: map[string][]uint64{}}
		for _, p := range info.Params {
			if p.kind == nodeSet {
				s.nodes[p.Name] = c.resolve(f.param(p.Name), g, s.lead)
				all[p.Name] = union(all[p.Name], s.nodes[p.Name])
			}
		}
		injections = append(injections, s)
	}

	injected := Struck{Fault: *f, Nodes: all, At: c.clock.Now(), index: i}
	for _, g := range c.groups {
		injected.Then = append(injected.Then, c.replicas(g)...)
	}

	index := c.o.truth.recordFault(injected)
	heal := newScope(ctx)
	if f.For > 0 {
		heal = c.within(ctx, f.For)
	}
	defer heal.end()

	for _, s := range injections {
		s.ctx, s.isSetUp = heal, func() {}
		if f.isFromBoot() {
			s.isSetUp = c.setup.close()
		}

		c.tasks.Go(c.clock, func() {
			info.inject(s)
			s.isSetUp()
			c.clock.await(heal, never, nil, nil)
			for _, u := range slices.Backward(s.undo) {
				u()
			}
			if ctx.Err() == nil {
				c.o.truth.healed(index, c.clock.Now())
			}
		})
	}

	release()
	c.clock.await(heal, never, nil, nil)
}

// settled reports whether the group has a leader that commits and that all
// running nodes follow.
func (c *cluster) settled(group string) bool {
	lead := c.leader(group)
	if lead == 0 {
		return false
	}

	for _, r := range c.replicas(group) {
		steppedDown := r.Node == lead && r.Role != raft.StateLeader
		if r.Lead == 0 || r.Commit < 2 || steppedDown {
			return false
		}
	}
	return true
}

// isIdle reports whether all replicas have applied all entries.
func (c *cluster) isIdle(group string) bool {
	list := c.replicas(group)
	for _, r := range list {
		if r.Last != list[0].Last || r.Commit != r.Last || r.Applied != r.Last {
			return false
		}
	}
	return true
}

// await polls until f holds; false if ctx ended first.
func (c *cluster) await(ctx *scope, f func() bool) bool {
	for !f() {
		if !c.clock.Sleep(ctx, 5*time.Millisecond) {
			return false
		}
	}
	return true
}

// resolve expands a set of IDs and roles, such as "leader+3", into IDs.
func (c *cluster) resolve(expr, group string, lead uint64) []uint64 {
	var followers []uint64
	for _, b := range c.hosts {
		if b.id != lead {
			followers = append(followers, b.id)
		}
	}

	if lead == 0 {
		lead, followers = followers[0], followers[1:]
	}

	n := len(c.hosts)
	var ids []uint64
	for part := range strings.SplitSeq(expr, "+") {
		switch part {
		case "leader":
			ids = append(ids, lead)
		case "follower":
			ids = append(ids, followers[:min(1, len(followers))]...)
		case "other":
			ids = append(ids, followers[max(0, len(followers)-1):]...)
		case "followers":
			ids = append(ids, followers...)
		case "others":
			ids = append(ids, followers[min(1, len(followers)):]...)
		case "all":
			ids = append(append(ids, lead), followers...)
		case "minority":
			ids = append(ids, followers[len(followers)-(n-1)/2:]...)
		case "majority":
			ids = append(ids, append(slices.Clone(followers), lead)[:n/2+1]...)
		default:
			if id, err := strconv.ParseUint(part, 10, 64); err == nil {
				ids = append(ids, id)
			}
		}
	}
	return union(nil, ids)
}

func union(a, b []uint64) []uint64 {
	out := append(slices.Clone(a), b...)
	slices.Sort(out)
	return slices.Compact(out)
}

// onHeal registers f to run when the fault heals.
func (s *injection) onHeal(f func()) { s.undo = append(s.undo, f) }

// hosts returns the hosts of the parameter's nodes.
func (s *injection) hosts(param string) []*host {
	var out []*host
	for _, id := range s.nodes[param] {
		out = append(out, s.c.host(id))
	}
	return out
}

func (s *injection) in(param string, id uint64) bool { return slices.Contains(s.nodes[param], id) }

func (s *injection) sleep(d time.Duration) bool {
	s.isSetUp()
	return s.c.clock.Sleep(s.ctx, d)
}

func (s *injection) await(f func() bool) bool {
	s.isSetUp()
	return s.c.await(s.ctx, f)
}

// do runs f in the replica's Raft loop and waits for it. It gives up if the loop is stalled.
func (s *injection) do(b *host, f func(r *replica)) bool {
	n := b.running()
	if n == nil {
		return false
	}

	d := n.byName[s.group]
	var done atomic.Bool
	var over notifier
	if !d.post(func() { f(d.replica); done.Store(true); over.broadcast() }) {
		return false
	}

	timeout := s.c.within(s.ctx, 20*s.c.o.Tick)
	defer timeout.end()
	return s.c.clock.await(timeout, never, &over, func() bool { return done.Load() || n.dead.Load() }) && done.Load()
}

// within is a scope that ends after d on the cluster's clock.
func (c *cluster) within(parent *scope, d time.Duration) *scope {
	s := newScope(parent)
	c.tasks.Go(c.clock, func() {
		c.clock.Sleep(s, d)
		s.end()
	})
	return s
}

// leader is the group's leader as it is now; nil if there is none.
func (s *injection) leader() *host { return s.c.host(s.c.leader(s.group)) }

// peer returns the leader's Progress for id.
func (s *injection) peer(id uint64) PeerState {
	for _, r := range s.c.replicas(s.group) {
		if r.Role == raft.StateLeader {
			return r.Progress[id]
		}
	}
	return PeerState{}
}

// loseBefore drops messages of the types between Raft and the transport.
func (s *injection) loseBefore(param string, types ...raftpb.MessageType) {
	for _, b := range s.hosts(param) {
		s.onHeal(b.hooks.leaves.add(func(g string, m raftpb.Message) bool {
			return g != s.group || !slices.Contains(types, m.Type)
		}))
	}
}

// loseOnWire drops messages of the types on the way from the parameter's nodes.
func (s *injection) loseOnWire(param string, types ...raftpb.MessageType) {
	s.rule(func(from, _ uint64, m raftpb.Message) passage {
		return passage{lose: s.in(param, from) && slices.Contains(types, m.Type)}
	})
}

// rule adds a rule of the network for the group's messages.
func (s *injection) rule(f func(from, to uint64, m raftpb.Message) passage) {
	s.onHeal(s.c.wires.rules.add(func(g string, from, to uint64, m raftpb.Message) passage {
		if g != s.group {
			return passage{}
		}
		return f(from, to, m)
	}))
}

// swallow drops received messages of the types before they are stepped.
func (s *injection) swallow(param string, err error, types ...raftpb.MessageType) {
	for _, b := range s.hosts(param) {
		s.onHeal(b.hooks.steps.add(func(g string, m raftpb.Message) (bool, error) {
			if g != s.group || !slices.Contains(types, m.Type) {
				return true, nil
			}
			return false, err
		}))
	}
}

// stop ends the hosts' processes, and restarts them when the fault heals.
func (s *injection) stop(hosts []*host, why string) {
	for _, b := range hosts {
		if n := b.running(); n != nil {
			if s.f.param("how") == "panic" {
				const text = "runtime error: index out of range [4096] with length 4096"
				n.crash(text, func(l *eventLog) { l.panicked(text) })
			}
			n.stop(why)
			s.onHeal(func() { s.restart(b) })
		}
	}
}

// restart boots a stopped process, unless the run is over.
func (s *injection) restart(b *host) {
	if s.c.ctx.Err() != nil || b.running() != nil {
		return
	}
	if err := s.c.restart(s.c.ctx, b); err != nil && s.c.ctx.Err() == nil {
		s.c.fail(fmt.Errorf("restart node %d: %w", b.id, err))
	}
}
