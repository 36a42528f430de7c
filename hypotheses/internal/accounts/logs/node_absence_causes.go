package logs

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// explainAbsences explains why members do not respond to the leader.
func explainAbsences(x symptom) explanation {
	var found []cause
	for _, a := range x.absences {
		if a.kind == processStopped {
			found = append(found, x.in.observeStops(a)...)
		} else {
			found = append(found, x.in.absenceCause(&a))
		}
	}
	return explanation{causes: mergeCauses(found)}
}

func (in *input) absenceCause(a *absence) cause {
	n, leader, f := a.Node, a.Tenure.Leader, in.timeline.Lane(a.Node)
	blame := func(name string, proof []model.Quote, summary string, args ...any) cause {
		return in.blameAbsence(a, name, fmt.Sprintf(summary, args...), proof)
	}

	switch sendError := in.cite(a.failure, "transport error"); {
	case a.kind == notLogged && f != nil && !a.failure.OK():
		return blame(causes.Unreachable, in.cite(a.proof.Interruption().Proof, ""), "node %s does not respond, and no line shows why", n)
	case a.kind == notLogged:
		return blame(causes.Unreachable, sendError, "node %s does not respond, and no log from it shows whether it is running", n)
	case a.kind == processPaused:
		return blame(causes.ProcessPaused, nil, "node %s logs nothing during that time, then responds to the leader's requests", n)
	case a.kind == responsesUnsent, a.kind == loopStopped:
		return in.unsentResponseCause(a, f)

	case a.kind == responsesLost:
		lo, hi := f.Bounds()
		if c, ok := in.repeatedErrorCause(f, leader, lo, hi); ok && a.covers(len(f.Failures(leader, lo, hi))) {
			return in.blameAbsence(a, c.name, c.summary, c.evidence)
		}
		return blame(causes.OneWayPartition, nil,
			"node %s responds, but %d of its responses do not reach leader %s", n, a.exchange.Unheard, leader)

	case a.hasFailingSends():
		text := a.failure.Event().Text
		if name := errclass.Of(text).InTransport; name != "" && !a.covers(a.exchange.Unheard) {
			return blame(name, sendError, "the transport from node %s to node %s reports: %s", leader, n, text)
		}
		return in.blameAbsence(a, causes.Unreachable, in.sendErrorCause(a.failure, n).summary, sendError)
	case a.covers(a.exchange.Lost):
		return blame(causes.Partition, nil, "%d requests from leader %s do not reach node %s", a.exchange.Lost, leader, n)
	}
	return blame(causes.Partition, nil,
		"node %s keeps running, but its messages to and from leader %s are delayed until afterwards", n, leader)
}

// unsentResponseCause explains a member that gets the leader's requests, and sends no response. f is its log.
func (in *input) unsentResponseCause(a *absence, f *timeline.Lane) cause {
	n, unanswered := a.Node, a.exchange.Unanswered
	if a.hang.OK() {
		return in.blameAbsence(a, causes.LoopStalled, fmt.Sprintf("the Raft loop of node %s stopped logging while its process kept running", n),
			in.quote(a.hang, "the last line from its Raft loop"))
	}
	if !a.covers(unanswered) {
		return in.blameAbsence(a, causes.AnswerNotSent, fmt.Sprintf("node %s creates responses but never hands them to the transport", n),
			in.quote(in.findHeldResponse(a, f), heldCaption))
	}

	end := f.End().I
	if ready, ok := f.Unlisted(end-min(f.Len()-1, unanswered*in.patience.Rounds), end, in.patience); ok {
		return in.blameAbsence(a, causes.AnswerNotSent, fmt.Sprintf("each Ready of node %s has persisted messages, and none is sent", n),
			in.quoteUnlisted(ready))
	}
	return in.blameAbsence(a, causes.StepError,
		fmt.Sprintf("node %s receives the leader's requests but does not respond to %d of them", n, unanswered), nil)
}

// blameAbsence returns a cause whose proof stands between the first and the last line of an absence.
func (in *input) blameAbsence(a *absence, name, summary string, proof []model.Quote) cause {
	first := in.quote(a.First, "no response follows this request")
	lines := slices.Concat(first, proof, in.quote(a.Back, "node %s responds again", a.Node))
	return cause{name, []model.NodeID{a.Node}, summary, check.AddQuotes(nil, lines...)}
}
