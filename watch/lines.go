package watch

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag/internal/logtext"
	"github.com/raftdiag/raftdiag/report"
)

// String formats the change on one line: the time, the verdict, the type of change, the incident, its evidence and the first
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

	text := fmt.Sprintf("%s  %-9s  %s: %s%s", when, strings.ToUpper(string(c.Verdict)), news, c.formatGroups(), c.What)
	if proof := c.formatEvidence(); proof != "" && (c.News != Ended || c.Proof.Source != "-") {
		text += "  proof: " + proof
	}
	if c.Do != "" && c.News != Ended && c.News != Withdrawn {
		text += "  do: " + c.Do // last, so that no text of a log is copied with it
	}
	return report.Safe(text)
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
