package verify

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// An Input is some findings, which have a symptom, with what they are checked against.
type Input struct {
	model.Findings
	Data      *model.Data   // the nodes' stored data, compared; may be nil
	Withdrawn []model.Claim // those that earlier findings made in their place

	Group  *model.Group // for its member table, its message counts, its leaders and its verdict
	Events *Events      // nil where the answer rests on Raft messages or status outputs

	IsHeuristic func(source string) bool // whether a log was parsed heuristically; may be nil

	System     model.System // that wrote the logs
	IsUntested bool         // raftdiag has not been run against that system, or could not identify it

	statusOf map[string]model.MemberStatus // from the member table; nil until it is needed
}

// About returns the input for other findings of the same group.
func (in Input) About(found model.Findings) Input {
	return Input{found, in.Data, in.Withdrawn, in.Group, in.Events, in.IsHeuristic, in.System, in.IsUntested, in.statusOf}
}

// checks says for each kind of claim why it does not hold, or returns the empty string.
var checks = map[model.ClaimKind]func(*Input, model.Claim) string{
	model.ClaimMember:       checkMember,
	model.ClaimDown:         checkDown,
	model.ClaimAbsent:       checkAbsent,
	model.ClaimRunning:      checkRunning,
	model.ClaimMajorityDown: checkMajorityDown,
	model.ClaimQuorumLost:   checkQuorumLost,
	model.ClaimFailurePoint: checkFailurePoint,
	model.ClaimNoLeader:     checkNoLeader,
	model.ClaimLeader:       checkLeader,
	model.ClaimTable:        checkTable,
	model.ClaimReported:     checkReported,
	model.ClaimCeased:       checkCeased,
	model.ClaimUnled:        checkUnled,
	model.ClaimLed:          checkLed,
	model.ClaimRestarted:    checkRestarted,
	model.ClaimPartition:    checkPartition,
	model.ClaimRecovered:    checkRecovered,
	model.ClaimFine:         checkFine,
	model.ClaimVerdict:      checkVerdict,
	model.ClaimSince:        checkSince,
	model.ClaimCurrent:      checkCurrent,
	model.ClaimDuration:     checkDuration,
	model.ClaimCount:        checkCount,
	model.ClaimCrashLoop:    checkCrashLoop,
	model.ClaimRepair:       checkRepair,
	model.ClaimProven:       checkProven,
	model.ClaimStated:       checkStated,
	model.ClaimInferred:     checkInferred,
	model.ClaimExact:        checkExact,
	model.ClaimUnsafe:       checkUnsafe,
}

// A Failure is a claim that does not hold. Its Reason says why.
type Failure struct {
	model.Claim
	IsHeadline bool // the headline states it; else a typed field does
}

// FindFailure returns the first claim of the answer that does not hold, or nil. Those about the state come first.
func (in *Input) FindFailure() *Failure {
	claims := in.listClaims()
	if in.Symptom.Claim != nil {
		claims = slices.Insert(claims, 0, *in.Symptom.Claim)
	}

	for i, c := range claims {
		c.Reason = checks[c.Kind](in, c)
		if c.Reason != "" {
			return &Failure{c, i == 0 && in.Symptom.Claim != nil}
		}
	}
	return nil
}

// needRunningNodes are the causes that state that their nodes run.
var needRunningNodes = []string{causes.Sealed, causes.NodeErrorState, causes.Partition, causes.OneWayPartition}

