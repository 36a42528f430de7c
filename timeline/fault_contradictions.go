package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// BrokenRows returns up to two log rows that violate Raft's invariants: the first with applied > commit (after the
// incarnation's first commit), and the first with commit > last, where last includes unstable entries.
func (l *Lane) BrokenRows() []Proof {
	var out []Proof
	var applied, lost bool
	inc, committed := -1, false
	for _, i := range l.byKind[model.LogRow] {
		i := int(i)
		r := l.rec(i)
		if r.isWide() {
			continue
		}
		if k := l.incarnationAt(i); k != inc {
			inc, committed = k, false
		}

		last, commit, app := r.a, r.b, r.c
		if committed && r.has(model.HasApplied|model.HasCommit) && app > commit && !applied {
			applied = true
			out = append(out, Proof{l, i})
		}
		if r.has(model.HasLast|model.HasCommit|model.HasUnstable) && commit > last && app <= commit && !lost {
			lost = true
			out = append(out, Proof{l, i})
		}
		committed = committed || r.has(model.HasCommit) && commit > 0
	}
	return out
}

// BelowMatch finds the row from which the leader's last index stays below an index that a peer acknowledged earlier in the
// tenure. match is that acknowledgement or its Progress row.
func (t *Timeline) BelowMatch(ten *Tenure) (row, match Proof, ok bool) {
	if !ten.short {
		return Proof{}, Proof{}, false
	}

	l := ten.Lane
	var best model.Index
	var by Proof
	for i := ten.Begin; i < ten.End; i++ {
		r := l.rec(i)
		if r.isWide() {
			continue
		}

		switch r.kind {
		case model.ProgressRow:
			if p := l.store.nodes.list[r.from]; p != l.Node && r.has(model.HasMatch) && model.Index(r.a) > best {
				best, by = model.Index(r.a), Proof{l, i}
			}
		case model.Received:
			isAck := r.mtype == model.MsgAppResp && r.isAccept() && r.hasTerm(ten.Term)
			isForLeader := r.to == 0 || l.store.nodes.list[r.to] == l.Node
			if isAck && isForLeader && r.index() > best {
				best, by = r.index(), Proof{l, i}
			}
		case model.LogRow:
			if !r.has(model.HasLast) {
				continue
			}
			if model.Index(r.a) >= best {
				row = Proof{}
				continue
			}
			if by.OK() && !row.OK() {
				row, match = Proof{l, i}, by
			}
		}
	}
	return row, match, row.OK()
}

// OwnMatchBehind finds a leader whose own match index stays below its last stored index for longer than the patience.
func (l *Lane) OwnMatchBehind(ten *Tenure, p Patience) (row, stored Proof, match, reach model.Index, ok bool) {
	rows := positionsIn(l.progressRows(l.Node), ten.Begin, ten.End)
	if len(rows) == 0 {
		return
	}

	at := int(rows[len(rows)-1])
	r := l.rec(at)
	if !r.has(model.HasMatch) {
		return
	}

	match = model.Index(r.a)
	for i := ten.Begin; i < at; i++ {
		o := l.rec(i)
		if o.isWide() {
			continue
		}

		var have model.Index
		switch o.kind {
		case model.LogRow:
			if o.has(model.HasLast|model.HasUnstable) && o.d <= o.a {
				have = model.Index(o.a - o.d)
			}
		case model.Appended:
			have = max(model.Index(o.a), model.Index(o.d))
		}

		if have > match && l.Rounds(i, at) >= p.Rounds {
			return Proof{l, at}, Proof{l, i}, match, have, true
		}
	}
	return
}

// countUnorderedFiles counts the files up to position i that are not known to follow their predecessors.
func (l *Lane) countUnorderedFiles(i int) (n int) {
	for _, inc := range l.Incarnations {
		if inc.Begin > i {
			break
		}
		if inc.Opened == "file" {
			n++
		}
	}
	return n
}

// TakenBack finds an accept that is followed, in the same term, by rejections at or below its index.
//
// A follower logs its sends in order, so one rejection suffices, unless an identical one precedes the accept and the line
// may be a duplicate. A leader can receive many stale rejections that the accept overtook. It therefore takes three in a
// row, each for an append that was sent after the accept arrived.
func (l *Lane) TakenBack() (ack, reject Proof, ok bool) {
	hasUnorderedFiles := slices.ContainsFunc(l.Incarnations, func(inc Incarnation) bool { return inc.Opened == "file" })
	scan := func(positions []int32, enough int, answers func(by, i int, prev model.Index, already int) bool) bool {
		type refusal struct{ at, hint uint64 }
		var best model.Index
		var by Proof
		var term model.Term
		var before map[refusal]bool
		n, part := 0, 0 // part numbers the files whose order is unknown
		counted := map[model.Index]int{}

		for _, i := range positions {
			r := l.rec(int(i))
			if hasUnorderedFiles {
				if k := l.countUnorderedFiles(int(i)); k != part {
					part, term = k, 0
				}
			}

			if !r.has(model.HasTerm|model.HasIndex|model.HasReject) || r.b == 0 {
				continue
			}

			if t := r.term(); t != term {
				best, by, term, n = 0, Proof{}, t, 0
				clear(counted)
				clear(before)
			}

			idx := r.index()
			isSendersRejection := r.isReject() && enough == 1
			deniesAccepted := by.OK() && idx <= best && !r.hintCovers(idx)
			switch {
			case isSendersRejection && (idx > best || before[refusal{r.b, r.d}]):
				if before == nil {
					before = map[refusal]bool{}
				}
				before[refusal{r.b, r.d}] = true
			case !r.isReject():
				if idx > best {
					best, by = idx, Proof{l, int(i)}
					clear(counted)
				}
				n = 0
			case deniesAccepted && answers(by.I, int(i), idx, counted[idx]):
				counted[idx]++
				n++
				if n >= enough {
					ack, reject = by, Proof{l, int(i)}
					return true
				}
			}
		}
		return false
	}

	for c, positions := range l.sends.all() {
		maySendRejections := l.rejected[Out] && c.Type == model.MsgAppResp && c.From == l.Node
		if maySendRejections && scan(positions, 1, func(int, int, model.Index, int) bool { return true }) {
			return ack, reject, true
		}
	}

	for c, positions := range l.receives.all() {
		mayReceiveRejections := l.rejected[In] && c.Type == model.MsgAppResp && c.To == l.Node
		if mayReceiveRejections && scan(positions, 3, l.rejectionMatcher(c.From)) {
			return ack, reject, true
		}
	}
	return Proof{}, Proof{}, false
}

// rejectionMatcher returns a function that reports whether the rejection at position i responds to an outstanding append
// with previous index prev, sent after position by. If sends are not logged, it requires the patience to have expired, since
// no message stays in flight that long.
func (l *Lane) rejectionMatcher(peer model.NodeID) func(by, i int, prev model.Index, already int) bool {
	sends := l.Sends(Channel{l.Node, peer, model.MsgApp})
	return func(by, i int, prev model.Index, already int) bool {
		if len(sends) == 0 {
			return l.Rounds(by, i) >= DefaultPatience.Rounds
		}
		n := 0
		for _, s := range positionsIn(sends, by, i) {
			if r := l.rec(int(s)); r.has(model.HasIndex) && r.index() == prev {
				n++
				if n > already {
					return true
				}
			}
		}
		return false
	}
}
