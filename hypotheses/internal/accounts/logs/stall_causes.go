package logs

import (
	"slices"

	"go.etcd.io/raft/v3/quorum"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// explainEntries explains why the entries of a stall, or of a member that lags, stop where the ledger says.
func explainEntries(x symptom) (found explanation) {
	for _, c := range x.entries {
		// Where an impossible state decides the point, the ledger's own is a consequence.
		if x.violation == nil || c.ruling.Point == x.point {
			found.causes = check.AppendNewCauses(found.causes, c.listCauses()...)
		}
	}
	return found
}

// listCauses has a copy of the entry, on which the search notes its guess.
func (c stalledEntry) listCauses() []model.Cause {
	point := c.ruling.Point
	if point == nil {
		list := mergeCauses(c.in, c.addNodeCauses(c.possibleCauses(c.ruling)))
		for i := range list {
			list[i].Suggested = c.restsOnEndOfLog(&list[i])
		}
		if len(list) == 0 {
			return c.suggestUnsentResponses()
		}
		return list
	}

	found := gateCauses(point, &c, c.blocked)
	if c.isOfOneVoter {
		return mergeCauses(c.in, found)
	}

	// If a majority has the entry, other nodes' faults are no cause.
	if len(found) > 0 || point != catalogue.NoCommitAdvance {
		found = c.addNodeCauses(found)
	}

	list := mergeCauses(c.in, found)
	if len(list) > 0 && list[0].Name == c.guessedCause {
		list[0].Suggested = true
	}
	return list
}

// gateCauses explains why the voters are stopped at the hypothesis's gates.
func gateCauses(h *catalogue.Hypothesis, c *stalledEntry, blocked []*timeline.Place) []cause {
	switch h {
	case catalogue.NoBroadcast:
		return broadcastCauses(c, blocked)
	case catalogue.NoDelivery:
		return deliveryCauses(c, blocked)
	case catalogue.NoResponse:
		return responseCauses(c, blocked)
	case catalogue.NoQuorum:
		return quorumCauses(c, blocked)
	case catalogue.NoCommitAdvance:
		return commitCauses(c)
	}
	return nil
}

// restsOnEndOfLog reports whether the only evidence for a cause is that the logs of its nodes end early.
func (c *stalledEntry) restsOnEndOfLog(x *model.Cause) bool {
	return (x.Name == causes.ProcessPaused || x.Name == causes.NodeDown) && !slices.ContainsFunc(c.Places, func(p timeline.Place) bool {
		onlyEndsEarly := p.Quiet.OK() && !p.Asleep.OK() && !p.Down.OK()
		return !onlyEndsEarly && slices.Contains(x.Nodes, c.NodeName(p.Node))
	})
}

// possibleCauses returns the causes that the logs suggest when the failure point is unknown.
func (c *stalledEntry) possibleCauses(r where.Ruling) []cause {
	var out []cause

	// If a majority of the nodes has the entry, the links to the others are not known to matter.
	from := max(r.From, timeline.Sent)
	if c.Stall.Open && c.Vote(timeline.Matched) == quorum.VoteWon {
		from = max(from, timeline.Matched)
	}
	for g := from; g <= min(r.To, timeline.Matched); g++ {
		if at := c.StoppedAt(g); len(at) > 0 {
			out = append(out, gateCauses(catalogue.PointAt(g), c, at)...)
		}
	}

	for i := range c.Places {
		p := &c.Places[i]
		if p.Asleep.OK() {
			out = append(out, cause{causes.ProcessPaused, []model.NodeID{p.Node},
				say.Format("node {}'s log pauses, then resumes without a restart; the append appears after the pause", say.ID(c, p.Node)),
				check.AddQuotes(c.in.quote(p.Asleep, "the last line before the gap"),
					c.in.quote(p.Asleep.Lane.Proof(p.Asleep.I+1), "the first line after the gap")...)})
		}

		if !p.Quiet.OK() || p.Down.OK() {
			continue
		}

		who := []model.NodeID{p.Node}
		ev := c.in.quote(p.Quiet, "the last recognised line of node {}", say.ID(c, p.Node))
		out = append(out, cause{causes.ProcessPaused, who,
			say.Format("node {}'s log ends abruptly while the leader keeps logging: the process may be paused, unless the log is truncated",
				say.ID(c, p.Node)), ev},
			cause{causes.NodeDown, who,
				say.Format("node {}'s log ends abruptly: the process may have exited, unless the log is truncated", say.ID(c, p.Node)), ev})

		// Sends to a paused process time out. Without such errors, check first whether it runs at all.
		if p.EndsEarly && len(p.Failures) == 0 {
			slices.Reverse(out[len(out)-2:])
		}
	}

	for _, p := range c.DownVoters() {
		out = append(out, c.in.downCause(p.Node, p.Down, p.DownWhy))
	}
	return out
}

// addNodeCauses adds the causes that apply to any hypothesis: nodes that are down, and slow or failing storage.
func (c *stalledEntry) addNodeCauses(found []cause) []cause {
	has := func(name string) bool {
		return slices.ContainsFunc(found, func(o cause) bool { return o.name == name })
	}
	for _, p := range c.Places {
		who := []model.NodeID{p.Node}
		if p.Down.OK() && !has(causes.NodeDown) {
			found = append(found, c.in.downCause(p.Node, p.Down, p.DownWhy))
		}
		if p.Down.OK() {
			found = append(found, c.in.panicCauses(p.Node)...)
		}
		if p.Lane == nil || p.Stop == timeline.Committed {
			continue
		}

		lo, hi := p.Lane.Bounds()
		if p.Lane == c.Stall.Tenure.Lane {
			lo, hi = c.Stall.From, c.Stall.To
		}

		hasDiskCause := has(causes.SlowDisk) || has(causes.DiskFull)
		if q, ok := p.Lane.Last(model.StorageFailed, hi); ok && q.I >= lo && !hasDiskCause {
			found = append(found, c.in.storageErrorCause(q))
		}

		if q, ok := p.Lane.Last(model.Slow, hi); ok && q.I >= lo && !has(causes.SlowDisk) {
			if where.IsAboutStorage(q.Event().Text) {
				found = append(found, cause{causes.SlowDisk, who,
					say.Format("node {} reports: {}[[ took {}]]", say.ID(c, p.Node), sayText(q), say.Took(q)),
					c.in.quote(q, "slow storage")})
			}
		}
	}
	return found
}

// slowLoopCause returns the name of the cause if the leader repeatedly reports slow operations during the stall, or "".
func (c *stalledEntry) slowLoopCause() string {
	switch storage, other := c.CountSlowOperations(); {
	case storage >= c.in.patience.Rounds:
		return causes.SlowDisk
	case storage+other >= c.in.patience.Rounds:
		return causes.Overloaded
	}
	return ""
}
