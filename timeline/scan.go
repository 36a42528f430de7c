package timeline

import (
	"sort"

	"github.com/raftdiag/raftdiag"
)

// A scan is what one pass over a lane leaves: where its numbers moved, whom it
// wrote to and heard from, how its rounds went by, and which kinds of lines it
// prints at all.
type scan struct {
	laneLists
	sends    traffic
	receives traffic
	printed  [2][32]int32 // by direction and message type
	kinds    [64]int32
	tenures  []*Tenure
	configs  []int32
	peers    []peerRows
	failures map[raftdiag.NodeID][]int32 // SendFailed rows, by receiver
	lastTerm raftdiag.Term
	handed   typeSet // message types that are handed over one by one
	rejected [2]bool // by direction: some MsgAppResp is a rejection
	silence  Gap     // the longest between two rows of one incarnation
	group    groupLogging

	emptyHandOvers int32    // lines that say that there was nothing to hand over
	scratch        *scratch // in whose memory the lists stand; nil if they have their own
}

// A laneLists holds the lists of a lane that grow with its rows.
type laneLists struct {
	roles   []RoleStep
	commits []Step // rises of what is known to be committed here
	lasts   []Step // rises of what is known to be in the log here
	applies []Step
	samples []int32 // rows that print a commit index as it is
	rounds  [numRounds][]int32
	busy    []int32     // signs of time under load: see Waits
	byKind  [64][]int32 // places
	voted   []ballot
	sampled []int32 // rows that print the applied index as it is
	machine []Step  // rises of what the state machine says that it applied, or got as a snapshot
}

// reset empties the lists, and keeps their memory.
func (x *laneLists) reset() {
	x.roles, x.commits, x.lasts, x.applies = x.roles[:0], x.commits[:0], x.lasts[:0], x.applies[:0]
	x.samples, x.busy, x.voted = x.samples[:0], x.busy[:0], x.voted[:0]
	x.sampled, x.machine = x.sampled[:0], x.machine[:0]
	for k := range x.rounds {
		x.rounds[k] = x.rounds[k][:0]
	}
	for k := range x.byKind {
		x.byKind[k] = x.byKind[k][:0]
	}
}

// A peerRows is the Progress rows that a lane prints for one peer.
type peerRows struct {
	node raftdiag.NodeID
	rows []int32
	list int // during the pass: the list of the scratch, and one
}

// A ballot is a place at which a node's own state prints another term or vote
// than before.
type ballot struct {
	at   int32
	term raftdiag.Term
	vote raftdiag.NodeID
}

// progressRows returns the lane's Progress rows for a peer.
func (l *Lane) progressRows(n raftdiag.NodeID) []int32 {
	for k := range l.peers {
		if l.peers[k].node == n {
			return l.peers[k].rows
		}
	}
	return nil
}

// A Step is a place at which a number rose to a value.
type Step struct {
	At    int32
	Value raftdiag.Index
}

// A RoleStep is a place at which role, term or leader of a node changed.
type RoleStep struct {
	At   int32
	Role raftdiag.Role
	Term raftdiag.Term
	Lead raftdiag.NodeID // 0 if none is known
}

// The sorts of rounds in which patience is counted.
const (
	beatRound     = iota // a heartbeat to a peer that had one in this round
	heardRound           // a heartbeat or an append from the leader
	resentRound          // the same append once more
	idleRound            // a Ready of a new moment in which nothing moved
	electionRound        // a campaign
	numRounds
)

// A Direction tells what a node sends from what it receives.
type Direction uint8

// The directions.
const (
	Out Direction = iota
	In
)

// A Tenure is the time in which one node's own log shows it as the leader of a
// term.
type Tenure struct {
	Leader     raftdiag.NodeID
	Term       raftdiag.Term
	Lane       *Lane  // nil if the leader's own log is missing
	Begin, End int    // places in Lane
	Ended      string // log end, follower, candidate, term, panic, stop, restart
	EndedBy    Proof

	short bool // a row shows the leader's log end below what a peer had acknowledged
}

// Tenures are the times in which the lane's node led, in order.
func (l *Lane) Tenures() []*Tenure { return l.tenures }

// Prints reports how many messages of the type the lane shows in a direction.
func (l *Lane) Prints(d Direction, t raftdiag.MessageType) int {
	return int(l.printed[d][t&31])
}

