package logcheck

import (
	"math/bits"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// A step is one of the four lines that a request and its reply leave in the logs of two nodes.
type step uint8

const (
	requestSent step = iota
	requestReceived
	replySent
	replyReceived
	numSteps
)

func stepOf(e *model.Event) step {
	s := requestSent
	if e.Type.IsResponse() {
		s = replySent
	}
	if e.Kind == model.Received {
		s++
	}
	return s
}

func (s step) isSend() bool    { return s == requestSent || s == replySent }
func (s step) isRequest() bool { return s == requestSent || s == requestReceived }

// isOfCaller reports whether the leader or the candidate logs the step.
func (s step) isOfCaller() bool { return s == requestSent || s == replyReceived }

// counterpart returns the other step that the same node logs.
func (s step) counterpart() step { return replyReceived - s }

// otherEnd returns the step of the same message on the other node.
func (s step) otherEnd() step { return s ^ 1 }

func (s step) statement() *stage.Stage {
	if s.isSend() {
		return stage.Sending
	}
	return stage.Received
}

// appendType returns AppendEntries, or its reply.
func (s step) appendType() *stage.Type {
	if s.isRequest() {
		return typeOf(model.MsgApp)
	}
	return typeOf(model.MsgAppResp)
}

// describe returns `"sending message" for AppendEntries`.
func (s step) describe() string { return describe(s.statement(), s.appendType()) }

// describe names a statement in a sentence. t may be nil.
func describe(s *stage.Stage, t *stage.Type) string {
	if t == nil {
		return `"` + s.Text + `"`
	}
	return `"` + s.Text + `" for ` + t.Name
}

// typeOf returns the documented type of a message for which IsNetwork is true.
func typeOf(m model.MessageType) *stage.Type {
	for _, t := range stage.Types {
		if t.Message == m {
			return t
		}
	}
	return nil
}

func isVote(m model.MessageType) bool {
	return m == model.MsgVote || m == model.MsgVoteResp || m == model.MsgPreVote || m == model.MsgPreVoteResp
}

// An exchange has the lines about the requests from one node to another, and about their replies.
type exchange struct {
	caller, callee model.NodeID
	steps          [numSteps]tally
	isPaired       [numSteps]bool // the lines of some type of message come in pairs
}

// writer returns the node that logs a step.
func (x *exchange) writer(s step) model.NodeID {
	if s.isOfCaller() {
		return x.caller
	}
	return x.callee
}

// logged returns a bit for each step that has lines.
func (x *exchange) logged() (set uint) {
	for s, t := range x.steps {
		if t.lines > 0 {
			set |= 1 << s
		}
	}
	return set
}

func (x *exchange) countSteps() int { return bits.OnesCount(x.logged()) }

// firstStep returns the earliest step that has lines.
func (x *exchange) firstStep() step { return step(bits.TrailingZeros(x.logged())) }

func (x *exchange) total() (sum tally) {
	for _, t := range x.steps {
		sum.join(t)
	}
	return sum
}

// isConcurrent reports whether two exchanges may be the same messages. Terms repeat in a log of several runs, one after the other.
func (x *exchange) isConcurrent(y *exchange) bool {
	a, b := x.total(), y.total()
	if a.first == model.NoStamp || b.first == model.NoStamp {
		// The same messages have as many lines at each step, and an exchange has at most three of its four steps here.
		return a.lines <= 4*b.lines && b.lines <= 4*a.lines
	}

	overlap := min(a.last, b.last) - max(a.first, b.first)
	union := max(a.last, b.last) - min(a.first, b.first)
	return 2*overlap >= union
}
