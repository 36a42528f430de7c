package stress

import (
	"slices"
	"sync"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
)

// A follower may refuse every call, and may log nothing, so the waits for a node to catch up can end without a result. The checks
// here fail a node that is hung all the same.

// A route is a kind of call, journal.Wrote or journal.ReadFrom, through one node.
type route struct {
	kind journal.Kind
	node *node
}

// silences has the routes on which calls get no response.
type silences struct {
	mu    sync.Mutex
	since map[route]time.Time // when the first call after the last response began
}

func (s *silences) reset() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.since = map[route]time.Time{}
}

func (s *silences) noteCall(x route) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, isWaiting := s.since[x]; !isWaiting {
		s.since[x] = time.Now()
	}
}

func (s *silences) noteResponse(x route) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.since, x)
}

// measure returns for how long calls have got no response, which is 0 if none waits.
func (s *silences) measure(x route) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	if since, isWaiting := s.since[x]; isWaiting {
		return time.Since(since)
	}
	return 0
}

// expectResponses returns a failure if no call of a kind through some node gets a response for the whole timeout. The followers of some
// servers never respond, so all other nodes must, or all must have done so after an earlier step.
func (r *run) expectResponses(kind journal.Kind) error {
	silence := func(n *node) time.Duration { return r.clients.silences.measure(route{kind, n}) }

	// One call may have been lost in an election, so each round makes a new one.
	silent := r.nodes
	callAgain := func() {
		silent = filter(silent, func(n *node) bool { return silence(n) > r.clients.patience() })
		silent = selectInParallel(silent, func(n *node) bool { return !r.respondsTo(kind, n) })
	}

	if callAgain(); len(silent) > 1 && !r.haveAllResponded[kind] {
		return nil
	}

	defer r.announce(r.Timeout, "waiting for %s to respond", phrase.List(namesOf(silent)))()
	isHung := func(n *node) bool { return silence(n) >= r.Timeout }
	for len(silent) > 0 && !slices.ContainsFunc(silent, isHung) {
		if err := r.linger(probeInterval); err != nil {
			return err
		}
		callAgain()
	}

	hung := filter(silent, isHung)
	if len(hung) == 0 {
		r.haveAllResponded[kind] = r.haveAllResponded[kind] || !slices.ContainsFunc(r.nodes, func(n *node) bool { return silence(n) > 0 })
		return nil
	}

	f := fail(model.StressBehind, "%s stopped responding: for %s, no %s through %s got a response.",
		nameProcesses(hung), phrase.Duration(r.Timeout), kind, phrase.Plural(len(hung), "it", "them"))
	f.Nodes = namesOf(hung)
	return f
}

// respondsTo makes a call through a node, and reports whether that or an earlier one has ended soon.
func (r *run) respondsTo(kind journal.Kind, n *node) bool {
	if kind == journal.Wrote {
		r.clients.probe(n, r.clients.patience())
	} else {
		newest, _ := r.clients.lastAcknowledged()
		r.clients.read(n, newest.n, time.Now().Add(r.Timeout/4))
	}
	return r.clients.silences.measure(route{kind, n}) < r.clients.patience()
}

// expectVotes tests each node that has logged nothing for the whole timeout after a restart. It may be hung, or only buffer its output.
// So this pauses as many others as leaves a majority only with that node, and expects writes.
func (r *run) expectVotes() error {
	for _, n := range filter(r.nodes, func(n *node) bool { return n.isStartUnconfirmed }) {
		n.isStartUnconfirmed = false
		voters, isComplete := r.listVoters()
		if !isComplete || !slices.Contains(voters, n) || n.log.size().lines > n.returnedAt.lines {
			continue
		}

		others := filter(voters, func(other *node) bool { return other != n && other != r.seen.leader })
		paused := others[:len(voters)-majority.Of(len(voters))]
		if err := r.pause(paused...); err != nil {
			return err
		}

		err := r.expectWrites(1)
		if f := asFailure(err, model.StressNoWrites); f != nil {
			f.Summary = "The process " + n.name + " has logged nothing since its restart, so the step needed its vote. " + f.Summary
		}
		if err != nil {
			return err
		}
		if err := r.resumeNow(paused...); err != nil {
			return err
		}
	}
	return nil
}
