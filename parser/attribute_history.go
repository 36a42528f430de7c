package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// The response of an RPC has neither its receiver nor an index, and a change of role seldom has the whole state. This file takes
// them from the node's earlier lines.

type historyKey struct {
	w     *writer
	node  raftdiag.NodeID
	group string
}

// A nodeHistory is the state that the lines of a node have shown so far.
type nodeHistory struct {
	raftdiag.Event
	rises   int                          // how often its commit index advanced
	pending [len(requestTypes)][]request // unanswered requests, oldest first
}

// A cachedHistory spares each message of a group the hashing of its key.
type cachedHistory struct {
	w    *writer
	node raftdiag.NodeID
	*nodeHistory
}

// cachedNodes is more than the nodes of a usual group.
const cachedNodes = 8

// A request is a received message that awaits its response.
type request struct {
	raftdiag.Message
	lacksIndex bool // its line does not show where its entries end
}

func (r *resolver) historyOf(w *writer, e *raftdiag.Event) *nodeHistory {
	key := historyKey{w, e.Node, e.Group}
	if e.Node != 0 && r.reading.IsStated() { // a prefix may name a thread
		key.w = nil
	}

	id := w.ident(e.Group)
	for _, known := range id.histories {
		if known.node == key.node && known.w == key.w {
			return known.nodeHistory
		}
	}

	n := r.histories[key]
	if n == nil {
		n = &nodeHistory{}
		r.histories[key] = n
	}
	if len(id.histories) < cachedNodes {
		id.histories = append(id.histories, cachedHistory{key.w, key.node, n})
	}
	return n
}

// isRoleRedundant reports whether the role in e is already known or stale. No follower becomes leader within the same term.
func (n *nodeHistory) isRoleRedundant(e *raftdiag.Event) bool {
	if n.Role == raftdiag.Follower && e.Role == raftdiag.Leader {
		return !e.Has(raftdiag.HasTerm) || n.Term >= e.Term
	}
	return n.Role == e.Role && (!e.Has(raftdiag.HasTerm) || n.Term == e.Term)
}

// historyKinds are the kinds of event that use or change a history.
var historyKinds = [256]bool{raftdiag.Sent: true, raftdiag.Received: true, raftdiag.State: true, raftdiag.Booted: true,
	raftdiag.Proposed: true}

// completeFromHistory fills in the fields that a line omits, and updates the node's state. It reports whether the line
// advances the node's commit index, in a log that has shown such an advance before.
func (r *resolver) completeFromHistory(w *writer, it *item.Item) (commits bool) {
	e := &it.Event
	if !historyKinds[e.Kind] {
		return false
	}

	n := r.historyOf(w, e)
	learn := func(t raftdiag.Term) {
		if t > n.Term {
			if n.Has(raftdiag.HasTerm) && n.Has(raftdiag.HasRole) {
				n.Role = raftdiag.Follower
			}
			n.Term, n.Set = t, n.Set|raftdiag.HasTerm
		}
	}

	switch e.Kind {
	case raftdiag.Sent, raftdiag.Received:
		if e.Type == raftdiag.MsgProp {
			break
		}

		// A transfer may outlast the term in which its node led.
		isOfFormerLeader := e.Type == raftdiag.MsgSnap && n.Has(raftdiag.HasRole) && n.Role != raftdiag.Leader
		hasNodeTerm := e.Kind == raftdiag.Sent && !isOfFormerLeader || e.Type.IsResponse()
		switch {
		case isPreVote(e.Type):
		case e.Has(raftdiag.HasTerm):
			learn(e.Term)
		case hasNodeTerm && n.Has(raftdiag.HasTerm):
			e.Term, e.Set = n.Term, e.Set|raftdiag.HasTerm|raftdiag.InferredTerm
		}

		if e.Type.IsResponse() {
			if e.Kind == raftdiag.Sent {
				n.completeResponse(e)
			}
			break
		}

		if e.Kind == raftdiag.Received {
			n.addRequest(e)
			if e.From != 0 && isAppendOrHeartbeat(e.Type) && e.Term == n.Term {
				n.Lead = e.From
			}
		} else if isAppendOrHeartbeat(e.Type) && e.Term == n.Term {
			n.Role, n.Lead, n.Set = raftdiag.Leader, e.From, n.Set|raftdiag.HasRole
			if it.Shape.IsDocumented {
				break
			}
			if unnamed := r.histories[historyKey{w, 0, e.Group}]; unnamed != nil && unnamed != n {
				unnamed.Set &^= raftdiag.HasRole // lines without a node may be this leader's, so their last role is stale
			}
		}
	case raftdiag.State:
		if !e.Has(raftdiag.HasTerm) && n.Has(raftdiag.HasTerm) {
			e.Term, e.Set = n.Term, e.Set|raftdiag.HasTerm|raftdiag.InferredTerm
		} else if e.Has(raftdiag.HasTerm) {
			learn(e.Term)
			n.Term = e.Term
		}

		if !e.Has(raftdiag.HasRole) && n.Has(raftdiag.HasRole) {
			e.Role, e.Set = n.Role, e.Set|raftdiag.HasRole|raftdiag.InferredRole
		} else if e.Has(raftdiag.HasRole) {
			if e.Role != n.Role {
				n.Lead = 0
			}
			n.Role, n.Set = e.Role, n.Set|raftdiag.HasRole
		}

		if !e.Has(raftdiag.HasCommit) && n.Has(raftdiag.HasCommit) {
			e.Commit, e.Set = n.Commit, e.Set|raftdiag.HasCommit|raftdiag.InferredCommit
		} else if e.Has(raftdiag.HasCommit) {
			if n.Has(raftdiag.HasCommit) && e.Commit > n.Commit {
				n.rises++
				commits = n.rises > 1
			}
			n.Commit, n.Set = e.Commit, n.Set|raftdiag.HasCommit
		}

		if !e.Has(raftdiag.HasLead) && e.Role == raftdiag.Leader && e.Node != 0 {
			e.Lead, e.Set = e.Node, e.Set|raftdiag.HasLead
		}
	case raftdiag.Booted:
		*n = nodeHistory{}
		if e.Has(raftdiag.HasTerm) {
			n.Term, n.Set = e.Term, raftdiag.HasTerm
		}
		if e.Has(raftdiag.HasCommit) {
			n.Commit, n.Set = e.Commit, n.Set|raftdiag.HasCommit
		}
	case raftdiag.Proposed:
		if !e.Has(raftdiag.HasTerm) && n.Has(raftdiag.HasTerm) {
			e.Term, e.Set = n.Term, e.Set|raftdiag.HasTerm|raftdiag.InferredTerm
		}
	}
	return commits
}

