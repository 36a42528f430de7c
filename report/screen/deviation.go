package screen

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
)

// Code is a line of the user's program that a deviation points to.
type Code struct {
	Place  string   `json:"place"`            // "raft.go:412, in advanceCommitIndex"
	Source string   `json:"source,omitempty"` // the text of the line
	Line   int      `json:"line,omitempty"`
	Around []string `json:"around,omitzero"` // the lines around Line, from First on
	First  int      `json:"first,omitempty"`

	// These are set for the main line.
	Others []Code        `json:"others,omitzero"` // its nearest callers, and the related lines
	Stacks []model.Stack `json:"stacks,omitzero"`
}

var comparison = regexp.MustCompile(` (==|!=|<=?|>=?) `)

// mostCallers is enough to get from a log accessor to the handler that used it.
const mostCallers = 2

// code returns the locations of the main deviation or else of a panic, or nil.
func (b *builder) code() *Code {
	d := cmp.Or(b.deviation, b.suspect(), &model.Deviation{Location: deref(b.group.TestRun.Failure).Location})
	var all []Code
	if d.Location != nil && d.IsNear {
		all = append(all, newCode("near", *d.Location))
	} else if d.Location != nil {
		all = append(all, newCode("", *d.Location))
	}

	for _, at := range d.Callers[:min(len(d.Callers), mostCallers)] {
		at.Before, at.After = nil, nil
		if len(d.Related) > 0 { // those need the rows
			at.Source = ""
		}
		all = append(all, newCode("called from", at))
	}

	for _, r := range d.Related {
		all = append(all, newCode(r.Label, r.Location))
	}

	if len(all) == 0 {
		return nil
	}

	all[0].Others, all[0].Stacks = all[1:], d.Stacks
	return &all[0]
}

func newCode(label string, at model.Location) Code {
	c := Code{Place: strings.TrimSpace(label + " " + at.String()), Source: strings.TrimSpace(at.Source)}
	if c.Source != "" && len(at.Before)+len(at.After) > 0 {
		c.Line, c.First, c.Around = at.Line, at.Line-len(at.Before), slices.Concat(at.Before, []string{at.Indent + at.Source}, at.After)
		for i, line := range c.Around { // the outputs reduce a tab to one space
			c.Around[i] = strings.ReplaceAll(line, "\t", "    ")
		}
	}

	if at.Function != "" {
		c.Place += ", in " + at.Function
	}

	// A line without a comparison decides nothing itself, so the bug may be in a condition that leads to it.
	if len(at.Guards) > 0 && !comparison.MatchString(at.Source) {
		c.Place += ", guarded by " + phrase.List(at.Guards)
	}
	return c
}

// suspect returns the deviation that the answer offers as a possible cause, or nil.
func (b *builder) suspect() *model.Deviation {
	if list := b.answer.Deviations; len(list) > 0 && list[0].IsSuspect {
		return &list[0]
	}
	return nil
}

func (b *builder) isOfCalls() bool { return b.group.Replay != nil && b.group.Replay.Contract != "" }

// ownErrors quotes the errors and the panic in the output of a traced program.
func (b *builder) ownErrors() (texts []string) {
	for _, q := range deref(b.group.Replay).Errors {
		text := `"` + logtext.Essence(ShownText(q)) + `"`
		if q.Says != "" {
			text += " (" + q.Says + ")"
		}
		texts = append(texts, text)
	}
	return texts
}

// addTable adds the table of nodes that takes the place of the hypotheses, if there is one.
func (b *builder) addTable(s *Screen) {
	g, d := b.group, b.deviation
	switch {
	case (b.isOfCalls() || g.Replay == nil) && cmp.Or(d, b.suspect()) != nil:
		if !isLocated(b.answer) {
			return
		}
	case d != nil && (g.TestRun.Outcome.IsFinished() || !d.Explains):
		s.Members = sceneTable(g.Replay.Scene, d.Node)
		return
	case g.Replay != nil && g.TestRun.Outcome == model.TestFailed && b.answer.State == model.Open:
		return
	}

	if b.hasMessages() && !b.hasMemberDown() {
		s.AllMembers = b.members()
	} else {
		s.Members = b.members()
	}
}

// sceneTable lists the nodes at the moment of a deviation, the offender first. Nodes in the same state share a row.
func sceneTable(scene *model.Scene, offender string) *Table {
	if scene == nil || len(scene.Nodes) == 0 {
		return nil
	}

	t := &Table{Columns: []string{"NODE", "ROLE", "TERM", "LOG ENTRIES", "COMMIT", ""}}
	for _, n := range scene.Nodes {
		cells := []string{n.Node, n.Role, fmt.Sprint(n.Term), describeLog(n.Log), fmt.Sprint(n.Commit), ""}
		if n.CommitBefore != n.Commit {
			cells[4] = fmt.Sprintf("%d → %d", n.CommitBefore, n.Commit)
		}
		if n.Injected != "" {
			cells[5] = n.Injected + " by the test"
		}

		row := Member{model.MemberRunning, cells}
		if n.Role == string(model.MemberStopped) {
			row.Status = model.MemberStopped
		}

		alike := slices.IndexFunc(t.Rows, func(m Member) bool { return m.Cells[0] != offender && slices.Equal(m.Cells[1:], cells[1:]) })
		switch {
		case n.Node == offender:
			t.Rows = slices.Insert(t.Rows, 0, row)
		case alike >= 0:
			t.Rows[alike].Cells[0] += " " + n.Node
		default:
			t.Rows = append(t.Rows, row)
		}
	}

	t.dropEmptyColumns()
	return t
}

// describeLog lists the last entries of a log with their terms: "1-2 term=1, 3 term=2", or "… 9-20 term=3, 21 term=5".
func describeLog(runs []model.EntryRange) string {
	const widest = 24 // leaves room for what the test did to the node
	if runs == nil {
		return "?"
	}

	text := ""
	for _, run := range slices.Backward(runs) {
		term := "?"
		if run.Term != nil {
			term = fmt.Sprint(*run.Term)
		}
		word := fmt.Sprintf("%d term=%s, ", run.Last, term)
		if run.First < run.Last {
			word = fmt.Sprint(run.First, "-", word)
		}
		if text != "" && len(word+text) > widest {
			return "… " + strings.TrimSuffix(text, ", ")
		}
		text = word + text
	}
	return cmp.Or(strings.TrimSuffix(text, ", "), "empty")
}
