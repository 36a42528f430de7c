package paperraft

import "time"

// A Server has the habits of real programs that the paper leaves out. The zero value has none. They need [Config.HasService].
type Server struct {
	LockWait    time.Duration // each handler waits up to this long after the receipt, so requests overlap and overtake each other
	HandlerTime time.Duration // handlers run one at a time, each for up to this long, so messages queue

	FailsOneIn    int   // of the appends with entries; the store returns an error, and keeps the log as it is
	ForwardsOneIn int   // of the writes; a follower passes it to the leader, and relays the result
	SnapshotEvery Index // applied entries
}

// StoreFailed is the error that a caller gets from a handler whose store has failed.
const StoreFailed = "rpc error: code = Unknown desc = store entries: input/output error"

// dispatch runs the handler of a received message, now or when its turn comes.
func (n *node) dispatch(m *Message) {
	s, handle := n.sim, func() { n.handle(m) }
	if s.Server.LockWait+s.Server.HandlerTime == 0 {
		n.locked(handle)
		return
	}

	at := s.now + s.upTo(s.Server.LockWait)
	if s.Server.HandlerTime > 0 {
		at = max(at, n.busyUntil) + s.upTo(s.Server.HandlerTime)
		n.busyUntil = at
	}
	n.after(at-s.now, handle)
}

// failsToStore reports whether the store fails for the entries of an append.
func (s *simulation) failsToStore(m *Message) bool {
	return s.Server.FailsOneIn > 0 && len(m.Entries) > 0 && oneIn(s.rng, s.Server.FailsOneIn)
}

// returnsError reports whether a handler whose store has failed ends its call with an error, and makes it do so. Otherwise it rejects.
func (s *simulation) returnsError(request *Message) bool {
	if !s.Dialect.RPC || oneIn(s.rng, 2) {
		return false
	}

	request.hasFailed = true
	caller := s.node(request.From)
	if caller.isUp {
		caller.afterUnlocked(s.phase().Latency, func() { caller.failCall(Record{Kind: SendFailed, Message: request, Error: StoreFailed}) })
	}
	return true
}

// compactIfDue takes a snapshot once enough entries have been applied since the last.
func (n *node) compactIfDue() {
	if every := n.sim.Server.SnapshotEvery; every > 0 && n.applied-n.compacted >= every {
		n.compact()
	}
}

// A relay is a follower that waits for the result of a write which it has forwarded.
type relay struct {
	*node
	stops      int // of the node, when it took the write
	isAnswered bool
}

// forwardsWrite reports whether the next write arrives at a follower, and forwards it to the leader if so.
func (s *simulation) forwardsWrite(leader *node) bool {
	if s.Server.ForwardsOneIn == 0 || !oneIn(s.rng, s.Server.ForwardsOneIn) {
		return false
	}

	n := pick(s.rng, s.nodes...)
	if !isRunning(n) || n.role != Follower || n.knownLeader != leader.id {
		return false
	}

	if n.has(followerAppends) {
		write := s.nextWrite()
		n.record(Record{Kind: WriteArrived, Write: write})
		n.appendEntry(Proposed, write)
		return true
	}

	r := &relay{node: n, stops: n.stops}
	n.record(Record{Kind: Forwarded})
	n.afterUnlocked(s.LongestElection(), func() { r.answer(0, TimedOut) })
	leader.afterUnlocked(s.phase().Latency, func() {
		s.relays[s.lastWrite+1] = r
		leader.serveWrite()
	})
	return true
}

// relayResult passes the result of a write to the follower that has forwarded it, if any.
func (s *simulation) relayResult(w *waiter, failure string) {
	if r := s.relays[w.write]; r != nil {
		r.afterUnlocked(s.phase().Latency, func() { r.answer(w.index, failure) })
	}
}

func (r *relay) answer(index Index, failure string) {
	if !r.isAnswered && r.stops == r.node.stops {
		r.isAnswered = true
		r.record(Record{Kind: Relayed, Index: index, Error: failure})
	}
}
