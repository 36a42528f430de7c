package rules

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/builtin"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/systems"
)

// A PackSet holds the active packs: the built-in ones, extended or replaced by the user's. A user's pack behaves as if it
// were built in.
type PackSet struct {
	Entries  []systems.Entry
	harmless []harmlessKind // complete once rules has been called
	detector *detector
	rules    func() *ruleIndex // made when the first line needs it
}

// BuiltinPacks returns the packs that are compiled in.
var BuiltinPacks = sync.OnceValue(func() *PackSet { return newPackSet(builtin.Table.Entries) })

func newPackSet(entries []systems.Entry) *PackSet {
	s := &PackSet{Entries: entries, harmless: newHarmlessKinds(entries), detector: newDetector(entries, builtin.Table.Order.Detection)}
	s.rules = sync.OnceValue(func() *ruleIndex { return newRuleIndex(s.compile()) })
	return s
}

// A packDialect is a dialect and the pack that holds it.
type packDialect struct {
	*systems.Dialect
	Pack model.System
}

// Dialects lists the dialects as systems/order.yaml does. Those that it does not name come first.
func (s *PackSet) Dialects() (list []packDialect) {
	for _, e := range s.Entries {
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

// commonPack has the lines of any process, such as those of systemd and the kernel.
const commonPack model.System = "common"

func (s *PackSet) compile() (sets []*ruleSet) {
	for _, d := range s.Dialects() {
		set := newRuleSet(d.Dialect, familyOf(d.Dialect))
		set.pack, set.isOfLibrary = d.Pack, d.Pack.IsLibrary()
		isBuiltIn := slices.ContainsFunc(builtin.Table.Entries, func(e systems.Entry) bool { return e.Name == d.Pack })
		set.isOfServer = isBuiltIn && !set.isOfLibrary && d.Pack != commonPack
		if d.Family == "" {
			set.marker, set.isForAllHeads = s.detector.markerOfRules(d.Pack), true
		}
		for i := range set.rules {
			set.rules[i].namesLibrary = set.rules[i].isOnlyOfLibrary()
		}
		markHarmless(set, d.Pack, s.harmless)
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

// isDistinctiveFamily reports whether a built-in pack marks a family as distinctive. The catch-all family has unrelated systems.
func isDistinctiveFamily(family dialect.ID) bool {
	return family != dialect.OtherRaft && slices.ContainsFunc(builtin.Table.Entries, func(e systems.Entry) bool {
		return slices.ContainsFunc(e.Dialects, func(d systems.Dialect) bool { return d.Distinctive && d.Family == dialect.Names[family] })
	})
}

func familyCalled(name string) (dialect.ID, bool) {
	i := slices.Index(dialect.Names[:], name)
	return dialect.ID(max(i, 0)), i >= 0 && name != ""
}

// BuiltinDialect finds a built-in dialect by its name, in any case.
func BuiltinDialect(name string) (packDialect, bool) {
	for _, d := range BuiltinPacks().Dialects() {
		if strings.EqualFold(d.Name, name) {
			return d, true
		}
	}
	return packDialect{}, false
}

// BuiltinNames are the names of the built-in dialects.
func BuiltinNames() (names []string) {
	for _, d := range BuiltinPacks().Dialects() {
		names = append(names, d.Name)
	}
	return names
}