// maxPendingRequests limits the unanswered requests kept per node and message type.
const maxPendingRequests = 32

// requestTypes are in the order in which a response is tried on them.
var requestTypes = [...]struct{ request, response raftdiag.MessageType }{
	{raftdiag.MsgApp, raftdiag.MsgAppResp}, {raftdiag.MsgSnap, raftdiag.MsgAppResp}, {raftdiag.MsgVote, raftdiag.MsgVoteResp},
	{raftdiag.MsgPreVote, raftdiag.MsgPreVoteResp}, {raftdiag.MsgHeartbeat, raftdiag.MsgHeartbeatResp},
}

func (n *nodeHistory) addRequest(e *raftdiag.Event) {
	for k, t := range requestTypes {
		if t.request != e.Type {
			continue
		}
		if len(n.pending[k]) == maxPendingRequests { // the log does not show a response for each request
			n.pending[k] = n.pending[k][:0]
		}
		n.pending[k] = append(n.pending[k], request{e.Message, !e.Has(raftdiag.HasIndex | raftdiag.HasEntries)})
	}
}

// completeResponse infers a response's receiver and index from the matching request. Several requests may arrive before the
// first response is logged.
func (n *nodeHistory) completeResponse(e *raftdiag.Event) {
	for k, types := range requestTypes {
		t, list := types.request, n.pending[k]
		if types.response != e.Type || len(list) == 0 || e.OfSnapshot && t != raftdiag.MsgSnap {
			continue
		}

		if e.Has(raftdiag.HasTerm) && t != raftdiag.MsgPreVote { // requests from older terms will not be answered
			if now := slices.IndexFunc(list, func(m request) bool { return m.Term >= e.Term }); now > 0 {
				list = list[now:]
			}
		}

		if !e.Has(raftdiag.HasTo) && slices.ContainsFunc(list, func(m request) bool { return m.From != list[0].From }) {
			n.pending[k] = append(n.pending[k][:0], list[1:]...)
			return // several nodes are waiting, so the receiver is ambiguous
		}

		acksIndex := t == raftdiag.MsgApp && e.Has(raftdiag.HasIndex) && !e.Reject
		at := max(0, slices.IndexFunc(list, func(m request) bool {
			matchesReceiver := !e.Has(raftdiag.HasTo) || e.To == m.From
			return matchesReceiver && (!acksIndex || e.Index == m.LastIndex())
		}))

		request := list[at]
		n.pending[k] = append(n.pending[k][:0], list[at+1:]...)
		if e.Has(raftdiag.HasTo) && e.To != request.From {
			return
		}
		if !e.Has(raftdiag.HasTo) && request.From != 0 {
			e.To, e.Set = request.From, e.Set|raftdiag.HasTo|raftdiag.InferredTo
		}

		if t == raftdiag.MsgApp && len(list) == 1 && !request.lacksIndex && !e.Has(raftdiag.HasIndex) && e.Has(raftdiag.HasReject) {
			e.Index = request.Index
			if !e.Reject {
				e.Index = request.LastIndex()
			}
			e.Set |= raftdiag.HasIndex | raftdiag.InferredIndex
		}
		return
	}
}
