package report

import (
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// healthy tells what was seen in groups without a sign of a fault.
func (p *page) healthy(groups []*raftdiag.Group) {
	if len(groups) == 1 {
		g := groups[0]
		p.blank()
		p.wrap([]span{say(normal, "  ")}, say(normal, g.Summary))
		if l := leaders(g); l != "" {
			p.wrap([]span{say(normal, "  ")}, say(normal, l))
		}
		p.unseen(g)
		p.question(g.ToDecide)
		if len(g.Notes) > 0 {
			p.section("Notes")
		}
		for _, n := range g.Notes {
			p.wrap([]span{say(faint, "    - ")}, say(strong, n.Name), after(2, say(normal, n.Summary)))
		}
		p.nodes(g)
		return
	}
	for i, g := range groups {
		if i == maxKinds {
			p.blank()
			p.wrap(nil, sayf(faint, "%s more healthy groups; see one with --group NAME.", phrase.Count(len(groups)-i)))
			break
		}
		p.blank()
		p.wrap([]span{say(normal, "  ")}, say(strong, groupName(g.Group)), after(2, say(normal, g.Summary)))
		if l := leaders(g); l != "" {
			p.wrap([]span{say(normal, "    ")}, say(normal, l))
		}
		p.unseen(g)
		for _, n := range g.Notes {
			p.wrap([]span{say(faint, "    - ")}, say(strong, n.Name), after(2, say(normal, n.Summary)))
		}
	}
}

// leaders lists who led in which term.
func leaders(g *raftdiag.Group) string {
	var parts []string
	for _, t := range g.Ledgers.Leadership {
		if t.Leader != nil {
			who := phrase.Node(*t.Leader)
			if t.Term != 0 { // some logs print none
				who += " in term " + number(&t.Term)
			}
			parts = append(parts, who)
		}
	}
	if len(parts) == 0 {
		return ""
	}
	if n := len(parts); n > 8 {
		parts = append(parts[:4], append([]string{"..."}, parts[n-3:]...)...)
	}
	return plural(len(parts), "leader: ", "leaders: ") + strings.Join(parts, ", ")
}

// unseen says what the logs do not carry.
func (p *page) unseen(g *raftdiag.Group) {
	lacks := append(unshown(g), unstated(g)...)
	if len(lacks) == 0 {
		p.wrap([]span{say(normal, "  ")}, say(faint, "These logs show messages, voters, roles, commit and applied indexes."))
		return
	}
	p.wrap([]span{say(normal, "  ")}, say(warn, "These logs do not show:"), say(normal, strings.Join(lacks, "; ")+"."))
}

// unstated is what no node's log states at all, beside messages.
func unstated(g *raftdiag.Group) []string {
	var role, commit, applied bool
	for _, n := range g.Nodes {
		role = role || n.Role != "" && n.Role != raftdiag.UnknownRole.String()
		commit = commit || n.Commit != nil
		applied = applied || n.Applied != nil
	}
	var out []string
	for _, x := range []struct {
		there bool
		what  string
	}{
		{len(g.Voters) > 0, "the voters"}, {role, "roles"}, {commit, "commit indexes"}, {applied, "applied indexes"},
	} {
		if !x.there {
			out = append(out, x.what)
		}
	}
	return out
}
