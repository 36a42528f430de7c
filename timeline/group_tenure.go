package timeline

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// Tenures returns the tenures in the leaders' own logs, sorted by term. The caller must not modify the result.
func (t *Timeline) Tenures() []*Tenure { return t.tenures }

// tenuresAfter returns those of [Timeline.Tenures] whose term is above the given one.
func (t *Timeline) tenuresAfter(term model.Term) []*Tenure {
	return t.tenures[sort.Search(len(t.tenures), func(k int) bool { return t.tenures[k].Term > term }):]
}

// CommitThrough returns the highest commit index that the leader of a term, or of an earlier one, reaches.
func (t *Timeline) CommitThrough(term model.Term) model.Index {
	highest := remember(&t.memo, memoKey{topic: topicTenureCommits}, len(t.tenures), func() []model.Index {
		list := make([]model.Index, len(t.tenures)+1)
		for k, ten := range t.tenures {
			commit, _ := ten.Lane.CommitAt(ten.End - 1)
			list[k+1] = max(list[k], commit)
		}
		return list
	})
	return highest[len(t.tenures)-len(t.tenuresAfter(term))]
}

// TenureAt returns the tenure of the lane that holds position i, or nil.
func (l *Lane) TenureAt(i int) *Tenure {
	k := sort.Search(len(l.tenures), func(k int) bool { return l.tenures[k].Begin > i }) - 1
	if k < 0 || i >= l.tenures[k].End {
		return nil
	}
	return l.tenures[k]
}

// collectTenures gathers the tenures of the lanes.
func (t *Timeline) collectTenures() {
	for _, l := range t.Lanes {
		t.tenures = append(t.tenures, l.tenures...)
	}
	slices.SortStableFunc(t.tenures, func(a, b *Tenure) int { return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Begin, b.Begin)) })
}

// A Claim is a leader of a term as some node's log states it.
type Claim struct {
	Term   model.Term
	Leader model.NodeID
	By     Proof
}

// Leaders returns the first claim for each term and leader, sorted by term. Claims come from a node's own role, the leader
// that it logs, and the appends and heartbeats that it receives. The caller must not modify the result.
func (t *Timeline) Leaders() []Claim {
	t.claimed.Do(func() { t.claims = t.collectLeaderClaims() })
	return t.claims
}

func (t *Timeline) collectLeaderClaims() []Claim {
	type key struct {
		term   model.Term
		leader model.NodeID
	}

	seen := map[key]bool{}
	var out []Claim
	claim := func(term model.Term, leader model.NodeID, by Proof) {
		if k := (key{term, leader}); leader != 0 && term != 0 && !seen[k] {
			seen[k] = true
			out = append(out, Claim{term, leader, by})
		}
	}

	for _, l := range t.Lanes {
		for _, ten := range l.tenures {
			claim(ten.Term, ten.Leader, Proof{l, ten.Begin})
		}
	}

	for _, l := range t.Lanes {
		for _, r := range l.roles {
			claim(r.Term, r.Lead, Proof{l, int(r.At)})
		}

		for c, positions := range l.receives.all() {
			if !isLeaderMessage(c.Type) {
				continue
			}
			var newest model.Term
			for _, i := range positions {
				if r := l.rec(int(i)); r.has(model.HasTerm) && r.term() > newest {
					newest = r.term()
					claim(newest, c.From, Proof{l, int(i)})
				}
			}
		}
	}

	slices.SortStableFunc(out, func(a, b Claim) int { return cmp.Or(cmp.Compare(a.Term, b.Term), cmp.Compare(a.Leader, b.Leader)) })
	return out
}

// recallVotersByCampaign is votersByCampaign for all the lanes that m belongs to. Each tenure and each stall asks for it.
func recallVotersByCampaign(m *memo, lanes []*Lane) (Voters, bool) {
	requests := 0
	for _, l := range lanes {
		requests += l.Prints(Out, model.MsgVote) + l.Prints(Out, model.MsgPreVote)
	}

	voters := remember(m, memoKey{topic: topicCampaignVoters}, requests, func() Voters {
		voters, _ := votersByCampaign(lanes)
		return voters
	})
	return voters, len(voters.Incoming) > 0
}

