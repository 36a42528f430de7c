package timeline

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag"
)

// A line belongs to a node's stopped predecessor if it continues that one's term or indexes, and does not fit the successor. A campaign
// or an applied entry may fit both. It is a suspect until the successor shows its own term or index, and stays if that agrees with it.

// lastTimer is how long after a start the first late line may come, where the predecessor's own lines do not vouch for it. It is above
// the usual election timeouts.
const lastTimer = 3 * time.Second

// An instance is what the lines of a node show of it from one start on.
type instance struct {
	start raftdiag.Event // zero if the log begins later

	term, led       raftdiag.Term // the highest, and the last in which it sent a leader's message
	commit, applied raftdiag.Index
	told            raftdiag.Index // the highest index that a leader has called committed

	campaign  raftdiag.Term   // its last
	answered  []raftdiag.Term // its campaigns that reached a voter
	isElected bool            // a line says so, or it needs no votes
	isStopped bool
}

// mayHaveLed reports whether any line of a leader fits the instance.
func (n *instance) mayHaveLed() bool { return n.isElected || n.led > 0 || len(n.answered) > 0 }

// A suspect is a row that fits both instances, with its term or index.
type suspect struct {
	at    int
	value uint64
}

// A lateFinder finds the rows of one lane that a stopped instance has logged.
type lateFinder struct {
	*sharedLog
	l    *Lane
	late []int

	own      instance
	previous []instance // the newest last

	campaigns, commits, applies []suspect

	requests map[raftdiag.NodeID]raftdiag.Message // the last from each peer
	failing  map[Channel]int                      // late sends whose failure is yet to be logged
}

func (log *sharedLog) listLateRows(l *Lane) []int {
	f := lateFinder{sharedLog: log, l: l, requests: map[raftdiag.NodeID]raftdiag.Message{}, failing: map[Channel]int{}}
	var e raftdiag.Event
	for i := range l.hi {
		l.ReadEvent(i, &e)
		if e.Kind == raftdiag.Booted {
			f.restart(&e)
		} else if f.own.start.Kind == raftdiag.Booted && !l.rec(i).isWide() {
			f.visit(i, &e)
		}
	}
	return f.late
}

func (f *lateFinder) restart(e *raftdiag.Event) {
	const mostPrevious = 4 // a test may restart a node several times within one election timeout

	if e.Has(raftdiag.HasTerm) {
		f.settle(&f.campaigns, uint64(e.Term)+1)
	}
	f.campaigns, f.commits, f.applies = nil, nil, nil

	f.previous = append(f.previous[max(0, len(f.previous)-mostPrevious):], f.own)
	needsNoVotes := e.Config != nil && len(e.Config.Voters) < 2
	f.own = instance{start: *e, term: e.Term, isElected: needsNoVotes || !f.logsRoles && !f.logsVotes}
}

// settle gives the predecessor the suspects with at least some value, and clears the others.
func (f *lateFinder) settle(suspects *[]suspect, least uint64) {
	for _, s := range *suspects {
		if s.value >= least {
			f.late = append(f.late, s.at)
		}
	}
	*suspects = (*suspects)[:0]
}

func (f *lateFinder) isSoonAfterStart(e *raftdiag.Event) bool {
	return time.Duration(e.Time-f.own.start.Time) < lastTimer
}

// findPrevious returns the predecessor that a line continues, or nil. One whose start the log lacks may be in any state.
func (f *lateFinder) findPrevious(e *raftdiag.Event, continues func(*instance) bool) *instance {
	for k := len(f.previous) - 1; k >= 0; k-- {
		if p := &f.previous[k]; continues(p) || p.start.Kind != raftdiag.Booted && f.isSoonAfterStart(e) {
			return p
		}
	}
	return nil
}

func (f *lateFinder) visit(i int, e *raftdiag.Event) {
	switch e.Kind {
	case raftdiag.Stopped:
		f.own.isStopped = true
	case raftdiag.Received:
		f.visitReceipt(e)
	case raftdiag.Sent:
		f.visitSend(i, e)
	case raftdiag.SendFailed:
		f.visitFailure(i, e)
	case raftdiag.RoleChanged:
		if e.Role == raftdiag.Leader {
			f.own.isElected = f.own.isElected || !f.logsVotes
			f.own.answered = append(f.own.answered, e.Term)
		} else if e.Role == raftdiag.Candidate || len(f.campaigns) > 0 && uint64(e.Term) == f.campaigns[len(f.campaigns)-1].value {
			f.visitCampaign(i, e)
		}
	case raftdiag.ProgressRow:
		if !f.own.mayHaveLed() && f.isSoonAfterStart(e) {
			f.late = append(f.late, i)
		}
	case raftdiag.Committed:
		f.visitIndex(i, e, e.Commit, &f.commits, func(n *instance) *raftdiag.Index { return &n.commit })
	case raftdiag.Applied:
		f.visitIndex(i, e, e.Index, &f.applies, func(n *instance) *raftdiag.Index { return &n.applied })
	}
}

func (f *lateFinder) visitReceipt(e *raftdiag.Event) {
	own := &f.own
	own.term, own.told = max(own.term, e.Term), max(own.told, e.Commit, e.Snapshot)
	if !e.Type.IsResponse() {
		f.requests[e.From] = e.Message
	} else if e.Type == raftdiag.MsgVoteResp && own.campaign > 0 { // the voter's own lines may be missing
		own.answered = append(own.answered, own.campaign)
	}
}

