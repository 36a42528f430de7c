package statuses

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
)

// JudgeEnd returns the claims of the newest outputs about a group's final state. logs is the result of the group's logs, or
// nil. changedAt is the time of their last error, start, stop or leader line.
func (s *outputSet) JudgeEnd(g *model.Group, logs *check.Result, changedAt model.Stamp) (results []*check.Result) {
	all, since, areLogsQuiet := s.listFinalStates(), model.NoStamp, false
	if logs != nil {
		since, areLogsQuiet = logs.Began, logs.Claim.IsAllClear()
	}

	recent := generic.Filter(all, func(x finalState) bool {
		if areLogsQuiet {
			return x.At >= max(since, changedAt)
		}
		return x.At == model.NoStamp || x.At >= since
	})

	if sealed := generic.Filter(recent, func(x finalState) bool { return x.IsSealed }); len(sealed) > 0 {
		return []*check.Result{claimSealed(sealed, len(g.Voters), len(all))}
	}
	if r := s.judgeLatency(g, logs, changedAt); r != nil {
		results = append(results, r)
	}
	if logs == nil {
		return append(results, s.claimKafkaTimeout()...)
	}
	if leaderless := generic.Filter(recent, func(x finalState) bool { return x.LacksLeader != nil }); len(leaderless) > 0 {
		results = append(results, claimNoLeader(g, leaderless))
	}

	if i := slices.IndexFunc(all, func(x finalState) bool { return x.NeverJoined != nil && !x.Responds }); i >= 0 {
		says := "The member list has a voter that never started, " + phrase.Node(all[i].Node) + ". It still counts towards the quorum"
		cause := check.NewCause(causes.GhostVoters, model.ObservedBasis, says+".", []string{all[i].Node}, all[i].NeverJoined)
		results = append(results, check.NewClaim(check.NeverJoined, says, model.Findings{Cause: cause}))
	}

	led := generic.Filter(all, func(x finalState) bool { return x.HasLeader && x.At > changedAt && changedAt != model.NoStamp })
	if since != model.NoStamp && len(led) == len(all) && len(led) >= max(len(g.Voters), 1) {
		results = append(results, claimRecovery(led))
	}

	blamed := logs.Claim.Suspects()
	if running := generic.Filter(all, func(x finalState) bool {
		return x.Responds && x.At != model.NoStamp && since <= x.At && x.At <= changedAt && slices.Contains(blamed, x.Node)
	}); len(running) > 0 {
		nodes, proof := listNodes(running)
		verb := phrase.Plural(len(nodes), "responds", "respond")
		says := "The other members cannot reach " + phrase.Nodes(nodes) + ", which " + verb + " to a status command"
		cause := check.NewCause(causes.Unreachable, model.ProvenBasis, says+".", nodes, proof)
		results = append(results, check.NewClaim(check.Responding, says, model.Findings{Cause: cause}))
	}
	return results
}

// claimKafkaTimeout answers for outputs of Kafka's command that have all timed out. Repeating it would show nothing more.
func (s *outputSet) claimKafkaTimeout() []*check.Result {
	if s.system != model.Kafka || slices.ContainsFunc(s.snapshots, func(l *snapshot) bool { return l.silent == nil }) {
		return nil
	}

	const says = "No leader responded to the command"
	timeout := s.quote(s.snapshots[0].silent, "")
	symptom := check.NewSymptom(model.Open, model.ObservedBasis, says+".", nil, timeout)
	symptom.Steps = []model.AnswerStep{{Says: "Check which controllers are running, and pass their logs to raftdiag."}}
	return []*check.Result{check.NewClaim(check.NoLeaderStatus, says, model.Findings{Symptom: symptom,
		Limits: []string{"The output is the same whether the controllers have no quorum or the address is wrong."}})}
}

func listNodes(list []finalState) (nodes []string, proof []model.Quote) {
	for _, x := range list {
		nodes, proof = append(nodes, x.Node), append(proof, x.Proof...)
	}
	return nodes, proof[:min(len(proof), 3)]
}

