package main

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/tested"
	"github.com/raftdiag/raftdiag/internal/command/lookup"
	"github.com/raftdiag/raftdiag/model"
)

// remedies prints the recovery procedures for a cause: in full with --system, otherwise their titles for each system.
func (p *page) remedies(cause string) {
	if p.system != model.UnknownSystem {
		p.line("")
		p.line("Recovery in " + p.advice.Packs.Info(p.system).Title)
		list := lookup.ListProcedures(p.advice, cause, p.system)
		if len(list) == 0 {
			p.text("  ", "There is no specific procedure. Follow the advice above.")
		}
		for i, r := range list {
			p.procedure(fmt.Sprintf("Procedure %c: ", 'A'+i), r)
		}
		return
	}

	systems := p.advice.Systems(cause)
	if len(systems) == 0 {
		return
	}

	p.line("")
	p.line("Procedures by system")
	for _, s := range systems {
		p.entry(string(s), 22, summary(p.advice.All(cause, s)))
	}
	p.lines("To print the commands and their risks:", []string{"raftdiag explain " + cause + " --system NAME"})
}

// restore prints how to recover when no member has intact data.
func (p *page) restore() {
	p.text("", "Restoring a cluster whose only member, or every member, is damaged. No peer has the data, so do not remove, wipe or rejoin "+
		"a member. If any member is intact, see raftdiag explain log-corrupt instead.")
	for i, r := range lookup.ListRestores(p.advice, p.system) {
		p.procedure(fmt.Sprintf("Procedure %c: ", 'A'+i), r)
	}
	if p.system == model.UnknownSystem {
		p.lines("To print the commands for your system:", []string{"raftdiag explain restore --system NAME"})
	}
}

// summary joins the titles of remedies.
func summary(list []model.Remedy) string {
	var s strings.Builder
	for _, r := range list {
		s.WriteString(answer.ToSentence(r.Title) + " ")
	}
	return s.String()
}

func (p *page) procedure(label string, r lookup.Procedure) {
	p.line("")
	p.hanging(label, "  ", r.Title)
	p.rows(r.Notes)
	p.line("")
	for i, s := range r.Steps {
		p.hanging(fmt.Sprintf("  %2d. ", i+1), "      ", s.Text+" "+s.Warning)
		if s.Run != "" {
			p.line("        " + s.Run) // never wrapped, so that it can be copied
		}
	}
}

// systems lists the systems by name.
func (p *page) systems() {
	p.text("", "Supported systems. To print the recovery procedures for one, run raftdiag explain CAUSE --system NAME.")
	p.line("")
	for _, s := range p.advice.Packs.Systems() {
		p.entry(string(s.System), 22, s.Title+" ("+tested.Describe(s)+")")
	}
}
