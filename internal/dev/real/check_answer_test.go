package main

import (
	"testing"
	"time"
)

func TestGradeAnswer(t *testing.T) {
	ongoing := &Truth{Cause: "node-down", Also: []string{"dead-voters"}, Impact: "blocked"}
	healed := &Truth{Cause: "partition", Impact: "blocked", End: new(time.Time)}
	healthy := &Truth{Healthy: true, Also: []string{"node-restart"}, Impact: "none"}
	for _, c := range []struct {
		name   string
		truth  *Truth
		answer *answer
		want   answerGrade
	}{
		{"down for a true cause", ongoing, &answer{State: "down", Cause: "dead-voters"}, answerRight},
		{"down without a cause", ongoing, &answer{State: "down"}, answerNear},
		{"a wrong guess", ongoing, &answer{State: "down", Cause: "slow-disk", Certainty: "possible"}, answerNear},
		{"a wrong cause", ongoing, &answer{State: "down", Cause: "slow-disk", Certainty: "likely"}, answerFalse},
		{"fine during an outage", ongoing, &answer{State: "fine"}, answerFalse},
		{"recovered during an outage", ongoing, &answer{State: "recovered", Cause: "node-down"}, answerFalse},
		{"open", ongoing, &answer{State: "open"}, answerOpen},
		{"nothing was read", ongoing, nil, answerOpen},
		{"recovered after the heal", healed, &answer{State: "recovered", Cause: "partition"}, answerRight},
		{"the heal is missed", healed, &answer{State: "impaired", Cause: "partition"}, answerNear},
		{"down after the heal", healed, &answer{State: "down", Scope: "cluster", Cause: "partition"}, answerFalse},
		{"healthy and fine", healthy, &answer{State: "fine", Cause: "stopped"}, answerRight},
		{"a planned restart", healthy, &answer{State: "recovered", Cause: "node-restart"}, answerRight},
		{"a false alarm", healthy, &answer{State: "impaired", Cause: "node-restart"}, answerFalse},
	} {
		if got := gradeAnswer(c.truth, c.answer); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}