// OwnTerm returns the lowest index known to hold an entry of the tenure's own term, or 0.
//
// The leader's first entry follows the last index in its vote requests, which may be a placeholder of term 0. Failing that, every
// entry qualifies in term 1. In later terms the evidence is its first append after the election, an append whose previous or last
// entry has the term, a proposal that it accepted, or an entry that follows a proposal.
func (t *Timeline) OwnTerm(ten *Tenure) model.Index {
	key := memoKey{topic: topicOwnTerm, channel: Channel{From: ten.Leader}, term: ten.Term, lo: ten.Begin, hi: ten.End, lane: ten.Lane}
	return remember(&t.memo, key, ten.End-ten.Begin, func() model.Index { return t.findOwnTerm(ten) })
}

func (t *Timeline) findOwnTerm(ten *Tenure) model.Index {
	best := model.Index(0)
	found := func(i model.Index) {
		if i > 0 && (best == 0 || i < best) {
			best = i
		}
	}

	votes := func(l *Lane, positions []int32) {
		for _, i := range positions {
			if r := l.rec(int(i)); r.has(model.HasTerm|model.HasIndex) && r.term() == ten.Term {
				found(r.index() + 1)
			}
		}
	}

	for _, l := range t.Lanes {
		for c := range l.MessagesWith(In, ten.Leader) {
			if c.Type == model.MsgVote {
				votes(l, l.MessagesAround(In, c, ten.Term))
			}
		}
	}

	l := ten.Lane
	if l != nil {
		for _, c := range l.sends.channels {
			if c.Type == model.MsgVote {
				votes(l, l.MessagesAround(Out, c, ten.Term))
			}
		}
	}

	switch {
	case best == 0 && ten.Term == 1:
		return 1
	case best > 0 || l == nil:
		return best
	}

	elected := ten.showsElection()
	for c, positions := range l.sends.all() {
		if c.Type != model.MsgApp {
			continue
		}

		first := true
		for _, i := range positionsIn(positions, ten.Begin, ten.End) {
			r := l.rec(int(i))
			if !r.has(model.HasTerm|model.HasIndex) || r.term() != ten.Term {
				continue
			}
			if first && elected && r.has(model.HasEntries) && uint32(r.d) == 1 {
				found(r.index() + 1)
			}

			first = false
			if r.has(model.HasLogTerm) && model.Term(uint32(r.a)) == ten.Term {
				found(r.index())
			}
			if r.has(model.HasEntryTerm) && model.Term(r.d>>32) == ten.Term {
				found(lastIndexCarried(r))
			}
		}
	}

	for i := ten.Begin; i < ten.End && best == 0; i++ {
		if r := l.rec(i); r.kind == model.Proposed && r.has(model.HasIndex) {
			found(model.Index(r.a))
		}
	}
	if best == 0 {
		return ten.findProposedEntry()
	}
	return best
}

// findProposedEntry returns the first entry that follows a proposal while the leader has nothing uncommitted, or 0.
func (ten *Tenure) findProposedEntry() model.Index {
	l := ten.Lane
	for _, i := range l.positionsOf(model.Proposing, ten.Begin, ten.End) {
		last, _ := l.LastAt(int(i))
		commit, _ := l.CommitAt(int(i))
		hasSentLog := last > 0 && l.Count(model.Sent, ten.Begin, int(i)) > 0 // so last is not a follower's outdated one
		if later := stepsBetween(l.lasts, int(i), ten.End); hasSentLog && commit >= last && len(later) > 0 {
			return later[0].Value
		}
	}
	return 0
}

// EverHeard reports whether any lane shows a message from the node, or it has
// a lane.
func (t *Timeline) EverHeard(n model.NodeID) bool {
	for _, l := range t.Lanes {
		if l.Node == n {
			return true
		}
		for _, c := range l.receives.channels {
			if c.From == n {
				return true
			}
		}
	}
	return false
}

// Replaced reports whether a later leader overwrote the stuck entry: its own entries start at or below that index, and it
// committed the index.
func (t *Timeline) Replaced(s *Stall) bool {
	for _, ten := range t.tenuresAfter(s.Tenure.Term) {
		own := t.OwnTerm(ten)
		if c, ok := ten.Lane.CommitAt(ten.End); own > 0 && ok && c >= s.Index {
			return own <= s.Index
		}
	}
	return false
}

