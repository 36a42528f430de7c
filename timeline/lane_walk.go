package timeline

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// A walker holds the state of one pass over a lane.
type walker struct {
	isBeforeZero bool // the commit index is logged as -1

	l     *Lane
	inc   int
	begin int // of the incarnation
	role  RoleStep
	ten   *Tenure
	acked model.Index // the highest index that a peer acknowledged in the tenure
	then  int64       // the timestamp of the previous row in this incarnation

	tracesRoles bool       // the lane states every change of role
	stated      model.Role // the latest in this incarnation

	// The last index according to the latest log row and the latest vote request.
	rowLast, voteLast model.Index
	rowKnown          bool
	voteTerm          model.Term

	mute muteTerm // that of the newest campaign

	commit, last, applied model.Index
	top                   model.Index // the state machine's applied index
	idleCommit, idleLast  model.Index
	stored, idleStored    model.Index // the last persisted index
	idleTime              int64
	idleHeard             bool
	beatAt                int  // position of the last heartbeat that began a round
	heardAt               int  // position of the last empty append that counted as a round
	others                bool // rows other than sends have appeared between rounds
	beat                  []model.NodeID
	ballot                struct { // the newest
		term uint64
		vote uint16
	}
	instantBeats int // heartbeats in a row between which no time passed; see isNewBeat

	*scratch
}

type resend struct{ index, entries uint64 }

// walk builds the lane's indexes. Incarnations must be set. The indexes use pooled memory, so the caller must eventually
// call detachFromScratch or release.
func (l *Lane) walk() {
	from := scratches.Get().(*scratch)
	from.reset()
	w := walker{l: l, begin: l.lo, scratch: from, tracesRoles: l.traces("role")}
	l.laneLists = from.lane
	for i := l.lo; i < l.hi; i++ {
		if w.inc+1 < len(l.Incarnations) && i >= l.Incarnations[w.inc+1].Begin {
			w.inc++
			w.noteRestart(i)
		}

		r := l.rec(i)
		if w.then != 0 && r.time != 0 && time.Duration(r.time-w.then) > l.silence.Silence {
			l.silence = pauseGap{Last: i - 1, Silence: time.Duration(r.time - w.then)}
		}

		w.then = r.time
		k := r.kind & 63
		l.kinds[k]++
		push(&l.byKind[k], int32(i))
		if r.isWide() {
			w.visitWide(i, r)
			continue
		}

		switch r.kind {
		case model.Sent:
			p := w.scanOf(w.channelOf(r))
			l.printed[Out][r.mtype&31]++
			l.hasLoggedMessages = l.hasLoggedMessages || !r.isExtended()
			w.appendPosition(&p.sends, i)
			w.visitSend(i, r, p)
		case model.Received:
			p := w.scanOf(w.channelOf(r))
			l.printed[In][r.mtype&31]++
			l.hasLoggedMessages = l.hasLoggedMessages || !r.isExtended()
			w.appendPosition(&p.receives, i)
			w.visitReceive(i, r, p)
		default:
			w.visitRow(i, r)
		}
		if w.mute.term != 0 {
			w.visitMuteTerm(i)
		}
	}

	w.endTenure(l.hi, "log end", Proof{})
	l.dropUnannouncedCommits()
	from.lendTo(l)
}

// channelOf returns the channel of a message. If the local end is not logged, it is this node.
func (w *walker) channelOf(r *record) Channel {
	nodes := w.l.store.nodes.list
	c := Channel{nodes[r.from], nodes[r.to], r.mtype}
	if r.kind == model.Sent && c.From == 0 {
		c.From = w.l.Node
	}
	if r.kind == model.Received && c.To == 0 {
		c.To = w.l.Node
	}
	return c
}

