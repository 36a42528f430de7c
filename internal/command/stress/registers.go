package stress

import (
	"math/rand/v2"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/abort"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/internal/input/journal/linear"
	"github.com/raftdiag/raftdiag/model"
)

const (
	// With few keys, each is overwritten soon after a fault begins.
	registerCount = 3

	// retryInterval follows a failed call. Many followers refuse all calls, and a client can cost 100 ms of CPU.
	retryInterval = 3 * writeInterval
)

// registers are the keys of --linearizable. Each node has a client that overwrites them, and one that reads them. Those never turn to
// another node, since one that is deposed or cut off is the most likely to be wrong.
type registers struct {
	*clients
	origin        time.Time   // of the times in the history
	areReadsAlone atomic.Bool // they go on although no client writes

	historyMu sync.Mutex
	history   [registerCount][]operation
	puts      map[int]place // by their value
	replies   map[int]write // to the puts that have succeeded, by their value
	lastGet   string        // the output of the newest that showed no value
	isStopped bool
}

// A place is that of an operation in the histories.
type place struct{ key, index int }

// An operation is a put, or a get that has shown the state of its key.
type operation struct {
	linear.Operation
	node  *node
	added time.Duration // to its history; not before it began
}

func (o operation) isAcknowledged() bool { return o.IsWrite && !o.IsOpen }

func (g *registers) startClients() {
	for _, n := range g.nodes {
		g.repeat(n, func(key int) bool { return g.put(n, key) }, func() bool { return g.writers.Load() > 0 })

		var hasFound atomic.Bool // in the last get
		read := func(key int) bool {
			r := g.get(n, key, g.Timeout)
			if hadFound := hasFound.Swap(r.ok); hadFound && r.isBlank() {
				g.examineBlank(n, key)
			}
			return r.ok
		}
		g.repeat(n, read, func() bool { return g.writers.Load() > 0 || g.areReadsAlone.Load() })
	}
}

// repeat makes a call for each key in turn, once the cluster has acknowledged a write. A slow call keeps running beside the next.
// Each of those doubles the wait, or the clients of a slow cluster would pile up and make it slower.
func (g *registers) repeat(n *node, call func(key int) (ok bool), isActive func() bool) {
	g.running.Go(func() {
		defer abort.ExitOnPanic()
		var slow []<-chan bool
		for key, interval := n.position, writeInterval; sleep(g.ctx, interval); {
			interval = g.callInterval()
			isServing := n.isRunning() && !n.isOther.Load() && g.writeTime() > 0
			if !isServing || !isActive() {
				continue
			}

			key = (key + 1) % registerCount
			slow = slices.DeleteFunc(slow, func(c <-chan bool) bool { return len(c) > 0 })
			done := g.beginCall(call, key)

			select {
			case ok := <-done:
				if !ok {
					interval = retryInterval
				}
			case <-time.After(g.patience() << len(slow)):
				slow = append(slow, done)
			}
		}
	})
}

// callInterval is the rest between two calls of a client. It leaves half of the rate to the writers.
func (g *registers) callInterval() time.Duration {
	interval := writeInterval
	if g.pace.isFull() {
		interval = writeTick
	}
	return max(interval, 2*time.Duration(len(g.nodes))*g.pace.spacing)
}

func (g *registers) beginCall(call func(key int) bool, key int) <-chan bool {
	done := make(chan bool, 1)
	g.running.Go(func() {
		defer abort.ExitOnPanic()
		done <- call(key)
	})
	return done
}

// readAll begins a get of each key through some nodes, and returns a test of whether all have ended.
func (g *registers) readAll(nodes ...*node) (haveEnded func() bool) {
	var calls []<-chan bool
	for _, n := range nodes {
		for key := range registerCount {
			calls = append(calls, g.beginCall(func(key int) bool { return g.get(n, key, g.Timeout).ok }, key))
		}
	}
	return func() bool { return !slices.ContainsFunc(calls, func(c <-chan bool) bool { return len(c) == 0 }) }
}

func (g *registers) put(n *node, key int) bool {
	x, began := item{g.workload.register(key), g.takeNumber()}, time.Now()

	// A get may return the value before the put has ended.
	open := linear.Operation{IsWrite: true, Value: x.n, Began: began.Sub(g.origin), IsOpen: true}
	g.historyMu.Lock()
	i := len(g.history[key])
	g.history[key], g.puts[x.n] = append(g.history[key], operation{open, n, time.Since(g.origin)}), place{key, i}
	g.historyMu.Unlock()

	g.pace.limiter.Reserve()
	r := g.call(journal.Wrote, n, x, g.Timeout)

	if r.ok {
		g.pace.countSuccess()
	}

	g.historyMu.Lock()
	defer g.historyMu.Unlock()
	g.history[key][i].Ended, g.history[key][i].IsOpen = time.Since(g.origin), !r.ok
	if r.ok {
		g.replies[x.n] = write{n: x.n, node: n, text: r.text, reply: r.reply}
	}
	g.record(journal.Put, n, x, began, r)
	return r.ok
}

