// Package remedies recommends how to fix a cause, in the commands of the system that wrote the logs. A remedy states what
// each command destroys, when not to run it, and whose data must be kept.
//
// The texts and commands are data in the packs of package systems. This package chooses among them and fills in the names
// from an incident. It runs no command.
package remedies

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// An Advisor gives the advice of a set of packs. The zero value has the built-in
// packs, as the functions of this package do.
type Advisor struct {
	Packs systems.Set // a user's packs, which have passed their Check

	// ByWords reports whether an input was parsed heuristically, as debug prints are. It may be nil.
	ByWords func(source string) bool

	guessed map[*model.Group]bool // caches isGuessed, which every episode asks; nil outside Advise
}

// A Cluster holds the facts that determine which remedies apply.
type Cluster struct {
	System model.System
	Voters int  // 0 if unknown, which is treated as several
	Stuck  bool // no majority of the voters is running

	AllDamaged bool   // there are several, and none has intact data
	Quoted     string // the log lines that show the cause

	isOfOtherNode bool // the nodes to repair are known, and are not just the leader
}

func (c Cluster) hasSize(size systems.ClusterSize) bool {
	if c.AllDamaged || size == systems.AllDamaged { // the other sizes rely on a peer
		return c.AllDamaged && (size == systems.AllDamaged || size == systems.AnyCluster)
	}

	canRemove := c.Voters != 1 && c.Voters != 2 && !c.Stuck
	switch size {
	case systems.OneVoter:
		return c.Voters == 1
	case systems.UnknownSize:
		return c.Voters == 0
	case systems.SeveralVoters:
		return c.Voters != 1
	case systems.CanRemoveVoter:
		return canRemove
	case systems.CannotRemoveVoter:
		return c.Voters != 1 && !canRemove
	case systems.WithQuorum:
		return !c.Stuck
	}
	return true
}

// quotes reports whether the quoted lines contain one of texts, ignoring case.
func (c Cluster) quotes(texts []string) bool {
	quoted := strings.ToLower(c.Quoted)
	return slices.ContainsFunc(texts, func(text string) bool { return strings.Contains(quoted, strings.ToLower(text)) })
}

// For lists the remedies of a cause, those that destroy nothing first. Where the system
// has none of its own, they are those of the system that it runs, as far as they work
// there, and then those for any system. The list is empty for a cause that no pack has.
func (a Advisor) For(cause string, c Cluster) []model.Remedy {
	return a.fillRemedies(a.newScene(&model.Group{}, c.System, cause, nil), c)
}

// fillRemedies returns the remedies of a scene's cause, with its nodes and values.
func (a Advisor) fillRemedies(s *scene, c Cluster) (list []model.Remedy) {
	c.isOfOtherNode = len(s.group.Nodes) > 0 && !s.concernsLeader()
	found := a.findRemedies(s.cause, c)
	if nearest := causes.Get(s.cause).RemediesOf; len(found) == 0 && nearest != "" {
		found = a.findRemedies(nearest, c)
	}
	for _, r := range found {
		list = append(list, s.fillRemedy(r))
	}
	sortSafestFirst(list)
	return list
}

// Systems lists the systems that have remedies of their own for a cause.
func (a Advisor) Systems(cause string) []model.System {
	var names []model.System
	for _, s := range a.Packs.Systems() {
		if len(remediesOf(a.Packs.Find(s.System), cause)) > 0 {
			names = append(names, s.System)
		}
	}
	return names
}

func remediesOf(p *systems.Pack, cause string) []systems.Remedy {
	all, _ := p.Remedies() // Check has reported that error
	var list []systems.Remedy
	for _, r := range all {
		if slices.Contains(r.Causes, cause) {
			list = append(list, r)
		}
	}
	return list
}

// findRemedies returns the fitting remedies of the first pack that has any. Those for a quoted error replace its others.
func (a Advisor) findRemedies(cause string, c Cluster) []systems.Remedy {
	lineage := a.Packs.Lineage(c.System)
	for i, p := range append(lineage, a.Packs.Find(systems.CommonPack)) {
		isInherited := i > 0 && i < len(lineage)
		var list []systems.Remedy
		for _, r := range remediesOf(p, cause) {
			matchesError := len(r.Errors) == 0 || c.quotes(r.Errors)
			matchesSystem := !r.ProductsOnly || answer.IsProduct(c.System)
			matchesCluster := c.hasSize(r.Cluster) && (!r.OfLeader || !c.isOfOtherNode)
			fits := matchesError && matchesSystem && matchesCluster
			if fits && isInherited {
				r.Tried = triedIn(r, c.System)
				r.Steps, fits = inheritSteps(r.Steps, p.Client, lineage[0].ClientSetup)
				fits = fits && (!losesData(r) || slices.Contains(lineage[0].Adopts, cause))
			}
			if fits {
				list = append(list, r)
			}
		}

		if slices.ContainsFunc(list, func(r systems.Remedy) bool { return len(r.Errors) > 0 }) {
			return slices.DeleteFunc(list, func(r systems.Remedy) bool { return len(r.Errors) == 0 })
		}
		if len(list) > 0 {
			return list
		}
	}
	return nil
}

// triedIn returns the drills of an inherited remedy that ran in this distribution. Those of the system that it runs say
// nothing about its containers and paths.
func triedIn(r systems.Remedy, distribution model.System) []string {
	return slices.DeleteFunc(slices.Clone(r.Tried), func(server string) bool { return !strings.HasPrefix(server, string(distribution)+" ") })
}

// movesFiles matches a command that moves or deletes files.
var movesFiles = regexp.MustCompile(`\b(mv|rm) `)

// losesData reports whether a remedy destroys something or moves files. What that costs differs between distributions.
func losesData(r systems.Remedy) bool {
	return r.Destroys != "" || slices.ContainsFunc(r.Steps, func(s systems.Step) bool { return movesFiles.MatchString(s.Run) })
}

// inheritSteps returns the steps of a remedy as a distribution needs them, and whether
// they work there. They do if they call only the system's client: services, containers
// and data directories are each distribution's own.
func inheritSteps(steps []systems.Step, client string, setup *systems.Step) ([]systems.Step, bool) {
	hasCommand := false
	for _, s := range steps {
		if s.Run != "" && client != "" && !strings.HasPrefix(s.Run, client+" ") {
			return nil, false
		}
		hasCommand = hasCommand || s.Run != ""
	}

	if hasCommand && setup != nil {
		steps = append([]systems.Step{*setup}, steps...)
	}
	return steps, true
}

// sortSafestFirst moves the remedies that destroy something after the others.
func sortSafestFirst(list []model.Remedy) {
	risk := func(r model.Remedy) int { return min(len(r.Destroys), 1) }
	slices.SortStableFunc(list, func(a, b model.Remedy) int { return risk(a) - risk(b) })
}
