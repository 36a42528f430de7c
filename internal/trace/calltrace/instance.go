package calltrace

import (
	"github.com/raftdiag/raftdiag/model"
)

// An Instance is one value of the library's node type, from its creation to its drop. A restart creates another.
type Instance struct {
	Boot
	ID       model.NodeID
	Creation *Call       // a checkpoint, or nil, if the trace begins later
	Conf     Conf        // the last
	Commit   model.Index // the highest
	Cluster  *Cluster

	Start, LastUse model.Stamp
	End            model.Stamp // its drop, its replacement, or the last line of its process
	Previous, Next *Instance   // with its ID in its cluster; may be nil
	TakesMessages  bool        // it moves messages out of a Ready, so where it only borrows them it may not send them
	EndsEarly      bool        // it went on after End, where its file ends

	process              *process
	numberInProcess      uint64
	number               int    // how many instances the trace had created before
	rank                 int    // how many instances with its ID its test had created before
	started, used, ended moment // as Start, LastUse and End

	calls          int
	ticks          int
	hasPanicked    bool
	holdsReady     bool // at the cutoff
	roleAtCutoff   roleInTerm
	droppedAt      model.Stamp
	hasReadys      bool
	reportsApplied bool
	teardownAt     model.Stamp
	lastWorkAt     model.Stamp

	// For coverage.go.
	initial      extent
	lastHeard    map[model.NodeID]model.Stamp // its last Step of a message from each node
	isHeardLater bool                         // a peer stepped its message after its file ends

	// The evidence by which it is joined.
	peers         map[model.NodeID]bool
	writtenByTerm map[model.Term]indexRange
	lastWritten   model.Index
	createdKeys   Recent[uint64, bool]
	linksBySender map[model.NodeID]*link
	provenCluster *Cluster // by unambiguous messages alone
}

// An indexRange includes both ends.
type indexRange struct{ first, last model.Index }

// Number counts the instances of the trace from 0, in the order of their creation.
func (n *Instance) Number() int { return n.number }

// IsProvenPeer reports whether messages that no other instance could have sent connect n and o.
func (n *Instance) IsProvenPeer(o *Instance) bool { return n.provenCluster == o.provenCluster }

// SharesProcess reports whether one process has created both n and o.
func (n *Instance) SharesProcess(o *Instance) bool { return n.process == o.process }

func (n *Instance) isOfOtherTest(o *Instance) bool { return areOtherTests(n.Test, o.Test) }

// areOtherTests is false if one of them is unknown.
func areOtherTests(a, b string) bool { return a != "" && b != "" && a != b }

func (n *Instance) noteWritten(i model.Index, t model.Term) {
	r := n.writtenByTerm[t]
	if r.first == 0 {
		r.first = i
	}
	r.last = max(r.last, i)

	n.writtenByTerm[t] = r
	n.lastWritten = max(n.lastWritten, i)
}

func (n *Instance) hasWritten(i model.Index, t model.Term) bool {
	r, ok := n.writtenByTerm[t]
	return ok && r.first <= i && i <= r.last
}

func filter(all []*Instance, keeps func(*Instance) bool) (kept []*Instance) {
	for _, n := range all {
		if keeps(n) {
			kept = append(kept, n)
		}
	}
	return kept
}
