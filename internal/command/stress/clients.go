package stress

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"sort"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/command/stress/network"
	"github.com/raftdiag/raftdiag/internal/input/journal"
)

// mostErrors bounds the distinct errors that the journal quotes, in case each has a word of its own.
const mostErrors = 200

// A write is one call that writes a new key.
type write struct {
	n            int
	node         *node
	began, ended time.Time // ended is zero while it runs
	ok           bool
	output, text string        // as in a result
	reply        journal.Reply // if it has succeeded
	isNearFault  bool
}

func (w *write) end(r result) {
	w.ended, w.ok, w.output, w.text, w.reply = time.Now(), r.ok, r.output, r.text, r.reply
}

// clients make the user's calls.
type clients struct {
	*Options
	ctx      context.Context
	abort    context.CancelCauseFunc // ends the run
	nodes    []*node                 // all processes; those that turn out to be no members get no calls
	journal  *journal.Writer
	workload workload
	pace     *pace
	writers  atomic.Int32 // how many are to write now
	numbered atomic.Int64 // the writes so far, including the puts of the registers
	running  sync.WaitGroup
	network  atomic.Pointer[network.Network] // for partitions; nil while commands run at home

	requests map[journal.Kind][]request // by the node's position; nil for any other command
	http     *http.Client
	pool     clientPool

	silences        silences
	outage          outageClock
	hasMissedOKText atomic.Bool // a write has failed only for that

	mu           sync.Mutex
	writes       []write               // by their beginning
	acks         []int                 // the indexes of those that succeeded, by their end
	fastest      time.Duration         // of those
	lastFault    time.Time             // when one began or ended
	nearUntil    int                   // the length of acks up to which writes are near that
	endings      map[ending]int        // of failed calls, numbered from 1
	replies      map[journal.Reply]int // to the writes that have succeeded, likewise
	hasSucceeded map[journal.Kind]bool
	successes    int // of reads and writes
}

// newClients returns clients without nodes and a journal. They must be closed, once ctx has ended or no call runs.
func newClients(ctx context.Context, o *Options, abort context.CancelCauseFunc) (c *clients, err error) {
	c = &clients{Options: o, ctx: ctx, abort: abort, workload: newWorkload(time.Now()), requests: map[journal.Kind][]request{},
		endings: map[ending]int{}, replies: map[journal.Reply]int{}, hasSucceeded: map[journal.Kind]bool{}}
	c.silences.reset()
	c.http, c.pool.idle = c.newHTTPClient(), map[*node][]*lastingClient{}

	for _, kind := range []journal.Kind{journal.Wrote, journal.ReadFrom} {
		if c.requests[kind], err = o.listRequests(kind, o.ports); err != nil {
			return nil, err
		}
	}

	// Reads by a shell command could not keep up with fast writes.
	c.pace = newPace(o.Rate, o.IsLasting || isRequest(o.Write) && (o.Read == "" || isRequest(o.Read)))
	return c, nil
}

func (c *clients) close() {
	c.running.Wait()
	c.http.CloseIdleConnections()
	c.pool.close()
}

// commandOf returns the command for journal.Wrote or journal.ReadFrom.
func (o *Options) commandOf(kind journal.Kind) string {
	if kind == journal.Wrote {
		return o.Write
	}
	return o.Read
}

// flagOf returns the flag that has the command for writes or for reads.
func (o *Options) flagOf(kind journal.Kind) string {
	switch {
	case o.IsLasting:
		return "--client"
	case kind == journal.Put, kind == journal.Wrote && o.HasKeys:
		return "--put"
	case kind == journal.Wrote:
		return "--write"
	case o.HasKeys:
		return "--get"
	}
	return "--read"
}

// record adds a call to the journal. It ends the run if the command has never worked, and the shell cannot run it.
func (c *clients) record(kind journal.Kind, target *node, x item, began time.Time, r result) {
	c.mu.Lock()
	defer c.mu.Unlock()

	record := journal.Record{Kind: kind, N: x.n, Nodes: []string{target.name}, Since: began.UTC(), OK: r.ok, IsCut: r.isCut}
	if c.HasKeys {
		record.Key = x.key
	}
	if r.code != noExit {
		record.Exit = &r.code
	}
	if r.ok {
		c.successes++
	} else {
		record.Ending, record.Output = c.numberEnding(r)
	}
	if r.ok && (kind == journal.Wrote || kind == journal.Put) {
		c.outage.noteSuccess(began)
		record.Reply, record.Output = c.numberReply(r)
	}
	c.journal.Add(record)

	c.hasSucceeded[kind] = c.hasSucceeded[kind] || r.ok
	if r.isUnrunnable() && !c.hasSucceeded[kind] {
		c.abort(exit.Usagef("%s cannot be run: %q (hint: it runs under /bin/sh, in the working folder)",
			c.flagOf(kind), secrets.Hide(r.output)))
	}
}

