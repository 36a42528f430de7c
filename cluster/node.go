package cluster

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/eventlog"
	"github.com/raftdiag/raftdiag/model"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/grpc/codes"
)

// A host is the machine that a node runs on. It holds the state that survives a restart.
type host struct {
	id    uint64 // its ID in the cluster and in the address books
	raft  uint64 // the Raft ID that its process uses
	book  *addressBook
	out   *lineWriter
	hooks hooks
	pause gate // closed while the process is paused
	wire  gate // closed while its transport is blocked

	avoided atomic.Int32 // if positive, the client skips this host

	skew      atomic.Int64 // offset of its log timestamps, in nanoseconds
	clusterID atomic.Uint64

	lastLineAt int64            // true time of its latest line, on the virtual clock
	sent       map[string][]int // by group, the lines of messages that were printed and not yet sent

	mu     sync.Mutex
	node   *node // the process that runs, or the last one
	frozen map[string]*gate
	absent bool // its process is not started with the others
}

// freeze is the gate of the group's Raft loop.
func (b *host) freeze(group string) *gate {
	b.mu.Lock()
	defer b.mu.Unlock()
	g := b.frozen[group]
	if g == nil {
		g = &gate{}
		b.frozen[group] = g
	}
	return g
}

func (b *host) running() *node {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.node == nil || b.node.dead.Load() {
		return nil
	}
	return b.node
}

// lineWriter writes whole lines, one at a time.
type lineWriter struct {
	mu    sync.Mutex
	w     io.Writer
	lines int
}

func (l *lineWriter) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.lines += bytes.Count(p, newline)
	return l.w.Write(p)
}

var newline = []byte{'\n'}

// count is how many lines were written.
func (l *lineWriter) count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.lines
}

// A processLog writes the log of one process, and discards writes after its exit.
type processLog struct {
	out    *lineWriter
	mu     sync.Mutex
	closed bool
}

func (p *processLog) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return len(b), nil
	}
	return p.out.Write(b)
}

// finish lets say, if not nil, write the final lines, and closes the log.
func (p *processLog) finish(say func(w io.Writer)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closed && say != nil {
		say(p.out)
	}
	p.closed = true
}

// A node is one process: its groups, its port and its transport.
type node struct {
	c          *cluster
	host       *host
	disk       disk
	sink       *hostSink
	log        *eventLog // for events that belong to no group
	net        *transport
	ctx        *scope
	tasks      taskGroup
	processLog *processLog
	dead       atomic.Bool
	once       sync.Once
	gone       *scope // ends once all resources are released
	err        string // why it died

	drivers []*driver
	byName  map[string]*driver

	port struct {
		sync.Mutex
		l listener
	}
}

// A driver holds the queues of a replica's tasks: the Raft loop, the state machine and, with asynchronous writes, storage.
type driver struct {
	*replica
	work notifier // for Raft
	more notifier // for the state machine
	disk notifier // for storage

	mu      sync.Mutex
	answers []raftpb.Message // of storage and the state machine
	inbox   []raftpb.Message
	calls   []func()
	backlog []batch
	writes  []write
}

// inboxSize limits a replica's queued messages, and separately its queued calls.
const inboxSize = 512

var errInboxFull = errors.New("inbox full")

// boot starts the node's process.
func (c *cluster) boot(b *host) error {
	d, err := c.disks.open(b.id)
	if err != nil {
		return err
	}

	n := &node{c: c, host: b, disk: d, byName: map[string]*driver{}, ctx: newScope(), gone: newScope()}
	n.processLog = &processLog{out: b.out}
	b.sent = map[string][]int{}
	n.sink = c.voice(b, n.processLog)
	n.log = newEventLog(n.sink, b.raft, "")

	n.net = newTransport(c.net, c.wires, b.id, b.book, sending{
		clock: c.clock, timeout: c.o.sendTimeout, queue: c.o.queue, sent: n.sent, clusterID: b.clusterID.Load,
		lost: func(id int) { n.lost(id, LostOnWay, nil) },
		pass: func(ctx context.Context) bool { return b.pause.pass(c.clock, ctx) && b.wire.pass(c.clock, ctx) },
	})

	for _, g := range c.groups {
		log := newEventLog(n.sink, b.raft, g)
		r, err := newReplica(n, b.raft, g, c.o, &b.hooks, log, d)
		if err != nil {
			log.storageFailed(err)
			n.net.close()
			return errors.Join(err, d.close())
		}
		if b.id == c.firstLeader && b.last() == nil {
			r.until = 1
		}
		dr := &driver{replica: r}
		n.drivers = append(n.drivers, dr)
		n.byName[g] = dr
	}

	if err := n.listen(); err != nil {
		n.net.close()
		return errors.Join(err, d.close())
	}

	b.mu.Lock()
	b.node = n
	b.mu.Unlock()
	for _, dr := range n.drivers {
		n.spawn(func() { n.loop(dr) })
		n.spawn(func() { n.applyLoop(dr) })
		if c.o.AsyncWrites {
			n.spawn(func() { n.storeLoop(dr) })
		}
	}
	return nil
}

