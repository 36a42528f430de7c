package snapshots

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
)

// vacant judges the times in which nobody that answers knows a leader. Without times,
// only what each member answered last counts.
func (s *Outputs) vacant() (out []StatusProof, asks []Question) {
	if slices.ContainsFunc(s.Snapshots, func(l *Snapshot) bool { return l.At == raftdiag.NoStamp }) {
		var last []*Snapshot
		for _, m := range s.Members {
			if answered, silent := s.findLast(m); answered != nil {
				last = append(last, s.snapshotsOf(m)...)
				if answered.hasLeader() {
					return nil, nil
				}
			} else if silent != nil {
				last = append(last, silent)
			}
		}
		return s.leaderless(last, nil)
	}
	for i := 0; i < len(s.Snapshots); i++ {
		from := i
		for i < len(s.Snapshots) && !s.Snapshots[i].hasLeader() {
			i++
		}
		var until *Snapshot
		if i < len(s.Snapshots) {
			until = s.Snapshots[i]
		}
		proofs, open := s.leaderless(s.Snapshots[from:i], until)
		out = append(out, proofs...)
		if until == nil {
			asks = open
		}
	}
	return out, asks
}

// hasLeader reports whether a look tells of a leader.
func (l *Snapshot) hasLeader() bool { return l.IsLeader() || l.leader != nil || l.healthy != nil }

// leaderless judges looks of which none tells of a leader, until one that does.
func (s *Outputs) leaderless(looks []*Snapshot, until *Snapshot) (out []StatusProof, asks []Question) {
	var none, gone []*history.Member
	var lines, missing []raftdiag.Quote
	refused := []*history.Member{}
	var first *Snapshot
	again, rising, answered := true, false, 0
	for _, m := range s.Members {
		last, silent := findLastIn(looks, m)
		switch {
		case last != nil && last.noLeader != nil:
			answered++
			none = append(none, m)
			lines = check.AddQuotes(lines, s.quoteLeader(last.noLeader, m.Name+" knows no leader")...)
			begins := looks[slices.IndexFunc(looks, func(l *Snapshot) bool { return l.By == m && l.noLeader != nil })]
			again = again && areApart(begins, last)
			rising = rising || begins.Term.Ok() && last.Term.Ok() && last.Term.N > begins.Term.N
			if first == nil || begins.At < first.At {
				first = begins
			}
		case last != nil && last.Role != raftdiag.UnknownRole:
			answered++
		case silent != nil && last == nil:
			gone = append(gone, m)
			if silent.refused {
				refused = append(refused, m)
			}
			missing = check.AddQuotes(missing, s.Quote(silent.Silent, "%s gives no answer: %s", m.Name, phrase.Shorten(silent.Silent.Status.Failed))...)
		}
	}
	if len(none) == 0 {
		return nil, nil
	}
	voters := max(len(s.Voters), answered+len(gone))
	r := StatusProof{Point: catalogue.NoLeader, From: first, Until: until, Evidence: check.AddQuotes(lines, missing...)}
	switch {
	case len(gone) > 0 && 2*(voters-len(gone)) <= voters && (until == nil || again): // what passes by the next look may be a start
		r.Summary = fmt.Sprintf("%s %s no leader, and %d of %d voters do not answer (%s)", history.JoinNames(none), chooseVerb(none, "knows", "know"), len(gone), voters, history.JoinNames(gone))
		r.Causes = append(r.Causes, blamed{"quorum-lost", gone, fmt.Sprintf("%d of %d voters answer, which is no majority", voters-len(gone), voters), check.AddQuotes(missing, lines...)})
		if len(refused) > 0 {
			r.Causes = append(r.Causes, blamed{"node-down", refused, history.JoinNames(refused) + " " + chooseVerb(refused, "refuses", "refuse") + " connections: no process listens there", missing})
		}
		return []StatusProof{r}, nil
	case again && 2*len(none) > voters && voters > 1:
		r.Summary = fmt.Sprintf("%d of %d voters know no leader, in outputs some time apart", len(none), voters)
		if rising {
			r.Causes = append(r.Causes, blamed{"election-storm", none, "terms rise and nobody wins", lines})
		}
		return []StatusProof{r}, nil
	}
	summary := fmt.Sprintf("%s %s no leader at that moment, as in any election; the other voters were not asked, or once only", history.JoinNames(none), chooseVerb(none, "knows", "know"))
	if words := s.describeVotes(); words != "" {
		summary = words + "; " + summary
	}
	return nil, []Question{{
		Summary:  summary,
		Ask:      "run the same command on every voter, and again after 5 seconds (date -u; " + CommandOf(first.Answers[0].Status) + ")",
		Evidence: lines, About: []*catalogue.Hypothesis{catalogue.NoLeader},
	}}
}

// describeVotes says how many voters voted for a candidate, as its output tells.
func (s *Outputs) describeVotes() string {
	for _, l := range slices.Backward(s.Snapshots) {
		if l.Role != raftdiag.Candidate && l.Role != raftdiag.PreCandidate || len(s.Voters) == 0 {
			continue
		}
		n := 0
		for _, m := range s.Voters {
			if p := l.peers[m]; p != nil && s.FindMember(p.Vote) == l.By && l.By != nil {
				n++
			}
		}
		if n > 0 {
			return fmt.Sprintf("%d of %d voters have voted for %s", n, len(s.Voters), l.By.Name)
		}
	}
	return ""
}
