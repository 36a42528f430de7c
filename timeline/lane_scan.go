package timeline

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// A scan holds the indexes that one pass over a lane builds: changes of Raft state, messages by channel, rounds, and counts
// by kind of event.
type scan struct {
	laneLists
	sends    traffic
	receives traffic
	printed  [2][32]int32 // by direction and message type
	kinds    [64]int32
	tenures  []*Tenure
	configs  []int32
	peers    []peerRows
	failures map[model.NodeID][]int32 // SendFailed rows, by receiver
	lastTerm model.Term
	handed   typeSet  // message types that are handed over one by one
	rejected [2]bool  // by direction: some MsgAppResp is a rejection
	silence  pauseGap // the longest between two rows of one incarnation
	group    groupLogging

	hasLoggedMessages   bool     // some message comes from a log, and not from a tracer
	statesCommit        bool     // some State row has the commit index
	hasAnnouncedCommits bool     // see addAnnouncedCommits
	printsAppendIndexes bool     // some append that the node sends has its previous index
	emptyHandOvers      int32    // lines that report an empty batch of messages
	scratch             *scratch // backs the lists; nil once they are detached
}

// A laneLists holds the lists of a lane that grow with its rows.
type laneLists struct {
	roles   []RoleStep
	commits []Step // increases of the commit index
	lasts   []Step // increases of the last index
	applies []Step
	samples []int32 // rows that log the current commit index
	rounds  [numRounds][]int32
	busy    []int32     // rows that indicate elapsed time under load; see Waits
	byKind  [64][]int32 // positions by event kind
	voted   []ballot
	sampled []int32 // rows that log the current applied index
	machine []Step  // increases of the state machine's index, by applies or snapshots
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
	node model.NodeID
	rows []int32
	list int // during the pass: index in scratch.lists plus one
}

// A ballot is a change of term or vote in a node's own state lines.
type ballot struct {
	at   int32
	term model.Term
	vote model.NodeID
}

// progressRows returns the lane's Progress rows for a peer.
func (l *Lane) progressRows(n model.NodeID) []int32 {
	for k := range l.peers {
		if l.peers[k].node == n {
			return l.peers[k].rows
		}
	}
	return nil
}

// A Step records that an index rose to Value at position At.
type Step struct {
	At    int32
	Value model.Index
}

// A RoleStep records that a node's role, term or leader changed at position At.
type RoleStep struct {
	At   int32
	Role model.Role
	Term model.Term
	Lead model.NodeID // 0 if none is known
}

// The kinds of rounds in which patience is measured.
const (
	beatRound     = iota // a heartbeat to a peer that had one in this round
	heardRound           // a heartbeat or an append from the leader
	resentRound          // a retransmitted append
	idleRound            // a Ready with a new timestamp and no progress
	electionRound        // a campaign
	numRounds
)

// A Direction distinguishes sent from received messages.
type Direction uint8

// The directions.
const (
	Out Direction = iota
	In
)

// A Tenure is the period in which a node's own log shows it leading a term.
type Tenure struct {
	Leader     model.NodeID
	Term       model.Term
	Lane       *Lane  // nil if the leader's own log is missing
	Begin, End int    // positions in Lane
	Ended      string // "log end", "term", "stepped down", or the Opened of the next Incarnation
	EndedBy    Proof

	short bool // a row shows the leader's last index below an index that a peer acknowledged
}

// Tenures returns the node's tenures, in order.
func (l *Lane) Tenures() []*Tenure { return l.tenures }

// Roles returns the changes of the node's role, term or leader, in order.
func (l *Lane) Roles() []RoleStep { return l.roles }

// Prints reports how many messages of the type the lane shows in a direction.
func (l *Lane) Prints(d Direction, t model.MessageType) int {
	return int(l.printed[d][t&31])
}

// Shows is the number of events of a kind.
func (l *Lane) Shows(k model.Kind) int { return int(l.kinds[k&63]) }

// printsCommitAsFollower is printsCommit without the commits of the lane's own tenures, since some programs log only those.
func (l *Lane) printsCommitAsFollower() bool {
	k := &l.kinds
	if l.statesCommit || k[model.Ready]+k[model.LogRow]+k[model.HardStateSaved]+k[model.EntryCommitted] > 0 {
		return true
	}
	return slices.ContainsFunc(l.byKind[model.Committed], func(i int32) bool { return l.TenureAt(int(i)) == nil })
}

