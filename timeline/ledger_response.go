package timeline

import (
	"iter"
	"slices"

	"github.com/raftdiag/raftdiag/model"
)

// A reply of the Raft paper has a term and a flag, and no index. What it acknowledges follows from its request, which is an
// earlier line of the same log:
//
//	node2.log  received AppendEntries prevLogIndex=10 entries=1    never answered
//	node2.log  received AppendEntries prevLogIndex=10 entries=0
//	node2.log  sent reply success=true                             acknowledges entry 10, and not 11

// An outcome is what a response says of its append.
type outcome uint8

const (
	noResponse outcome = iota
	accepted
	rejected
	fallsShort     // it accepts, with an index or a term that is too low for the append
	unknownOutcome // the flag is not logged, and the index does not give it away
)

// A response is the line of a MsgAppResp in one log.
type response struct {
	at      int32
	outcome outcome

	// isAmbiguous is set if it may belong to another append just as well. It then proves neither passage nor loss.
	isAmbiguous bool
}

// isCertain reports whether there is a response, and it is that of its append.
func (r response) isCertain() bool { return r.outcome != noResponse && !r.isAmbiguous }

// pendingWindow is how many of the newest unanswered appends are compared with a response. It covers etcd's usual window of
// appends in flight, and keeps the pairing linear.
const pendingWindow = 256

// pairResponses returns the response to each of some appends, and the responses that belong to none of them. The leader's
// lane pairs its sends with its receipts (d is In), and a follower's the reverse. Equal values decide, and then the order: a
// response belongs to the newest append that has none yet, since older ones may never get one. [Lane.markGuesses] says which pairs are
// not certain.
func (l *Lane) pairResponses(d Direction, appends, responses []int32, known linkFacts) (paired, unpaired []response) {
	paired = make([]response, len(appends))
	var pending []int
	isByOrder := make([]bool, len(appends))

	// Where a snapshot has a reply of its own, neither kind of reply responds to the other kind of request.
	hasSnapshotReplies := slices.ContainsFunc(responses, func(at int32) bool { return l.rec(int(at)).isOfSnapshot() })
	var snapshots []int

	next := 0
	for _, at := range responses {
		for ; next < len(appends) && appends[next] < at; next++ {
			if hasSnapshotReplies && l.rec(int(appends[next])).mtype == model.MsgSnap {
				snapshots = append(snapshots, next)
			} else {
				pending = append(pending, next)
			}
		}

		r := l.rec(int(at))
		found := response{at: at, outcome: l.outcomeOf(d, r)}
		if r.isOfSnapshot() {
			if newest := len(snapshots) - 1; newest >= 0 {
				paired[snapshots[newest]], isByOrder[snapshots[newest]] = found, true
				snapshots = snapshots[:newest]
			}
			continue
		}

		if len(pending) == 0 {
			unpaired = append(unpaired, found)
			continue
		}

		k, isByValue := l.findRequest(r, &found, appends, pending)
		if k < 0 {
			unpaired = append(unpaired, found)
			continue
		}

		paired[pending[k]], isByOrder[pending[k]] = found, !isByValue
		pending = append(pending[:k], pending[k+1:]...)
	}

	l.markGuesses(d, appends, paired, isByOrder, known)
	return paired, unpaired
}

// outcomeOf returns what the line of a response states. A log that marks some rejections marks all.
func (l *Lane) outcomeOf(d Direction, r *record) outcome {
	switch {
	case r.isReject():
		return rejected
	case r.has(model.HasReject), l.rejected[d]:
		return accepted
	}
	return unknownOutcome
}

// findRequest returns the index in pending of the append that r responds to, or -1, and refines the outcome in found.
//
// A rejection has the index at which its append starts, and an accept the index at which that ends.
func (l *Lane) findRequest(r *record, found *response, appends []int32, pending []int) (k int, isByValue bool) {
	newest := len(pending) - 1
	if !r.has(model.HasIndex) {
		return newest, false
	}

	search := func(fits func(*record) bool) int {
		for k := newest; k >= 0 && k > newest-pendingWindow; k-- {
			if a := l.rec(int(appends[pending[k]])); hasLastIndex(a) && fits(a) {
				return k
			}
		}
		return -1
	}

	if found.outcome != accepted {
		if k := search(func(a *record) bool { return a.mtype == model.MsgApp && a.index() == r.index() }); k >= 0 {
			return k, true
		}
	}
	if found.outcome == rejected { // some programs put their own last index into a rejection
		return newest, false
	}

	found.outcome = accepted
	if k := search(func(a *record) bool { return lastIndexCarried(a) == r.index() }); k >= 0 {
		return k, true
	}

	a := l.rec(int(appends[pending[newest]]))
	switch {
	case !hasLastIndex(a) || a.isUncounted():
		return newest, false
	case lastIndexCarried(a) > r.index():
		found.outcome = fallsShort
	}
	return newest, true
}

// acknowledged returns the index up to which a response shows the follower's log to match. request may be nil.
func (l *Lane) acknowledged(r response, request *record) (model.Index, bool) {
	if r.outcome != accepted && r.outcome != fallsShort {
		return 0, false
	}
	if line := l.rec(int(r.at)); line.has(model.HasIndex) {
		return line.index(), true
	}
	if r.isAmbiguous || request == nil || !hasLastIndex(request) {
		return 0, false
	}
	return lastIndexCarried(request), true
}

// A ResponsePair is the position of an append in a lane, and that of its response.
type ResponsePair struct {
	Request, Response int
	IsCertain         bool // no other pairing would acknowledge less

	// IsAlone is set if the link had no other append without a response. Otherwise the true response may be a later one of equal effect.
	IsAlone bool
}

// Pairs yields each append in [lo, hi) that has a response in that range. It covers the appends that the node sends, and those that
// it receives.
func (l *Lane) Pairs(lo, hi int) iter.Seq[ResponsePair] {
	return func(yield func(ResponsePair) bool) {
		for _, d := range [...]Direction{Out, In} {
			back := map[Direction]Direction{Out: In, In: Out}[d]
			for _, c := range l.Channels(d) {
				if c.Type != model.MsgApp {
					continue
				}

				all, responses := l.messagesOf(d, c), l.messagesOf(back, Channel{c.To, c.From, model.MsgAppResp})
				appends := positionsIn(all, lo, hi)
				paired, _ := l.pairResponses(back, appends, positionsIn(responses, lo, hi), linkFacts{})
				for k, r := range paired {
					isAlone := len(positionsIn(all, 0, int(r.at))) <= len(positionsIn(responses, 0, int(r.at)+1))
					if r.outcome != noResponse && !yield(ResponsePair{int(appends[k]), int(r.at), r.isCertain(), isAlone}) {
						return
					}
				}
			}
		}
	}
}
