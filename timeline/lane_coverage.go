package timeline

import (
	"math/bits"
	"slices"
	"sync"

	"github.com/raftdiag/raftdiag/model"
)

// A coverage states whether a lane would log a kind of event if it occurred. It distinguishes "never sent" from "not
// logged".
type coverage uint8

// The coverages, from weakest to strongest.
const (
	notLogged coverage = iota // absence proves nothing
	assumed                   // the program logs similar lines; a proof of absence states that assumption
	logged                    // the lane shows such lines, or raftlog wrote it
)

// A typeSet is a set of message types.
type typeSet uint32

func setOf(mt model.MessageType) typeSet { return 1 << (mt & 31) }

func (s typeSet) has(mt model.MessageType) bool { return s&setOf(mt) != 0 }

func (s typeSet) len() int { return bits.OnesCount32(uint32(s)) }

var (
	responseTypes = setOf(model.MsgAppResp) | setOf(model.MsgHeartbeatResp) |
		setOf(model.MsgVoteResp) | setOf(model.MsgPreVoteResp)
	replicationTypes = setOf(model.MsgApp) | setOf(model.MsgAppResp) | setOf(model.MsgHeartbeat) | setOf(model.MsgHeartbeatResp)
)

// responseTo maps the request types to their responses.
var responseTo = map[model.MessageType]model.MessageType{
	model.MsgApp: model.MsgAppResp, model.MsgHeartbeat: model.MsgHeartbeatResp,
	model.MsgVote: model.MsgVoteResp, model.MsgPreVote: model.MsgPreVoteResp,
}

// groupLogging summarizes, for one lane, which events the lanes of its timeline log.
type groupLogging struct {
	types     [2]typeSet // by direction
	handed    typeSet    // types with a hand-over line
	delivered typeSet    // types that other lanes received from this lane's node
	commits   bool       // some lane logs entries as they commit
	isMute    bool       // several nodes have logs, and none has ever led or received a message
}

// shareLogging gives each lane its groupLogging. The lanes must have been walked.
func (t *Timeline) shareLogging() {
	var all groupLogging
	for _, l := range t.Lanes {
		all.types[Out] |= l.messageTypes(Out)
		all.types[In] |= l.messageTypes(In)
		all.handed |= l.handed
		all.commits = all.commits || l.kinds[model.Committed]+l.kinds[model.EntryCommitted] > 0
	}

	all.isMute = len(t.Lanes) > 1 && len(t.tenures) == 0 && all.types[In] == 0
	for _, l := range t.Lanes {
		l.group = all
	}

	for _, l := range t.Lanes {
		for _, c := range l.receives.channels {
			if from := t.Lane(c.From); from != nil && from != l {
				from.group.delivered |= setOf(c.Type)
			}
		}
	}
}

// messageTypes returns the message types that the lane shows in a direction.
func (l *Lane) messageTypes(d Direction) (s typeSet) {
	for mt, n := range l.printed[d] {
		if n > 0 {
			s |= setOf(model.MessageType(mt))
		}
	}
	return s
}

// IsRaftlog reports whether the reference cluster, or package raftlog of 0.12, wrote the lane as JSON. It logs every message
// type, and no other known source logs Ready rows together with the log's first index.
func (l *Lane) IsRaftlog() bool {
	rows := l.byKind[model.LogRow]
	return l.kinds[model.Ready] > 0 && len(rows) > 0 && l.rec(int(rows[0])).has(model.HasFirst)
}

// messageCoverage returns whether the lane would show messages of a type in a direction.
func (l *Lane) messageCoverage(d Direction, mt model.MessageType, p Patience) coverage {
	switch isRaftlog, others := l.IsRaftlog(), l.group.types[d]; {
	case l.hidesPeer(d, mt), p.distrusts(d, mt):
		return notLogged
	case l.Prints(d, mt) > 0, l.whole != nil && l.whole.Prints(d, mt) > 0:
		return logged
	case isOfAppends(mt) && p.Generic.Has(stageOf(d, mt)):
		return assumed
	case l.omitsType(d, mt), l.hasInvalidLines():
		return notLogged
	case isRaftlog && l.messageTypes(d) != 0:
		return logged
	case isRaftlog:
		return assumed
	case l.messageTypes(Out)|l.messageTypes(In) == 0 && !l.BeginsWithBoot():
		return notLogged
	case p.InfersStages && (others.has(mt) || l.group.logsVotesLike(d, mt)):
		return assumed
	case !p.InfersTypes:
		return notLogged
	case others.has(mt), others.len() > 1 && others&typesLike(mt) != 0, others != 0 && l.kinds[model.Ready] > 0:
		return assumed
	}
	return notLogged
}

func isOfAppends(mt model.MessageType) bool { return mt == model.MsgApp || mt == model.MsgAppResp }

// distrusts reports whether the statement that logs a message of replication is known to miss some.
func (r *Reading) distrusts(d Direction, mt model.MessageType) bool {
	return replicationTypes.has(mt) && r.Untrusted.Has(stageOf(d, mt))
}

// stageOf returns the stage of an exchange that a message shows.
func stageOf(d Direction, mt model.MessageType) Gate {
	if responseTypes.has(mt) {
		return [...]Gate{Out: Answered, In: Heard}[d]
	}
	return [...]Gate{Out: Sent, In: Received}[d]
}

