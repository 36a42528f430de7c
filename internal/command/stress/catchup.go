package stress

import (
	"errors"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// expectCatchUp waits until the logs show that each node has what was committed at the last observation. Without such logs, the
// clients have to show it.
func (r *run) expectCatchUp() error {
	switch {
	case r.seen.showsMembers:
	case r.Read != "": // expectReads does it
		return nil
	default:
		return r.expectOfAll("accepts no write, while other nodes do", func(time.Time) ([]*node, bool, error) {
			behind := selectInParallel(r.nodes, func(n *node) bool { return !(<-r.clients.begin(n)).ok })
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

	// A node that is slowly getting what it has missed is given more time.
	const mostWaits = 4
	for waits := 1; ; waits++ {
		var halfway *observation
		err := r.expectOfAll("lags in the logs", func(deadline time.Time) ([]*node, bool, error) {
			err := r.observeUntil(deadline)
			if time.Until(deadline) > r.Timeout/2 || halfway == nil {
				halfway = r.seen
			}
			ahead := filter(r.nodes, func(n *node) bool { return r.seen.progress[n].reached() > goal })

			// A node may look stalled in a window only because that lacks its earlier lines.
			restsOnWindow := r.seen.isWindow && len(r.seen.faulty) > 0 && !includesFollower(len(ahead)) && len(r.listBehind(goal)) > 0
			if err == nil && restsOnWindow {
				err = r.observeAll()
			}
			return r.listBehind(goal), len(r.seen.faulty) > 0 || includesFollower(len(ahead)), err
		})

		isStuck := func(n *node) bool {
			reached := r.seen.progress[n].reached()
			return reached >= goal || reached <= halfway.progress[n].reached()
		}
		f, hasFailed := errors.AsType[*failure](err)
		if !hasFailed || f.Outcome != model.StressBehind || waits == mostWaits || slices.ContainsFunc(r.listBehind(goal), isStuck) {
			return err
		}
	}
}

// expectIdleCatchUp waits, while no client writes, until each node has the entry at goal, and finds an acknowledged write.
func (r *run) expectIdleCatchUp(goal model.Index, w write) error {
	if r.seen.showsMembers {
		err := r.expectOfAll("lags in the logs while no client writes", func(deadline time.Time) ([]*node, bool, error) {
			err := r.observeUntil(deadline)
			behind := filter(r.nodes, func(n *node) bool { return r.seen.progress[n].reached() < goal })
			return behind, includesFollower(len(r.nodes) - len(behind)), err
		})
		if err != nil {
			return err
		}
	}
	if r.Read == "" {
		return nil
	}

	return r.expectOfAll("does not find a write that it missed, while no client writes", func(deadline time.Time) ([]*node, bool, error) {
		behind := selectInParallel(r.nodes, func(n *node) bool { return !r.clients.read(n, w.n, deadline).ok })
		return behind, includesFollower(len(r.nodes) - len(behind)), nil
	})
}

// listBehind returns the nodes that lack the entry at goal, or have it and are stalled, as when they do not apply it.
func (r *run) listBehind(goal model.Index) []*node {
	var best progress
	for _, p := range r.seen.progress {
		best.committed, best.applied = max(best.committed, p.committed), max(best.applied, p.applied)
	}

	return filter(r.nodes, func(n *node) bool {
		// A member whose indexes are level has caught up, whatever fault the accounts have found earlier.
		p := r.seen.progress[n]
		isLevel := p.committed >= min(goal, best.committed) && p.applied >= min(goal, best.applied)
		return p.reached() < goal || !isLevel && slices.Contains(r.seen.faulty, n)
	})
}

// includesFollower reports whether so many nodes are more than the leader.
func includesFollower(nodes int) bool { return nodes > 1 }

// expectOfAll waits until each node has passed a probe once. In some programs only the leader logs commits, or serves clients. So
// the wait ends after a grace unless the probe is conclusive, as it is if another follower passes.
func (r *run) expectOfAll(symptom string, probe func(deadline time.Time) (behind []*node, isConclusive bool, err error)) error {
	defer r.announce(r.Timeout, "waiting for a node that %s", symptom)()

	lagging, deadline := r.nodes, time.Now().Add(r.Timeout)
	concluded, hasConcluded := time.Now(), false
	ok, err := r.poll(r.Timeout, probeInterval, func() (bool, error) {
		isGraceOver := time.Since(concluded) > r.grace()
		behind, isConclusive, err := probe(deadline)
		lagging = filter(lagging, func(n *node) bool { return slices.Contains(behind, n) })

		// A breach fails the step anyway.
		if isConclusive && !r.seen.hasBreach {
			concluded, hasConcluded, isGraceOver = time.Now(), true, false
		}
		return len(lagging) == 0 || isGraceOver, err
	})
	if ok || err != nil || !hasConcluded {
		return err
	}

	f := fail(model.StressBehind, "%s did not catch up within %s: %s %s.",
		nameProcesses(lagging), phrase.Duration(r.Timeout), phrase.Plural(len(lagging), "it", "each"), symptom)
	f.Nodes = namesOf(lagging)
	return f
}