func (w *walker) visitWide(i int, r *record) {
	e := w.l.store.wide.at(r.a)
	switch e.Kind {
	case model.Booted, model.ConfigChanged:
		if tracer := e.Trace.Tracer; e.Kind == model.Booted && tracer != nil && slices.Contains(hookTracers, tracer.Name) {
			w.stated = model.Follower // as every node of a library starts
		}
		if e.Config != nil {
			w.l.configs = append(w.l.configs, int32(i))
		}
		if e.Has(model.HasCommit) {
			w.noteCommit(i, e.Commit)
		}
		if e.Has(model.HasLast) {
			w.noteLastIndex(i, e.Last)
		}

		if e.Has(model.HasApplied) {
			w.noteApplied(i, e.Applied)
		}
		if e.Has(model.HasTerm) {
			w.noteTerm(i, e.Term)
		}
	case model.SendFailed:
		p := e.Peer
		if p == 0 {
			p = e.To
		}
		w.noteSendFailure(p, i)
	case model.Received, model.Sent:
		d := Out
		if e.Kind == model.Received {
			d = In
		}
		w.l.printed[d][e.Type&31]++
	}
}

func (w *walker) noteSendFailure(to model.NodeID, i int) {
	if w.l.failures == nil {
		w.l.failures = map[model.NodeID][]int32{}
	}
	w.l.failures[to] = append(w.l.failures[to], int32(i))
}

// forgetSends forgets which heartbeats and appends were sent before.
func (w *walker) forgetSends() {
	w.beat = w.beat[:0]
	for k := range w.scans {
		w.scans[k].known = false
	}
}

func (w *walker) noteRestart(i int) {
	w.endTenure(i, w.l.Incarnations[w.inc].Opened, Proof{w.l, i})
	w.commit, w.last, w.applied, w.top, w.begin = 0, 0, 0, 0, i
	w.rowKnown, w.voteTerm, w.then = false, 0, 0
	w.role, w.stated = RoleStep{}, model.UnknownRole
	w.forgetSends()
}

// noteCommit records a logged commit index. Here and in noteLastIndex and noteApplied, the first
// value of an incarnation counts even if it is 0.
func (w *walker) noteCommit(i int, v model.Index) {
	appendRise(&w.l.commits, &w.commit, w.begin, i, v)

	// In a log that starts at 0, the step from -1 to 0 commits the first entry.
	switch r := w.l.rec(i); {
	case v > 0:
		w.isBeforeZero = false
	case r.has(model.InferredCommit):
		w.isBeforeZero = w.commit == 0 && len(stepsBetween(w.l.commits, w.begin-1, i+1)) == 1
	case w.isBeforeZero:
		w.l.commits = append(w.l.commits, Step{int32(i), 0})
		w.isBeforeZero = false
	}
}

func (w *walker) noteLastIndex(i int, v model.Index) {
	appendRise(&w.l.lasts, &w.last, w.begin, i, v)
}
func (w *walker) noteApplied(i int, v model.Index) {
	appendRise(&w.l.applies, &w.applied, w.begin, i, v)
}

// noteStateMachineIndex records the index that the state machine has reached.
func (w *walker) noteStateMachineIndex(i int, v model.Index) {
	if v > w.top {
		w.top = v
		push(&w.l.machine, Step{int32(i), v})
	}
}

func appendRise(steps *[]Step, now *model.Index, begin, i int, v model.Index) {
	n := len(*steps)
	isInitialZero := v == 0 && (n == 0 || int((*steps)[n-1].At) < begin)
	if v > *now || isInitialZero {
		*now = v
		push(steps, Step{int32(i), v})
	}
}

func (w *walker) noteRound(sort, i int) {
	push(&w.l.rounds[sort], int32(i))
}

// noteTerm records that the node is at least in term t.
func (w *walker) noteTerm(i int, t model.Term) {
	if t > w.role.Term {
		// A follower that changes its term states no role, because it keeps the one that it has.
		role := model.UnknownRole
		if w.tracesRoles && w.stated == model.Follower {
			role = model.Follower
		}
		w.setRole(i, role, t, 0)
	}
	w.l.lastTerm = max(w.l.lastTerm, t)
}

// noteVote records the vote in a state line.
func (w *walker) noteVote(i int, r *record, term uint64) {
	isUnchanged := term == w.ballot.term && r.from == w.ballot.vote
	if r.from == 0 || !r.has(model.HasVote|model.HasTerm) || isUnchanged {
		return
	}
	w.ballot.term, w.ballot.vote = term, r.from
	w.l.voted = append(w.l.voted, ballot{int32(i), model.Term(term), w.l.store.nodes.list[r.from]})
}

