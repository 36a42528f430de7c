package cluster

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3"

	"github.com/raftdiag/raftdiag/internal/base/overwrite"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
)

// A cluster holds the hosts of one run and their network.
type cluster struct {
	o            *options
	clock        clock
	random       *random
	wires        *networkFaults
	net          network
	disks        disks
	groups       []string
	hosts        []*host
	ctx          *scope
	tasks        taskGroup    // scripts and the client
	turn         atomic.Int64 // the client's round-robin counter
	clientPauses atomic.Int32 // if positive, the client proposes nothing

	setup       gate   // shut until the faults from boot are in effect; nodes do not tick meanwhile
	firstLeader uint64 // the node that campaigns first; 0 leaves that to chance

	mu  sync.Mutex
	err error // failures of the harness itself
}

// Run runs a cluster until ctx is done or the duration has elapsed. It leaves no process, port, goroutine or temporary file
// behind. An error means that setup or teardown failed; a stuck cluster is not an error.
func Run(ctx context.Context, conf Config) (*Outcome, error) { return run(ctx, conf, nil) }

// run is Run with an optional observer, which may end the run.
func run(ctx context.Context, conf Config, watch func(c *cluster, end func())) (out *Outcome, err error) {
	o, err := conf.options()
	if err != nil {
		return nil, fmt.Errorf("cluster: %w", err)
	}

	for i := range o.Faults {
		if err := o.Faults[i].check(o); err != nil {
			return nil, fmt.Errorf("cluster: fault %s: %w", o.Faults[i], err)
		}
	}

	for i := range o.Faults {
		if info := o.Faults[i].info(); info.build != nil {
			info.build(&o.Faults[i], o)
		}
	}

	c := &cluster{o: o, groups: o.groups, wires: &networkFaults{}}
	if o.Virtual != nil {
		return c.virtually(ctx, watch)
	}

	c.clock, c.random = wallClock{}, newRandom(rand.Uint64())
	c.wires.latency = func() time.Duration { return o.Latency }
	net := newLoopback(c.wires)
	if o.tls {
		if net.certificates, err = newCertificates(o.ids); err != nil {
			return nil, fmt.Errorf("cluster: certificates: %w", err)
		}
	}

	c.net = net
	dir, err := c.prepareDir()
	if err != nil {
		return nil, fmt.Errorf("cluster: %w", err)
	}

	c.disks = boltDisks{dir, o.Sync}
	defer func() {
		if o.Dir == "" {
			err = errors.Join(err, abort.RemoveAll(dir))
		}
	}()

	c.ctx = newScope()
	defer context.AfterFunc(ctx, c.ctx.end)()
	return c.live(watch)
}

// virtually runs the cluster on a virtual clock.
func (c *cluster) virtually(ctx context.Context, watch func(c *cluster, end func())) (out *Outcome, err error) {
	v := c.o.Virtual
	clock := &virtualClock{now: v.start()}

	c.clock, c.random, c.disks, c.ctx = clock, newRandom(v.Seed), &memDisks{}, newScope()
	c.wires.latency = func() time.Duration {
		speed := c.o.speedAt(clock.Now())
		return speed.Latency + c.random.upTo(speed.Jitter)
	}
	net := &memNetwork{clock: clock, wires: c.wires, ids: c.o.ids, streams: v.Streams, words: grpcErrors,
		ports: map[string]*memPort{}, stale: map[uint64]int{}}
	if v.Stray > 0 {
		net.stray = func() time.Duration { return c.random.upTo(v.Stray) }
	}
	if v.Refused != "" {
		net.words.refused = v.Refused
	}
	if v.Late != "" {
		net.words.late = v.Late
	}

	c.net = net
	deadlock := clock.drive(func() { out, err = c.live(watch) }, func() {
		if ctx.Err() != nil {
			c.ctx.end()
		}
	})
	return out, errors.Join(err, deadlock)
}

