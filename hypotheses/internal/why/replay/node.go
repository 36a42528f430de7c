package replay

import (
	"math/bits"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
)

// A node is the model of one server.
type node struct {
	id       model.NodeID
	name     string // in reports
	number   int    // its index in replay.nodes
	isTraced bool   // its own events are in the trace
	cursor
	links []*link // to each peer, by number

	// Persistent state (figure 2), as it is in memory and as it was last saved.
	term     term
	votes    window[vote] // by term
	log      termLog
	logAt    line    // the line that last changed or showed the log
	shownLog termLog // as last confirmed by a line; log also includes entries that are only acknowledged
	saved    savedState

	// What peers have received from it, and rely on after a restart.
	promisedTerm  promise
	promisedEntry promise

	membership
	lastLeader     candidacy // whose request it handled last
	lastLeadership *leadership
	inheritedLast  index // the end of its log when the trace begins; these entries may be committed
	starts         int
	bootLine       line
	bootedAt       time.Duration
	stoppedAt      time.Duration
	isDisconnected bool        // by the test
	abandoned      []deviation // the obligations that were open when it last stopped, or when the trace ended
	process
}

// A process is the part of a node that a restart resets.
type process struct {
	isUp      bool
	isCrashed bool // by the test
	seq       uint64

	// Volatile state (figure 2).
	commit, applied     index
	commitAt, appliedAt line
	confirmedCommit     index // the highest commit index that a leader or a majority justifies
	highestApplied      index
	restoredSnapshot    index       // the snapshot that it started from, if traced
	leads               *leadership // nil unless it acts as the leader of its term
	campaign            *campaign   // its latest

	assignedTip  *entry     // by its latest log line; nil if there is none
	assignedRole model.Role // by its latest role line

	shownState termAndVote // by its latest line about them
	termRaised termChange
	newerTerm  termChange // the highest term in a response, if that was above its own

	handler        rules.Part // that ran last
	receivedAt     line       // where that handler began; it locates role changes, which are often made in a shared helper
	inbox          []*request // received and not yet responded to
	timerResetBy   *request   // the one that last had to reset its election timer
	snapshots      []termLog  // offered by leaders
	replaced       span       // the entries that it last had to replace
	replacedAt     line
	unexplainedTip *entry // an end of its log that no pending request accounts for

	obligations []deviation
	streaks     []*deviation
	flaws
}

// flaws are the earlier deviations that later ones of the same process may follow from.
type flaws struct {
	unsavedTerm, unsavedVote, unsavedLog *deviation
	forgotten, oldTerm, truncation, gap  *deviation
	blocked                              *deviation

	repeatedTerm term // in which it has campaigned because it had not adopted that term from a request
}

// node returns the model of a node, which is created when it is first mentioned.
func (r *replay) node(id model.NodeID) *node {
	for _, n := range r.nodes {
		if n.id == id {
			return n
		}
	}
	if len(r.nodes) < mostNodes {
		r.nodes = append(r.nodes, &node{id: id, name: r.NodeName(id), number: len(r.nodes), process: process{isUp: true}})
	}
	return r.nodes[len(r.nodes)-1]
}

func (n *node) inject(fault string) {
	switch fault {
	case "disconnected", "connected":
		n.isDisconnected = fault == "disconnected"
	case "crashed":
		n.isCrashed = true
	}
}

// snapshotAt returns the log represented by the offered snapshot whose last index is i.
func (n *node) snapshotAt(i index) (termLog, bool) {
	for _, s := range n.snapshots {
		if s.last == i {
			return s, true
		}
	}
	return termLog{}, false
}

func (n *node) wasOffered(i index) bool {
	_, ok := n.snapshotAt(i)
	return ok
}

func (n *node) newestSnapshot() (last index) {
	for _, s := range n.snapshots {
		last = max(last, s.last)
	}
	return last
}

// A nodeSet has a bit for the number of each of its nodes.
type nodeSet uint64

func (s nodeSet) with(n *node) nodeSet { return s | 1<<n.number }
func (s nodeSet) has(n *node) bool     { return s == s.with(n) }
func (s nodeSet) size() int            { return bits.OnesCount64(uint64(s)) }

// nodesWhere returns the nodes that match.
func (r *replay) nodesWhere(matches func(*node) bool) (s nodeSet) {
	for _, n := range r.nodes {
		if matches(n) {
			s = s.with(n)
		}
	}
	return s
}
