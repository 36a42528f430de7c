package traced

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// describeEnding returns the work that was open when the test failed, or nil if the trace cannot tell. A test may fail at any moment,
// so open work breaks no rule.
func (r *run) describeEnding() *model.Ending {
	if r.isIncomplete || r.judge == nil || !r.covers(stage.Sends) {
		return nil
	}

	last := r.log.All.Last()
	end := &model.Ending{Time: generic.Deref(phrase.Stamp(last.Proof.Time())), Pending: []model.Obligation{}}
	if applied := r.findLastProgress(); applied != nil {
		end.LastWrite = phrase.Stamp(applied.Proof.Time())
	}

	add := func(kind model.ObligationKind, due *recent.Line, missing model.Kind, template string, values say.Values) {
		age, node := r.log.End-due.At, r.NodeName(due.Node)
		values["age"] = say.Elapsed(due.Proof, last.Proof, age)
		end.Pending = append(end.Pending, model.Obligation{Kind: kind, Nodes: []string{node}, Age: age.Seconds(),
			Summary: say.Wording{Template: template, Nodes: []string{node}, Values: values}.Sentence(),
			Proof:   []model.Quote{r.quote(due.Proof, "")}, Basis: r.log.ProveAbsence(due.Node, timeline.LineOf(missing), 1, due, nil).Basis()})
	}

	// A node that the test has stopped or cut off owes nothing.
	for _, l := range r.last.Lanes {
		if r.isFaulted(l) {
			continue
		}

		own := r.log.Run(l.Node)
		if request := findUnanswered(own); request != nil {
			add(model.PendingResponse, request, model.Sent, "{Node} received {request} from {sender} and sent no response for {age}",
				say.Values{"request": say.Message(msgname.Names{IsHandWritten: true}, request.Type), "sender": say.Node(r, request.Peer)})
		}
		if commit, index := r.findUnapplied(own); commit != nil {
			add(model.PendingApply, commit, model.Applied, "{Node} committed entry {index} and did not apply it for {age}",
				say.Values{"index": say.Index(commit.Proof, index)})
		}
	}

	if tenure := r.log.LastTenure(); tenure != nil && r.covers(stage.Commits) && !r.isFaulted(tenure.Lines[0].Proof.Lane) {
		if index, copies := r.findStuckEntry(tenure); len(copies) > 0 && len(copies)+1 >= r.log.Majority() {
			due := copies[max(0, r.log.Majority()-2)]
			add(model.PendingCommit, due, model.Committed, "{Node} did not commit entry {index} for {age}, although a majority had it",
				say.Values{"index": say.Index(due.Proof, index)})
		}
	}

	if proposal, applied := r.findAwaited(); proposal != nil && applied == nil && r.identifiesCommands() {
		add(model.PendingApply, proposal, model.Applied, "{Node} accepted the last command as entry {index}, and no node applied it for {age}",
			say.Values{"index": say.Index(proposal.Proof, proposal.Index)})
	}

	slices.SortStableFunc(end.Pending, func(a, b model.Obligation) int { return cmp.Compare(b.Age, a.Age) })
	return end
}

// findUnanswered returns the first request since a node's last response, or nil. A handler that returns an error owes none.
func findUnanswered(own recent.Lines) *recent.Line {
	if last := own.Where(func(l *recent.Line) bool {
		return l.Kind == model.StepFailed || l.Kind == model.Sent && l.Type.IsResponse()
	}).Last(); last != nil {
		own = own.After(last)
	}
	return own.Received(model.MsgApp, model.MsgVote, model.MsgSnap).First()
}

// findUnapplied returns the first commit of a client's command that a node has not applied, and that entry. A leader's own empty entry
// need not reach the state machine, and a restarted node may commit its snapshot.
func (r *run) findUnapplied(own recent.Lines) (commit *recent.Line, index int64) {
	applied := max(own.Of(model.Applied).Highest(recent.IndexOf), own.Received(model.MsgSnap).Highest(recent.IndexOf))
	mayHaveRestored := applied == recent.Unknown && len(own) > 0 && (own[0].Kind != model.Booted || own[0].Index > 0)
	write := r.log.All.Of(model.Proposed).Find(func(l *recent.Line) bool { return l.Index > applied })
	if write == nil || mayHaveRestored || !r.covers(stage.Applies|stage.Commits) {
		return nil, 0
	}
	return own.Of(model.Committed).Find(func(l *recent.Line) bool { return l.Commit >= write.Index }), write.Index
}
