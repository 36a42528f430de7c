package follow

import (
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
	"github.com/raftdiag/raftdiag/model"
)

const (
	mostPending = 1 << 14 // different messages of a cluster; later ones are not judged
	mostPaths   = 8       // different ones of equal messages
)

// A route is one type of message on one link.
type route struct {
	from, to nodeID
	kind     model.MessageType
}

func routeOf(h calltrace.Header) route { return route{h.From, h.To, h.Type} }

// A pending is the equal messages that a node has created since one of them was last stepped.
type pending struct {
	calltrace.Header
	snapshot index // of a MsgSnap
	first    moment
	last     *call
	count    int

	outbound, inbound []*tally
}

// A tally counts the messages that took one path.
type tally struct {
	*record
	count int
}

// An arrival is what is remembered of a stepped message.
type arrival struct {
	isKnown  bool
	isUnique bool // it was created once, so its path is that of a delivered message
}

// A crossing is when a message was created, and when it was stepped.
type crossing struct{ created, stepped moment }

// A progress is what the others have got from a node, or it from them.
type progress struct {
	acknowledged                 index
	appendTerm, acknowledgedTerm model.Term
}

type messageState struct {
	pending      map[calltrace.Header]*pending
	pruneAt      int
	stepped      calltrace.Recent[calltrace.Header, arrival]
	lastStep     map[route]*moment
	lastCrossing map[Link]crossing
	changed      map[route]*call // the last Step of a message that no Ready had
	progress     map[nodeID]progress
	delivered    map[*site]bool // a delivered message has reached it
	sends        knownSends
	lastUnknown  map[*calltrace.Instance]*record // the last report of messages that the probes could not identify
	undecoded    []*record                       // the last errors before a message was decoded
}

func newMessageState() messageState {
	return messageState{pending: map[calltrace.Header]*pending{}, lastStep: map[route]*moment{}, changed: map[route]*call{},
		lastCrossing: map[Link]crossing{}, progress: map[nodeID]progress{}, delivered: map[*site]bool{}, sends: newKnownSends(),
		lastUnknown: map[*calltrace.Instance]*record{}}
}

// forgetMessagesOf is called when a node starts. Messages for a node that is down are lost as they should be.
func (r *Result) forgetMessagesOf(id nodeID) {
	maps.DeleteFunc(r.pending, func(h calltrace.Header, _ *pending) bool { return h.From == id || h.To == id })
}

func (r *Result) noteCreated(ready moment) {
	// Messages that stay lost must not make each Ready pay for a scan.
	if len(r.pending) >= mostPending && r.clock >= r.pruneAt {
		maps.DeleteFunc(r.pending, func(_ calltrace.Header, p *pending) bool { return p.first.clock < r.clock && !r.isNeeded(p) })
		r.pruneAt = r.clock + ready.Instance.ElectionTick
	}

	r.addPending(ready, ready.Messages)
	r.addPending(ready, ready.PersistedMessages)
}

func (r *Result) addPending(ready moment, messages []calltrace.Message) {
	for i := range messages {
		m := &messages[i]
		h := m.Header()
		p := r.pending[h]
		if p == nil && (len(r.pending) >= mostPending || h.From == h.To) {
			continue
		}
		if p == nil {
			p = &pending{Header: h, first: ready}
			r.pending[h] = p
		}

		p.count++
		p.last = ready.call
		if m.Metadata != nil {
			p.snapshot = m.Metadata.Index
		}
	}
}

func (r *Result) noteStepped(n *node, c *call) {
	h := c.Message.Header()
	r.lastStep[routeOf(h)] = new(n.last)

	if p := r.pending[h]; p != nil {
		r.stepped.Put(h, arrival{isKnown: true, isUnique: p.count == 1 && !r.stepped.Get(h).isKnown})
		r.lastCrossing[Link{h.From, h.To}] = crossing{p.first, n.last}
		delete(r.pending, h)
	} else if !r.stepped.Get(h).isKnown && r.mayBeChanged(h, c) {
		r.changed[routeOf(h)] = c
	}

	switch h.Type {
	case model.MsgApp, model.MsgSnap:
		to := r.progress[n.ID]
		to.appendTerm = max(to.appendTerm, h.Term)
		r.progress[n.ID] = to
	case model.MsgAppResp:
		from := r.progress[h.From]
		if h.Term > from.acknowledgedTerm {
			from.acknowledgedTerm, from.acknowledged = h.Term, 0
		}
		if !h.Reject && h.Term == from.acknowledgedTerm {
			from.acknowledged = max(from.acknowledged, h.Index)
		}
		r.progress[h.From] = from
	}
}

