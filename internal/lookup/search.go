package lookup

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag"
)

// A closeness says how a text fits a rule. A higher one is closer.
type closeness int

const (
	noFit    closeness = iota
	inSample           // a sample line holds it, as a value or in a field
	inText             // the rule's words hold it
	fitsText           // it holds all the rule's words, or their beginning with values between
)

// leastQuery is how many characters a part of a line needs; leastWords, how many of a rule it must hold.
const (
	leastQuery = 4
	leastWords = 12
)

// search returns the rules that fit a text most closely, those with the fewest other words first.
func (x *Index) search(text string, system raftdiag.System) []rule {
	var found []rule
	best := inSample
	for _, r := range x.rules {
		fit := r.rate(text)
		if fit < best || system != raftdiag.UnknownSystem && !x.isPrintedBy(r.pack, system) {
			continue
		}
		if fit > best {
			found, best = nil, fit
		}
		found = append(found, r)
	}
	slices.SortStableFunc(found, func(a, b rule) int {
		if best == fitsText {
			return cmp.Compare(b.countShared(text), a.countShared(text))
		}
		return cmp.Compare(countNoise(a), countNoise(b))
	})
	if best == fitsText {
		most := found[0].countShared(text)
		found = slices.DeleteFunc(found, func(r rule) bool { return r.countShared(text) < most })
	}
	return found
}

// countNoise is 1 for a rule of no interest, which people seldom ask about.
func countNoise(r rule) int {
	if r.Sign == raftdiag.NoiseLine.String() {
		return 1
	}
	return 0
}

func (r rule) rate(text string) closeness {
	switch {
	case len(text) < leastQuery:
		return noFit
	case r.countShared(text) >= leastWords:
		return fitsText
	case hasWords(r.words, strings.ToLower(text)):
		return inText
	case r.findSample(text) != "":
		return inSample
	}
	return noFit
}

// countShared returns how many characters of the rule's words the text holds in their order,
// or 0. The text may begin after a value, and end before one.
func (r rule) countShared(text string) (most int) {
	parts := strings.Split(r.words, "...")
	total := len(strings.Join(parts, ""))
	for from := range parts {
		rest, n := strings.ToLower(text), 0
		for _, part := range parts[from:] {
			var found bool
			if _, rest, found = strings.Cut(rest, strings.Trim(part, " :,.")); !found {
				break
			}
			n += len(part)
		}
		if 3*n >= 2*total {
			most = max(most, n)
		}
	}
	return most
}

// findSample returns the first sample line that holds the text, or nothing.
func (r rule) findSample(text string) string {
	for _, s := range r.Samples {
		if hasWords(s.Line, text) {
			return s.Line
		}
	}
	return ""
}

// hasWords reports whether s holds a text as whole words.
func hasWords(s, text string) bool {
	isInWord := func(i int) bool {
		return i >= 0 && i < len(s) && (unicode.IsLetter(rune(s[i])) || unicode.IsDigit(rune(s[i])))
	}
	at := strings.Index(s, text)
	return text != "" && at >= 0 && !isInWord(at-1) && !isInWord(at+len(text))
}