func (w *walker) setRole(i int, role model.Role, t model.Term, lead model.NodeID) {
	if role == w.role.Role && t == w.role.Term && lead == w.role.Lead {
		return
	}

	startsElection := role == model.Candidate && (w.role.Role != role || t > w.role.Term)
	startsPreVote := role == model.PreCandidate && w.role.Role != role
	if startsElection || startsPreVote {
		w.noteRound(electionRound, i)
		w.forgetPreVotes()
	}

	was := w.role
	w.role = RoleStep{int32(i), role, t, lead}
	w.l.roles = append(w.l.roles, w.role)
	w.l.lastTerm = max(w.l.lastTerm, t)
	switch {
	case role == model.Leader && (w.ten == nil || w.ten.Term != t):
		w.resetLastIndex(i, t)
		w.endTenure(i, "term", Proof{w.l, i})
		w.ten = &Tenure{Leader: w.l.Node, Term: t, Lane: w.l, Begin: i, End: w.l.hi}
		w.l.tenures = append(w.l.tenures, w.ten)
		w.acked = 0
		w.forgetSends()
	case role == model.Leader, w.ten == nil: // no tenure to end
	case role != model.UnknownRole || t > w.ten.Term:
		how := "term"
		if t == was.Term {
			how = "stepped down"
		}
		w.endTenure(i, how, Proof{w.l, i})
	}
}

// resetLastIndex resets the last index at the start of a tenure, since entries of an earlier tenure
// may have been overwritten.
func (w *walker) resetLastIndex(i int, t model.Term) {
	end, ok := w.rowLast, w.rowKnown
	if w.voteTerm == t {
		end, ok = w.voteLast, true
	}
	if ok && end < w.last {
		w.last = end
		w.l.lasts = append(w.l.lasts, Step{int32(i), end})
	}
}

func (w *walker) endTenure(i int, how string, by Proof) {
	if w.ten != nil {
		w.ten.End, w.ten.Ended, w.ten.EndedBy = i, how, by
		w.ten = nil
	}
}

// mayInfer reports whether a message may show that its sender has a role. A message can leave long after it was created,
// from a queue or from a goroutine that outlives the role, so it never overrules a trace that states every role.
func (w *walker) mayInfer(role model.Role) bool {
	if !w.tracesRoles || w.stated == model.UnknownRole || w.stated == role {
		return true
	}

	// hashicorp/raft has one state for both phases of an election.
	return w.stated == model.Candidate && role == model.PreCandidate && w.l.Tracer() == "hashicorptrace"
}

// hasLedOnHashicorp reports whether the node has already led a term on hashicorp/raft, which replicates from goroutines that
// outlive the leadership. That also holds in a trace with gaps.
func (w *walker) hasLedOnHashicorp(term model.Term) bool {
	n := len(w.l.tenures)
	return n > 0 && w.l.tenures[n-1].Term == term && w.l.Tracer() == "hashicorptrace"
}

