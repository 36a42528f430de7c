package timeline

import (
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag"
)

// A Vacancy is a period in which a node knows no leader.
type Vacancy struct {
	Lane      *Lane
	From, To  int // positions; To is the end of the lane if no leader follows
	Campaigns int // of this node
	Terms     int // distinct terms that the lane went through
	Rounds    int // the highest of the campaign, term and idle counts
	Ignored   int // messages from leaders of earlier terms that arrive meanwhile
	Open      bool
}

// Vacancies returns the periods in which the node campaigns or logs that it has no leader, in order. A lane that logs
// neither roles nor leaders has none. The caller must not modify the result.
func (l *Lane) Vacancies() []Vacancy {
	l.vacated.Do(func() { l.vacant = l.findVacancies() })
	return l.vacant
}

func (l *Lane) findVacancies() []Vacancy {
	var out []Vacancy
	begin := -1
	end := func(at int, open bool) {
		if begin < 0 {
			return
		}
		if v, ok := l.newVacancy(begin, at, open); ok {
			out = append(out, v)
		}
		begin = -1
	}
	var contacts, spare []int32
	if s := l.scratch; s != nil {
		contacts, spare = s.contacts, s.spare
		defer func() { s.contacts, s.spare = contacts, spare }()
	}
	for k, r := range l.roles {
		switch {
		case r.Role == raftdiag.Leader || r.Lead != 0:
			end(int(r.At), false)
			continue // the node has a leader until the next role change
		case begin < 0:
			begin = int(r.At)
		}
		until := l.hi
		if k+1 < len(l.roles) {
			until = int(l.roles[k+1].At)
		}
		// A message from a leader ends the vacancy even without a role change.
		contacts, spare = l.leaderContacts(contacts, spare, int(r.At), until)
		for _, at := range contacts {
			end(int(at), false)
			begin = int(at)
		}
	}
	end(l.hi, true)
	return out
}

// leaderContacts returns the sorted positions in [lo, hi) at which the node received a message from a leader of its own or a
// later term. The result reuses the memory of list or spare; free is the other.
func (l *Lane) leaderContacts(list, spare []int32, lo, hi int) (contacts, free []int32) {
	list = list[:0]
	for c, positions := range l.receives.all() {
		if !isLeaderMessage(c.Type) || c.From == l.Node {
			continue
		}
		positions = positionsIn(positions, lo, hi)
		list = slices.Grow(list, len(positions))
		for _, i := range positions {
			r := l.rec(int(i))
			if role, ok := l.RoleAt(int(i)); !ok || !r.has(raftdiag.HasTerm) || r.term() >= role.Term {
				list = append(list, i)
			}
		}
	}
	return sortRuns(list, spare, func(a, b *int32) bool { return *a < *b })
}

// isLeaderMessage reports whether messages of the type come from leaders.
func isLeaderMessage(mt raftdiag.MessageType) bool {
	return mt == raftdiag.MsgApp || mt == raftdiag.MsgHeartbeat || mt == raftdiag.MsgSnap
}

func (l *Lane) newVacancy(from, to int, open bool) (Vacancy, bool) {
	v := Vacancy{Lane: l, From: from, To: to, Open: open}
	v.Campaigns = countBetween(l.rounds[electionRound], from-1, to)
	var newest raftdiag.Term
	for k := sort.Search(len(l.roles), func(k int) bool { return int(l.roles[k].At) >= from }); k < len(l.roles) &&
		int(l.roles[k].At) < to; k++ {
		if r := l.roles[k]; r.Term > newest {
			newest = r.Term
			v.Terms++
		}
	}
	v.Rounds = max(v.Campaigns, v.Terms)
	if idle := countBetween(l.rounds[idleRound], from, to); open && v.Campaigns > 0 && l.Count(raftdiag.Ready,
		from, to)+l.Count(raftdiag.Sent, from, to) == 0 {
		v.Rounds = max(v.Rounds, idle/timeoutFactor) // its campaigns do not show, since nothing leaves its loop
	}
	if v.Campaigns == 0 {
		// A node that does not campaign must print that it has no leader.
		logged := 0
		for _, i := range l.positionsOf(raftdiag.State, from, to) {
			if r := l.rec(int(i)); !r.isWide() && r.has(raftdiag.HasLead) && r.to == 0 {
				logged++
			}
		}
		if logged == 0 && v.Terms < 2 {
			return v, false
		}
		if logged > 0 {
			v.Rounds = max(v.Rounds, min(logged, countBetween(l.rounds[idleRound], from, to)))
		}
	}
	for c, positions := range l.receives.all() {
		if (c.Type == raftdiag.MsgApp || c.Type == raftdiag.MsgHeartbeat) && c.From != l.Node {
			v.Ignored += len(positionsIn(positions, from+1, to))
		}
	}
	return v, true
}

