package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
)

// A Procedure is one thing to do. An output shows it whole or as its pointer, and never a part of its steps.
type Procedure struct {
	Number int      `json:"number"` // in the full report, from 1
	Title  string   `json:"title"`  // whole sentences, with the condition
	Run    []string `json:"run"`    // the commands of a procedure without steps
	Steps  []Step   `json:"steps"`

	IsDestructive bool   `json:"destructive"`
	Destroys      string `json:"destroys,omitempty"` // what is lost even if it succeeds; empty if the title states that
	NotWhen       string `json:"not_when,omitempty"`
	Keep          string `json:"keep,omitempty"`
	Versions      string `json:"versions,omitempty"`
	Origin        string `json:"origin,omitempty"`
	Source        string `json:"source,omitempty"`

	of            int    // how many procedures the answer has
	action        string // the title without its condition
	on            string // the nodes that the title names
	isConditional bool
	isBackup      bool
}

// A Step is a numbered step of a procedure.
type Step struct {
	Text     string   `json:"text"` // includes where to run it
	Run      []string `json:"run"`
	On       string   `json:"on,omitempty"`
	ReadOnly bool     `json:"read_only,omitempty"`
}

// A Pointer refers to a procedure that is not shown. It gives the condition and what is lost, but no command.
type Pointer struct {
	Procedure     int    `json:"procedure"` // its number
	Of            int    `json:"of"`        // how many there are
	Text          string `json:"text"`
	IsDestructive bool   `json:"destructive"`
}

// Procedures groups the steps of an answer.
func Procedures(steps []model.AnswerStep) []Procedure {
	list := []Procedure{}
	hasHeadings := slices.ContainsFunc(steps, func(s model.AnswerStep) bool { return s.Heading != nil })
	for i, s := range steps {
		text, isPart := s.Says, s.IsPart
		if !hasHeadings && i > 0 { // no procedure is marked, so all that follows a destructive step stays with it
			isPart = deref(s.When) == deref(steps[i-1].When) && (s.When != nil || list[len(list)-1].IsDestructive)
		}

		if isPart && len(list) > 0 {
			p := &list[len(list)-1]
			p.Steps = append(p.Steps, Step{text, append([]string{}, s.Run...), deref(s.On), s.ReadOnly})
			p.IsDestructive = p.IsDestructive || s.Destroys
			continue
		}

		p := Procedure{Number: len(list) + 1, Title: text, Run: append([]string{}, s.Run...), Steps: []Step{}, IsDestructive: s.Destroys,
			isBackup: s.IsBackup}
		if h := s.Heading; h != nil {
			p.Title, p.Destroys, p.NotWhen, p.Keep = h.Title, h.Destroys, h.NotWhen, h.Keep
			p.Versions, p.Origin, p.Source, p.on = h.Versions, h.Origin, h.Source, h.On
		}

		p.action, p.isConditional = p.Title, s.When != nil
		if p.isConditional {
			p.Title = "If " + *s.When + ", " + answer.Uncapitalize(p.Title, nil)
		}
		list = append(list, p)
	}

	for i := range list {
		list[i].of = len(list)
	}
	return list
}

// Pointer returns the line that is shown instead of the procedure.
func (p *Procedure) Pointer() Pointer {
	text := p.Title
	if p.Destroys != "" {
		text += " Loses " + answer.WithoutStop(p.Destroys) + "."
	}
	return Pointer{p.Number, p.of, text, p.IsDestructive}
}

// Reference describes where to find the procedure.
func (p Pointer) Reference() string {
	if p.Of > p.Procedure {
		return fmt.Sprintf("See procedure %d of %d in the full report.", p.Procedure, p.Of)
	}
	return fmt.Sprintf("See procedure %d in the full report.", p.Procedure)
}

// Caution returns what the reader must know before the first step, or the empty string.
func (p *Procedure) Caution() string {
	if p.NotWhen == "" {
		return ""
	}
	return "Do not do this if " + answer.WithoutStop(p.NotWhen) + "."
}

