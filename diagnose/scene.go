package diagnose

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/chart"
	"github.com/raftdiag/raftdiag/report/screen"
	"github.com/raftdiag/raftdiag/timeline"
)

// mostScenes is how many findings of one answer are drawn.
const mostScenes = 5

// Scenes draws the findings of the answer of r from their evidence, the main one first. It returns nil for logs without messages and for
// traces. o are the options of the report.
func (l *Logs) Scenes(r *model.Report, o Options) []model.Scene {
	g := answer.MainGroup(r)
	if g == nil || l.Timelines.CountNodes(g.Group) > hypotheses.MostNodes {
		return nil
	}

	lives := l.Timelines.Build(g.Group)
	if len(lives) == 0 {
		return nil
	}
	return l.drawFindings(answerOn(r, g), g, lives, l.findSubject(r, g, lives, o).hasDiagram())
}

// hasDiagram reports whether the subject is a write that is drawn.
func (s *subject) hasDiagram() bool { return s.stall != nil && s.drawStall() != nil }

func (l *Logs) sceneInput(g *model.Group, lives []*timeline.Timeline) chart.Input {
	in := chart.Input{Group: cmp.Or(g, &model.Group{}), Lives: lives}
	in.Faults, _ = l.StagedFaults()
	in.Operations = journal.ListMarked(l.Operations())
	return in
}

// drawFindings draws an answer on g. Both may be nil. hasWrite says that its stuck write is drawn, which shows the same messages. Its
// scene is then left out unless it adds a broken rule, the nodes' logs, or a start or an exit.
func (l *Logs) drawFindings(a *model.Answer, g *model.Group, lives []*timeline.Timeline, hasWrite bool) (list []model.Scene) {
	if a == nil {
		return nil
	}

	in := l.sceneInput(g, lives)
	marked := in.Operations
	for i, f := range listFindings(a, g) {
		var s *model.Scene
		if g.Replay == nil && chart.HasStatements(g) {
			s = chart.OfFinding(in, f)
		}

		// The clients' operations belong to the headline's finding. If no line shows that, they are all there is.
		if s == nil && i == 0 && len(marked) > 0 && g.Stress != nil && g.Stress.Witness == nil {
			s = l.drawKey(g, lives, marked[0].Key, timeline.Filter{})
		}
		in.Operations = nil
		if s == nil {
			continue
		}

		s.IsSecondary = i > 0

		hasProcess := slices.ContainsFunc(s.Steps, func(s model.SceneStep) bool { return s.IsOfProcess || s.IsOfClient })
		addsToWrite := f.Rule != "" || s.Moment != "" || hasProcess
		if !hasWrite || addsToWrite {
			list = append(list, *s)
		}
	}
	return list
}

// causesOfEntries are about lost or conflicting entries, also where they are not proven to be unsafe.
var causesOfEntries = []string{causes.LogLost, causes.LogMismatch, causes.CommittedConflict, causes.CommittedTruncated}

// listFindings returns what an answer states, and then its other deviations. a may be nil.
func listFindings(a *model.Answer, g *model.Group) (list []chart.Finding) {
	if a == nil {
		return nil
	}

	e := answer.FindIncident(a, g)
	isLost := e != nil && e.Impact == model.Lost || a.Cause != nil && slices.Contains(causesOfEntries, *a.Cause)
	main := chart.Finding{Title: a.Headline, Proof: a.Proof, IsOfEntries: a.Unsafe || isLost}
	others := a.Deviations
	if len(others) > 0 && others[0].Explains {
		d := &others[0]
		main.Title, main.Rule, main.Proof = d.Summary, d.Rule, slices.Concat(d.Proof, a.Proof)
		main.IsOfEntries = main.IsOfEntries || d.IsInvariant
		others = others[1:]
	}

	// No message between the nodes shows a wrong read.
	isOfWitness := g.Stress != nil && g.Stress.Witness != nil && len(main.Proof) == 0
	if (a.State != model.Fine || a.Unsafe) && !isOfWitness {
		list = append(list, main)
	}

	for _, d := range others {
		list = append(list, chart.Finding{Title: d.Summary, Rule: d.Rule, Proof: d.Proof, IsOfEntries: d.IsInvariant})
	}
	return list[:min(len(list), mostScenes)]
}