// LeadsAtEnd reports whether the lane ends as a leader, and of which term.
func (l *Lane) LeadsAtEnd() (raftdiag.Term, bool) {
	if n := len(l.tenures); n > 0 && l.tenures[n-1].End == l.hi && l.tenures[n-1].Ended == "log end" {
		return l.tenures[n-1].Term, true
	}
	return 0, false
}

// EverLed reports whether the lane ever shows a leader, its node or another.
func (l *Lane) EverLed() bool {
	for _, r := range l.roles {
		if r.Role == raftdiag.Leader || r.Lead != 0 {
			return true
		}
	}
	contacts, _ := l.leaderContacts(nil, nil, l.lo, l.hi)
	return len(contacts) > 0
}

// Term is the highest term that the lane shows its node in.
func (l *Lane) Term() raftdiag.Term { return l.lastTerm }

// DownProof looks for evidence that n's process is down while others keep running. Either its log ends with a panic, or with
// a stop that a peer notices, or it refuses connections and its log ends soon after its last contact.
//
// Without n's log, two peers must report refusals, since a single one could have the wrong port.
func (t *Timeline) DownProof(n raftdiag.NodeID, p Patience) (by Proof, why string) {
	f := t.Lane(n)
	if f != nil {
		for i := f.hi - 1; i >= f.lo; i-- {
			r := f.rec(i)
			if isExit(r.kind) {
				if t.outlivesPeers(f, n, p) {
					return Proof{}, "" // it was partitioned before it exited
				}
				if r.kind == raftdiag.Stopped && !t.lastSeenRefusing(n) && !t.isSilent(n, p) {
					return Proof{}, "" // the others stopped at the same time
				}
				return Proof{f, i}, "its log ends with a " + r.kind.String()
			}
			if isRaft(r.kind) {
				break
			}
		}
	}
	reporters := 0
	var failed Proof // the first error in the series that ends with the refusal
	for _, l := range t.Lanes {
		if l.Node == n {
			continue
		}
		fails := l.failures[n]
		if len(fails) == 0 {
			continue
		}
		if !l.endsRefused(fails) {
			return Proof{}, ""
		}
		first := -1 // the first refusal after the last message from n
		heard := l.lastReceiptFrom(n)
		for _, i := range fails {
			if int(i) > heard && Refused(l.Event(int(i)).Text) {
				first = int(i)
				break
			}
		}
		if first < 0 {
			return Proof{}, ""
		}
		reporters++
		if !by.OK() {
			by = Proof{l, first}
			failed = Proof{l, int(positionsIn(fails, heard, first+1)[0])}
		}
	}
	switch {
	case reporters == 0:
		return Proof{}, ""
	case f == nil && reporters < 2, !t.lastSeenRefusing(n):
		return Proof{}, ""
	case f == nil: // no log can contradict the refusals
	case t.outlivesPeers(f, n, p), t.isLogTruncated(failed, n), t.reachesLaterTerm(by, n):
		return Proof{}, ""
	}
	return by, "its address refuses connections, and its own log has ended"
}

// lastSeenRefusing reports whether some node's newest line about n is a refusal, with nothing
// received from n since.
func (t *Timeline) lastSeenRefusing(n raftdiag.NodeID) bool {
	still, _ := t.Refusal(n)
	return still
}

