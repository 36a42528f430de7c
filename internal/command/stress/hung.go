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

	hasResponded map[route]bool // a server has, since the reset
}

func (s *silences) reset() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.since, s.hasResponded = map[route]time.Time{}, map[route]bool{}
}

func (s *silences) noteCall(x route) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, isWaiting := s.since[x]; !isWaiting {
		s.since[x] = time.Now()
	}
}

// noteEnd takes the result of a call that has not timed out.
func (s *silences) noteEnd(x route, r result) {
	isResponse := r.ok || !r.hasReachedNothing()

	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.since, x)
	s.hasResponded[x] = s.hasResponded[x] || isResponse
}

func (s *silences) haveAllResponded(kind journal.Kind, nodes []*node) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return !slices.ContainsFunc(nodes, func(n *node) bool { return !s.hasResponded[route{kind, n}] })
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

// expectResponses returns a failure if no call of a kind through some node gets a response for the whole timeout.
func (r *run) expectResponses(kind journal.Kind) error {
	r.haveAllResponded[kind] = r.haveAllResponded[kind] || r.clients.silences.haveAllResponded(kind, r.nodes)

	silence := func(n *node) time.Duration { return r.clients.silences.measure(route{kind, n}) }
	listSilent := func(nodes []*node) []*node {
		return selectInParallel(nodes, func(n *node) bool { return !r.respondsTo(kind, n) })
	}
	if !slices.ContainsFunc(r.nodes, func(n *node) bool { return silence(n) > r.clients.patience() }) {
		return nil
	}

	// The followers of some servers never respond. So one must do so now, or all must have after an earlier step.
	silent := listSilent(r.nodes)
	if !includesFollower(len(r.nodes)-len(silent)) && !r.haveAllResponded[kind] {
		return nil
	}

	// A single call may have been lost in an election, so each round makes new ones.
	defer r.announce(r.Timeout, "waiting for %s to respond", phrase.List(namesOf(silent)))()
	for ; len(silent) > 0; silent = listSilent(silent) {
		if hung := filter(silent, func(n *node) bool { return silence(n) >= r.Timeout }); len(hung) > 0 {
			return r.describeHung(kind, hung)
		}
		if err := r.linger(probeInterval); err != nil {
			return err
		}
	}
	return nil
}

func (r *run) describeHung(kind journal.Kind, hung []*node) *failure {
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
		r.clients.read(n, newest.n, time.Now().Add(max(r.Timeout/4, r.clients.patience())))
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
