package statuses

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// findMovement returns the newest movement of a commit index: it shows that writes committed
// between two outputs.
func (s *outputSet) findMovement() (movement, bool) {
	var best movement
	for _, m := range s.members {
		snapshots := s.snapshotsOf(m)
		for i := 1; i < len(snapshots); i++ {
			a, b := snapshots[i-1], snapshots[i]
			if b.commit.exceeds(a.commit) && (best.b == nil || b.at >= best.b.at) {
				best = movement{a, b}
			}
		}
	}
	return best, best.b != nil
}

// findIdleLeader returns the newest snapshot of a leader, if it has nothing uncommitted and a majority is reachable and up
// to date. Otherwise it returns nil.
func (s *outputSet) findIdleLeader() *snapshot {
	for _, l := range slices.Backward(s.snapshots) {
		if !l.isLeader() || !l.commit.ok() {
			continue
		}
		if !l.last.ok() || l.last.n != l.commit.n {
			return nil
		}

		t, hasMatches := s.tallyMatches(l)
		if !hasMatches && s.isHeldByMajority(l) {
			return l
		}
		if hasMatches && t.quorum == l.commit.n && majority.Reached(len(s.voters)-len(s.findLost(l)), len(s.voters)) && l.waiting.n == 0 {
			return l
		}
		return nil
	}
	return nil
}

// isHeldByMajority reports whether a majority of the voters report a log that ends exactly at the commit index.
func (s *outputSet) isHeldByMajority(l *snapshot) bool {
	have := 0
	for _, m := range s.voters {
		if answered, _ := s.findLast(m); answered != nil && answered.last.ok() && answered.last.n == max(l.commit.n, answered.commit.n) {
			have++
		}
	}
	return majority.Reached(have, len(s.voters))
}

// quoteHealthy quotes the members that passed a health check, which needs a quorum, if they are a majority of both the
// voters and the queried members.
func (s *outputSet) quoteHealthy() []model.Quote {
	var lines []model.Quote
	asked, healthy := 0, 0
	for _, m := range s.members {
		answered, silent := s.findLast(m)
		if answered != nil || silent != nil {
			asked++
		}
		isResponding := answered != nil && (silent == nil || silent.at <= answered.at)
		if isResponding && answered.healthy != nil {
			healthy++
			lines = check.AddQuotes(lines, s.quote(answered.healthy, "{} is healthy", nameOf(m))...)
		}
	}

	if !majority.Reached(healthy, max(asked, len(s.voters))) {
		return nil
	}
	return lines
}

// judgeSilent judges voters that do not respond while the others keep working, which blocks no write.
func (s *outputSet) judgeSilent() (out []draft) {
	if _, moves := s.findMovement(); !moves && s.noteIdle() == nil {
		return nil
	}

	for _, m := range s.voters {
		answered, silent := s.findLast(m)
		if silent == nil || answered != nil {
			continue
		}
		ev := s.quoteFailure(silent)
		r := draft{isHarmless: true, from: silent, evidence: ev,
			summary: m.Name + " does not respond (" + phrase.Shorten(silent.silent.Status.Failed) + "), but a majority is healthy"}
		if silent.refused || strings.Contains(silent.silent.Status.Failed, "nodedown") {
			r.causes = []cause{{causes.NodeDown, []*history.Member{m}, m.Name + " has no responding process", ev}}
		}
		out = append(out, r)
	}
	return append(out, s.judgeNotFetching()...)
}

// judgeNotFetching judges the voters that a Kafka leader no longer hears from. Only the leader responds to Kafka's command, so
// no failed command shows them.
func (s *outputSet) judgeNotFetching() (out []draft) {
	i := generic.LastIndex(s.snapshots, func(l *snapshot) bool { return l.isLeader() && l.last.ok() })
	if i < 0 || s.system != model.Kafka {
		return nil
	}

	l := s.snapshots[i]
	for _, m := range s.voters {
		hasNeverFetched := l.peers[m] != nil && l.peers[m].Contact != nil && l.peers[m].Contact.Never
		if !hasNeverFetched && !slices.Contains(s.findLost(l), m) {
			continue
		}
		p, name, summary := l.peers[m], causes.Unreachable, "voter "+m.Name+" does not fetch from leader "+l.by.Name
		if p.State == "Observer" {
			name, summary = causes.MembershipMismatch, "node "+m.Name+" is only an observer: its voter key has another directory ID"
		}
		ev := s.cite(l.rows.Pos.Source, p.Line, summary)
		out = append(out, draft{isHarmless: true, from: l, evidence: ev, summary: summary,
			causes: []cause{{name, []*history.Member{m}, summary, ev}}})
	}
	return out
}

// A movement is a commit index that rises between two snapshots of one member.
type movement struct{ a, b *snapshot }

// A CommitRise is the evidence that writes committed between two outputs.
type CommitRise struct {
	Since    check.Moment // the first of the two
	From, To uint64       // the commit index in each
	Note     model.Note
}

// findCommits returns the newest rise of a commit index, or nil.
func (s *outputSet) findCommits() *CommitRise {
	m, ok := s.findMovement()
	if !ok {
		return nil
	}
	a, b := m.a.commit, m.b.commit
	return &CommitRise{Since: m.a.moment(), From: a.n, To: b.n, Note: model.Note{Name: "writes-commit",
		Summary: say.Format("writes commit between two outputs: the commit index of {} rises from {} to {}",
			nameOf(m.b.by), a.value(), b.value()),
		Evidence: check.AddQuotes(s.quote(a.from, "commit {}", a.value()), s.quote(b.from, "commit {}", b.value())...)}}
}

// noteIdle returns a note if one output shows that the group works and nothing waits, or nil.
func (s *outputSet) noteIdle() *model.Note {
	if l := s.findIdleLeader(); l != nil {
		return &model.Note{Name: "nothing-waits", Evidence: s.quoteIndexes(l),
			Summary: "leader " + l.by.Name + " has committed all its entries, and a majority has them: nothing is pending at that moment"}
	}
	if lines := s.quoteHealthy(); lines != nil {
		return &model.Note{Name: "nothing-waits", Evidence: lines,
			Summary: "a majority of the members is healthy: they had a quorum at that moment"}
	}
	return nil
}

// judgeReported judges the alarms that members report.
func (s *outputSet) judgeReported() (out []draft) {
	seen := map[string]int{}
	for _, l := range s.snapshots {
		for _, e := range l.outputs {
			for _, t := range e.Status.Troubles {
				i, ok := seen[t]
				if !ok {
					i = len(out)
					seen[t] = i
					r := draft{from: l, point: catalogue.ProposalDropped,
						summary: "writes are rejected before they reach Raft: the store has exceeded its quota"}
					switch t {
					case causes.QuotaExceeded:
					case causes.Overloaded, causes.DiskFull:
						r.summary = "publishers are blocked before their messages reach Raft: " + catalogue.Title(t)
					default:
						r.point, r.summary = nil, "a member reports: "+catalogue.Title(t)
					}
					r.causes = []cause{{name: t, summary: r.summary}}
					out = append(out, r)
				}

				ev := s.cite(e.Pos.Source, e.Pos.Line, catalogue.Title(t))
				out[i].evidence, out[i].causes[0].evidence = check.AddQuotes(out[i].evidence, ev...), check.AddQuotes(out[i].causes[0].evidence, ev...)
				if l.by != nil && !slices.Contains(out[i].causes[0].who, l.by) {
					out[i].causes[0].who = append(out[i].causes[0].who, l.by)
				}
			}
		}
	}
	return out
}
