package timeline

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// Traffic counts the appends and responses between the leader and one follower during a stall. It returns nil if p describes
// the leader itself or the leader's log is missing.
//
// The stall is an interval of the leader's log. The follower's interval begins where it receives the first of those appends,
// and ends where it receives a later one, so no clocks are compared.
func (t *Timeline) Traffic(s *Stall, p *Place, pat Patience) *model.Traffic {
	l, f, leader := s.Tenure.Lane, p.Lane, s.Tenure.Leader
	if l == nil || p.Leader {
		return nil
	}

	lo, hi := s.From, s.To
	if p.Head.OK() {
		lo = min(lo, p.Head.I)
	}

	count := func(l *Lane, d Direction, mt model.MessageType, n int) *int {
		if n == 0 && l.messageCoverage(d, mt, pat) == notLogged {
			return nil
		}
		return &n
	}

	v := linkView{term: s.Tenure.Term}
	appends, responses := Channel{leader, p.Node, model.MsgApp}, Channel{p.Node, leader, model.MsgAppResp}
	out := &model.Traffic{
		AppendsSent:        count(l, Out, model.MsgApp, len(positionsIn(l.Sends(appends), lo, hi))),
		AppendsHeld:        t.countHeld(appends, lo, hi, pat),
		SnapshotsSent:      len(positionsIn(l.Sends(Channel{leader, p.Node, model.MsgSnap}), lo, hi)),
		HeartbeatResponses: len(positionsIn(l.Receives(Channel{p.Node, leader, model.MsgHeartbeatResp}), lo, hi)),
	}

	out.IsAcknowledged = s.Tenure.FirstAccept(p.Node, s.Index) < hi || s.Open && s.Tenure.acceptsByOrder(p.Node, s.Index)
	if match := p.MatchBy.Logged(p.Match); p.MatchBy.OK() && match >= 0 {
		out.Match = new(uint64(match))
	}

	heard := positionsIn(l.Receives(responses), lo, hi)
	if f != nil {
		from, to := t.Pair(appends).receivedSpan(lo, hi)
		if from == to && p.Receipt.OK() {
			from = p.Receipt.I
			to = max(from+1, to)
			if s.Open {
				to = f.hi
			}
		}

		receipts := v.ofTerm(f, positionsIn(f.Receives(appends), from, to))

		// After a loss, equal appends are paired with sends that are too early, so the interval may begin before the stall.
		if sent := out.AppendsSent; sent != nil && len(receipts) > *sent && *sent > 0 && t.Pair(appends).Blurred {
			receipts = receipts[len(receipts)-*sent:]
			from = int(receipts[0])
		}

		out.AppendsReceived = count(f, In, model.MsgApp, f.countMessages(receipts, out.AppendsSent))
		if from < to {
			sent := positionsIn(f.Sends(responses), from, to)
			out.ResponsesSent = count(f, Out, model.MsgAppResp, f.countMessages(sent, out.AppendsReceived))
			out.ResponsesHeld = t.countHeld(responses, from, to, pat)
			if len(sent) > 0 {
				heard = t.Pair(responses).receivesOf(from, to, heard)
			}
		}
	}

	out.ResponsesReceived = count(l, In, model.MsgAppResp, l.countMessages(heard, out.ResponsesSent))

	// A message that was changed in transit has no pair, but was sent.
	if out.ResponsesSent != nil {
		out.ResponsesHeld = min(out.ResponsesHeld, max(0, *out.ResponsesSent-len(heard)))
	}
	if out.AppendsSent != nil && out.AppendsReceived != nil {
		out.AppendsHeld = min(out.AppendsHeld, max(0, *out.AppendsSent-*out.AppendsReceived))
	}

	if p.Ledger != nil && p.Ledger.hasHeartbeatAppends && out.AppendsHeld+out.ResponsesHeld == 0 {
		out.WithEntries = p.Ledger.countExchanges(out)
	}

	for _, i := range heard {
		if r := l.rec(int(i)); r.has(model.HasReject) && r.isReject() {
			out.Rejections++
		}
	}
	return out
}

