package report

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

const (
	maxKinds    = 12 // kinds of findings that are shown in full
	maxInputs   = 30
	maxEpisodes = 20
	maxQuotes   = 8 // of one cause or violation
	maxNotes    = 20
	historyDays = 6
)

// A medium is what the full report is written on: a terminal page or a Markdown document. It sanitises all text.
type medium interface {
	head(*screen.Screen)
	rule(group string, v model.RunVerdict) // v may be empty
	title(string)
	directory(string) // that the positions leave out; may be empty
	blank()
	paragraph(...span)
	list([][]span)
	notes([]screen.Note)
	table(head []string, rows [][]span)
	quotes([]screen.Evidence)
	procedure(label string, p screen.Procedure)
}

// A fullReport is the layout of the full report. Each quoted line, sentence and procedure appears once.
type fullReport struct {
	medium
	main  head
	group *model.Group // that is being written

	// isBelowFirstPage is set for the fold of a post-mortem, which adds only what its first page has neither said nor drawn.
	isBelowFirstPage bool

	// These record what was written.
	quoted     map[model.Position]bool
	said       map[sentence]bool
	procedures []screen.Procedure
}

// A sentence is a text about one group, with a capital and without its full stop.
type sentence struct {
	group *model.Group
	text  string
}

func newFullReport(m medium, r *model.Report) *fullReport {
	f := &fullReport{medium: m, main: headOf(r), quoted: map[model.Position]bool{}, said: map[sentence]bool{}}
	f.group = f.main.group
	return f
}

// screen returns the layout of the report's answer, for the caller to write. It is nil if nothing was read.
func (f *fullReport) screen(o screen.Options) *screen.Screen {
	if f.main.answer == nil {
		return nil
	}
	return f.screenOf(f.main, o)
}

// screenOf lays out an answer, and records the sentences at its head as written.
func (f *fullReport) screenOf(h head, o screen.Options) *screen.Screen {
	s := screen.Of(h.source, h.report, h.answer, h.group, o)
	f.take(h.answer.Headline)
	if h.statedCause() != "" {
		f.take(h.answer.Because)
	}
	return s
}

func (f *fullReport) sentenceOf(text string) sentence {
	text = text[:min(len(text), maxField)] // the rest is never shown
	return sentence{f.group, answer.Capitalize(answer.WithoutStop(text), nil)}
}

// take reports whether a text is new for the current group, and records it as written.
func (f *fullReport) take(text string) bool {
	key := f.sentenceOf(text)
	isNew := text != "" && !f.said[key]
	f.said[key] = true
	return isNew
}

// takeNotes returns the notes that are new, and records them and their lines as written.
func (f *fullReport) takeNotes(list []screen.Note) []screen.Note {
	fresh := slices.DeleteFunc(slices.Clone(list), func(n screen.Note) bool { return !f.take(n.Text) })
	for _, n := range fresh {
		if n.Line != nil {
			f.quoted[model.Position{Source: n.Line.Source, Line: n.Line.Line}] = true
		}
	}
	return fresh
}

// takeEvidence returns the lines that are new, with their whole paths, and records them as written.
func (f *fullReport) takeEvidence(list []screen.Evidence) (fresh []screen.Evidence) {
	for _, x := range list {
		at := model.Position{Source: x.Source, Line: x.Line}
		if !f.quoted[at] {
			x.File = x.Source
			fresh = append(fresh, x)
		}
		f.quoted[at] = true
	}
	return fresh
}

// takeProcedure records a procedure as written.
func (f *fullReport) takeProcedure(p screen.Procedure) { f.procedures = append(f.procedures, p) }

