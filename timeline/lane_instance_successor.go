package timeline

import (
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A line belongs to a node's stopped predecessor if it continues that one's term or indexes, and does not fit the successor. A campaign
// or an applied entry may fit both. It is a suspect until the successor shows its own term or index, and stays if that agrees with it.

// lastTimer is how long after a start the first late line may come, where the predecessor's own lines do not vouch for it. It is above
// the usual election timeouts.
const lastTimer = 3 * time.Second

// An instance is what the lines of a node show of it from one start on.
type instance struct {
	start model.Event // zero if the log begins later

	term, led       model.Term // the highest that others have seen or sent, and the last in which it sent a leader's message
	commit, applied model.Index
	sent            model.Index // the highest index that its appends have reached
	told            model.Index // the highest index that a leader has called committed

	campaign  model.Term          // its last
	answered  map[model.Term]bool // its campaigns that reached a voter
	ask       model.Message       // its last vote request that was delivered
	isElected bool                // a line says so, or it needs no votes

	hasCampaigned, isStopped bool
}

// mayHaveLed reports whether any line of a leader fits the instance.
func (n *instance) mayHaveLed() bool { return n.isElected || n.led > 0 || len(n.answered) > 0 }

// hasOtherLog reports whether a line is a vote request of the same term as the instance's own, with another last entry.
func (n *instance) hasOtherLog(e *model.Event) bool {
	return e.Kind == model.Sent && e.Term == n.ask.Term && (e.Index != n.ask.Index || e.LogTerm != n.ask.LogTerm)
}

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

	own, previous instance

	// Several predecessors may run on. These are the terms that they have reached, and the commit index in each that they lead.
	reached map[model.Term]bool
	leading map[model.Term]model.Index
	lateEnd model.Index // the index that the last late append follows

	campaigns, commits, applies []suspect

	requests map[model.NodeID]model.Message // the last from each peer
	failing  map[Channel]int                // late sends whose failure is yet to be logged
}

func (log *sharedLog) listLateRows(l *Lane) []int {
	f := lateFinder{sharedLog: log, l: l, requests: map[model.NodeID]model.Message{}, failing: map[Channel]int{},
		reached: map[model.Term]bool{}, leading: map[model.Term]model.Index{}}
	var e model.Event
	for i := range l.hi {
		l.ReadEvent(i, &e)
		if e.Kind == model.Booted {
			f.restart(&e)
		} else if f.own.start.Kind == model.Booted && !l.rec(i).isWide() {
			f.visit(i, &e)
		}
	}
	return f.late
}

