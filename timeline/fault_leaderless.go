package timeline

import (
	"slices"
	"sort"
	"time"

	"github.com/raftdiag/raftdiag/model"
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
		case r.Role == model.Leader || r.Lead != 0:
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
			if role, ok := l.RoleAt(int(i)); !ok || !r.has(model.HasTerm) || r.term() >= role.Term {
				list = append(list, i)
			}
		}
	}
	return sortRuns(list, spare, func(a, b *int32) bool { return *a < *b })
}

func (l *Lane) newVacancy(from, to int, open bool) (Vacancy, bool) {
	v := Vacancy{Lane: l, From: from, To: to, Open: open}
	v.Campaigns = countBetween(l.rounds[electionRound], from-1, to)
	var newest model.Term
	for k := sort.Search(len(l.roles), func(k int) bool { return int(l.roles[k].At) >= from }); k < len(l.roles) &&
		int(l.roles[k].At) < to; k++ {
		if r := l.roles[k]; r.Term > newest {
			newest = r.Term
			v.Terms++
		}
	}

	v.Rounds = max(v.Campaigns, v.Terms)
	idle := countBetween(l.rounds[idleRound], from, to)
	if open && v.Campaigns > 0 && l.Count(model.Ready, from, to)+l.Count(model.Sent, from, to) == 0 {
		v.Rounds = max(v.Rounds, idle/timeoutFactor) // its campaigns do not show, since nothing leaves its loop
	}

	if v.Campaigns == 0 {
		// A node that does not campaign must print that it has no leader.
		logged := 0
		for _, i := range l.positionsOf(model.State, from, to) {
			if r := l.rec(int(i)); !r.isWide() && r.has(model.HasLead) && r.to == 0 {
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
		if (c.Type == model.MsgApp || c.Type == model.MsgHeartbeat) && c.From != l.Node {
			v.Ignored += len(positionsIn(positions, from+1, to))
		}
	}
	return v, true
}

// LeadsAtEnd reports whether the lane ends as a leader, and of which term.
func (l *Lane) LeadsAtEnd() (model.Term, bool) {
	if n := len(l.tenures); n > 0 && l.tenures[n-1].End == l.hi && l.tenures[n-1].Ended == "log end" {
		return l.tenures[n-1].Term, true
	}
	return 0, false
}

// EverLed reports whether the lane ever shows a leader, its node or another.
func (l *Lane) EverLed() bool {
	for _, r := range l.roles {
		if r.Role == model.Leader || r.Lead != 0 {
			return true
		}
	}
	contacts, _ := l.leaderContacts(nil, nil, l.lo, l.hi)
	return len(contacts) > 0
}

// Term is the highest term that the lane shows its node in.
func (l *Lane) Term() model.Term { return l.lastTerm }

// Transferred reports whether any lane shows a leadership transfer into the
// term.
func (t *Timeline) Transferred(term model.Term) bool {
	for _, l := range t.Lanes {
		for _, x := range [...]*traffic{&l.sends, &l.receives} {
			for c, positions := range x.all() {
				if c.Type != model.MsgTimeoutNow {
					continue
				}
				for _, i := range positions {
					role, _ := l.RoleAt(int(i)) // hashicorp/raft's request has no term
					if r := l.rec(int(i)); !r.has(model.HasTerm) || r.term()+1 == term || r.term() == 0 && role.Term+1 == term {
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
	Asked, Granted, Refused []model.NodeID
	Late                    []Proof // responses for an earlier term
	Ask                     Proof   // the last request
	Unattributed            int     // responses whose lines name no sender
	HearsVotes              bool    // the lane logs received vote responses
}

// Tally counts the votes and pre-votes that the node requested and received in [lo, hi).
func (l *Lane) Tally(lo, hi int) Tally {
	var t Tally
	put := func(list *[]model.NodeID, n model.NodeID) {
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
		if c.Type != model.MsgVoteResp && c.Type != model.MsgPreVoteResp {
			continue
		}

		for _, i := range positionsIn(positions, lo, hi) {
			r := l.rec(int(i))
			if role, _ := l.RoleAt(int(i)); c.Type == model.MsgVoteResp && r.has(model.HasTerm) && r.term() < role.Term {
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

	for _, m := range []model.MessageType{model.MsgVoteResp, model.MsgPreVoteResp} {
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
		answers := (c.Type == model.MsgVoteResp || c.Type == model.MsgPreVoteResp) && c.From != l.Node
		if own := positionsIn(positions, v.From, v.To); answers && len(own) > 0 {
			first = min(first, int(own[0]))
		}
		shown = shown || answers || isVoteRequest(c.Type)
	}

	campaigns := positionsIn(l.rounds[electionRound], v.From-1, first)
	if n := len(campaigns); first < v.To && n > 0 {
		campaigns, v.To = campaigns[:n-1], int(campaigns[n-1])
	}

	v.Campaigns = len(campaigns)
	if !shown {
		v.Campaigns = 0
	}
	return v
}

// FailuresTo returns the last transport error for peer in [lo, hi).
func (l *Lane) FailuresTo(peer model.NodeID, lo, hi int) (Proof, bool) {
	list := positionsIn(l.failures[peer], lo, hi)
	if len(list) == 0 {
		return Proof{}, false
	}
	return Proof{l, int(list[len(list)-1])}, true
}

// ShowsIn reports whether the lane logs received messages of any type.
func (l *Lane) ShowsIn() bool { return l.messageTypes(In) != 0 }

// Heard reports whether the lane received a message of one of the types from a
// node.
func (l *Lane) Heard(from model.NodeID, types ...model.MessageType) bool {
	for c, positions := range l.receives.all() {
		if c.From == from && len(positions) > 0 && slices.Contains(types, c.Type) {
			return true
		}
	}
	return false
}

// Deposer returns the sender of the higher term that ended the tenure, according to the leader's log.
func (ten *Tenure) Deposer() (model.NodeID, Proof, bool) {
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
		if r.kind != model.Received || r.isWide() || isPreVote(r.mtype) {
			continue
		}
		if t := r.term(); r.has(model.HasTerm|model.HasFrom) && t > ten.Term && t <= after.Term {
			return l.store.nodes.list[r.from], Proof{l, i}, true
		}
	}
	return 0, Proof{}, false
}

// Candidates are, by term, the nodes that campaigned in it, as any lane shows.
func (t *Timeline) Candidates() map[model.Term][]model.NodeID {
	out := map[model.Term][]model.NodeID{}
	put := func(term model.Term, n model.NodeID) {
		if term > 0 && n != 0 && !slices.Contains(out[term], n) {
			out[term] = append(out[term], n)
		}
	}

	for _, l := range t.Lanes {
		for _, r := range l.roles {
			if r.Role == model.Candidate {
				put(r.Term, l.Node)
			}
		}

		for c, positions := range l.receives.all() {
			if c.Type != model.MsgVote {
				continue
			}
			for _, i := range positions {
				if r := l.rec(int(i)); r.has(model.HasTerm) {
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
	before, _ := l.CommitAt(ten.firstAppend() + 1)
	after, ok := l.CommitAt(ten.End)
	return !ok || after > before
}

// WaitForFirstLeader returns the time from the node's start to its first leader, if the lane shows both.
func (l *Lane) WaitForFirstLeader() (time.Duration, bool) {
	contacts, _ := l.leaderContacts(nil, nil, l.lo, l.hi)
	if len(l.tenures) > 0 {
		contacts = append(contacts, int32(l.tenures[0].Begin))
	}
	if len(contacts) == 0 || !l.BeginsWithBoot() {
		return 0, false
	}
	wait := l.elapsed(l.lo, int(slices.Min(contacts))+1)
	return wait, wait >= 0 && l.StampNear(l.lo) != model.NoStamp // with whole seconds, the wait may be 0
}
