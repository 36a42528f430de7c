package screen

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A Note is a labelled remark.
type Note struct {
	Kind NoteKind `json:"kind"`
	Text string   `json:"text"`

	// IsOfIncidents marks the count of the other incidents. Without it, the screen would seem to describe the only one.
	IsOfIncidents bool `json:"-"`

	// IsOfStress marks what the journal of raftdiag stress adds to the answer.
	IsOfStress bool `json:"-"`
}

// A NoteKind is the label of a note.
type NoteKind string

// The kinds of notes.
const (
	DataNote     NoteKind = "Data"
	FiguresNote  NoteKind = "Stored"
	BugNote      NoteKind = "Known bug"
	AlsoNote     NoteKind = "Also"
	AllowedNote  NoteKind = "Allowed"
	OutputNote   NoteKind = "Program output"
	PendingNote  NoteKind = "Pending"
	HintNote     NoteKind = "Hint"
	MeaningNote  NoteKind = "Meaning"
	RuleNote     NoteKind = "Raft rule"
	ErrorNote    NoteKind = "Unrecognised error"
	EarlierNote  NoteKind = "Earlier"
	RoutineNote  NoteKind = "Routine"
	HarmlessNote NoteKind = "Harmless"
	CaveatNote   NoteKind = "Caveat"
	GuessedNote  NoteKind = "Guessed"
	UntestedNote NoteKind = "Untested"
	VersionsNote NoteKind = "Versions"
	InputNote    NoteKind = "Note"
)

// IsWarning reports whether acting without the note could lose data.
func (n Note) IsWarning() bool { return n.Kind == DataNote || n.Kind == BugNote }

// LimitsAnswer reports whether the answer would seem more certain or more complete than it is without the note.
func (n Note) LimitsAnswer() bool {
	return n.IsOfIncidents || slices.Contains([]NoteKind{AllowedNote, GuessedNote, UntestedNote, VersionsNote}, n.Kind)
}

// notes returns the remarks of the first screen, and those of the full report only.
func (b *builder) notes(s *Screen) (notes, details []Note) {
	a, incidents := b.answer, b.describeOtherIncidents()
	notes, details = append([]Note{}, b.stressNotes()...), []Note{}
	add := func(isOnScreen bool, kind NoteKind, texts ...string) {
		for _, text := range texts {
			if text != "" && isOnScreen {
				notes = append(notes, Note{Kind: kind, Text: text, IsOfIncidents: text == incidents})
			} else if text != "" {
				details = append(details, Note{Kind: kind, Text: text})
			}
		}
	}

	if a.Because != "" && s.Label == Unknown && b.describeCause(s) == "" {
		add(false, CaveatNote, causeLine(a))
	}

	if d := a.Data; d != nil {
		isStored := slices.ContainsFunc(d.Nodes, func(n model.NodeData) bool { return n.IsStored })
		figures := describeData(d)
		isProminent := d.Risk != model.NoRisk || isStored
		informsRepair := len(figures) > 0 && answer.DestroysData(a)
		picksCopy := len(figures) > 1 && len(d.Keep) > 0
		if isProminent || informsRepair || picksCopy {
			add(isProminent, DataNote, d.Says)
			add(isStored && s.Members == nil, FiguresNote, strings.Join(figures, "; "))
		}
	}

	for _, bug := range a.Bugs {
		add(true, BugNote, describeBug(bug))
	}

	add(true, AllowedNote, b.describeAllowed())
	add(true, GuessedNote, describeGuess(a.Guess))
	add(true, UntestedNote, cmp.Or(a.Untested, answer.SayUntested(b.report, a, b.group, model.System.Info)))

	versions, differ := describeVersions(b.group.Members)
	add(differ, VersionsNote, versions)

	for _, o := range a.Pending {
		add(true, PendingNote, o.Summary)
	}

	add(true, OutputNote, b.ownErrors()...)
	others, otherKind := b.otherDeviations()
	add(true, AlsoNote, slices.DeleteFunc(slices.Clone(a.Also), func(text string) bool { return slices.Contains(others, text) })...)
	for _, text := range others {
		add(slices.Contains(a.Also, text), otherKind, text)
	}

	for _, text := range a.Unknown {
		add(text != answer.CommitsUnknown && (!s.IsOfRows || text != answer.SaySuspects(b.episode)), CaveatNote, text)
	}

	if e := a.UnknownError; e != nil {
		_, reason, _ := strings.Cut(shownMessage(e.Last, e.Message), ": ") // each layer logs an error again, behind a prefix of its own
		isQuoted := slices.ContainsFunc(s.Evidence, func(x Evidence) bool {
			hasSameReason := reason != "" && strings.HasSuffix(x.Text, ": "+reason)
			return x.Source == e.Last.Source && (x.Line == e.Last.Line || hasSameReason)
		})
		if !isQuoted {
			add(a.Until == nil || phrase.ParseTime(&e.Last.Time).After(phrase.ParseTime(a.Until)), ErrorNote, b.describeUnknownError(e))
		}
	}

	add(s.Members == nil && !s.IsOfRows || s.Label == Unknown, MeaningNote, a.Means)
	add(a.Unsafe, RuleNote, a.Rule)
	isLong := b.To.Sub(b.From) > time.Hour
	add(answer.IsAllClear(a) || isLong, EarlierNote, b.describeEarlier()...)
	add(a.State == model.Fine && isLong, RoutineNote, b.describeRoutine())

	for _, h := range a.Harmless {
		add(b.isAskedAbout(h), HarmlessNote, describeHarmless(h))
	}

	shown := slices.IndexFunc(b.report.Notes, func(text string) bool {
		isOfShortRun := b.group.IsOfTest() && isAboutYear(text) // no figure of a test depends on the year
		return !isOfShortRun && (!s.Label.isFault() || !isRoutineReading(text))
	})
	for i, text := range b.report.Notes {
		add(i == shown, InputNote, text)
	}
	return notes, details
}

