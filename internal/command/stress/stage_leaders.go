package stress

import (
	"cmp"
	"slices"
	"time"
)

// stageEachLeader reads all writes under as many leaders as it can bring about. Where reads go to the leader, nothing else shows
// that a replica lacks data.
func (r *run) stageEachLeader(roles) error {
	if err := r.expectRecovery(r.coverLeader); err != nil {
		return err
	}

	// If the logs show no leader, one of the pauses hits it. Otherwise the third of three voters gets its turn in 15 of 16 runs.
	voters, isComplete := r.listVoters()
	pauses := len(voters)
	if r.seen.leader != nil {
		pauses += 2
	}

	isUnread := func(n *node) bool { return !n.hasLed }
	for turn := 0; isComplete && turn < pauses && slices.ContainsFunc(voters, isUnread); turn++ {
		hasMovedOn, err := r.depose(cmp.Or(r.seen.leader, voters[turn%len(voters)]))
		if err != nil {
			return err
		}
		if !hasMovedOn {
			break
		}
		if err := r.expectRecovery(r.coverLeader); err != nil {
			return err
		}
	}

	// A node that has not led may still serve reads from its own data.
	if r.seen.leader == nil || !slices.ContainsFunc(r.nodes, isUnread) {
		return nil
	}
	return r.expectRecovery(func(n *node) int {
		if isUnread(n) {
			return 1
		}
		return sample(n)
	})
}

// coverLeader is the coverage in which a new leader reads all writes, which it notes. If the logs show no leader, the nodes share them.
func (r *run) coverLeader(n *node) int {
	switch {
	case r.seen.leader == nil:
		return max(len(filter(r.nodes, func(n *node) bool { return len(n.hasFound) > 0 })), 1)
	case n == r.seen.leader && !n.hasLed:
		n.hasLed = true
		return 1
	}
	return sample(n)
}

// depose pauses a node, and reports whether writes succeed without it. If they do not, this step does not fail: leader-pause tests
// that, and the user may have left it out.
func (r *run) depose(n *node) (bool, error) {
	r.clients.pace.restoreLoad()
	if err := r.pause(n); err != nil {
		return false, err
	}

	since := time.Now()
	done := r.announce(r.Timeout, "waiting for a leader other than %s", n.name)
	ok, err := r.await(r.Timeout, func() bool { return len(r.clients.acknowledgedSince(since)) > 0 })
	done()
	if err != nil {
		return false, err
	}

	if !ok {
		r.untested = append(r.untested, "further leaders (no write succeeded while "+n.name+" was paused)")
	}
	return ok, r.resumeNow(n) // the election is over, or will not come
}
