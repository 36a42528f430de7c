package report

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/screen"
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
	nothingRead(*raftdiag.Report)
	rule(group string, v raftdiag.RunVerdict)
	title(string)
	blank()
	paragraph(...span)
	list([][]span)
	notes([]screen.Note)
	table(head []string, rows [][]span)
	quotes([]screen.Evidence)
	procedure(screen.Procedure)
	gates(picture)
}

// A fullReport is the layout of the full report. Each quoted line and each procedure appears once.
type fullReport struct {
	medium
	report     *raftdiag.Report
	answers    hypotheses.Answers
	source     *answer.Source
	group      *raftdiag.Group // that is being written
	quoted     map[raftdiag.Position]bool
	procedures []screen.Procedure // that were written
}

func writeFull(m medium, r *raftdiag.Report) {
	f := &fullReport{medium: m, report: r, answers: hypotheses.AnswersOf(r), source: answer.NewSource(r),
		quoted: map[raftdiag.Position]bool{}}
	if a, g := f.answers.OfReport(); a == nil {
		m.nothingRead(r)
	} else {
		f.writeAnswer(a, g)
		if failures := listFailures(r); len(failures) > 1 { // a single one is in the answer
			f.title("Failed tests")
			for _, text := range failures {
				f.paragraph(styled(normal, text))
			}
		}
		f.writeGroups(g)
		if g != nil {
			f.writeHistory(g.History)
		}
	}
	f.writeInputs()
}

// writeAnswer writes the first screen with nothing left out.
func (f *fullReport) writeAnswer(a *raftdiag.Answer, g *raftdiag.Group) {
	s := screen.Of(f.source, f.report, a, g, screen.Options{})
	f.head(s)
	if len(s.Evidence) > 0 {
		f.title(s.EvidenceTitle)
		for i, x := range s.Evidence {
			s.Evidence[i].File, f.quoted[raftdiag.Position{Source: x.Source, Line: x.Line}] = x.Source, true
		}
		f.quotes(s.Evidence)
	}

	verdict := string(*f.report.Verdict)
	if worst, _ := Worst(f.report); worst != nil && worst.Verdict != raftdiag.Healthy {
		verdict += " (" + describeProblem(worst) + ")"
	}

	notes := slices.DeleteFunc(slices.Concat(s.Notes, s.Details), func(n screen.Note) bool { return n.Kind == screen.InputNote })
	f.blank()
	f.notes(append(notes, screen.Note{Kind: "Verdict", Text: verdict}))
	for _, p := range s.Procedures {
		f.writeProcedure(p)
	}

	if g != nil {
		f.otherProcedures(g)
	}
}

func (f *fullReport) writeProcedure(p screen.Procedure) {
	f.procedures = append(f.procedures, p)
	p.Number = len(f.procedures)
	f.blank()
	f.procedure(p)
}

// otherProcedures writes the remedies of a group's worst episode that no earlier procedure covers, and its probe.
func (f *fullReport) otherProcedures(g *raftdiag.Group) {
	var list []screen.Procedure
	question := g.ToDecide
	if e := g.WorstEpisode(); e != nil {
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

	for _, p := range list {
		if !slices.ContainsFunc(f.procedures, p.IsLike) {
			f.writeProcedure(p)
		}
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

// writeGroups writes one group of each kind of finding. main is that of the answer.
func (f *fullReport) writeGroups(main *raftdiag.Group) {
	groups := groupsWorstFirst(f.report)
	kinds := classifyGroups(groups)
	if len(groups) > 1 {
		f.writeOverview(kinds, countGroups(groups))
	}

	shown := 0
	for _, k := range kinds {
		if k.verdict == raftdiag.Healthy && len(kinds) > 1 {
			continue
		}
		for _, g := range k.groups {
			shown++
			if shown <= maxKinds {
				f.writeGroup(g, k, g == main)
			}
			if k.verdict != raftdiag.Healthy {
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
func (f *fullReport) writeEvidence(list []raftdiag.Quote, limit int) {
	var fresh []screen.Evidence
	for _, q := range list {
		if !f.quoted[q.Position()] {
			fresh, f.quoted[q.Position()] = append(fresh, screen.QuoteIn(f.group, q, "")), true
		}
	}
	if len(fresh) > 0 {
		f.quotes(fresh[:min(len(fresh), limit)])
		f.leftOut(len(fresh) - limit)
	}
}

// writeHistory writes how often each kind of event happened on the last days on which any did. The logs of one day have no such table.
func (f *fullReport) writeHistory(list []raftdiag.HistoryRow) {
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
func listLogs(r *raftdiag.Report) []raftdiag.Input {
	return slices.DeleteFunc(slices.Clone(r.Inputs), func(in raftdiag.Input) bool { return in.IsPassedOver })
}

// writeInputs lists the inputs. If there are very many, those with errors come first.
func (f *fullReport) writeInputs() {
	list := listLogs(f.report)
	if len(list) > maxInputs {
		slices.SortStableFunc(list, func(a, b raftdiag.Input) int { return cmp.Compare(inputSeverity(b), inputSeverity(a)) })
	}

	var items, notes [][]span
	for _, in := range list[:min(len(list), maxInputs)] {
		items = append(items, describeInput(in))
	}

	if len(items) > 0 {
		f.title(countOf(len(list), "input"))
		if dir := commonDir(list); dir != "" {
			f.paragraph(styled(normal, "in"), span{text: dir, tone: place, literal: true, whole: true})
		}
		f.list(items)
		f.leftOut(len(list) - len(items))
	}

	for _, n := range f.report.Notes {
		notes = append(notes, []span{styled(normal, n)})
	}
	f.writeItems("Notes on the inputs", notes)
}

func inputSeverity(in raftdiag.Input) int {
	switch {
	case in.Error != nil:
		return 2
	case in.Garbled > 0 || in.Unknown > 0:
		return 1
	}
	return 0
}

func describeInput(in raftdiag.Input) []span {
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
