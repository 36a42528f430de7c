package lookup

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag/model"
)

// A closeness is how well a query matches a rule. Higher is closer.
type closeness int

const (
	noFit    closeness = iota
	inSample           // a sample line contains the query, as a value or in a field
	inText             // the rule's text contains the query
	fitsText           // the query contains all of the rule's text, or its beginning with values in between
)

// minQuery is the minimum length of a partial line, and minWords the number of a rule's characters that it must contain.
const (
	minQuery = 4
	minWords = 12
)

// search returns the rules that fit a text most closely, those with the fewest other words first.
func (x *Index) search(text string, system model.System) []rule {
	var found []rule
	best := inSample
	for _, r := range x.rules {
		fit := r.rate(text)
		if fit < best || system != model.UnknownSystem && !x.isPrintedBy(r.pack, system) {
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
	if r.Sign == model.NoiseLine.String() {
		return 1
	}
	return 0
}

func (r rule) rate(text string) closeness {
	switch {
	case len(text) < minQuery:
		return noFit
	case r.countShared(text) >= minWords:
		return fitsText
	case hasWords(r.words, strings.ToLower(text)):
		return inText
	case r.findSample(text) != "":
		return inSample
	}
	return noFit
}

// countShared returns how many characters of the rule's literal text appear in text, in order, or 0. text may begin after a
// value and end before one.
func (r rule) countShared(text string) (most int) {
	// The padding of a column, as in "node           : x", must not count as shared text.
	unpad := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	parts := strings.Split(unpad(r.words), "...")
	text = unpad(text)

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

// findSample returns the first sample line that contains text, or "".
func (r rule) findSample(text string) string {
	for _, s := range r.Samples {
		if hasWords(s.Line, text) {
			return s.Line
		}
	}
	return ""
}

// hasWords reports whether s contains text as whole words.
func hasWords(s, text string) bool {
	isInWord := func(i int) bool {
		isInRange := i >= 0 && i < len(s)
		return isInRange && (unicode.IsLetter(rune(s[i])) || unicode.IsDigit(rune(s[i])))
	}
	at := strings.Index(s, text)
	isFound := text != "" && at >= 0
	return isFound && !isInWord(at-1) && !isInWord(at+len(text))
}
