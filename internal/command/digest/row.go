package digest

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/payload"
	"github.com/raftdiag/raftdiag/model"
)

// A row is the page's entry for one kind of line.
type row struct {
	kind  *kind
	text  string
	score float64
}

const (
	maxExampleBytes = 700
	maxSeriesShown  = 7
	maxSlotsShown   = 6
	maxValueShown   = 48
)

// makeRow writes the earliest line of a kind, the values that differ, and who logged it when.
func (p *page) makeRow(k *kind) row {
	all := slices.SortedFunc(maps.Values(k.series), func(a, b *series) int {
		return cmp.Or(compareRelevance(a.node, b.node), cmp.Compare(a.node.name, b.node.name), cmp.Compare(a.group, b.group))
	})
	var b strings.Builder
	level := ""
	if k.level != model.UnknownLevel {
		level = strings.ToUpper(k.level.String()) + " "
	}

	e := &k.example
	fmt.Fprintf(&b, "%s %s%s\n", p.formatPlace(e), level, shorten(p.quote(e.text), maxExampleBytes))
	if len(all) == 1 && all[0].runs.count() == 1 && !k.isPooled {
		return row{k, b.String(), p.score(k, false)}
	}

	if k.isPooled {
		b.WriteString("  and other lines with the same prefix\n")
	} else if values := p.describeValues(k, all); values != "" {
		fmt.Fprintf(&b, "  values: %s\n", values)
	}

	var plain, noted []string
	for _, s := range all {
		name := s.node.name
		if s.group != "" && len(p.hasOwn) > 1 {
			name += " (" + shorten(p.quote(s.group), maxValueShown) + ")"
		}
		text := name + " " + p.formatRuns(s.node, s.runs)
		if notes := p.findNotes(k, s); len(notes) > 0 {
			noted = append(noted, text+", "+strings.Join(notes, ", "))
		} else {
			plain = append(plain, text)
		}
	}

	shown := slices.Concat(noted, plain)
	if more := len(shown) - maxSeriesShown; more > 0 {
		shown = append(shown[:maxSeriesShown], fmt.Sprintf("and %d more", more))
	}

	fmt.Fprintf(&b, "  %s\n", strings.Join(shown, "; "))
	return row{k, b.String(), p.score(k, len(noted) > 0)}
}

// longID finds a hexadecimal id or a UUID, of which the first digits are enough.
var longID = regexp.MustCompile(`^([0-9a-f]{6})[0-9a-f-]{4,}[a-f][0-9a-f-]*$`)

// describeValues lists the slots that differ: a few values as a|b, many as first..last.
func (p *page) describeValues(k *kind, all []*series) string {
	var out, seen []string
	earliest := slices.MinFunc(all, func(a, b *series) int { return cmp.Compare(a.runs.first(), b.runs.first()) })
	latest := slices.MaxFunc(all, func(a, b *series) int { return cmp.Compare(a.runs.last(), b.runs.last()) })
	for i := range k.labels {
		var values []string
		isMany := false
		for _, s := range all {
			isMany = isMany || s.slots[i].few == nil
			for _, v := range s.slots[i].few {
				if len(values) <= maxValues && !slices.Contains(values, v.value) {
					values = append(values, v.value)
				}
			}
		}

		separator := "|"
		if isMany || len(values) > maxValues {
			values, separator = []string{earliest.slots[i].first, string(latest.slots[i].last)}, ".."
		} else if len(values) == 1 {
			continue
		}

		for n, v := range values {
			values[n] = shorten(longID.ReplaceAllString(p.showValue(k, i, v), "$1…"), maxValueShown)
		}

		text := strings.Join(values, separator)
		isMasked := !slices.ContainsFunc(values, func(v string) bool { return strings.Trim(v, `"`) != payload.Hidden })
		if !isMasked && !slices.Contains(seen, text) && len(out) < maxSlotsShown {
			seen, out = append(seen, text), append(out, labelValue(p.showLabel(k, i), text))
		}
	}
	return strings.Join(out, ", ")
}

func labelValue(label, value string) string {
	return strings.TrimSpace(shorten(label, maxValueShown) + " " + value)
}

// findNotes reports steady lines that stop while their node keeps logging, even if only for one value of a slot, and
// counters that get stuck or fall.
func (p *page) findNotes(k *kind, s *series) (notes []string) {
	n, sc := s.node, p.scaleOf(s.node)
	if s.runs.stops(sc, n.runs.last()) {
		notes = append(notes, "STOPS")
	} else if s.runs.isInterrupted(sc, n.runs.last()) {
		notes = append(notes, "PAUSES")
	}

	if s.group == otherGroups {
		return notes
	}

	isSplit := false
	for i := range s.slots {
		v := &s.slots[i]
		describe := func(value any) string {
			return labelValue(p.showLabel(k, i), shorten(p.showValue(k, i, fmt.Sprint(value)), maxValueShown))
		}
		if one := findInterrupted(v.few, s.runs, sc); one != nil && !isSplit {
			isSplit = true
			notes = append(notes, fmt.Sprintf("with %s ONLY %s", describe(one.value), p.formatRuns(n, one.runs)))
		}

		c := &v.counter
		if !c.countsUp() || len(notes) >= maxSlotsShown {
			continue
		}

		st := c.longest
		if c.now.to-c.now.from > sc.shortest {
			st = c.now
		}

		// A counter that always rises slowly is not stuck.
		if length := st.to - st.from; st.count >= steadyCount && length > max(sc.shortest,
			pauseFactor/2*((s.runs.last()-s.runs.first()-length)/int64(c.rises))) {
			notes = append(notes, fmt.Sprintf("%s STANDS %s", describe(st.value), p.formatRange(n, st.from, st.to)))
		}
		if c.falls > 0 {
			notes = append(notes, fmt.Sprintf("%s FALLS to %s at %s",
				describe(c.fall.from), p.showValue(k, i, fmt.Sprint(c.fall.to)), p.formatTime(n, c.fall.at)))
		}
	}
	return notes
}

// findInterrupted returns a value whose steady lines pause or stop while those with other values continue. It ignores values
// that merely succeed one another, such as terms.
func findInterrupted(few []valueRuns, all runs, sc scale) *valueRuns {
	for i := range few {
		v := &few[i]
		isBesideOther := slices.ContainsFunc(few, func(o valueRuns) bool {
			return o.value != v.value && o.runs.first() < v.runs.joined(sc)[0].to
		})
		if !isBesideOther {
			continue
		}
		pausesAlone := v.runs.isInterrupted(sc, all.last()) && len(all.joined(sc)) < len(v.runs.joined(sc))
		if pausesAlone || v.runs.stops(sc, all.last()) {
			return v
		}
	}
	return nil
}

// formatRuns writes "40x 10:00:03-10:00:09" for each run, or for the first and the last two of many.
func (p *page) formatRuns(n *node, rs runs) string {
	all := rs.joined(p.scaleOf(n))
	var words []string
	for _, r := range all {
		text := p.formatRange(n, r.from, r.to)
		if r.count > 1 {
			text = phrase.Count(r.count) + "x " + text
		}
		words = append(words, text)
	}

	if last := len(all) - 2; last > 2 {
		words = append([]string{words[0], phrase.Count(all[1:last].count()) + " more"}, words[last:]...)
	}
	return strings.Join(words, ", ")
}