// writeAnswer writes what follows the head of the report's screen, as far as it is not written yet, with nothing left out.
func (f *fullReport) writeAnswer(s *screen.Screen, evidenceTitle string) {
	f.writeMembers(s.AllMembers)
	if evidence := f.takeEvidence(s.Evidence); len(evidence) > 0 {
		f.title(evidenceTitle)
		f.quotes(evidence)
	}

	verdict := string(*f.main.report.Verdict)
	if worst := answer.GroupOfVerdict(f.main.report); worst != nil && worst.Verdict != model.Healthy {
		verdict += " (" + describeProblem(worst) + ")"
	}

	notes := slices.DeleteFunc(slices.Concat(s.Notes, s.Details), func(n screen.Note) bool { return n.Kind == screen.InputNote })
	f.blank()
	f.notes(append(f.takeNotes(notes), screen.Note{Kind: "Verdict", Text: verdict}))

	f.writeProcedures(s)
	if f.main.group != nil {
		f.otherProcedures(f.main)
	}
}

// writeMembers writes a member table, which may be nil.
func (f *fullReport) writeMembers(t *screen.Table) {
	if t == nil {
		return
	}

	f.title("Members")
	f.table(t.Columns, memberRows(t))
	if t.Folded != "" {
		f.paragraph(styled(faint, t.Folded))
	}
}

// writeProcedures writes the procedures of the report's screen, under the numbers by which its pointers refer to them.
func (f *fullReport) writeProcedures(s *screen.Screen) {
	all, next := slices.Clone(s.Procedures), 0
	switch {
	case s.Next != nil:
		next = 1 + slices.IndexFunc(all, func(p screen.Procedure) bool { return p.Title == s.Next.Title })
		if next == 0 { // a request for logs, which is none of the answer's steps
			all, next = append(all, *s.Next), len(all)+1
		}
	case len(s.Pointers) > 0:
		next = s.Pointers[0].Procedure
	}

	isNextWritten := len(f.procedures) > 0
	f.procedures = all
	for i, p := range all {
		label := fmt.Sprintf("Procedure %d", i+1)
		switch {
		case i+1 != next:
		case isNextWritten:
			continue
		case len(all) == 1 && len(p.Run)+len(p.Steps) == 0 && !p.IsDestructive: // no pointer refers to it
			label, p.Title = "Next step", answer.Uncapitalize(p.Title, nil)
		default:
			label += " (next step)"
		}

		f.blank()
		f.procedure(label, p)
	}
}

// addProcedure writes a further procedure, unless an earlier one gives the same advice.
func (f *fullReport) addProcedure(p screen.Procedure) {
	if slices.ContainsFunc(f.procedures, p.IsLike) {
		return
	}

	f.takeProcedure(p)
	f.blank()
	f.procedure(fmt.Sprintf("Procedure %d", len(f.procedures)), p)
}

// writeDetails writes everything that is not part of the answer.
func (f *fullReport) writeDetails() {
	if f.main.answer != nil {
		if failures := listFailures(f.main.report); len(failures) > 1 { // a single one is in the answer
			f.title("Failed tests")
			for _, text := range failures {
				f.paragraph(styled(normal, text))
			}
		}
		f.writeGroups()
	}

	f.group = f.main.group
	if f.group != nil {
		f.writeHistory(f.group.History)
	}
	f.writeInputs()
}

// AllProcedures returns the procedures of a screen, and then the further ones of the full report, by its numbers. g may be nil.
func AllProcedures(s *screen.Screen, r *model.Report, a *model.Answer, g *model.Group) []screen.Procedure {
	all := slices.Clone(s.Procedures)
	if g == nil {
		return all
	}

	others, _ := listOtherProcedures(head{report: r, answer: a, group: g})
	for _, p := range others {
		if !slices.ContainsFunc(all, p.IsLike) {
			p.Number = len(all) + 1
			all = append(all, p)
		}
	}
	return all
}