// mayBeChanged takes the Step of a message that no Ready had. That is normal after the end of the sender's file, unless it began before.
func (r *Result) mayBeChanged(h calltrace.Header, step *call) bool {
	from, last := r.nodes[h.From], r.changed[routeOf(h)]
	return from == nil || from.Covers(step) || last != nil && time.Duration(step.Time-last.Time) < patience
}

func (r *Result) addMessagePaths(rec *record) {
	if rec.Stepped == "" && len(rec.Headers) == 0 && len(rec.Errors) > 0 {
		r.undecoded = append(r.undecoded[max(len(r.undecoded)-mostPaths, 0):], rec)
		return
	}

	if rec.Stepped == "" && len(rec.Headers) == 0 {
		r.lastUnknown[rec.Of] = rec
		return
	}

	if rec.Stepped != "" {
		r.sends.add(rec)
	}

	// A sender does not see the Step of another process, so it also records the messages that arrive.
	isDelivered := rec.Stepped != ""
	for _, h := range rec.Headers {
		switch p := r.pending[h]; {
		case p == nil:
			isDelivered = isDelivered || r.stepped.Get(h).isUnique && len(rec.Errors) == 0
		case rec.IsInbound:
			p.inbound = count(p.inbound, rec)
		default:
			p.outbound = count(p.outbound, rec)
		}
	}

	if isDelivered {
		for _, s := range rec.Sites {
			r.delivered[s] = true
		}
	}
}

// count adds one message. A message that moves on is recorded again, and then no longer counts for its earlier path.
func count(all []*tally, rec *record) []*tally {
	isSame := func(t *tally) bool { return slices.Equal(t.Sites, rec.Sites) }
	isEarlier := func(t *tally) bool {
		return t.count > 0 && len(t.Sites) < len(rec.Sites) && slices.Equal(t.Sites, rec.Sites[:len(t.Sites)])
	}

	if i := slices.IndexFunc(all, isEarlier); i >= 0 {
		all[i].count--
	}
	if i := slices.IndexFunc(all, isSame); i >= 0 {
		all[i].record = rec
		all[i].count++
	} else if len(all) < mostPaths {
		all = append(all, &tally{rec, 1})
	}
	return all
}

// usual returns the most frequent path, the longest among equals, or nil.
func usual(all []*tally) *record {
	var best *tally
	for _, t := range all {
		if best == nil || t.count > best.count || t.count == best.count && len(t.Sites) > len(best.Sites) {
			best = t
		}
	}
	if best == nil {
		return nil
	}
	return best.record
}

// isSteppedSince reports whether another message on the route of p has arrived after p was created.
func (r *Result) isSteppedSince(p *pending) bool {
	c := r.lastStep[routeOf(p.Header)]
	return c != nil && c.Time > p.first.Time
}

// isBacklogged reports whether the link of p is only slow: it still delivers messages that are older than p.
func (r *Result) isBacklogged(p *pending) bool {
	// Equal heartbeats pair with the newest of them, however long they have been queued. The indexes of an append show its age.
	to := r.nodes[p.To]
	isOlder := func(m *calltrace.Message) bool { return m.Index < p.Index || m.Commit < p.Commit }
	if step := r.lastStep[routeOf(p.Header)]; r.isSteppedSince(p) && isOlder(step.Message) && !to.hasWaited(*step, to.ElectionTick) {
		return true
	}

	last, ok := r.lastCrossing[Link{p.From, p.To}]
	return ok && last.created.Time <= p.first.Time && !to.hasWaited(last.stepped, to.ElectionTick)
}

// isOvertaken reports whether the link of p has delivered a later message.
func (r *Result) isOvertaken(p *pending) bool {
	// After the end of the recipient's file, its responses show that.
	if c := r.lastStep[route{p.To, p.From, model.MsgHeartbeatResp}]; c != nil && r.nodes[p.To].EndsEarly {
		return time.Duration(c.Time-p.first.Time) > patience
	}

	last, ok := r.lastCrossing[Link{p.From, p.To}]
	return ok && last.created.Time > p.first.Time
}

