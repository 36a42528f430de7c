package exchange

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// listOpenSteps sets Open and Absence. A step without lines is passed if a later one has some.
func (e *End) listOpenSteps(r run.Run, own, peer side) {
	passed, lines := e.Passed()
	next, due := passed+1, e.Since
	if len(lines) == 0 {
		next = RequestCreated
	} else {
		due = lines[0]
	}

	// A library counts no reply that it has not been given. Only a match index shows otherwise.
	isAtAccept := passed == Accepted || passed == Counted && e.Entry == 0
	if isAtAccept && len(e.Lines[ReplyStepped]) == 0 && r.Logs(model.Stepped) {
		next, due = ReplyStepped, e.Lines[ReplyReceived][0]
	}

	for step := next; step < Done; step++ {
		s := statements[step]
		if s.isOptional && !r.Logs(s.kind) {
			continue
		}

		e.Open = append(e.Open, step)
		if step >= Accepted {
			return
		}

		log := own
		if s.isOnPeer {
			log = peer
		}
		e.Absence = r.ProveAbsence(e.expect(step, log, due, len(lines)), r.Patience)
		if e.Absence.OK() || step == ReplyReceived {
			return
		}
	}
}

// expect returns the missing line of a step, of which count were due.
func (e *End) expect(step Step, log side, due timeline.Proof, count int) timeline.Expectation {
	message := e.Type(step)
	line := timeline.LineOf(statements[step].kind)
	switch statements[step].kind {
	case model.Sent:
		line = timeline.SendLine(message)
	case model.Received:
		line = timeline.ReceiptLine(message)
	}
	return timeline.Expectation{Line: line, Count: count, Due: due, Log: log.lane, From: log.from, To: log.to}
}

// Type returns the type of the message that a step moves.
func (e *End) Type(step Step) model.MessageType {
	request := e.Types[0]
	for _, lines := range e.Lines[:RequestReceived] {
		if len(lines) > 0 {
			request = lines[len(lines)-1].Event().Type
		}
	}

	if step.IsOfReply() {
		return ReplyTo(request)
	}
	return request
}

// listErrors sets Errors.
func (e *End) listErrors(own, peer side) {
	for _, step := range e.Open {
		switch step {
		case RequestReceived:
			e.Errors = slices.Concat(e.Errors, own.listFailedSends())
		case ReplyReceived:
			e.Errors = slices.Concat(e.Errors, peer.listFailedSends())
		case RequestStepped:
			e.Errors = slices.Concat(e.Errors, peer.list(model.StepFailed, e.Types))
		case ReplyStepped:
			e.Errors = slices.Concat(e.Errors, own.list(model.StepFailed, e.replyTypes()))
		}
	}
}

func (s side) listFailedSends() []timeline.Proof {
	if s.lane == nil {
		return nil
	}
	return s.lane.Failures(s.peer, s.from, s.to)
}
