package where

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/model"
)

// addOtherStep adds the row of a failure point before H1 or after H5.
func (p *Path) addOtherStep(found *model.Findings) {
	point := findPoint(found.Symptom.Point)
	row := func(step string, f fact) []Row {
		return []Row{{Step: step, Point: point.Name, Mark: model.MarkBroken, Counts: cmp.Or(p.given[point], f).text}}
	}

	switch generic.Deref(p.episode.Overdue).What {
	case model.OwedFollowerCommit:
		p.after = []Row{p.newOverdueRow("followers", "the commit index of {node} does not follow the leader's")}
	case model.OwedApply:
		p.after = []Row{p.newOverdueRow("apply", "committed entries are not applied on {node}")}
	case model.OwedResult:
		p.after = []Row{p.newOverdueRow("result", "writes do not succeed on {node}")}
	case model.OwedRedirect:
		p.before = []Row{p.newOverdueRow("proposal", "writes are refused on {node}")}
		p.before[0].Point = catalogue.ProposalDropped.Name
	}

	switch point {
	case catalogue.ProposalDropped:
		p.before = row("proposal", newFact("proposals are rejected before they reach the log"))
	case catalogue.NoLeader:
		p.before = row("election", p.describeElection(found.CauseName()))
	case catalogue.ApplyStalled:
		p.after = row("apply", p.describeApply(found.Symptom.Nodes))
	}
}

func (p *Path) describeApply(nodes []string) fact {
	for _, n := range p.group.Nodes {
		isBehind := n.Applied != nil && *n.Applied < generic.Deref(n.Commit)
		if isBehind && p.episode.IsOngoing() && slices.Contains(nodes, n.Node) {
			return newFact("{} applied up to {} of {}",
				say.Part(say.ForNodes("{node}", []string{n.Node})), say.Reported(*n.Applied), say.Reported(*n.Commit))
		}
	}
	return newFact("committed entries are applied late, or their clients are not told")
}

func (p *Path) describeElection(cause string) fact {
	if cause == causes.OneNodeGroups {
		return newFact("each node elected itself")
	}

	// The counts below are those of the whole log. Without a campaign since the last leader, none is about the incident.
	terms := p.group.Ledgers.Leadership
	awaitsLeader := p.episode.IsOngoing() && generic.Deref(p.episode.Overdue).What == model.OwedLeader
	if last := len(terms) - 1; awaitsLeader && last >= 0 && terms[last].Leader != nil {
		return newFact("no candidate is logged after term {}", say.Reported(terms[last].Term))
	}

	leaders := say.Words("no leader elected")
	if won := len(generic.Filter(terms, func(t model.TermRow) bool { return t.Leader != nil })); won > 0 {
		leaders = say.Clause("{} of {} terms in the logs had a leader", say.Count(won), say.Count(len(terms)))
	}

	isOnlyCreated := cause == causes.DroppedBeforeSend || hidesTransport(p.group)
	for _, request := range []model.MessageType{model.MsgVote, model.MsgPreVote} {
		name := say.Message(msgname.OfGroup(p.group), request)
		switch n := sumPairs(p.group, request); {
		case n.Sent == 0:
		case isOnlyCreated && n.Delivered > 0:
			return newFact("{} {} created, {} received, {}", say.Total(n.Sent), name, say.Total(n.Delivered), leaders)
		case isOnlyCreated:
			return newFact("{} {} created, {}", say.Total(n.Sent), name, leaders)
		case n.Lost > 0:
			return newFact("{} of {} {} not delivered, {}", say.Total(n.Lost), say.Total(n.Sent), name, leaders)
		default:
			return newFact("{} {} sent, {}", say.Total(n.Sent), name, leaders)
		}
	}
	return newFact("no {} logged, {}", say.Message(msgname.OfGroup(p.group), model.MsgVote), leaders)
}

// newOverdueRow returns the broken row of a step after the commit.
func (p *Path) newOverdueRow(step string, template say.Phrase) Row {
	counts := say.ForNodes(template, p.episode.Overdue.Nodes)
	return Row{Step: step, Point: catalogue.ApplyStalled.Name, Mark: model.MarkBroken, Counts: counts}
}