// listClaims returns the claims that the typed fields of the answer make. A cause that is marked as a guess claims
// only its kind, and that the member table does not refute it.
func (in *Input) listClaims() (claims []model.Claim) {
	add := func(isMade bool, kind model.ClaimKind, nodes ...string) {
		if isMade {
			claims = append(claims, model.Claim{Kind: kind, Nodes: nodes})
		}
	}
	isFailing := in.State() == model.Down || in.State() == model.Impaired
	cause, guess, suspects := in.CauseName(), "", in.Suspects()
	if in.Certainty() == model.Possible {
		cause, guess = "", cause
	}
	var blamed []string
	if in.Cause != nil {
		blamed = in.Cause.Nodes
	}
	isProven := cause != "" && in.Certainty() == model.Proven
	// The member table must agree with an incident for as long as its episode is open; the lines, until the answer's end.
	isUnended := isFailing && in.Symptom.Until == nil
	lasts := isUnended
	if e := in.FindEpisode(); e != nil {
		isOpenInLines := isUnended && in.Events != nil
		lasts = isOpenInLines || isFailing && e.IsOngoing()
	}

	isSeenByClients := in.Group.Stress != nil && in.Group.Stress.Outcome.Verdict() == model.Unsafe // that needs no line
	add(in.Symptom.IsUnsafe && !isSeenByClients, model.ClaimUnsafe)
	add(in.State() == model.Fine, model.ClaimFine)
	add(in.State() == model.Recovered, model.ClaimRecovered)
	add(isFailing, model.ClaimVerdict)
	add(isUnended && in.Events != nil && in.Scope() == model.ClusterScope, model.ClaimTable)
	add(isUnended && in.Events != nil && in.Symptom.Claim == nil, model.ClaimReported, in.Nodes()...)
	// An open answer without nodes or quotes states only what is unknown, as does one that replaces a withdrawn claim.
	isOpenAboutNodes := in.State() == model.Open && len(in.Nodes()) > 0 && len(in.Lines()) > 0 && len(in.Withdrawn) == 0
	add(isOpenAboutNodes && in.Events != nil && in.Symptom.Claim == nil, model.ClaimReported, in.Nodes()...)
	if in.Symptom.Claim != nil {
		add(true, model.ClaimMember, in.Symptom.Claim.Nodes...)
	}
	add(cause != "" && in.State() != model.Fine, model.ClaimMember, suspects...)
	add(in.Point() != "", model.ClaimFailurePoint)
	add(lasts && cause == causes.DeadVoters, model.ClaimMajorityDown, suspects...)
	add(lasts && causes.Has(cause, causes.NodeIsDown), model.ClaimAbsent, suspects...)
	add(lasts && causes.Has(guess, causes.NodeIsDown), model.ClaimAbsent, blamed...)
	impliesExit := causes.Has(cause, causes.NodeIsDown) && (isProven || !causes.Has(cause, causes.LacksQuorum))
	add(lasts && impliesExit, model.ClaimDown, suspects...)
	explainsExit := in.Symptom.Claim != nil && (in.Symptom.Claim.Kind == model.ClaimDown || in.Symptom.Claim.Kind == model.ClaimCrashLoop)
	add(lasts && !explainsExit && slices.Contains(needRunningNodes, cause), model.ClaimRunning, suspects...)
	add(lasts && !explainsExit && slices.Contains(needRunningNodes, guess), model.ClaimRunning, blamed...)
	add(isUnended && cause == causes.QuorumLost, model.ClaimQuorumLost)
	add(isUnended && isPartition(cause), model.ClaimPartition, suspects...)
	add(cause != "" && len(blamed) > 0, model.ClaimRepair, blamed...)
	add(isUnended && cause != "", model.ClaimCurrent)
	add(isProven && isFailing, model.ClaimProven)
	if in.CauseName() != "" && in.Cause.Basis != "" {
		add(true, model.ClaimExact)
		add(in.Cause.Basis == model.ObservedBasis, model.ClaimStated)
		add(in.Cause.Basis == model.InferredBasis, model.ClaimInferred)
		add(isPartition(in.CauseName()) && in.passesHeartbeats(), model.ClaimPartition)
	}
	add(in.Since() != nil, model.ClaimSince)
	return claims
}

func isPartition(cause string) bool {
	return cause == causes.Partition || cause == causes.OneWayPartition
}

// FindEpisode returns the episode that the answer is about, or nil.
func (in *Input) FindEpisode() *model.Episode {
	if i := in.Episode(); i != nil && *i >= 0 && *i < len(in.Group.Episodes) {
		return &in.Group.Episodes[*i]
	}
	return nil
}

// unless returns the reason if a claim does not hold.
func unless(holds bool, reason string) string {
	if holds {
		return ""
	}
	return reason
}
