package main

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// remedies prints what to do about a cause: the commands of one system, or what
// is done in each of them.
func (p *page) remedies(cause string) {
	if p.system != raftdiag.UnknownSystem {
		p.line("")
		p.line("In " + p.advice.Packs.Info(p.system).Title)
		list := p.advice.All(cause, p.system)
		if len(list) == 0 {
			p.text("  ", "No command of its own: see above.")
		}
		for i, r := range list {
			p.remedy(i+1, r)
		}
		return
	}
	systems := p.advice.Systems(cause)
	if len(systems) == 0 {
		return
	}
	p.line("")
	p.line("What to do in each system")
	for _, s := range systems {
		p.hanging(fmt.Sprintf("  %-20s  ", s), strings.Repeat(" ", 24), summary(p.advice.All(cause, s)))
	}
	p.line("")
	p.text("  ", "The commands, what they destroy and when not to run them: raftdiag explain "+cause+" --system NAME")
}

// summary says remedies by their titles.
func summary(list []raftdiag.Remedy) string {
	var s strings.Builder
	for _, r := range list {
		s.WriteString(strings.TrimSuffix(r.Title, ".") + ". ")
	}
	return s.String()
}

func (p *page) remedy(n int, r raftdiag.Remedy) {
	p.line("")
	p.hanging(fmt.Sprintf("  %d. ", n), "     ", r.Title)
	for _, f := range [...]struct{ name, text string }{
		{"Loses", r.Destroys}, {"Not when", r.NotWhen}, {"Keep", r.Keep}, {"Versions", r.Versions}, {"Origin", r.Origin()}, {"Source", r.Source},
	} {
		if f.text != "" {
			p.hanging("     "+f.name+": ", "       ", f.text)
		}
	}
	for i, s := range r.Steps {
		does := s.Does
		if s.Destroys != "" {
			does += ". DESTROYS " + s.Destroys
		}
		p.hanging(fmt.Sprintf("     %c) ", 'a'+i), "        ", does)
		if s.Run != "" {
			p.line("          " + s.Run) // as typed, to be copied: never wrapped
		}
	}
}

// systems lists the systems by name.
func (p *page) systems() {
	p.text("", "The systems whose remedies are known. A report names the system that its logs show; raftdiag explain CAUSE --system NAME prints the commands.")
	p.line("")
	for _, s := range p.advice.Packs.Systems() {
		p.hanging(fmt.Sprintf("  %-20s  ", s.System), strings.Repeat(" ", 24), s.Title)
	}
}