// live runs the cluster from boot to shutdown.
func (c *cluster) live(watch func(c *cluster, end func())) (out *Outcome, err error) {
	o := c.o
	// Scripts outlive the run, so that their cleanup does not show in the logs.
	scripts := newScope()
	if o.Duration > 0 {
		c.ctx = c.within(c.ctx, o.Duration)
	}
	clusterID := c.random.Uint64()
	for _, id := range o.ids {
		b := &host{
			id: id, raft: o.raftID(id), book: &addressBook{peers: map[uint64]string{}},
			out: &lineWriter{w: o.Log(id)}, frozen: map[string]*gate{}, absent: o.joins(id),
		}
		b.clusterID.Store(clusterID)
		c.hosts = append(c.hosts, b)
	}
	defer func() {
		c.ctx.end()
		c.stop()
		scripts.end()
		c.tasks.Wait(c.clock)
		c.stop() // a script may have been starting a node
	}()
	// All addresses must be known before the first message.
	if err := c.reserve(); err != nil {
		return nil, fmt.Errorf("cluster: %w", err)
	}
	start, release := c.clock.Now(), c.holdTicks()
	for i := range o.Faults {
		if info := o.Faults[i].info(); info.first != nil {
			info.first(&o.Faults[i], c)
		}
	}
	if err := c.bootAll(); err != nil {
		return nil, err
	}
	c.scheduleIdle()
	c.followSchedule(start)
	for i := range o.Faults {
		c.tasks.Go(c.clock, func() { c.inject(scripts, i, start, release[i]) })
	}
	for _, d := range o.Disruptions {
		c.tasks.Go(c.clock, func() { c.disrupt(scripts, d, start) })
	}
	c.tasks.Go(c.clock, func() { c.client(c.ctx) })
	if watch != nil {
		c.tasks.Go(c.clock, func() { watch(c, c.ctx.end) })
	}
	c.clock.await(c.ctx, never, nil, nil)

	out = &Outcome{Start: start, End: c.clock.Now()}
	injected := map[int]bool{}
	for _, b := range c.hosts {
		out.Nodes = append(out.Nodes, b.state())
	}
	o.truth.mu.Lock()
	out.Proposals = append(out.Proposals, o.truth.proposals...)
	for _, s := range o.truth.injected {
		injected[s.index] = true
		out.Faults = append(out.Faults, s)
	}
	out.Messages, out.States = append(out.Messages, o.truth.messages...), append(out.States, o.truth.states...)
	o.truth.mu.Unlock()
	for i, f := range o.Faults {
		if !injected[i] {
			out.Missed = append(out.Missed, f)
		}
	}
	c.stopInTurn(scripts, out)
	c.mu.Lock()
	defer c.mu.Unlock()
	return out, c.err
}

// stop ends all processes. It closes all logs first, so that no node logs the loss of a peer. A paused process logs no
// shutdown.
func (c *cluster) stop() {
	for _, b := range c.hosts {
		switch n := b.last(); {
		case n == nil:
		case b.pause.closed():
			n.closeLog("")
		default:
			n.closeLog("shutdown")
		}
	}

	for _, b := range c.hosts {
		if n := b.last(); n != nil {
			n.stop("")
		}
	}
}

// fail notes an error of the cluster itself.
func (c *cluster) fail(err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.err = errors.Join(c.err, err)
}

func (c *cluster) prepareDir() (dir string, err error) {
	if c.o.Dir == "" {
		return abort.MkdirTemp("raftdiag-cluster-")
	}

	dir = c.o.Dir
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return "", err
	}

	var paths []string
	for _, id := range c.o.ids {
		paths = append(paths, boltDisks{dir: dir}.path(id))
	}
	if err := overwrite.CheckNew(paths...); err != nil {
		return "", err
	}

	// A node reopens its file after a restart, and a fault may delete it, so the run must be the one that created it.
	for _, path := range paths {
		if err := overwrite.WriteNew(path, nil, 0o600); err != nil {
			return "", err
		}
	}
	return dir, nil
}

// moved writes a node's new address into the books that had its old one.
func (c *cluster) moved(id uint64, old string) {
	now := c.net.address(id)
	if now == old {
		return
	}
	for _, b := range c.hosts {
		if addr, ok := b.book.get(id); ok && addr == old {
			b.book.set(id, now)
		}
	}
}

// reserve gives every node a port and writes the address books.
func (c *cluster) reserve() error {
	for _, b := range c.hosts {
		l, err := c.net.serve(b.id, func(context.Context, uint64, []byte) error { return errClosed })
		if err != nil {
			return err
		}
		l.close()
	}

	for _, b := range c.hosts {
		for _, p := range c.hosts {
			b.book.set(p.id, c.net.address(p.id))
		}
	}
	return nil
}

func (b *host) last() *node {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.node
}

