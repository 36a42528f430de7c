package stress

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// A read may fail because its node lags, has no leader, or serves no reads. So each node must first find a marker, a recent write. A node
// that has applied the marker has applied each write that was acknowledged before the marker began. loss.go judges those that it
// does not find.

// A reading is one pass over the writes, through one node.
type reading struct {
	node           *node
	found, missing []write // found has at least the marker
	isSample       bool    // it has skipped some writes
	skipsNew       bool    // the node was never asked for some of those
}

// expectReads reads the acknowledged writes back from each node that finds one of those that began after since.
func (r *run) expectReads(since time.Time, cover coverage) error {
	// A node may stop serving reads during a long reading, as when it loses its leadership. The others then get their time too.
	const mostReadings = 3
	var served []*node

	for range mostReadings {
		var markers map[*node]write
		hasReader, err := r.poll(r.Timeout, probeInterval, func() (ok bool, err error) {
			markers, err = r.findMarkers(since)
			return len(markers) > 0, err
		})
		if err != nil {
			return err
		}
		if !hasReader {
			recent := r.clients.acknowledgedSince(since)
			if _, err := r.dropRefusals(recent); err != nil {
				return err
			}
			return r.describeUnreadable(recent[0])
		}

		// The writers rest during a reading, which would hide that their writes have stopped.
		if err := r.expectEndOfOutage(); err != nil {
			return err
		}
		if isComplete, err := r.readFrom(markers, cover); isComplete || err != nil {
			return err
		}
		served = filter(r.nodes, func(n *node) bool { return markers[n].ok || slices.Contains(served, n) })
	}

	f := fail(model.StressUnreliable, "Reads through %s found recent writes, and stopped succeeding before the read-back ended, "+
		"in each of %d attempts. That proves no loss.", phrase.List(namesOf(served)), mostReadings)
	f.Nodes = namesOf(served)
	return f
}

func (r *run) describeUnreadable(w write) *failure {
	f := fail(model.StressUnreadable, "Acknowledged writes could not be read back from any node for %s.", phrase.Duration(r.Timeout))
	f.Writes = []int{w.n}

	// A slow cluster may have applied it by now.
	last := r.clients.read(w.node, w.n, time.Now())
	if !last.ok {
		f.Output = last.output
	}

	// No write has been found, so there is no reply to compare this one with.
	if w.reply != "" && len(r.readBack) == 0 && !r.declaresSuccess() {
		f.Summary += " If the reply to " + r.flagOf(journal.Wrote) + " is a refusal, say with --ok TEXT what a success has."
		f.Output = strings.TrimSpace(w.output + "\n" + f.Output)
	}

	hasOtherOutput := !last.ok && last.code == 0
	if r.HasKeys && hasOtherOutput && len(r.readBack) == 0 {
		f.Summary += " No output of " + r.flagOf(journal.ReadFrom) + " has had its value: if that is encoded, as in base64, " +
			"decode it in the command."
	}
	return f
}

// findMarkers returns a marker for each node that serves reads.
func (r *run) findMarkers(since time.Time) (map[*node]write, error) {
	markers := map[*node]write{}
	err := r.expectOfAll("finds no recent write, while other nodes do", func(deadline time.Time) ([]*node, bool, error) {
		candidates := chooseMarkers(r.clients.acknowledgedSince(since))

		var behind []*node
		for i, found := range mapInParallel(r.nodes, func(n *node) *write { return r.findFirst(n, candidates, deadline) }) {
			if found == nil {
				behind = append(behind, r.nodes[i])
			} else {
				markers[r.nodes[i]] = *found
			}
		}
		return behind, includesFollower(len(r.nodes) - len(behind)), nil
	})

	// A node whose reads fail may well have the writes.
	if f, hasFailed := errors.AsType[*failure](err); hasFailed && f.Outcome == model.StressBehind {
		f.Summary = fmt.Sprintf("For %s, no read through %s found a recent write, while reads through other nodes did.",
			phrase.Duration(r.Timeout), phrase.List(f.Nodes))
		n := r.nodes[slices.IndexFunc(r.nodes, func(n *node) bool { return n.name == f.Nodes[0] })]
		if last := r.clients.read(n, r.clients.acknowledgedSince(since)[0].n, time.Now()); !last.ok {
			f.Output = last.output
		}
	}
	return markers, err
}