// listen opens the node's port.
func (n *node) listen() error {
	n.port.Lock()
	defer n.port.Unlock()

	if n.port.l != nil || n.ctx.Err() != nil {
		return nil
	}

	old := n.c.net.address(n.host.id)
	l, err := n.c.net.serve(n.host.id, n.receive)
	if err != nil {
		return err
	}

	n.port.l = l
	n.c.moved(n.host.id, old)
	return nil
}

func (n *node) closePort() {
	n.port.Lock()
	defer n.port.Unlock()
	if n.port.l != nil {
		n.port.l.close()
		n.port.l = nil
	}
}

// spawn runs f as a task of the node. A panic in f kills the node, not the cluster.
func (n *node) spawn(f func()) {
	n.tasks.Go(n.c.clock, func() {
		defer func() {
			if v := recover(); v != nil {
				text := fmt.Sprint(v)
				n.crash(text, func(l *eventLog) { l.panicked(text) })
			}
		}()
		f()
	})
}

// crash ends the process after an error or a panic. say writes its last lines.
func (n *node) crash(why string, say func(l *eventLog)) {
	n.once.Do(func() {
		n.err = why
		n.last(say)
		n.dead.Store(true)
		n.ctx.end()
		n.c.clock.Go(n.release)
	})
}

// last closes the log after the lines that say writes, if it is not nil.
func (n *node) last(say func(l *eventLog)) {
	if say == nil {
		n.processLog.finish(nil)
		return
	}
	n.processLog.finish(func(w io.Writer) { say(newEventLog(n.c.voice(n.host, w), n.host.raft, "")) })
}

// stop ends the process from outside and waits for it: a clean shutdown that logs why, or a kill if why is empty.
func (n *node) stop(why string) {
	n.once.Do(func() {
		n.closeLog(why)
		n.dead.Store(true)
		n.ctx.end()
		n.c.clock.Go(n.release)
	})
	n.c.clock.await(n.gone, never, nil, nil)
}

// closeLog ends the process's log, with a shutdown line unless why is empty.
func (n *node) closeLog(why string) {
	if why == "" {
		n.last(nil)
		return
	}
	n.last(func(l *eventLog) { l.stopped(why) })
}

// release frees the process's resources, as the OS would on exit.
func (n *node) release() {
	n.closePort()
	n.net.close()
	n.tasks.Wait(n.c.clock)
	_ = n.disk.close()
	n.gone.end()
}

// loop is the Raft loop of one group.
func (n *node) loop(d *driver) {
	period := n.c.o.tickOf(n.host.id)
	next := n.now().Add(n.phase(period))
	frozen := n.host.freeze(d.group)
	for {
		n.c.clock.await(n.ctx, next, &d.work, d.due)
		if n.ctx.Err() != nil {
			return
		}

		step, more := d.tick, true
		if now := n.now(); !now.Before(next) {
			if late := now.Sub(next); n.c.o.watchTicks && late > 2*period {
				d.log.slow(eventlog.SlowTick, late)
			}
			next = after(next, period, now) // a slow loop misses ticks
			if n.c.setup.closed() {
				continue
			}
		} else if m, ok := d.answer(); ok {
			step = func() { d.stepLocal(m) }
		} else if m, ok := d.message(); ok {
			step = func() { d.step(m) }
			more = m.Type != raftpb.MsgProp
		} else if step = d.call(); step != nil {
			more = false
		} else {
			continue
		}

		if !n.host.pause.pass(n.c.clock, n.ctx) || !frozen.pass(n.c.clock, n.ctx) {
			return
		}

		step()
		d.drain(more)
		if err := d.ready(); err != nil {
			n.crash(err.Error(), func(l *eventLog) { l.stopped(err.Error()) })
			return
		}
	}
}

// phase is when the first tick comes: on the virtual clock, nodes that boot
// together must not tick together.
func (n *node) phase(period time.Duration) time.Duration {
	if n.c.o.Virtual == nil {
		return period
	}
	return n.c.random.upTo(period) + 1
}