// describeAllowed names the accepted findings of all groups that the screen stands for, or returns "".
func (b *builder) describeAllowed() string {
	found := b.group.Allowed
	if b.Groups > 1 {
		found = nil
		for i := range b.report.Groups {
			found = append(found, b.report.Groups[i].Allowed...)
		}
	}

	var rules, texts []string
	for _, f := range found {
		if slices.Contains(rules, f.Rule) {
			continue
		}

		text := f.Rule
		if len(f.Evidence) > 0 {
			decisive := max(0, slices.IndexFunc(f.Evidence, func(q model.Quote) bool { return q.IsDecisive }))
			text += " (" + position(f.Evidence[decisive]) + ")"
		}
		rules, texts = append(rules, f.Rule), append(texts, text)
	}

	if len(texts) == 0 {
		return ""
	}
	return phrase.List(texts) + "."
}

// isAskedAbout reports whether harmless lines are probably why the user brought healthy logs: they are errors, or much of the input.
func (b *builder) isAskedAbout(h model.Harmless) bool {
	const excerpt = 30 // lines
	level, _ := model.LevelByName(h.Level)
	dominatesInput := b.Lines <= excerpt || 10*h.Times >= b.Lines
	return b.answer.State == model.Fine && (level >= model.Error || dominatesInput)
}

// describeHarmless explains why a kind of line is harmless, and when it is not.
func describeHarmless(h model.Harmless) string {
	why := answer.Uncapitalize(strings.TrimSuffix(h.Why, "."), nil)
	text := fmt.Sprintf(`"%s" (%s %s): %s.`, h.Kind, phrase.Count(h.Times), phrase.Plural(int(h.Times), "time", "times"), why)
	if h.Unless != "" {
		text += " Investigate if " + strings.TrimSuffix(h.Unless, ".") + "."
	}
	return text
}

// describeUnknownError quotes the error with its age, since a long log may have one from days ago.
func (b *builder) describeUnknownError(e *model.ErrorLine) string {
	text := position(e.Last)
	if e.Lines > 1 {
		text += ", the last of " + phrase.Count(e.Lines)
	}
	if at := phrase.ParseTime(&e.Last.Time); !at.IsZero() && b.To.Sub(at).Minutes() >= 1 && !b.MayEndOnOtherClock(at) {
		text += ", " + phrase.Duration(b.To.Sub(at)) + " before the end"
	}
	return strings.TrimSpace(text + `: "` + shownMessage(e.Last, e.Message) + `". ` + e.Reason)
}

func describeBug(b model.KnownBug) string {
	return fmt.Sprintf("%s %s, shown by %s. %s Fixed in %s: %s", b.Product, b.Version, position(b.Shown), b.Says, b.Fixed, b.Source)
}

func position(q model.Quote) string { return fmt.Sprintf("%s:%d", path.Base(q.Source), q.Line) }

// describeData lists the figures of each node that has any.
func describeData(d *model.Data) (texts []string) {
	ids := map[string]bool{"": true}
	for _, n := range d.Nodes {
		ids[n.ClusterID] = true
	}

	for _, n := range d.Nodes {
		var parts []string
		add := func(is bool, format string, args ...any) {
			if is {
				parts = append(parts, fmt.Sprintf(format, args...))
			}
		}

		last, term := deref(n.LastIndex), ""
		if n.LastTerm != nil {
			term = fmt.Sprintf(" (term %d)", *n.LastTerm)
		}

		add(n.LastIndex != nil && n.IsCurrent && last == 0, "no entries")
		add(n.IsCurrent && last > 0, "last index %d%s", last, term)
		isLowerBound := !n.IsCurrent && last > 0
		add(isLowerBound && (deref(n.Commit) > 0 || n.IsStored), "last index %d%s or later", last, term)
		add(deref(n.Commit) > 0, "commit %d", deref(n.Commit))
		add(deref(n.Applied) > max(last, deref(n.Commit)), "applied %d", deref(n.Applied))
		add(len(ids) > 2 && n.ClusterID != "", "cluster %s", n.ClusterID)
		add(n.StartedEmpty, "started empty")
		add(n.Forced, "forced")
		add(n.Damage != "", "damaged")
		if len(parts) > 0 {
			texts = append(texts, n.Node+": "+strings.Join(parts, ", "))
		}
	}
	return texts
}
