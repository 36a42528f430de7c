package report

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/chart"
)

// diagram writes the diagram of a write as Mermaid, which GitHub and GitLab draw. Mermaid has one column of time, so the committed write is
// above the stuck one.
func (d *document) diagram(title string, x *chart.Diagram) {
	var nodes []string
	for _, w := range slices.Backward(x.Writes) {
		for _, n := range w.Nodes {
			if !slices.Contains(nodes, n.Node) {
				nodes = append(nodes, n.Node)
			}
		}
	}

	lines := []string{"sequenceDiagram"}
	for i, n := range nodes {
		role := "node "
		if i == 0 {
			role = "leader "
		}
		lines = append(lines, fmt.Sprintf("  participant n%d as %s", i, escapeMermaid(role+d.names.Replace(n))))
	}

	for _, w := range x.Writes {
		heading := w.Title
		if w.Leader() != nodes[0] {
			heading += " under leader " + d.names.Replace(w.Leader())
		}
		if len(x.Writes) > 1 { // the title names a single one
			lines = append(lines, fmt.Sprintf("  Note over n0,n%d: %s", len(nodes)-1, escapeMermaid(heading)))
		}

		lines = append(lines, d.listMermaidSteps(&w, nodes)...)
		if w.Times != nil {
			lines = append(lines, fmt.Sprintf("  Note over n0,n%d: %s", len(nodes)-1, d.formatMermaidTimes(w.Times)))
		}
	}

	// The headline has the finding.
	caption := escapeMarkdown(d.names.Replace(strings.Join(x.Notes, " ")))
	d.addBlocks(strings.TrimSpace("**" + title + "**\n```mermaid\n" + strings.Join(lines, "\n") + "\n```\n" + caption))
}

// faultBackground is a translucent red, which works with a light and with a dark theme. Mermaid cannot colour a single arrow.
const faultBackground = "rgba(220, 60, 30, 0.25)"

// listMermaidSteps returns the statements of a write between some participants. Steps that hold it up get a background.
// Its start and its end share the line of a step, which keeps a post-mortem within one page of text.
func (d *document) listMermaidSteps(w *chart.Write, nodes []string) (lines []string) {
	isInFault := false
	for _, s := range w.Steps {
		if s.State == model.StepOmitted {
			continue
		}

		line := formatMermaidStep(&s, slices.Index(nodes, s.From), slices.Index(nodes, s.To), d.names.Replace(s.To), s.To == w.Leader())
		if s.State.IsFault() && !isInFault {
			line = "  rect " + faultBackground + "; " + strings.TrimSpace(line)
		} else if !s.State.IsFault() && isInFault {
			lines[len(lines)-1] += "; end"
		}

		isInFault = s.State.IsFault()
		lines = append(lines, line)
	}

	if isInFault {
		lines[len(lines)-1] += "; end"
	}
	return lines
}

// formatMermaidTimes returns a line for each step, since a note does not wrap.
func (d *document) formatMermaidTimes(t *chart.Times) string {
	var parts []string
	for _, p := range t.Parts {
		parts = append(parts, escapeMermaid(d.names.Replace(p.Label)+" ("+p.Text+")"))
	}
	return strings.Join(parts, "<br/>")
}

// formatMermaidStep returns the statement of a step between two participants. receiver is the name of the second.
func formatMermaidStep(s *model.SceneStep, from, to int, receiver string, isToLeader bool) string {
	label := escapeMermaid(strings.TrimSpace(s.Label + " " + s.Text))
	if s.State.IsFault() {
		label = "✗ " + label
	}

	arrow := "->>"
	switch {
	case s.To == "", s.State == model.StepBlocked && isToLeader:
		return fmt.Sprintf("  Note over n%d: %s", from, label)
	case s.State == model.StepBlocked: // any arrow would suggest that the message left its sender
		return fmt.Sprintf("  Note over n%d: %s to node %s", from, label, escapeMermaid(receiver))
	case s.State == model.StepUnavailable:
		arrow = "--x"
	case s.State == model.StepLost:
		arrow = "-x"
	case s.State == model.StepNotLogged, s.State == model.StepExpected:
		arrow = "-->>"
	}
	return fmt.Sprintf("  n%d%sn%d: %s", from, arrow, to, label)
}

// escapeMermaid replaces with entity codes whatever could end a statement or the code block, or become markup.
func escapeMermaid(text string) string {
	var b strings.Builder
	for _, c := range Safe(text) {
		if unicode.IsLetter(c) || unicode.IsDigit(c) || strings.ContainsRune(" .,-_~×()", c) {
			b.WriteRune(c)
		} else {
			fmt.Fprintf(&b, "#%d;", c)
		}
	}
	return b.String()
}
