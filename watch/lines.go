package watch

import (
	"cmp"
	"fmt"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/screen"
	"github.com/raftdiag/raftdiag/internal/text/logtext"
	"github.com/raftdiag/raftdiag/report"
)

// String formats the change on one line: the time, the state, the type of change, the incident, its evidence and the first
// command to run.
func (c Change) String() string {
	at := c.Start
	if c.News == Ended && !c.End.IsZero() {
		at = c.End
	}
	if at.IsZero() {
		at = c.seen
	}

	when := "no time in the logs"
	if !at.IsZero() {
		when = report.Moment(at)
	}

	news := string(c.News)
	if c.News == Ended && c.End.After(c.Start) && !c.Start.IsZero() {
		news += " after " + report.Lasting(c.End.Sub(c.Start))
	}

	label := c.formatLabel()
	if c.News == Ended {
		label = cmp.Or(c.after, label)
	}

	text := fmt.Sprintf("%s  %-9s  %s: %s%s", when, label, news, c.formatGroups(), c.What)
	if proof := c.formatEvidence(); proof != "" && (c.News != Ended || c.Proof.Source != "-") {
		text += "  proof: " + proof
	}

	isCurrent := c.News != Ended && c.News != Withdrawn
	if c.next != "" && isCurrent {
		text += "  next step: " + c.next
	}
	if c.Do != "" && isCurrent {
		text += "  do: " + c.Do // last, so that no text of a log is copied with it
	}
	return report.Safe(text)
}

// labelSilent is the label of the incident in which all logs have stopped.
const labelSilent screen.Label = "SILENT"

// formatLabel returns the state during the incident, in the words of the first screen. For an incident that another package
// has built, that follows from the verdict.
func (x *Incident) formatLabel() screen.Label {
	byVerdict := map[raftdiag.RunVerdict]screen.Label{
		raftdiag.Unsafe: screen.Unsafe, raftdiag.Fault: screen.Down, raftdiag.Degraded: screen.Impaired, raftdiag.Healthy: screen.OK,
	}
	return cmp.Or(x.label, byVerdict[x.Verdict], screen.Unknown)
}

// formatEvidence returns the position of the line that proves the incident, or its message if
// it came from standard input.
func (x *Incident) formatEvidence() string {
	switch {
	case x.Proof.Source == "":
		return ""
	case x.Proof.Source == "-" && x.Quote != "":
		return logtext.Essence(x.Quote)
	}
	return fmt.Sprintf("%s:%d", x.Proof.Source, x.Proof.Line)
}

// formatGroups names the affected groups, if the logs name them.
func (x *Incident) formatGroups() string {
	switch {
	case len(x.Groups) > 1:
		return fmt.Sprintf("%d groups: ", len(x.Groups))
	case len(x.Groups) == 1 && x.Groups[0] != "":
		return x.Groups[0] + ": "
	}
	return ""
}
