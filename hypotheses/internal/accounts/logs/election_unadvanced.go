package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findUnadvancedVoters looks for a new cluster in which each Ready loop stops after its first Ready. The program has applied the entries
// of the bootstrap, and the library learns that only from Advance:
//
//	committed node=2 commit=3
//	applied node=2 index=3
//	2 cannot campaign at term 1 since there are still pending configuration changes to apply
func (in *input) findUnadvancedVoters() []*span {
	if len(in.timeline.Lanes) == 0 || len(in.votersWithoutLog()) > 0 || len(in.timeline.Leaders()) > 0 {
		return nil
	}

	var stopped []handOver
	for _, l := range in.timeline.Lanes {
		applied, ok := in.findAppliedBootstrap(l)
		refusal, isBarred := in.findRefusalToCampaign(l, applied)
		if !ok || !isBarred {
			return nil
		}

		h := in.blameLoop(applied, timeline.Proof{})
		h.cause.evidence = append(h.cause.evidence, refusal)
		stopped = append(stopped, h)
	}

	first := stopped[0].passed
	r := in.newSpan(check.Down, first, termAt(first), say.Format("none of {} nodes can campaign", say.Count(len(stopped))))
	r.handOvers = stopped
	return one(in.confirm(r, catalogue.NoLeader))
}

// findAppliedBootstrap returns the statement by which a node has applied all that it has committed, if it has no message since its start.
func (in *input) findAppliedBootstrap(l *timeline.Lane) (timeline.Proof, bool) {
	_, hi := l.Bounds()
	boot, hasBoot := l.Last(model.Booted, hi)
	applied, _ := l.Last(model.Applied, hi)
	if !hasBoot || !in.isStatement(applied) || applied.I < boot.I {
		return timeline.Proof{}, false
	}

	commit, _ := l.CommitAt(hi)
	follows := func(k model.Kind) bool { return l.Count(k, boot.I, hi) > 0 }
	isIdle := !slices.ContainsFunc([]model.Kind{model.Created, model.Sent, model.Received, model.Stopped, model.Panicked}, follows)
	return applied, isIdle && commit > 0 && applied.Event().Index >= commit
}

// findRefusalToCampaign returns the last line in which the library of a node still waits for entries to be applied. It must have said so
// repeatedly, and long after the line applied, since the first timeout may come before Advance. A node that is no voter has no term there.
func (in *input) findRefusalToCampaign(l *timeline.Lane, applied timeline.Proof) (last model.Quote, ok bool) {
	if !applied.OK() {
		return last, false
	}

	times, until := 0, model.NoStamp
	for _, speaker := range in.options.Speakers {
		for _, seen := range speaker.Seen {
			isRefusal := seen.Symptom != nil && seen.Symptom.Sign == model.CampaignBarred && seen.Term > 0
			if isRefusal && (speaker.Node == l.Node || seen.HasHexID(l.Node)) {
				times, until = times+seen.Times, seen.Until
				last = model.Quote{Source: seen.LastPos.Source, Line: seen.LastPos.Line, Text: in.options.Text(seen.LastPos),
					Says: "the library has not been told that they are applied"}
			}
		}
	}
	return last, times >= in.patience.Rounds && until.Time().Sub(applied.Time().Time()) >= in.patience.Clock
}
