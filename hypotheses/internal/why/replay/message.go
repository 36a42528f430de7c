package replay

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

const (
	mostInFlight  = 1024 // messages from one node to another that can still be paired
	mostPending   = 256  // requests that one node is handling
	mostSnapshots = 64
)

// A header holds the fields of a message that both ends log.
type header struct {
	kind        model.MessageType
	isRejection bool
	hasCommit   bool
	id          uint64 // of the request; 0 in older traces
	term        term
	prev        entry // AppendEntries: the previous entry; RequestVote: the last entry
	end         index // the last index that it carries or acknowledges
	commit      index
}

func headerOf(e *model.Event) header {
	h := header{kind: e.Type, isRejection: e.Reject, hasCommit: e.Has(model.HasCommit), id: e.Trace.Request, term: e.Term,
		end: max(e.LastIndex(), e.Snapshot), commit: e.Commit}
	// An empty log has no last term, but a wrong prevLogTerm for index 0 may be why an append is rejected.
	hasPrevTerm := e.Type == model.MsgApp && e.LogTerm > 0
	if hasPrevTerm || e.Index > 0 && e.Type != model.MsgSnap {
		h.prev = entry{e.Index, termIf(e, model.HasLogTerm, e.LogTerm)}
	}
	if hasUnderflowed(e) { // its entries must not wrap around to the start of the log
		h.end = e.Index
	}
	return h
}

// hasUnderflowed reports whether e is an append with a negative prevLogIndex, or the rejection of one.
func hasUnderflowed(e *model.Event) bool {
	isMessage := slices.Contains([]model.Kind{model.Sent, model.Received, model.SendFailed, model.StepFailed}, e.Kind)
	return isMessage && e.Index > mostIndex && (e.Type == model.MsgApp || e.Type == model.MsgAppResp && e.Reject)
}

// showsUnderflow takes an event with a negative index. A hand-placed call may log the initial -1 of a signed commitIndex.
func (r *replay) showsUnderflow(e *model.Event) bool {
	return hasUnderflowed(e) || e.Kind == model.EntryCommitted && r.tracer.Name == "overlay"
}

// matches pairs by ID where it can, because a reused reply struct may arrive with other values than were sent.
func (h header) matches(o header) bool {
	if h.id != 0 && o.id != 0 {
		return h.id == o.id && h.kind == o.kind
	}
	h.id, o.id = 0, 0
	return h == o
}

func (h *header) span() span { return span{h.prev.index + 1, h.end} }

func (h *header) entries() int {
	if h.kind != model.MsgApp {
		return 0
	}
	return int(h.end - h.prev.index)
}

// A message is a request or a response as its sender traced it.
type message struct {
	header
	at          line // zero if only its receipt is traced
	time        time.Duration
	isDelivered bool
	flaw        *deviation // explains a wrong field, if there is one

	log          termLog     // of a request: the sender's
	senderCommit index       // likewise
	leader       *leadership // likewise
	request      *request    // of a response; nil if unknown
}

// A request is a received message and its handler. It takes effect at some moment before its response,
// so any state in between may justify the response.
type request struct {
	header
	from         *node
	sent         *message
	at           line
	time         time.Duration // of its receipt, and later of its response
	receiverTerm term          // on arrival
	logs         []termLog     // the receiver's, since then
	firstLog     [2]termLog    // backs logs
	isRefused    bool
	isStored     bool // a line has shown its entries in the log
	isGuessed    bool // its response may belong to a request of another term

	falseAccept *deviation // it was accepted although the log does not match
}

func (q *request) source() termLog { return q.sent.log }

func (q *request) changesLog() bool { return q.kind != model.MsgVote }

// handlerOf returns the part that handles a request, or nothing for other messages.
func handlerOf(kind model.MessageType) rules.Part {
	switch kind {
	case model.MsgVote:
		return rules.VotePart
	case model.MsgApp:
		return rules.AppendPart
	case model.MsgSnap:
		return rules.SnapshotPart
	}
	return ""
}

// A link records the messages from one node to another.
type link struct {
	sent        []*message
	lastRequest *message
	next, match index // the node's nextIndex and matchIndex for the peer; next is 0 unless they are traced
	wasAsked    bool  // for a vote
}

func (n *node) link(peer *node) *link {
	for len(n.links) <= peer.number {
		n.links = append(n.links, &link{})
	}
	return n.links[peer.number]
}

// find returns the latest message with a header, or nil.
func (l *link) find(h header) *message {
	for _, m := range slices.Backward(l.sent) {
		if m.matches(h) {
			return m
		}
	}
	return nil
}

// isValid reports whether a message has the fields without which no rule can judge it.
func isValid(e *model.Event) bool {
	needs := model.HasType | model.HasTerm
	switch e.Type {
	case model.MsgApp, model.MsgVote:
		needs |= model.HasIndex
	case model.MsgVoteResp:
		needs |= model.HasReject
	}
	return e.Has(needs) && e.From != 0 && e.To != 0
}

