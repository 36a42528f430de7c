package stress

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// examineMissing runs a trial of the writes that a reading has not found. isSettled is false if the node stops serving reads meanwhile.
//
// The writers run. If all writes share one key, they replace the controls, and no loss is claimed.
func (r *run) examineMissing(x reading, readers []*node) (isSettled bool, err error) {
	if len(x.missing) == 0 {
		return true, nil
	}

	defer r.announce(r.Timeout, "reading %s again that %s has not found", phrase.CountOf(len(x.missing), "write"), x.node.name)()

	t := &trial{examined: len(x.missing)}
	for _, w := range x.missing {
		t.suspects = append(t.suspects, &suspect{write: w})
	}

	// A server may apply entries concurrently, so that a write appears somewhat later than the marker.
	isLost := func(s *suspect) bool { return t.isProven(s) && time.Since(s.since) > 2*r.grace() }

	// If half of all reads fail, the controls of a single round often do.
	const silentRounds = 3

	nextRound := func() (isOver bool, err error) {
		r.runRound(t, x, time.Now().Add(r.Timeout/2))
		return t.hasLostControls(silentRounds) || len(filter(t.window(), isLost)) == len(t.window()), nil
	}
	isOver, err := r.poll(r.Timeout, writeInterval, nextRound)

	// Slow clients get the few rounds that a proof takes, as long as each read is as after a loss.
	for !isOver && err == nil && t.isFlawless() && !slices.ContainsFunc(t.window(), isLost) {
		done := r.announce(r.Timeout/2, "reading them once more")
		isOver, err = r.poll(0, 0, nextRound)
		done()
	}
	if err != nil || len(t.suspects) == 0 {
		return true, err
	}

	if lost := filter(t.window(), isLost); len(lost) > 0 {
		acknowledged, err := r.dropRefusals(writesOf(lost))
		if err != nil {
			return false, err
		}

		// Where a sample of older writes shows a loss, the others are likely to have more.
		isInSample := x.skipsNew || x.isSample && x.node.hasFound[acknowledged[0].n]
		return false, r.locateLoss(x.node, acknowledged, len(lost) < len(t.suspects) || isInSample, readers)
	}
	if t.hasLostControls(1) {
		return false, nil
	}

	// A suspect that got its turn late has had too few reads. It stays due.
	isLasting := func(s *suspect) bool { return len(s.reads) > 0 && time.Since(s.since) > r.Timeout/2 }
	if failing := filter(t.window(), isLasting); len(failing) > 0 {
		return false, cmp.Or(r.checkNoRefusal(writesOf(failing)), error(r.describeUnreliable(x.node, t, failing)))
	}
	return true, nil
}

// runRound adds a round to a trial, and drops the suspects that are found.
func (r *run) runRound(t *trial, x reading, deadline time.Time) {
	window, round, began := t.window(), len(t.controls), time.Now()

	numbers := numbersOf(writesOf(window))
	for range controlsPerRound {
		numbers = append(numbers, x.found[rand.N(len(x.found))].n)
	}
	numbers = append(numbers, r.clients.workload.unused(round))

	// In a fixed order, failures that come in bursts or periods could always hit the same read.
	results := make([]result, len(numbers))
	order := rand.Perm(len(numbers))
	for i, got := range mapInParallel(order, func(k int) result { return r.clients.read(x.node, numbers[k], deadline) }) {
		results[order[i]] = got
	}

	t.controls = append(t.controls, results[len(window):len(results)-1])
	t.unused = append(t.unused, results[len(results)-1].ending())
	for i, s := range window {
		if len(s.reads) == 0 {
			s.since = began
		}
		s.reads = append(s.reads, results[i])
		if results[i].ok {
			r.markFound(x.node, s.write)
		}
	}

	t.suspects = filter(t.suspects, func(s *suspect) bool { return len(s.reads) == 0 || !s.reads[len(s.reads)-1].ok })
}

