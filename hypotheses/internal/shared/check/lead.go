package check

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/majority"
	"github.com/raftdiag/raftdiag/model"
)

// Calls is what the calls into a library show about one cluster.
type Calls struct {
	Contract model.System
	Names    model.NodeNames
	Leads    []Lead // the gravest first, and causes before their effects
	Progress

	IsIncomplete bool
	Cut          *model.Where // the line from which calls are missing, or nil
	IsAtLimit    bool         // the tracer stopped there at its size limit
	IsAmongTests bool         // the trace has other tests too
	MayBeNew     bool         // all its servers restarted without their logs, as they would for a new cluster
}

// A Lead is a deviation with the facts by which the decision weighs it. Its Level is what the calls alone prove.
// Whether it explains the failure, or is a suspect, is left to the decision.
type Lead struct {
	model.Deviation
	Reach

	Clause   string // its summary, for use inside a sentence
	MayStall bool   // it can be why writes stop, although it is no fault

	MayBeUnsafe bool // it is a safety violation if its nodes are one cluster, which the trace does not prove
}

// A Reach says what a deviation touches, and from when to when.
type Reach struct {
	Effect   Effect
	Touched  []model.NodeID      // the nodes that made it, and the other end of its messages
	Messages []model.MessageType // that it loses or changes
	Entry    model.Index         // the last that it damages; 0 if none is known

	Errors int // how many calls of the store have failed since its last success

	From, Until model.Stamp // Until is the end of its node if it goes on

	IsLasting bool // its damage remains on some node, whatever commits later
	IsFatal   bool // the process panicked with its error
	IsMidWork bool // each of its loops stopped with work in hand, and so not by a shutdown
	IsLinkUp  bool // messages between its nodes still arrive, if only changed or of other types
	IsBrief   bool // it is younger than a slow disk could make it
}

// Touch adds nodes to r.
func (r *Reach) Touch(nodes ...model.NodeID) {
	for _, id := range nodes {
		if id != 0 && !slices.Contains(r.Touched, id) {
			r.Touched = append(r.Touched, id)
		}
	}
}

// An Effect is the way in which a deviation can make a run fail.
type Effect int

// The effects.
const (
	OtherEffect    Effect = iota
	LosesMessages         // or changes them
	StopsLoop             // the node does no more work
	NeverCampaigns        // for long enough to have elected a leader
	RejectsWrites         // the log store returns errors
	ReturnsError          // any other recorded error
	Panics
)

// Progress is what a cluster had achieved by the end of its trace, and what was still open.
type Progress struct {
	End        model.Stamp // the start of the shutdown, or else the last line
	LastCommit model.Stamp // of any entry but those of a bootstrap; 0 if there was none
	LastWrite  model.Stamp // likewise, of an entry that was proposed
	HasElected bool        // some cluster of the run has had a leader

	Voters   []model.NodeID
	Leader   model.NodeID                 // the running leader of the highest term, or 0
	Remote   []model.NodeID               // the nodes in other processes than the leader
	LastCall map[model.NodeID]model.Stamp // of each node that was not stopped

	Stopped []string // the nodes that the program stopped for good, while the others went on committing

	Restored map[model.NodeID]model.Index // the last snapshot that each of those got from a leader

	Owed []Owed // the oldest first
}

// Owed is an open obligation.
type Owed struct {
	model.Obligation
	Touched   []model.NodeID
	Since     model.Stamp
	IsOverdue bool // a few heartbeats have passed, so it is not merely in flight
}

// LacksQuorumWithout reports whether the voters other than these are no majority.
func (p *Progress) LacksQuorumWithout(nodes []model.NodeID) bool {
	lost := 0
	for _, id := range p.Voters {
		if slices.Contains(nodes, id) {
			lost++
		}
	}
	return majority.LostWithout(lost, len(p.Voters))
}
