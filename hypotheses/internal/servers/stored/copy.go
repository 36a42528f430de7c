package stored

import (
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/say"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A replicaSet holds the copies of one group's data.
type replicaSet struct {
	h       *history.History // nil without logs
	group   string
	options check.Options
	nodes   []*node
}

// A node is one copy of the data.
type node struct {
	model.NodeData
	member    *history.Member // nil if it appears in no log
	isRunning bool            // according to the member table
	isVoter   bool            // or may be one

	commitLine, appliedLine, clusterLine, damageLine *model.Where

	formerCluster string        // the cluster that it was in before
	emptyStart    *history.Fact // its last start without data
	lostState     *history.Fact // at its last start it found no state, although it was a member before
	reset         *reset
	reversion     *history.Fact // its start on its former data directory, after it had served from another since a reset
	force         *force
	truncation    string // if its log ends before its database's applied index, what follows "the log" in that statement

	stored   *model.Event   // the state of its data directory
	statuses []*model.Event // its status outputs with a term and a commit index, in order
	answered bool           // a status output gives its cluster
}

// A reset is a restart with less data than the member had before.
type reset struct {
	start      *history.Fact
	before     *history.Fact // the line with the leader of its highest earlier term
	reusedTerm *history.Fact // a later line with a leader in a term that it had already reached; may be nil
	formerDir  string        // the data directory before the start, if the start used another
}

// A force is a start that removed the other members, as with --force-new-cluster.
type force struct {
	line   *history.Fact
	commit uint64 // its commit index at that time, or slightly more; 0 if unknown
	last   uint64 // its last index before, if that was known
}

// newReplicaSet reads the terms and indexes of a group's nodes from their logs. h may be nil.
func newReplicaSet(h *history.History, group string, table model.Members, o check.Options) *replicaSet {
	s := &replicaSet{h: h, group: group, options: o}
	if h == nil {
		return s
	}

	voters, _ := h.Voters(group)
	for _, m := range h.Members {
		if isVoter := slices.Contains(voters, m); isVoter || m.HasLog() {
			n := &node{member: m, isVoter: isVoter || !h.HasVoterList(group)}
			n.Node, n.IsOut = m.Name, table.StatusOf(m.Name).IsAbsent()
			n.isRunning = table.StatusOf(m.Name) == model.MemberRunning
			if l := h.Groups[group]; l == nil || !l.IsMixed || namesCluster(h.FactsBy[m.Index]) { // otherwise the lines may mix several groups
				s.readLog(n)
			}
			showsData := n.From != nil || n.ClusterID != ""
			if isVoter || showsData || len(m.Aliases) > 0 { // otherwise it may be a client
				s.nodes = append(s.nodes, n)
			}
		}
	}
	return s
}

// hasEvidence reports whether anything is known about any node's data.
func (s *replicaSet) hasEvidence() bool {
	return slices.ContainsFunc(s.nodes, func(n *node) bool {
		hasIndex := n.LastIndex != nil || n.Commit != nil
		hasUnusualStart := n.StartedEmpty || n.Forced
		return hasIndex || hasUnusualStart || n.IsStored
	})
}

// newData returns the report's table of copies, sorted by name, with those to keep.
func (s *replicaSet) newData(risk model.DataRisk, keep []*node, says string) *model.Data {
	d := &model.Data{Risk: risk, Keep: listNames(keep), Says: says, Nodes: []model.NodeData{}}
	for _, n := range s.nodes {
		d.Nodes = append(d.Nodes, n.NodeData)
	}
	slices.SortFunc(d.Nodes, func(a, b model.NodeData) int { return strings.Compare(a.Node, b.Node) })
	return d
}

func (s *replicaSet) filter(is func(*node) bool) []*node { return generic.Filter(s.nodes, is) }

// quote returns a line as proof, or nothing for nil.
func (s *replicaSet) quote(at *model.Where, says string) []model.Quote {
	if at == nil {
		return nil
	}
	q := model.Quote{Source: at.Source, Line: at.Line, Says: says}
	if s.options.Text != nil {
		q.Text = s.options.Text(q.Position())
	}
	return []model.Quote{q}
}

// stated returns a number of a node for a sentence. It is missing if it or its line is nil.
func stated(at *model.Where, n *uint64) say.Value {
	if at == nil || n == nil {
		return say.Value{}
	}
	return say.Stated(model.Position(*at), *n)
}

func locate(p model.Position) *model.Where {
	return &model.Where{Source: p.Source, Line: p.Line}
}

func listNames(nodes []*node) []string {
	names := []string{}
	for _, n := range nodes {
		names = append(names, n.Node)
	}
	slices.Sort(names)
	return names
}

// name formats nodes for use within a sentence.
func name(nodes ...*node) say.Value { return say.Input(phrase.Nodes(listNames(nodes))) }

// subject formats nodes for the start of a sentence.
func subject(nodes ...*node) say.Value { return say.Input(phrase.Subject(listNames(nodes))) }

// verb returns the form that fits the number of nodes.
func verb(nodes []*node, one, several say.Phrase) say.Value {
	return say.Plural(len(nodes), one, several)
}
