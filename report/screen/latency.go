package screen

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// The kinds of notes on latency.
const (
	SlowdownNote NoteKind = "Slowdown"
	LatencyNote  NoteKind = "Commit latency"
)

// A LatencyTable lists the time of a group's writes by step and node.
type LatencyTable struct {
	Title   string     `json:"title"`
	Columns []string   `json:"columns"`
	Rows    [][]string `json:"rows"`
	Note    string     `json:"note"` // explains the steps
}

// maxLatencyRows is how many rows the table has: all those of nine nodes under one leader.
const maxLatencyRows = 30

// addLatency adds what the group's writes take. Beside a fault, the latency of the earlier writes would read as a sign of health, so it
// is left to the full report.
func (b *builder) addLatency(s *Screen) {
	l := b.group.Latency
	if l == nil {
		return
	}
	s.Latency = ListLatencies(b.group)

	s.addNote(s.Label == OK, LatencyNote, describeLatency(l))
	if l.Slowdown == nil {
		return
	}

	// While writes succeed, a slowdown is an ongoing incident.
	note := Note{Kind: SlowdownNote, Text: b.describeSlowdown(l)}
	if s.Label == Down || s.Label == Unsafe {
		s.Details = slices.Insert(s.Details, 0, note)
	} else {
		s.Notes = slices.Insert(s.Notes, 0, note)
	}
}

func describeLatency(l *model.Latency) string {
	span := func(d time.Duration) string { return phrase.Span(d, l.Resolution) }
	text := fmt.Sprintf("median %s, p99 %s over %s writes", span(l.Median), span(l.P99), phrase.Count(l.Writes))
	if l.Since+l.Until != "" {
		text += " in the time range"
	}
	if l.EndsAtQuorum {
		text += ", up to the quorum (no line was read as the leader's commit)"
	}

	if l.Slow != nil {
		text += ". " + describeSlowWrites(l)
	} else if s := findLargestStep(l); s != nil {
		text += fmt.Sprintf(". Largest step: %s, %s", phrase.Step(s.Step), span(s.Median))
	}

	for _, s := range l.SlowFollowers {
		text += fmt.Sprintf(". Follower %s took a median of %s for %s that no commit waited for",
			s.Node, span(s.Median), phrase.CountOf(s.Count, "response"))
	}
	return text + "."
}

// describeSlowWrites says how many writes are slow, and where their time goes.
func describeSlowWrites(l *model.Latency) string {
	x := l.Slow
	text := phrase.CountOf(x.Count, "slow write")
	if int64(l.Measured) < l.Writes {
		text += " of " + phrase.Count(l.Measured) + " measured"
	}
	text += phrase.Plural(x.Count, " took ", " took a median of ") + phrase.Span(x.Median, l.Resolution)

	if x.Step == "" {
		return text + "; the logs show no single step as the reason"
	}
	return fmt.Sprintf("%s: %d%% is %s", text, x.Percent, locateStep(x.Step, x.Nodes))
}

// locateStep says where a step takes its time, or returns "".
func locateStep(step model.LatencyStep, nodes []string) string {
	return strings.ReplaceAll(slowSteps[step], "{nodes}", phrase.SomeNodes(nodes, "varying nodes"))
}

// findLargestStep returns the step of the commit latency with the highest median, among those that most writes have. It returns nil if
// the logs separate none, or cannot time any.
func findLargestStep(l *model.Latency) (largest *model.StepLatency) {
	for i := range l.Steps {
		s := &l.Steps[i]
		isPart := s.Step != model.UnsplitStep && !s.Step.Includes(model.ApplyStep)
		if isPart && 2*s.Count > l.Measured && (largest == nil || s.Median > largest.Median) {
			largest = s
		}
	}

	if largest == nil || largest.Median == 0 {
		return nil
	}
	return largest
}

// slowSteps say where a step takes its time.
var slowSteps = map[model.LatencyStep]string{
	model.LeaderStep:      "the wait on the leader ({nodes}) before it sends",
	model.NetworkStep:     "the network round trip to {nodes}",
	model.FollowerStep:    "the follower's time to respond on {nodes}",
	model.RoundTripStep:   "the round trip to {nodes} (network or follower)",
	model.ReplicationStep: "replication (leader, network or follower)",
	model.CommitStep:      "the commit on the leader ({nodes}) after the quorum",
	model.ApplyStep:       "applying on the leader ({nodes})",
	model.CommitApplyStep: "committing or applying on the leader ({nodes})",
}

func (b *builder) describeSlowdown(l *model.Latency) string {
	x := l.Slowdown
	rise := func(before, after time.Duration) string {
		return "from " + phrase.Span(before, l.Resolution) + " to " + phrase.Span(after, l.Resolution)
	}

	subject := "Commit latency"
	if x.IncludesApply {
		subject = "The time until a write is applied"
	}
	text := fmt.Sprintf("%s rose %s at %s, and stayed high.", subject, rise(x.Before, x.After), b.Clock(phrase.ParseTime(&x.Since)))

	var steps []string
	for _, s := range x.Steps {
		if where := locateStep(s.Step, s.Nodes); where != "" {
			steps = append(steps, where+", "+rise(s.Before, s.After))
		}
	}

	if len(steps) == 0 {
		return text + " The logs do not show at which step."
	}
	return text + phrase.Plural(len(steps), " Slow step: ", " Slow steps: ") + strings.Join(steps, "; ") + "."
}

// ListLatencies returns the table of a group's latency, or nil if it has none.
func ListLatencies(g *model.Group) *LatencyTable {
	l := g.Latency
	if l == nil {
		return nil
	}

	t := &LatencyTable{Title: "Write latency by step and node", Note: explainSteps(l),
		Columns: []string{"STEP", "NODE", "WRITES", "MEDIAN", "P99", "ON THE QUORUM'S PATH"}}
	names := HexIDs(g)
	for _, s := range l.Nodes[:min(len(l.Nodes), maxLatencyRows)] {
		t.Rows = append(t.Rows, []string{phrase.Step(s.Step), names.Replace(s.Node), phrase.Count(s.Count),
			phrase.Span(s.Median, l.Resolution), phrase.Span(s.P99, l.Resolution), phrase.Count(s.OnPath)})
	}
	if left := len(l.Nodes) - len(t.Rows); left > 0 {
		t.Note += " The JSON report has " + phrase.CountOf(left, "more row") + "."
	}
	return t
}

// explainSteps says what the figures of the table cover, where the names of its steps do not.
func explainSteps(l *model.Latency) string {
	var notes []string
	add := func(applies bool, text string) {
		if applies {
			notes = append(notes, text)
		}
	}
	has := func(is func(model.LatencyStep) bool) bool {
		return slices.ContainsFunc(l.Nodes, func(s model.StepLatency) bool { return is(s.Step) })
	}

	add(has(model.NetworkStep.Includes),
		"Network is the round trip minus the follower's time, and includes any queue before a logged receipt.")
	add(has(func(s model.LatencyStep) bool { return strings.Contains(string(s), "+") }), "The logs do not separate steps joined by +.")
	add(l.StartsAtSend, "The leader logs no proposal for most writes, so their times begin with the first append.")
	add(int64(l.Measured) < l.Writes, fmt.Sprintf("Measured on %s of %s writes.", phrase.Count(l.Measured), phrase.Count(l.Writes)))
	return strings.Join(notes, " ")
}
