package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// The labels of rows that an output may treat in a way of its own.
const (
	LabelGroup    = "group"
	LabelSince    = "since"
	LabelProof    = "proof"
	LabelData     = "data"
	LabelKeep     = "keep"
	LabelMeans    = "means"
	LabelBug      = "known bug"
	LabelNoRule   = "no rule"
	LabelFirst    = "do first"
	LabelThen     = "then"
	LabelRule     = "rule"
	LabelAlso     = "also"
	LabelEarlier  = "earlier"
	LabelRoutine  = "routine"
	LabelHarmless = "harmless"
	LabelUnknown  = "not known"
)

// A Row is one labelled part of an answer, below its headline.
type Row struct {
	Label    string
	Text     string          // whole sentences; empty for a line of proof
	Quote    *raftdiag.Quote // a line of proof
	Run      []string        // commands, which must be shown whole
	Destroys bool
	IsWhole  bool // no part of it may be cut
}

// IsStep reports whether the row is something to do.
func (r Row) IsStep() bool { return r.Label == LabelFirst || r.Label == LabelThen }

// Word is what stands before the headline: UNSAFE, or the state in capitals.
func Word(a *raftdiag.Answer) string {
	if a.Unsafe {
		return "UNSAFE"
	}
	return strings.ToUpper(string(a.State))
}

// Rows lays out the answer of a group. g may be nil.
func (s *Source) Rows(a *raftdiag.Answer, g *raftdiag.Group) []Row {
	var rows []Row
	add := func(label string, texts ...string) {
		for _, text := range texts {
			if text != "" {
				rows = append(rows, Row{Label: label, Text: text})
			}
		}
	}
	add("test", s.describeTest(a, g))
	add(causeLabel(a.Certainty), a.Because)
	add(LabelGroup, s.describeGroup(a, g))
	if when := s.describeTime(a, g); when != "" {
		add(LabelSince, strings.TrimSpace(when+" "+a.Detail))
	} else {
		add("seen", strings.TrimSpace(s.describeExtent(a)+" "+a.Detail))
	}
	isUnexplained := a.State == raftdiag.Open && a.Cause == nil // then the line is the answer
	for i := range a.Proof {
		rows = append(rows, Row{Label: LabelProof, Quote: &a.Proof[i], IsWhole: isUnknownError(a, a.Proof[i]) || i == 0 && isUnexplained})
	}
	add(LabelMeans, a.Means)
	for _, bug := range a.Bugs {
		rows = append(rows, Row{Label: LabelBug, Text: describeBug(bug), IsWhole: true})
	}
	rows = append(append(rows, dataRows(a)...), stepRows(a)...)
	add(LabelRule, a.Rule)
	add(LabelAlso, a.Also...)
	if g != nil {
		add(LabelEarlier, s.describeEarlier(a, g)...)
		add(LabelRoutine, s.describeRoutine(g))
	}
	if a.UnknownError != nil && !slices.ContainsFunc(a.Proof, func(q raftdiag.Quote) bool { return isUnknownError(a, q) }) {
		rows = append(rows, Row{Label: LabelNoRule, Text: s.describeUnknownError(a.UnknownError), IsWhole: true})
	}
	for _, h := range a.Harmless {
		add(LabelHarmless, describeHarmless(h))
	}
	add(LabelUnknown, a.Unknown...)
	return rows
}

func causeLabel(c raftdiag.Certainty) string {
	if c == raftdiag.Proven {
		return "cause"
	}
	if c == raftdiag.Possible {
		return "possible"
	}
	return "likely"
}

// describeTime says when the trouble began, and how long it lasted.
func (s *Source) describeTime(a *raftdiag.Answer, g *raftdiag.Group) string {
	end, logs := s.to, s.logs
	if g != nil && g.TestRun.LastLine != "" { // the other inputs are of other runs
		end, logs = phrase.ParseTime(&g.TestRun.LastLine), 1
	}
	from, to := phrase.ParseTime(a.Since), phrase.ParseTime(a.Until)
	const shortest = 10 * time.Millisecond
	switch {
	case from.IsZero():
		return ""
	case to.Sub(from) >= shortest:
		return fmt.Sprintf("%s, for %s.", s.moment(from), phrase.Duration(to.Sub(from)))
	case !to.IsZero() || end.Sub(from) < shortest:
		return s.moment(from) + "."
	case logs == 1:
		return fmt.Sprintf("%s, %s before the log ends.", s.moment(from), phrase.Duration(end.Sub(from)))
	}
	return fmt.Sprintf("%s, %s before the logs end.", s.moment(from), phrase.Duration(end.Sub(from)))
}

