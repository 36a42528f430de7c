package stress

import (
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/process/exit"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// A read may fail because its node lags, has no leader, or serves no reads. So each node must first find a marker, a recent write. A node
// that has applied the marker has applied each write that was acknowledged before the marker began.

const (
	// sampledWrites is how many of the writes that a node has found before are read again after each step.
	sampledWrites = 5

	// leastMisses is how often a read must fail to prove a loss, each time followed by a read of the marker that succeeds.
	leastMisses = 3
)

// expectReads reads the acknowledged writes back from each node that finds one of those that began after since.
func (r *run) expectReads(since time.Time, isLast bool) error {
	unchecked := filter(r.nodes, func(n *node) bool { return len(n.hasFound) == 0 })
	if wrong := selectInParallel(unchecked, func(n *node) bool { return r.read(n, neverWritten).ok }); len(wrong) > 0 {
		return exit.Usagef("--read succeeds for I=%d N=%d, which was never written (hint: test the value, as in ... | grep -qx v$N)",
			wrong[0].position, neverWritten)
	}

	ok, err := r.poll(r.Timeout, probeInterval, func() (bool, error) {
		markers, err := r.findMarkers(since)
		if err != nil {
			return false, err
		}
		return r.readFrom(markers, isLast)
	})
	if ok || err != nil {
		return err
	}

	w := r.clients.acknowledgedSince(since)[0]
	f := fail(raftdiag.StressUnreadable, "Acknowledged writes could not be read back from any node for %s.", phrase.Duration(r.Timeout))
	f.Writes = []int{w.n}
	if last := r.read(w.node, w.n); !last.ok { // a slow cluster may have applied it by now
		f.Output = last.output
	}
	return f
}

func (r *run) read(n *node, number int) result {
	if r.ctx.Err() != nil {
		return result{isTimedOut: true}
	}
	return r.clients.call(r.Read, n, number)
}

// findMarkers returns a marker for each node that serves reads.
func (r *run) findMarkers(since time.Time) (markers map[*node]write, err error) {
	err = r.expectOfAll("finds no recent write, while other nodes do", func() ([]*node, bool, error) {
		// A newer marker covers more writes, and an older one suits a follower that lags.
		recent := r.clients.acknowledgedSince(since)
		candidates := []write{recent[len(recent)-2], recent[len(recent)/2], recent[0]}
		candidates = slices.CompactFunc(candidates, func(a, b write) bool { return a.n == b.n })

		var mu sync.Mutex
		markers = map[*node]write{}
		behind := selectInParallel(r.nodes, func(n *node) bool {
			i := slices.IndexFunc(candidates, func(w write) bool { return r.read(n, w.n).ok })
			if i >= 0 {
				mu.Lock()
				defer mu.Unlock()
				markers[n] = candidates[i]
			}
			return i < 0
		})
		return behind, includesFollower(len(markers)), nil
	})
	return markers, err
}

// readFrom reports whether any node has found all that it was asked for. It returns a failure if writes are lost.
func (r *run) readFrom(markers map[*node]write, isLast bool) (isComplete bool, err error) {
	// After the last step, the nodes share all writes among them.
	stride := len(r.clients.acknowledged())/sampledWrites + 1
	if isLast {
		stride = len(markers)
	}

	missing := r.readOnce(markers, stride)
	if len(missing) > 0 { // to count the losses
		missing = r.readOnce(markers, 1)
	}
	isComplete = len(missing) < len(markers)

	// The writers run again. If all writes share one key, they replace the markers, and no loss is claimed.
	for misses, began := 0, time.Now(); misses < leastMisses || time.Since(began) < 2*r.grace(); misses++ {
		if len(missing) == 0 || !sleep(r.ctx, probeInterval) {
			return isComplete, nil
		}

		for n, writes := range missing {
			var hasTimedOut bool
			missing[n], hasTimedOut = r.listMissing(n, writes)
			isComplete = isComplete || len(missing[n]) == 0
			if len(missing[n]) == 0 || hasTimedOut || !r.read(n, markers[n].n).ok {
				delete(missing, n)
			}
		}
	}

	if len(missing) == 0 {
		return isComplete, nil
	}
	return false, r.describeLoss(missing)
}

// readOnce returns the writes that each node should have, and does not find. Of those that it has found before, one in
// stride is read again.
func (r *run) readOnce(markers map[*node]write, stride int) map[*node][]write {
	// Otherwise slow reads would leave ever more writes to read after the next step.
	defer r.clients.writers.Store(r.clients.writers.Swap(0))

	missing := map[*node][]write{}
	for turn, n := range slices.Collect(maps.Keys(markers)) {
		marker := markers[n]
		r.readBack[marker.n] = true

		var due []write
		earlier := r.clients.list(func(w write) bool { return w.ok && w.ended.Before(marker.began) })
		for i, w := range earlier {
			if (i+turn)%stride == 0 || !n.hasFound[w.n] {
				due = append(due, w)
			}
		}

		if list, _ := r.listMissing(n, due); len(list) > 0 {
			missing[n] = list
		}
	}
	return missing
}

// listMissing returns the writes that a node does not find. It gives up after a read that times out, as the others may do so too.
func (r *run) listMissing(n *node, writes []write) (missing []write, hasTimedOut bool) {
	var mu sync.Mutex
	missing = selectInParallel(writes, func(w write) bool {
		mu.Lock()
		hasGivenUp := hasTimedOut
		mu.Unlock()
		if hasGivenUp {
			return true
		}

		result := r.read(n, w.n)
		mu.Lock()
		defer mu.Unlock()
		hasTimedOut = hasTimedOut || result.isTimedOut
		if result.ok {
			n.hasFound[w.n], r.readBack[w.n] = true, true
		}
		return !result.ok
	})
	return missing, hasTimedOut
}

func (r *run) describeLoss(missing map[*node][]write) *failure {
	names := namesOf(filter(r.nodes, func(n *node) bool { return missing[n] != nil }))
	lost := slices.Concat(slices.Collect(maps.Values(missing))...)
	numbers := slices.Compact(slices.Sorted(slices.Values(numbersOf(lost))))

	// This tells a write that may never have committed from one that was applied, and lost afterwards.
	history := "no read has found it"
	if r.readBack[numbers[0]] {
		history = "another read has found it"
	}
	first := lost[slices.Index(numbersOf(lost), numbers[0])]

	f := fail(raftdiag.StressLost, "%s %s lost on %s, which %s later writes. The first is N=%d, sent to %s; %s.",
		phrase.CountOf(len(numbers), "acknowledged write"), phrase.Plural(len(numbers), "was", "were"), phrase.List(names),
		phrase.Plural(len(names), "has", "have"), first.n, first.node.name, history)
	f.Nodes, f.Writes = names, numbers
	return f
}