// chooseMarkers returns those of some recent writes that a node is asked for, in that order.
func chooseMarkers(recent []write) []write {
	// A newer marker covers more writes, and an older one suits a follower that lags.
	chosen := []write{recent[max(len(recent)-2, 0)], recent[len(recent)/2], recent[0]}
	chosen = slices.CompactFunc(chosen, func(a, b write) bool { return a.n == b.n })

	// Those may all have been refused.
	const mostMarkers = 6
	for _, w := range slices.Backward(recent) {
		if len(chosen) < mostMarkers && !slices.ContainsFunc(chosen, func(other write) bool { return other.reply == w.reply }) {
			chosen = append(chosen, w)
		}
	}
	return chosen
}

// findFirst returns the first of some writes that a node finds, or nil.
func (r *run) findFirst(n *node, writes []write, deadline time.Time) *write {
	for _, w := range writes {
		switch result := r.clients.read(n, w.n, deadline); {
		case result.ok:
			return &w
		case result.code == noExit: // the others would time out too
			return nil
		}
	}
	return nil
}

// readFrom reports whether any node has kept serving reads until its check was complete. It returns a failure if writes are lost.
func (r *run) readFrom(markers map[*node]write, cover coverage) (isComplete bool, err error) {
	readers := filter(r.nodes, func(n *node) bool { return markers[n].ok })
	if err := r.checkReadCommand(readers); err != nil {
		return false, err
	}

	// With writers, slow reads would leave ever more writes to read after the next step.
	restore := r.clients.useWriters(0)
	var readings []reading
	for _, n := range readers {
		readings = append(readings, r.readOnce(n, markers[n], cover(n)))
	}
	r.passes++
	restore()

	for _, x := range readings {
		isSettled, err := r.examineMissing(x, readers)
		if err != nil {
			return false, err
		}
		isComplete = isComplete || isSettled
	}
	return isComplete, nil
}

// checkReadCommand refuses a command that finds a write that was never made. It tries that once for each node.
func (r *run) checkReadCommand(readers []*node) error {
	unchecked := filter(readers, func(n *node) bool { return len(n.hasFound) == 0 })
	unused, deadline := r.clients.workload.unused(0), time.Now().Add(r.Timeout)

	wrong := selectInParallel(unchecked, func(n *node) bool { return r.clients.read(n, unused, deadline).ok })
	if len(wrong) == 0 {
		return nil
	}

	hint := "test the value, as in ... | grep -qx v$N"
	if r.HasKeys {
		hint = "print only what the node returns, and not $V"
	}
	return exit.Usagef("%s succeeds for I=%d %s, which was never written (hint: %s)",
		r.flagOf(journal.ReadFrom), wrong[0].position, r.clients.label(r.clients.workload.item(unused)), hint)
}

// readOnce reads the writes that precede a node's marker, the newest first. What it does not get to within the timeout stays due.
func (r *run) readOnce(n *node, marker write, stride int) reading {
	defer r.announce(r.Timeout, "reading writes back through %s", n.name)()
	deadline := time.Now().Add(r.Timeout)

	chosen := r.clients.selectWrites(n, marker.began, stride, n.position+r.passes)
	due := chosen.writes
	slices.Reverse(due)

	results := mapInParallel(due, func(w write) *result {
		if time.Now().After(deadline) {
			return nil
		}
		return new(r.clients.read(n, w.n, deadline))
	})

	isCut := slices.Contains(results, nil)
	n.hasUnreadWrites = isCut || n.hasUnreadWrites && stride != 1

	x := reading{node: n, found: []write{marker}, isSample: len(due) < chosen.earlier || isCut, skipsNew: chosen.skipsNew}
	for i, result := range slices.Backward(results) {
		switch {
		case result == nil:
		case result.ok:
			x.found = append(x.found, due[i])
		default:
			x.missing = append(x.missing, due[i])
		}
	}

	for _, w := range x.found {
		r.markFound(n, w)
	}
	return x
}

func (r *run) markFound(n *node, w write) {
	n.hasFound[w.n] = true
	r.readBack[w.n] = true
}
