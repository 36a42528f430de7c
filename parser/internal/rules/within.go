package rules

import (
	"bytes"
	"slices"

	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// maxOffsets is how many offsets in a line are tried as the start of its message.
const maxOffsets = 4

// within returns the first n offsets in s at which one of the rules in found matches, in ascending order.
func (x *ruleIndex) within(s []byte, found []int32) (offsets [maxOffsets]int, n int) {
	for _, k := range found {
		t := x.rules[k].t
		if t.Weight < minWeightWithin {
			continue
		}
		at := findTemplate(t, s)
		i, isKnown := slices.BinarySearch(offsets[:n], at)
		if at < 0 || i == maxOffsets || isKnown {
			continue
		}
		n = min(n+1, maxOffsets)
		copy(offsets[i+1:n], offsets[i:])
		offsets[i] = at
	}
	return offsets, n
}

// minWeightWithin is how much text a rule must have to be looked for within a line.
const minWeightWithin = 9

// findTemplate is where the template fits within a text, or -1.
func findTemplate(t *template.Template, s []byte) int {
	first := t.Parts[0]
	if first.Text == "" {
		if len(t.Parts) < 2 || t.Parts[1].Text == "" {
			return -1
		}

		i := bytes.Index(s, []byte(t.Parts[1].Text))
		if i < 1 {
			return -1
		}

		at := i
		if first.Sort == template.Any || first.Sort == template.Word {
			for at > 0 && s[at-1] > ' ' && s[at-1] != '"' {
				at--
			}
		} else {
			for at > 0 && first.Sort.Takes(s[at-1]) {
				at--
			}
		}

		if _, ok := t.Fit(s[at:], nil); !ok || at == i {
			return -1
		}
		return at
	}

	for from, tries := 0, 0; tries < 4; tries++ {
		i := bytes.Index(s[from:], []byte(first.Text))
		if i < 0 {
			return -1
		}
		from += i
		if from == 0 || !ascii.InIdentifier[s[from-1]] || !ascii.InIdentifier[first.Text[0]] {
			if _, ok := t.Fit(s[from:], nil); ok {
				return from
			}
		}
		from++
	}
	return -1
}
