package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

const manual = "https://github.com/raftdiag/raftdiag/blob/main/docs/"

// A sarifFinding is one result with its rule.
type sarifFinding struct {
	*model.Answer
	verdict   model.RunVerdict // its severity
	text      string
	rule      sarifRule
	deviation *model.Deviation // that it is about; may be nil
}

// listSARIFFindings returns the findings of a group. The first is its answer, and only that has a next step. A healthy group has none.
func listSARIFFindings(h head) []sarifFinding {
	g := h.group
	if g.Verdict == model.Healthy {
		return nil
	}

	main := sarifFinding{Answer: h.answer, verdict: g.Verdict, text: h.plain(maxPlain), rule: ruleOfAnswer(h)}
	if d := answer.AnnotatedDeviation(g); d != nil {
		main.deviation, main.rule = d, ruleOfDeviation(d)
	}
	list := []sarifFinding{main}

	add := func(a *model.Answer, verdict model.RunVerdict) {
		other := h
		other.answer = a
		text := string(screen.LabelOf(a)) + "  " + screen.Summary(a)
		if g.Group != "" {
			text += " Group " + g.Group + "."
		}
		list = append(list, sarifFinding{Answer: a, verdict: verdict, text: capText(text), rule: ruleOfAnswer(other)})
	}

	mainViolation, mainEpisode := answer.MainFinding(g)
	for i := range g.Violations {
		v := &g.Violations[i]
		isListed := slices.ContainsFunc(list, func(n sarifFinding) bool { return deref(n.Cause) == v.Name })
		if v != mainViolation && !isListed {
			add(h.source.OfViolation(g, v), v.Verdict())
		}
	}
	for i := range g.Episodes {
		if e := &g.Episodes[i]; e != mainEpisode {
			add(h.source.OfEpisode(g, e), e.Verdict())
		}
	}
	return list
}

// ruleOfAnswer returns the rule of the cause that an answer states, else that of its failure point. A possible cause names no rule.
func ruleOfAnswer(h head) sarifRule {
	a := h.answer
	name := capText(cmp.Or(h.statedCause(), deref(a.FailurePoint)))
	if strings.TrimSpace(name) != "" {
		row := causes.For(name, h.report.System)
		title := cmp.Or(row.Title, name)
		return newSARIFRule(name, title, cmp.Or(row.Doc, title), explainHint(name), "CAUSES.md")
	}

	const followStep = "Follow the next step in the message."
	switch {
	case len(a.OpenPoints) > 0:
		return newSARIFRule("unclear", "writes are stuck, and the logs do not show at which step",
			"A write is stuck at one of several steps. The logs lack the lines that decide between them.", followStep, "CAUSES.md")
	case a.State != model.Open:
		return newSARIFRule("unexplained-incident", "the logs show an incident, but not its cause",
			"The cluster or a member has had a problem. No line states or proves why.", followStep, "REPORT.md")
	case h.group.TestRun.Outcome == model.TestFailed:
		return newSARIFRule("unexplained-failure", "the test failed, and its Raft logs do not show why",
			"No finding in the logs or the trace explains the failure. The fault may be outside Raft.", followStep, "TESTING.md")
	}
	return newSARIFRule("unknown-state", "the logs do not show whether the cluster is healthy",
		"The lines prove neither a fault nor that writes succeed.", followStep, "REPORT.md")
}

// ruleOfDeviation returns the rule that a traced program broke.
func ruleOfDeviation(d *model.Deviation) sarifRule {
	name := capText(d.Rule)
	if strings.TrimSpace(name) == "" {
		name = "deviation"
	}

	title := cmp.Or(d.RuleTitle, name)
	purpose := "Raft needs this rule to make progress."
	if d.Must {
		purpose = "This rule protects safety."
	}
	return newSARIFRule(name, title, "A program must meet this requirement: "+title+". "+purpose, explainHint(name), "REFERENCE.md")
}

func explainHint(name string) string {
	return "raftdiag explain " + name + " says what it is and what to do."
}

// newSARIFRule returns a rule whose help is on a page of the manual.
func newSARIFRule(id, title, description, help, page string) sarifRule {
	const maxDescription = 1000 // GitHub takes 1,024 characters
	return sarifRule{
		ID:               id,
		ShortDescription: sarifMessage(ansi.Truncate(title, maxDescription, "…")),
		FullDescription:  sarifMessage(ansi.Truncate(description, maxDescription, "…")),
		Help:             sarifMessage(help),
		HelpURI:          manual + page,
	}
}
