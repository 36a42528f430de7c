package stress

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/process/exit"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
)

func (r *run) startAll(roles) error {
	if r.Setup == "" {
		r.clients.beginWriting()
	}
	if err := r.start(r.nodes...); err != nil {
		return err
	}

	if r.Setup != "" {
		if err := r.runSetup(); err != nil {
			return err
		}
		r.clients.beginWriting()
	}
	return r.timeElection(nil)
}

func (r *run) runSetup() error {
	if err := r.awaitReadiness(); err != nil {
		return err
	}

	defer r.announce(r.Timeout, "waiting for --setup")()
	unused := r.clients.workload.item(r.clients.workload.unused(unusedCount - 1))
	result := r.clients.newResult(r.clients.callShell(r.Setup, r.nodes[0], unused, r.Timeout), r.nodes[0], unused)
	if result.ok {
		return nil
	}

	// A node that has crashed meanwhile is the likelier reason. Its connections close before its exit is known.
	if err := r.linger(probeInterval); err != nil {
		return err
	}
	return exit.Usagef("--setup failed: %q (hint: it runs once, so let it retry until the nodes are ready)", secrets.Hide(result.output))
}

// awaitReadiness waits for a leader, and for Raft to start on each node: a join needs both. The wait is short and cannot fail, since
// the join may be what starts Raft.
func (r *run) awaitReadiness() error {
	defer r.announce(r.Timeout/3, "waiting for the nodes to get ready for --setup")()

	isReady, err := r.poll(r.Timeout/3, probeInterval, func() (bool, error) {
		err := r.observe()
		hasRaft := !slices.ContainsFunc(r.nodes, func(n *node) bool { return !r.seen.hasRaftLine[n] })
		return r.seen.leader != nil && hasRaft, err
	})
	if !isReady || err != nil {
		return err
	}

	// Many servers open their port for clients after they have started Raft.
	return r.linger(r.grace())
}

func (r *run) startLate(x roles) error {
	if r.Setup != "" { // it may need every node
		return r.startAll(x)
	}

	early, last := r.nodes[:len(r.nodes)-1], r.nodes[len(r.nodes)-1]
	r.clients.beginWriting()
	if err := r.start(early...); err != nil {
		return err
	}

	// The last line may be a proxy, which the clients need.
	isComplete, err := r.awaitAllVoters()
	if err != nil {
		return err
	}
	if isComplete {
		r.untested = append(r.untested, "a late start (the last process is no voter)")
		if err := r.start(last); err != nil {
			return err
		}
		return r.timeElection(nil)
	}

	// Some servers form their cluster only once they have seen all members. The later steps show whether a majority is enough then.
	limit := r.Timeout / 2
	done := r.announce(limit, "waiting for a write to succeed without %s", last.name)
	since := time.Now()
	hasFormed, err := r.await(limit, func() bool { return r.clients.countAcknowledged() > 0 })
	done()
	if err != nil {
		return err
	}

	if !hasFormed {
		r.untested = append(r.untested, "a late start (no write succeeded in "+phrase.Duration(limit)+" without "+last.name+")")
		if err := r.start(last); err != nil {
			return err
		}
		return r.timeElection(nil)
	}

	r.longestOutage = time.Since(since)
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}
	return r.start(last)
}

// timeElection expects writes after the start, or after a node has stopped. The time until the first of them is about an election
// timeout if that node was the leader, and otherwise a substitute until a leader has stopped.
func (r *run) timeElection(stopped *node) error {
	since, wasLeader := time.Now(), stopped != nil && stopped == r.seen.leader
	if err := r.expectWrites(someWrites); err != nil {
		return err
	}

	first := slices.MinFunc(r.clients.servedSince(since), func(a, b write) int { return a.ended.Compare(b.ended) })
	if took := first.ended.Sub(since); wasLeader {
		r.shortestFailover = min(cmp.Or(r.shortestFailover, took), took) // a longer one may have had a split vote
	} else {
		r.longestOutage = max(r.longestOutage, took)
	}
	return nil
}