// get returns a result that is ok if the output has exactly one of the key's values. Several may be its history, or an old value
// beside the new one, and so show nothing.
func (g *registers) get(n *node, key int, limit time.Duration) result {
	x, began := item{g.workload.register(key), g.workload.unused(0)}, time.Now()
	r := g.call(journal.ReadFrom, n, x, limit)
	ended := time.Now()

	g.historyMu.Lock()
	defer g.historyMu.Unlock()
	if g.isStopped {
		return result{code: noExit}
	}

	own := filter(r.values, func(value int) bool { return g.wasPut(key, value) })
	r.ok, x.n = r.ok && len(own) == 1, linear.Missing
	if r.ok {
		x.n = own[0]
		g.addGet(n, key, x.n, began, ended)
	} else {
		g.lastGet = r.output
	}
	g.record(journal.Got, n, x, began, r)
	return r
}

// wasPut and addGet need historyMu.
func (g *registers) wasPut(key, value int) bool {
	at, ok := g.puts[value]
	return ok && at.key == key
}

func (g *registers) addGet(n *node, key, value int, began, ended time.Time) {
	get := linear.Operation{Value: value, Began: began.Sub(g.origin), Ended: ended.Sub(g.origin)}
	g.history[key] = append(g.history[key], operation{get, n, time.Since(g.origin)})
}

// isBlank reports whether a get has exited without any value, as that of a missing key does.
func (r result) isBlank() bool { return !r.ok && r.isWhole() && len(r.values) == 0 }

// examineBlank runs a trial of a key that a node has not found, with the other keys as its controls. Only if that proves the misses,
// the history gets a read of no value.
func (g *registers) examineBlank(n *node, key int) {
	if !g.has(key, operation.isAcknowledged) {
		return
	}

	// A run has many more of these trials than of those for lost writes.
	const trials = 100
	s, began := &suspect{}, time.Now()
	t := &trial{suspects: []*suspect{s}, examined: trials}

	for !t.isProven(s) {
		s.reads = append(s.reads, g.get(n, key, g.patience()))
		if !s.reads[len(s.reads)-1].isBlank() {
			return
		}

		var controls []result
		for range controlsPerRound {
			controls = append(controls, g.get(n, (key+1+rand.N(registerCount-1))%registerCount, g.patience()))
			if !controls[len(controls)-1].ok {
				return
			}
		}

		t.controls = append(t.controls, controls)
		t.unused = append(t.unused, g.read(n, g.workload.unused(len(t.unused)), time.Now()).ending())
		if !t.isFlawless() {
			return
		}
	}

	// At least one of those gets has missed the key in truth, so the operation spans them all.
	g.historyMu.Lock()
	defer g.historyMu.Unlock()
	if !g.isStopped {
		g.addGet(n, key, linear.Missing, began, time.Now())
		g.record(journal.Got, n, item{g.workload.register(key), linear.Missing}, began, result{ok: true, code: noExit})
	}
}

// stop keeps further gets out of the history and the journal.
func (g *registers) stop() {
	g.historyMu.Lock()
	defer g.historyMu.Unlock()
	g.isStopped = true
}

func (g *registers) isRunning() bool {
	g.historyMu.Lock()
	defer g.historyMu.Unlock()
	return !g.isStopped
}

// listPart returns the operations on a key that were added after a time, and the earlier puts whose values they have read. Such a part
// of a linearizable history is linearizable.
func (g *registers) listPart(key int, since time.Duration) []operation {
	g.historyMu.Lock()
	defer g.historyMu.Unlock()

	first := findAdded(g.history[key], since)
	var earlier []int
	for _, o := range g.history[key][first:] {
		if at, ok := g.puts[o.Value]; ok && at.index < first {
			earlier = append(earlier, at.index)
		}
	}
	slices.Sort(earlier)

	var part []operation
	for _, i := range slices.Compact(earlier) {
		part = append(part, g.history[key][i])
	}
	return append(part, g.history[key][first:]...)
}

// has reports whether an operation on a key matches.
func (g *registers) has(key int, matches func(operation) bool) bool {
	g.historyMu.Lock()
	defer g.historyMu.Unlock()
	return slices.ContainsFunc(g.history[key], matches)
}

// listSince returns the operations on all keys that began after t.
func (g *registers) listSince(t time.Time) (recent []operation) {
	g.historyMu.Lock()
	defer g.historyMu.Unlock()

	since := t.Sub(g.origin)
	for _, history := range g.history {
		for _, o := range history[findAdded(history, since):] {
			if o.Began > since {
				recent = append(recent, o)
			}
		}
	}
	return recent
}

// findAdded returns the index of the first operation that was added after a time.
func findAdded(history []operation, since time.Duration) int {
	return sort.Search(len(history), func(i int) bool { return history[i].added > since })
}

// listUnread returns the puts of a witness that have succeeded, and whose values none of its gets has returned.
func (g *registers) listUnread(witness *model.StressWitness) (puts []write) {
	g.historyMu.Lock()
	defer g.historyMu.Unlock()

	for _, o := range witness.Operations {
		wasRead := slices.ContainsFunc(witness.Operations, func(get model.StressOperation) bool { return !get.IsPut && get.Value == o.Value })
		if put, hasSucceeded := g.replies[o.Value]; o.IsWitness && hasSucceeded && !wasRead {
			puts = append(puts, put)
		}
	}
	return puts
}

// countPuts counts those that began after t, and were acknowledged.
func (g *registers) countPuts(t time.Time) int {
	return len(filter(g.listSince(t), operation.isAcknowledged))
}