// state returns the current state of the host's process, or its state at exit.
func (b *host) state() NodeState {
	s := NodeState{Node: b.id, IsPaused: b.pause.closed(), Skew: time.Duration(b.skew.Load())}
	n := b.last()
	if n == nil {
		return s
	}

	s.Alive = !n.dead.Load()
	if !s.Alive {
		s.Error = n.err
	}

	for _, d := range n.drivers {
		r := d.state()
		r.Node = b.id
		s.Replicas = append(s.Replicas, r)
	}
	return s
}

// replicas are the replicas of the group on the nodes that run.
func (c *cluster) replicas(group string) []ReplicaState {
	out := make([]ReplicaState, 0, len(c.hosts))
	for _, b := range c.hosts {
		n := b.running()
		if n == nil {
			continue
		}
		if d := n.byName[group]; d != nil {
			r := d.state()
			r.Node = b.id
			out = append(out, r)
		}
	}
	return out
}

// leader is the node that leads the group in the highest term; 0 if nobody.
func (c *cluster) leader(group string) uint64 {
	var id, term uint64
	for _, r := range c.replicas(group) {
		if r.Role == raft.StateLeader && r.Term > term {
			id, term = r.Node, r.Term
		}
	}
	return id
}

func (c *cluster) host(id uint64) *host {
	if i := slices.Index(c.o.ids, id); i >= 0 && i < len(c.hosts) {
		return c.hosts[i]
	}
	return nil
}

// restart boots the host's process again once the previous one has exited.
func (c *cluster) restart(ctx *scope, b *host) error {
	if n := b.last(); n != nil {
		c.clock.await(ctx, never, &n.gone.notifier, func() bool { return n.gone.Err() != nil })
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	return c.boot(b)
}

// client proposes at the configured rate, round-robin over running nodes and groups, and times out old proposals.
func (c *cluster) client(ctx *scope) {
	// Like most clients, wait a limited time for the cluster to come up.
	timeout := c.within(ctx, 40*c.o.Tick)
	c.await(timeout, func() bool {
		return !slices.ContainsFunc(c.groups, func(g string) bool { return !c.settled(g) })
	})
	timeout.end()
	sweep := c.clock.Now().Add(c.o.Tick)
	period := never
	if c.o.Rate > 0 && !c.o.hasScheduledWrites() {
		period = c.clock.Now().Add(c.period())
	}

	for {
		at := sweep
		if !period.IsZero() && period.Before(sweep) {
			at = period
		}

		c.clock.await(ctx, at, nil, nil)
		if ctx.Err() != nil {
			return
		}

		now := c.clock.Now()
		if !now.Before(sweep) {
			for _, b := range c.hosts {
				if n := b.running(); n != nil {
					n.expire(c.o.Timeout)
				}
			}
			sweep = after(sweep, c.o.Tick, now)
		}

		if !period.IsZero() && !now.Before(period) {
			if c.clientPauses.Load() == 0 {
				c.ask()
			}
			period = after(period, c.period(), now)
		}
	}
}

// period is the time between two proposals.
func (c *cluster) period() time.Duration { return time.Duration(float64(time.Second) / c.o.Rate) }

// after returns the next due time of a ticker with period d, skipping missed ticks.
func after(t time.Time, d time.Duration, now time.Time) time.Time {
	t = t.Add(d)
	if t.Before(now) {
		return now.Add(d)
	}
	return t
}

// ask makes one proposal. Successive calls cycle through the nodes, then through the groups.
func (c *cluster) ask() {
	var n *node
	var group string
	for range c.hosts {
		turn := int(c.turn.Add(1) - 1)
		b := c.hosts[turn%len(c.hosts)]
		group = c.groups[turn/len(c.hosts)%len(c.groups)]
		n = b.running()
		if n != nil && b.avoided.Load() == 0 {
			break
		}
		n = nil
	}

	if n != nil {
		c.proposeOn(n, group)
	}
}

// proposeOn makes one proposal on a node.
func (c *cluster) proposeOn(n *node, group string) {
	id := c.o.truth.propose(n.host.id, group, c.clock.Now())
	end := func(f Fate, index uint64) { c.o.truth.end(id, f, index, c.clock.Now()) }
	if n.host.pause.closed() {
		end(TimedOut, 0) // a paused process accepts nothing
		return
	}
	n.propose(group, command{id, fmt.Sprintf("k%d", id%8), 1}, c.o.Size, end)
}
