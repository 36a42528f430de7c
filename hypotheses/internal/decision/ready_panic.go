package decision

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/mistakes"
	"github.com/raftdiag/raftdiag/model"
)

// unfinishedReady matches the assertions of RawNode::ready and Raft::become_leader that a new leader's earlier entries were
// reported as persisted. They have no message, so only their place in a released crate identifies them.
var unfinishedReady = regexp.MustCompile(
	`\braft-0\.(7\.0.src.(raw_node\.rs:49[67]|raft\.rs:1214)|6\.0.src.(raw_node\.rs:46[23]|raft\.rs:1170)):`)

// explainReadyPanics gives the episodes that rest on such a panic their cause, since a restarted node would panic again.
func explainReadyPanics(groups []model.Group, ends check.Endings) {
	const mistake, says = "ready-not-advanced", "raft-rs panicked in a new leader: an earlier Ready was not stored and advanced"
	for i := range groups {
		g := &groups[i]
		for k := range g.Episodes {
			e := &g.Episodes[k]
			c := model.Cause{Name: causes.ReadyNotDrained, Summary: says, Proven: true, Kind: model.StatedCause}
			for _, other := range e.Causes {
				if at := slices.IndexFunc(other.Evidence, isReadyPanic); at >= 0 {
					c.Nodes = other.Nodes
					c.Evidence = []model.Quote{other.Evidence[at]}
				}
			}

			if c.Evidence == nil || !e.IsOngoing() {
				continue
			}

			e.Explanation = nil // it only says that a node panicked
			c.Remedy = mistakes.Advice(mistake, model.RaftRs)
			e.Mistake, e.Summary, e.Remedy, e.Causes = mistake, says, c.Remedy, check.PutFirst(e.Causes, []model.Cause{c})
			if end := ends.FindLogEnd(g.Group); end != nil {
				end.Causes, end.Claim = []model.Cause{c}, blameReadyPanic(end.Claim, c)
			}
		}
	}
}

// blameReadyPanic returns a claim with the symptom of another, and the panic as its cause.
func blameReadyPanic(claim *check.Claim, c model.Cause) *check.Claim {
	cause := check.NewCause(c.Name, model.ObservedBasis, c.Summary+".", c.Nodes, c.Evidence)
	cause.Steps = []model.AnswerStep{{Says: c.Remedy, Run: []string{}}}

	// The panic is certain, but it explains the symptom no better than the exit did.
	cause.Certainty = cmp.Or(generic.Deref(claim.Cause).Certainty, claim.Symptom.Certainty)
	return &check.Claim{Findings: model.Findings{Symptom: claim.Symptom, Cause: cause, Others: claim.Others, Limits: claim.Limits},
		Source: claim.Source, IsAtStart: claim.IsAtStart}
}

func isReadyPanic(q model.Quote) bool {
	if !strings.Contains(q.Text, "raft-0.") { // only for speed
		return false
	}
	return unfinishedReady.MatchString(q.Text)
}
