package paths

import (
	"fmt"

	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/exchange"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/finding"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/waits"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// followEntry follows the oldest entry that waits to each voter and back.
func followEntry(r run.Run, w waits.Wait) []finding.Finding {
	voters := r.VotersOf(w.From.Lane, w.Until)
	var ends []*exchange.End
	for _, voter := range voters.All() {
		if voter != w.Node {
			ends = append(ends, followAppends(r, w, voter))
		}
	}

	claim := finding.Claim{Subject: finding.Entry, Period: w.Period, Nodes: []model.NodeID{w.Node},
		Detail: fmt.Sprintf("Entry %d is the oldest of at least %s that wait.", r.Logged(w.Entry), phrase.Count(w.Count))}
	switch {
	case w.Stage == waits.Deposed:
		claim.Detail = fmt.Sprintf("%s in a row were deposed without a reply.", phrase.CountOf(w.Count, "leader"))
	case w.Count == 1:
		claim.Detail = fmt.Sprintf("Entry %d waits.", r.Logged(w.Entry))
	}

	if len(ends) == 0 {
		claim.Rules = []string{noCommitAdvance().rule}
		claim.Says = fmt.Sprintf("H5 no commit advance: leader %s is the only voter, and does not commit.", r.NodeName(w.Node))
		return []finding.Finding{finding.Proven(claim, finding.Line{Proof: w.From, Shows: "the wait begins"})}
	}

	if stopped, isLost := findStoppedVoters(r, voters, ends); isLost {
		return describeStoppedVoters(r, claim, stopped)
	}

	s := findStop(r, voters, ends)
	claim.Rules, claim.Says = s.rules(), s.headline()
	return s.conclude(claim)
}

// followAppends follows the entry of a wait to one node.
//
// A leader may hold new entries back while an earlier request has no accept. That one is then the first break, and not the missing
// broadcast that follows from it.
func followAppends(r run.Run, w waits.Wait, to model.NodeID) *exchange.End {
	q := exchange.Request{Since: w.From, Until: w.Until, To: to, Types: exchange.Appends, Entry: w.Entry}
	if w.Stage == waits.Deposed {
		q.Types = exchange.Heartbeats
	}

	end := exchange.Follow(r, q)
	if _, passed := end.Passed(); len(passed) > 0 {
		return end
	}

	q.Entry = 0
	earlier := exchange.Follow(r, q)
	if len(earlier.Lines[exchange.RequestSent]) > 0 && earlier.Step() <= exchange.Accepted {
		return earlier
	}
	return end
}

// sayDuration returns " for 3.1 s" up to the end of a wait, or nothing in a log without times.
func sayDuration(w waits.Wait) string {
	last := w.From.Lane.Proof(min(w.Until, run.End(w.From.Lane)-1))
	if took := run.Elapsed(w.From, last); took > 0 {
		return " for " + phrase.Duration(took)
	}
	return ""
}
