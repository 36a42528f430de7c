package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/logtext"
	"github.com/raftdiag/raftdiag/internal/screen"
)

// A Locator knows which inputs are files of the repository that CI has checked out.
type Locator interface {
	// Path is the file's path in the repository, with slashes, or empty.
	Path(source string) string
}

// A head is the answer with which every output begins.
type head struct {
	report  *raftdiag.Report
	answers hypotheses.Answers
	source  *answer.Source
	answer  *raftdiag.Answer // nil if nothing was read
	group   *raftdiag.Group  // nil if the report has none
}

func headOf(r *raftdiag.Report) head {
	h := head{report: r, answers: hypotheses.AnswersOf(r), source: answer.NewSource(r)}
	h.answer, h.group = h.answers.OfReport()
	return h
}

// forGroup returns the head of one group of the same report.
func (h head) forGroup(g *raftdiag.Group) head {
	if g != h.group {
		h.answer, h.group = h.answers.OfGroup(g), g
	}
	return h
}

// plainLines are the first screen without colours and without a width. The next step is one
// element with line breaks, so that it is never cut.
func (h head) plainLines() []string {
	const mostProcedure = 1500 // bytes
	s := screen.Of(h.source, h.report, h.answer, h.group, screen.Options{})
	lines := []string{string(s.Label) + ": " + capText(s.Headline)}
	for _, line := range s.Lines {
		lines = append(lines, capText(line))
	}

	if c := s.Code; c != nil {
		for _, c := range append([]screen.Code{*c}, c.Others...) {
			lines = append(lines, capText(strings.TrimSuffix(c.Place+": "+c.Source, ": ")))
		}
	}

	for _, x := range s.Hypotheses {
		lines = append(lines, strings.Join(strings.Fields(x.Mark.Glyph()+" "+x.ID+" "+x.Name), " ")+": "+capText(x.Counts))
	}

	for _, x := range s.Evidence[:min(len(s.Evidence), screenEvidence)] {
		lines = append(lines, fmt.Sprintf("Evidence: %s:%d: %s", capText(x.Source), x.Line, logtext.Shorten(Safe(x.Text), 200, "…")))
	}

	pointers := s.Pointers
	if p := s.Next; p != nil && len(strings.Join(p.Lines(), "")) > mostProcedure {
		pointers = slices.Insert(pointers, 0, p.Pointer())
	} else if p != nil {
		whole := p.Lines()
		for i := range whole {
			whole[i] = logtext.Defuse(Safe(whole[i]))
		}
		lines = append(lines, "Next step: "+strings.Join(whole, "\n"))
	}

	for _, p := range pointers {
		lines = append(lines, logtext.Defuse(capText(p.Text))+" "+p.Reference())
	}

	for _, n := range s.Notes {
		lines = append(lines, string(n.Kind)+": "+capText(n.Text))
	}
	return lines
}

// describeFailure returns a failed test's name and message, or "" if the message is unknown.
func describeFailure(r raftdiag.TestRun) string {
	if r.Failure == nil {
		return ""
	}
	return cmp.Or(r.Name, r.Package, "The test") + " failed: " + r.Failure.Message
}

// listFailures describes each distinct failure of a test in the report.
func listFailures(r *raftdiag.Report) (texts []string) {
	for i := range r.Groups {
		if text := describeFailure(r.Groups[i].TestRun); text != "" && !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	return texts
}

// A ciFinding is one finding as CI platforms show them: with a level and a rule.
type ciFinding struct {
	*raftdiag.Answer
	verdict raftdiag.RunVerdict // its severity
	rule    string              // a name that raftdiag explain knows; empty if there is none
	title   string              // what the name means

	deviation *raftdiag.Deviation // that it is about; may be nil
}

// listCIFindings returns the findings of a group, its answer first. A healthy group has none.
func listCIFindings(h head) []ciFinding {
	g := h.group
	if g.Verdict == raftdiag.Healthy {
		return nil
	}

	out := []ciFinding{newCIFinding(g, h.answer, g.Verdict)}
	if d := answer.AnnotatedDeviation(g); d != nil {
		out[0].deviation = d
		if out[0].rule == "" {
			out[0].rule, out[0].title = d.Rule, d.Rule
		}
	}

	mainViolation, mainEpisode := answer.MainFinding(g)
	for i := range g.Violations {
		v := &g.Violations[i]
		if v == mainViolation || slices.ContainsFunc(out, func(n ciFinding) bool { return n.rule == v.Name }) {
			continue
		}
		a := h.source.OfViolation(g, v)
		out = append(out, newCIFinding(g, &a, v.Verdict()))
	}

	for i := range g.Episodes {
		e := &g.Episodes[i]
		if e == mainEpisode {
			continue
		}
		a := h.source.OfEpisode(g, e)
		out = append(out, newCIFinding(g, &a, e.Verdict()))
	}
	return out
}

// newCIFinding gives an answer the rule of its cause, else that of its failure point.
func newCIFinding(g *raftdiag.Group, a *raftdiag.Answer, verdict raftdiag.RunVerdict) ciFinding {
	n := ciFinding{Answer: a, verdict: verdict, rule: cmp.Or(deref(a.Cause), deref(a.FailurePoint))}
	n.title = answer.PointTitles[n.rule]
	for _, v := range g.Violations {
		if v.Name == n.rule {
			n.title = v.Title
		}
	}

	for i := 0; i < len(g.Episodes) && a.Cause != nil && n.title == ""; i++ {
		if causes := g.Episodes[i].Causes; len(causes) > 0 && causes[0].Name == n.rule {
			n.title = cmp.Or(causes[0].Title, n.rule)
		}
	}

	n.title = cmp.Or(n.title, n.rule)
	return n
}