// numberEnding returns the number of a failed call's ending, and its output if the journal is to quote that. It needs c.mu.
func (c *clients) numberEnding(r result) (number int, quote string) {
	end := r.ending()
	if number, isKnown := c.endings[end]; isKnown {
		return number, ""
	}

	number = len(c.endings) + 1
	c.endings[end] = number
	if number > mostErrors {
		return number, ""
	}
	return number, r.text
}

// numberReply is numberEnding for a write that has succeeded. The number is 0 if its reply is not to be compared with others.
func (c *clients) numberReply(r result) (number int, quote string) {
	number, isKnown := c.replies[r.reply]
	if isKnown || c.declaresSuccess() || len(c.replies) == mostErrors {
		return number, ""
	}

	c.replies[r.reply] = len(c.replies) + 1
	return len(c.replies), r.text
}

// read looks for a write through a node. It may take until deadline, and always for the grace.
func (c *clients) read(target *node, n int, deadline time.Time) result {
	if c.ctx.Err() != nil {
		return result{code: noExit}
	}

	began, x := time.Now(), c.workload.item(n)
	r := c.call(journal.ReadFrom, target, x, max(time.Until(deadline), c.grace()))
	if c.HasKeys {
		r.ok = r.ok && slices.Contains(r.values, n)
	}
	c.record(journal.ReadFrom, target, x, began, r)
	return r
}

// begin starts a write that may take until the timeout. The channel gets its result.
func (c *clients) begin(target *node) <-chan result { return c.beginWithin(target, c.Timeout) }

func (c *clients) beginWithin(target *node, limit time.Duration) <-chan result {
	c.mu.Lock()
	defer c.mu.Unlock()

	i, x := len(c.writes), c.workload.item(c.takeNumber())
	w := write{n: x.n, node: target, began: time.Now(), isNearFault: target.isApart()}
	c.writes = append(c.writes, w)
	target.openWrites.Add(1)

	done := make(chan result, 1)
	c.running.Go(func() {
		defer abort.ExitOnPanic()
		r := c.call(journal.Wrote, target, x, limit)
		c.record(journal.Wrote, target, x, w.began, r)
		c.endWrite(i, r)
		done <- r
	})
	return done
}

func (c *clients) endWrite(i int, r result) {
	c.mu.Lock()
	defer c.mu.Unlock()

	w := &c.writes[i]
	w.end(r)
	w.node.openWrites.Add(-1)
	if !r.ok {
		return
	}

	took := w.ended.Sub(w.began)
	c.fastest = min(cmp.Or(c.fastest, took), took)
	w.isNearFault = w.isNearFault || w.began.Before(c.lastFault) || len(c.acks) < c.nearUntil
	c.acks = append(c.acks, i)
	c.pace.countSuccess()
}

// takeNumber returns a new $N.
func (c *clients) takeNumber() int { return c.workload.first + int(c.numbered.Add(1)) - 1 }

// probe returns the result of a write, or noExit if that takes longer than wait. The write then keeps running.
func (c *clients) probe(target *node, wait time.Duration) result {
	select {
	case r := <-c.begin(target):
		return r
	case <-time.After(wait):
		return result{code: noExit}
	}
}

// writeTime returns how long a write takes while nothing is wrong. A client such as a JVM may take seconds.
func (c *clients) writeTime() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return 2 * c.fastest
}

// patience returns the time after which a write counts as slow.
func (c *clients) patience() time.Duration { return time.Second + c.writeTime() }

func (c *clients) countAcknowledged() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.acks)
}

func (c *clients) lastAcknowledged() (w write, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if len(c.acks) == 0 {
		return write{}, false
	}
	return c.writes[c.acks[len(c.acks)-1]], true
}

// acknowledgedSince returns the writes that began after t and have succeeded.
func (c *clients) acknowledgedSince(t time.Time) []write {
	c.mu.Lock()
	defer c.mu.Unlock()

	first := sort.Search(len(c.writes), func(i int) bool { return c.writes[i].began.After(t) })
	return filter(c.writes[first:], func(w write) bool { return w.ok })
}

func (c *clients) listAcknowledged() []write { return c.acknowledgedSince(time.Time{}) }

// servedSince is acknowledgedSince without the writes through a node that is cut off.
func (c *clients) servedSince(t time.Time) []write {
	return filter(c.acknowledgedSince(t), func(w write) bool { return !w.node.isCutOff.Load() })
}

// describeFailures returns the last output of a write after t at each of some nodes, since only one of them is the leader's.
func (c *clients) describeFailures(nodes []*node, t time.Time) string {
	c.mu.Lock()
	defer c.mu.Unlock()

	var outputs []string
	for _, n := range nodes {
		if ended := filter(c.writes, func(w write) bool { return w.node == n && !w.ok && w.ended.After(t) }); len(ended) > 0 {
			outputs = append(outputs, ended[len(ended)-1].output)
		}
	}
	return cmp.Or(strings.Join(outputs, "\n"), "no write has ended")
}

func numbersOf(writes []write) (numbers []int) {
	for _, w := range writes {
		numbers = append(numbers, w.n)
	}
	return numbers
}
