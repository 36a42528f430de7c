package parser

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/builtin"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/systems"
)

// A packSet is all packs that are in force: the built-in ones, with those of the user beside
// them or in their place. A user's pack works as it would if it were built in.
type packSet struct {
	entries  []systems.Entry
	harmless []harmlessKind // complete once rules has been called
	detector *detector
	rules    func() *ruleIndex // made when the first line needs it
}

var builtinPacks = sync.OnceValue(func() *packSet { return newPackSet(builtin.Table.Entries) })

func newPackSet(entries []systems.Entry) *packSet {
	s := &packSet{entries: entries, harmless: newHarmlessKinds(entries), detector: newDetector(entries, builtin.Table.Order.Detection)}
	s.rules = sync.OnceValue(func() *ruleIndex { return newRuleIndex(s.compile()) })
	return s
}

// A packDialect is a dialect and the pack that holds it.
type packDialect struct {
	*systems.Dialect
	pack raftdiag.System
}

// dialects lists the dialects as systems/order.yaml does. Those that it does not name come first.
func (s *packSet) dialects() (list []packDialect) {
	for _, e := range s.entries {
		for i := range e.Dialects {
			list = append(list, packDialect{&e.Dialects[i], e.Name})
		}
	}
	order := builtin.Table.Order.Dialects
	slices.SortStableFunc(list, func(a, b packDialect) int {
		return cmp.Compare(slices.Index(order, a.Name), slices.Index(order, b.Name))
	})
	return list
}

func (s *packSet) compile() (sets []*ruleSet) {
	for _, d := range s.dialects() {
		set := newRuleSet(d.Dialect, familyOf(d.Dialect))
		set.pack = d.pack
		if d.Family == "" {
			set.marker, set.isForAllHeads = s.detector.markerOfRules(d.pack), true
		}
		markHarmless(set, d.pack, s.harmless)
		sets = append(sets, set)
	}
	for _, set := range sets {
		s.harmless = markNoise(set, s.harmless)
	}
	return sets
}

// familyOf is the format under which a dialect's lines are counted.
func familyOf(d *systems.Dialect) dialect.ID {
	if family, ok := familyCalled(d.Family); ok {
		return family
	}
	return dialect.OtherRaft
}

func familyCalled(name string) (dialect.ID, bool) {
	i := slices.Index(dialect.Names[:], name)
	return dialect.ID(max(i, 0)), i >= 0 && name != ""
}

// builtinDialect finds a built-in dialect by its name, in any case.
func builtinDialect(name string) (packDialect, bool) {
	for _, d := range builtinPacks().dialects() {
		if strings.EqualFold(d.Name, name) {
			return d, true
		}
	}
	return packDialect{}, false
}
