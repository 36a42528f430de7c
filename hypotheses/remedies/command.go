package remedies

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/base/text/shell"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// A Command is a read-only command that shows a system's Raft state. Words in capitals are placeholders.
type Command struct {
	Run     string   // as typed
	Shows   string   // what its output contains
	Decides []string // hypotheses and causes that the output confirms or rules out
	Hints   []string // those that it only makes more or less likely
	On      string   // where to run it
	Takes   string   // how long it takes if the nodes respond
	Heed    string   // caveats: how it can mislead or fail; may be empty
	// Probe holds the lines that run it in the script of raftdiag collect. It is empty if another command's output has the
	// same information.
	Probe string
	// Unread is set if the output is only for people: raftdiag does not parse it.
	Unread bool
}

// Commands is Advisor.Commands with the built-in packs.
func Commands(system model.System) []Command { return Advisor{}.Commands(system) }

// Commands lists a system's status commands, the one to start with first. A distribution without its own inherits those of
// the system that it runs. UnknownSystem has the commands that work for any process.
func (a Advisor) Commands(system model.System) []Command {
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
func (a Advisor) CollectCommand(system model.System) string {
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

// chooseProbe returns the probe that decides the most of causes (likely but unproven, best first) and suspects (hypotheses).
// The first probe wins a tie. It returns nil if none decides anything.
func (a Advisor) chooseProbe(system model.System, causes, suspects []string) *systems.Probe {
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