// Refusal reports whether some node's latest information about n is a refused connection. If n has since restarted and
// caught up, still is false and over is the outdated refusal.
func (t *Timeline) Refusal(n raftdiag.NodeID) (still bool, over Proof) {
	for _, l := range t.Lanes {
		fails := l.failures[n]
		if l.Node == n || len(fails) == 0 {
			continue
		}
		newest := int(fails[len(fails)-1])
		if !l.endsRefused(fails) || l.lastReceiptFrom(n) > newest {
			continue
		}
		if f := t.Lane(n); f != nil && len(f.Incarnations) > 1 {
			then, known := l.CommitAt(newest)
			start, _ := f.CommitAt(f.Incarnations[len(f.Incarnations)-1].Begin)
			if now, _ := f.CommitAt(f.hi); known && now > max(then, start) {
				over = Proof{l, newest}
				continue // it restarted and caught up; followers exchange no messages that would show this
			}
		}
		return true, Proof{}
	}
	return false, over
}

// outlivesPeers reports whether a node's log continues for its patience after the last message from
// any other node. If heartbeats are not logged, an idle node's Ready blocks also precede the
// silence, so only its campaigns count.
func (t *Timeline) outlivesPeers(f *Lane, n raftdiag.NodeID, p Patience) bool {
	last := f.lo
	for c, positions := range f.receives.all() {
		if c.From != n && len(positions) > 0 {
			last = max(last, int(positions[len(positions)-1]))
		}
	}
	for c, positions := range f.sends.all() { // a response implies a received request
		if c.Type.IsResponse() && len(positions) > 0 {
			last = max(last, int(positions[len(positions)-1]))
		}
	}
	if f.Prints(In, raftdiag.MsgHeartbeat) == 0 {
		return countBetween(f.rounds[electionRound], last, f.hi) > 0
	}
	return f.Rounds(last, f.hi) >= p.Rounds || f.elapsed(last, f.hi) >= p.Clock
}

// endedIdle reports whether a lane without heartbeat lines ends with an exit and has no campaign after position from. Its
// last Ready blocks may then come from an idle node rather than a partitioned one.
func (l *Lane) endedIdle(from int) bool {
	if l.Prints(In, raftdiag.MsgHeartbeat)+l.Prints(Out, raftdiag.MsgHeartbeatResp) > 0 ||
		countBetween(l.rounds[electionRound], from, l.hi) > 0 {
		return false
	}
	for i := l.hi - 1; i >= l.lo; i-- {
		k := l.rec(i).kind
		if isExit(k) {
			return true
		}
		if isRaft(k) {
			return false
		}
	}
	return false
}

// reachesLaterTerm reports whether n was running after the refusal: its own log, or a message from it, has a later term than the
// refused sender had.
func (t *Timeline) reachesLaterTerm(refusal Proof, n raftdiag.NodeID) bool {
	role, _ := refusal.Lane.RoleAt(refusal.I)
	if f := t.Lane(n); f != nil && f.Term() > role.Term {
		return true
	}
	for _, l := range t.Lanes {
		for c, positions := range l.receives.all() {
			isFromPeer := c.From == n && l.Node != n && c.Type.IsNetwork()
			if !isFromPeer || len(positions) == 0 {
				continue
			}
			if term, ok := (Proof{l, int(positions[len(positions)-1])}).Term(); ok && term > role.Term {
				return true
			}
		}
	}
	return false
}

// isLogTruncated reports whether n's log lacks the last messages sent to it before the first transport error. The log is then
// truncated, and does not show when the process ended.
func (t *Timeline) isLogTruncated(refusal Proof, n raftdiag.NodeID) bool {
	l := refusal.Lane
	for _, mt := range []raftdiag.MessageType{raftdiag.MsgHeartbeat, raftdiag.MsgApp} {
		p := t.Pair(Channel{l.Node, n, mt})
		if p.To == nil || p.To.Prints(In, mt) == 0 {
			continue
		}
		missing := 0
		for k := len(p.Sends) - 1; k >= 0 && p.ReceiveOf[k] < 0; k-- {
			if int(p.Sends[k]) < refusal.I {
				missing++
			}
		}
		if missing > 2 {
			return true
		}
	}
	return false
}

