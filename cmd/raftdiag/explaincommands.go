package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/remedies"
	"github.com/raftdiag/raftdiag/model"
)

// systemsWithCommands returns the names of the systems that have status commands.
func systemsWithCommands() []string {
	var names []string
	for _, s := range model.Systems() {
		if len(remedies.Commands(s.System)) > 0 {
			names = append(names, string(s.System))
		}
	}
	return names
}

// commands lists the commands that show a system's Raft state, or summarises those of all systems.
func (p *page) commands() {
	if p.system == model.UnknownSystem {
		p.text("", "When logs are inconclusive, pass the output of these read-only commands to raftdiag analyze along with the logs. "+
			"raftdiag explain commands SYSTEM describes each one, and raftdiag collect SYSTEM prints a script that runs them on all nodes.")
		var distributions []string
		for _, s := range append(p.advice.Packs.Systems(), model.SystemInfo{Title: "Any system"}) {
			list := p.advice.Commands(s.System)
			if s.Runs != model.UnknownSystem {
				distributions = append(distributions, string(s.System))
				continue
			}
			if len(list) == 0 {
				continue
			}

			p.line("")
			if title := s.Title; title != string(s.System) && s.System != model.UnknownSystem {
				p.line(title + " (" + string(s.System) + ")")
			} else {
				p.line(title)
			}

			for _, c := range list {
				p.line("    " + c.Run) // never wrapped, so that it can be copied
				what := "confirms or rules out " + strings.Join(c.Decides, ", ")
				if len(c.Decides) == 0 {
					what = "may indicate " + strings.Join(c.Hints, ", ")
				}
				p.text("      ", "on "+c.On+": "+what)
			}
		}

		p.line("")
		p.text("", "These distributions have their own certificates and tools: "+strings.Join(distributions, ", ")+".")
		return
	}

	title := p.advice.Packs.Info(p.system).Title
	list := p.advice.Commands(p.system)
	if len(list) == 0 {
		p.text("", "No status command is known for "+title+". Use its logs instead: see raftdiag explain logging.")
		return
	}

	p.text("", "Read-only status commands for "+title+". Replace the words in capitals with your values, and pass the output to "+
		"raftdiag analyze along with the logs.")
	if command := p.advice.CollectCommand(p.system); command != "" {
		p.lines("To print a script that runs them on all nodes:", []string{command})
	}

	for i, c := range list {
		p.line("")
		p.hanging(fmt.Sprintf("%d. ", i+1), "   ", upper(c.Shows))
		p.line("       " + c.Run)
		p.hanging("   Where: ", "     ", c.On+"; takes "+c.Takes)
		for _, x := range [...]struct{ name, text string }{
			{"Confirms or rules out", strings.Join(c.Decides, ", ")}, {"May indicate", strings.Join(c.Hints, ", ")}, {"Note", c.Heed},
		} {
			if x.text != "" {
				p.hanging("   "+x.name+": ", "     ", x.text)
			}
		}

		if c.Unread {
			p.line("   Inspect it yourself: raftdiag does not read this output.")
		}
	}
}

// deciders lists the commands that confirm or rule out a cause or hypothesis. Without --system, it lists the systems that
// have such commands.
func (p *page) deciders(name string) {
	var runs, systems []string
	for _, s := range p.advice.Packs.Systems() {
		for _, c := range p.advice.Commands(s.System) {
			if !slices.Contains(c.Decides, name) {
				continue
			}
			if s.System == p.system {
				runs = append(runs, c.Run)
			}
			if s.Runs == model.UnknownSystem && !slices.Contains(systems, string(s.System)) {
				systems = append(systems, string(s.System))
			}
		}
	}

	if p.system != model.UnknownSystem {
		p.lines("Read-only commands that confirm it or rule it out", runs)
	} else if len(systems) > 0 {
		p.block("Systems with a status command that confirms it", strings.Join(systems, ", ")+". See raftdiag explain commands SYSTEM.")
	}
}

func upper(s string) string { return strings.ToUpper(s[:1]) + s[1:] }
