package systems

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// CommonPack is the pack that applies to every system.
const CommonPack model.System = "common"

// A Set is a user's packs, which are found before the built-in ones and so replace
// those of the same name. The nil Set finds only the built-in packs.
type Set []*Pack

// Find returns the pack of a system, or nil. That of UnknownSystem is CommonPack.
func (s Set) Find(name model.System) *Pack {
	if name == model.UnknownSystem {
		name = CommonPack
	}
	if p := s.findOwn(name); p != nil {
		return p
	}
	return Builtin(name)
}

func (s Set) findOwn(name model.System) *Pack {
	if i := slices.IndexFunc(s, func(p *Pack) bool { return p.Name == name }); i >= 0 {
		return s[i]
	}
	return nil
}

// Info describes a system. It reads no built-in pack.
func (s Set) Info(name model.System) model.SystemInfo {
	if p := s.findOwn(name); p != nil {
		return p.Info()
	}
	return name.Info()
}

// usualTimeout is the election timeout that is assumed of a system whose pack gives none.
// It is the default of etcd and of hashicorp/raft.
const usualTimeout = time.Second

// ElectionTimeout returns the election timeout that a system has unless it is configured.
func (s Set) ElectionTimeout(name model.System) time.Duration {
	info := s.Info(name)
	return cmp.Or(info.ElectionTimeout, s.Info(info.Runs).ElectionTimeout, usualTimeout)
}

// Systems lists the built-in systems, then those that the user's packs add.
func (s Set) Systems() []model.SystemInfo {
	list := model.Systems()
	for i := range list {
		list[i] = s.Info(list[i].System)
	}
	for _, p := range s {
		if p.Name != CommonPack && !slices.ContainsFunc(list, func(i model.SystemInfo) bool { return i.System == p.Name }) {
			list = append(list, s.Info(p.Name))
		}
	}
	return list
}

// All returns every pack in force: those of Systems in that order, then the others.
func (s Set) All() []*Pack {
	var packs []*Pack
	for _, info := range s.Systems() {
		packs = append(packs, s.Find(info.System))
	}
	for _, name := range Names() {
		if p := s.Find(name); !slices.Contains(packs, p) {
			packs = append(packs, p)
		}
	}
	return packs
}

// CommonSystem is model.CommonSystem with the user's distributions.
func (s Set) CommonSystem(all []model.System) (model.System, bool) {
	for _, p := range s {
		if slices.Contains(all, p.Name) {
			all = slices.DeleteFunc(slices.Clone(all), func(name model.System) bool { return name == p.Runs })
		}
	}
	return model.CommonSystem(all)
}

// Lineage returns the pack of a system and, for a distribution, that of the system that it runs.
func (s Set) Lineage(name model.System) []*Pack {
	p := s.Find(name)
	if p == nil {
		return nil
	}
	if p.Runs != model.UnknownSystem {
		if base := s.Find(p.Runs); base != nil {
			return []*Pack{p, base}
		}
	}
	return []*Pack{p}
}

// Probes returns a system's probes, its own or inherited ones, and the pack that has them.
func (s Set) Probes(name model.System) ([]Probe, *Pack) {
	for _, p := range s.Lineage(name) {
		if len(p.Probes) > 0 {
			return p.Probes, p
		}
	}
	return nil, nil
}

// Collect returns a system's own or inherited Collect and the pack that has it, or nil.
func (s Set) Collect(name model.System) (*Collect, *Pack) {
	for _, p := range s.Lineage(name) {
		if p.Collect != nil {
			return p.Collect, p
		}
	}
	return nil, nil
}

// CanCollect reports whether the packs have what a script of raftdiag collect needs.
func (s Set) CanCollect(name model.System) bool {
	probes, _ := s.Probes(name)
	collect, _ := s.Collect(name)
	return collect != nil && hasScript(probes)
}
