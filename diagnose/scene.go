package diagnose

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/scene"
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

func (l *Logs) sceneInput(g *model.Group, lives []*timeline.Timeline) scene.Input {
	in := scene.Input{Group: cmp.Or(g, &model.Group{}), Lives: lives}
	faults, _ := l.StagedFaults()
	for _, f := range faults {
		in.Faults = append(in.Faults, scene.Fault{Saying: f, Log: l.journal.LogOf(f.Node)})
	}
	return in
}

// drawFindings draws an answer on g. Both may be nil. hasWrite says that its stuck write is drawn, which shows the same messages. Its
// scene is then left out unless it adds a broken rule, the nodes' logs, or a start or an exit.
func (l *Logs) drawFindings(a *model.Answer, g *model.Group, lives []*timeline.Timeline, hasWrite bool) (list []model.Scene) {
	if a == nil || g.Replay != nil || len(g.Ledgers.Pairs) == 0 && g.Accounts == nil {
		return nil
	}

	for i, f := range listFindings(a, g) {
		s := scene.OfFinding(l.sceneInput(g, lives), f)
		if s == nil {
			continue
		}

		s.IsSecondary = i > 0

		hasProcess := slices.ContainsFunc(s.Steps, func(s model.SceneStep) bool { return s.IsOfProcess })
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
func listFindings(a *model.Answer, g *model.Group) (list []scene.Finding) {
	if a == nil {
		return nil
	}

	e := answer.FindIncident(a, g)
	isLost := e != nil && e.Impact == model.Lost || a.Cause != nil && slices.Contains(causesOfEntries, *a.Cause)
	main := scene.Finding{Title: a.Headline, Proof: a.Proof, IsOfEntries: a.Unsafe || isLost}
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
		list = append(list, scene.Finding{Title: d.Summary, Rule: d.Rule, Proof: d.Proof, IsOfEntries: d.IsInvariant})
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
		if x, s := scene.OfTerm(l.sceneInput(g, lives), term, listFindings(answerOn(r, g), g)); x != nil {
			return &report.SceneView{Scene: s, Election: x, Inputs: r.Inputs}, nil
		}
	}
	if len(terms) == 0 {
		return nil, errors.New("these logs have no votes or roles with a term (hint: omit the term to list their events)")
	}
	return nil, fmt.Errorf("no line shows a candidate or a leader of term %d (hint: the lowest term with one is %d, and the highest %d)",
		term, slices.Min(terms), slices.Max(terms))
}

// DescribeStates returns each node's state at a line. If that belongs to no exchange or entry, it adds the lines around it.
func (l *Logs) DescribeStates(r *model.Report, line *Line) *report.SceneView {
	text := l.Text(line.At)
	q := model.Quote{Source: line.At.Source, Line: line.At.Line, Text: text, Masked: l.MaskMapped(text), Says: "this line"}
	in := l.sceneInput(findGroup(r, line.Life.Group), []*timeline.Timeline{line.Life})

	s := scene.OfFinding(in, scene.Finding{Proof: []model.Quote{q}, HasStates: true})
	if line.Exchange != nil || line.Index != 0 {
		s = &model.Scene{Nodes: s.Nodes, Steps: []model.SceneStep{}}
	}
	return &report.SceneView{Scene: s, IsOfLine: true, Inputs: r.Inputs}
}

// findGroup returns the group of r with a name, or nil.
func findGroup(r *model.Report, name string) *model.Group {
	if k := slices.IndexFunc(r.Groups, func(g model.Group) bool { return g.Group == name }); k >= 0 {
		return &r.Groups[k]
	}
	return nil
}