// Commands returns all commands of a procedure that needs no remarks between them: one action, on the nodes that the
// title names, and then checks. It returns nil for any other.
func (p *Procedure) Commands() []string {
	if len(p.Steps) == 0 {
		return nil
	}
	for i, s := range p.Steps {
		mustBeCheck := i > 0
		needsPlace := s.On != "" && s.On != p.on
		if len(s.Run) == 0 || s.ReadOnly != mustBeCheck || needsPlace {
			return nil
		}
	}
	return p.listCommands()
}

// Lines returns the whole procedure as plain text. A command has a line of its own.
func (p *Procedure) Lines() []string {
	head := p.Pointer().Text + " " + p.Caution()
	if p.Keep != "" {
		head = strings.TrimSpace(head) + " Keep " + answer.WithoutStop(p.Keep) + "."
	}

	lines := []string{strings.TrimSpace(head)}
	addCommands := func(commands []string) {
		for _, command := range commands {
			lines = append(lines, "    "+command)
		}
	}

	addCommands(p.Run)
	for i, s := range p.Steps {
		lines = append(lines, fmt.Sprintf("%d. %s", i+1, s.Text))
		addCommands(s.Run)
	}
	return lines
}

// IsLike reports whether two procedures are the same advice, perhaps with other nodes or another condition filled in.
func (p *Procedure) IsLike(o Procedure) bool {
	hasSameRisks := p.IsDestructive && o.IsDestructive && p.NotWhen != "" && p.NotWhen == o.NotWhen
	isSameRepair := hasSameRisks && p.Source == o.Source && p.Origin == o.Origin
	mine := p.listCommands()
	hasSameCommands := len(mine) > 0 && slices.Equal(mine, o.listCommands())
	return p.action == o.action || isSameRepair || hasSameCommands
}

func (p *Procedure) listCommands() []string {
	commands := slices.Clone(p.Run)
	for _, s := range p.Steps {
		commands = append(commands, s.Run...)
	}
	return commands
}

// chooseNext returns the first procedure, unless it destroys data, and pointers to the next safe one and to the
// first destructive one. An unknown state without a proven cause gets checks only, and no repair.
func (b *builder) chooseNext(all []Procedure) (next *Procedure, pointers []Pointer) {
	a, pointers := b.answer, []Pointer{}
	if LabelOf(a) == Unknown && (a.Cause == nil || a.Certainty != model.Proven) {
		return b.chooseCheck(all), pointers
	}
	if len(all) == 0 || a.State == model.Fine && all[0].isConditional {
		return nil, pointers
	}
	if !all[0].IsDestructive {
		next, all = &all[0], all[1:]
	}

	hasSafe, hasDestructive := next == nil, false
	for _, p := range all {
		isFirstSafe := !p.IsDestructive && !hasSafe && !hasDestructive
		switch {
		case p.IsDestructive && !hasDestructive:
			hasDestructive = true
		case isFirstSafe && (len(p.Steps) > 0 || next.isBackup):
			hasSafe = true
		default:
			continue
		}

		x := p.Pointer()
		if next != nil && !p.isConditional {
			x.Text = "Then: " + answer.Uncapitalize(x.Text, a.Nodes)
		}
		pointers = append(pointers, x)
	}
	return next, pointers
}

// chooseCheck returns the first step that is not a repair, or else the request for logs. It may return nil.
func (b *builder) chooseCheck(all []Procedure) *Procedure {
	question, remedy := b.group.ToDecide, ""
	if e := b.episode; e != nil {
		question = cmp.Or(e.ToDecide, question)
		if len(e.Causes) > 0 && b.answer.Cause == nil {
			remedy = e.Causes[0].Remedy // of a cause that the answer does not state
		}
	}

	isCheck := func(p Procedure) bool {
		return len(p.Steps) == 0 && !p.IsDestructive && p.Title != remedy && !p.isConditional
	}
	if i := slices.IndexFunc(all, isCheck); i >= 0 {
		return &all[i]
	}
	if question == nil || question.Logs == "" {
		return nil
	}
	return &Procedures(answer.AskSteps(&model.Question{Logs: question.Logs}))[0]
}