func (w *walker) visitSend(i int, r *record, c *channelScan) {
	term := r.term()
	own := c.From == w.l.Node && r.has(model.HasTerm) && term > 0
	switch r.mtype {
	case model.MsgApp, model.MsgHeartbeat, model.MsgSnap:
		if own && w.role.Term == term && w.role.Role == model.Follower && w.role.Lead != 0 && w.role.Lead != w.l.Node {
			return // the message belongs to another group, whose header line was lost
		}

		// A queued message of an older term may be logged after its sender stepped down.
		isNewLeadership := w.role.Term < term || w.role.Term == term && w.role.Role != model.Leader
		if own && isNewLeadership && w.mayInfer(model.Leader) && !w.hasLedOnHashicorp(term) {
			w.setRole(i, model.Leader, term, w.l.Node)
		}

		if r.has(model.HasCommit) {
			w.noteCommit(i, model.Index(r.c))
			if r.mtype == model.MsgApp {
				push(&w.l.samples, int32(i))
			}
		}

		switch r.mtype {
		case model.MsgApp:
			w.l.printsAppendIndexes = w.l.printsAppendIndexes || r.has(model.HasIndex)
			if r.has(model.HasIndex | model.HasEntries) {
				if last := lastIndexCarried(r); int64(last) >= 0 { // otherwise the sender's arithmetic has underflowed
					w.noteLastIndex(i, last)
				}
				w.noteResend(i, r, c)
			}
			if w.isEmptyBeat(Out, r, c) && w.isNewBeat(w.beatAt, i) || w.replacesBeat(Out, r, w.beatAt, i) {
				w.noteHeartbeat(i, c.To)
			}
		case model.MsgHeartbeat:
			w.noteHeartbeat(i, c.To)
		}
	case model.MsgVote:
		hasCampaigned := term == w.role.Term && (w.role.Role == model.Candidate || w.role.Role == model.Leader)
		if own && term >= w.role.Term && !hasCampaigned && w.mayInfer(model.Candidate) {
			w.setRole(i, model.Candidate, term, 0)
			w.mute = w.findMuteTerm(i, term)
		}
		if own && r.has(model.HasIndex) {
			w.voteLast, w.voteTerm = model.Index(r.b), term
		}
	case model.MsgPreVote:
		w.visitPreVote(i, term, c)
	case model.MsgAppResp:
		w.l.rejected[Out] = w.l.rejected[Out] || r.isReject()
		if own {
			w.noteTerm(i, term)
		}
		if !r.isReject() && r.has(model.HasIndex) {
			w.noteLastIndex(i, model.Index(r.b))
		}
	case model.MsgVoteResp, model.MsgHeartbeatResp:
		if r.mtype == model.MsgHeartbeatResp && w.l.printed[In][model.MsgHeartbeat] == 0 {
			w.noteRound(heardRound, i) // the heartbeat itself is not logged
		}

		// A node may refuse a vote without adopting the candidate's term, so only a logged term counts then.
		if isAssumed := r.isReject() && r.has(model.InferredTerm); own && !isAssumed {
			w.noteTerm(i, term)
		}
	}
}

// visitPreVote notes a pre-vote request for a term. The second one to any peer begins a campaign.
func (w *walker) visitPreVote(i int, term model.Term, c *channelScan) {
	// A library asks for the next term, so a request for the current one belongs to an election that is past its pre-vote.
	isLate := w.stated == model.Leader || w.stated == model.Candidate && term <= w.role.Term && w.l.Tracer() != "overlay"
	if w.tracesRoles && isLate {
		return
	}

	// A hand-written Raft may ask for pre-votes without leaving the role of follower.
	mayInfer := w.mayInfer(model.PreCandidate)
	if c.known && w.role.Role == model.PreCandidate || !mayInfer && w.l.Tracer() == "overlay" && (c.known || !w.hasPreVotes()) {
		w.noteRound(electionRound, i)
		w.forgetPreVotes()
	}
	if mayInfer && w.role.Role != model.PreCandidate {
		w.setRole(i, model.PreCandidate, w.role.Term, 0)
	}
	c.newest, c.known = resend{}, true
}

// hasPreVotes reports whether a pre-vote request was sent in the current campaign.
func (w *walker) hasPreVotes() bool {
	return slices.ContainsFunc(w.scans, func(c channelScan) bool { return c.Type == model.MsgPreVote && c.known })
}

// noteHeartbeat notes a heartbeat to a peer. The second one to any peer begins a round.
func (w *walker) noteHeartbeat(i int, to model.NodeID) {
	if slices.Contains(w.beat, to) {
		w.beat = w.beat[:0]
		// Heartbeats that queued up in one Ready are a single round.
		if w.turnedSince(w.beatAt, i) {
			w.noteRound(beatRound, i)
		}
		w.beatAt = i
	}
	w.beat = append(w.beat, to)
}

// isEmptyBeat reports whether an append is a heartbeat, as in the Raft paper: it brings neither
// entries nor a new commit index, in a log without MsgHeartbeat and without a Ready loop.
func (w *walker) isEmptyBeat(d Direction, r *record, c *channelScan) bool {
	isNews := model.Index(r.c) > c.commit
	c.commit = max(c.commit, model.Index(r.c))
	isEmpty := !isNews && r.has(model.HasEntries) && uint32(r.d) == 0
	return isEmpty && w.l.printed[d][model.MsgHeartbeat]+w.l.kinds[model.Ready] == 0
}

// fullBeatInterval is the least time between two rounds of appends with entries. Those also follow each proposal, so this is
// just below a usual heartbeat interval, and not the shortest.
const fullBeatInterval = int64(80 * time.Millisecond)

