package timeline

import (
	"cmp"
	"slices"
	"sort"

	"github.com/raftdiag/raftdiag/model"
)

// EntryExchanges are the lines that show how one leader replicated one entry: one exchange for each follower.
type EntryExchanges struct {
	Tenure    *Tenure
	Index     model.Index
	Start     Proof // the leader's first line with the entry; may be none
	Committed Proof // the leader's first line whose commit index covers it; may be none
	Links     []LinkExchange
}

// A LinkExchange is the first exchange on one link that got furthest. It stands for the repeats that follow.
type LinkExchange struct {
	Node       model.NodeID
	Lines      [NumGates]Proof // from Sent to Heard; none where the stage has no line
	Counts     [NumGates]int   // the exchanges of the ledger that have a line at each stage
	IsRejected bool

	// Ends has the last line of the first exchange that ends at each stage. Those in Lines may belong to a retry that got through.
	Ends [NumGates]Proof
}

// StuckExchanges returns the exchanges that the ledgers count for an entry that waited in a tenure. until is when the wait ended,
// or NoStamp. It returns nil without the leader's log.
func (t *Timeline) StuckExchanges(ten *Tenure, index model.Index, until model.Stamp, pat Patience) *EntryExchanges {
	if ten.Lane == nil || index == 0 {
		return nil
	}

	s := t.findStallOf(ten, index, until, pat)
	out := newEntryExchanges(ten, index)
	for _, n := range t.followersOf(&s) {
		v := t.newLinkView(&s, n, pat)
		v.fillLedger()

		// The ledger stops counting at a voter that has the entry, but its exchange is still of interest.
		list := v.counted
		if carriers := keep(v.all, func(x *exchange) bool { return x.carries(index) }); v.match.covers(index) && len(carriers) > 0 {
			list = carriers
		}

		link := v.chooseExchange(list)
		if out.Committed.OK() && !link.Lines[Heard].OK() { // the others' responses have ended the stall, and this one may follow
			if later := t.followCarriers(&s, n, out.Committed.I, pat); later.Lines[Heard].OK() {
				link = later
			}
		}

		for g := Sent; g <= Heard; g++ {
			link.Counts[g] = len(v.lines[g])
			if k := slices.IndexFunc(list, func(x exchange) bool { return x.reach() == g }); k >= 0 {
				link.Ends[g] = Proof{v.laneAt(g), int(list[k].line(g))}
			}
		}
		out.Links = append(out.Links, link)
	}
	return out
}

// findStallOf returns the stall of an entry. A follower may lag without one, since a quorum commits without it.
func (t *Timeline) findStallOf(ten *Tenure, index model.Index, until model.Stamp, pat Patience) Stall {
	for _, s := range t.Stalls(ten, pat) {
		if s.Index == index || s.Index < index && index <= s.Last && index == t.OwnTerm(ten) {
			s.Index = index
			return s
		}
	}

	l := ten.Lane
	s := Stall{Tenure: ten, Index: index, Last: index, From: max(ten.firstWith(index), ten.Begin), To: ten.End, Open: true, Commit: index - 1}
	if until != model.NoStamp {
		s.To = s.From + sort.Search(ten.End-s.From, func(k int) bool { return k > 0 && l.StampNear(s.From+k) > until })
	}
	return s
}

// CommittedExchanges returns the exchanges of the newest entry up to an index that committed in a tenure, or in one before it. It
// returns nil if no message of that entry is logged.
func (t *Timeline) CommittedExchanges(last *Tenure, index model.Index, pat Patience) *EntryExchanges {
	for _, ten := range slices.Backward(t.Tenures()) {
		if ten.Lane == nil || ten.Term > last.Term {
			continue
		}

		// The commit index that a leader starts with is the work of an earlier one.
		commit, _ := ten.Lane.CommitAt(ten.End)
		inherited, _ := ten.Lane.CommitAt(ten.Begin + 1)
		if newest := min(index, commit); newest > inherited {
			return t.followCommitted(ten, newest, pat)
		}
	}
	return nil
}

func (t *Timeline) followCommitted(ten *Tenure, index model.Index, pat Patience) *EntryExchanges {
	out := newEntryExchanges(ten, index)
	if !out.Committed.OK() {
		return nil
	}

	// Without indexes, the appends with the entry are those between the previous commit and its own.
	commits := stepsBetween(ten.Lane.commits, ten.Begin, out.Committed.I)
	from := ten.Begin
	if len(commits) > 0 {
		from = int(commits[len(commits)-1].At)
	}
	s := Stall{Tenure: ten, Index: index, From: from, To: out.Committed.I}

	isLogged := false
	for _, n := range t.followersOf(&s) {
		link := t.followCarriers(&s, n, s.To, pat)
		isLogged = isLogged || link.Lines != [NumGates]Proof{}
		out.Links = append(out.Links, link)
	}

	if !isLogged {
		return nil
	}
	return out
}

// followCarriers returns the exchange that brought a committed entry to a follower, at any time in the tenure. An append without
// an index counts if it was sent between s.From and the commit.
func (t *Timeline) followCarriers(s *Stall, n model.NodeID, commitAt int, pat Patience) LinkExchange {
	v := t.newLinkView(&Stall{Tenure: s.Tenure, Index: s.Index, From: s.From, To: s.Tenure.End}, n, pat)
	v.all = v.listExchanges(s.Index - 1)

	return v.chooseExchange(keep(v.all, func(x *exchange) bool {
		isBetween := s.From <= int(x.sent) && int(x.sent) < commitAt
		return x.outcome() != rejected && (x.carries(s.Index) || isBetween && x.isFull() && !hasLastIndex(x.request))
	}))
}