// countExchanges returns the counts of the stages at which all shows that messages are logged.
func (x *Ledger) countExchanges(all *model.Traffic) *model.ExchangeCounts {
	count := func(g Gate, ofAll *int) *int {
		s := &x.Stages[g]
		if isZeroKnown := s.IsBroken() || ofAll != nil && !s.IsPassed; s.Count == 0 && !isZeroKnown || x.isAmbiguous[g] && !s.IsBroken() {
			return nil
		}
		return new(s.Count)
	}
	return &model.ExchangeCounts{Sent: count(Sent, all.AppendsSent), Received: count(Received, all.AppendsReceived),
		Answered: count(Answered, all.ResponsesSent), Heard: count(Heard, all.ResponsesReceived)}
}

// countMessages counts the messages in some rows. Equal lines within a millisecond share a row, and may be a collector's
// duplicates. They count only if they are rare, and up to the number of messages at the step before, which may be nil.
func (l *Lane) countMessages(rows []int32, before *int) int {
	repeats := 0
	for _, i := range rows {
		repeats += int(l.rec(int(i)).repeatCount())
	}
	if before == nil || 4*repeats > len(rows) {
		return len(rows)
	}
	return max(len(rows), min(len(rows)+repeats, *before))
}

// countHeld counts the messages of c in the sender's range [lo, hi) that were neither handed to the transport nor received.
// The last ones of a log are undecided, and count like the one before them that also had entries, or none.
func (t *Timeline) countHeld(c Channel, lo, hi int, pat Patience) (held int) {
	p := t.Pair(c)
	first, _ := slices.BinarySearch(p.Sends, int32(lo))
	handed := map[bool]Answer{}
	for k, i := range positionsIn(p.Sends, lo, hi) {
		isFull := p.From.rec(int(i)).carriesEntries()
		if p.ReceiveOf[first+k] >= 0 && !p.Vague(first+k) {
			handed[isFull] = Yes
		} else {
			handed[isFull] = cmp.Or(t.handOver(p.From, int(i), pat), handed[isFull], handed[!isFull])
		}
		if handed[isFull] == No {
			held++
		}
	}

	// A hand-over without an index may be credited to several messages. Their totals show that.
	if l := p.From; l != nil && l.handed.has(c.Type) && t.leastBeyondLoss(l, lo, hi) == 1 {
		if lacking := len(positionsIn(p.Sends, lo, hi)) - l.countHandOvers(c, lo, hi); lacking > held+pat.Rounds {
			return lacking
		}
	}
	return held
}

// receivedSpan maps the sender's range [lo, hi) to the receiver's lane: from the first receipt of a message sent in it to
// the first receipt of a later one. The result is empty if none arrived.
func (p *Pairing) receivedSpan(lo, hi int) (from, to int) {
	first, _ := slices.BinarySearch(p.Sends, int32(lo))
	end, _ := slices.BinarySearch(p.Sends, int32(hi))
	hasArrived := func(receive int32) bool { return receive >= 0 }
	k := slices.IndexFunc(p.ReceiveOf[first:max(first, end)], hasArrived)
	if k < 0 {
		return 0, 0
	}

	// Equal messages may be paired in any order.
	j := p.ReceiveOf[first+k]
	for j > 0 && int(p.SendOf[j-1]) >= first {
		j--
	}

	from, to = int(p.Receives[j]), p.To.hi
	k = slices.IndexFunc(p.ReceiveOf[end:], hasArrived)
	if k >= 0 {
		to = max(from+1, int(p.Receives[p.ReceiveOf[end+k]]))
	}
	return from, to
}

// receivesOf returns receipts without those known to be sent outside the sender's range [lo, hi).
func (p *Pairing) receivesOf(lo, hi int, receipts []int32) []int32 {
	return slices.DeleteFunc(slices.Clone(receipts), func(position int32) bool {
		j, _ := slices.BinarySearch(p.Receives, position)
		k := p.SendOf[j]
		return k >= 0 && !p.Vague(int(k)) && (int(p.Sends[k]) < lo || int(p.Sends[k]) >= hi)
	})
}