// Shows is the number of events of a kind.
func (l *Lane) Shows(k raftdiag.Kind) int { return int(l.kinds[k&63]) }

// printsCommit reports whether the lane has lines of its own for the commit index,
// beside the messages that carry it.
func (l *Lane) printsCommit() bool {
	k := &l.kinds
	return k[raftdiag.State]+k[raftdiag.Ready]+k[raftdiag.LogRow]+k[raftdiag.HardStateSaved]+k[raftdiag.Committed]+k[raftdiag.EntryCommitted] > 0
}

// Sends are the places at which messages of the channel were generated here.
func (l *Lane) Sends(c Channel) []int32 { return l.sends.placesOf(c) }

// Receives are the places at which messages of the channel arrived here.
func (l *Lane) Receives(c Channel) []int32 { return l.receives.placesOf(c) }

// Rounds counts the rounds that went by from place i to place j: the most that
// any one sort shows.
func (l *Lane) Rounds(i, j int) int {
	most := 0
	for _, r := range l.rounds {
		most = max(most, countBetween(r, i, j))
	}
	return most
}

// Waits counts as Rounds does. In a log without heartbeats it takes what comes
// and goes under load for rounds as well: Ready blocks in which the log grows and
// nothing is heard, and new appends that arrive. Under load it grows fast: several
// proposals may come before the first answer can, and where heartbeats show no
// time went by meanwhile.
func (l *Lane) Waits(i, j int) int {
	if len(l.rounds[beatRound])+len(l.rounds[heardRound]) >= 3 {
		return l.Rounds(i, j)
	}
	return max(l.Rounds(i, j), countBetween(l.busy, i, j))
}

// HasRounds reports whether the lane shows rounds of any sort.
func (l *Lane) HasRounds() bool {
	for _, r := range l.rounds {
		if len(r) > 0 {
			return true
		}
	}
	return false
}

// countBetween counts the ascending places that lie after i and before j.
func countBetween(places []int32, i, j int) int {
	if len(places) == 0 || j-i < 2 {
		return 0
	}
	lo := sort.Search(len(places), func(k int) bool { return int(places[k]) > i })
	places = places[lo:min(lo+j-i, len(places))] // more do not lie there
	return sort.Search(len(places), func(k int) bool { return int(places[k]) >= j })
}

// valueBefore returns the highest value that the steps reached before place i.
func valueBefore(steps []Step, i int) (raftdiag.Index, bool) {
	k := sort.Search(len(steps), func(k int) bool { return int(steps[k].At) >= i })
	if k == 0 {
		return 0, false
	}
	return steps[k-1].Value, true
}

// CommitAt is the highest index known to be committed on this node before
// place i, since its process started.
func (l *Lane) CommitAt(i int) (raftdiag.Index, bool) { return l.valueInIncarnation(l.commits, i) }

// LastAt is the highest index known to be in this node's log before place i,
// since its process started.
func (l *Lane) LastAt(i int) (raftdiag.Index, bool) { return l.valueInIncarnation(l.lasts, i) }

// AppliedAt is the highest index known to be applied before place i, since the
// process started.
func (l *Lane) AppliedAt(i int) (raftdiag.Index, bool) { return l.valueInIncarnation(l.applies, i) }

// valueInIncarnation returns the value that the steps had before place i, if it was set in the same
// incarnation.
func (l *Lane) valueInIncarnation(steps []Step, i int) (raftdiag.Index, bool) {
	k := sort.Search(len(steps), func(k int) bool { return int(steps[k].At) >= i })
	if k == 0 || int(steps[k-1].At) < l.Incarnations[l.incarnationAt(i)].Begin {
		return 0, false
	}
	return steps[k-1].Value, true
}

// RoleAt is the node's role, term and leader before place i.
func (l *Lane) RoleAt(i int) (RoleStep, bool) {
	k := sort.Search(len(l.roles), func(k int) bool { return int(l.roles[k].At) >= i })
	if k == 0 {
		return RoleStep{}, false
	}
	return l.roles[k-1], true
}

// FirstRole is the place at which the lane first shows a role, or the one behind
// its last.
func (l *Lane) FirstRole() int {
	for k, r := range l.roles {
		if last := k+1 == len(l.roles) || l.roles[k+1].At > r.At; last && r.Role != raftdiag.UnknownRole {
			return int(r.At)
		}
	}
	return l.hi
}