// due reports whether the Raft loop has something to do.
func (d *driver) due() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return len(d.answers)+len(d.inbox)+len(d.calls) > 0
}

// answer dequeues the next response from storage or the state machine.
func (d *driver) answer() (m raftpb.Message, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.answers) == 0 {
		return m, false
	}
	m, d.answers = d.answers[0], d.answers[1:]
	return m, true
}

// respond queues a response from storage or the state machine. The queue is unbounded, because Raft needs every one.
func (d *driver) respond(m raftpb.Message) {
	d.mu.Lock()
	d.answers = append(d.answers, m)
	d.mu.Unlock()
	d.work.broadcast()
}

// message takes the next message that arrived.
func (d *driver) message() (m raftpb.Message, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.inbox) == 0 {
		return m, false
	}
	m, d.inbox = d.inbox[0], d.inbox[1:]
	return m, true
}

// call takes the next call; nil if there is none.
func (d *driver) call() (f func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if len(d.calls) > 0 {
		f, d.calls = d.calls[0], d.calls[1:]
	}
	return f
}

// drain processes a bounded amount of queued work, so that one Ready covers it all. Messages come first, up to the first
// proposal: peers' messages are stepped before the log grows, not while an append is on its way to storage.
func (d *driver) drain(messages bool) {
	for range 64 {
		m, ok := d.answer()
		if !ok {
			break
		}
		d.stepLocal(m)
	}

	for n := 0; messages && n < 64; n++ {
		m, ok := d.message()
		if !ok {
			break
		}
		d.step(m)
		messages = m.Type != raftpb.MsgProp
	}

	for range 64 {
		f := d.call()
		if f == nil {
			return
		}
		f()
	}
}

// post queues f for the Raft loop. It returns false if the queue is full.
func (d *driver) post(f func()) bool {
	d.mu.Lock()
	full := len(d.calls) >= inboxSize
	if !full {
		d.calls = append(d.calls, f)
	}
	d.mu.Unlock()
	d.work.broadcast()
	return !full
}

// deliver queues m for the Raft loop. It returns false if the inbox is full.
func (d *driver) deliver(m raftpb.Message) bool {
	d.mu.Lock()
	full := len(d.inbox) >= inboxSize
	if !full {
		d.inbox = append(d.inbox, m)
	}
	d.mu.Unlock()
	d.work.broadcast()
	return !full
}

// applyLoop applies committed entries in order, concurrently with the Raft loop.
func (n *node) applyLoop(d *driver) {
	waits := func() bool {
		d.mu.Lock()
		defer d.mu.Unlock()
		return len(d.backlog) > 0
	}

	for n.c.clock.await(n.ctx, never, &d.more, waits) && n.ctx.Err() == nil {
		d.mu.Lock()
		b := d.backlog[0]
		d.backlog = d.backlog[1:]
		d.mu.Unlock()
		if !n.host.pause.pass(n.c.clock, n.ctx) {
			return
		}

		if err := d.applyBatch(n.ctx, b); err != nil {
			d.log.applyFailed(err)
			n.crash(err.Error(), func(l *eventLog) { l.stopped(err.Error()) })
			return
		}

		for _, m := range b.done {
			d.respond(m)
		}
	}
}

// storeLoop persists writes in order, concurrently with the Raft loop, and releases the messages that waited for them.
func (n *node) storeLoop(d *driver) {
	waits := func() bool {
		d.mu.Lock()
		defer d.mu.Unlock()
		return len(d.writes) > 0
	}

	for n.c.clock.await(n.ctx, never, &d.disk, waits) && n.ctx.Err() == nil {
		d.mu.Lock()
		list := d.writes
		d.writes = nil
		d.mu.Unlock()
		if !n.host.pause.pass(n.c.clock, n.ctx) {
			return
		}

		for i, w := range list {
			if err := d.keep(w.message, i == 0); err != nil {
				n.crash(err.Error(), func(l *eventLog) { l.stopped(err.Error()) })
				return
			}
			if !n.host.pause.pass(n.c.clock, n.ctx) {
				return
			}

			for i, m := range w.message.Responses {
				if d.own(m) {
					d.respond(m)
				} else if err := d.transmit(m, w.lines[i]); err != nil {
					d.post(func() { d.unreachable(m) })
				}
			}
		}
	}
}

// A node is the env of its replicas.

func (n *node) now() time.Time        { return n.c.clock.Now() }
func (n *node) sleep(d time.Duration) { n.c.clock.Sleep(n.ctx, d) }

func (n *node) send(group string, m raftpb.Message, id int) error { return n.net.send(group, m, id) }

