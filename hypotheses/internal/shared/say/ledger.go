package say

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// These values sum up many lines, or come from the ledgers of a report.

// Total is [Count] with separators, as in 1,204.
func Total[T ~int | ~int64](n T) Value { return fixed(phrase.Count(n)) }

// CountOf is [Count] with its noun, as in "3 requests".
func CountOf(n int, noun Phrase) Value { return fixed(phrase.CountOf(n, string(noun))) }

// Times is [Count] as "once", "twice" or "3 times".
func Times(n int) Value { return fixed(phrase.Times(n)) }

// Plural returns the wording for one or for several things.
func Plural(n int, one, several Phrase) Value {
	if n == 1 {
		return Words(one)
	}
	return Words(several)
}

// Reported returns an index or a term that a report holds, which is as the program logged it.
func Reported(n uint64) Value { return fixed(n) }

// List joins some values, as in "4, 5 and 7".
func List(values []Value) Value {
	words := make([]string, len(values))
	for i, v := range values {
		var isKnown bool
		if words[i], isKnown = v.Text(); !isKnown {
			return Value{}
		}
	}
	return fixed(phrase.List(words))
}

// MostNamed is how many nodes [ForNodes] names.
const MostNamed = phrase.MostNamed

// ForNodes fills a template such as "{node} {is|are} down" for some nodes, by the names that a report has for them.
func ForNodes(template Phrase, names []string) string {
	return phrase.Values{Nodes: names}.Fill(string(template))
}

// ForIDs is [ForNodes] for the nodes of a timeline. Like [Nodes], it always has the word "node".
func ForIDs(namer model.Namer, template Phrase, ids []model.NodeID) string {
	names := listNames(namer, ids)
	return phrase.Values{Nodes: names, Who: phrase.SomeNodeIDs(names)}.Fill(string(template))
}

// Median returns the usual time between some lines, of which at is one.
func Median(at timeline.Proof, d time.Duration) Value {
	return of(at, func(*model.Event) any { return phrase.Duration(d) })
}

// Took returns how long a line says that an operation took.
func Took(at timeline.Proof) Value {
	if !at.OK() || at.Event().Duration == 0 {
		return Value{}
	}
	return of(at, func(e *model.Event) any { return e.Duration })
}

// Clock returns the time of day of a line.
func Clock(at timeline.Proof) Value {
	if !at.OK() || at.Event().Time == model.NoStamp {
		return Value{}
	}
	return of(at, func(e *model.Event) any { return phrase.Clock(e.Time.Time()) })
}