// hidesPeer reports whether the lane has messages of a type whose other end is not logged. They may belong to any link.
func (l *Lane) hidesPeer(d Direction, mt model.MessageType) bool {
	return slices.ContainsFunc(l.Channels(d), func(c Channel) bool { return c.Type == mt && (c.From == 0 || c.To == 0) })
}

// typesLike returns the responses for a response, and the requests for a request. An RPC's handler and its caller log those at
// different places.
func typesLike(mt model.MessageType) typeSet {
	if responseTypes.has(mt) {
		return responseTypes
	}
	return ^responseTypes
}

// logsVotesLike reports whether the program logs votes at the stage at which an append or its response would show, and also logs
// the requests of candidates and of leaders as they are sent.
func (g *groupLogging) logsVotesLike(d Direction, mt model.MessageType) bool {
	switch {
	case !g.types[Out].has(model.MsgVote) || g.types[Out]&replicationTypes&^responseTypes == 0:
		return false
	case mt == model.MsgApp:
		return g.types[d].has(model.MsgVote)
	}
	return mt == model.MsgAppResp && g.types[d].has(model.MsgVoteResp)
}

// hasInvalidLines reports whether more lines are unreadable than truncation explains. They may hide any type of message.
func (l *Lane) hasInvalidLines() bool { return int(l.kinds[model.Garbled]) > len(l.Incarnations)+1 }

// omitsType reports whether other lines show that the node sent or received messages of a type
// that its lane never logs.
func (l *Lane) omitsType(d Direction, mt model.MessageType) bool {
	if d == Out && l.group.delivered.has(mt) {
		return true
	}

	hasSent := l.group.delivered != 0 || l.messageTypes(In)&responseTypes != 0
	if d == Out && hasSent && l.kinds[model.Sent] == 0 {
		return true
	}
	if response, isRequest := responseTo[mt]; d == In && isRequest && l.Prints(Out, response) > 0 {
		return true
	}
	if !replicationTypes.has(mt) || d == Out && l.group.types[Out].has(mt) {
		return false
	}

	// A commit shows replication: a leader's that it sent requests and received responses, a follower's the reverse.
	asLeader, asFollower := l.Replicated()
	if (d == In) == responseTypes.has(mt) {
		return asLeader && (d == In || mt == model.MsgApp)
	}
	return asFollower
}

// Replicated reports whether the commit index rose after the lane's first message, while the
// node led and while it did not. Entries that commit before, as those of a bootstrap, need no peer.
func (l *Lane) Replicated() (asLeader, asFollower bool) {
	r := &l.replication
	r.once.Do(func() { r.asLeader, r.asFollower = l.findReplication() })
	return r.asLeader, r.asFollower
}

// A replication is the result of [Lane.Replicated]. It takes a pass over all tenures, and is needed for each of them.
type replication struct {
	once                 sync.Once
	asLeader, asFollower bool
}

func (l *Lane) findReplication() (asLeader, asFollower bool) {
	first := l.hi
	for _, k := range [...]model.Kind{model.Sent, model.Received} {
		if positions := l.byKind[k]; len(positions) > 0 {
			first = min(first, int(positions[0]))
		}
	}

	rises := func(lo, hi int) bool {
		for _, c := range stepsBetween(l.commits, max(lo, first), hi) {
			before, isKnown := l.CommitAt(int(c.At))
			if c.Value > before && (isKnown || l.startsEmpty(int(c.At)-1)) {
				return true
			}
		}
		return false
	}

	from := l.lo
	for _, ten := range l.tenures {
		asLeader, asFollower = asLeader || rises(ten.firstAppend(), ten.End), asFollower || rises(from, ten.Begin)
		from = ten.End - 1
	}
	return asLeader, asFollower || rises(from, l.hi)
}

// handOverCoverage returns whether the lane would show the hand-over of messages of a type
// to the transport.
func (l *Lane) handOverCoverage(mt model.MessageType, p Patience) coverage {
	switch isRaftlog := l.IsRaftlog(); {
	case l.handed.has(mt):
		return logged
	case l.group.delivered.has(mt):
		return notLogged
	case isRaftlog && l.handed != 0, l.emptyHandOvers > 0 && (l.handed != 0 || l.emptyHandOvers == l.kinds[model.HandedOver]):
		return logged
	case !isRaftlog && !p.InfersTypes:
	case l.group.handed&typesLike(mt) != 0, l.group.handed != 0 && l.kinds[model.Ready] > 0:
		return assumed
	case l.kinds[model.Ready] > 0 && l.kinds[model.HandedOver]+l.kinds[model.SendFailed] == 0 && l.group.isMute:
		return assumed // hand-overs are logged in the send loop, and that loop may be missing altogether
	}
	return notLogged
}

// HeldBack returns the messages of c in [lo, hi) that were created but never handed to the transport. It returns nil if any
// of them was handed over.
func (l *Lane) HeldBack(c Channel, lo, hi int, p Patience) (held []Proof) {
	for _, i := range positionsIn(l.Sends(c), lo, hi) {
		switch l.handOver(int(i), p) {
		case Yes:
			return nil
		case No:
			held = append(held, Proof{l, int(i)})
		}
	}
	return held
}