// replacesBeat reports whether the append at position i is due as a heartbeat after the round at from, although it may have entries.
// A heartbeat of the Raft paper carries whatever the follower lacks, so a stalled leader sends no empty one.
func (w *walker) replacesBeat(d Direction, r *record, from, i int) bool {
	if w.l.printed[d][model.MsgHeartbeat]+w.l.kinds[model.Ready] > 0 || r.isEmptyAppend() {
		return false
	}
	since := w.l.rec(max(from, w.begin)).time
	return since != 0 && r.time-since >= fullBeatInterval
}

// isNewBeat reports whether the empty append at position i belongs to a later round than the one at from. In a simulator
// that never sleeps no time passes between rounds; it is recognized by an election immediately after boot. Without timestamps,
// each one is taken for a heartbeat.
func (w *walker) isNewBeat(from, i int) bool {
	const simulated = 16 // heartbeats, more than a burst of resends has
	switch {
	case w.instantBeats >= simulated, w.l.rec(i).time == 0 && w.l.StampNear(i) == model.NoStamp:
		return true
	case w.isNewMoment(from, i):
		w.instantBeats = 0
		return true
	}

	if sent := w.l.byKind[model.Sent]; len(sent) > 0 && w.l.rec(w.l.lo).kind == model.Booted {
		first := w.l.rec(int(sent[0]))
		isElection := first.mtype == model.MsgVote || first.mtype == model.MsgVoteResp
		if isElection && first.time-w.l.rec(w.l.lo).time < minBeatInterval {
			w.instantBeats++
		}
	}
	return false
}

// minBeatInterval is the shortest plausible heartbeat interval on a real clock, in nanoseconds.
const minBeatInterval = int64(10 * time.Millisecond)

// isNewMoment reports whether enough time for a heartbeat elapsed between positions from and i of one incarnation.
func (w *walker) isNewMoment(from, i int) bool {
	a, b := w.l.rec(max(from, w.begin)).time, w.l.rec(i).time
	if isTickCount := 0 < a && a < int64(365*24*time.Hour); isTickCount {
		return b-a >= int64(time.Millisecond)
	}
	return a != 0 && b-a >= minBeatInterval
}

// turnedSince reports whether the Raft loop iterated between two heartbeats: time passed, or rows other than sends lie
// between them, or the lane has never had such rows. Ticks that queue up during a process pause all run at once.
func (w *walker) turnedSince(from, i int) bool {
	if from >= w.begin && w.isNewMoment(from, i) {
		return true
	}
	for k := max(from+1, w.begin); k < i; k++ {
		if kind := w.l.rec(k).kind; kind != model.Sent && kind != model.HandedOver {
			w.others = w.others || from > w.begin
			return true
		}
	}
	return !w.others
}

// forgetPreVotes starts a campaign, so that its requests do not count as repeats of the previous campaign's.
func (w *walker) forgetPreVotes() {
	for k := range w.scans {
		if p := &w.scans[k]; p.Type == model.MsgPreVote {
			p.known = false
		}
	}
}

// noteResend counts a retransmitted append, unless it is the leader's response to a new rejection.
// Those come at network speed, one for each reordered append.
func (w *walker) noteResend(i int, r *record, c *channelScan) {
	now := resend{r.b, uint64(uint32(r.d))}
	if c.known && c.newest == now && now.entries > 0 && !c.refused {
		w.noteRound(resentRound, i)
	}

	// Without a clock, appends that grow from the same index are the only measure. A burst of proposals has a few of them too.
	const grownPerRound = 4
	c.grown++
	if !c.known || c.newest.index != now.index || c.newest.entries >= now.entries || r.time != 0 {
		c.grown = 0
	} else if c.grown%grownPerRound == 0 {
		w.noteRound(resentRound, i)
	}
	c.newest, c.known, c.refused = now, true, false
}

// noteRejection records a rejection. A repeat of the previous one changes nothing.
func (w *walker) noteRejection(r *record, c *channelScan) {
	now := resend{r.b, uint64(uint32(r.d))}
	if !r.has(model.HasIndex) || c.known && c.newest == now {
		return
	}
	c.newest, c.known = now, true
	w.idleHeard = true
	w.scanOf(Channel{c.To, c.From, model.MsgApp}).refused = true
}