func (r *replay) send(n *node, e *model.Event) {
	if !isValid(e) {
		r.isIncomplete = true
		return
	}

	peer := r.node(e.To)
	m := &message{header: headerOf(e), at: r.line, time: r.now}
	switch m.kind {
	case model.MsgPreVote: // changes no state, but shows that the election timer runs
		r.resetTimer(n, nil)
	case model.MsgTimeoutNow:
		r.stopLeading(n)
	case model.MsgVote:
		r.requestVote(n, peer, m)
	case model.MsgApp, model.MsgSnap:
		r.replicate(n, peer, m)
	case model.MsgVoteResp:
		r.respondToVote(n, peer, m)
	case model.MsgAppResp:
		r.respondToAppend(n, peer, m)
	}

	l := n.link(peer)
	l.sent = appendRecent(l.sent, m, mostInFlight)
	if handlerOf(m.kind) != "" {
		l.lastRequest = m
	}
}

func (r *replay) receive(n *node, e *model.Event) {
	if !isValid(e) {
		r.isIncomplete = true
		return
	}

	peer := r.node(e.From)
	h := headerOf(e)
	m := peer.link(n).find(h)
	if m == nil {
		m = &message{header: h}
		// A rejection adds no vote and no copy, so a handler's untraced early return misleads no safety rule.
		r.isIncomplete = r.isIncomplete || !h.isRejection
		// Only the leader's own lines show the terms of the entries that it sends.
		r.isStateUnknown = r.isStateUnknown || !peer.isTraced && (h.entries() > 0 || h.kind == model.MsgSnap)
	}

	m.isDelivered = true
	n.receivedAt = r.line
	peer.promise(m)
	switch h.kind {
	case model.MsgVote, model.MsgApp, model.MsgSnap:
		r.receiveRequest(n, &request{header: h, from: peer, sent: m, at: r.line, time: r.now, receiverTerm: n.term})
	case model.MsgVoteResp:
		r.countVote(n, peer, h, m)
	case model.MsgAppResp:
		r.trackProgress(n, peer, h, m)
	case model.MsgTimeoutNow:
		n.timerResetBy = nil // it is meant to campaign at once
	}
}

func (r *replay) receiveRequest(n *node, q *request) {
	// A node that also owes an apply is probably blocked in the handler that ran before.
	blocker := handlerOf(q.kind)
	if n.owed(rules.NoApply, nil) != nil {
		blocker = n.handler
	}

	q.logs = append(q.firstLog[:0], n.log)
	n.inbox = appendRecent(n.inbox, q, mostPending)
	n.handler = handlerOf(q.kind)
	if q.kind == model.MsgSnap && !n.wasOffered(q.end) {
		n.snapshots = appendRecent(n.snapshots, q.source().upTo(q.end), mostSnapshots)
	}
	if d := r.owe(n, rules.NoResponse, nil, r.patience()); d != nil {
		d.also, d.request = blocker, q
	}
}

// abandonRequest handles a handler that returns an error. It sends no response, and is not blocked.
func (r *replay) abandonRequest(n *node, e *model.Event) {
	if i := slices.IndexFunc(n.inbox, func(q *request) bool { return q.from.id == e.From && q.matches(headerOf(e)) }); i >= 0 {
		n.inbox = slices.Delete(n.inbox, i, i+1)
		r.settle(n, rules.NoResponse, nil)
	}
}

// takeRequest removes the request that the response m belongs to from the inbox. It returns nil if there is none.
func (r *replay) takeRequest(n, peer *node, m *message) (best *request) {
	isAmbiguous := false
	for _, q := range n.inbox {
		hasOtherID := q.id != m.id && min(q.id, m.id) != 0
		if q.from != peer || q.changesLog() != (m.kind == model.MsgAppResp) || hasOtherID {
			continue
		}
		isAmbiguous = isAmbiguous || best != nil && best.term != q.term
		if best == nil || misfit(q, m) < misfit(best, m) {
			best = q
		}
	}

	if best == nil {
		isRepeat := n.link(peer).find(m.header) != nil // equal lines with one timestamp are read once
		r.isIncomplete = r.isIncomplete || !m.isRejection && !isRepeat
		return nil
	}

	// The sender has moved on to a later term, so the response may be to a newer request whose receipt is missing.
	maySupersede := peer.term > best.term && r.now-best.time > slack
	best.isGuessed = min(best.id, m.id) == 0 && (isAmbiguous || maySupersede)

	// Some returns of a handler may not be traced, so much older requests are dropped.
	n.inbox = slices.DeleteFunc(n.inbox, func(q *request) bool { return q == best || q.time <= best.time-r.patience() })
	best.time = r.now

	// Nothing shows where a follower puts the entries after a negative index.
	if best.end > mostIndex && !m.isRejection {
		r.isIncomplete = true
		return nil
	}
	return best
}

// misfit scores how badly a response without an ID fits a request.
func misfit(q *request, m *message) (score int) {
	echoed := q.end
	if m.isRejection && q.kind == model.MsgApp {
		echoed = q.prev.index
	}

	// The index weighs more than the term, which a handler may copy into its reply before it adopts the request's.
	if q.changesLog() && m.end != echoed {
		score += 2
	}
	if !m.isRejection && m.term != q.term {
		score++
	}
	return score
}
