package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/remedies"
)

// askable are the systems that have commands of their own.
func askable() []string {
	var names []string
	for _, s := range raftdiag.Systems() {
		if len(remedies.Commands(s.System)) > 0 {
			names = append(names, string(s.System))
		}
	}
	return names
}

// commands lists the commands that show where the Raft of a system stands, or those of
// all systems in short.
func (p *page) commands() {
	if p.system == raftdiag.UnknownSystem {
		p.text("", "What logs leave open, a command can often decide. These only read. Give their output to raftdiag analyze beside the logs. "+
			"raftdiag explain commands SYSTEM says what each decides, and raftdiag collect SYSTEM prints a script that runs them on all nodes.")
		var distributions []string
		for _, s := range append(p.advice.Packs.Systems(), raftdiag.SystemInfo{Title: "Any system"}) {
			list := p.advice.Commands(s.System)
			if s.Runs != raftdiag.UnknownSystem {
				distributions = append(distributions, string(s.System))
				continue
			}
			if len(list) == 0 {
				continue
			}
			p.line("")
			if title := s.Title; title != string(s.System) && s.System != raftdiag.UnknownSystem {
				p.line(title + " (" + string(s.System) + ")")
			} else {
				p.line(title)
			}
			for _, c := range list {
				p.line("    " + c.Run) // as typed, to be copied: never wrapped
				what := "decides " + strings.Join(c.Decides, ", ")
				if len(c.Decides) == 0 {
					what = "gives a hint of " + strings.Join(c.Hints, ", ")
				}
				p.text("      ", "on "+c.On+": "+what)
			}
		}
		p.line("")
		p.text("", "With their own certificates and tools: "+strings.Join(distributions, ", ")+".")
		return
	}
	title := p.advice.Packs.Info(p.system).Title
	list := p.advice.Commands(p.system)
	if len(list) == 0 {
		p.text("", "No command is known that shows the Raft of "+title+". Its log does: raftdiag explain logging.")
		return
	}
	p.text("", "What decides an open verdict about "+title+", without changing anything. Words in capitals are yours to fill in. Output that raftdiag reads can be given to raftdiag analyze beside the logs."+p.collectHint())
	for i, c := range list {
		p.line("")
		p.hanging(fmt.Sprintf("%d. ", i+1), "   ", upper(c.Shows))
		p.line("       " + c.Run)
		p.hanging("   Where: ", "     ", c.On+"; takes "+c.Takes)
		for _, x := range [...]struct{ name, text string }{
			{"Decides", strings.Join(c.Decides, ", ")}, {"Gives a hint of", strings.Join(c.Hints, ", ")}, {"Heed", c.Heed},
		} {
			if x.text != "" {
				p.hanging("   "+x.name+": ", "     ", x.text)
			}
		}
		if c.Unread {
			p.line("   For people: raftdiag does not read this output.")
		}
	}
}

// deciders are the commands whose output confirms or rules a name out: those of one
// system, or the systems that have any.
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
			if s.Runs == raftdiag.UnknownSystem && !slices.Contains(systems, string(s.System)) {
				systems = append(systems, string(s.System))
			}
		}
	}
	if p.system != raftdiag.UnknownSystem {
		p.lines("Commands that decide it, without a change", runs)
	} else if len(systems) > 0 {
		p.block("Where a command decides it", strings.Join(systems, ", ")+". raftdiag explain commands SYSTEM prints it.")
	}
}

// collectHint says how the outputs are gathered from all nodes, where a script can.
func (p *page) collectHint() string {
	if command := p.advice.CollectCommand(p.system); command != "" {
		return " " + command + " prints a script that gathers it from all nodes."
	}
	return ""
}

func upper(s string) string { return strings.ToUpper(s[:1]) + s[1:] }
