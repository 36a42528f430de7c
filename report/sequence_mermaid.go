package report

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag/internal/sequence"
)

// sequence writes a diagram as Mermaid, which GitHub and GitLab draw. Mermaid has one column of time, so the committed write is
// above the stuck one. The finding follows as text, for readers without a renderer.
func (d *document) sequence(title string, x *sequence.Diagram) {
	var nodes []string
	for _, w := range slices.Backward(x.Writes) {
		for _, n := range w.Nodes {
			if !slices.Contains(nodes, n) {
				nodes = append(nodes, n)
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
		if w.Nodes[0] != nodes[0] {
			heading += " under leader " + d.names.Replace(w.Nodes[0])
		}
		lines = append(lines, fmt.Sprintf("  Note over n0,n%d: %s", len(nodes)-1, escapeMermaid(heading)))
		for _, s := range w.Steps {
			lines = append(lines, formatMermaidStep(&s, slices.Index(nodes, w.Nodes[s.From]), slices.Index(nodes, w.Nodes[s.To]))...)
		}
	}

	caption := escapeMarkdown(d.names.Replace(strings.Join(x.Notes, " ")))
	if x.Finding != "" {
		caption = strings.TrimSpace("**" + escapeMarkdown(d.names.Replace(x.Finding)) + "** " + caption)
	}
	d.addBlocks(strings.TrimSpace("**" + title + "**\n```mermaid\n" + strings.Join(lines, "\n") + "\n```\n" + caption))
}

// formatMermaidStep returns the statements of a step between two participants.
func formatMermaidStep(s *sequence.Step, from, to int) []string {
	label := escapeMermaid(s.Label())
	if s.State.IsFault() {
		label = "✗ " + label
	}

	var statement string
	switch {
	case s.State == sequence.Omitted:
		return nil
	case !s.IsMessage(), s.State == sequence.Blocked: // any arrow would suggest that a message left its sender
		statement = fmt.Sprintf("Note over n%d: %s", from, label)
	case s.State == sequence.Unavailable:
		statement = fmt.Sprintf("n%d--xn%d: %s", from, to, label)
	case s.State == sequence.Lost:
		statement = fmt.Sprintf("n%d-xn%d: %s", from, to, label)
	case s.State == sequence.NotLogged, s.State == sequence.Expected:
		statement = fmt.Sprintf("n%d-->>n%d: %s", from, to, label)
	default:
		statement = fmt.Sprintf("n%d->>n%d: %s", from, to, label)
	}

	if s.State.IsFault() { // translucent, so that it suits both themes
		return []string{"  rect rgba(255, 80, 0, 0.15)", "    " + statement, "  end"}
	}
	return []string{"  " + statement}
}

// escapeMermaid replaces with entity codes whatever could end a statement or the code block, or become markup.
func escapeMermaid(text string) string {
	var b strings.Builder
	for _, c := range Safe(text) {
		if unicode.IsLetter(c) || unicode.IsDigit(c) || strings.ContainsRune(" .,-_~×", c) {
			b.WriteRune(c)
		} else {
			fmt.Fprintf(&b, "#%d;", c)
		}
	}
	return b.String()
}
