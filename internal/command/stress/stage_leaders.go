package stress

import (
	"cmp"
	"slices"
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
		if err := r.depose(cmp.Or(r.seen.leader, voters[turn%len(voters)])); err != nil {
			return err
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

// depose pauses a node until a write succeeds without it.
func (r *run) depose(n *node) error {
	r.clients.pace.restoreLoad()
	if err := r.pause(n); err != nil {
		return err
	}
	if err := r.expectWrites(1); err != nil {
		return err
	}
	return r.resumeNow(n) // the election is over
}