// isSilent reports whether a peer that expects messages from n received none for its patience,
// counted from its last message from n or its last message that n received. At the end of its log,
// a leader expects messages from each peer, a candidate from those that it asks, and a follower
// from its leader. A candidate's patience is counted in campaigns, since only they contact n.
func (t *Timeline) isSilent(n raftdiag.NodeID, p Patience) bool {
	for _, l := range t.Lanes {
		role, ok := l.RoleAt(l.hi)
		if l.Node == n || !ok {
			continue
		}
		heard := max(l.lastReceiptFrom(n), t.lastDeliveredSend(l, n))
		since, asks := int(role.At), false
		switch {
		case role.Role == raftdiag.Leader:
			since = l.tenures[len(l.tenures)-1].Begin
			if len(l.progressRows(n)) == 0 && !l.sendsToSince(n, since) && len(l.failures[n]) == 0 {
				continue
			}
		case role.Lead == n:
		case role.Role == raftdiag.Candidate || role.Role == raftdiag.PreCandidate || role.Lead == 0:
			v := l.Vacancies()
			if len(v) == 0 || !v[len(v)-1].Open || v[len(v)-1].Campaigns == 0 {
				continue
			}
			since, asks = v[len(v)-1].From, true
			if !l.sendsToSince(n, since) {
				continue
			}
		default:
			continue
		}
		from := max(heard, since)
		if f := t.Lane(n); f != nil {
			if then, ok := l.RoleAt(from + 1); ok && f.Term() > then.Term {
				continue // n reached a later term without this peer
			}
			if !t.wasConnectedUntilEnd(l, f, p, role.Role == raftdiag.Leader) || t.mayReach(l, f) {
				continue
			}
			if len(f.Incarnations) == 1 && l.Rounds(from, l.hi) <= l.usualSilence(n, since) {
				continue // n has resumed after an equally long silence before
			}
		}
		campaignsInVain := asks && countBetween(l.rounds[electionRound], from, l.hi) >= p.Rounds
		if campaignsInVain || !asks && l.Passed(p, 1, from, l.hi) {
			return true
		}
	}
	return false
}

// usualSilence returns the most rounds between two consecutive messages from n, starting at position since.
func (l *Lane) usualSilence(n raftdiag.NodeID, since int) int {
	var heard []int32
	for _, c := range l.receives.channels {
		if c.From == n {
			heard = append(heard, positionsIn(l.Receives(c), since, l.hi)...)
		}
	}
	slices.Sort(heard)
	most := 0
	for k := 1; k < len(heard); k++ {
		most = max(most, l.Rounds(int(heard[k-1]), int(heard[k])))
	}
	return most
}

// wasConnectedUntilEnd reports whether a node's end can explain why a peer misses it: it heard from
// the peer within its patience before it ended. Leaders send continuously. Other peers may never
// have sent to it, which proves nothing if the peer's log continues; if that also ends with a stop,
// the two may have been partitioned long before.
func (t *Timeline) wasConnectedUntilEnd(l, f *Lane, p Patience, leads bool) bool {
	at, both := f.lastReceiptFrom(l.Node), l.endsWithStop()
	switch {
	case !leads && !both:
		return true
	case at < 0:
		return !both
	}
	return f.Rounds(at, f.hi) < p.Rounds
}

// endsWithStop reports whether the log ends with its process announcing a stop.
func (l *Lane) endsWithStop() bool {
	for i := l.hi - 1; i >= l.lo; i-- {
		if k := l.rec(i).kind; k == raftdiag.Stopped || isRaft(k) {
			return k == raftdiag.Stopped
		}
	}
	return false
}

// lastDeliveredSend returns the position of l's last send that n logged as received, or -1.
func (t *Timeline) lastDeliveredSend(l *Lane, n raftdiag.NodeID) int {
	last := -1
	for _, c := range l.sends.channels {
		if c.To != n {
			continue
		}
		p := t.Pair(c)
		for k := len(p.Sends) - 1; k >= 0 && int(p.Sends[k]) > last; k-- {
			if p.ReceiveOf[k] >= 0 {
				last = int(p.Sends[k])
			}
		}
	}
	return last
}

// sendsToSince reports whether the lane sends anything to n after position since.
func (l *Lane) sendsToSince(n raftdiag.NodeID, since int) bool {
	for c, positions := range l.sends.all() {
		if c.To == n && len(positions) > 0 && int(positions[len(positions)-1]) > since {
			return true
		}
	}
	return false
}

// Transferred reports whether any lane shows a leadership transfer into the
// term.
func (t *Timeline) Transferred(term raftdiag.Term) bool {
	for _, l := range t.Lanes {
		for _, x := range [...]*traffic{&l.sends, &l.receives} {
			for c, positions := range x.all() {
				if c.Type != raftdiag.MsgTimeoutNow {
					continue
				}
				for _, i := range positions {
					if r := l.rec(int(i)); !r.has(raftdiag.HasTerm) || r.term()+1 == term {
						return true
					}
				}
			}
		}
	}
	return false
}

