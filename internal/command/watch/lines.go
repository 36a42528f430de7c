package watch

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/base/text/termtext"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/screen"
)

// lineWidth is two rows of the usual terminal.
const lineWidth = 160

// String formats the change on one line of at most 160 columns: the time, the state, the type of change and the incident, and as far
// as they fit, its evidence and the next step or the first command to run.
func (c Change) String() string {
	forms := append([]string{c.What}, c.shorter...)
	var parts []string
	for _, c.What = range forms {
		if parts = c.formatParts(); ansi.StringWidth(parts[0]) <= lineWidth {
			break
		}
	}

	line := parts[0]
	if excess := ansi.StringWidth(line) - lineWidth; excess > 0 {
		return shortenBefore(line, c.place, excess)
	}

	for _, part := range parts[1:] {
		const shortestQuote = 40 // below which it shows little more than its label
		switch room := lineWidth - ansi.StringWidth(line) - len("  "); {
		case ansi.StringWidth(part) <= room:
			line += "  " + part
		case c.Proof.Source == "-" && strings.HasPrefix(part, proofLabel) && room >= shortestQuote:
			line += "  " + ansi.Truncate(part, room, "...")
		}
	}
	return line
}

// shortenBefore removes some columns from the end of a line, but keeps the source line with which it may end.
func shortenBefore(line, place string, excess int) string {
	kept := ""
	if i := strings.LastIndex(line, " "+place); place != "" && i > lineWidth/2 {
		line, kept = line[:i], line[i:]
	}
	return ansi.Truncate(ansi.Truncate(line, max(ansi.StringWidth(line)-excess, 0), "...")+kept, lineWidth, "")
}

// Wrapped formats the whole change for a terminal of some width. The evidence and the step get rows of their own, and rows end
// between words.
// A command stays on one line, so that it can be copied.
func (c Change) Wrapped(width int) string {
	const indent = "  "
	var rows []string
	for i, part := range c.formatParts() {
		switch {
		case i == 0:
			rows = append(rows, termtext.Hang("", indent, part, width))
		case strings.HasPrefix(part, commandLabel):
			rows = append(rows, indent+part)
		default:
			rows = append(rows, termtext.Hang(indent, indent, part, width))
		}
	}
	return strings.Join(rows, "\n")
}

const (
	proofLabel   = "proof: "
	commandLabel = "do: "
)

func (c Change) formatParts() []string {
	at := c.Start
	if c.News == Ended && !c.End.IsZero() {
		at = c.End
	}
	if at.IsZero() {
		at = c.seen
	}

	when := "no time in the logs"
	if !at.IsZero() {
		when = phrase.Moment(at)
	}

	news := string(c.News)
	if c.News == Ended && c.End.After(c.Start) && !c.Start.IsZero() {
		news += " after " + phrase.Duration(c.End.Sub(c.Start))
	}

	label := c.formatLabel()
	if c.News == Ended {
		label = cmp.Or(c.after, label)
	}

	parts := []string{fmt.Sprintf("%s  %-9s  %s: %s%s", when, label, news, c.formatGroups(), c.What)}
	if proof := c.formatEvidence(); proof != "" && (c.News != Ended || c.Proof.Source != "-") {
		parts = append(parts, proofLabel+proof)
	}

	isCurrent := c.News != Ended && c.News != Withdrawn
	if c.next != "" && isCurrent {
		parts = append(parts, "next step: "+c.next)
	}
	if c.Do != "" && isCurrent {
		parts = append(parts, commandLabel+c.Do) // last, so that no text of a log is copied with it
	}

	for i, part := range parts {
		parts[i] = report.Safe(part)
	}
	return parts
}

// labelSilent is the label of the incident in which all logs have stopped.
const labelSilent screen.Label = "SILENT"

// formatLabel returns the state during the incident, in the words of the first screen. For an incident that another package
// has built, that follows from the verdict.
func (x *incident) formatLabel() screen.Label {
	byVerdict := map[model.RunVerdict]screen.Label{
		model.Unsafe: screen.Unsafe, model.Fault: screen.Down, model.Degraded: screen.Impaired, model.Healthy: screen.OK,
	}
	return cmp.Or(x.label, byVerdict[x.Verdict], screen.Unknown)
}

// formatEvidence returns the position of the line that proves the incident, or its message if
// it came from standard input.
func (x *incident) formatEvidence() string {
	switch {
	case x.Proof.Source == "":
		return ""
	case x.Proof.Source == "-" && x.Quote != "":
		return screen.TidyMessage(x.library, logtext.Essence(x.Quote))
	}
	return fmt.Sprintf("%s:%d", x.Proof.Source, x.Proof.Line)
}

// formatGroups names the affected groups, if the logs name them.
func (x *incident) formatGroups() string {
	switch {
	case len(x.Groups) > 1:
		return fmt.Sprintf("%d groups: ", len(x.Groups))
	case len(x.Groups) == 1 && x.Groups[0] != "":
		return x.Groups[0] + ": "
	}
	return ""
}
