package openraft

import (
	"cmp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

const (
	// patience is how long a wait or an error must last to count. openraft's default election timeout is at most 300 ms.
	patience = model.Stamp(1e9)
	// stagger is how far apart the nodes of a cluster may start or shut down.
	stagger = 3 * patience
	// repeats is how many lines make an error or a wait persistent.
	repeats = 3
)

// A node is a Raft instance with the log of its process.
type node struct {
	*timeline.OpenraftNode
	log *timeline.OpenraftLog
}

// A cluster is one group at the end of the logs.
type cluster struct {
	check.Options
	runs   []node // every log of every node
	nodes  []node // the newest run of each
	voters []string
	leader string // of the highest vote; it may have stopped since
	end    model.Stamp
	table  model.Members
}

func newCluster(runs []node, o check.Options) *cluster {
	// Order the runs by ID, numbers in their numeric order, and the newest run of each node first.
	slices.SortStableFunc(runs, func(a, b node) int {
		return cmp.Or(cmp.Compare(len(a.ID), len(b.ID)), cmp.Compare(a.ID, b.ID), cmp.Compare(b.Seen.Last.Time, a.Seen.Last.Time))
	})

	c := &cluster{Options: o, runs: runs}
	c.nodes = slices.CompactFunc(slices.Clone(runs), func(a, b node) bool { return a.ID == b.ID && a.ID != "" })
	for _, n := range c.nodes {
		c.end = max(c.end, n.log.End)
	}
	c.leader = c.findLeader()
	c.voters = c.findVoters()

	for _, n := range c.nodes {
		if n.ID != "" {
			c.describe(n)
		}
	}
	for _, id := range c.voters {
		c.member(id)
	}
	return c
}

// findLeader returns the leader of the highest term, according to the votes and the metrics, or "".
func (c *cluster) findLeader() (leader string) {
	var term model.Term
	for _, n := range c.nodes {
		if vote := n.Vote.Symptom; vote != nil && vote.Sign == model.LeaderKnown && n.Vote.Term >= term {
			leader = cmp.Or(vote.Peer...)
			term = n.Vote.Term
		}
		if n.Metrics.Role == model.Leader && n.Metrics.Term >= term {
			leader, term = n.ID, n.Metrics.Term
		}
	}
	return leader
}

// findVoters prefers the leader's view, because at info level only the leader logs a change.
func (c *cluster) findVoters() []string {
	var voters []model.Member
	for _, n := range c.nodes {
		if len(n.Voters) == 0 || voters != nil && n.ID != c.leader {
			continue
		}

		voters = n.Voters
		if n.ID == "" {
			break
		}
	}
	return listIDs(voters)
}

func listIDs(members []model.Member) (ids []string) {
	for _, m := range members {
		ids = append(ids, cmp.Or(m.Words...))
	}
	slices.Sort(ids)
	return ids
}

// find returns the node with that ID, or an empty one if there is no log of it.
func (c *cluster) find(id string) node {
	if i := slices.IndexFunc(c.nodes, func(n node) bool { return n.ID == id }); i >= 0 && id != "" {
		return c.nodes[i]
	}
	return node{&timeline.OpenraftNode{}, &timeline.OpenraftLog{}}
}

// endOf returns when to judge a node: at its clean shutdown if that is part of the cluster's, else at the end of the logs.
func (c *cluster) endOf(n node) model.Stamp {
	if at := n.Stop.Last.Time; n.Stop.Times > 0 && c.end-at <= stagger {
		return at
	}
	return c.end
}

// lacksQuorum reports whether no majority of the voters remains without these nodes.
func (c *cluster) lacksQuorum(without []string) bool {
	lost := generic.Filter(c.voters, func(id string) bool { return slices.Contains(without, id) })
	return majority.LostWithout(len(lost), len(c.voters))
}

// member returns a node's row in the member table, which is valid until the next call.
func (c *cluster) member(id string) *model.MemberState {
	if c.table.Find(id) == nil {
		isVoter := c.voters == nil || slices.Contains(c.voters, id)
		c.table = append(c.table, model.MemberState{Name: id, Status: model.MemberUnknown, Voter: isVoter})
	}
	return c.table.Find(id)
}

func (c *cluster) describe(n node) {
	m := c.member(n.ID)
	m.LastLine = lineOf(&n.Seen.Last)
	if n.Metrics.Has(model.HasLast) {
		m.LastIndex = new(uint64(n.Metrics.Last))
	}

	switch {
	case n.Stop.Times > 0:
		c.setStatus(n.ID, model.MemberStopped, &n.Stop.Last)
	case c.end-n.Seen.Last.Time <= patience:
		c.setStatus(n.ID, model.MemberRunning, &n.Seen.Last)
		if n.Metrics.Has(model.HasRole) {
			role := n.Metrics.Role
			m.Role = new(strings.ToLower(role.String()))
		} else if n.ID == c.leader {
			m.Role = new("leader")
		}
	}
}

func (c *cluster) setStatus(id string, status model.MemberStatus, shown *model.Event) {
	if id != "" {
		m := c.member(id)
		m.Status = status
		m.Role = nil
		m.Evidence = lineOf(shown)
	}
}

func lineOf(e *model.Event) *model.LineTime {
	line := &model.LineTime{Source: e.Pos.Source, Line: e.Pos.Line}
	if e.Time != model.NoStamp {
		line.Time = e.Time.Time()
	}
	return line
}