// A Tally summarizes one candidate's vote requests and their responses during a vacancy.
type Tally struct {
	Asked, Granted, Refused []raftdiag.NodeID
	Late                    []Proof // responses for an earlier term
	Ask                     Proof   // the last request
	Unattributed            int     // responses whose lines name no sender
	HearsVotes              bool    // the lane logs received vote responses
}

// Tally counts the votes and pre-votes that the node requested and received in [lo, hi).
func (l *Lane) Tally(lo, hi int) Tally {
	var t Tally
	put := func(list *[]raftdiag.NodeID, n raftdiag.NodeID) {
		if n != 0 && n != l.Node && !slices.Contains(*list, n) {
			*list = append(*list, n)
		}
	}
	for c, positions := range l.sends.all() {
		if !isVoteRequest(c.Type) {
			continue
		}
		if own := positionsIn(positions, lo, hi); len(own) > 0 {
			put(&t.Asked, c.To)
			if i := int(own[len(own)-1]); !t.Ask.OK() || i > t.Ask.I {
				t.Ask = Proof{l, i}
			}
		}
	}
	for c, positions := range l.receives.all() {
		if c.Type != raftdiag.MsgVoteResp && c.Type != raftdiag.MsgPreVoteResp {
			continue
		}
		for _, i := range positionsIn(positions, lo, hi) {
			r := l.rec(int(i))
			if role, _ := l.RoleAt(int(i)); c.Type == raftdiag.MsgVoteResp && r.has(raftdiag.HasTerm) && r.term() < role.Term {
				t.Late = append(t.Late, Proof{l, int(i)})
			}
			if c.From == 0 {
				t.Unattributed++
			} else if r.isReject() {
				put(&t.Refused, c.From)
			} else {
				put(&t.Granted, c.From)
			}
		}
	}
	for _, m := range []raftdiag.MessageType{raftdiag.MsgVoteResp, raftdiag.MsgPreVoteResp} {
		t.HearsVotes = t.HearsVotes || l.Prints(In, m) > 0
	}
	slices.Sort(t.Asked)
	slices.Sort(t.Granted)
	slices.Sort(t.Refused)
	return t
}

// Unanswered returns the part of the vacancy before the first campaign that got a response. Campaigns is 0 if the lane logs
// no received vote messages.
func (v Vacancy) Unanswered() Vacancy {
	l, first, shown := v.Lane, v.To, false
	for c, positions := range l.receives.all() {
		answers := (c.Type == raftdiag.MsgVoteResp || c.Type == raftdiag.MsgPreVoteResp) && c.From != l.Node
		if own := positionsIn(positions, v.From, v.To); answers && len(own) > 0 {
			first = min(first, int(own[0]))
		}
		shown = shown || answers || isVoteRequest(c.Type)
	}
	campaigns := positionsIn(l.rounds[electionRound], v.From-1, first)
	if n := len(campaigns); first < v.To && n > 0 {
		campaigns, v.To = campaigns[:n-1], int(campaigns[n-1])
	}
	if v.Campaigns = len(campaigns); !shown {
		v.Campaigns = 0
	}
	return v
}

// FailuresTo returns the last transport error for peer in [lo, hi).
func (l *Lane) FailuresTo(peer raftdiag.NodeID, lo, hi int) (Proof, bool) {
	list := positionsIn(l.failures[peer], lo, hi)
	if len(list) == 0 {
		return Proof{}, false
	}
	return Proof{l, int(list[len(list)-1])}, true
}

// ShowsIn reports whether the lane logs received messages of any type. If so, a message that it does not log did not arrive.
func (l *Lane) ShowsIn() bool { return l.messageTypes(In) != 0 }

// Heard reports whether the lane received a message of one of the types from a
// node.
func (l *Lane) Heard(from raftdiag.NodeID, types ...raftdiag.MessageType) bool {
	for c, positions := range l.receives.all() {
		if c.From == from && len(positions) > 0 && slices.Contains(types, c.Type) {
			return true
		}
	}
	return false
}