// CommittedLater finds where a later leader committed the stuck entry itself: its own entries start above that index, and
// its commit index covers it.
func (t *Timeline) CommittedLater(s *Stall) (Proof, bool) {
	for _, ten := range t.tenuresAfter(s.Tenure.Term) {
		if own := t.OwnTerm(ten); own == 0 || own <= s.Index {
			continue
		}
		if at := positionReaching(stepsBetween(ten.Lane.commits, ten.Begin-1, ten.End), s.Index); at >= 0 {
			return Proof{ten.Lane, at}, true
		}
	}
	return Proof{}, false
}

// succeeds reports whether ten is later than the tenure of a stall. Without terms, it is if it commits beyond the end of the stalled
// leader's log, since a leader has all entries that were committed before it.
func (ten *Tenure) succeeds(s *Stall) bool {
	if ten.Term != 0 || s.Tenure.Term != 0 {
		return ten.Term > s.Tenure.Term
	}
	commit, _ := ten.Lane.CommitAt(ten.End)
	return ten.Leader != s.Tenure.Leader && commit > s.Last
}

// IsAnnounced reports whether a follower has received a commit index that covers the entry of a stall from its leader.
func (t *Timeline) IsAnnounced(s *Stall) bool {
	for _, l := range t.Lanes {
		for _, mt := range [...]model.MessageType{model.MsgApp, model.MsgHeartbeat} {
			if at := l.Receives(Channel{s.Tenure.Leader, l.Node, mt}); len(at) > 0 {
				if e := l.Event(int(at[len(at)-1])); e.Term == s.Tenure.Term && e.Commit >= s.Index {
					return true
				}
			}
		}
	}
	return false
}

// IsCommittedUnseen reports whether the leader of a stall logs no commit index, and that of another node covers the entry.
func (t *Timeline) IsCommittedUnseen(s *Stall) bool {
	return len(s.Tenure.Lane.commits) == 0 && slices.ContainsFunc(t.Lanes, func(l *Lane) bool {
		commit, ok := l.CommitAt(l.hi)
		return ok && commit >= s.Index
	})
}

// CommitUnderLaterLeader finds where a later leader's commit index covers the stuck entry's index. Whether it
// committed that entry or replaced it, writes no longer wait for it.
func (t *Timeline) CommitUnderLaterLeader(s *Stall) Proof {
	later := t.Tenures()
	if s.Tenure.Term != 0 {
		later = t.tenuresAfter(s.Tenure.Term)
	}

	for _, ten := range later {
		if ten.Lane == nil || !ten.succeeds(s) {
			continue
		}
		if at := positionReaching(stepsBetween(ten.Lane.commits, ten.Begin-1, ten.End), s.Index); at >= 0 {
			return Proof{ten.Lane, at}
		}
	}
	return Proof{}
}

// SamplesCommit reports whether the lane logs its current commit index, rather than only entries as they commit.
func (l *Lane) SamplesCommit() bool { return len(l.samples) > 0 }

// LogsCommitZero reports whether a commit index of 0 is the node's own number, and does not stand for the -1 of a log that starts
// at 0.
func (l *Lane) LogsCommitZero() bool {
	n := len(l.samples)
	return n == 0 || l.rec(int(l.samples[n-1])).kind != model.Sent || !l.rec(int(l.samples[n-1])).has(model.InferredCommit)
}

// CommitRow returns the last state or log row in (from, to) that has a commit index.
func (l *Lane) CommitRow(from, to int) (Proof, bool) {
	for k := lastIndexBefore(l.samples, to); k >= 0 && int(l.samples[k]) > from; k-- {
		if r := l.rec(int(l.samples[k])); r.kind != model.Sent {
			return Proof{l, int(l.samples[k])}, true
		}
	}
	return Proof{}, false
}

