package diagnose

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Line is what one line of the logs belongs to: an exchange of messages, an entry, or neither.
type Line struct {
	At   model.Position
	Life *timeline.Timeline

	Exchange *model.Exchange // nil if the line is about no message
	Index    model.Index     // 0 for a message, and for a line such as a start or a change of role
}

// ParsePosition reads FILE:LINE.
func ParsePosition(text string) (model.Position, error) {
	cut := strings.LastIndexByte(text, ':')
	line, err := strconv.ParseInt(text[cut+1:], 10, 64)
	if cut <= 0 || err != nil || line < 1 {
		return model.Position{}, fmt.Errorf("%q is not FILE:LINE (hint: as in node1.log:120)", text)
	}
	return model.Position{Source: text[:cut], Line: line}, nil
}

// FindLine looks up a line. Its file may be named by the end of its path, as on the screens. The errors are for the user.
func (l *Logs) FindLine(at model.Position) (*Line, error) {
	in, err := l.findInput(at.Source)
	if err != nil {
		return nil, err
	}

	at.Source = in.Source
	if at.Line > in.Lines {
		return nil, fmt.Errorf("%s has only %d lines", in.Source, in.Lines)
	}

	for _, group := range l.Timelines.Groups() {
		if l.Timelines.CountNodes(group) > hypotheses.MostNodes {
			continue
		}

		isFound := false
		l.Timelines.Visit(group, func(lives []*timeline.Timeline) {
			isFound = slices.ContainsFunc(lives, func(t *timeline.Timeline) bool { return t.FindLine(at).OK() })
		})
		if isFound {
			return explainLine(l.Timelines.Build(group), at), nil
		}
	}
	return nil, fmt.Errorf("%s is not a message, a proposal or a commit that was read (hint: raftdiag events lists those that were)", at)
}

// findInput returns the one input whose name is name, or ends with it.
func (l *Logs) findInput(name string) (*model.Input, error) {
	var found []*model.Input
	for i := range l.Inputs {
		in := &l.Inputs[i]
		if in.Source == name {
			return in, nil
		}
		if strings.HasSuffix(strings.ReplaceAll(in.Source, `\`, "/"), "/"+strings.ReplaceAll(name, `\`, "/")) {
			found = append(found, in)
		}
	}

	// The report on a pipe calls its input "-", also once that is kept in a file.
	if name == "-" && len(l.Inputs) == 1 {
		return &l.Inputs[0], nil
	}

	switch len(found) {
	case 0:
		return nil, fmt.Errorf("%s is not among the inputs (hint: pass the logs of all nodes, and name one as the report does)", name)
	case 1:
		return found[0], nil
	}
	return nil, fmt.Errorf("%d inputs are named %s (hint: add its folder, as in %s)", len(found), name, found[0].Source)
}

// explainLine returns what a line of one of the lives belongs to.
func explainLine(lives []*timeline.Timeline, at model.Position) *Line {
	t := lives[slices.IndexFunc(lives, func(t *timeline.Timeline) bool { return t.FindLine(at).OK() })]
	p := t.FindLine(at)

	line := &Line{At: at, Life: t, Exchange: t.ExchangeOf(p)}
	if line.Exchange == nil {
		line.Index = findIndex(t, p)
	}
	return line
}

// findIndex returns the entry that a line is about, or 0. Of several, it is the last.
func findIndex(t *timeline.Timeline, p timeline.Proof) model.Index {
	switch e := p.Event(); e.Kind {
	case model.Proposed, model.Waiting, model.ProposalTimedOut, model.Appended, model.EntryCommitted, model.Applied,
		model.ApplyFailed, model.Replied, model.RuleBroken:
		return e.Index
	case model.Committed, model.HardStateSaved:
		return max(e.Commit, e.Last)
	case model.ProgressRow:
		return e.Match
	case model.Proposing:
		for w := range t.Writes().All(timeline.Filter{Since: e.Time, Until: e.Time}) {
			if w.Start == p {
				return w.Index
			}
		}
	}
	return 0
}
