package timeline

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A stall has no end in the voter's lane: a response may come any time later. To pair the rest of that lane for each stall would
// take quadratic time, so it is paired once. A stall pairs its own receipts up to a point from which the result is the same.

// laterAnswers is how a voter's receipts of one term are paired with its responses, from one receipt to the end of its lane.
// Receipts are counted from the first of the term.
type laterAnswers struct {
	start      int
	lastAccept int
	paired     []response // by receipt, from start on
	unpaired   []response
	unsent     []int32 // the receipts whose send is not logged

	// restarts are the receipts from which the pairing would go on in the same way without the earlier ones: no later response belongs
	// to one of those, and none of them makes a later response ambiguous.
	restarts []int32
}

// An answeredReceipt is the position of an append in the voter's lane, with the voter's response.
type answeredReceipt struct {
	at     int32
	answer response
}

// pairReceipts pairs the voter's receipts from start on with its responses from position from on. Of the receipts from needed on, it
// may leave out those whose send is logged.
func (v *linkView) pairReceipts(receipts []int32, start, needed, from int) (list []answeredReceipt, unpaired []response) {
	later, end := v.findRestartOfPairing(receipts, start, needed, from)
	paired, unpaired := v.pairBetween(receipts, start, end, from, later != nil && end <= later.lastAccept)

	// A response to a receipt before start may have gone to another one, which a later response then cannot take.
	isEquallyPending := func(a, b response) bool { return (a.outcome == noResponse) == (b.outcome == noResponse) }
	if end < len(receipts) && !slices.EqualFunc(paired, later.paired[start-later.start:end-later.start], isEquallyPending) {
		end = len(receipts)
		paired, unpaired = v.pairBetween(receipts, start, end, from, false)
	}

	list = make([]answeredReceipt, len(paired))
	for k, answer := range paired {
		list[k] = answeredReceipt{receipts[start+k], answer}
	}
	if end == len(receipts) {
		return list, unpaired
	}

	for _, k := range positionsIn(later.unsent, end, len(receipts)) {
		list = append(list, answeredReceipt{receipts[k], later.paired[int(k)-later.start]})
	}
	k, _ := slices.BinarySearchFunc(later.unpaired, receipts[end], func(r response, at int32) int { return int(r.at - at) })
	return list, append(unpaired, later.unpaired[k:]...)
}

// findRestartOfPairing returns the first receipt from needed on at which later can take over, or else the number of receipts.
func (v *linkView) findRestartOfPairing(receipts []int32, start, needed, from int) (later *laterAnswers, end int) {
	needed = max(needed, start+1)
	if len(receipts)-needed <= shortList {
		return nil, len(receipts)
	}

	key := v.receiptsKey(topicAnswers)
	known, _ := v.f.memo.load(key)
	if later, _ = known.(*laterAnswers); later == nil || later.start > start {
		later = v.pairToEnd(receipts, start, from)
		v.f.memo.store(key, later)
	}

	if restarts := positionsIn(later.restarts, needed, len(receipts)); len(restarts) > 0 {
		return later, int(restarts[0])
	}
	return later, len(receipts)
}

// pairBetween pairs receipts[start:end] with the responses from position from up to the next receipt.
func (v *linkView) pairBetween(receipts []int32, start, end, from int, acceptsFollow bool) (paired, unpaired []response) {
	// Before the first append of this term, a response with an older term belongs to that term.
	begin, until := v.f.hi, v.f.hi
	if start < len(receipts) {
		begin = max(from, int(receipts[start]))
	}
	if end < len(receipts) {
		until = int(receipts[end])
	}

	all := v.f.Sends(v.back())
	lo, hi := v.f.findTermSpan(Out, v.back(), v.term)
	responses := slices.Concat(v.ofTerm(v.f, positionsIn(all[lo:max(lo, hi)], from, begin)),
		v.responsesAmong(v.f, positionsIn(all[:hi], begin, until)))
	return v.f.pairResponses(Out, receipts[start:end], responses, linkFacts{acceptsFollow: acceptsFollow})
}

func (v *linkView) pairToEnd(receipts []int32, start, from int) *laterAnswers {
	later := &laterAnswers{start: start}
	later.paired, later.unpaired = v.pairBetween(receipts, start, len(receipts), from, false)
	later.lastAccept = start + findLastAccept(later.paired)

	lastAnswer, doubtedUntil := int32(absent), -1
	for k := start; k < len(receipts); k++ {
		splitsLastAccepts := k > later.lastAccept-pendingWindow && k <= later.lastAccept // see markOutnumbered
		if lastAnswer < receipts[k] && k > doubtedUntil && !splitsLastAccepts {
			later.restarts = append(later.restarts, int32(k))
		}
		if v.sendOf(receipts[k]) == absent {
			later.unsent = append(later.unsent, int32(k))
		}

		if answer := later.paired[k-start]; answer.outcome != noResponse {
			lastAnswer = max(lastAnswer, answer.at)
		} else if !v.f.rec(int(receipts[k])).carriesEntries() {
			doubtedUntil = k + mostOvertaken // see markAmbiguous
		}
	}
	return later
}

// findListedReceipts returns the range of the voter's receipts that matter to a stall. It begins with the first whose send is listed,
// or that has none and reaches above an index. Only receipts without a send matter beyond its end.
func (v *linkView) findListedReceipts(receipts []int32, above model.Index) (first, end int) {
	sends := sequence[int]{&v.f.memo, v.receiptsKey(topicSends), len(receipts), func(k int) (int, bool) {
		sent := v.sendOf(receipts[k])
		return int(sent), sent != absent
	}}
	unsent := sequence[model.Index]{&v.f.memo, v.receiptsKey(topicUnsentIndexes), len(receipts), func(k int) (model.Index, bool) {
		if v.sendOf(receipts[k]) != absent {
			return 0, false
		}
		r := v.f.rec(int(receipts[k]))
		return lastIndexCarried(r), hasLastIndex(r)
	}}
	first = min(sends.first(func(sent int) bool { return sent >= v.listedFrom }),
		unsent.first(func(last model.Index) bool { return last > above }))

	last := sends.last(func(sent int) bool { return sent < v.hi })
	if !v.s.Open {
		key := v.receiptsKey(topicPreviousIndexes)
		starts := sequence[model.Index]{&v.f.memo, key, len(receipts), func(k int) (model.Index, bool) {
			return v.f.rec(int(receipts[k])).index(), true
		}}
		last = max(last, starts.last(func(index model.Index) bool { return index < v.s.Index }))
	}
	return first, last + 1
}

// receiptsKey names a value that is computed from the voter's receipts of the leader's term.
func (v *linkView) receiptsKey(of topic) memoKey {
	return memoKey{topic: of, channel: v.there(), term: v.term, lane: v.l}
}
