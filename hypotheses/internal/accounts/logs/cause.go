package logs

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A cause is a model.Cause before mergeCauses has merged it with others of its name and added the remedy.
type cause struct {
	name     string
	nodes    []model.NodeID
	summary  string
	evidence []model.Quote
}

// mergeCauses converts causes for the report, merging those with the same name. The summary has one clause for each set of nodes.
func mergeCauses(namer model.Namer, list []cause) []model.Cause {
	out := []model.Cause{}
	for k, c := range list {
		isSame := func(o cause) bool { return o.name == c.name && slices.Equal(o.nodes, c.nodes) }
		i := slices.IndexFunc(out, func(o model.Cause) bool { return o.Name == c.name })
		if i < 0 {
			doc := causes.Get(c.name)
			out = append(out, model.Cause{Name: c.name, Nodes: []string{}, Summary: c.summary, Evidence: []model.Quote{}, Remedy: doc.Remedy})
			i = len(out) - 1
		} else if !slices.ContainsFunc(list[:k], isSame) {
			out[i].Summary += "; " + c.summary
		}
		addNodes(namer, &out[i], c.nodes...)
		if len(out[i].Evidence) < 6 {
			out[i].Evidence = check.AddQuotes(out[i].Evidence, c.evidence...)
		}
	}
	return out
}

// addNodes adds the nodes that c does not name yet.
func addNodes(namer model.Namer, c *model.Cause, nodes ...model.NodeID) {
	for _, n := range nodes {
		if s := namer.NodeName(n); !slices.Contains(c.Nodes, s) {
			c.Nodes = append(c.Nodes, s)
		}
	}
}

// downVotersCause returns the cause for voters that are down, and without which there is no quorum.
func downVotersCause(namer model.Namer, nodes []model.NodeID, evidence []model.Quote) cause {
	return cause{causes.DeadVoters, nodes, say.Format("{} down, which leaves no quorum", sayAre(namer, nodes)), evidence}
}

// silentVotersCause is downVotersCause for voters whose logs just end.
func silentVotersCause(namer model.Namer, nodes []model.NodeID, evidence []model.Quote) cause {
	return cause{causes.DeadVoters, nodes, say.Format("{} stopped logging and responding, which leaves no quorum", say.Nodes(namer, nodes)),
		evidence}
}

// ghostVotersCause returns the cause for voters that only the configuration has.
func ghostVotersCause(namer model.Namer, nodes []model.NodeID, evidence []model.Quote) cause {
	return cause{causes.GhostVoters, nodes, say.Format("{} in the configuration but never seen", sayAre(namer, nodes)), evidence}
}

// downCause returns the cause for a node that is down. by and why are the results of [timeline.Timeline.DownProof].
func (in *input) downCause(n model.NodeID, by timeline.Proof, why string) cause {
	return cause{causes.NodeDown, []model.NodeID{n}, say.Format("node {} is down[[: {}]]", say.ID(in, n), say.Part(why)), in.cite(by, why)}
}

// storageErrorCause returns the cause that an error of a node's storage states.
func (in *input) storageErrorCause(p timeline.Proof) cause {
	n, text := p.Lane.Node, p.Event().Text
	name := cmp.Or(errclass.Of(text).InStorage, causes.DiskFailed)
	return cause{name, []model.NodeID{n}, say.Format("node {}'s storage failed[[: {}]]", say.ID(in, n), sayText(p)), in.cite(p, text)}
}

// unlistedCause returns a cause for a Ready that counts persisted messages, and lists none of them.
func (in *input) unlistedCause(name string, ready timeline.Proof) cause {
	n := ready.Lane.Node
	return cause{name, []model.NodeID{n}, say.Format("each Ready of node {} has persisted messages, and none is sent", say.ID(in, n)),
		in.quote(ready, "{}, not listed as outgoing", say.CountOf(int(ready.Event().Persisted), "persisted message"))}
}
