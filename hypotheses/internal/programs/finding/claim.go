package finding

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Subject is what a claim is about.
type Subject uint8

// The first four are what can wait.
const (
	Election Subject = iota
	Entry
	Write
	Member

	Crash  // a cause: the process has ended
	Error  // a cause: a step has returned an error
	Values // a cause: logged values show why a step cannot pass

	Progress // the cluster works
	Silence  // the logs show neither a wait nor progress
)

// IsWait reports whether the subject is something that can wait.
func (s Subject) IsWait() bool { return s <= Member }

// A Claim is what a finding says.
type Claim struct {
	Subject Subject
	Period  Period
	Nodes   []model.NodeID

	// Rules has the name of its failure point or its cause. It has several if the lines leave those open, and may have none.
	Rules []string

	// Places are where the path of a wait ends, or where a cause stands.
	Places []Place

	Says   string   // a sentence
	Detail string   // sentences with its figures; may be empty
	Checks []string // at most three things to check, each a sentence
	Rows   []Row    // the five steps, if it follows an exchange
}

// A Period runs from one line to another. To is none while it lasts.
type Period struct {
	From, To timeline.Proof
	Term     model.Term // at From
}

// IsOpen reports whether the period lasts to the end of the logs.
func (p Period) IsOpen() bool { return !p.To.OK() }

// A Place is a node, or its link to a peer.
type Place struct{ Node, Peer model.NodeID }

// Covers reports whether two places are the same, or one is a node and the other a link of it.
func (p Place) Covers(other Place) bool {
	isOfWholeNode := p.Peer == 0 || other.Peer == 0
	return p == other || isOfWholeNode && p.Node == other.Node
}

// A Row is one of the five steps, with the counts that decide it.
type Row struct {
	ID, Step, Rule string
	Mark           model.Mark
	Counts         string
}

func (c Claim) clone() Claim {
	c.Nodes, c.Rules, c.Places = slices.Clone(c.Nodes), slices.Clone(c.Rules), slices.Clone(c.Places)
	c.Checks, c.Rows = slices.Clone(c.Checks), slices.Clone(c.Rows)
	return c
}
