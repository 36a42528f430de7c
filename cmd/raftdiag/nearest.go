package main

import (
	"slices"
	"strings"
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
		edits := distance(word, low)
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

// distance returns the edit distance between a and b, counting insertions, deletions, substitutions and transpositions.
func distance(a, b string) int {
	x, y := []rune(a), []rune(b)
	d := make([][]int, len(x)+1)
	for i := range d {
		d[i] = make([]int, len(y)+1)
		d[i][0] = i
	}

	for j := range y {
		d[0][j+1] = j + 1
	}

	for i := range x {
		for j := range y {
			cost := 1
			if x[i] == y[j] {
				cost = 0
			}
			d[i+1][j+1] = min(d[i][j+1]+1, d[i+1][j]+1, d[i][j]+cost)
			if isTransposed := min(i, j) > 0 && x[i] == y[j-1] && x[i-1] == y[j]; isTransposed {
				d[i+1][j+1] = min(d[i+1][j+1], d[i-1][j-1]+1)
			}
		}
	}
	return d[len(x)][len(y)]
}

// didYouMean returns a hint with the names nearest to word, or "" if none is close.
func didYouMean(word string, names []string) string {
	near := nearest(word, names)
	if len(near) == 0 {
		return ""
	}
	return " (hint: did you mean " + strings.Join(near, ", ") + "?)"
}
