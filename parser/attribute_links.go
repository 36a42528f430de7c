package parser

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// openLinks finds the author of a send error in a merged stream. The line names only the peer, so the author is the node
// whose messages to that peer have not arrived.
type openLinks []openLink

// An openLink is a direction between two nodes whose latest messages have no receipt yet.
type openLink struct {
	from, to raftdiag.NodeID
	messages int
	line     int64 // of the latest one
}

// failingMessages is how many consecutive messages without a receipt distinguish a failing link from messages in flight.
const failingMessages = 3

// attribute tracks the message of e, or sets its node if it is a send error. line is its position in the stream.
func (links *openLinks) attribute(e *raftdiag.Event, line int64) {
	isOfMessage := func(o openLink) bool { return o.from == e.From && o.to == e.To }
	switch {
	case e.Kind == raftdiag.Received:
		*links = slices.DeleteFunc(*links, isOfMessage)
	case e.Kind == raftdiag.Sent && hasNetworkSender(e):
		sent := openLink{e.From, e.To, 1, line}
		if i := slices.IndexFunc(*links, isOfMessage); i >= 0 {
			sent.messages += (*links)[i].messages
		}
		*links = append(slices.DeleteFunc(*links, func(o openLink) bool { return isOfMessage(o) || line-o.line > blockLife }), sent)
	case e.Kind == raftdiag.SendFailed && e.Node == 0:
		e.Node = links.findSender(cmp.Or(e.Peer, e.To))
	}
}

// findSender returns the latest node whose message to peer is outstanding, if it is the only one or its link keeps failing.
func (links openLinks) findSender(peer raftdiag.NodeID) raftdiag.NodeID {
	var latest openLink
	senders := 0
	for _, o := range links {
		if o.to == peer {
			latest, senders = o, senders+1
		}
	}

	if senders > 1 && latest.messages < failingMessages {
		return 0
	}
	return latest.from
}
