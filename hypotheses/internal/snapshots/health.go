package snapshots

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/phrase"
)

// Moves is the newest movement of a commit index: it shows that writes committed
// between two outputs.
func (s *Outputs) Moves() (Movement, bool) {
	var best Movement
	for _, m := range s.Members {
		looks := s.snapshotsOf(m)
		for i := 1; i < len(looks); i++ {
			a, b := looks[i-1], looks[i]
			if a.Commit.Ok() && b.Commit.Ok() && b.Commit.N > a.Commit.N && (best.B == nil || b.At >= best.B.At) {
				best = Movement{a, b}
			}
		}
	}
	return best, best.B != nil
}

// Rests is the newest look at a leader that has nothing uncommitted and hears a majority
// that has what it has.
func (s *Outputs) Rests() *Snapshot {
	for _, l := range slices.Backward(s.Snapshots) {
		if !l.IsLeader() || !l.Commit.Ok() {
			continue
		}
		if !l.Last.Ok() || l.Last.N != l.Commit.N {
			return nil
		}
		if t, ok := s.tallyMatches(l); !ok && s.isHeldByMajority(l) {
			return l
		} else if ok && t.quorum == l.Commit.N && 2*len(s.findLost(l)) < len(s.Voters) && (!l.waiting.Ok() || l.waiting.N == 0) {
			return l
		}
		return nil
	}
	return nil
}

// isHeldByMajority reports whether a majority of the voters answered for themselves and has what
// is committed, and no more.
func (s *Outputs) isHeldByMajority(l *Snapshot) bool {
	have := 0
	for _, m := range s.Voters {
		if answered, _ := s.findLast(m); answered != nil && answered.Last.Ok() && answered.Last.N == max(l.Commit.N, answered.Commit.N) {
			have++
		}
	}
	return 2*have > len(s.Voters)
}

// Healthy are the answers of members that a quorum served just then, if they are a
// majority of those that were asked.
func (s *Outputs) Healthy() []raftdiag.Quote {
	var lines []raftdiag.Quote
	asked, well := 0, 0
	for _, m := range s.Members {
		answered, silent := s.findLast(m)
		if answered != nil || silent != nil {
			asked++
		}
		if answered != nil && answered.healthy != nil && (silent == nil || silent.At <= answered.At) {
			well++
			lines = check.AddQuotes(lines, s.Quote(answered.healthy, "%s is healthy", m.Name)...)
		}
	}
	if 2*well <= max(asked, len(s.Voters)) {
		return nil
	}
	return lines
}

// Missing judges members that give no answer while others work on: that costs no write.
func (s *Outputs) Missing() (out []StatusProof) {
	for _, m := range s.Voters {
		answered, silent := s.findLast(m)
		if silent == nil || answered != nil {
			continue
		}
		ev := s.Quote(silent.Silent, "%s gives no answer: %s", m.Name, phrase.Shorten(silent.Silent.Status.Failed))
		r := StatusProof{Slight: true, From: silent, Evidence: ev, Summary: fmt.Sprintf("%s gives no answer (%s), and a majority works", m.Name, phrase.Shorten(silent.Silent.Status.Failed))}
		if silent.refused || strings.Contains(silent.Silent.Status.Failed, "nodedown") {
			r.Causes = []blamed{{"node-down", []*history.Member{m}, m.Name + " has no process that answers", ev}}
		}
		out = append(out, r)
	}
	return out
}