func (f *lateFinder) restart(e *model.Event) {
	if e.Has(model.HasTerm) {
		f.settle(&f.campaigns, uint64(e.Term)+1)
	}
	f.campaigns, f.commits, f.applies = nil, nil, nil

	f.previous, f.reached[max(f.own.term, f.own.campaign)] = f.own, true
	if f.own.led > 0 {
		f.leading[f.own.led] = f.own.commit
	}

	needsNoVotes := e.Config != nil && len(e.Config.Voters) < 2
	f.own = instance{start: *e, term: e.Term, answered: map[model.Term]bool{}, isElected: needsNoVotes || !f.logsRoles && !f.logsVotes}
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

func (f *lateFinder) isSoonAfterStart(e *model.Event) bool {
	return time.Duration(e.Time-f.own.start.Time) < lastTimer
}

// mayFollowAny reports whether a line may continue a predecessor whose own lines precede the log, and which may be in any state.
func (f *lateFinder) mayFollowAny(e *model.Event) bool {
	return f.previous.start.Kind != model.Booted && f.isSoonAfterStart(e)
}

// settleCampaigns takes a line that shows the successor not to have campaigned in a term or later.
func (f *lateFinder) settleCampaigns(term model.Term) {
	f.settle(&f.campaigns, uint64(term))
	f.own.campaign = min(f.own.campaign, term-1)
}

func (f *lateFinder) visit(i int, e *model.Event) {
	switch e.Kind {
	case model.Stopped:
		f.own.isStopped = true
	case model.Received:
		f.visitReceipt(e)
	case model.Sent:
		f.visitSend(i, e)
	case model.SendFailed:
		f.visitFailure(i, e)
	case model.RoleChanged:
		f.visitRole(i, e)
	case model.ProgressRow:
		if !f.own.mayHaveLed() && f.isSoonAfterStart(e) {
			f.late = append(f.late, i)
		}
	case model.Committed:
		f.visitIndex(i, e, e.Commit, &f.commits, func(n *instance) *model.Index { return &n.commit })
	case model.Applied:
		f.visitIndex(i, e, e.Index, &f.applies, func(n *instance) *model.Index { return &n.applied })
	}
}

func (f *lateFinder) visitRole(i int, e *model.Event) {
	// A stopped leader steps down if it checks its quorum, and a stopped candidate may give up.
	stepsDownInOtherTerm := e.Term > f.own.term && (f.reached[e.Term] || f.mayFollowAny(e))

	switch {
	case e.Role == model.Leader:
		f.own.isElected = f.own.isElected || !f.logsVotes
		f.own.answered[e.Term] = true
	case e.Role == model.Candidate, stepsDownInOtherTerm:
		f.visitCampaign(i, e)
	}
}

func (f *lateFinder) visitReceipt(e *model.Event) {
	own := &f.own
	own.term, own.told = max(own.term, e.Term), max(own.told, e.Commit, e.Snapshot)
	if !e.Type.IsResponse() {
		f.requests[e.From] = e.Message
	} else if e.Type == model.MsgVoteResp && own.campaign > 0 { // the voter's own lines may be missing
		own.answered[own.campaign] = true
	}
}

func isLeadersType(t model.MessageType) bool {
	return isAppendOrHeartbeat(t) || t == model.MsgSnap
}

func (f *lateFinder) visitSend(i int, e *model.Event) {
	request := f.requests[e.To]
	agrees := e.Has(model.HasReject) && !e.Reject && request.Term > 0

	switch {
	case !e.Has(model.HasTerm):
		f.own.isElected = f.own.isElected || isLeadersType(e.Type)
	case isLeadersType(e.Type):
		f.visitLeadersMessage(i, e)
	case e.Type == model.MsgVote && !f.isDelivered(f.l, i):
		f.visitCampaign(i, e)
	case e.Type == model.MsgVote:
		f.visitOwnCampaign(e)
	case e.Type == model.MsgVoteResp && request.Type == model.MsgVote && agrees: // a candidate has voted for itself
		f.settleCampaigns(request.Term)
		f.settleIndexes(request.Index)
	case e.Type == model.MsgAppResp && request.Type == model.MsgApp && agrees:
		f.settleCampaigns(request.Term + 1)
	case e.Type == model.MsgHeartbeatResp && e.Term == request.Term:
		f.settleCampaigns(request.Term + 1)
	}
}

// visitOwnCampaign takes a vote request that is delivered.
func (f *lateFinder) visitOwnCampaign(e *model.Event) {
	own := &f.own
	own.term, own.campaign, own.ask = max(own.term, e.Term), e.Term, e.Message
	own.hasCampaigned, own.answered[e.Term] = true, true

	for _, s := range f.campaigns {
		if earlier := f.l.Event(s.at); own.hasOtherLog(&earlier) {
			f.late = append(f.late, s.at)
		}
	}
	f.settleCampaigns(e.Term + 1)
	f.settleIndexes(e.Index)
}

// visitCampaign takes a line of a campaign, other than a request that is delivered.
func (f *lateFinder) visitCampaign(i int, e *model.Event) {
	own := &f.own
	isAtOrAfter := func(term model.Term) bool { return e.Term == term || e.Term == term+1 }

	// A start may be logged with term 0 before the state is loaded, and a request long after its campaign.
	isUnknown := own.term == 0 || !e.Has(model.HasTerm)
	isNext := isAtOrAfter(own.term) || isAtOrAfter(own.campaign)
	hasWonAlready := e.Role == model.Candidate && own.led > 0 && e.Term == own.led
	fits := (isUnknown || isNext || own.answered[e.Term]) && !hasWonAlready

	continues := f.reached[e.Term] || f.reached[e.Term-1] || f.mayFollowAny(e)
	if continues {
		f.reached[e.Term] = true
	}
	if continues && (!fits || own.hasOtherLog(e)) {
		f.drop(i, e)
		return
	}

	own.campaign = max(own.campaign, e.Term)
	own.hasCampaigned = true
	if continues || own.isStopped {
		f.campaigns = append(f.campaigns, suspect{i, uint64(e.Term)})
	}
}

// drop gives the predecessor a row and, if that is a send, its failure.
func (f *lateFinder) drop(i int, e *model.Event) {
	f.late = append(f.late, i)
	if e.Kind == model.Sent {
		f.failing[Channel{To: e.To, Type: e.Type}]++
	}
}

func (f *lateFinder) visitLeadersMessage(i int, e *model.Event) {
	own := &f.own
	fits := own.isElected || e.Term == own.led || own.answered[e.Term]
	commit, continues := f.leading[e.Term]

	// The same node may lead the same term in two tests. Then only the indexes tell them apart.
	hasOldCommit := e.Commit > 0 && e.Commit == commit && e.Commit != own.commit
	repeatsLate := continues && e.Commit == commit && e.Index == f.lateEnd
	hasOldLog := repeatsLate && (e.Index > max(own.sent, own.start.Last) || e.Commit < own.commit)
	hasOldTerm := !fits && (continues || f.mayFollowAny(e))
	isOfPredecessor := hasOldCommit || hasOldLog || hasOldTerm
	if isOfPredecessor && !f.isDelivered(f.l, i) {
		f.leading[e.Term], f.reached[e.Term], f.lateEnd = e.Commit, true, e.Index
		f.drop(i, e)
		return
	}

	own.led, own.commit = e.Term, max(own.commit, e.Commit)
	own.sent = max(own.sent, e.Index+model.Index(e.Entries))
	if len(f.campaigns) > 0 && f.isDelivered(f.l, i) {
		f.settleCampaigns(e.Term + 1)
	}
}

// visitFailure takes a failed send. It has no term, and a call may fail long after its instance has stopped.
func (f *lateFinder) visitFailure(i int, e *model.Event) {
	c := Channel{To: max(e.To, e.Peer), Type: e.Type}
	isOfOtherLeader := isLeadersType(e.Type) && !f.own.mayHaveLed()
	isOfOtherCandidate := e.Type == model.MsgVote && f.logsRoles && !f.own.hasCampaigned
	if f.failing[c] > 0 || isOfOtherLeader || isOfOtherCandidate {
		f.failing[c] = max(0, f.failing[c]-1)
		f.late = append(f.late, i)
	}
}

// visitIndex takes a line with the commit index or the applied index, which field selects.
func (f *lateFinder) visitIndex(i int, e *model.Event, index model.Index, suspects *[]suspect,
	field func(*instance) *model.Index) {
	isUntold := index > f.own.told && !f.own.mayHaveLed() && f.isSoonAfterStart(e)
	isSuspect := isUntold && index > *field(&f.previous)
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
func (f *lateFinder) settleIndexes(last model.Index) {
	if last == 0 && f.own.start.Last == 0 {
		f.settle(&f.commits, 1)
		f.settle(&f.applies, 1)
	}
}
