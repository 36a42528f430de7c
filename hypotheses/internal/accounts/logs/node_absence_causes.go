package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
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
	return explanation{causes: mergeCauses(x.in, found)}
}

func (in *input) absenceCause(a *absence) cause {
	n, leader, f := a.Node, a.Tenure.Leader, in.timeline.Lane(a.Node)
	blame := func(name string, proof []model.Quote, template say.Phrase, values ...say.Value) cause {
		return in.blameAbsence(a, name, say.Format(template, values...), proof)
	}

	switch sendError := in.cite(a.failure, "transport error"); {
	case a.kind == notLogged && f != nil && !a.failure.OK():
		return blame(causes.Unreachable, in.cite(a.proof.Interruption().Proof, ""), "node {} does not respond, and no line shows why",
			say.ID(in, n))
	case a.kind == notLogged:
		return blame(causes.Unreachable, sendError, "node {} does not respond, and no log from it shows whether it is running", say.ID(in, n))
	case a.kind == processPaused:
		return blame(causes.ProcessPaused, nil, "node {} logs nothing during that time, then responds to the leader's requests", say.ID(in, n))
	case a.kind == responsesUnsent, a.kind == loopStopped:
		return in.unsentResponseCause(a, f)

	case a.kind == responsesLost:
		lo, hi := f.Bounds()
		if c, ok := in.repeatedErrorCause(f, leader, lo, hi); ok && a.covers(len(f.Failures(leader, lo, hi))) {
			return in.blameAbsence(a, c.name, c.summary, c.evidence)
		}
		return blame(causes.OneWayPartition, nil,
			"node {} responds, but its responses do not reach leader {}", say.ID(in, n), say.ID(in, leader))

	case a.hasFailingSends():
		name := errclass.Of(a.failure.Event().Text).InTransport
		if name == "" || a.covers(a.exchange.Unheard) {
			name = causes.Unreachable
		}
		return in.blameAbsence(a, name, describeSendError(in, a.failure, n), sendError)
	case a.covers(a.exchange.Lost):
		return blame(causes.Partition, nil, "the requests from leader {} do not reach node {}", say.ID(in, leader), say.ID(in, n))
	}
	return blame(causes.Partition, nil,
		"node {} keeps running, but its messages to and from leader {} are delayed until afterwards", say.ID(in, n), say.ID(in, leader))
}

// unsentResponseCause explains a member that gets the leader's requests, and sends no response. f is its log.
func (in *input) unsentResponseCause(a *absence, f *timeline.Lane) cause {
	n, unanswered := a.Node, a.exchange.Unanswered
	if a.hang.OK() {
		return in.blameAbsence(a, causes.LoopStalled,
			say.Format("the Raft loop of node {} stopped logging while its process kept running", say.ID(in, n)),
			in.quote(a.hang, "the last line from its Raft loop"))
	}
	if !a.covers(unanswered) {
		return in.blameAbsence(a, causes.AnswerNotSent,
			say.Format("node {} creates responses but never hands them to the transport", say.ID(in, n)),
			in.quote(in.findHeldResponse(a, f), heldCaption))
	}

	end := f.End().I
	if ready, ok := f.Unlisted(end-min(f.Len()-1, unanswered*in.patience.Rounds), end, in.patience); ok {
		c := in.unlistedCause(causes.AnswerNotSent, ready)
		return in.blameAbsence(a, c.name, c.summary, c.evidence)
	}
	return in.blameAbsence(a, causes.StepError,
		say.Format("node {} receives the leader's requests but does not respond to them", say.ID(in, n)), nil)
}

// blameAbsence returns a cause whose proof stands between the first and the last line of an absence.
func (in *input) blameAbsence(a *absence, name, summary string, proof []model.Quote) cause {
	first := in.quote(a.First, "no response follows this request")
	lines := slices.Concat(first, proof, in.quote(a.Back, "node {} responds again", say.ID(in, a.Node)))
	return cause{name, []model.NodeID{a.Node}, summary, check.AddQuotes(nil, lines...)}
}