// printsCommit reports whether the lane has lines of its own for the commit index,
// beside the messages that carry it.
func (l *Lane) printsCommit() bool {
	k := &l.kinds
	return l.statesCommit || k[model.Ready]+k[model.LogRow]+k[model.HardStateSaved]+
		k[model.Committed]+k[model.EntryCommitted] > 0
}

// Sends returns the positions at which the node created messages of c.
func (l *Lane) Sends(c Channel) []int32 { return l.sends.positionsOf(c) }

// Receives returns the positions at which the node received messages of c.
func (l *Lane) Receives(c Channel) []int32 { return l.receives.positionsOf(c) }

// Rounds counts the rounds in (i, j), using the kind of round that is most frequent there.
func (l *Lane) Rounds(i, j int) int {
	most := 0
	for kind, r := range l.rounds {
		n := countBetween(r, i, j)

		// A leader may resend to each peer with each proposal and response. Such a burst takes no longer than its heartbeats do.
		if kind == resentRound && n > max(1, most) && len(l.rounds[beatRound]) >= DefaultPatience.Rounds {
			if beat := l.HeartbeatInterval(); beat > 0 {
				n = min(n, 1+int(l.elapsed(i, j)/beat))
			}
		}
		most = max(most, n)
	}
	return most
}

// waits is like Rounds, but in a log without heartbeats it also counts activity under load: new appends that arrive, and
// Ready blocks in which the log grows without a response. Heartbeats are preferred because this count overstates time:
// several proposals can arrive within one round trip.
func (l *Lane) waits(i, j int) int {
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

// countBetween counts the elements of a sorted list that lie in (i, j).
func countBetween(positions []int32, i, j int) int {
	if len(positions) == 0 || j-i < 2 {
		return 0
	}
	lo := sort.Search(len(positions), func(k int) bool { return int(positions[k]) > i })
	positions = positions[lo:min(lo+j-i, len(positions))] // positions are distinct, so at most j-i qualify
	return sort.Search(len(positions), func(k int) bool { return int(positions[k]) >= j })
}

// valueBefore returns the value of the last step before position i.
func valueBefore(steps []Step, i int) (model.Index, bool) {
	k := sort.Search(len(steps), func(k int) bool { return int(steps[k].At) >= i })
	if k == 0 {
		return 0, false
	}
	return steps[k-1].Value, true
}

// CommitAt returns the highest known commit index before position i, within that incarnation.
func (l *Lane) CommitAt(i int) (model.Index, bool) { return l.valueInIncarnation(l.commits, i) }

// LastAt returns the highest known log index before position i, within that incarnation.
func (l *Lane) LastAt(i int) (model.Index, bool) { return l.valueInIncarnation(l.lasts, i) }

// AppliedAt returns the highest known applied index before position i, within that incarnation.
func (l *Lane) AppliedAt(i int) (model.Index, bool) { return l.valueInIncarnation(l.applies, i) }

// valueInIncarnation is like valueBefore, but ignores the steps of incarnations before that of row i-1. The end of a tenure may be
// the first row of the next.
func (l *Lane) valueInIncarnation(steps []Step, i int) (model.Index, bool) {
	k := sort.Search(len(steps), func(k int) bool { return int(steps[k].At) >= i })
	if k == 0 || int(steps[k-1].At) < l.Incarnations[l.incarnationAt(i-1)].Begin {
		return 0, false
	}
	return steps[k-1].Value, true
}

// RoleAt returns the node's role, term and leader before position i.
func (l *Lane) RoleAt(i int) (RoleStep, bool) {
	k := sort.Search(len(l.roles), func(k int) bool { return int(l.roles[k].At) >= i })
	if k == 0 {
		return RoleStep{}, false
	}
	return l.roles[k-1], true
}

// FirstRole returns the position of the first known role, or the end of the lane.
func (l *Lane) FirstRole() int {
	for k, r := range l.roles {
		if (k+1 == len(l.roles) || l.roles[k+1].At > r.At) && r.Role != model.UnknownRole {
			return int(r.At)
		}
	}
	return l.hi
}

// positionsIn returns the part of a sorted list that lies in [lo, hi).
func positionsIn(positions []int32, lo, hi int) []int32 {
	a := sort.Search(len(positions), func(k int) bool { return int(positions[k]) >= lo })
	b := sort.Search(len(positions), func(k int) bool { return int(positions[k]) >= hi })
	return positions[a:max(a, b)]
}

// lastIndexBefore returns the index of the last element of a sorted list that is less than i, or -1.
func lastIndexBefore(positions []int32, i int) int {
	k, _ := slices.BinarySearch(positions, int32(i))
	return k - 1
}
