package hypotheses

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// moves is the newest movement of a commit index: it shows that writes committed
// between two outputs.
func (s *sight) moves() (movement, bool) {
	var best movement
	for _, m := range s.members {
		looks := s.of(m)
		for i := 1; i < len(looks); i++ {
			a, b := looks[i-1], looks[i]
			if a.commit.ok() && b.commit.ok() && b.commit.n > a.commit.n && (best.b == nil || b.at >= best.b.at) {
				best = movement{a, b}
			}
		}
	}
	return best, best.b != nil
}

// rests is the newest look at a leader that has nothing uncommitted and hears a majority
// that has what it has.
func (s *sight) rests() *look {
	for _, l := range slices.Backward(s.looks) {
		if !l.leads() || !l.commit.ok() {
			continue
		}
		if !l.last.ok() || l.last.n != l.commit.n {
			return nil
		}
		if t, ok := s.matches(l); !ok && s.allHave(l) {
			return l
		} else if ok && t.quorum == l.commit.n && 2*len(s.lost(l)) < len(s.voters) && (!l.waiting.ok() || l.waiting.n == 0) {
			return l
		}
		return nil
	}
	return nil
}

// allHave reports whether a majority of the voters answered for themselves and has what
// is committed, and no more.
func (s *sight) allHave(l *look) bool {
	have := 0
	for _, m := range s.voters {
		if answered, _ := s.near(m); answered != nil && answered.last.ok() && answered.last.n == max(l.commit.n, answered.commit.n) {
			have++
		}
	}
	return 2*have > len(s.voters)
}

// healthy are the answers of members that a quorum served just then, if they are a
// majority of those that were asked.
func (s *sight) healthy() []raftdiag.Quote {
	var lines []raftdiag.Quote
	asked, well := 0, 0
	for _, m := range s.members {
		answered, silent := s.near(m)
		if answered != nil || silent != nil {
			asked++
		}
		if answered != nil && answered.healthy != nil && (silent == nil || silent.at <= answered.at) {
			well++
			lines = add(lines, s.quote(answered.healthy, "%s is healthy", m.name)...)
		}
	}
	if 2*well <= max(asked, len(s.voters)) {
		return nil
	}
	return lines
}

// missing judges members that give no answer while others work on: that costs no write.
func (s *sight) missing() (out []statusProof) {
	for _, m := range s.voters {
		answered, silent := s.near(m)
		if silent == nil || answered != nil {
			continue
		}
		ev := s.quote(silent.silent, "%s gives no answer: %s", m.name, short(silent.silent.Status.Failed))
		r := statusProof{slight: true, from: silent, evidence: ev, summary: fmt.Sprintf("%s gives no answer (%s), and a majority works", m.name, short(silent.silent.Status.Failed))}
		if silent.refused || strings.Contains(silent.silent.Status.Failed, "nodedown") {
			r.causes = []blamed{{"node-down", []*member{m}, m.name + " has no process that answers", ev}}
		}
		out = append(out, r)
	}
	return out
}
