package timeline

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A dialogue is the requests of one channel and their responses, as one log shows them in one term.
//
// A response without an index is tied to its request by counting. These two logs have the same lines in the same order:
//
//	received entry 5, received entry 6,   sent reply, sent reply    the first reply acknowledges entry 5
//	received entry 5, received heartbeat, sent reply, sent reply    the first reply may be the heartbeat's
//
// So counting decides only if both readings give about the same time.
type dialogue struct {
	lane                *Lane
	requests, responses []int32
}

// newDialogue returns the dialogue of a channel of requests in the lane of either end. A nil lane gives an empty one.
func newDialogue(l *Lane, c Channel, term model.Term) dialogue {
	if l == nil {
		return dialogue{}
	}

	there, back := Out, In
	if l.Node != c.From {
		there, back = In, Out
	}

	d := dialogue{lane: l, requests: l.MessagesAround(there, c, term)}
	if len(d.requests) > 0 {
		reverse := Channel{c.To, c.From, responseTypeOf[c.Type]}
		d.responses = positionsIn(l.messagesOf(back, reverse), int(d.requests[0]), l.findTermEnd(back, reverse, term))
	}
	if len(d.responses) > 0 && !d.statesIndexes(d.requests[0]) {
		d.requests, d.responses = l.withRepeats(d.requests), l.withRepeats(d.responses)
	}
	return d
}

// findTermEnd returns the position at which the responses to the requests of a term end. The first of a later term is among them, since
// a rejection has its sender's own term.
func (l *Lane) findTermEnd(d Direction, c Channel, term model.Term) int {
	positions := l.messagesOf(d, c)
	if _, end := l.findTermSpan(d, c, term); end+1 < len(positions) {
		return int(positions[end+1])
	}
	return l.hi
}

// withRepeats lists a position again for each equal line with the same timestamp, of which the lane keeps only a count.
func (l *Lane) withRepeats(positions []int32) []int32 {
	if !slices.ContainsFunc(positions, func(i int32) bool { return l.rec(int(i)).repeatCount() > 0 }) {
		return positions
	}

	all := make([]int32, 0, len(positions)+len(positions)/8)
	for _, i := range positions {
		for range 1 + l.rec(int(i)).repeatCount() {
			all = append(all, i)
		}
	}
	return all
}

// statesIndex reports whether a response has an index of its own. An inferred one comes from counting too.
func (r *record) statesIndex() bool {
	return r.has(model.HasIndex) && !r.has(model.InferredIndex)
}

// statesIndexes reports whether the accepts that follow a position have an index.
func (d *dialogue) statesIndexes(at int32) bool {
	for _, i := range d.responsesAfter(at) {
		if r := d.lane.rec(int(i)); !r.isReject() {
			return r.statesIndex()
		}
	}
	return false
}

// responseTypeOf has the type that responds to each type of request.
var responseTypeOf = map[model.MessageType]model.MessageType{
	model.MsgApp:       model.MsgAppResp,
	model.MsgSnap:      model.MsgAppResp,
	model.MsgHeartbeat: model.MsgHeartbeatResp,
	model.MsgVote:      model.MsgVoteResp,
	model.MsgPreVote:   model.MsgPreVoteResp,
	model.MsgReadIndex: model.MsgReadIndexResp,
}

// inOrder returns the position of the response to request k if all requests get one, and in their order. It may be absent.
func (d *dialogue) inOrder(k int) int32 {
	if k >= len(d.responses) || d.responses[k] < d.requests[k] {
		return absent
	}
	return d.responses[k]
}

// drained returns the position of the first response from that to request k on which leaves no request unanswered, or absent.
func (d *dialogue) drained(k int) int32 {
	for n := k; n < len(d.requests) && n < k+pendingWindow && d.inOrder(n) != absent; n++ {
		if n+1 == len(d.requests) || d.responses[n] < d.requests[n+1] {
			return d.responses[n]
		}
	}
	return absent
}

// counted returns the position of the response to request k if counting decides it, or absent.
func (d *dialogue) counted(k int) int32 {
	if first := d.inOrder(k); d.isNear(k, first, d.drained(k)) {
		return first
	}
	return absent
}

// isNear reports whether two responses, which may be absent, give about the same time for request k. An error of an eighth cannot
// make one step look like the largest in place of another.
func (d *dialogue) isNear(k int, a, b int32) bool {
	if a == absent || b == absent {
		return false
	}
	hasTimes := d.lane.rec(int(a)).time != 0
	return a == b || hasTimes && d.lane.between(a, b).Abs() <= d.lane.between(d.requests[k], max(a, b))/8
}

// responsesAfter returns the responses that follow a position, as far as a search for one of them should go.
func (d *dialogue) responsesAfter(at int32) []int32 {
	k, _ := slices.BinarySearch(d.responses, at)
	return d.responses[k:min(k+longestSearch, len(d.responses))]
}

// longestSearch is how many messages of a link are searched for that of one entry. It covers several minutes of heartbeats, and keeps
// the time for all entries of a long stall linear.
const longestSearch = 4096

// between returns the difference of the timestamps of two rows.
func (l *Lane) between(from, to int32) time.Duration {
	return time.Duration(l.rec(int(to)).time - l.rec(int(from)).time)
}

// departure returns the position at which the message at a position went to the transport, or absent if it never did. A lane that does
// not log that has the message's own position; see [Lane.logsDepartures].
func (l *Lane) departure(at int32) int32 {
	r := l.rec(int(at))
	if !l.handed.has(r.mtype) {
		return at
	}

	handOvers := l.positionsOf(model.HandedOver, int(at), l.hi)
	for _, i := range handOvers[:min(len(handOvers), pendingWindow)] {
		if l.isAbout(l.rec(int(i)), r) {
			return i
		}
	}
	return absent
}

// isAbout reports whether a line of the transport may be about a message that the lane sends.
func (l *Lane) isAbout(line, message *record) bool {
	if line.isWide() || !l.isPerMessage(line) || l.peerOf(line) != l.store.nodes.list[message.to] {
		return false
	}

	hasOtherType := line.has(model.HasType) && line.mtype != message.mtype
	hasOtherIndex := line.has(model.HasIndex) && message.has(model.HasIndex) && line.index() != message.index()
	return !hasOtherType && !hasOtherIndex
}

// logsDepartures reports whether the lane shows when messages of a type leave. A Ready loop creates a response before it writes the
// entries, so the time after that line is the disk's as much as the network's.
func (l *Lane) logsDepartures(mt model.MessageType) bool {
	isOfReady := l.kinds[model.Ready]+l.kinds[model.Outgoing] > 0 || slices.Contains([]string{"calltrace", "etcdtrace"}, l.Tracer())
	return l.handed.has(mt) || !isOfReady
}

// measureRows returns the time from one row to a later one, or nil if either is absent or has no timestamp.
func (l *Lane) measureRows(from, to int32) *time.Duration {
	if from == absent || to == absent || l.rec(int(from)).time == 0 || l.between(from, to) < 0 {
		return nil
	}
	return new(l.between(from, to))
}
