package report

import (
	"io"
	"slices"
	"strings"
)

// Write writes what became of one write, where its time went, and the positions of its lines.
func Write(w io.Writer, path *WritePath, o Options) error {
	path = maskInput(path, o)
	p := newPage(o)
	p.writeDiagram(path)
	p.writeLines(path)
	_, err := io.WriteString(w, p.b.String())
	return err
}

// writeLines lists the position of each step of a write, by node.
func (p *page) writeLines(w *WritePath) {
	nodes := slices.Clone(w.Nodes)
	slices.SortStableFunc(nodes, func(a, b WriteNode) int { return compareNames(a.Name, b.Name) })

	isFirst := true
	for _, n := range nodes {
		spans := w.listLines(&n, p.dir)
		if len(spans) == 0 {
			continue
		}

		if isFirst {
			p.blank()
			isFirst = false
		}
		p.wrapHanging(slices.Clone(indent), 4, p.width, 0, slices.Insert(spans, 0, styled(strong, n.Name+":")))
	}
}

// listLines returns the name and the position of each step of a node that has a line. Positions omit dir.
func (w *WritePath) listLines(n *WriteNode, dir string) (spans []span) {
	add := func(step string, at *Instant) {
		if at == nil || at.Source == "" {
			return
		}
		if w.isOfLaterTerm(at) {
			step += " in term " + formatNumber(&at.Term)
		}

		// A step and its position stay on one row.
		position := positionSpan(at.Source, at.Line)
		position.text = strings.ReplaceAll(step+" ", " ", "\u00A0") + strings.TrimPrefix(position.text, dir)
		spans = append(spans, withLeadingSpaces(2, position))
	}

	if n.Name == w.Leader {
		add("appended", w.Appended)
	}
	for step, at := range n.Steps {
		add(strings.ToLower(stepTitles[step]), at)
	}
	if r := w.Result; r != nil && r.Node == n.Name {
		add("client's result", &r.Instant)
	}
	return spans
}

// isOfLaterTerm reports whether a message belongs to a later term than the one in which the entry was appended.
func (w *WritePath) isOfLaterTerm(at *Instant) bool { return w.Term != nil && at.Term > *w.Term }
