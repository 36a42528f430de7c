package decision

import (
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// tracedServer is a member that its trace calls a1, and its log m1.
type tracedServer struct {
	trace, logs model.Group
	claim       check.Claim
	options     check.Options
}

func memberAt(name string, status model.MemberStatus, second int64) model.Members {
	return model.Members{{Name: name, Voter: true, Status: status, Evidence: &model.LineTime{Time: time.Unix(second, 0)}}}
}

// newTracedServer has a healthy trace up to second 10, and a log that reports a fault.
func newTracedServer() *tracedServer {
	s := &tracedServer{trace: check.NewGroup(""), logs: check.NewGroup("")}
	s.trace.Verdict = model.Fault
	s.trace.Replay = &model.Replay{Contract: string(model.EtcdRaft)}
	s.trace.Members = memberAt("a1", model.MemberRunning, 10)
	s.trace.Episodes = []model.Episode{{Index: new(uint64(1)), Impact: model.NoImpact}}

	s.logs.Nodes = []model.NodeState{{Node: "m1", Also: []string{"a1"}}}
	s.logs.Members = memberAt("m1", model.MemberRunning, 5)
	s.logs.Episodes = []model.Episode{{Impact: model.NoImpact}}
	s.claim.Symptom = &model.StateFinding{State: model.Down}
	return s
}

func TestLogsBesideCalls(t *testing.T) {
	type edit = func(*tracedServer)
	logged := func(status model.MemberStatus, second int64) edit {
		return func(s *tracedServer) { s.logs.Members = memberAt("m1", status, second) }
	}
	stalled := func(s *tracedServer) { s.trace.Episodes[0].Impact = check.Down.Impact() }
	healed := func(s *tracedServer) { s.trace.Episodes[0].EndAt = &model.Where{} }
	explained := func(s *tracedServer) { s.trace.Replay.Deviations = []model.Deviation{{Explains: true}} }
	leads := func(s *tracedServer) { s.trace.Members[0].Role = new("leader") }
	leaderless := func(s *tracedServer) { s.claim.Symptom.Point = causes.NoLeader }
	diskFull := func(s *tracedServer) {
		s.claim.Cause = &model.CauseFinding{Finding: model.Finding{Rule: causes.DiskFull}}
	}
	proven := func(s *tracedServer) {
		s.claim.Symptom.Certainty = model.Proven
		if s.claim.Cause != nil {
			s.claim.Cause.Certainty = model.Proven
		}
	}
	state := func(state model.AnswerState) edit { return func(s *tracedServer) { s.claim.Symptom.State = state } }

	for name, c := range map[string]struct {
		edits    []edit
		isOfLogs bool
	}{
		"a fault that no call shows":  {[]edit{leads}, true},
		"that after a past stall":     {[]edit{stalled, healed}, true},
		"a past fault":                {[]edit{state(model.Recovered)}, false},
		"a broken call":               {[]edit{explained}, false},
		"a member that is back":       {[]edit{logged(model.MemberDown, 5)}, false},
		"no leader":                   {[]edit{leaderless}, true},
		"a leader since":              {[]edit{leaderless, leads}, false},
		"a stall and a dead member":   {[]edit{stalled, logged(model.MemberDown, 20)}, true},
		"a stall and a shutdown":      {[]edit{stalled, logged(model.MemberStopped, 20)}, true},
		"a stall and a stated cause":  {[]edit{stalled, diskFull, proven}, true},
		"a stall and a guess":         {[]edit{stalled, diskFull}, false},
		"a stall and its symptom":     {[]edit{stalled, proven}, false},
		"a stall and a lesser fault":  {[]edit{stalled, diskFull, proven, state(model.Impaired)}, false},
		"a test":                      {[]edit{func(s *tracedServer) { s.options.Test = model.TestFailed }}, false},
		"messages that are only logs": {[]edit{func(s *tracedServer) { s.trace.Replay = nil }}, false},
	} {
		s := newTracedServer()
		for _, edit := range c.edits {
			edit(s)
		}

		ends := check.Endings{}
		logs := serverlogs.Result{Group: s.logs, End: &check.Result{Claim: &s.claim}}
		g := MergeServerLogs([]model.Group{s.trace}, ends, []serverlogs.Result{logs}, s.options)[0]
		if isOfLogs := len(ends) > 0; isOfLogs != c.isOfLogs || len(g.Members) != 1 {
			t.Errorf("%s: the logs decide: %t; members: %v", name, isOfLogs, g.Members)
		}
	}
}

func TestRoutineLogsAddNoIncident(t *testing.T) {
	for state, want := range map[model.AnswerState]int{model.Fine: 0, model.Recovered: 1} {
		s := newTracedServer()
		s.trace.Episodes = nil
		s.logs.Episodes[0].Causes = []model.Cause{{Name: causes.Overloaded}}
		s.claim.Symptom.State = state

		mergeWithCalls(&s.trace, &serverlogs.Result{Group: s.logs, End: &check.Result{Claim: &s.claim}}, check.Endings{})
		if got := len(s.trace.Episodes); got != want {
			t.Errorf("logs that are %s add %d episodes", state, got)
		}
	}
}
