// Package exchange follows a request and its reply between two nodes. Appends, snapshots and votes take the same path:
//
//	request: created ► sent ► received ► stepped ► reply: created ► sent ► received ► stepped ► accepts ► is counted
//
// Lines are related by their terms, their indexes and their order within one log. No two clocks are compared.
package exchange

import "github.com/raftdiag/raftdiag/model"

// A Step is a point on the path of an exchange.
type Step uint8

// The steps, in order.
const (
	RequestCreated Step = iota
	RequestSent
	RequestReceived
	RequestStepped
	ReplyCreated
	ReplySent
	ReplyReceived
	ReplyStepped
	Accepted
	Counted
	Done // every step is passed
)

// A statement is the line that shows a step.
type statement struct {
	kind       model.Kind
	isOnPeer   bool // the node that gets the request logs it
	isOptional bool // a program that never logs it is not expected to
}

var statements = [Done]statement{
	RequestCreated:  {kind: model.Created, isOptional: true},
	RequestSent:     {kind: model.Sent},
	RequestReceived: {kind: model.Received, isOnPeer: true},
	RequestStepped:  {kind: model.Stepped, isOnPeer: true, isOptional: true},
	ReplyCreated:    {kind: model.Created, isOnPeer: true, isOptional: true},
	ReplySent:       {kind: model.Sent, isOnPeer: true},
	ReplyReceived:   {kind: model.Received},
	ReplyStepped:    {kind: model.Stepped, isOptional: true},
	Accepted:        {kind: model.Received},
	Counted:         {kind: model.ProgressRow},
}

// IsOnPeer reports whether the step happens on the node that gets the request.
func (s Step) IsOnPeer() bool { return s < Done && statements[s].isOnPeer }

// IsOfReply reports whether the step moves the reply.
func (s Step) IsOfReply() bool { return s >= ReplyCreated }

// Verb returns what happens to the message at that step.
func (s Step) Verb() string {
	return [...]string{"created", "sent", "received", "stepped", "created", "sent", "received", "stepped", "accepted", "counted"}[s]
}