func (w *walker) visitReceive(i int, r *record, c *channelScan) {
	term := r.term()
	switch r.mtype {
	case model.MsgApp, model.MsgHeartbeat, model.MsgSnap:
		switch r.mtype {
		case model.MsgHeartbeat:
			w.noteRound(heardRound, i)
		case model.MsgApp:
			if now := (resend{r.b, uint64(uint32(r.d))}); c.known && c.newest == now && now.entries > 0 {
				w.noteRound(heardRound, i)
			} else if w.isEmptyBeat(In, r, c) && w.isNewBeat(w.heardAt, i) || w.replacesBeat(In, r, w.heardAt, i) {
				w.noteRound(heardRound, i)
				w.heardAt = i
			} else {
				c.newest, c.known = now, true
				if now.entries > 0 {
					push(&w.l.busy, int32(i))
				}
			}
		}

		if r.has(model.HasTerm) && term > w.role.Term && c.To == w.l.Node {
			w.noteTerm(i, term)
		}

		// A candidate that hears the leader of its term has lost, which no line states if the log has no roles.
		isFromPeer := c.To == w.l.Node && c.From != w.l.Node
		if w.role.Role == model.Candidate && isFromPeer && r.hasTerm(w.role.Term) && w.l.kinds[model.State]+w.l.kinds[model.RoleChanged] == 0 {
			w.setRole(i, model.Follower, term, c.From)
		}

		// A follower adopts a heartbeat's commit index unchanged.
		isCurrentHeartbeat := r.mtype == model.MsgHeartbeat && r.hasTerm(w.role.Term) && c.To == w.l.Node
		if isCurrentHeartbeat && r.has(model.HasCommit) && !w.l.printsCommit() {
			w.noteCommit(i, model.Index(r.c))
		}
	case model.MsgAppResp:
		if r.isReject() {
			w.l.rejected[In] = true
			w.noteRejection(r, c)
			return
		}
		w.idleHeard = true
		acksTenure := w.ten != nil && r.has(model.HasIndex) && r.hasTerm(w.ten.Term)
		if acksTenure && (r.to == 0 || c.To == w.l.Node) {
			w.acked = max(w.acked, model.Index(r.b))
		}
	}
}

