package logs

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// findUnseenVoter prevents an all-clear for guessed logs in which a voter takes no part in the last leader's term. The sends to a dead
// node may fail in words that were not read, so no request is seen to go unanswered.
func (in *input) findUnseenVoter(table model.Members, spans []*span) []*span {
	isRuledOut := len(in.violations) > 0 || slices.ContainsFunc(spans, (*span).IsOngoing) || len(table.AbsentAfter(time.Time{})) > 0
	if isRuledOut { // by a finding that says more
		return nil
	}

	ten := in.lastTenure()
	isGuessed := in.shows.Any(func(log shows.Log) bool { return !log.IsExact })
	if ten == nil || ten.Lane == nil || in.test != model.NoTest || !isGuessed {
		return nil
	}

	// The others' messages measure the wait, since these logs may have neither times nor heartbeats.
	if ten.Lane.Count(model.Received, ten.Begin, ten.End) < idlePatience*in.patience.Rounds*len(in.timeline.Lanes[1:]) {
		return nil
	}

	voters := in.allVoters()
	for _, l := range in.timeline.Lanes {
		_, hasExited := l.Exit()
		isLeftBehind := l.Term() > 0 && l.Term() < ten.Term && !hasExited
		if !isLeftBehind || !voters.Has(l.Node) || hearsInTenure(ten, l.Node) {
			continue
		}

		says := say.Format("no line shows node {} in the term of leader {}", say.ID(in, l.Node), say.ID(in, ten.Leader))
		r := in.newSpan(check.Open, ten.Lane.Proof(ten.Begin), ten.Term, says)
		r.SuspectAny(catalogue.Points, in.quote(l.End(), "its last recognised line"), "check that this node runs, and add its whole log")
		return one(r)
	}
	return nil
}

func hearsInTenure(ten *timeline.Tenure, n model.NodeID) bool {
	for _, receipts := range ten.Lane.MessagesWith(timeline.In, n) {
		if len(receipts) > 0 && int(receipts[len(receipts)-1]) > ten.Begin {
			return true
		}
	}
	return false
}
