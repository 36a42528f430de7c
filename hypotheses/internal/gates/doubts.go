package gates

import (
	"fmt"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/timeline"
)

// isProbingMajority reports whether the newest leader's last table of progress leaves no quorum to
// which it replicates: to the others it only probes or sends snapshots. Such a leader
// commits nothing, and a single status printout shows it. A longer log shows whether that
// lasts. Right after an election all followers are probed; what they match is 0 then.
func (j *judgement) isProbingMajority() bool {
	tenures := j.t.Tenures()
	if len(tenures) == 0 || tenures[len(tenures)-1].Lane == nil {
		return false
	}
	ten := tenures[len(tenures)-1]
	lo, hi := ten.Lane.Bounds()
	if ten.Lane.Rounds(lo, hi) >= j.pat.Rounds {
		return false
	}
	voters := j.allVoters()
	follow := map[raftdiag.NodeID]bool{}
	for _, n := range voters.All() {
		follow[n] = true
		if rows := ten.Lane.Rows(n, lo, hi); n != ten.Leader && len(rows) > 0 {
			e := rows[len(rows)-1].Event()
			follow[n] = e.Match == 0 || e.State == raftdiag.Replicate || e.State == raftdiag.UnknownProgress
		}
	}
	return voters.Vote(follow) != quorum.VoteWon
}

// isAllReadByWords reports whether all that a group's logs say was told by their words: no
// dialect knows them, and what was not understood may be what matters.
func (j *judgement) isAllReadByWords() bool {
	if j.o.ByWords == nil {
		return false
	}
	for _, l := range j.t.Lanes {
		if lo, hi := l.Bounds(); hi > lo && !j.o.ByWords(l.Position(lo).Source) {
			return false
		}
	}
	return len(j.t.Lanes) > 0
}

// understood keeps a group whose logs are read by their words from passing for
// healthy where no line shows that entries commit.
func (j *judgement) understood() {
	if len(j.episodes) > 0 || len(j.group.Violations) > 0 || !j.isAllReadByWords() {
		return
	}
	n, at := 0, timeline.Proof{}
	for _, l := range j.t.Lanes {
		lo, hi := l.Bounds()
		n += hi - lo
		if !at.OK() && hi > lo {
			at = l.Proof(hi - 1)
		}
		if r := l.CommitRange(); len(r) > 1 && r[0] < r[len(r)-1] {
			return
		}
	}
	summary := fmt.Sprintf("of what these logs say %s understood, by their words, and nothing in it shows that entries commit", countFacts(n))
	ep := j.plain(catalogue.NoQuorum, timeline.Matched, at, 0, summary)
	ep.Impact, ep.Start, ep.StartAt = raftdiag.SlowedBy, nil, nil // no line shows a write that failed, or when
	j.settle(ep, nil)
	const ask = "describe the log in a format file (raftdiag formats learn LOG writes a draft), or log more (raftdiag explain logging)"
	ep.Suspects = []raftdiag.Suspect{}
	for i := range ep.Hypotheses {
		ep.Hypotheses[i] = check.NewFinding(catalogue.Points[i], raftdiag.Unknown, "too little of these logs was understood")
		ep.Hypotheses[i].Ask, ep.Hypotheses[i].Missing = ask, append([]string{}, catalogue.Points[i].Lines...)
	}
	ep.FailurePoint, ep.Gate = nil, nil
	check.SetQuestion(&ep.Episode, ask)
}

func countFacts(n int) string {
	if n == 1 {
		return "1 fact was"
	}
	return fmt.Sprintf("%d facts were", n)
}
