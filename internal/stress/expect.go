package stress

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/text/phrase"
)

// someWrites is how many successes show that writes have resumed.
const someWrites = 3

// grace is how long a follower may take to learn of a commit: 2 s with the default timeout.
func (r *run) grace() time.Duration { return r.Timeout / 15 }

// expectWrites waits until count new writes have succeeded. The timeout applies to each.
func (r *run) expectWrites(count int) error {
	since := time.Now()
	for done := range count {
		ok, err := r.awaitThroughElections(func() bool { return len(r.clients.acknowledgedSince(since)) > done })
		if err != nil {
			return err
		}
		if ok {
			continue
		}

		f := fail(raftdiag.StressNoWrites, "No write succeeded within %s, with %d of %d nodes running.",
			phrase.Duration(r.Timeout), len(filter(r.nodes, (*node).isRunning)), len(r.nodes))
		if paused := filter(r.nodes, func(n *node) bool { return n.isPaused.Load() }); len(paused) > 0 {
			f.Summary += " Calls to a paused node block, so check that nothing waits for " + phrase.List(namesOf(paused)) + "."
		}
		if len(r.clients.acknowledged()) == 0 {
			f.Output = r.clients.describeFailures()
		}
		return f
	}
	return nil
}

// fewTerms is how many elections a correct cluster may need, after split votes.
const fewTerms = 3

// awaitThroughElections is await, but begins again after a wait in which the logs show a new term. With election timeouts of 10 to 15 s,
// one split vote uses up the default timeout. More than a few terms are no bad luck.
func (r *run) awaitThroughElections(holds func() bool) (bool, error) {
	for first := r.seen.term; ; {
		before := r.seen.term
		if ok, err := r.await(r.Timeout, holds); ok || err != nil {
			return ok, err
		}
		if err := r.observe(); err != nil || r.seen.term == before || r.seen.term > first+fewTerms {
			return holds(), err
		}
	}
}

// expectNoWrites is called once a majority is confirmed to be stopped. It waits up to limit for the leader's response to a write.
func (r *run) expectNoWrites(leader *node, limit time.Duration) error {
	since := time.Now()
	response := r.clients.begin(leader)
	_, err := r.await(limit, func() bool { return len(response) > 0 && time.Since(since) > r.grace() })

	succeeded := r.clients.acknowledgedSince(since)
	if err != nil || len(succeeded) == 0 {
		return err
	}

	stopped := namesOf(filter(r.nodes, func(n *node) bool { return !n.isRunning() }))
	f := fail(raftdiag.StressNoMajority, "%s began and succeeded without a majority, while %s were stopped.",
		phrase.CountOf(len(succeeded), "write"), phrase.List(stopped))
	f.Writes, f.Output = numbersOf(succeeded), succeeded[0].output
	return f
}

// expectRecovery ends each step. The last one reads all writes back again.
func (r *run) expectRecovery(isLast bool) error {
	since := time.Now()
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}
	if err := r.expectCatchUp(); err != nil {
		return err
	}

	// This comes before the audit's result, since it shows whether a breach has lost data.
	if r.Read != "" {
		if err := r.expectReads(since, isLast); err != nil {
			return err
		}
	}
	return r.expectNoBreach()
}

// expectCatchUp waits until the logs show that each node has what is committed now. Without such logs, the clients have to show it.
func (r *run) expectCatchUp() error {
	if err := r.observe(); err != nil {
		return err
	}

	switch {
	case r.seen.showsMembers:
	case r.Read != "": // expectReads does it
		return nil
	default:
		return r.expectOfAll("accepts no write, while other nodes do", func() ([]*node, bool, error) {
			behind := selectInParallel(r.nodes, func(n *node) bool { return !<-r.clients.begin(n) })
			return behind, includesFollower(len(r.nodes) - len(behind)), nil
		})
	}

	goal := r.seen.commit
	if len(r.listBehind(goal)) == 0 {
		return nil
	}

	// Only later commits show whether followers log their progress.
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}
	return r.expectOfAll("lags in the logs", func() ([]*node, bool, error) {
		err := r.observe()
		ahead := filter(r.nodes, func(n *node) bool { return r.seen.reached[n] > goal })
		return r.listBehind(goal), len(r.seen.faulty) > 0 || includesFollower(len(ahead)), err
	})
}

// listBehind returns the nodes that lack the entry at goal, or else those that have it and are stalled, as when they do not apply it.
func (r *run) listBehind(goal raftdiag.Index) []*node {
	if behind := filter(r.nodes, func(n *node) bool { return r.seen.reached[n] < goal }); len(behind) > 0 {
		return behind
	}
	return filter(r.nodes, func(n *node) bool { return slices.Contains(r.seen.faulty, n) })
}

// includesFollower reports whether so many nodes are more than the leader.
func includesFollower(nodes int) bool { return nodes > 1 }

// expectOfAll waits until a probe finds no node behind. In some programs only the leader logs commits, or serves clients. So
// the wait ends after a grace unless the probe is conclusive, as it is if another follower passes.
func (r *run) expectOfAll(symptom string, probe func() (behind []*node, isConclusive bool, err error)) error {
	var lagging []*node
	concluded := time.Now()
	ok, err := r.poll(r.Timeout, probeInterval, func() (bool, error) {
		isGraceOver := time.Since(concluded) > r.grace()
		behind, isConclusive, err := probe()

		// A breach fails the step anyway.
		if isConclusive && !r.seen.hasBreach {
			lagging, concluded, isGraceOver = behind, time.Now(), false
		}
		return len(behind) == 0 || isGraceOver, err
	})
	if ok || err != nil || lagging == nil {
		return err
	}

	names := namesOf(lagging)
	f := fail(raftdiag.StressBehind, "The %s %s did not catch up within %s: %s %s.", phrase.Plural(len(names), "process", "processes"),
		phrase.List(names), phrase.Duration(r.Timeout), phrase.Plural(len(names), "it", "each"), symptom)
	f.Nodes = names
	return f
}

// expectNoBreach checks the last observation. A line that refutes a breach may have been in its pipe, so a breach has to be found twice.
func (r *run) expectNoBreach() error {
	if !r.seen.hasBreach {
		return nil
	}

	sleep(r.ctx, probeInterval)
	if err := r.observe(); err != nil || !r.seen.hasBreach {
		return err
	}
	return fail(raftdiag.StressBreach, "The logs show a broken invariant.")
}
