package remedies

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/shell"
	"github.com/raftdiag/raftdiag/systems"
)

// A Command shows where the Raft of a system stands. It only reads. Words in
// capitals stand for what its user fills in.
type Command struct {
	Run     string   // as typed
	Shows   string   // what its output has
	Decides []string // hypotheses and causes that the output confirms or rules out
	Hints   []string // those that it only makes more or less likely
	On      string   // where to run it
	Takes   string   // how long, where the nodes answer
	Heed    string   // what misleads, or fails; empty if nothing does
	// Probe are the lines that run it in the script of raftdiag collect; empty where
	// another command's output has the same.
	Probe string
	// Unread says that the output is for people: raftdiag does not read it.
	Unread bool
}

// Commands is Advisor.Commands with the built-in packs.
func Commands(system raftdiag.System) []Command { return Advisor{}.Commands(system) }

// Commands lists the commands that show where the Raft of a system stands, the one to
// begin with first. A distribution has those of the system that it runs, unless it has
// its own. UnknownSystem has those for a process of any system.
func (a Advisor) Commands(system raftdiag.System) []Command {
	probes, _ := a.Packs.Probes(system)
	var list []Command
	for _, p := range probes {
		list = append(list, newCommand(&p))
	}
	return list
}

func newCommand(p *systems.Probe) Command {
	run := p.Run
	if p.Twice {
		run = "for i in 1 2; do date -u +%FT%TZ; " + run + "; sleep 5; done"
	}
	return Command{Run: run, Shows: p.Shows, Decides: append([]string{}, p.Decides...), Hints: append([]string{}, p.Hints...),
		On: p.Where, Takes: p.Takes, Heed: p.Heed, Probe: p.Script, Unread: p.Status == ""}
}

// CollectCommand returns the command that prints the script for a system, or "" if
// there is no script.
func (a Advisor) CollectCommand(system raftdiag.System) string {
	if !a.Packs.CanCollect(system) {
		return ""
	}
	command := "raftdiag collect " + string(system)
	for _, p := range a.Packs.Lineage(system) {
		if !p.IsBuiltin {
			command += " --format-file " + shell.Quote(p.Dir)
		}
	}
	return command
}

// chooseProbe returns the probe whose output decides most of what is open: of the causes
// that are likely and not proven, best first, and of the suspected hypotheses. Of equal
// ones it returns the first, and nil if none decides anything.
func (a Advisor) chooseProbe(system raftdiag.System, causes, suspects []string) *systems.Probe {
	probes, _ := a.Packs.Probes(system)
	var best *systems.Probe
	most := 0
	for k, p := range probes {
		worth := 0
		for i, name := range causes {
			if slices.Contains(p.Decides, name) {
				worth += max(6-2*i, 1)
			}
		}
		for _, name := range suspects {
			if slices.Contains(p.Decides, name) {
				worth += 2
			}
		}
		if worth > most {
			best, most = &probes[k], worth
		}
	}
	return best
}