func writesOf(suspects []*suspect) (writes []write) {
	for _, s := range suspects {
		writes = append(writes, s.write)
	}
	return writes
}

// locateLoss returns the failure for writes that are not found through n, or nil if they have appeared after all. A node may forward
// its reads, so n itself lacks them only if another node finds them at the same time.
func (r *run) locateLoss(n *node, lost []write, mayBeMore bool, readers []*node) error {
	if err := r.observe(); err != nil {
		return err
	}

	// Each read is tried several times, since it may fail. n comes last, to show that it has not caught up meanwhile.
	const tries = 3
	deadline := time.Now().Add(r.Timeout)
	listMissing := func(through *node) []write {
		return selectInParallel(lost, func(w write) bool { return r.findFirst(through, slices.Repeat([]write{w}, tries), deadline) == nil })
	}

	missing := map[*node][]write{}
	for _, other := range append(filter(readers, func(other *node) bool { return other != n }), n) {
		missing[other] = listMissing(other)
	}
	if len(missing[n]) < len(lost) {
		return nil
	}

	finders := namesOf(filter(readers, func(other *node) bool { return len(missing[other]) == 0 }))
	through := namesOf(filter(readers, func(other *node) bool { return len(missing[other]) == len(lost) }))

	count := phrase.CountOf(len(lost), "acknowledged write")
	if mayBeMore {
		count = "At least " + count
	}
	f := fail(model.StressLost, "%s %s lost", count, phrase.Plural(len(lost), "was", "were"))
	f.Nodes, f.Writes = through, numbersOf(lost)

	if len(finders) > 0 {
		f.Nodes, f.Lacking = []string{n.name}, n.name
		f.Summary += fmt.Sprintf(" on %s, which has later writes; %s %s %s.", n.name, phrase.List(finders),
			phrase.Plural(len(finders), "finds", "find"), phrase.Plural(len(lost), "it", "them"))
		if others := filter(through, func(name string) bool { return name != n.name }); len(others) > 0 {
			f.Summary += fmt.Sprintf(" Reads through %s miss %s too.", phrase.List(others), phrase.Plural(len(lost), "it", "them"))
		}
	} else {
		f.Summary += fmt.Sprintf(": not found through %s%s, though later writes are.", phrase.List(through), r.describeLeader())
	}
	f.Summary += " " + r.describeLost(lost[0], len(finders) > 0)
	return f
}

func (r *run) describeLeader() string {
	if r.seen.leader == nil {
		return ""
	}
	return ", while " + r.seen.leader.name + " led"
}

// describeLost names the oldest write that is known to be lost. Reads take a sample, so an older one may be lost too.
func (r *run) describeLost(w write, isFoundElsewhere bool) string {
	text := fmt.Sprintf("One is %s, sent to %s", r.clients.label(r.clients.workload.item(w.n)), w.node.name)

	// This tells a write that may never have committed from one that was applied, and lost afterwards.
	switch {
	case isFoundElsewhere:
		return text + "."
	case r.readBack[w.n]:
		return text + "; " + journal.FoundEarlier
	}
	return text + "; " + journal.NeverFound
}

func (r *run) describeUnreliable(n *node, t *trial, failing []*suspect) *failure {
	first := failing[0]
	controls := slices.Concat(t.controls...)
	failed := filter(controls, func(r result) bool { return !r.ok })

	reason := fmt.Sprintf("%d of %d reads of other writes failed too", len(failed), len(controls))
	switch {
	case !slices.ContainsFunc(first.reads, t.isMiss):
		reason = "they do not end like the read of a missing key"
	case len(failed) == 0:
		reason = "only some of them end like the read of a missing key"
	}

	f := fail(model.StressUnreliable, "Reads of %s keep failing through %s. That proves no loss: %s.",
		phrase.CountOf(len(failing), "acknowledged write"), n.name, reason)
	f.Nodes, f.Writes = []string{n.name}, numbersOf(writesOf(failing))
	f.Output = first.reads[0].output
	return f
}
