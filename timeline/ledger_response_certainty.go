package timeline

import (
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// linkFacts are what is known of a link beyond the lines that are being paired.
type linkFacts struct {
	acceptsFollow bool // it has later accepts

	// isUnanswered is set for each append to which the voter's own log shows no response. It is nil if that log cannot tell.
	isUnanswered []bool
}

// markGuesses marks each response that may belong to another append just as well, and would then acknowledge less. No other code
// decides whether a pair is certain.
func (l *Lane) markGuesses(d Direction, appends []int32, paired []response, isByOrder []bool, known linkFacts) {
	l.markAmbiguous(appends, paired, isByOrder)
	if !known.acceptsFollow {
		l.markOutnumbered(d, appends, paired)
	}

	for k, isUnanswered := range known.isUnanswered {
		// Appends from the same index get equal rejections, so only the index of an accept identifies its append.
		if r := &paired[k]; isUnanswered && r.outcome != noResponse {
			line := l.rec(int(r.at))
			r.isAmbiguous = r.isAmbiguous || !line.has(model.HasIndex) || line.isReject()
		}
	}
}

// mostOvertaken is how many later appends a leader may send before the response to a heartbeat arrives, as on a busy machine.
const mostOvertaken = 8

// markAmbiguous marks the responses that only their order ties to an append, and that may just as well be the missing response to an
// earlier heartbeat, which would acknowledge less. Each such heartbeat accounts for one.
func (l *Lane) markAmbiguous(appends []int32, paired []response, isByOrder []bool) {
	var unanswered []int
	for k, i := range appends {
		for len(unanswered) > 0 && (k-unanswered[0] > mostOvertaken || l.elapsed(int(appends[unanswered[0]]), int(i)+1) > minOverdue) {
			unanswered = unanswered[1:]
		}

		r := l.rec(int(i))
		acknowledgesMore := func(heartbeat int) bool {
			return !r.isEmptyAppend() || r.index() > l.rec(int(appends[heartbeat])).index()
		}
		switch {
		case paired[k].outcome == noResponse && !r.carriesEntries():
			unanswered = append(unanswered, k)
		case isByOrder[k] && len(unanswered) > 0 && acknowledgesMore(unanswered[0]):
			// Equal responses within a millisecond share a row. A collector's duplicates would repeat the append too.
			paired[k].isAmbiguous = l.rec(int(paired[k].at)).repeatCount() <= r.repeatCount()
			unanswered = unanswered[1:]
		}
	}
}

// longestFlight is how long before a response its append may have been sent, on the slowest links that Raft is run on.
const longestFlight = 2 * time.Second

// markOutnumbered marks the accepts that only their order ties to the newest entries, while earlier appends have no response. If responses
// come in order, those take the accepts first. So an index is acknowledged only once its accepts outnumber them.
//
//	received AppendEntries prevLogIndex=9  entries=1
//	received AppendEntries prevLogIndex=10 entries=1
//	sent reply success=true                             acknowledges entry 10, and perhaps 11
func (l *Lane) markOutnumbered(d Direction, appends []int32, paired []response) {
	last := findLastAccept(paired)
	unanswered, isPipelined := l.countInFlight(d, appends, paired, last)
	if unanswered == 0 {
		return
	}

	// In order, the last accept is that of this append. Losses count as unanswered too, but none of long ago is in flight.
	inOrder := last
	for inOrder > last-unanswered && l.elapsed(int(appends[inOrder-1]), int(paired[last].at)+1) < longestFlight {
		inOrder--
	}

	// Without recent entries in flight, the count may be that of old losses. The commit of an entry then speaks for its accept.
	commit, _ := l.CommitAt(min(int(paired[last].at)+blockRows, l.hi))
	for k := inOrder + 1; k <= last; k++ {
		r, answered := l.rec(int(appends[k])), l.rec(int(appends[inOrder]))
		isCovered := hasLastIndex(r) && hasLastIndex(answered) && lastIndexCarried(answered) >= lastIndexCarried(r)
		isGuess := paired[k].outcome == accepted && !l.rec(int(paired[k].at)).has(model.HasIndex)
		isSettled := !isPipelined && r.carriesEntries() && hasLastIndex(r) && lastIndexCarried(r) <= commit
		if isGuess && !isCovered && !isSettled {
			paired[k].isAmbiguous = true
		}
	}

	// Whichever append the last accept belongs to, it acknowledges the entries of that one.
	r, answered := l.rec(int(appends[last])), l.rec(int(appends[inOrder]))
	isExtended := answered.carriesEntries() && hasLastIndex(answered) && reachesAbove(r, lastIndexCarried(answered))
	if isExtended && paired[last].isAmbiguous && paired[inOrder].outcome == noResponse {
		paired[inOrder] = response{at: paired[last].at, outcome: accepted}
	}
}

// countInFlight returns how many appends may still await their responses at the last accept, and whether a recent one has entries. If
// the link then falls silent, any append without a response counts. While it responds, older ones were lost, or their responses are not
// logged; markAmbiguous covers the heartbeats.
func (l *Lane) countInFlight(d Direction, appends []int32, paired []response, last int) (count int, isPipelined bool) {
	fallsSilent := len(appends)-1-last >= DefaultPatience.Rounds
	for k := max(0, last-pendingWindow); k < last; k++ {
		mayRejectLater := paired[k].outcome == rejected && paired[k].at > appends[k+1] && !l.rec(int(paired[k].at)).has(model.HasIndex)
		if paired[k].outcome != noResponse && !mayRejectLater {
			continue
		}

		// A voter may log no response to a heartbeat, and a receipt without its indexes may be one.
		r := l.rec(int(appends[k]))
		isOwed := !mayRejectLater && (d == In || hasLastIndex(r))
		switch {
		case r.carriesEntries() && l.elapsed(int(appends[k]), int(paired[last].at)+1) < longestFlight:
			count, isPipelined = count+1, true
		case fallsSilent && isOwed:
			count++
		}
	}
	return count, isPipelined
}

// findLastAccept returns the index of the last accept among some responses, or -1.
func findLastAccept(paired []response) int {
	last := len(paired) - 1
	for last >= 0 && paired[last].outcome != accepted {
		last--
	}
	return last
}
