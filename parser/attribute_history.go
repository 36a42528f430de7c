package parser

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// The response of an RPC has neither its receiver nor an index, and a change of role seldom has the whole state. This file takes
// them from the node's earlier lines.

type historyKey struct {
	w     *writer
	node  model.NodeID
	group string
}

// A nodeHistory is the state that the lines of a node have shown so far.
type nodeHistory struct {
	model.Event
	rises   int                          // how often its commit index advanced
	pending [len(requestTypes)][]request // unanswered requests, oldest first
}

// A cachedHistory spares each message of a group the hashing of its key.
type cachedHistory struct {
	w    *writer
	node model.NodeID
	*nodeHistory
}

// cachedNodes is more than the nodes of a usual group.
const cachedNodes = 8

// A request is a received message that awaits its response.
type request struct {
	model.Message
	lacksIndex bool // its line does not show where its entries end
}

func (r *resolver) historyOf(w *writer, e *model.Event) *nodeHistory {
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
func (n *nodeHistory) isRoleRedundant(e *model.Event) bool {
	if n.Role == model.Follower && e.Role == model.Leader {
		return !e.Has(model.HasTerm) || n.Term >= e.Term
	}
	return n.Role == e.Role && (!e.Has(model.HasTerm) || n.Term == e.Term)
}

// historyKinds are the kinds of event that use or change a history.
var historyKinds = [256]bool{model.Sent: true, model.Received: true, model.State: true, model.Booted: true,
	model.Proposed: true}

// completeFromHistory fills in the fields that a line omits, and updates the node's state. It reports whether the line
// advances the node's commit index, in a log that has shown such an advance before.
func (r *resolver) completeFromHistory(w *writer, it *item.Item) (commits bool) {
	e := &it.Event
	if !historyKinds[e.Kind] {
		return false
	}

	n := r.historyOf(w, e)
	learn := func(t model.Term) {
		if t > n.Term {
			if n.Has(model.HasTerm) && n.Has(model.HasRole) {
				n.Role = model.Follower
			}
			n.Term, n.Set = t, n.Set|model.HasTerm
		}
	}

	switch e.Kind {
	case model.Sent, model.Received:
		if e.Type == model.MsgProp {
			break
		}

		// A transfer may outlast the term in which its node led.
		isOfFormerLeader := e.Type == model.MsgSnap && n.Has(model.HasRole) && n.Role != model.Leader
		hasNodeTerm := e.Kind == model.Sent && !isOfFormerLeader || e.Type.IsResponse()
		switch {
		case isPreVote(e.Type):
		case e.Has(model.HasTerm):
			learn(e.Term)
		case hasNodeTerm && n.Has(model.HasTerm):
			e.Term, e.Set = n.Term, e.Set|model.HasTerm|model.InferredTerm
		}

		if e.Type.IsResponse() {
			if e.Kind == model.Sent {
				n.completeResponse(e)
			}
			break
		}

		if e.Kind == model.Received {
			n.addRequest(e)
			if e.From != 0 && isAppendOrHeartbeat(e.Type) && e.Term == n.Term {
				n.Lead = e.From
			}
		} else if isAppendOrHeartbeat(e.Type) && e.Term == n.Term {
			n.Role, n.Lead, n.Set = model.Leader, e.From, n.Set|model.HasRole
			if it.Shape.IsDocumented {
				break
			}
			if unnamed := r.histories[historyKey{w, 0, e.Group}]; unnamed != nil && unnamed != n {
				unnamed.Set &^= model.HasRole // lines without a node may be this leader's, so their last role is stale
			}
		}
	case model.State:
		if !e.Has(model.HasTerm) && n.Has(model.HasTerm) {
			e.Term, e.Set = n.Term, e.Set|model.HasTerm|model.InferredTerm
		} else if e.Has(model.HasTerm) {
			learn(e.Term)
			n.Term = e.Term
		}

		if !e.Has(model.HasRole) && n.Has(model.HasRole) {
			e.Role, e.Set = n.Role, e.Set|model.HasRole|model.InferredRole
		} else if e.Has(model.HasRole) {
			if e.Role != n.Role {
				n.Lead = 0
			}
			n.Role, n.Set = e.Role, n.Set|model.HasRole
		}

		if !e.Has(model.HasCommit) && n.Has(model.HasCommit) {
			e.Commit, e.Set = n.Commit, e.Set|model.HasCommit|model.InferredCommit
		} else if e.Has(model.HasCommit) {
			if n.Has(model.HasCommit) && e.Commit > n.Commit {
				n.rises++
				commits = n.rises > 1
			}
			n.Commit, n.Set = e.Commit, n.Set|model.HasCommit
		}

		if !e.Has(model.HasLead) && e.Role == model.Leader && e.Node != 0 {
			e.Lead, e.Set = e.Node, e.Set|model.HasLead
		}
	case model.Booted:
		*n = nodeHistory{}
		if e.Has(model.HasTerm) {
			n.Term, n.Set = e.Term, model.HasTerm
		}
		if e.Has(model.HasCommit) {
			n.Commit, n.Set = e.Commit, n.Set|model.HasCommit
		}
	case model.Proposed:
		if !e.Has(model.HasTerm) && n.Has(model.HasTerm) {
			e.Term, e.Set = n.Term, e.Set|model.HasTerm|model.InferredTerm
		}
	}
	return commits
}

// maxPendingRequests limits the unanswered requests kept per node and message type.
const maxPendingRequests = 32

// requestTypes are in the order in which a response is tried on them.
var requestTypes = [...]struct{ request, response model.MessageType }{
	{model.MsgApp, model.MsgAppResp}, {model.MsgSnap, model.MsgAppResp}, {model.MsgVote, model.MsgVoteResp},
	{model.MsgPreVote, model.MsgPreVoteResp}, {model.MsgHeartbeat, model.MsgHeartbeatResp},
}

func (n *nodeHistory) addRequest(e *model.Event) {
	for k, t := range requestTypes {
		if t.request != e.Type {
			continue
		}
		if len(n.pending[k]) == maxPendingRequests { // the log does not show a response for each request
			n.pending[k] = n.pending[k][:0]
		}
		n.pending[k] = append(n.pending[k], request{e.Message, !e.Has(model.HasIndex | model.HasEntries)})
	}
}

// completeResponse infers a response's receiver and index from the matching request. Several requests may arrive before the
// first response is logged.
func (n *nodeHistory) completeResponse(e *model.Event) {
	for k, types := range requestTypes {
		t, list := types.request, n.pending[k]
		if types.response != e.Type || len(list) == 0 || e.OfSnapshot && t != model.MsgSnap {
			continue
		}

		if e.Has(model.HasTerm) && t != model.MsgPreVote { // requests from older terms will not be answered
			if now := slices.IndexFunc(list, func(m request) bool { return m.Term >= e.Term }); now > 0 {
				list = list[now:]
			}
		}

		if !e.Has(model.HasTo) && slices.ContainsFunc(list, func(m request) bool { return m.From != list[0].From }) {
			n.pending[k] = append(n.pending[k][:0], list[1:]...)
			return // several nodes are waiting, so the receiver is ambiguous
		}

		acksIndex := t == model.MsgApp && e.Has(model.HasIndex) && !e.Reject
		at := max(0, slices.IndexFunc(list, func(m request) bool {
			matchesReceiver := !e.Has(model.HasTo) || e.To == m.From
			return matchesReceiver && (!acksIndex || e.Index == m.LastIndex())
		}))

		request := list[at]
		n.pending[k] = append(n.pending[k][:0], list[at+1:]...)
		if e.Has(model.HasTo) && e.To != request.From {
			return
		}
		if !e.Has(model.HasTo) && request.From != 0 {
			e.To, e.Set = request.From, e.Set|model.HasTo|model.InferredTo
		}

		if t == model.MsgApp && len(list) == 1 && !request.lacksIndex && !e.Has(model.HasIndex) && e.Has(model.HasReject) {
			e.Index = request.Index
			if !e.Reject {
				e.Index = request.LastIndex()
			}
			e.Set |= model.HasIndex | model.InferredIndex
		}
		return
	}
}
