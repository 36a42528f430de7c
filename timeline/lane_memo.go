package timeline

import (
	"sort"
	"sync"

	"github.com/raftdiag/raftdiag/model"
)

// A lane may have thousands of stalls, so the work for one of them must not grow with the lane. What depends on the whole lane is
// computed once ([remember]), and a search skips to the right place ([sequence]).

// A memo holds what has been computed from a lane or a timeline. The zero value is empty. It is safe for concurrent use.
type memo struct {
	mu     sync.Mutex
	values map[memoKey]any
}

// A memoKey names a value in a memo. It has everything that the value depends on; the other fields are zero.
type memoKey struct {
	topic     topic
	isReverse bool // for the search from the end of a sequence
	direction Direction
	channel   Channel
	term      model.Term
	lo, hi    int
	rounds    int // of the patience
	lane      *Lane
}

// A topic is a kind of value in a memo. Each is computed in one place.
type topic uint8

const (
	topicAppends topic = iota
	topicTerms
	topicLastIndexes
	topicSends
	topicUnsentIndexes
	topicPreviousIndexes
	topicAnswers
	topicMatchRows
	topicMatchIndexes
	topicStatedAccepts
	topicAcceptedIndexes
	topicArrivals
	topicCertainArrivals
	topicArrivalTimes
	topicLostSends
	topicClearSends
	topicGaps
	topicLossRuns
	topicLosesOnlyEntries
	topicHeartbeatInterval
	topicAnswersAfterCommit
	topicOwnTerm
	topicPause
	topicFailures
	topicCampaignVoters
	topicTenureCommits
	topicHighestAccept
	topicClock
	topicMessagesByTerm
)

// shortList is the number of items up to which a scan costs about as much as a look-up in a memo. Most groups of a large
// deployment have no longer lists, and need no memo.
const shortList = 64

func (m *memo) load(key memoKey) (value any, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	value, ok = m.values[key]
	return value, ok
}

func (m *memo) store(key memoKey, value any) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.values == nil {
		m.values = map[memoKey]any{}
	}
	m.values[key] = value
}

// remember returns the result of compute, which scans n items and may use m itself. Callers must not change the result.
func remember[V any](m *memo, key memoKey, n int, compute func() V) V {
	if n <= shortList {
		return compute()
	}
	if value, ok := m.load(key); ok {
		return value.(V)
	}

	value := compute()
	m.store(key, value)
	return value
}

// An ordinal is a position, an index, a term or a timestamp.
type ordinal interface {
	~int | ~int32 | ~int64 | ~uint64
}

// A sequence is a list of n numbers in any order, which can be searched in logarithmic time after one pass. A binary search would
// not do: indexes and terms mostly rise, but a retry or a late message goes back.
type sequence[V ordinal] struct {
	memo  *memo
	key   memoKey
	n     int
	value func(k int) (v V, ok bool) // searches skip an item that is not ok
}

// An extreme is the highest or lowest number of a sequence so far, and the first of the shortList items among which it is.
type extreme[V ordinal] struct {
	from  int
	value V
}

// first returns the first item that is high enough, or n. isHigh must hold for every number above one for which it holds.
func (s sequence[V]) first(isHigh func(V) bool) int {
	return s.search(false, isHigh)
}

// last returns the last item that is low enough, or -1. isLow must hold for every number below one for which it holds.
func (s sequence[V]) last(isLow func(V) bool) int {
	return s.n - 1 - s.search(true, isLow)
}

// search returns how many items precede the first that fits, counted from the start or from the end.
func (s sequence[V]) search(isReverse bool, fits func(V) bool) int {
	from := 0
	if s.n > shortList {
		key := s.key
		key.isReverse = isReverse
		extremes := remember(s.memo, key, s.n, func() []extreme[V] { return s.listExtremes(isReverse) })

		k := sort.Search(len(extremes), func(k int) bool { return fits(extremes[k].value) })
		if k == len(extremes) {
			return s.n
		}
		from = extremes[k].from
	}

	for k := from; k < s.n; k++ {
		if v, ok := s.at(k, isReverse); ok && fits(v) {
			return k
		}
	}
	return s.n
}

func (s sequence[V]) at(k int, isReverse bool) (V, bool) {
	if isReverse {
		k = s.n - 1 - k
	}
	return s.value(k)
}

// listExtremes returns the rising maxima from the start, or the falling minima from the end.
func (s sequence[V]) listExtremes(isReverse bool) (list []extreme[V]) {
	for k := range s.n {
		v, ok := s.at(k, isReverse)
		if !ok {
			continue
		}

		from, n := k-k%shortList, len(list)
		exceeds := func(last V) bool { return isReverse && v < last || !isReverse && v > last }
		switch {
		case n > 0 && !exceeds(list[n-1].value):
		case n > 0 && list[n-1].from == from:
			list[n-1].value = v
		default:
			list = append(list, extreme[V]{from, v})
		}
	}
	return list
}
