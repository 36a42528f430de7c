package main

import (
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"
)

// nearest returns up to three names of which word may be a misspelling, best first.
func nearest(word string, names []string) []string {
	type scored struct {
		name  string
		edits int
	}

	word = strings.ToLower(word)
	var list []scored
	for _, n := range names {
		low := strings.ToLower(n)
		edits := edlib.OSADamerauLevenshteinDistance(word, low) // a transposition is one edit
		switch {
		case word != "" && strings.Contains(low, word): // a part of the name, however short
			edits = min(edits, 1)
		case edits > max(2, len(n)/3):
			continue
		}
		list = append(list, scored{n, edits})
	}

	slices.SortStableFunc(list, func(a, b scored) int { return a.edits - b.edits })
	var out []string
	for _, s := range list[:min(3, len(list))] {
		out = append(out, s.name)
	}
	return out
}

// didYouMean returns a hint with the names nearest to word, or "" if none is close.
func didYouMean(word string, names []string) string {
	near := nearest(word, names)
	if len(near) == 0 {
		return ""
	}
	return " (hint: did you mean " + strings.Join(near, ", ") + "?)"
}