// isNeeded reports whether the recipient still lacks what a lost message had. A heartbeat never counts: programs merge them.
func (r *Result) isNeeded(p *pending) bool {
	to := r.nodes[p.To]
	if to == nil {
		return false
	}

	switch p.Type {
	case model.MsgApp:
		last := p.Index + index(p.Entries)
		known := r.progress[p.To]
		if !to.SharesProcess(p.last.Instance) && known.acknowledgedTerm == p.Term && known.acknowledged >= last {
			return false // its Step is beyond the end of the recipient's file
		}
		mayConflict := p.Entries > 0 && (last > known.acknowledged || p.Term > known.acknowledgedTerm) && !r.isSteppedSince(p)
		return p.Term >= known.appendTerm && (last > to.state.Last || mayConflict)
	case model.MsgSnap:
		return p.Term >= r.progress[p.To].appendTerm && p.snapshot > to.state.Commit
	case model.MsgAppResp:
		known := r.progress[p.From]
		if to.IsResumed() && !p.Reject && p.Index <= to.state.Commit && known.acknowledgedTerm == 0 && p.count == 1 {
			return false // its Step may precede the recipient's file
		}
		if p.Reject {
			return p.Term >= known.acknowledgedTerm && !r.isSteppedSince(p)
		}
		return p.Term > known.acknowledgedTerm || p.Term == known.acknowledgedTerm && p.Index > known.acknowledged
	case model.MsgVote, model.MsgVoteResp, model.MsgPreVote, model.MsgPreVoteResp:
		return !r.hasLeader() && !r.isSteppedSince(p)
	case model.MsgProp:
		// A client may have tried again at the leader.
		hasNothingFollowed := !r.isSteppedSince(p) && r.lastCommit.clock <= p.first.clock
		hasNoneArrived := r.lastStep[routeOf(p.Header)] == nil
		return hasNothingFollowed || hasNoneArrived && !r.isCommitted(p.Data)
	case model.MsgHeartbeatResp:
		// A leader probes a follower that is behind only after such a response.
		from := r.nodes[p.From]
		isBehind := from != nil && from.state.Last < to.state.Commit
		return isBehind && to.state.Role == model.Leader && p.Term == to.state.Term && !r.isOvertaken(p)
	case model.MsgReadIndex, model.MsgReadIndexResp:
		// Raft itself drops the open reads at a change of leader, so the program must retry those.
		hasLeaderChanged := p.last.State != nil && to.state.Term > p.last.State.Term
		return !r.isSteppedSince(p) && !(hasLeaderChanged && r.hasDelivered(p.Type))
	}
	return false
}

// hasDelivered reports whether any message of a type has arrived.
func (r *Result) hasDelivered(kind model.MessageType) bool {
	for route := range r.lastStep {
		if route.kind == kind {
			return true
		}
	}
	return false
}

func (r *Result) hasLeader() bool {
	for _, n := range r.nodes {
		if n.state.Role == model.Leader && r.isRunning(n) {
			return true
		}
	}
	return false
}

// isLost reports whether p should have arrived, apart from its age.
func (r *Result) isLost(p *pending) bool {
	from, to := r.nodes[p.From], r.nodes[p.To]
	if !r.isRunning(from) || !r.isRunning(to) {
		return false
	}

	// A transport drops the messages of a removed member.
	isMember := func(of *node, id nodeID) bool {
		members := of.Conf.Members()
		return len(members) == 0 || slices.Contains(members, id)
	}

	// A follower that is behind may not know its leader yet, so the members of a leader count.
	isToLeader := to.state.Role == model.Leader
	isUnknownLeader := isToLeader && from.state.Last < to.state.Commit && isMember(to, p.To)
	if !isMember(from, p.To) && !isUnknownLeader || isToLeader && !isMember(to, p.From) {
		return false
	}

	// It may have arrived with another header, which the contract's rules judge.
	changed := r.changed[routeOf(p.Header)]
	return changed == nil || changed.Time < p.first.Time
}
