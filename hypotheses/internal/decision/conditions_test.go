package decision

import (
	"testing"

	"github.com/raftdiag/raftdiag/hypotheses/internal/decision/verify"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/statuses"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/follow"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/openraft"
	"github.com/raftdiag/raftdiag/internal/dev/facts"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// A scene has the inputs of all conditions. testdata/conditions sets its fields.
type scene struct {
	Report      model.Report
	Group       model.Group
	Other       model.Group
	Best, Claim check.Claim
	Calls       check.Calls
	Loss        follow.Loss
	HasFailed   bool

	Run      tracedRun
	Ending   ending
	Evidence Evidence
	Fault    openraft.Fault
	Server   []serverlogs.Result
	Pack     *systems.Pack
	Status   check.Result
	History  *history.History
	Losses   []follow.Loss // beside Loss

	IsNeeded bool
}

// An ending says the same of every stall.
type ending struct{ Injected, Leaderless, Healed bool }

func (e ending) IsInjected(*model.Episode) bool    { return e.Injected }
func (e ending) NeedsElection(*model.Episode) bool { return e.Leaderless }
func (e ending) HasHealed(*model.Episode) bool     { return e.Healed }

func (s *scene) answer() *model.Answer       { return &s.Best.Answer }
func (s *scene) deviation() *model.Deviation { return &s.Group.Replay.Deviations[0] }
func (s *scene) lead() *check.Lead           { return &s.Calls.Leads[0] }
func (s *scene) pair() *pair                 { return &pair{&s.Group, s.Best, s.Claim} }
func (s *scene) decider() *Decider           { return New(&s.Report) }

func (s *scene) episode() *model.Episode {
	if len(s.Group.Episodes) == 0 {
		return nil
	}
	return &s.Group.Episodes[0]
}

func (s *scene) trial() *trial {
	return &trial{Calls: &s.Calls, outcome: s.Group.TestRun.Outcome, stall: s.episode(), hasFailed: s.HasFailed}
}

// A step runs one function on a scene, and returns its result. One that changes the scene returns that.
type step = func(*scene) any

func ofPair[T any](f func(*pair) T) step { return func(s *scene) any { return f(s.pair()) } }
func then(f func(pair) check.Claim) step { return func(s *scene) any { return f(*s.pair()) } }

func ofLead[T any](f func(*trial, *check.Lead) T) step {
	return func(s *scene) any { return f(s.trial(), s.lead()) }
}

func ofGroup[T any](f func(*Decider, *model.Group) T) step {
	return func(s *scene) any { return f(s.decider(), &s.Group) }
}

func ofFirst(f func(*Decider, *model.Group, *model.Deviation) model.Answer) step {
	return func(s *scene) any { return f(s.decider(), &s.Group, s.deviation()) }
}

func changes(f func(*scene)) step {
	return func(s *scene) any {
		f(s)
		return s
	}
}

func edits(f func(*model.Answer, *model.Group)) step {
	return changes(func(s *scene) { f(s.answer(), &s.Group) })
}

var steps = map[string]step{
	"isSlowdown": ofPair(isSlowdown), "hasNoFinding": ofPair(hasNoFinding), "isStatusUndecided": ofPair(isStatusUndecided),
	"isExplainedByLatency": ofPair(isExplainedByLatency), "isOfMetricsAlone": ofPair(isOfMetricsAlone), "isHealthy": ofPair(isHealthy),
	"isAtStart": ofPair(isAtStart), "isUnexplained": ofPair(isUnexplained), "isClearOrUndecided": ofPair(isClearOrUndecided),
	"isUndecided": ofPair(isUndecided), "hasProvenSealed": ofPair(hasProven("sealed")), "hasProvenFault": ofPair(hasProvenFault),
	"hasCauseBesideDamage": ofPair(hasCauseBesideDamage), "isAboutAbsence": ofPair(isAboutAbsence),
	"missesClaimedNodes": ofPair(missesClaimedNodes), "blamesOnlyClaimedNodes": ofPair(blamesOnlyClaimedNodes),

	"replaceSlowdown": then(replaceSlowdown), "narrowSlowdown": then(narrowSlowdown), "weaken": then(weaken), "seal": then(seal),
	"recovery": then(recovery),

	"isOvercome": ofLead((*trial).isOvercome), "isRepaired": ofLead((*trial).isRepaired), "touchesFailure": ofLead((*trial).touchesFailure),
	"needsLoop": ofLead((*trial).needsLoop), "needsMessages": ofLead((*trial).needsMessages), "suffices": ofLead((*trial).suffices),
	"isEstablished": ofLead((*trial).isEstablished), "weigh": ofLead((*trial).weigh), "precedesViolation": ofLead((*trial).precedesViolation),

	"decidesNothing": ofGroup((*Decider).decidesNothing), "derive": ofGroup((*Decider).derive),

	"ofBrokenCall": ofFirst((*Decider).ofBrokenCall), "ofSuspectCall": ofFirst((*Decider).ofSuspectCall),
	"ofDeviation": ofFirst((*Decider).ofDeviation),

	"addPending": edits(addPending), "askForLongerTrace": edits(askForLongerTrace), "reportPanic": edits(reportPanic),
	"excuseStoppedNodes": edits(excuseStoppedNodes), "reportStacks": edits(reportStacks), "preferSendError": edits(preferSendError),

	"addRuling":        changes(func(s *scene) { s.decider().addRuling(s.answer(), &s.Group) }),
	"addSymptoms":      changes(func(s *scene) { addSymptoms(&s.Group, &s.Other) }),
	"askNoMoreOfTrace": changes(func(s *scene) { askNoMoreOfTrace(&s.Group) }),
	"limitHeuristic":   edits(limitHeuristic),
	"confirmSending":   changes(func(s *scene) { confirmSending(s.episode(), s.Loss, append(s.Losses, s.Loss)) }),
	"addFollowed": changes(func(s *scene) {
		addFollowed(&s.Group, follow.Findings{Deviations: []model.Deviation{s.Loss.Deviation}}, s.Group.TestRun.Outcome)
	}),
	"closeWithCommits": changes(func(s *scene) {
		closeWithCommits(&s.Group, &statuses.CommitRise{Since: check.Moment{Time: s.Claim.Since, Line: &model.Where{}}})
	}),

	"hidesBlockedWrites": func(s *scene) any { return hidesBlockedWrites(s.answer(), &s.Group) },
	"isHalted":           func(s *scene) any { return s.trial().isHalted([]*check.Lead{s.lead()}) },
	"concludeCause":      func(s *scene) any { return s.trial().conclude(s.lead(), isCause) },
	"findStall":          func(s *scene) any { return findStall(&s.Group) },
	"findLongWait":       func(s *scene) any { return findLongWait(s.Group.Replay) },
	"addDeviation":       func(s *scene) any { return len(addDeviation(s.Group.Replay.Deviations, s.Loss.Deviation)) },
	"weighLoss":          func(s *scene) any { return weighLoss(s.Loss, s.episode(), s.Group.TestRun.Outcome) },
	"isBlockedBy":        func(s *scene) any { return isBlockedBy(s.episode(), s.Loss) },
	"mergeFollowed": func(s *scene) any {
		return mergeFollowed(s.Group.Replay.Deviations, []model.Deviation{s.Loss.Deviation})[0].Rule
	},
	"isLoss":            func(s *scene) any { return isLoss(*s.episode()) },
	"isOutsideRaft":     func(s *scene) any { return isOutsideRaft(*s.episode()) },
	"isStuck":           func(s *scene) any { return isStuck(s.episode()) },
	"isAlike":           func(s *scene) any { return isAlike(&s.Other.Episodes[0], s.episode()) },
	"isTransportError":  func(s *scene) any { return isTransportError(s.episode().Causes[0]) },
	"isCauseOfAnswer":   func(s *scene) any { return isCauseOfAnswer(&s.Group, 0) },
	"isCleared":         func(s *scene) any { return isCleared(&s.Group) },
	"hasOtherViolation": func(s *scene) any { return hasOtherViolation(&s.Group) },
	"canDecide":         func(s *scene) any { return canDecide(s.Group) },
	"isFinalStop":       func(s *scene) any { return isFinalStop(&s.Group, s.episode(), false) },
	"hasCaughtUp":       func(s *scene) any { return hasCaughtUp(&s.Group, s.episode().Causes[0]) },
	"isConcurrent":      func(s *scene) any { return isConcurrent(s.episode(), &s.Other.Episodes[0]) },
	"includesBlocked":   func(s *scene) any { return includesBlocked(s.deviation(), &s.Loss.Deviation) },
	"kindOfDeviation":   func(s *scene) any { return kindOfDeviation(s.deviation()) },
	"groupHeadline":     func(s *scene) any { return groupHeadline(&s.Group) },
	"hasRows":           func(s *scene) any { return s.decider().rule(s.answer(), &s.Group).Rows != nil },
	"firstRow":          func(s *scene) any { return s.decider().rule(s.answer(), &s.Group).Rows[0] },
	"hasIncident":       func(s *scene) any { return s.decider().OfIncident(&s.Group, &s.Group.Incidents[0]) != nil },
	"supportEpisode": func(s *scene) any {
		return supportEpisode(&s.Group, &statuses.Finding{Result: &check.Result{}, About: catalogue.NoQuorum})
	},

	"hasFailed": func(s *scene) any { return s.Run.hasFailed(s.Group.Episodes) },
	"callsExpect": func(s *scene) any {
		return callStaging{test: s.Run.Test, isCut: s.Run.IsCut}.Expects(s.episode(), check.OwnStep)
	},
	"isOfStoppedMember": func(s *scene) any { return isOfStoppedMember(s.episode(), s.Calls.Stopped) },
	"isInFlight":        func(s *scene) any { return isInFlight(s.episode(), s.Evidence.Followed) },
	"Combine":           func(s *scene) any { return Combine(&s.Evidence) },
	"newGroup":          func(s *scene) any { return s.Evidence.newGroup(s.Evidence.Logs) },
	"rankCalls": func(s *scene) any {
		return rankCalls(&s.Calls, new(model.Group), s.Group.TestRun.Outcome, s.HasFailed)
	},
	"concludeAside":    func(s *scene) any { return s.trial().conclude(s.lead(), isAside) },
	"isHaltedAlone":    func(s *scene) any { return s.trial().isHalted(nil) },
	"isWorse":          func(s *scene) any { return isWorse(s.answer(), &s.Group, &s.Claim.Answer, &s.Other) },
	"isUntested":       func(s *scene) any { return s.decider().isUntested },
	"findWorstDecided": func(s *scene) any { return findWorstDecided(s.Report.Groups) },
	"listLines":        func(s *scene) any { return len(listLines(s.History.Evidence)) },
	"chooseFirst": func(s *scene) any {
		first, _ := s.decider().chooseFirst(&s.Group, []check.Claim{s.Best})
		return first
	},

	"relateToTest":     edits(relateToTest),
	"areBreachesAside": func(s *scene) any { return areBreachesAside(&s.Group, s.Group.TestRun.Failure) },
	"paperExpects": func(s *scene) any {
		origin := map[bool]check.Origin{true: check.OwnError}[s.HasFailed]
		return paperStaging{s.Ending, s.Group.Replay.IsExplained(), s.Evidence.Options.HidesCommits}.Expects(s.episode(), origin)
	},
	"isAboutViolation": func(s *scene) any {
		v, _ := findSubject(&s.Group)
		return v != nil
	},

	"ofJournal":           func(s *scene) any { return s.decider().ofJournal(&s.Group) },
	"showsWhyRunFailed":   func(s *scene) any { return showsWhyRunFailed(&s.Group) },
	"saysLessThanJournal": func(s *scene) any { return saysLessThanJournal(s.answer(), s.Group.Stress) },
	"hidesTransport":      func(s *scene) any { return s.Evidence.StagingOfCalls().(callStaging).hidesTransport },
	"limitToCalls":        edits(limitToCalls), "withdrawAllClear": edits(withdrawAllClear),
	"noteStagedStall": changes(func(s *scene) { noteStagedStall(&s.Group, s.Other.Episodes, s.Ending) }),
	"limitByKind": changes(func(s *scene) {
		limitByKind(verify.Input{Answer: s.answer(), Group: &s.Group, System: s.Report.System})
	}),
	"Publish":          changes(func(s *scene) { Publish(&s.Group, s.Report.System, true) }),
	"findOpenPoints":   changes(func(s *scene) { findOpenPoints(&s.Group) }),
	"Fill":             changes(func(s *scene) { s.decider().Fill() }),
	"setHeadlines":     changes(func(s *scene) { setHeadlines(&s.Report) }),
	"SetReportVerdict": changes(func(s *scene) { SetReportVerdict(&s.Report, 0) }),
	"addOtherEpisodes": changes(func(s *scene) { s.decider().addOtherEpisodes(s.answer(), &s.Group, s.episode(), nil) }),
	"preferSymptoms": changes(func(s *scene) {
		preferSymptoms(&s.Group, &serverlogs.Result{Group: s.Other, End: &check.Result{Claim: &s.Claim}}, check.Endings{}, false)
	}),
	"addAlso":        changes(func(s *scene) { addAlso(s.answer(), s.Claim.Headline) }),
	"addLosses":      changes(func(s *scene) { addFollowed(&s.Group, follow.Findings{Losses: []follow.Loss{s.Loss}}, model.NoTest) }),
	"requireCommits": changes(func(s *scene) { requireCommits(s.answer(), s.Pack) }),
	"MergeOpenraft": changes(func(s *scene) {
		ends := check.Endings{}
		MergeOpenraft(&s.Group, ends, &openraft.Result{Fault: &s.Fault})
		s.Best = *ends[""][0].Claim
	}),
	"explainReadyPanics":  changes(func(s *scene) { explainReadyPanics([]model.Group{s.Group}, nil) }),
	"doubtHealthByStacks": changes(func(s *scene) { doubtHealthByStacks(&s.Group) }),
	"leaveTransportOpen":  changes(func(s *scene) { leaveTransportOpen(s.episode()) }),
	"rankAgain":           changes(func(s *scene) { rankAgain(&s.Group) }),
	"SumUpRest":           changes(func(s *scene) { SumUpRest(&s.Group, 1) }),
	"withdrawCause":       edits(withdrawCause),
	"recordEpisode":       changes(func(s *scene) { recordEpisode(&s.Group, &s.Status, s.answer()) }),
	"Weigh": changes(func(s *scene) {
		var results []*check.Result
		if s.Status.Claim != nil {
			results = append(results, &s.Status)
		}
		Weigh(&s.Group, results, s.IsNeeded, &Verifier{})
	}),
	"verify": changes(func(s *scene) {
		o := s.Evidence.Options
		v := Verifier{Histories: history.Histories{history.Build(nil, o)}, System: o.System}
		v.verify(&s.Group)
	}),
	"MergeServerLogs": changes(func(s *scene) {
		s.Report.Groups = MergeServerLogs(s.Report.Groups, check.Endings{}, s.Server, s.Evidence.Options)
	}),
	"addStatusFaults": changes(func(s *scene) {
		addStatusFaults(&s.Group, []statuses.Finding{{Result: &s.Status, About: catalogue.NoLeader, Lines: []model.Quote{{Line: 1}}}})
	}),
	"addQuestions": changes(func(s *scene) {
		about := generic.Filter(catalogue.Points, func(h *catalogue.Hypothesis) bool { return h.Name == *s.Claim.FailurePoint })
		addQuestions(&s.Group, []*statuses.Question{{Ask: "wait", About: about}})
	}),
	"takesSymptomsClaim": func(s *scene) any {
		ends := check.Endings{}
		preferSymptoms(&s.Group, &serverlogs.Result{Group: s.Other, End: &check.Result{Claim: &s.Claim}}, ends, false)
		return len(ends) > 0
	},
}

// Each clause of a condition has a case in which it alone decides.
func TestConditions(t *testing.T) {
	facts.Run(t, "testdata/conditions", steps, map[string]any{
		"LogEnd": check.LogEnd, "Episodes": check.Episodes, "UnknownError": check.UnknownError,
		"OtherEffect": check.OtherEffect, "LosesMessages": check.LosesMessages, "StopsLoop": check.StopsLoop, "Panics": check.Panics,
		"NeverCampaigns": check.NeverCampaigns, "RejectsWrites": check.RejectsWrites, "ReturnsError": check.ReturnsError,
		"MsgApp": model.MsgApp, "MsgAppResp": model.MsgAppResp, "MsgHeartbeat": model.MsgHeartbeat, "MsgVote": model.MsgVote,
		"MsgHeartbeatResp": model.MsgHeartbeatResp,
		"MsgProp":          model.MsgProp, "MsgSnap": model.MsgSnap, "BeforeSend": follow.BeforeSend, "AfterSend": follow.AfterSend,
		"isCause": isCause, "isRecordedCause": isRecordedCause, "isSuspect": isSuspect, "isOmitted": isOmitted, "isAside": isAside,
		"precedesViolation": precedesViolation, "RuledOut": model.RuledOut, "Impaired": check.Impaired, "Damage": check.Damage,
		"Directories": check.Directories, "Hint": model.Hint, "ClaimCeased": model.ClaimCeased,
	})
}