func newEntryExchanges(ten *Tenure, index model.Index) *EntryExchanges {
	l, out := ten.Lane, &EntryExchanges{Tenure: ten, Index: index}
	if at := ten.firstWith(index); at != absent {
		out.Start = Proof{l, at}
	}
	if at := positionReaching(stepsBetween(l.commits, ten.Begin, ten.End), index); at != absent {
		out.Committed = Proof{l, at}
	}
	return out
}

// firstWith returns the position at which the leader's log grows to an index, or absent if it had the entry before the tenure.
func (ten *Tenure) firstWith(index model.Index) int {
	if last, _ := ten.Lane.LastAt(ten.Begin); last >= index {
		return absent
	}
	return positionReaching(stepsBetween(ten.Lane.lasts, ten.Begin-1, ten.End), index)
}

// followersOf returns the voters other than the leader, at the end of a stall.
func (t *Timeline) followersOf(s *Stall) []model.NodeID {
	voters := t.VotersOf(s.Tenure.Lane, s.To)
	return slices.DeleteFunc(slices.Clone(voters.All()), func(n model.NodeID) bool { return n == s.Tenure.Leader })
}

// carries reports whether the append or snapshot is known to contain an entry.
func (x *exchange) carries(index model.Index) bool {
	if !x.isFull() || !reachesAbove(x.request, index-1) {
		return false
	}
	return x.request.mtype == model.MsgSnap || x.request.index() < index
}

// reach returns the last stage at which the exchange has a line, or 0.
func (x *exchange) reach() Gate {
	for g := Heard; g >= Sent; g-- {
		if x.line(g) != absent {
			return g
		}
	}
	return 0
}

// chooseExchange returns the lines of the first exchange in list that got furthest. One with entries goes before a probe, and an
// accepted one before a rejection that the leader has repaired.
func (v *linkView) chooseExchange(list []exchange) LinkExchange {
	link := LinkExchange{Node: v.p.Node}
	if list = prefer(list, (*exchange).isFull); len(list) == 0 {
		return link
	}

	furthest := slices.MaxFunc(list, func(a, b exchange) int { return cmp.Compare(a.reach(), b.reach()) })
	list = prefer(list, func(x *exchange) bool { return x.reach() == furthest.reach() })
	list = prefer(list, func(x *exchange) bool { return x.carries(v.s.Index) })
	best := v.chooseByOutcome(list)

	link.IsRejected = best.outcome() == rejected
	for g := Sent; g <= Heard; g++ {
		if at := best.line(g); at != absent {
			link.Lines[g] = Proof{v.laneAt(g), int(at)}
		}
	}

	// etcd's raft may acknowledge several appends with one response. One that falls short may belong to an earlier append.
	for g, r := range map[Gate]response{Answered: best.answer, Heard: best.heard} {
		if link.Lines[g].OK() && r.outcome != fallsShort || link.IsRejected {
			continue
		}
		covers := func(x exchange) bool {
			return x.line(g) != absent && v.laneAt(g).rec(int(x.line(g))).accepts(v.s.Index) && int(x.line(g)) < v.endOf(g)
		}
		if k := slices.IndexFunc(v.all, covers); k >= 0 {
			link.Lines[g] = Proof{v.laneAt(g), int(v.all[k].line(g))}
		}
	}

	v.followResponse(&link)
	return link
}

// chooseByOutcome returns the first exchange whose response acknowledges the entry, or else the first with the outcome of the last. The
// response to an earlier append may be paired with the first of a series of rejections.
func (v *linkView) chooseByOutcome(list []exchange) exchange {
	acknowledges := func(x exchange) bool {
		for _, g := range [...]Gate{Answered, Heard} {
			if at := x.line(g); at != absent && v.laneAt(g).rec(int(at)).acceptsBelow(v.s.Index) {
				return false
			}
		}
		return x.outcome() == accepted
	}
	if k := slices.IndexFunc(list, acknowledges); k >= 0 {
		return list[k]
	}

	last := list[len(list)-1].outcome()
	return prefer(list, func(x *exchange) bool { return x.outcome() == last })[0]
}

// prefer keeps the exchanges that fit, or all if none does.
func prefer(list []exchange, fits func(*exchange) bool) []exchange {
	if kept := keep(list, fits); len(kept) > 0 {
		return kept
	}
	return list
}

// followResponse makes the two lines of a response those of one message. Each log pairs its responses with its appends on its own,
// and with several appends in flight, the two may choose different ones.
func (v *linkView) followResponse(link *LinkExchange) {
	answer, heard := link.Lines[Answered], &link.Lines[Heard]
	if !answer.OK() || !heard.OK() {
		return
	}

	pair := v.t.Pair(v.back())
	if k, ok := slices.BinarySearch(pair.Sends, int32(answer.I)); ok && pair.isDelivered(k) {
		heard.I = int(pair.Receives[pair.ReceiveOf[k]])
	}
}

// endOf returns the position up to which the lines of a stage belong to the stall.
func (v *linkView) endOf(g Gate) int {
	if v.laneAt(g) == v.l {
		return v.hi
	}
	return v.f.hi
}