// DescribeTerm returns the election of a term in the lives of one group of r. The errors are for the user.
func (l *Logs) DescribeTerm(r *model.Report, lives []*timeline.Timeline, term model.Term) (*report.SceneView, error) {
	var terms []model.Term
	for _, t := range lives {
		for _, c := range t.Leaders() {
			terms = append(terms, c.Term)
		}
		for term := range t.Candidates() {
			terms = append(terms, term)
		}
	}

	if len(lives) > 0 {
		g := findGroup(r, lives[0].Group)
		if x, s := chart.OfTerm(l.sceneInput(g, lives), term, listFindings(answerOn(r, g), g)); x != nil {
			return &report.SceneView{Scene: s, Election: x, Inputs: r.Inputs}, nil
		}
	}
	if len(terms) == 0 {
		return nil, errors.New("these logs have no votes or roles with a term (hint: omit the term to list their events)")
	}
	return nil, fmt.Errorf("no line shows a candidate or a leader of term %d (hint: the lowest term with one is %d, and the highest %d)",
		term, slices.Min(terms), slices.Max(terms))
}

// DescribeLine returns each node's state at a line, with its exchange. If it belongs to no exchange or entry, it has the lines around it.
func (l *Logs) DescribeLine(r *model.Report, line *Line, showsPayloads bool) *report.SceneView {
	quote := func(at model.Position) model.Quote {
		text := l.Text(at)
		q := model.Quote{Source: at.Source, Line: at.Line, Text: text, Masked: l.MaskedQuote(text), ShowsPayload: showsPayloads}
		if at == line.At {
			q.Says = "this line"
		}
		return q
	}

	in := l.sceneInput(findGroup(r, line.Life.Group), []*timeline.Timeline{line.Life})
	in.Operations = nil
	s := chart.OfFinding(in, chart.Finding{Proof: []model.Quote{quote(line.At)}, HasStates: true})

	switch states := s.Nodes; {
	case line.Exchange != nil:
		s = chart.OfExchange(in, line.Exchange, quote)
		s.Nodes = states
	case line.Index != 0:
		s = &model.Scene{Nodes: states, Steps: []model.SceneStep{}}
	}
	return &report.SceneView{Scene: s, IsOfLine: true, Inputs: r.Inputs}
}

// DescribeAll returns the selected events of a group's lives, which may be none, among some sayings. r may be nil.
func (l *Logs) DescribeAll(r *model.Report, group string, lives []*timeline.Timeline, sayings []model.Saying,
	x chart.Selection) *report.SceneView {
	s := chart.OfAll(l.sceneInput(findGroup(r, group), lives), report.GroupTitle(group), sayings, x)
	if len(s.Steps) == 0 {
		s.Notes = []string{"No events."}
	}
	return &report.SceneView{Scene: s}
}

// DrawQuotes draws the lines that the first screen of r quotes, and that no step of some scenes has. lives are those of its group, and
// may be none. It returns nil if there are no such lines, or the answer is that all is well.
func (l *Logs) DrawQuotes(r *model.Report, lives []*timeline.Timeline, scenes []model.Scene) *model.Scene {
	a, g := answer.OfReport(r)
	if a == nil || g == nil || screen.LabelOf(a) == screen.OK {
		return nil
	}

	if !chart.HasStatements(g) {
		lives = nil
	}

	isDrawn := map[model.Where]bool{}
	for _, s := range scenes {
		for _, step := range s.Steps {
			isDrawn[step.At] = isDrawn[step.At] || step.IsEvidence
		}
	}

	quotes := slices.DeleteFunc(screen.ListQuotes(r, a, g), func(q model.Quote) bool { return isDrawn[model.Where(q.Position())] })
	switch {
	case len(quotes) == 0:
		return nil
	case len(scenes) > 0:
		return chart.OfQuotes(l.sceneInput(g, lives), "Further evidence", quotes)
	}
	return chart.OfQuotes(l.sceneInput(g, lives), "Evidence", quotes)
}

// findGroup returns the group of r with a name, or nil.
func findGroup(r *model.Report, name string) *model.Group {
	if r == nil {
		return nil
	}
	if k := slices.IndexFunc(r.Groups, func(g model.Group) bool { return g.Group == name }); k >= 0 {
		return &r.Groups[k]
	}
	return nil
}