// Deposer returns the sender of the higher term that ended the tenure, according to the leader's log.
func (ten *Tenure) Deposer() (raftdiag.NodeID, Proof, bool) {
	l := ten.Lane
	if l == nil || ten.Ended == "log end" {
		return 0, Proof{}, false
	}
	after, ok := l.RoleAt(min(ten.End+1, l.hi))
	if !ok || after.Term <= ten.Term {
		return 0, Proof{}, false
	}
	for i := min(ten.End, l.hi-1); i >= ten.Begin && i > ten.End-512; i-- {
		r := l.rec(i)
		if r.kind != raftdiag.Received || r.isWide() || isPreVote(r.mtype) {
			continue
		}
		if t := r.term(); r.has(raftdiag.HasTerm|raftdiag.HasFrom) && t > ten.Term && t <= after.Term {
			return l.store.nodes.list[r.from], Proof{l, i}, true
		}
	}
	return 0, Proof{}, false
}

// Candidates are, by term, the nodes that campaigned in it, as any lane shows.
func (t *Timeline) Candidates() map[raftdiag.Term][]raftdiag.NodeID {
	out := map[raftdiag.Term][]raftdiag.NodeID{}
	put := func(term raftdiag.Term, n raftdiag.NodeID) {
		if term > 0 && n != 0 && !slices.Contains(out[term], n) {
			out[term] = append(out[term], n)
		}
	}
	for _, l := range t.Lanes {
		for _, r := range l.roles {
			if r.Role == raftdiag.Candidate {
				put(r.Term, l.Node)
			}
		}
		for c, positions := range l.receives.all() {
			if c.Type != raftdiag.MsgVote {
				continue
			}
			for _, i := range positions {
				if r := l.rec(int(i)); r.has(raftdiag.HasTerm) {
					put(r.term(), c.From)
				}
			}
		}
	}
	return out
}

// RaisedCommit reports whether the leader's commit rose in its tenure.
func (ten *Tenure) RaisedCommit() bool {
	l := ten.Lane
	if l == nil {
		return true
	}
	before, _ := l.CommitAt(ten.Begin + 1)
	after, ok := l.CommitAt(ten.End)
	return !ok || after > before
}

// A Freeze is a period in which a leader keeps logging proposals while its Raft loop handles no Ready and sends no message.
type Freeze struct {
	Tenure   *Tenure
	Last     Proof // the loop's last activity
	Next     Proof // the row at which the loop resumes, if it does
	First    Proof // the first proposal in between
	Waiting  int   // proposals in between
	Received int   // messages that arrived in between
	States   int   // state rows after the first proposal, which show a pending Ready that is not handled
}

// Covers reports whether the freeze delayed the leader's event at position i: it lies within the freeze or in the first
// block after it.
func (f *Freeze) Covers(i int) bool {
	return i >= f.Last.I && (!f.Next.OK() || i <= f.Next.I+4*blockRows)
}

// Freezes returns the freezes of all leaders.
//
// A silent loop counts once Patience.Clock expires or another leader is elected or, without timestamps, after
// Patience.Rounds proposals and receipts. A loop that keeps logging its state without handling the Ready counts if it does
// so many times, and far more often than elsewhere in the lane.
func (t *Timeline) Freezes(p Patience) []Freeze {
	var out []Freeze
	for _, l := range t.Lanes {
		if len(l.tenures) == 0 {
			continue
		}
		var found []Freeze
		most, next := 0, 0 // the highest and second highest Freeze.States
		l.idleLoops(func(f Freeze) {
			most, next = max(most, f.States), max(next, min(most, f.States))
			if !f.First.OK() {
				return
			}
			for _, ten := range l.tenures {
				if f.Last.I >= ten.Begin && f.Last.I < ten.End {
					f.Tenure = ten
				}
			}
			if role, _ := l.RoleAt(f.Last.I + 1); f.Tenure == nil || role.Role != raftdiag.Leader {
				return
			}
			if f.States > 1 || t.isFrozen(&f, p) { // the last of the states belongs to the Ready that follows
				found = append(found, f)
			}
		})
		for _, f := range found {
			usual := most
			if f.States == most {
				usual = next
			}
			if f.States <= 1 || f.States >= 4*p.Rounds && f.States >= 4*usual {
				out = append(out, f)
			}
		}
	}
	return out
}