// listOtherProcedures returns the remedies of a group's described episode, and the probe of its open question, which may be nil.
func listOtherProcedures(h head) (list []screen.Procedure, question *model.Question) {
	if h.isOfDeviation() {
		return nil, nil
	}

	question = h.group.ToDecide
	if e := describedEpisode(h); e != nil {
		question = cmp.Or(e.ToDecide, question)
		hasProbe := question != nil && question.Run != ""
		for _, m := range e.Remedies {
			if len(m.Steps) > 0 && (m.Cause != "" || !hasProbe) {
				list = append(list, screen.Procedures(answer.RemedySteps(&m))...)
			}
		}
	}

	if question != nil && question.Run != "" {
		probes := screen.Procedures(answer.AskSteps(question))
		list = append(list, slices.DeleteFunc(probes, func(p screen.Procedure) bool { return len(p.Run) == 0 })...)
	}
	return list, question
}

// otherProcedures writes those that no earlier procedure covers.
func (f *fullReport) otherProcedures(h head) {
	list, question := listOtherProcedures(h)
	for _, p := range list {
		f.addProcedure(p)
	}

	isProbe := func(p screen.Procedure) bool { return slices.Contains(p.Run, question.Run) }
	if question != nil && question.Heed != "" && slices.ContainsFunc(f.procedures, isProbe) {
		f.blank()
		f.notes([]screen.Note{{Kind: "About the status command", Text: question.Heed}})
	}
}

// listRisks returns the labelled facts that precede the steps of a procedure.
func listRisks(p screen.Procedure) [][2]string {
	facts := [][2]string{{"Loses:", p.Destroys}, {"Do not use if:", p.NotWhen}, {"Keep:", p.Keep},
		{"Versions:", p.Versions}, {"Status:", p.Origin}}
	return slices.DeleteFunc(facts, func(fact [2]string) bool { return fact[1] == "" })
}

// writeGroups writes one group of each kind of finding.
func (f *fullReport) writeGroups() {
	groups := groupsWorstFirst(f.main.report)
	kinds := classifyGroups(groups)
	if len(groups) > 1 {
		f.writeOverview(kinds, countGroups(groups))
	}

	shown := 0
	for _, k := range kinds {
		if k.verdict == model.Healthy && len(kinds) > 1 {
			continue
		}
		for _, g := range k.groups {
			shown++
			if shown <= maxKinds {
				f.writeGroup(g, k)
			}
			if k.verdict != model.Healthy {
				break
			}
		}
	}

	if shown > maxKinds {
		f.blank()
		f.paragraph(styledf(warn, "%s more are not shown. Select one with --group NAME, or see the JSON report.", phrase.Count(shown-maxKinds)))
	}
}

// writeOverview counts the groups by their finding.
func (f *fullReport) writeOverview(kinds []groupClass, total int) {
	var rows [][]span
	for _, k := range kinds[:min(len(kinds), 2*maxKinds)] {
		var names []string
		for _, g := range k.groups[:min(len(k.groups), 5)] {
			names = append(names, cmp.Or(g.Group, "(no name)"))
		}
		if len(k.groups) > len(names) {
			names = append(names, "...")
		}
		rows = append(rows, []span{styled(verdictTone(k.verdict), string(k.verdict)), styled(normal, phrase.Count(k.size())),
			styled(normal, k.title+": "+strings.Join(names, ", "))})
	}

	f.title(phrase.Count(total) + " groups")
	f.table([]string{"verdict", "groups", "finding"}, rows)
	f.leftOut(len(kinds) - len(rows))
}

func (f *fullReport) leftOut(n int) {
	if n > 0 {
		f.paragraph(styledf(faint, "%s more in the JSON report.", phrase.Count(n)))
	}
}

// writeItems writes a titled list of at most maxNotes items.
func (f *fullReport) writeItems(title string, items [][]span) {
	if len(items) > 0 {
		f.title(title)
		f.list(items[:min(len(items), maxNotes)])
		f.leftOut(len(items) - maxNotes)
	}
}

