package screen

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// A Note is a labelled remark.
type Note struct {
	Kind NoteKind `json:"kind"`
	Text string   `json:"text"`

	Line *Evidence `json:"line,omitempty"` // that shows a further finding, unless the evidence has it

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
	GroupsNote   NoteKind = "Groups"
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
	return slices.Contains([]NoteKind{AllowedNote, GuessedNote, UntestedNote, VersionsNote}, n.Kind)
}

// addNote adds notes to the first screen, or else to the full report. It skips a text that is empty or that the screen has.
func (s *Screen) addNote(isOnScreen bool, kind NoteKind, texts ...string) {
	for _, text := range texts {
		isSame := func(n Note) bool { return n.Text == text }
		switch {
		case text == "", slices.ContainsFunc(s.Notes, isSame), slices.ContainsFunc(s.Details, isSame):
		case isOnScreen:
			s.Notes = append(s.Notes, Note{Kind: kind, Text: text})
		default:
			s.Details = append(s.Details, Note{Kind: kind, Text: text})
		}
	}
}

// addNotes adds the remarks. The first screen gets those that are findings, limit the answer, or are all that is known.
func (b *builder) addNotes(s *Screen) {
	a := b.answer
	s.Notes, s.Details = []Note{}, []Note{}
	b.addStressNotes(s)

	if hasOwnCause(a) && isCauseWithheld(a) {
		s.addNote(false, CaveatNote, labelCause(a))
	}
	b.addData(s)
	for _, bug := range a.Bugs {
		s.addNote(true, BugNote, describeBug(bug))
	}

	s.addNote(true, AllowedNote, b.describeAllowed())
	s.addNote(true, GuessedNote, describeGuess(a.Guess))
	s.addNote(true, UntestedNote, cmp.Or(a.Untested, answer.SayUntested(b.report, a, b.group, model.System.Info)))

	versions, differ := describeVersions(b.group.Members)
	s.addNote(differ, VersionsNote, versions)

	for _, o := range a.Pending {
		s.addNote(true, PendingNote, o.Summary)
	}
	s.addNote(true, OutputNote, b.ownErrors()...)
	b.addOtherFindings(s)
	s.addNote(false, GroupsNote, b.countGroups())

	for i, text := range a.Unknown {
		s.addNote(text != answer.CommitsUnknown && b.limitsAnswer(s, i), CaveatNote, text)
	}
	b.addUnknownError(s)

	isOnlyExplanation := !b.isExplained() && !s.IsOfRows && s.Members == nil
	s.addNote(isOnlyExplanation || s.Label == Unknown, MeaningNote, a.Means)
	s.addNote(false, RuleNote, a.Rule)

	// An all-clear would seem to cover the incidents before it.
	s.addNote(a.State == model.Fine, EarlierNote, b.describeEarlier()...)
	s.addNote(false, RoutineNote, b.describeRoutine())
	for _, h := range a.Harmless {
		s.addNote(b.isAskedAbout(h), HarmlessNote, describeHarmless(h))
	}

	shown := slices.IndexFunc(b.report.Notes, func(text string) bool { return b.isLimitedBy(s, text) })
	for i, text := range b.report.Notes {
		s.addNote(i == shown, InputNote, text)
	}
}

// isLimitedBy reports whether a note on the inputs may change what the screen says.
func (b *builder) isLimitedBy(s *Screen, note string) bool {
	if !slices.Contains(b.report.UnreadNotes, note) {
		return !slices.Contains(b.report.RoutineNotes, note)
	}

	// No further line undoes a fault that is a fact. The proof of an absence has allowed for unread lines.
	findings := b.answer.Findings
	isFact := len(findings) > 0 && findings[0].Basis != model.InferredBasis
	return !s.Label.isFault() || !isFact
}

// addData says whose data to keep, if that is at risk or a repair depends on it.
func (b *builder) addData(s *Screen) {
	d := b.answer.Data
	if d == nil {
		return
	}

	isStored := slices.ContainsFunc(d.Nodes, func(n model.NodeData) bool { return n.IsStored })
	figures := describeData(d)
	isProminent := d.Risk != model.NoRisk || isStored
	informsRepair := len(figures) > 0 && answer.DestroysData(b.answer)
	picksCopy := len(figures) > 1 && len(d.Keep) > 0
	if isProminent || informsRepair || picksCopy {
		s.addNote(isProminent, DataNote, d.Says)
		s.addNote(isStored && s.Members == nil, FiguresNote, strings.Join(figures, "; "))
	}
}

// limitsAnswer reports whether the thing at index i of those that the logs do not show could change what the screen says.
func (b *builder) limitsAnswer(s *Screen, i int) bool {
	if i >= len(b.answer.UnknownKinds) {
		return true
	}

	switch b.answer.UnknownKinds[i] {
	case model.UnknownPoint: // the rows mark them
		return !s.IsOfRows
	case model.UnknownLogs: // a breach or a crash rests on present lines
		return !s.Label.isFault() || !b.answer.IsNoStall() && !b.isOfBreach()
	case model.UnknownRuns:
		return !s.Label.isFault()
	}
	return true
}

// addUnknownError adds the last unrecognised error, unless the evidence has it.
func (b *builder) addUnknownError(s *Screen) {
	a, e := b.answer, b.answer.UnknownError
	if e == nil {
		return
	}

	_, reason, _ := strings.Cut(shownMessage(e.Last, e.Message), ": ") // each layer logs an error again, behind a prefix of its own
	isQuoted := slices.ContainsFunc(s.Evidence, func(x Evidence) bool {
		hasSameReason := reason != "" && strings.HasSuffix(x.Text, ": "+reason)
		return x.Source == e.Last.Source && (x.Line == e.Last.Line || hasSameReason)
	})
	if isQuoted {
		return
	}

	isOnScreen := !b.isExplained()
	switch {
	case deref(b.group.Stress).Outcome == model.StressPassed: // the faults were staged, and the clients have seen the recovery
		isOnScreen = false
	case a.Until != nil: // a later error casts doubt on the recovery
		isOnScreen = phrase.ParseTime(&e.Last.Time).After(phrase.ParseTime(a.Until))
	}
	s.addNote(isOnScreen, ErrorNote, b.describeUnknownError(e))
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
	return b.answer.State == model.Fine && b.group.Stress == nil && (level >= model.Error || dominatesInput)
}

// describeHarmless explains why a kind of line is harmless, and when it is not.
func describeHarmless(h model.Harmless) string {
	why := answer.Uncapitalize(answer.WithoutStop(h.Why), nil)
	text := fmt.Sprintf(`"%s" (%s %s): %s.`, h.Kind, phrase.Count(h.Times), phrase.Plural(int(h.Times), "time", "times"), why)
	if h.Unless != "" {
		text += " Investigate if " + answer.WithoutStop(h.Unless) + "."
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
