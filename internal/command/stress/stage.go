package stress

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/majority"
)

// roles are the voters at the beginning of a step.
type roles struct {
	leader    *node
	followers []*node
}

func chooseLeader(x roles) *node { return x.leader }

func chooseFollower(x roles) *node { return x.followers[0] }

// An action stops nodes, or brings them back.
type action func(*run, ...*node) error

// bringBack expects writes without a node, and then starts or resumes it.
func (r *run) bringBack(back action, n *node) error {
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}
	return back(r, n)
}

func (r *run) stageSteady(roles) error { return r.writeWith(1) }

func (r *run) stageConcurrent(roles) error { return r.writeWith(r.clients.pace.allWriters()) }

func (r *run) writeWith(writers int) error {
	defer r.clients.useWriters(writers)()
	return r.keepWriting(2 * someWrites * min(writers, mostWriters))
}

// keepWriting expects some writes. Fast clients need only milliseconds for those, so they go on for a while.
func (r *run) keepWriting(count int) error {
	r.clients.pace.restoreLoad()
	until := time.Now().Add(r.grace())
	if err := r.expectWrites(count); err != nil || !r.clients.pace.isFast {
		return err
	}
	return r.linger(time.Until(until))
}

func stopOne(choose func(roles) *node, stop, back action) func(*run, roles) error {
	return func(r *run, x roles) error {
		if err := stop(r, choose(x)); err != nil {
			return err
		}
		if err := r.timeElection(choose(x)); err != nil {
			return err
		}
		return back(r, choose(x))
	}
}

func stopMajority(stop, back action) func(*run, roles) error {
	return func(r *run, x roles) error {
		stopped := x.followers[:majority.Of(len(x.followers)+1)]
		if err := stop(r, stopped...); err != nil {
			return err
		}

		// Some servers report success when their own wait for the commit times out, and others wait forever.
		if err := r.expectNoWrites(x.leader, r.Timeout/2); err != nil {
			return err
		}
		return back(r, stopped...)
	}
}

// stageStaleLeader has the old leader return twice. Its successor's first append matches its log up to the stale entries. After a second
// election, the first append lies beyond them, and is rejected.
func (r *run) stageStaleLeader(x roles) error {
	if err := r.strandLeader(x); err != nil {
		return err
	}
	if err := r.start(x.leader); err != nil {
		return err
	}
	if err := r.expectRecovery(sample); err != nil {
		return err
	}

	// If the logs show no leader, each voter has that role in one turn.
	turns, err := r.assignRoles()
	if err != nil {
		return err
	}
	if len(turns) == 1 {
		x = turns[0]
	}

	r.clients.pace.restoreLoad()
	if err := r.strandLeader(x); err != nil {
		return err
	}
	if err := r.kill(x.followers...); err != nil {
		return err
	}
	if err := r.start(x.followers...); err != nil {
		return err
	}

	// One write tells the new leader its commit index. Each further one may cause a snapshot, which it would send in place of an append.
	if err := r.expectWrites(1); err != nil {
		return err
	}
	defer r.clients.useWriters(0)()
	if err := r.start(x.leader); err != nil {
		return err
	}
	return r.linger(r.grace() / 4) // for a heartbeat
}

// strandLeader leaves the leader down with entries that no other node has, and the others committing without it.
func (r *run) strandLeader(x roles) error {
	if err := r.kill(x.followers...); err != nil {
		return err
	}

	// The writes only have to reach the leader's log.
	if err := r.expectNoWrites(x.leader, min(r.Timeout, 3*time.Second)); err != nil {
		return err
	}
	if err := r.kill(x.leader); err != nil {
		return err
	}

	// A long lag would be mended by a snapshot, which hides the conflict, or by one index for each heartbeat, which takes minutes.
	r.clients.pace.easeAfter(0)
	if err := r.start(x.followers...); err != nil {
		return err
	}
	return r.expectWrites(someWrites)
}

// stageDeposedLeader has the next leader replace entries whose clients still wait for the old one. That must not acknowledge them.
func (r *run) stageDeposedLeader(x roles) error {
	if err := r.kill(x.followers...); err != nil {
		return err
	}

	// These clients have to outlast each wait of this step.
	const keptTimeouts = 10
	since := r.noteMajorityStopped(x.followers)
	var responses []<-chan result
	for range someWrites {
		responses = append(responses, r.clients.beginWithin(x.leader, keptTimeouts*r.Timeout))
	}

	// The writes must reach the leader's log, but it must not have time to give up on them, or to step down.
	if err := r.linger(writeInterval + r.clients.writeTime()); err != nil {
		return err
	}
	if err := r.pause(x.leader); err != nil {
		return err
	}
	if err := r.checkNoneSucceeded(since, x.followers); err != nil {
		return err
	}

	if err := r.start(x.followers...); err != nil {
		return err
	}
	if err := r.bringBack((*run).resume, x.leader); err != nil {
		return err
	}

	// A correct server may never respond. A later acknowledgement is read back after the next step.
	_, err := r.await(2*r.grace(), func() bool {
		return !slices.ContainsFunc(responses, func(c <-chan result) bool { return len(c) == 0 })
	})
	return err
}

// stageLaggingVoter lets a voter that lacks committed entries campaign first. It runs alone until its term is ahead, so that the others
// have to answer its request before one of their own can succeed.
func (r *run) stageLaggingVoter(x roles) error {
	lagging, complete := x.followers[0], x.followers[1:]
	if err := r.kill(lagging); err != nil {
		return err
	}

	// The next leader may find the end of its log by one index for each heartbeat, and nothing commits until then.
	r.clients.pace.easeAfter(0)
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}
	if err := r.kill(append([]*node{x.leader}, complete...)...); err != nil {
		return err
	}

	if err := r.start(lagging); err != nil {
		return err
	}
	done := r.announce(r.leastPause(), "letting %s campaign alone", lagging.name)
	err := r.linger(r.leastPause())
	done()
	if err != nil {
		return err
	}

	if err := r.start(complete...); err != nil {
		return err
	}
	return r.bringBack((*run).start, x.leader)
}

func (r *run) stageIdle(x roles) error {
	if err := r.kill(x.followers[0]); err != nil {
		return err
	}

	since := time.Now()
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}
	if err := r.observe(); err != nil {
		return err
	}
	goal, missed := r.seen.commit, r.clients.acknowledgedSince(since)[0]

	// The other followers are the control. Some learn of a commit only with the next write.
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}

	defer r.clients.useWriters(0)()
	if err := r.linger(writeInterval + r.clients.writeTime()); err != nil { // for the last write to end
		return err
	}
	if err := r.start(x.followers[0]); err != nil {
		return err
	}
	return r.expectIdleCatchUp(goal, missed)
}

func (r *run) stageLongLag(x roles) error {
	if err := r.kill(x.followers[0]); err != nil {
		return err
	}

	restore := r.clients.useWriters(r.clients.pace.allWriters())
	err := r.expectWrites(r.Lag)
	restore()
	if err != nil {
		return err
	}
	return r.start(x.followers[0])
}

func (r *run) restartAll(roles) error {
	if err := r.kill(r.nodes...); err != nil {
		return err
	}
	return r.readBeforeWrites(func() error { return r.start(r.nodes...) })
}

func (r *run) restartLeader(x roles) error {
	if !r.IsLinearizable {
		return stopOne(chooseLeader, (*run).kill, (*run).start)(r, x)
	}

	// The outage includes the wait for the reads, so it does not time the election.
	if err := r.readBeforeWrites(func() error { return r.kill(x.leader) }); err != nil {
		return err
	}
	return r.bringBack((*run).start, x.leader)
}
