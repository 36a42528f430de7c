package report

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/logtext"
)

// A Locator knows which inputs are files of the repository that CI has checked out.
type Locator interface {
	// Path is the file's path in the repository, with slashes, or empty.
	Path(source string) string
}

// plainLines are an answer as lines without colours and without a width. A command has a line of its own.
func (h head) plainLines() []string {
	lines := []string{answer.Word(h.answer) + ": " + capped(h.answer.Headline)}
	for _, row := range h.rows() {
		if q := row.Quote; q != nil {
			row.Text = fmt.Sprintf("%s:%d: %s", q.Source, q.Line, logtext.Shorten(logtext.Essence(q.Text), 200, "…"))
		}
		lines = append(lines, row.Label+": "+capped(row.Text))
		for _, run := range row.Run {
			lines = append(lines, "    "+Safe(run))
		}
	}
	return lines
}

// A notable is one finding as CI platforms show them: with a level and a rule.
type notable struct {
	*raftdiag.Answer
	verdict raftdiag.RunVerdict // that it stands for
	rule    string              // a name that raftdiag explain knows; empty if there is none
	title   string              // what the name means
}

// notables are the findings of a group, its answer first. A healthy group has none.
func notables(h head) []notable {
	g := h.group
	if g.Verdict == raftdiag.Healthy {
		return nil
	}
	out := []notable{newNotable(g, h.answer, g.Verdict)}
	mainViolation, mainEpisode := answer.MainFinding(g)
	for i := range g.Violations {
		v := &g.Violations[i]
		if v == mainViolation || slices.ContainsFunc(out, func(n notable) bool { return n.rule == v.Name }) {
			continue
		}
		a := h.source.OfViolation(g, v)
		out = append(out, newNotable(g, &a, v.Verdict()))
	}
	for i := range g.Episodes {
		e := &g.Episodes[i]
		if e == mainEpisode {
			continue
		}
		a := h.source.OfEpisode(g, e)
		out = append(out, newNotable(g, &a, e.Verdict()))
	}
	return out
}

// newNotable gives an answer the rule of its cause, else that of its failure point.
func newNotable(g *raftdiag.Group, a *raftdiag.Answer, verdict raftdiag.RunVerdict) notable {
	n := notable{Answer: a, verdict: verdict, rule: cmp.Or(deref(a.Cause), deref(a.FailurePoint))}
	n.title = pointWords[n.rule]
	for _, v := range g.Violations {
		if v.Name == n.rule {
			n.title = v.Title
		}
	}
	for i := 0; i < len(g.Episodes) && a.Cause != nil && n.title == ""; i++ {
		if causes := g.Episodes[i].Causes; len(causes) > 0 && causes[0].Name == n.rule {
			n.title = called(n.rule, causes[0].Title)
		}
	}
	n.title = called(n.rule, n.title)
	return n
}