// LoopRow returns the last row in (from, to) that the Raft loop logged: a state, a Ready, a log row or an outgoing message.
func (l *Lane) LoopRow(from, to int) (Proof, bool) {
	for i := min(to, l.hi) - 1; i > from; i-- {
		switch l.rec(i).kind {
		case model.State, model.Ready, model.LogRow, model.Sent:
			return Proof{l, i}, true
		}
	}
	return Proof{}, false
}

// Match returns the highest index that a peer has acknowledged in the tenure.
func (ten *Tenure) Match(n model.NodeID) (match model.Index, known bool) {
	l := ten.Lane
	if k := lastIndexBefore(l.progressRows(n), ten.End); k >= 0 && int(l.progressRows(n)[k]) >= ten.Begin {
		if r := l.rec(int(l.progressRows(n)[k])); r.has(model.HasMatch) {
			match, known = model.Index(r.a), true
		}
	}

	if best := ten.highestAccept(n); best != nil {
		match, known = max(match, best.index()), true
	}

	paired, isPaired := ten.lastAcknowledged(n)
	if !known && !isPaired && l.whole != nil { // in an idle cluster, the last accept may precede the window
		return ten.extendToStart().Match(n)
	}
	return max(match, paired), known || isPaired
}

// highestAccept returns the peer's accepting response with the highest index in the tenure, or nil.
func (ten *Tenure) highestAccept(n model.NodeID) *record {
	l, c := cmp.Or(ten.Lane.whole, ten.Lane), Channel{n, ten.Leader, model.MsgAppResp}
	count := len(positionsIn(ten.Lane.Receives(c), ten.Begin, ten.End))
	if count == 0 {
		return nil
	}

	// Each incident asks about the tenure up to its own time, so all of them share one list.
	end := ten.End
	if whole := l.TenureAt(ten.Begin); whole != nil && whole.Begin == ten.Begin {
		end = max(end, whole.End)
	}

	responses := positionsIn(l.Receives(c), ten.Begin, end)
	key := memoKey{topic: topicHighestAccept, channel: c, term: ten.Term, lo: ten.Begin, hi: end}
	bestThrough := remember(&l.memo, key, len(responses), func() []int32 {
		list, best := make([]int32, len(responses)), int32(absent)
		for k, i := range responses {
			r := l.rec(int(i))
			if r.isAccept() && r.mayHaveTerm(ten.Term) && (best == absent || r.index() > l.rec(int(best)).index()) {
				best = i
			}
			list[k] = best
		}
		return list
	})

	if best := bestThrough[count-1]; best != absent {
		return l.rec(int(best))
	}
	return nil
}

// firstAppend returns the position of the append with which the leader begins, or else the start of the tenure. The commit index in
// that append is inherited, although no earlier line may show it.
func (ten *Tenure) firstAppend() int {
	if sent, ok := ten.Lane.First(model.Sent, ten.Begin, ten.End); ok && isAppendOrHeartbeat(ten.Lane.rec(sent.I).mtype) {
		if len(stepsBetween(ten.Lane.commits, ten.Begin, sent.I)) == 0 {
			return sent.I
		}
	}
	return ten.Begin
}

// showsElection reports whether the leader's lane begins before the tenure does, in the same run of its process.
func (ten *Tenure) showsElection() bool {
	l := ten.Lane
	begin := l.Incarnations[l.incarnationAt(ten.Begin)].Begin
	before := l.roles[:sort.Search(len(l.roles), func(k int) bool { return int(l.roles[k].At) >= ten.Begin })]
	for _, r := range slices.Backward(before) {
		if int(r.At) < begin {
			break
		}
		if r.Role != model.Leader || r.Term < ten.Term {
			return true
		}
	}
	return false
}

// Transferring reports whether the current tenure shows a leadership transfer before position i.
func (l *Lane) Transferring(i int) bool {
	begin := l.lo
	for _, t := range l.tenures {
		if t.Begin <= i {
			begin = t.Begin
		}
	}

	for c, positions := range l.sends.all() {
		if c.Type == model.MsgTimeoutNow && len(positionsIn(positions, begin, i)) > 0 {
			return true
		}
	}

	for c, positions := range l.receives.all() {
		if c.Type == model.MsgTransferLeader && len(positionsIn(positions, begin, i)) > 0 {
			return true
		}
	}
	return false
}