// moment words a time, without its date if that is a guess.
func (s *Source) moment(t time.Time) string {
	if s.isDateGuessed {
		return t.UTC().Format(time.TimeOnly)
	}
	return phrase.Moment(t)
}

// describeExtent says what time an all-clear covers, so that nobody takes a short log for a healthy cluster.
func (s *Source) describeExtent(a *raftdiag.Answer) string {
	if a.State != raftdiag.Fine || s.from.IsZero() || s.to.Sub(s.from) < 10*time.Millisecond {
		return ""
	}
	logs := "The log covers"
	if s.logs > 1 {
		logs = phrase.Count(s.logs) + " logs cover"
	}
	return fmt.Sprintf("%s %s up to %s.", logs, phrase.Duration(s.to.Sub(s.from)), s.moment(s.to))
}

// describeGroup names the group among the report's others.
func (s *Source) describeGroup(a *raftdiag.Answer, g *raftdiag.Group) string {
	if g == nil {
		return ""
	}
	all, troubled := s.groups, s.troubled
	name := cmp.Or(g.Group, "The group without a name")
	switch {
	case all <= 1:
		return ""
	case g.TestRun.Outcome != raftdiag.NoTest && len(s.testRuns()) > 1:
		return s.describeTestRuns(a, g)
	case troubled == 0 || a.State == raftdiag.Fine:
		return fmt.Sprintf("None of %s groups shows a fault.", phrase.Count(all))
	case g.Alike > 1:
		name += fmt.Sprintf(" and %s more like it", phrase.Count(g.Alike-1))
	}
	if all == max(g.Alike, 1) {
		return name + "."
	}
	return name + fillClause(". Of {what} groups, {count} {is|are} not shown to be healthy.", values{count: int64(troubled), what: phrase.Count(all)})
}

func describeHarmless(h raftdiag.Harmless) string {
	text := fillClause(`"{what}" ({count} {time|times}):`, values{what: h.Kind, count: h.Times}) + " " + strings.TrimSuffix(h.Why, ".") + "."
	if h.Unless != "" {
		text += " It counts if " + strings.TrimSuffix(h.Unless, ".") + "."
	}
	return text
}

// stepRows words the steps. A condition is said once for the steps that share it.
func stepRows(a *raftdiag.Answer) []Row {
	var rows []Row
	before := ""
	for i, step := range a.Steps {
		row := Row{Label: LabelThen, Text: step.Says, Run: step.Run, Destroys: step.Destroys}
		if i == 0 {
			row.Label = LabelFirst
		}
		if on := deref(step.On); on != "" && len(step.Run) > 0 && !strings.Contains(step.Says, on) {
			row.Text += " " + say("run-on", values{who: on})
		}
		when := deref(step.When)
		if when != "" && when != before {
			row.Text = "If " + when + ", " + Uncapitalize(row.Text, a.Nodes)
		}
		rows, before = append(rows, row), when
	}
	return rows
}

// Uncapitalize lowers the first letter of a sentence that begins with a plain word.
func Uncapitalize(text string, names []string) string {
	first, _, _ := strings.Cut(text, " ")
	if first == "" || slices.Contains(names, first) || !isPlainWord(strings.TrimRight(first[1:], ",.")) {
		return text
	}
	return strings.ToLower(text[:1]) + text[1:]
}

// FirstCommand returns the first command of an answer that stands under no condition and
// destroys nothing, or the empty string.
func FirstCommand(a *raftdiag.Answer) string {
	for _, step := range a.Steps {
		if step.Destroys || step.When != nil {
			break
		}
		if len(step.Run) == 1 {
			return step.Run[0]
		}
	}
	return ""
}

// Summary is an answer's headline and its cause, in one text.
func Summary(a *raftdiag.Answer) string {
	switch {
	case a.Because == "":
		return a.Headline
	case a.Certainty == raftdiag.Proven:
		return a.Headline + " " + a.Because
	}
	return a.Headline + " It is " + causeLabel(a.Certainty) + " that " + Uncapitalize(a.Because, a.Nodes)
}
