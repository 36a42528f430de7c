package parser

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/guess"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// OngoingErrors are errors that no rule explains, and that recur until their log ends. The zero value means that there are none.
type OngoingErrors struct {
	Lines int64 // how many such errors the whole log has
	Last  int64 // the number of the last one
	Since int64 // the number of an earlier one, from which on they recur; they may have begun before it
}

// A failureTally counts the lines of one envelope that report a failure which no rule explains.
type failureTally struct {
	env    envelope.Kind
	lines  int64
	newest []int64 // the numbers of the last ones, ascending; see keptFailures
}

// keptFailures is how many of the last failures show whether they recur. A client with many connections logs dozens for each retry.
const keptFailures = 256

// addFailures adds later lines to those of the same envelope. before is added to their numbers.
func addFailures(list []failureTally, later failureTally, before int64) []failureTally {
	i := slices.IndexFunc(list, func(t failureTally) bool { return t.env == later.env })
	if i < 0 {
		i, list = len(list), append(list, failureTally{env: later.env})
	}

	t := &list[i]
	t.lines += later.lines
	for _, line := range later.newest {
		t.newest = append(t.newest, before+line)
	}
	t.newest = t.newest[max(0, len(t.newest)-keptFailures):]
	return list
}

// isUnexplainedFailure reports whether the newest line, which gave an item, reports a failure that no judge will see as one.
// Many programs log their errors as warnings, or without a level.
func (p *reader) isUnexplainedFailure(got item.Outcome, it *item.Item) bool {
	rec, y := &p.rec, it.Event.Symptom
	if rec.Msg == nil || rec.Level != model.UnknownLevel && rec.Level < model.Info {
		return false
	}

	// Beside a server's log, no judge reads the failed connections of a client.
	if p.hit != nil && y != nil && y.What == model.ClientLink && y.Sign == model.LinkDown {
		return true
	}

	isNoise := p.hit != nil && y != nil && y.Sign == model.NoiseLine
	isUnexplained := got == item.NotRaft || isUnexplainedError(y) || item.IsUnrecognised(it)
	if !isUnexplained && !(isNoise && rec.Level >= model.Warn) {
		return false
	}

	namesFailure := rec.Level >= model.Error || guess.NamesFailure(rec.Msg)
	if !namesFailure && rec.Level < model.Warn {
		return false
	}

	// A caller that gives up, or is sent to the leader, has met no fault.
	text := guess.WithError(rec)
	class := scan.Trouble(text)
	if class == model.Cancelled || errclass.IsRedirect(ascii.String(text)) {
		return false
	}

	switch hasErrorField := len(text) > len(rec.Msg); {
	case isNoise: // its rule excuses the start of the line, and not every error that may follow
		return (hasErrorField || scan.IsSpecific(class)) && class != model.Closed
	case rec.Level >= model.Warn:
		return namesFailure || hasErrorField || scan.IsSpecific(class)
	default: // such a line also follows each client that hangs up
		saysError := scan.BeginsWord([]string{"error"}, rec.Msg) // "failed" alone may describe a routine rejection
		return (hasErrorField || scan.IsSpecific(class) || saysError) && class != model.Closed
	}
}

// OngoingErrors returns the errors of a source that go on to its end.
func (r *Result) OngoingErrors(source string) OngoingErrors {
	if s := r.sources[source]; s != nil {
		return r.findOngoingErrors(s)
	}
	return OngoingErrors{}
}

func (r *Result) findOngoingErrors(s *source) OngoingErrors {
	if s.restored != nil {
		return s.restored.ongoingErrors
	}

	var count int64
	var lines []int64
	for _, t := range s.failureTallies {
		// A server's log may have the lines of other programs too, each in its own format.
		if s.recordStats.IsStated || s.readsEnvelope(t.env) {
			count, lines = count+t.lines, append(lines, t.newest...)
		}
	}
	if len(lines) < leastRounds {
		return OngoingErrors{}
	}

	slices.Sort(lines)
	since, last := r.findRecurrence(s, lines)
	if last == 0 {
		return OngoingErrors{}
	}
	return OngoingErrors{Lines: count, Last: s.originalLine(last), Since: s.originalLine(since)}
}

