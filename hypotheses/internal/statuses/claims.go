package statuses

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses/internal/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/generic"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// JudgeEnd returns the claims of the newest outputs about a group's final state. logs is the result of the group's logs, or
// nil. changedAt is the time of their last error, start, stop or leader line.
func (s *Outputs) JudgeEnd(g *raftdiag.Group, logs *check.Result, changedAt raftdiag.Stamp) (results []*check.Result) {
	all, since, isCalm := s.listStandings(), raftdiag.NoStamp, false
	if logs != nil {
		since, isCalm = logs.Began, answer.IsCalm(&logs.Claim.Answer)
	}
	recent := generic.Filter(all, func(x standing) bool {
		if isCalm {
			return x.At >= max(since, changedAt)
		}
		return x.At == raftdiag.NoStamp || x.At >= since
	})
	if sealed := generic.Filter(recent, func(x standing) bool { return x.IsSealed }); len(sealed) > 0 {
		return []*check.Result{claimSealed(sealed, len(g.Voters), len(all))}
	}
	if r := s.judgeLatency(g, logs, changedAt); r != nil {
		results = append(results, r)
	}
	if logs == nil {
		return results
	}
	if leaderless := generic.Filter(recent, func(x standing) bool { return x.LacksLeader != nil }); len(leaderless) > 0 {
		results = append(results, claimNoLeader(g, leaderless))
	}
	if i := slices.IndexFunc(all, func(x standing) bool { return x.NeverJoined != nil && !x.Answers }); i >= 0 {
		results = append(results, check.NewClaim(answer.NeverJoined, raftdiag.Answer{
			Cause: new("ghost-voters"), CauseNodes: []string{all[i].Node}, Proof: all[i].NeverJoined,
			Because: "The member list has a voter that never started, " + phrase.Node(all[i].Node) + ". It still counts towards the quorum."}))
	}
	led := generic.Filter(all, func(x standing) bool { return x.HasLeader && x.At > changedAt && changedAt != raftdiag.NoStamp })
	if since != raftdiag.NoStamp && len(led) == len(all) && len(led) >= max(len(g.Voters), 1) {
		results = append(results, claimRecovery(led))
	}
	blamed := answer.CauseNodes(&logs.Claim.Answer)
	if running := generic.Filter(all, func(x standing) bool {
		isDuringIncident := x.At != raftdiag.NoStamp && since <= x.At && x.At <= changedAt
		return x.Answers && isDuringIncident && slices.Contains(blamed, x.Node)
	}); len(running) > 0 {
		nodes, proof := listNodes(running)
		verb := phrase.Plural(len(nodes), "responds", "respond")
		results = append(results, check.NewClaim(answer.Responding, raftdiag.Answer{Cause: new("unreachable"), CauseNodes: nodes, Proof: proof,
			Because: "The other members cannot reach " + phrase.Nodes(nodes) + ", which " + verb + " to a status command."}))
	}
	return results
}

func listNodes(list []standing) (nodes []string, proof []raftdiag.Quote) {
	for _, x := range list {
		nodes, proof = append(nodes, x.Node), append(proof, x.Proof...)
	}
	return nodes, proof[:min(len(proof), 3)]
}

func claimSealed(sealed []standing, voters, listed int) *check.Result {
	nodes, proof := listNodes(sealed)
	a := raftdiag.Answer{State: raftdiag.Impaired, Nodes: nodes, Cause: new("sealed"), CauseNodes: nodes, Proof: proof}
	a.Headline = phrase.Subject(nodes) +
		phrase.Plural(len(nodes), " is running but sealed, so it neither votes nor serves requests.",
			" are running but sealed, so they neither vote nor serve requests.")
	if 2*len(nodes) >= max(voters, listed) {
		if a.State = raftdiag.Down; voters > 1 {
			a.Scope, a.Headline, a.Because = raftdiag.ClusterScope, "The cluster has no quorum, so writes fail.", a.Headline
		}
	}
	return check.NewClaim(answer.Sealed, a)
}

func claimNoLeader(g *raftdiag.Group, leaderless []standing) *check.Result {
	a := raftdiag.Answer{State: raftdiag.Open, Since: phrase.Stamp(leaderless[0].At),
		Unknown: []string{"One status output does not show whether this persists or was only an election."}}
	for _, x := range leaderless {
		a.Nodes, a.Proof = append(a.Nodes, x.Node), append(a.Proof, x.LacksLeader...)
	}
	a.Headline = phrase.Subject(a.Nodes) + phrase.Plural(len(a.Nodes), " reports", " report") + " no leader, and the logs do not show why."
	if i := slices.IndexFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.FailurePoint != nil && e.IsOngoing() }); i >= 0 {
		a.State, a.FailurePoint, a.Unknown = raftdiag.Down, g.Episodes[i].FailurePoint, nil
	}
	return check.NewClaim(answer.NoLeaderStatus, a)
}

func claimRecovery(led []standing) *check.Result {
	until := led[0].At
	for _, x := range led {
		until = min(until, x.At)
	}
	_, proof := listNodes(led)
	r := check.NewClaim(answer.AllLed, raftdiag.Answer{State: raftdiag.Recovered, Scope: raftdiag.ClusterScope, Until: phrase.Stamp(until),
		Proof: proof, Headline: "The incident is over.", Detail: "Every member has since responded and reported a leader."})
	r.To = check.Moment{Time: r.Claim.Until, Line: r.From.Line}
	return r
}
