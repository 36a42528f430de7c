package history

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/logpath"
	"github.com/raftdiag/raftdiag/timeline"
)

// processOf returns a name that the logs of one process share.
func processOf(sp *timeline.Speaker) string {
	name := logpath.Process(sp.Source)
	if container, ok := logpath.CutContainerID(sp.Writer); ok {
		name += " " + container
	}
	return name
}

// joinSideFiles gives the logs that never say whose they are to the one node that has other
// files of the same process: a second logger, its standard error, its lines before it has an id.
func joinSideFiles(sets *AliasSets, speakers []*timeline.Speaker, several map[int]bool, owner map[string]int) {
	siblings := map[string][]int{}
	var processes []string
	for i, sp := range speakers {
		if p := processOf(sp); !several[i] {
			if siblings[p] == nil {
				processes = append(processes, p)
			}
			siblings[p] = append(siblings[p], i)
		}
	}
	for _, p := range processes {
		var named, nameless []int
		for _, i := range siblings[p] {
			if slices.ContainsFunc(sets.AliasesOf(speakerAlias(i)), func(w string) bool { return w[0] != 0 }) {
				named = append(named, i)
			} else {
				nameless = append(nameless, i)
			}
		}
		first := slices.Concat(named, nameless)[0]
		if slices.ContainsFunc(named, func(i int) bool { return sets.Find(speakerAlias(i)) != sets.Find(speakerAlias(first)) }) {
			continue
		}
		for _, i := range nameless {
			a, b := speakers[first], speakers[i]
			if i == first || !canBeOneProcess(a, b) {
				continue
			}
			sets.Join(speakerAlias(first), speakerAlias(i))
			owner[sets.Find(speakerAlias(first))] = first + 1
		}
	}
}

// canBeOneProcess reports whether b, which names no node, can be of the node of a. Two prefixes are two
// nodes, and so are two logs that stand one after the other in a file, but for the runs of a container.
func canBeOneProcess(a, b *timeline.Speaker) bool {
	if _, ok := logpath.CutContainerID(b.Writer); ok {
		return !runAtSameTime(a, b)
	}
	return (b.Writer == "" || b.Writer == a.Writer) && (a.Source != b.Source || a.Writer != b.Writer && surroundsLines(a, b))
}

// surroundsLines reports whether the lines of two speakers of one file are mixed.
func surroundsLines(a, b *timeline.Speaker) bool {
	return len(a.Seen) > 0 && len(b.Seen) > 0 && a.Seen[0].Pos.Line < b.Seen[len(b.Seen)-1].LastPos.Line && b.Seen[0].Pos.Line < a.Seen[len(a.Seen)-1].LastPos.Line
}

// mergeSpans sorts the spans of several logs, and joins those that overlap.
func mergeSpans(spans []timeline.Span) []timeline.Span {
	slices.SortStableFunc(spans, func(a, b timeline.Span) int { return cmp.Compare(a.From, b.From) })
	merged := spans[:0]
	for _, s := range spans {
		if n := len(merged); n == 0 || s.From > merged[n-1].To {
			merged = append(merged, s)
		} else if last := &merged[n-1]; s.To > last.To {
			last.To, last.ToPos = s.To, s.ToPos
		}
	}
	return merged
}
