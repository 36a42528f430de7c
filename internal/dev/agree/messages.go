package agree

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// passages returns the messages that the command timeline lists, of all groups.
func (s *subject) passages() []model.Passage {
	if s.listed == nil {
		for _, group := range s.logs.Timelines.Groups() {
			for _, t := range s.logs.Timelines.Build(group) {
				s.listed = slices.AppendSeq(s.listed, t.Passages(timeline.Filter{}))
			}
		}
	}
	return s.listed
}

func checkPairs(s *subject) (breaches []string, applies bool) {
	if !s.census.isExact() {
		return nil, false
	}

	listed := map[channel]int{}
	for _, p := range s.passages() {
		// The second receipt of a message is listed beside its only send.
		if p.Sent != nil && p.Fate != model.Duplicated && p.Sent.Type.IsNetwork() {
			listed[channel{model.Sent, p.Sent.Type}]++
		}
		if p.Received != nil && p.Received.Type.IsNetwork() {
			listed[channel{model.Received, p.Received.Type}]++
		}
	}

	for _, c := range sortedChannels(listed, s.census.counts) {
		if listed[c] > s.census.counts[c] || s.census.isTooFew(c, listed[c]) {
			breaches = append(breaches, fmt.Sprintf("the timeline lists %d of %d %s", listed[c], s.census.counts[c], c))
		}
	}
	return breaches, true
}

func sortedChannels(a, b map[channel]int) []channel {
	all := maps.Clone(a)
	maps.Copy(all, b)
	return slices.SortedFunc(maps.Keys(all), func(x, y channel) int {
		return cmp.Or(cmp.Compare(x.of, y.of), cmp.Compare(x.kind, y.kind))
	})
}

func checkClock(s *subject) (breaches []string, applies bool) {
	if !s.census.isExact() || !s.census.hasOneClock() {
		return nil, false
	}

	for _, p := range s.passages() {
		if p.Sent == nil || p.Received == nil || p.Ambiguous {
			continue
		}

		took := p.Received.Time.Time().Sub(p.Sent.Time.Time())
		if p.Low == nil || p.High == nil || *p.Low != took || *p.High != took {
			return []string{fmt.Sprintf("%s took %v, and is listed with %v to %v", p.Sent.Line(), took, p.Low, p.High)}, true
		}
	}
	return nil, true
}

func checkSums(s *subject) (breaches []string, applies bool) {
	if !s.census.isExact() {
		return nil, false
	}

	counted := map[channel]int{}
	for _, g := range s.report.Groups {
		for _, row := range g.Ledgers.Pairs {
			if t, ok := model.MessageTypeByName(row.Type); ok && t.IsNetwork() {
				counted[channel{model.Sent, t}] += int(row.Sent)
				counted[channel{model.Received, t}] += int(row.Delivered)
			}
		}
	}

	// A report has the tables of a cluster's last life only, and a duplicate is delivered once.
	for _, c := range sortedChannels(counted, s.census.counts) {
		got, want := counted[c], s.census.counts[c]
		if got > want || s.census.isTooFew(c, got) && c.kind == model.Sent && s.hasWholeTables() {
			breaches = append(breaches, fmt.Sprintf("the report counts %d %s, and the trace has %d", got, c, want))
		}
	}
	return breaches, true
}

// hasWholeTables reports whether the tables of the report cover all events.
func (s *subject) hasWholeTables() bool {
	groups := s.logs.Timelines.Groups()
	hasLives := slices.ContainsFunc(groups, func(group string) bool { return len(s.logs.Timelines.Build(group)) > 1 })
	return !hasLives && len(groups) <= model.MostWhole
}