func (w *walker) visitRow(i int, r *record) {
	nodes := w.l.store.nodes.list
	switch r.kind {
	case model.State, model.RoleChanged:
		if r.isLoose() {
			w.visitLooseRole(i, r)
			return
		}

		role, term, lead := w.role.Role, w.role.Term, w.role.Lead
		if r.has(model.HasTerm) {
			term = model.Term(r.a)
		}

		if r.has(model.HasRole) {
			role, w.stated = r.role(), r.role()
			term = w.termOfRole(i, r, term)
		} else if term != w.role.Term {
			role = model.UnknownRole
		}

		if r.has(model.HasLead) {
			lead = nodes[r.to]
		} else if term != w.role.Term {
			lead = 0
		}

		w.setRole(i, role, term, lead)
		if r.kind == model.State {
			w.noteVote(i, r, r.a)
			if r.has(model.HasCommit) {
				w.noteCommit(i, model.Index(r.b))
				push(&w.l.samples, int32(i))
				w.l.statesCommit = true
			}
			if r.has(model.HasLast) {
				w.noteLastIndex(i, model.Index(r.d))
			}
			if r.has(model.HasApplied) {
				w.noteApplied(i, model.Index(r.c))
				push(&w.l.sampled, int32(i))
			}
			w.noteIdleReady(i, r)
		}
	case model.Ready:
		w.noteVote(i, r, r.c)
		if r.has(model.HasCommit) {
			w.noteCommit(i, model.Index(r.d))
		}
		if r.has(model.HasTerm) && r.c > 0 {
			w.noteTerm(i, model.Term(r.c))
		}
		logsIndexes := w.l.kinds[model.LogRow] != 0 || w.l.printed[Out][model.MsgApp] != 0
		if n := model.Index(r.b >> 32); n > 0 && !logsIndexes && w.role.Role == model.Leader {
			// Only the number of new entries is logged, so add it to the last known index.
			w.noteLastIndex(i, max(w.last, w.commit)+n)
		}
	case model.LogRow:
		if r.has(model.HasLast) {
			w.noteLastIndex(i, model.Index(r.a))
			w.rowLast, w.rowKnown = model.Index(r.a), true
			if w.ten != nil && w.rowLast < w.acked {
				w.ten.short = true
			}
			if r.has(model.HasUnstable) {
				w.stored = model.Index(r.a - min(r.a, r.d))
			}
		}

		if r.has(model.HasCommit) {
			w.noteCommit(i, model.Index(r.b))
			push(&w.l.samples, int32(i))
		}
		if r.has(model.HasApplied) {
			w.noteApplied(i, model.Index(r.c))
			push(&w.l.sampled, int32(i))
		}
	case model.ProgressRow:
		p := nodes[r.from]
		w.addPeer(p, i)
		if p != w.l.Node && r.has(model.HasMatch) {
			w.acked = max(w.acked, model.Index(r.a))
		}
		if w.role.Role == model.Leader && p != w.l.Node && r.has(model.HasMatch) {
			w.noteLastIndex(i, model.Index(r.a)) // the leader's log reached every index that a peer matched
		}
	case model.HandedOver:
		if w.l.isPerMessage(r) && r.has(model.HasType) {
			w.l.handed |= setOf(r.mtype)
		} else if r.has(model.HasCount) && uint32(r.d) == 0 {
			w.l.emptyHandOvers++
		}
	case model.SendFailed:
		p := nodes[r.to]
		if r.has(model.HasPeer) {
			p = nodes[r.from]
		}
		w.noteSendFailure(p, i)
	case model.HardStateSaved:
		w.noteVote(i, r, r.a)
		if r.has(model.HasCommit) {
			w.noteCommit(i, model.Index(r.b))
		}
		if r.has(model.HasTerm) {
			w.noteTerm(i, model.Term(r.a))
		}
	case model.Committed:
		w.noteCommit(i, max(model.Index(r.b), model.Index(r.c)))
	case model.EntryCommitted, model.Replied:
		if !r.isLoose() { // a program may respond to its client before the commit
			w.noteCommit(i, model.Index(r.a))
		}
	case model.Applied:
		w.noteApplied(i, model.Index(r.a))
		w.noteStateMachineIndex(i, model.Index(r.a))
		if r.isLoose() && w.l.kinds[model.Committed] == 0 { // hashicorp/raft has no place to log a commit
			w.noteCommit(i, model.Index(r.a))
		}
	case model.Appended:
		w.stored = max(model.Index(r.a), model.Index(r.d))
		w.noteLastIndex(i, w.stored)
	case model.Proposed:
		if r.has(model.HasIndex) {
			if w.role.Role == model.Candidate && w.l.kinds[model.State]+w.l.kinds[model.RoleChanged] == 0 {
				w.setRole(i, model.Leader, w.role.Term, w.l.Node) // only a leader gives an entry its index
			}
			w.noteLastIndex(i, model.Index(r.a))
		}
	case model.Waiting:
		if r.has(model.HasIndex) && w.ten != nil {
			w.noteLastIndex(i, model.Index(r.a)) // a client waits only for an entry that exists
		}
	case model.SnapshotInstalled:
		w.noteLastIndex(i, model.Index(r.a))
		w.noteCommit(i, model.Index(r.a))
		// A snapshot replaces the state machine's state as well.
		if r.a > 0 {
			w.noteStateMachineIndex(i, model.Index(r.a))
		} else {
			w.noteStateMachineIndex(i, w.commit)
		}
	}
}

// noteIdleReady counts a Ready block with a new timestamp in which nothing advanced.
func (w *walker) noteIdleReady(i int, r *record) {
	moved := w.commit != w.idleCommit || w.last != w.idleLast || w.idleHeard
	writes := w.stored != w.idleStored // asynchronous storage writes count as neither idleness nor growth
	fresh := r.time == 0 || r.time != w.idleTime
	switch {
	case !fresh:
	case !moved && writes:
	case !moved:
		w.noteRound(idleRound, i)
	case w.commit == w.idleCommit && !w.idleHeard:
		push(&w.l.busy, int32(i))
	}

	if moved || fresh {
		w.idleCommit, w.idleLast, w.idleTime, w.idleHeard = w.commit, w.last, r.time, false
		w.idleStored = w.stored
	}
}
