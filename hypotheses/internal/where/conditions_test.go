package where_test

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A stored is what a report keeps of one group.
type stored struct {
	Group  model.Group
	Answer model.Answer
}

func (s *stored) decide() where.Ruling {
	return where.OfFindings(facts.FindingsOf(&s.Answer), &s.Group, false).Decide()
}

// A path can be rebuilt from a report, whichever judge made that.
func TestConditions(t *testing.T) {
	facts.Run(t, "testdata/conditions", map[string]func(*stored) any{
		"decide":    func(s *stored) any { return s.decide() },
		"marks":     func(s *stored) any { return marksOf(&model.Answer{Hypotheses: s.decide().Rows}) },
		"MarkOf":    func(s *stored) any { return answer.MarkOf(&s.Group, s.Group.WorstEpisode(), &s.Group.Hypotheses[0]) },
		"isOngoing": func(s *stored) any { return where.OngoingPoint(s.Group.WorstEpisode()) != nil },
		"HideSending": func(s *stored) any {
			where.HideSending(&s.Group.Episodes[0])
			return s
		},
	}, map[string]any{"RuledOut": model.RuledOut, "matched": timeline.Matched})
}
