package hypotheses

import (
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
)

// vacant judges the times in which nobody that answers knows a leader. Without times,
// only what each member answered last counts.
func (s *sight) vacant() (out []statusProof, asks []question) {
	if slices.ContainsFunc(s.looks, func(l *look) bool { return l.at == raftdiag.NoStamp }) {
		var last []*look
		for _, m := range s.members {
			if answered, silent := s.near(m); answered != nil {
				last = append(last, s.of(m)...)
				if answered.led() {
					return nil, nil
				}
			} else if silent != nil {
				last = append(last, silent)
			}
		}
		return s.leaderless(last, nil)
	}
	for i := 0; i < len(s.looks); i++ {
		from := i
		for i < len(s.looks) && !s.looks[i].led() {
			i++
		}
		var until *look
		if i < len(s.looks) {
			until = s.looks[i]
		}
		proofs, open := s.leaderless(s.looks[from:i], until)
		out = append(out, proofs...)
		if until == nil {
			asks = open
		}
	}
	return out, asks
}

// led reports whether a look tells of a leader.
func (l *look) led() bool { return l.leads() || l.leader != nil || l.healthy != nil }

// leaderless judges looks of which none tells of a leader, until one that does.
func (s *sight) leaderless(looks []*look, until *look) (out []statusProof, asks []question) {
	var none, gone []*member
	var lines, missing []raftdiag.Quote
	refused := []*member{}
	var first *look
	again, rising, answered := true, false, 0
	for _, m := range s.members {
		last, silent := nearIn(looks, m)
		switch {
		case last != nil && last.noLeader != nil:
			answered++
			none = append(none, m)
			lines = add(lines, s.quoteLeader(last.noLeader, m.name+" knows no leader")...)
			begins := looks[slices.IndexFunc(looks, func(l *look) bool { return l.by == m && l.noLeader != nil })]
			again = again && apart(begins, last)
			rising = rising || begins.term.ok() && last.term.ok() && last.term.n > begins.term.n
			if first == nil || begins.at < first.at {
				first = begins
			}
		case last != nil && last.role != raftdiag.UnknownRole:
			answered++
		case silent != nil && last == nil:
			gone = append(gone, m)
			if silent.refused {
				refused = append(refused, m)
			}
			missing = add(missing, s.quote(silent.silent, "%s gives no answer: %s", m.name, short(silent.silent.Status.Failed))...)
		}
	}
	if len(none) == 0 {
		return nil, nil
	}
	voters := max(len(s.voters), answered+len(gone))
	r := statusProof{point: noLeader, from: first, until: until, evidence: add(lines, missing...)}
	switch {
	case len(gone) > 0 && 2*(voters-len(gone)) <= voters && (until == nil || again): // what passes by the next look may be a start
		r.summary = fmt.Sprintf("%s %s no leader, and %d of %d voters do not answer (%s)", names(none), verbOf(none, "knows", "know"), len(gone), voters, names(gone))
		r.causes = append(r.causes, blamed{"quorum-lost", gone, fmt.Sprintf("%d of %d voters answer, which is no majority", voters-len(gone), voters), add(missing, lines...)})
		if len(refused) > 0 {
			r.causes = append(r.causes, blamed{"node-down", refused, names(refused) + " " + verbOf(refused, "refuses", "refuse") + " connections: no process listens there", missing})
		}
		return []statusProof{r}, nil
	case again && 2*len(none) > voters && voters > 1:
		r.summary = fmt.Sprintf("%d of %d voters know no leader, in outputs some time apart", len(none), voters)
		if rising {
			r.causes = append(r.causes, blamed{"election-storm", none, "terms rise and nobody wins", lines})
		}
		return []statusProof{r}, nil
	}
	summary := fmt.Sprintf("%s %s no leader at that moment, as in any election; the other voters were not asked, or once only", names(none), verbOf(none, "knows", "know"))
	if words := s.votes(); words != "" {
		summary = words + "; " + summary
	}
	return nil, []question{{
		summary:  summary,
		ask:      "run the same command on every voter, and again after 5 seconds (date -u; " + commandOf(first.answers[0].Status) + ")",
		evidence: lines, about: []*Hypothesis{noLeader},
	}}
}

// votes says how many voters voted for a candidate, as its output tells.
func (s *sight) votes() string {
	for _, l := range slices.Backward(s.looks) {
		if l.role != raftdiag.Candidate && l.role != raftdiag.PreCandidate || len(s.voters) == 0 {
			continue
		}
		n := 0
		for _, m := range s.voters {
			if p := l.peers[m]; p != nil && s.member(p.Vote) == l.by && l.by != nil {
				n++
			}
		}
		if n > 0 {
			return fmt.Sprintf("%d of %d voters have voted for %s", n, len(s.voters), l.by.name)
		}
	}
	return ""
}
