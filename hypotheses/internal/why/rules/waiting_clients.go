package rules

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/recent"
	"github.com/raftdiag/raftdiag/model"
)

// findWaitToAnswer finds a leader that keeps committing, and whose writes stopped succeeding just when one follower fell silent:
//
//	received message peer=3 type=AppendEntriesReply     the last from node 3
//	proposal done    index=6                            the last success
//	proposed         index=7
//	committed        commit=7                           and so on
func (s *Symptom) findWaitToAnswer(n model.NodeID) *Finding {
	if s.Tenure == nil || s.Tenure.Leader != n || s.Steps&Told == 0 {
		return nil
	}

	run := s.Run(n)
	success := run.Of(model.Replied).Where(func(l *recent.Line) bool { return l.Text == "" }).Last()
	if success == nil {
		return nil
	}

	commit, committed := recent.Committed(run.Until(s.Due()))
	waiting := run.After(success).Of(model.Proposed).Where(func(l *recent.Line) bool { return l.Index > 0 && l.Index <= commit })
	if len(waiting) < repeated {
		return nil
	}

	// A state machine that stopped at the same write explains as much. One that had stopped before it holds up no client.
	applied := run.Of(model.Applied).Highest(recent.IndexOf)
	if applied != recent.Unknown && applied >= success.Index && applied < waiting.Last().Index {
		return nil
	}

	answered := run.Before(success).Of(model.Proposed).Last()
	for _, peer := range s.Voters {
		heard := run.With(peer).Received().Last()
		if heard == nil || answered == nil || heard.At < answered.At || heard.At > waiting[0].At {
			continue
		}

		f := blame(waiting[0], len(waiting), say.Values{"peer": say.Node(s, peer)}, mark(heard, "the last from that node"),
			expect(waiting[0], "no write succeeds from here on"), mark(committed, "a majority has them"))
		f.Basis = model.InferredBasis // only their time ties the waiting clients to that peer
		f.Step = "Answer the client once a majority has its entry, and do not wait for a call to each follower in the write handler"
		return f.in(ClientPart, SendPart).saying("{Node} kept committing writes, but acknowledged none after {peer} stopped responding")
	}
	return nil
}
