package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// An exchange is one append or snapshot, and how far it got: sent, received, responded to, response received.
//
// Any of its lines may be missing, since the message was lost or the line is not logged. Only [ledgerStage.IsTrusted] tells which.
type exchange struct {
	request *record // as it was sent, or else as it was received; nil if only a response is logged
	reply   *record // that response

	sent, received int32 // in the leader's lane and in the voter's; absent if there is no line
	answer, heard  response
}

const absent = -1

// lookback is how many earlier appends are paired along with those of a stall, so that their responses are not taken for
// responses to the stuck entry.
const lookback = pendingWindow

// start returns the previous index of the append. It is -1 if that is not logged, which is also the index before a log that
// starts at 0.
func (x *exchange) start() int64 {
	if x.reply != nil && x.reply.isReject() && x.reply.has(model.HasIndex) {
		return int64(x.reply.index())
	}
	if x.request == nil || x.request.mtype != model.MsgApp || !x.request.has(model.HasIndex) {
		return -1
	}
	return int64(x.request.index())
}

// isFull reports whether the append is known to carry entries, or is a snapshot.
func (x *exchange) isFull() bool {
	return x.request != nil && (x.request.carriesEntries() || x.request.mtype == model.MsgSnap)
}

func (x *exchange) isEmpty() bool { return x.request != nil && x.request.isEmptyAppend() }

// outcome returns what the response says, by the leader's line if that states it.
func (x *exchange) outcome() outcome {
	if x.heard.isCertain() && (x.heard.outcome != unknownOutcome || !x.answer.isCertain()) {
		return x.heard.outcome
	}
	if x.answer.isCertain() {
		return x.answer.outcome
	}
	return noResponse
}

// line returns the position of the exchange's line at a stage from Sent to Heard, or absent.
func (x *exchange) line(g Gate) int32 {
	switch {
	case g == Sent:
		return x.sent
	case g == Received:
		return x.received
	case x.responseAt(g).isCertain():
		return x.responseAt(g).at
	}
	return absent
}

// responseAt returns the response at the stage Answered or Heard.
func (x *exchange) responseAt(g Gate) *response {
	if g == Heard {
		return &x.heard
	}
	return &x.answer
}

// listExchanges returns the exchanges of the leader's term from the first append that may reach above an index, and a few
// before it. Those with a send are in its order, and come first.
func (v *linkView) listExchanges(above model.Index) []exchange {
	var list []exchange
	if v.l != nil {
		list = v.listSends(above)
	}
	sends := len(list)
	if v.f != nil {
		list = v.addReceipts(list, above)
	}
	if v.l != nil {
		list = v.addHeard(list, sends)
	}
	return list
}

// listSends returns an exchange for each of the leader's sends.
func (v *linkView) listSends(above model.Index) []exchange {
	sends := v.tenureAppends()
	reach := sequence[model.Index]{&v.l.memo, v.tenureKey(topicLastIndexes), len(sends), func(k int) (model.Index, bool) {
		r := v.l.rec(int(sends[k]))
		return lastIndexCarried(r), hasLastIndex(r)
	}}
	first := min(reach.first(func(last model.Index) bool { return last > above }), lastIndexBefore(sends, min(v.s.From, v.hi))+1)
	sends = positionsIn(sends, v.lo, v.hi)

	from := v.lo
	if first > lookback {
		sends = sends[first-lookback:]
		from = int(sends[0])
	}
	v.listedFrom = from

	list := make([]exchange, len(sends))
	for k, i := range sends {
		list[k] = exchange{request: v.l.rec(int(i)), sent: i, received: absent}
	}
	return list
}

// addHeard adds the responses that the leader receives to a list whose first exchanges are its sends.
func (v *linkView) addHeard(list []exchange, sends int) []exchange {
	responses := v.responsesAmong(v.l, positionsIn(v.l.Receives(v.back()), v.listedFrom, v.until))
	paired, unpaired := v.l.pairResponses(In, listSent(list[:sends]), responses, linkFacts{isUnanswered: v.listUnanswered(list, sends)})
	for k, r := range paired {
		list[k].heard = r
	}

	unsent := make([]exchange, len(unpaired))
	for k, r := range unpaired {
		unsent[k] = exchange{reply: v.l.rec(int(r.at)), sent: absent, received: absent, heard: r}
	}
	list = slices.Insert(list, sends, unsent...)

	for k := range list {
		if r := &list[k].heard; r.outcome != noResponse && r.outcome != rejected && !v.l.rec(int(r.at)).mayHaveTerm(v.term) {
			r.outcome = fallsShort
		}
	}
	return list
}

// listSent returns the positions of the sends of some exchanges, each of which has one.
func listSent(list []exchange) []int32 {
	sends := make([]int32, len(list))
	for k := range list {
		sends[k] = list[k].sent
	}
	return sends
}

// addReceipts adds what the voter's lane shows to the exchanges in list, and appends those that the leader's lacks.
func (v *linkView) addReceipts(list []exchange, above model.Index) []exchange {
	sends := listSent(list)
	key := memoKey{topic: topicAppends, direction: In, channel: v.there(), term: v.term}
	receipts := remember(&v.f.memo, key, len(v.f.Receives(v.there())), func() []int32 { return v.appendsIn(v.f, In, v.f.lo, v.f.hi) })
	first, needed := v.findListedReceipts(receipts, above)

	start, from := 0, v.f.lo
	if first > lookback {
		start = first - lookback
		from = int(receipts[start])
	}

	answered, unpaired := v.pairReceipts(receipts, start, needed, from)
	k := -1
	for _, receipt := range answered {
		i, answer := receipt.at, receipt.answer
		sent := v.sendOf(i)
		k++ // most receipts are in the order of their sends
		isListed := k < len(sends) && sends[k] == sent
		if !isListed {
			k, isListed = slices.BinarySearch(sends, sent)
		}

		switch {
		case isListed && list[k].received == absent:
			list[k].received, list[k].answer = i, answer
			if r := v.f.rec(int(i)); r.isEmptyAppend() && !list[k].request.has(model.HasEntries) { // only the voter logs that
				list[k].request = r
			}
		case isListed && list[k].answer.outcome == noResponse: // the network delivered it twice
			list[k].answer = answer
		case sent == absent, int(sent) >= v.hi && !v.s.Open && v.f.rec(int(i)).index() < v.s.Index: // others have committed it by then
			list = append(list, exchange{request: v.f.rec(int(i)), sent: absent, received: i, answer: answer})
		}
	}

	for _, r := range unpaired {
		list = append(list, exchange{reply: v.f.rec(int(r.at)), sent: absent, received: absent, answer: r})
	}
	return list
}