// isFrozen reports whether a leader's loop was silent for long enough that its clients or peers gave up.
func (t *Timeline) isFrozen(f *Freeze, p Patience) bool {
	l := f.Last.Lane
	end := l.hi
	if f.Next.OK() {
		end = f.Next.I
	}
	inputs := [...]raftdiag.Kind{raftdiag.Proposing, raftdiag.Proposed, raftdiag.Waiting, raftdiag.Received, raftdiag.ProposalTimedOut}
	for end > f.First.I+1 && !slices.Contains(inputs[:], l.rec(end-1).kind) {
		end--
	}
	wait := l.elapsed(f.First.I, end)
	if wait >= p.Clock || f.Waiting < p.Rounds {
		return wait >= p.Clock
	}
	later := false // the peers timed out and elected another leader
	if f.Next.OK() {
		role, _ := l.RoleAt(f.Next.I + blockRows)
		later = !l.transfersLeadership(f.Last.I, f.Next.I+blockRows) && (role.Term > f.Tenure.Term || l.hearsTerm(f.Tenure.Term+1, f.Last.I, f.Next.I))
	} else {
		for _, c := range t.Leaders() {
			later = later || c.Term > f.Tenure.Term && c.By.Lane != l
		}
	}
	if later {
		return f.Received >= p.Rounds || wait >= p.Clock/2
	}
	return l.StampNear(f.First.I) == raftdiag.NoStamp && !f.Next.OK() && f.Received >= p.Rounds
}

// transfersLeadership reports whether the node sends MsgTimeoutNow in (i, j), which makes the next election a planned transfer.
func (l *Lane) transfersLeadership(i, j int) bool {
	for k := i + 1; k < min(j, l.hi); k++ {
		if r := l.rec(k); r.kind == raftdiag.Sent && r.mtype == raftdiag.MsgTimeoutNow {
			return true
		}
	}
	return false
}

// hearsTerm reports whether an append or heartbeat of at least term arrives in (i, j), which shows that a leader was
// elected.
func (l *Lane) hearsTerm(term raftdiag.Term, i, j int) bool {
	for k := i + 1; k < j; k++ {
		r := l.rec(k)
		isFromLeader := r.kind == raftdiag.Received && isAppendOrHeartbeat(r.mtype)
		if isFromLeader && r.has(raftdiag.HasTerm) && r.term() >= term {
			return true
		}
	}
	return false
}

// idleLoops calls see, in order, for each range in which the loop does no work despite a proposal or a pending Ready.
func (l *Lane) idleLoops(see func(Freeze)) {
	const takes = 1<<raftdiag.Ready | 1<<raftdiag.Sent | 1<<raftdiag.HardStateSaved | 1<<raftdiag.Appended |
		1<<raftdiag.RoleChanged | 1<<raftdiag.Committed | 1<<raftdiag.EntryCommitted
	taken := uint64(takes)
	if l.kinds[raftdiag.Ready]+l.kinds[raftdiag.Sent] == 0 { // the loop logs only its state
		taken |= 1<<raftdiag.State | 1<<raftdiag.LogRow
	}
	last := -1 // the loop's last activity since the node started
	f := Freeze{}
	done := func() {
		if last >= 0 && (f.First.OK() || f.States > 0) {
			f.Last = Proof{l, last}
			see(f)
		}
		f = Freeze{}
	}
	for i := l.lo; i < l.hi; i++ {
		r := l.rec(i)
		if taken>>(r.kind&63)&1 != 0 {
			if last != i-1 {
				f.Next = Proof{l, i}
				done()
			}
			last = i
			continue
		}
		switch r.kind {
		case raftdiag.Proposing, raftdiag.Proposed, raftdiag.Waiting:
			if !f.First.OK() {
				f.First = Proof{l, i}
				f.States = 0
			}
			if r.kind == raftdiag.Proposing || l.kinds[raftdiag.Proposing] == 0 && r.kind == raftdiag.Proposed {
				f.Waiting++
			}
		case raftdiag.Received:
			f.Received++
			if r.mtype == raftdiag.MsgProp && !f.First.OK() {
				f.First = Proof{l, i}
				f.States = 0
			}
		case raftdiag.State, raftdiag.LogRow:
			if r.kind == raftdiag.State || l.kinds[raftdiag.State] == 0 {
				f.States++
			}
		case raftdiag.Booted:
			done()
			last = -1
		}
	}
	done()
}