// The limits within which errors recur. A round is the errors of one attempt.
const (
	leastRounds = 3
	roundLength = 250 * time.Millisecond
	longestWait = 15 * time.Minute // between two rounds; retries back off to a few minutes

	mostSpread   = 10 // the ratio of two successive waits; a backoff doubles them
	mostWaits    = 4  // that show the pace
	missedRounds = 2  // after that many waits without an error, they have stopped
)

// findRecurrence returns the last of some lines whose kind of error recurs until the end of s, and an earlier one that shows this.
// Both are 0 if there is none.
func (r *Result) findRecurrence(s *source, lines []int64) (since, last int64) {
	const closingLines = 32 // a stack trace may follow the last line with a time

	closing := []int64{lines[len(lines)-1]}
	for line := max(1, s.lines-closingLines); line <= s.lines; line++ {
		closing = append(closing, line)
	}

	ends := Times(r.readLines(s, closing), s.described)
	newest, end := ends[0], slices.Max(ends)
	if newest != model.NoStamp && time.Duration(end-newest) > missedRounds*longestWait {
		return 0, 0
	}

	texts := r.readLines(s, lines)
	times := Times(texts, s.described)
	for _, kind := range groupByKind(texts, s.described) {
		own, at := pick(lines, kind), pick(times, kind)
		final := len(kind) - 1

		first, isOngoing := findRounds(at, end, model.Stamp(roundLength), model.Stamp(longestWait))
		switch {
		case at[final] == model.NoStamp: // each line then counts as one unit of time
			first, isOngoing = findRounds(own, s.lines, 1, s.lines)
		case !isOngoing: // a retry loop without a pause fills the list within one round
			first, isOngoing = 0, len(kind) > keptFailures/2 && time.Duration(end-at[final]) <= roundLength
		}
		if isOngoing {
			return own[first], own[final]
		}
	}
	return 0, 0
}

// groupByKind returns the indexes of the lines whose messages begin with the same words, apart from numbers and IDs.
// The kind of the newest line comes first.
func groupByKind(texts []string, formats *Described) [][]int {
	const kindWords = 2

	hasDigit := func(word string) bool { return strings.ContainsAny(word, "0123456789") }
	indexes := map[string][]int{}
	for i, text := range texts {
		words := slices.DeleteFunc(strings.Fields(formats.ReadMessage(text)), hasDigit)
		kind := strings.Join(words[:min(len(words), kindWords)], " ")
		indexes[kind] = append(indexes[kind], i)
	}
	return slices.SortedFunc(maps.Values(indexes), func(a, b []int) int { return b[len(b)-1] - a[len(a)-1] })
}

func pick[T any](all []T, indexes []int) []T {
	picked := make([]T, len(indexes))
	for i, k := range indexes {
		picked[i] = all[k]
	}
	return picked
}

// findRounds reports whether the last of some times, in the order of their log, form rounds at a steady pace until end. Times that are
// less than length apart belong to one round, and no wait may exceed longest. It returns the index of the first time that shows it.
func findRounds[T ~int64](times []T, end, length, longest T) (since int, isSteady bool) {
	var waits []T // the newest first
	for i, later := len(times)-2, len(times)-1; i >= 0 && len(waits) < mostWaits; i-- {
		if wait := times[later] - times[i]; wait >= length {
			waits, later = append(waits, wait), i
		}
		if len(waits) < leastRounds && later == i {
			since = i
		}
	}
	if len(waits) < leastRounds-1 {
		return 0, false
	}

	newest := waits[:leastRounds-1]
	least, most := slices.Min(newest), slices.Max(newest)

	// One long wait before a short one is no pace: it separates two outages. Two retry loops that alternate repeat their long wait.
	secondLongest := slices.Sorted(slices.Values(waits))[len(waits)-2]
	pace, silence := min(most, max(waits[0], secondLongest)), end-times[len(times)-1]
	return since, most <= min(longest, mostSpread*least) && silence <= missedRounds*pace
}

func (r *Result) readLines(s *source, lines []int64) []string {
	texts := make([]string, len(lines))
	for i, line := range lines {
		texts[i] = r.Text(model.Position{Source: s.name, Line: s.originalLine(line)})
	}
	return texts
}