func isLeadersType(t raftdiag.MessageType) bool {
	return isAppendOrHeartbeat(t) || t == raftdiag.MsgSnap
}

func (f *lateFinder) visitSend(i int, e *raftdiag.Event) {
	request := f.requests[e.To]
	agrees := e.Has(raftdiag.HasReject) && !e.Reject && request.Term > 0

	switch {
	case !e.Has(raftdiag.HasTerm):
		f.own.isElected = f.own.isElected || isLeadersType(e.Type)
	case isLeadersType(e.Type):
		f.visitLeadersMessage(i, e)
	case e.Type == raftdiag.MsgVote && !f.isDelivered(f.l, i):
		f.visitCampaign(i, e)
	case e.Type == raftdiag.MsgVote:
		f.own.term, f.own.campaign, f.own.answered = max(f.own.term, e.Term), e.Term, append(f.own.answered, e.Term)
		f.settle(&f.campaigns, uint64(e.Term)+1)
		f.settleIndexes(e.Index)
	case e.Type == raftdiag.MsgVoteResp && request.Type == raftdiag.MsgVote && agrees: // a candidate has voted for itself
		f.settle(&f.campaigns, uint64(request.Term))
		f.settleIndexes(request.Index)
	case e.Type == raftdiag.MsgAppResp && request.Type == raftdiag.MsgApp && agrees:
		f.settle(&f.campaigns, uint64(request.Term)+1)
	case e.Type == raftdiag.MsgHeartbeatResp && e.Term == request.Term:
		f.settle(&f.campaigns, uint64(request.Term)+1)
	}
}

// visitCampaign takes a line of a campaign, other than a request that is delivered.
func (f *lateFinder) visitCampaign(i int, e *raftdiag.Event) {
	f.own.campaign = e.Term
	p := f.findPrevious(e, func(p *instance) bool { return e.Term == p.term+1 || e.Term == p.campaign })
	if p != nil || f.own.isStopped {
		f.campaigns = append(f.campaigns, suspect{i, uint64(e.Term)})
	}
	if p != nil {
		p.term, p.campaign = e.Term, e.Term
	}
	if p == nil || e.Term == f.own.term+1 {
		f.own.term = max(f.own.term, e.Term)
	}
}

func (f *lateFinder) visitLeadersMessage(i int, e *raftdiag.Event) {
	own := &f.own
	fits := own.isElected || e.Term == own.led || slices.Contains(own.answered, e.Term)
	p := f.findPrevious(e, func(p *instance) bool { return p.led == e.Term })

	// The same node may lead the same term in two tests. Then only the commit index tells them apart.
	hasOldCommit := p != nil && e.Commit > 0 && e.Commit == p.commit && e.Commit != own.commit
	if p != nil && (!fits || hasOldCommit) && !f.isDelivered(f.l, i) {
		p.led, p.commit = e.Term, max(p.commit, e.Commit)
		f.late = append(f.late, i)
		f.failing[Channel{To: e.To, Type: e.Type}]++
		return
	}

	own.led, own.commit = e.Term, max(own.commit, e.Commit)
	if len(f.campaigns) > 0 && f.isDelivered(f.l, i) {
		f.settle(&f.campaigns, uint64(e.Term)+1)
	}
}

// visitFailure takes a failed send. It has no term, and a call may fail long after its instance has stopped.
func (f *lateFinder) visitFailure(i int, e *raftdiag.Event) {
	c := Channel{To: max(e.To, e.Peer), Type: e.Type}
	isOfOtherLeader := isLeadersType(e.Type) && !f.own.mayHaveLed()
	isOfOtherCandidate := e.Type == raftdiag.MsgVote && f.logsRoles && f.own.campaign == 0
	if f.failing[c] > 0 || isOfOtherLeader || isOfOtherCandidate {
		f.failing[c] = max(0, f.failing[c]-1)
		f.late = append(f.late, i)
	}
}

// visitIndex takes a line with the commit index or the applied index, which field selects.
func (f *lateFinder) visitIndex(i int, e *raftdiag.Event, index raftdiag.Index, suspects *[]suspect, field func(*instance) *raftdiag.Index) {
	isUntold := index > f.own.told && !f.own.mayHaveLed() && f.isSoonAfterStart(e)
	isSuspect := isUntold && index > *field(&f.previous[len(f.previous)-1])
	if n := len(*suspects); n > 0 && (!isSuspect || uint64(index) <= (*suspects)[n-1].value) {
		f.settle(suspects, uint64(index))
	}

	*field(&f.own) = index
	if isSuspect {
		*suspects = append(*suspects, suspect{i, uint64(index)})
	}
}

// settleIndexes takes the last index of a candidate that the successor is, or votes for. If that agrees with an empty start, the
// successor has had nothing to commit. The start alone does not prove that, since it may be logged before the state is loaded.
func (f *lateFinder) settleIndexes(last raftdiag.Index) {
	if last == 0 && f.own.start.Last == 0 {
		f.settle(&f.commits, 1)
		f.settle(&f.applies, 1)
	}
}