// writeEvidence writes at most limit lines that were not quoted yet.
func (f *fullReport) writeEvidence(list []model.Quote, limit int) {
	var all []screen.Evidence
	for _, q := range list {
		if !f.quoted[q.Position()] { // shortening a line is costly
			all = append(all, screen.QuoteIn(f.group, q, ""))
		}
	}

	if fresh := f.takeEvidence(all); len(fresh) > 0 {
		f.quotes(fresh[:min(len(fresh), limit)])
		f.leftOut(len(fresh) - limit)
	}
}

// writeHistory writes how often each kind of event happened on the last days on which any did. The logs of one day have no such table.
func (f *fullReport) writeHistory(list []model.HistoryRow) {
	seen := map[string]bool{}
	for _, h := range list {
		for _, d := range h.Days {
			seen[d.Day] = true
		}
	}

	if len(seen) < 2 {
		return
	}

	days := slices.Sorted(maps.Keys(seen))
	days = days[max(len(days)-historyDays, 0):]
	head := []string{"event", "all"}
	for _, day := range days {
		head = append(head, day[max(len(day)-len("01-02"), 0):])
	}

	var rows [][]span
	for _, h := range list {
		row := []span{styled(normal, answer.NameHistoryRow(&h)), styled(normal, phrase.Count(h.Count))}
		row = append(row, slices.Repeat([]span{styled(faint, "-")}, len(days))...)
		for _, d := range h.Days {
			if i := slices.Index(days, d.Day); i >= 0 {
				row[2+i] = styled(normal, phrase.Count(d.Count))
			}
		}
		rows = append(rows, row)
	}

	f.title("History (the last days with events, UTC)")
	f.table(head, rows)
}

// listLogs returns the inputs without the files of other programs, which a note counts.
func listLogs(r *model.Report) []model.Input {
	return slices.DeleteFunc(slices.Clone(r.Inputs), func(in model.Input) bool { return in.IsPassedOver })
}

// writeInputs lists the inputs. If there are very many, those with errors come first.
func (f *fullReport) writeInputs() {
	list := listLogs(f.main.report)
	if len(list) > maxInputs {
		slices.SortStableFunc(list, func(a, b model.Input) int { return cmp.Compare(inputSeverity(b), inputSeverity(a)) })
	}

	var items, notes [][]span
	for _, in := range list[:min(len(list), maxInputs)] {
		items = append(items, describeInput(in))
	}

	if len(items) > 0 {
		f.title(countOf(len(list), "input"))
		f.directory(commonDir(list))
		f.list(items)
		f.leftOut(len(list) - len(items))
	}

	for _, n := range f.main.report.Notes {
		if f.take(n) {
			notes = append(notes, []span{styled(normal, n)})
		}
	}
	f.writeItems("Notes on the inputs", notes)
}

func inputSeverity(in model.Input) int {
	switch {
	case in.Error != nil:
		return 2
	case in.Garbled > 0 || in.Unknown > 0:
		return 1
	}
	return 0
}

func describeInput(in model.Input) []span {
	var facts []string
	add := func(is bool, text string) {
		if is {
			facts = append(facts, text)
		}
	}

	add(in.Node != nil, phrase.Node(deref(in.Node)))
	add(true, cmp.Or(in.Format, "format not recognised"))
	add(true, countOf(in.Lines, "line")+", "+countOf(in.Events, "event"))
	add(in.Incarnation > 1, countOf(in.Incarnation, "run"))
	add(in.First != nil && in.Last != nil, formatTime(deref(in.First))+" to "+formatEndTime(deref(in.First), deref(in.Last)))
	add((in.First == nil || in.Last == nil) && in.Events > 0, "no timestamps")
	add(in.Garbled > 0, phrase.Count(in.Garbled)+" garbled")
	add(in.Unknown > 0, phrase.Count(in.Unknown)+" not attributed to a node")
	item := []span{positionSpan(in.Source, 0), withLeadingSpaces(2, styled(normal, strings.Join(facts, ", ")))}
	if in.Error != nil {
		item = append(item, withLeadingSpaces(2, styled(bad, "error: "+*in.Error)))
	}
	return item
}
