package parser

import (
	"cmp"

	"github.com/raftdiag/raftdiag/model"
)

// openLinks finds the author of a send error in a merged stream. The line names only the peer, so the author is the node
// whose messages to that peer have not arrived.
type openLinks []openLink

// An openLink is a direction between two nodes whose latest messages have no receipt yet.
type openLink struct {
	from, to model.NodeID
	messages int
	line     int64 // of the latest one
}

// failingMessages is how many consecutive messages without a receipt distinguish a failing link from messages in flight.
const failingMessages = 3

// attribute tracks the message of e, or sets its node if it is a send error. line is its position in the stream.
func (links *openLinks) attribute(e *model.Event, line int64) {
	switch {
	case e.Kind == model.Received:
		links.remove(e, 0)
	case e.Kind == model.Sent && hasNetworkSender(e):
		earlier := links.remove(e, line-blockLife)
		*links = append(*links, openLink{e.From, e.To, earlier + 1, line})
	case e.Kind == model.SendFailed && e.Node == 0:
		e.Node = links.findSender(cmp.Or(e.Peer, e.To))
	}
}

// remove drops the link of a message, and those that were last used before a line. It returns the messages of that link.
func (links *openLinks) remove(e *model.Event, before int64) (messages int) {
	kept := (*links)[:0]
	for _, o := range *links {
		if o.from == e.From && o.to == e.To {
			messages = o.messages
		} else if o.line >= before {
			kept = append(kept, o)
		}
	}
	*links = kept
	return messages
}

// findSender returns the latest node whose message to peer is outstanding, if it is the only one or its link keeps failing.
func (links openLinks) findSender(peer model.NodeID) model.NodeID {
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