func claimSealed(sealed []finalState, voters, listed int) *check.Result {
	nodes, proof := listNodes(sealed)
	says := phrase.Subject(nodes) +
		phrase.Plural(len(nodes), " is running but sealed, so it neither votes nor serves requests",
			" are running but sealed, so they neither vote nor serve requests")
	symptom := check.NewSymptom(model.Impaired, model.ObservedBasis, says+".", nodes, proof)
	cause := check.NewCause(causes.Sealed, model.ObservedBasis, "", nodes, proof)

	if majority.LostWithout(len(nodes), max(voters, listed)) {
		symptom.State = model.Down
		if voters > 1 {
			cause.Summary, says = symptom.Summary, "The cluster has no quorum, so writes fail"
			symptom.Scope, symptom.Summary = model.ClusterScope, says+"."
		}
	}
	return check.NewClaim(check.Sealed, says, model.Findings{Symptom: symptom, Cause: cause})
}

func claimNoLeader(g *model.Group, leaderless []finalState) *check.Result {
	var nodes []string
	var proof []model.Quote
	for _, x := range leaderless {
		nodes, proof = append(nodes, x.Node), append(proof, x.LacksLeader...)
	}

	says := phrase.Subject(nodes) + phrase.Plural(len(nodes), " reports", " report") + " no leader, and the logs do not show why"
	symptom := check.NewSymptom(model.Open, model.ObservedBasis, says+".", nodes, proof)
	symptom.Since = phrase.Stamp(leaderless[0].At)
	if i := slices.IndexFunc(g.Episodes, func(e model.Episode) bool { return e.FailurePoint != nil && e.IsOngoing() }); i >= 0 {
		symptom.State, symptom.Point = model.Down, *g.Episodes[i].FailurePoint
		return check.NewClaim(check.NoLeaderStatus, says, model.Findings{Symptom: symptom})
	}
	return check.NewClaim(check.NoLeaderStatus, says, model.Findings{Symptom: symptom,
		Limits: []string{"One status output does not show whether this persists or was only an election."}})
}

func claimRecovery(led []finalState) *check.Result {
	until := led[0].At
	for _, x := range led {
		until = min(until, x.At)
	}

	const says = "The incident is over"
	_, proof := listNodes(led)
	symptom := check.NewSymptom(model.Recovered, model.ObservedBasis, says+".", nil, proof)
	symptom.Scope, symptom.Until = model.ClusterScope, phrase.Stamp(until)
	symptom.Detail = "Every member has since responded and reported a leader."

	r := check.NewClaim(check.AllLed, says, model.Findings{Symptom: symptom})
	r.To = check.Moment{Time: symptom.Until, Line: r.From.Line}
	return r
}

// A finalState is the state of one member according to the newest outputs.
type finalState struct {
	Node        string
	At          model.Stamp   // of its newest output; NoStamp if unknown
	Responds    bool          // it responded to the last query
	HasLeader   bool          // that output shows a leader, and no failure or alarm
	Proof       []model.Quote // that output
	LacksLeader []model.Quote // set if that output reports no leader
	IsSealed    bool
	NeverJoined []model.Quote // the newest list of members has it as a voter that never started
}

// listFinalStates returns the state of each member that was queried or is a voter.
func (s *outputSet) listFinalStates() (list []finalState) {
	for _, m := range s.members {
		x := finalState{Node: m.Name}
		isListed := slices.Contains(s.voters, m)
		for _, l := range s.snapshots {
			if l.by != m {
				continue
			}

			isListed, x = true, finalState{Node: m.Name, At: l.at}
			hasFault := l.silent != nil || l.noLeader != nil
			for _, e := range l.outputs {
				isSealed := slices.Contains(e.Status.Troubles, causes.Sealed)
				isBetterProof := !x.IsSealed && (x.Proof == nil || len(e.Status.Leader) > 0)
				if isSealed || e.Status.Failed == "" && isBetterProof {
					x.Responds, x.IsSealed, x.Proof = true, isSealed, s.quote(e, "{} responds", nameOf(m))
				}
				hasFault = hasFault || len(e.Status.Troubles) > 0
			}

			if l.noLeader != nil {
				x.LacksLeader = s.quoteLeader(l.noLeader, m.Name+" has no leader")
			}
			x.HasLeader = !hasFault && l.hasLeader()
		}

		if s.listed != nil {
			for _, p := range s.listed.Status.Peers {
				if p.Unknown && !p.Learner && s.findMember(p.Words) == m {
					x.NeverJoined = s.cite(s.listed.Pos.Source, p.Line, m.Name+" has never started")
				}
			}
		}

		if isListed {
			list = append(list, x)
		}
	}
	return list
}
