package main

import (
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

var (
	runVerdicts = enumOf(model.Unsafe, model.Fault, model.Undecided, model.Degraded, model.Healthy)
	faultStates = enumOf(model.Down, model.Impaired, model.Open)
	certainties = enumOf(model.Proven, model.Likely, model.Possible)
	causeKinds  = enumOf(model.StatedCause, model.ProvenCause, model.InferredCause)
	bases       = enumOf(model.ObservedBasis, model.ProvenBasis, model.AbsentBasis, model.InferredBasis)
	hypotheses  = enumOf(causes.ProposalDropped, causes.NoLeader, causes.NoBroadcast, causes.NoDelivery, causes.NoResponse,
		causes.NoQuorum, causes.NoCommitAdvance, causes.ApplyStalled)
)

func gates() (names []any) {
	for g := range timeline.NumGates {
		names = append(names, g.String())
	}
	return names
}

func violations() (names []any) {
	for _, row := range causes.Rows {
		if row.Class == "violation" || row.AsViolation != nil {
			names = append(names, row.Name)
		}
	}
	return names
}

// enums are the closed sets of values, by type and key.
var enums = map[string][]any{
	"Report.schema":  {model.ReportSchema},
	"Report.verdict": runVerdicts,
	"Group.verdict":  runVerdicts,

	"Answer.state":                enumOf(model.Down, model.Impaired, model.Open, model.Recovered, model.Fine),
	"Answer.scope":                enumOf(model.NodeScope, model.ClusterScope),
	"Answer.certainty":            certainties,
	"Answer.cause_kind":           causeKinds,
	"Answer.failure_point":        hypotheses,
	"Finding.role":                enumOf(model.SymptomRole, model.CauseRole, model.OtherRole),
	"Finding.basis":               bases,
	"Deviation.basis":             bases,
	"Episode.basis":               bases,
	"HypothesisRow.failure_point": hypotheses,
	"HypothesisRow.mark":          enumOf(model.MarkShown, model.MarkBroken, model.MarkUndecided, model.MarkNotReached),
	"Data.risk":                   enumOf(model.NoRisk, model.DataLost, model.DataDiverged, model.DataForced),

	"Incident.state":         faultStates,
	"Incident.certainty":     certainties,
	"Incident.failure_point": hypotheses,
	"Episode.impact":         enumOf(model.NoImpact, model.SlowedBy, model.Blocked, model.Lost),
	"Episode.failure_point":  hypotheses,
	"Episode.gate":           gates(),
	"Cause.kind":             causeKinds,
	"Suspect.name":           hypotheses,
	"Place.gate":             gates(),
	"Place.status":           {"passed", "late", "blocked", "unknown", "down"},

	"HypothesisResult.id":      {"H1", "H2", "H3", "H4", "H5"},
	"HypothesisResult.name":    hypotheses,
	"HypothesisResult.verdict": enumOf(model.Confirmed, model.RuledOut, model.Unknown),
	"Violation.name":           violations(),

	"MemberState.status": enumOf(model.MemberRunning, model.MemberDown, model.MemberStopped, model.MemberUnreachable, model.MemberUnknown),
	"MemberState.joint":  {"old", "new"},
	"MemberState.role":   {"leader", "follower", "candidate", "pre-candidate"},
	"LoggedRole.role":    {"leader", "follower", "candidate", "pre-candidate", "leaderless", "started", "stopped", "failed"},
	"Life.end":           {"runs", "stopped", "died"},
	"RoleTime.role":      {"leader", "candidate"},
	"MessageRow.fate":    {"delivered", "lost", "duplicated", "reordered", "in_flight", "superseded", "not_sent", "unseen_send", "unknown"},
	"StepLatency.step":   enumOf(model.LatencySteps()...),
	"SlowStep.step":      enumOf(model.LatencySteps()...),

	"SceneStep.state": enumOf(model.StepDone, model.StepNotLogged, model.StepExpected, model.StepOmitted, model.StepBlocked, model.StepLost,
		model.StepUnavailable, model.StepRejected, model.StepLate),
	"AccountSpan.account": enumOf(model.WritesAccount, model.LeadershipAccount, model.MembersAccount),
	"AccountSpan.state":   faultStates,
	"WriteAccount.stage":  enumOf(model.ToResult, model.ToCommit, model.EntriesOnly),
	"WriteAccount.newest": enumOf(model.NoWrite, model.WriteSucceeded, model.WriteRefused, model.WriteDegraded, model.WriteFailed,
		model.WriteOverdue, model.WriteNotShown, model.WriteUncovered),
	"MemberAccount.standing": enumOf(model.StandingLevel, model.StandingCatchingUp, model.StandingStalled, model.StandingSilent,
		model.StandingCrashed, model.StandingStopped, model.StandingRemoved, model.StandingOutside, model.StandingDegraded,
		model.StandingNotShown),
	"Overdue.what": enumOf(model.OwedLeader, model.OwedSteadyLeader, model.OwedEntry, model.OwedCommit, model.OwedDurability,
		model.OwedFollowerCommit, model.OwedApply, model.OwedResult, model.OwedRedirect, model.OwedSuccess, model.OwedMember),

	"TestRun.outcome": enumOf(model.TestUnfinished, model.TestPassed, model.TestFailed),
	"StressRun.outcome": enumOf(model.StressPassed, model.StressUnfinished, model.StressNoWrites, model.StressExited, model.StressBehind,
		model.StressNoMajority, model.StressUnreadable, model.StressUnreliable, model.StressLost, model.StressBreach,
		model.StressNonlinearizable, model.StressUnproven),
	"StressFault.kind": enumOf(model.StressKilled, model.StressPaused, model.StressIsolated, model.StressOneWay, model.StressSplit,
		model.StressDelayed),
}
