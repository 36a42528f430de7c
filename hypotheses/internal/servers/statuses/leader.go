package statuses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// judgeVacancies judges the periods in which no responding member knows a leader. Without timestamps, only each member's
// last response counts.
func (s *outputSet) judgeVacancies() (out []draft, asks []Question) {
	if slices.ContainsFunc(s.snapshots, func(l *snapshot) bool { return l.at == model.NoStamp }) {
		var last []*snapshot
		for _, m := range s.members {
			if answered, silent := s.findLast(m); answered != nil {
				last = append(last, s.snapshotsOf(m)...)
				if answered.hasLeader() {
					return nil, nil
				}
			} else if silent != nil {
				last = append(last, silent)
			}
		}
		return s.judgeLeaderless(last, nil)
	}

	for i := 0; i < len(s.snapshots); i++ {
		from := i
		for i < len(s.snapshots) && !s.snapshots[i].hasLeader() {
			i++
		}
		var until *snapshot
		if i < len(s.snapshots) {
			until = s.snapshots[i]
		}
		proofs, open := s.judgeLeaderless(s.snapshots[from:i], until)
		out = append(out, proofs...)
		if until == nil {
			asks = open
		}
	}
	return out, asks
}

// hasLeader reports whether a snapshot shows that there is a leader.
func (l *snapshot) hasLeader() bool { return l.isLeader() || l.leader != nil || l.healthy != nil }

// judgeLeaderless judges a run of snapshots without a leader. until is the next snapshot with one, or nil.
func (s *outputSet) judgeLeaderless(snapshots []*snapshot, until *snapshot) (out []draft, asks []Question) {
	var none, gone []*history.Member
	var lines, missing []model.Quote
	refused := []*history.Member{}
	var first *snapshot
	again, rising, answered := true, false, 0

	for _, m := range s.members {
		last, silent := findLastIn(snapshots, m)
		switch {
		case last != nil && last.noLeader != nil:
			answered++
			none = append(none, m)
			lines = check.AddQuotes(lines, s.quoteLeader(last.noLeader, m.Name+" has no leader")...)
			begins := snapshots[slices.IndexFunc(snapshots, func(l *snapshot) bool { return l.by == m && l.noLeader != nil })]
			again = again && areApart(begins, last)
			rising = rising || last.term.exceeds(begins.term)
			if first == nil || begins.at < first.at {
				first = begins
			}
		case last != nil && last.role != model.UnknownRole:
			answered++
		case silent != nil && last == nil:
			gone = append(gone, m)
			if silent.refused {
				refused = append(refused, m)
			}
			missing = check.AddQuotes(missing, s.quoteFailure(silent)...)
		}
	}

	if len(none) == 0 {
		return nil, nil
	}

	voters := max(len(s.voters), answered+len(gone))
	r := draft{point: catalogue.NoLeader, from: first, until: until, evidence: check.AddQuotes(lines, missing...)}
	lackLeader := say.Format("{} {} no leader", namesOf(none), say.Plural(len(none), "has", "have"))
	lacksQuorum := majority.LostWithout(len(gone), voters)
	switch {
	case lacksQuorum && (until == nil || again): // if it is over by the next snapshot, the cluster may have been starting
		r.summary = lackLeader + ", and " + describeSilent(gone, voters)
		bound := say.Words("only")
		if answered+len(gone) < voters { // the others were not queried
			bound = say.Words("at most")
		}
		says := say.Format("{} {} of {} voters respond, which is not a majority", bound, say.Count(voters-len(gone)), say.Count(voters))
		r.causes = append(r.causes, cause{causes.QuorumLost, gone, says, check.AddQuotes(missing, lines...)})
		if len(refused) > 0 {
			r.causes = append(r.causes,
				cause{causes.NodeDown, refused, history.JoinNames(refused) + " " + phrase.Plural(len(refused), "refuses",
					"refuse") + " connections: no process is listening", missing})
		}
		return []draft{r}, nil
	case again && majority.Reached(len(none), voters) && voters > 1:
		r.summary = say.Format("{} of {} voters have no leader, in outputs taken at different times",
			say.Count(len(none)), say.Count(voters))
		if rising {
			r.causes = append(r.causes, cause{causes.ElectionStorm, none, "terms rise, but no candidate wins", lines})
		}
		return []draft{r}, nil
	}

	return nil, []Question{{
		Says:  lackLeader + " at that moment, as during any election; the other voters were queried once or not at all",
		Ask:   "run the same command on every voter, and repeat it after 5 seconds (date -u; " + commandOf(first.outputs[0].Status) + ")",
		Lines: lines, About: []*catalogue.Hypothesis{catalogue.NoLeader},
	}}
}