func (n *node) random() *random { return n.c.random }

func (n *node) printed(group string) int { return n.host.printed(group) }

// made records a message that Raft created, and returns its ID in the truth.
func (n *node) made(group string, m raftpb.Message, line int) (id int) {
	return n.c.o.truth.message(n.host.id, group, m, n.now(), line)
}

func (n *node) lost(id int, fate MessageFate, why error) { n.c.o.truth.lost(id, fate, why) }

func (n *node) publishState(r ReplicaState) {
	r.Node = n.host.id
	n.c.o.truth.state(n.now(), r)
}

func (n *node) apply(r *replica, b batch) {
	d := n.byName[r.group]
	d.mu.Lock()
	d.backlog = append(d.backlog, b)
	d.mu.Unlock()
	d.more.broadcast()
}

func (n *node) write(r *replica, w write) {
	d := n.byName[r.group]
	d.mu.Lock()
	d.writes = append(d.writes, w)
	d.mu.Unlock()
	d.disk.broadcast()
}

// sent is the transport's callback with the result of a send.
func (n *node) sent(group string, m raftpb.Message, id int, err error) {
	d := n.byName[group]
	if err != nil {
		n.lost(id, Refused, err)
		d.sendFailed(m, err)
	}
	if err != nil || m.Type == raftpb.MsgSnap {
		d.post(func() { d.sent(m, err) })
	}
}

// receive takes a frame that arrived at the node's port.
func (n *node) receive(ctx context.Context, clusterID uint64, frame []byte) error {
	if !n.host.pause.pass(n.c.clock, ctx) {
		return ctx.Err()
	}

	group, id, m, err := parseFrame(frame)
	d := n.byName[group]
	if own := n.host.clusterID.Load(); clusterID != own {
		err = fmt.Errorf("cluster ID mismatch: the message is of cluster %x, this node of cluster %x", clusterID, own)
		if d != nil {
			d.log.refused(err)
			d.stepFailed(m, err)
		}
		return refused(codes.FailedPrecondition, err)
	}

	if err != nil {
		newEventLog(n.sink, n.host.raft, group).write(withText(err.Error(), &model.Event{Kind: model.StepFailed}))
		n.log.refused(err)
		n.logTransport(group, slog.LevelWarn, "failed to process raft message: %v", err)
		return refused(codes.InvalidArgument, err)
	}

	if d == nil {
		err := fmt.Errorf("no group %s here", group)
		n.log.stepFailed(m, err)
		return refused(codes.NotFound, err)
	}

	n.received(d, id, m)
	for _, f := range n.host.hooks.steps.all() {
		ok, err := (*f)(group, m)
		if err != nil {
			d.log.stepped(m, err)
			d.stepFailed(m, err)
		}
		if !ok {
			n.c.o.truth.unstepped(id)
			return nil
		}
	}

	if !d.deliver(m) {
		d.stepFailed(m, errInboxFull)
		return refused(codes.ResourceExhausted, errInboxFull)
	}
	return nil
}

// received logs and records the arrival of a message.
func (n *node) received(d *driver, id int, m raftpb.Message) {
	before := n.host.out.count()
	d.log.received(m)
	n.logTransport(d.group, slog.LevelInfo, "recv %v", described(m))
	line := n.host.out.count()
	if line == before {
		line = 0 // not every voice prints every message
	}
	n.c.o.truth.arrived(id, n.now(), line)
}

// propose takes a client's command for the group.
func (n *node) propose(group string, c command, size int, end func(Fate, uint64)) {
	d := n.byName[group]
	data := c.encode(size)
	d.log.proposing(len(data))
	for _, f := range n.host.hooks.takes.all() {
		if err := (*f)(d.group, d.state().Lead == d.id); err != nil {
			d.log.proposalDropped(len(data), err)
			end(Dropped, 0)
			return
		}
	}

	d.waiters.add(c.id, &waiter{since: n.now(), size: len(data), end: end})
	if !d.post(func() { d.propose(c.id, data) }) {
		d.log.proposalDropped(len(data), errInboxFull)
		d.waiters.end(c.id, Dropped)
	}
}

// expire times out the proposals that have waited longer than timeout.
func (n *node) expire(timeout time.Duration) {
	if n.host.pause.closed() {
		return
	}

	now := n.now()
	for _, d := range n.drivers {
		for _, id := range d.waiters.late(now.Add(-timeout)) {
			if w := d.waiters.end(id, TimedOut); w != nil {
				d.log.waited(model.ProposalTimedOut, w.index, now.Sub(w.since))
			}
		}
	}
}
