package where

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A message in a Ready has been created, not sent. If it does not arrive, only a line between the two ends tells whether the
// sender dropped it (H1 for an append, H2 for a response) or it was lost on its way (H3).

// IsSendUnseen reports whether the message that a voter misses comes from a log that lists each Ready, and neither a hand-over
// to the transport nor an error of it. A log without Readys is taken at its word where it calls a message sent.
func (e *Entry) IsSendUnseen(p *timeline.Place) bool {
	sender := e.Stall.Tenure.Lane
	to := p.Node
	if p.Stop == timeline.Heard {
		sender, to = p.Lane, e.Stall.Tenure.Leader
	}
	if sender == nil || senderGates[p.Stop.String()] == "" || p.Marks[p.Stop].Answer != timeline.No {
		return false
	}

	lo, hi := sender.Bounds()
	return sender.Shows(model.Ready) > 0 && sender.Shows(model.HandedOver) == 0 && len(sender.Failures(to, lo, hi)) == 0
}

// HideSending records that no line shows the messages that e misses being handed to the transport.
func HideSending(e *model.Episode) {
	e.Followers = slices.Clone(e.Followers)
	for i := range e.Followers {
		f := &e.Followers[i]
		f.IsSendUnseen = senderGates[f.Gate] != "" && f.Status != "passed"
	}
}

// ShowSending records that the messages that e misses were handed to the transport, so that H3 can be confirmed.
func ShowSending(e *model.Episode) {
	e.Followers = slices.Clone(e.Followers)
	for i := range e.Followers {
		e.Followers[i].IsSendUnseen = false
	}
}

// senderGates are, by the gate at which a message is missed, the gate at which it is sent.
var senderGates = map[string]string{"received": "sent", "heard": "answered"}

// stopGateOf returns the gate at which the entry of e is known to stop, or the last one.
func stopGateOf(e *model.Episode) timeline.Gate {
	if e.Gate != nil {
		return parseGate(*e.Gate)
	}
	if e.MemberPoint != "" && len(e.Followers) > 0 {
		return parseGate(e.Followers[0].Gate)
	}
	return timeline.Applied
}

// parseGate returns the gate with a name. An unknown name gives a value beyond all gates.
func parseGate(name string) timeline.Gate { return timeline.Gate(slices.Index(answer.Gates, name)) }

// splitBySend returns the followers that show gate g to be passed. If the step rests on messages that are only seen to be
// created, it returns the followers of those in their place.
func (p *Path) splitBySend(g timeline.Gate) (seen, unseen followers) {
	for _, f := range p.followers.thatPassed(g) {
		if f.IsSendUnseen && senderGates[f.Gate] == g.String() {
			unseen = append(unseen, f)
		} else {
			seen = append(seen, f)
		}
	}

	areMissed := len(unseen.at(stopGateOf(p.episode))) > 0
	if areMissed || seen == nil {
		return nil, unseen
	}
	return seen, nil
}

// describeCreated counts messages that are not seen to be sent. recipients may be missing.
func (p *Path) describeCreated(sender say.Value, n count, messageType, recipients say.Value) fact {
	lack := say.Words("not logged")
	if hidesTransport(p.group) {
		lack = say.Words("not traced")
	}

	if n.total == 0 { // a snapshot, or its response
		return newReason("{} created a message[[ for {}]]; sending is {}", sender, recipients, lack)
	}
	return newReason("{} created {}[[ for {}]]; sending is {}", sender, n.of(messageType), recipients, lack).counting(n.total)
}

// hidesTransport reports whether g is from a trace that shows a message only in a Ready and where a peer steps it.
func hidesTransport(g *model.Group) bool {
	return g.Replay != nil && slices.Contains([]model.System{model.EtcdRaft, model.RaftRs}, model.System(g.Replay.Contract))
}