// responsesAmong keeps the responses that may belong to appends of the leader's term. An accept with an older term still shows that
// the voter responds. A rejection with one may be late, unless that is 0: no append has term 0, so the program has not set it.
func (v *linkView) responsesAmong(l *Lane, positions []int32) []int32 {
	return slices.DeleteFunc(slices.Clone(positions), func(i int32) bool {
		r := l.rec(int(i))
		mayBeLate := r.term() < v.term && r.term() > 0 && r.isReject()
		return r.has(model.HasTerm) && (r.term() > v.term || mayBeLate)
	})
}

// listUnanswered returns, for each of the sends with which a list begins, whether the voter's log shows that it has not responded.
func (v *linkView) listUnanswered(list []exchange, sends int) []bool {
	if v.f == nil || v.f.Prints(In, model.MsgApp) == 0 && v.f.messageCoverage(In, model.MsgApp, v.pat) == notLogged {
		return nil
	}
	if slices.ContainsFunc(list[sends:], func(x exchange) bool { return x.isFull() }) {
		return nil // appends arrive that differ from those that were sent
	}

	pair, logsResponses := v.t.Pair(v.there()), v.f.Prints(Out, model.MsgAppResp) > 0
	isUnanswered := make([]bool, sends)
	for k, x := range list[:sends] {
		if x.received == absent || logsResponses && x.answer.outcome == noResponse {
			n, isAppend := slices.BinarySearch(pair.Sends, x.sent)
			isUnanswered[k] = isAppend && !pair.Vague(n)
		}
	}
	return isUnanswered
}

// tenureKey names a value that is computed from the link's lines in the leader's lane, up to the end of the tenure.
func (v *linkView) tenureKey(of topic) memoKey {
	return memoKey{topic: of, direction: Out, channel: v.there(), term: v.term, lo: v.lo, hi: v.tenureEnd()}
}

func (v *linkView) tenureEnd() int { return max(v.hi, v.s.Tenure.End) }

// tenureAppends returns the appends and snapshots that the leader sends the voter in its tenure.
func (v *linkView) tenureAppends() []int32 {
	return remember(&v.l.memo, v.tenureKey(topicAppends), len(v.l.Sends(v.there())), func() []int32 {
		return v.appendsIn(v.l, Out, v.lo, v.tenureEnd())
	})
}

// appendsIn returns the appends and snapshots of the link in [lo, hi) of a lane.
func (v *linkView) appendsIn(l *Lane, d Direction, lo, hi int) []int32 {
	positions := positionsIn(l.MessagesAround(d, v.there(), v.term), lo, hi)
	snapshots := positionsIn(l.MessagesAround(d, Channel{v.leader, v.p.Node, model.MsgSnap}, v.term), lo, hi)
	if len(snapshots) > 0 {
		positions = slices.Concat(positions, snapshots)
		slices.Sort(positions)
	}
	return v.ofTerm(l, positions)
}

// sendOf returns the position of the send that the voter's receipt is paired with, or absent.
func (v *linkView) sendOf(receipt int32) int32 {
	if v.l == nil {
		return absent
	}

	// Callers mostly go through the receipts in order, from either end. That needs neither a search nor the row.
	isAt := func(k int) bool {
		return v.pairing != nil && k >= 0 && k < len(v.pairing.Receives) && v.pairing.Receives[k] == receipt
	}
	switch {
	case isAt(v.cursor + 1):
		v.cursor++
	case isAt(v.cursor - 1):
		v.cursor--
	default:
		if mt := v.f.rec(int(receipt)).mtype; v.pairing == nil || v.pairing.Channel.Type != mt {
			v.pairing = v.t.Pair(Channel{v.leader, v.p.Node, mt})
		}
		v.cursor, _ = slices.BinarySearch(v.pairing.Receives, receipt)
	}

	if k := v.pairing.SendOf[v.cursor]; k >= 0 {
		return v.pairing.Sends[k]
	}
	return absent
}

// messagesOfTerm returns the messages of a channel in a lane that have the leader's term or no logged term.
func (v *linkView) messagesOfTerm(l *Lane, d Direction, c Channel) []int32 {
	return v.ofTerm(l, l.MessagesAround(d, c, v.term))
}

// ofTerm keeps the messages that have the leader's term or no logged term.
func (v *linkView) ofTerm(l *Lane, positions []int32) []int32 {
	isOther := func(i int32) bool { return !l.rec(int(i)).mayHaveTerm(v.term) }
	if !slices.ContainsFunc(positions, isOther) {
		return slices.Clip(positions) // the common case needs no copy
	}
	return slices.DeleteFunc(slices.Clone(positions), isOther)
}

// reachesAbove reports whether an append or a snapshot is known to end above an index.
func reachesAbove(r *record, index model.Index) bool {
	return hasLastIndex(r) && lastIndexCarried(r) > index
}
