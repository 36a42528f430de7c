package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// listSuites returns a suite for each group.
func listSuites(h head) (suites []suite) {
	r := h.report
	if r.Verdict == nil {
		inputs := testcase{class: "raftdiag", name: "inputs", result: "error", kind: "nothing-read", message: h.summary(), body: h.plain(maxPlain)}
		return []suite{{name: "raftdiag", cases: []testcase{inputs}}}
	}

	// A failed run without a faulty group fails in its worst one.
	worstOfRun := map[string]*model.Group{}
	for _, g := range groupsWorstFirst(r) {
		if g.TestRun.Outcome == model.TestFailed {
			worstOfRun[nameRun(g)] = cmp.Or(worstOfRun[nameRun(g)], g)
		}
	}

	// Among equally bad ones, that is the group of the first screen.
	if g := h.group; g != nil && g.TestRun.Outcome == model.TestFailed && !worstOfRun[nameRun(g)].Verdict.Worse(g.Verdict) {
		worstOfRun[nameRun(g)] = g
	}

	for i := range r.Groups {
		g := &r.Groups[i]
		worst := worstOfRun[nameRun(g)]
		s := newSuite(h.forGroup(g))
		switch {
		case g.Verdict == model.Fault || g.Verdict == model.Unsafe || g == worst:
			s.fail(h.forGroup(g))
		case g.Verdict == model.Undecided && worst != nil:
			s.cases[0].result, s.cases[0].message = "skipped", h.forGroup(g).summary()
		case g.Verdict == model.Undecided:
			s.cases[0].report("error", h.forGroup(g))
		}
		suites = append(suites, s)
	}
	return suites
}

// nameRun returns what the groups of one run of a test have in common.
func nameRun(g *model.Group) string {
	run := g.TestRun
	name := fmt.Sprintln(run.Outcome, run.Package, run.Name, run.Number, run.LastLine)

	// In a report on several runs, the traces of one test can agree in all of that, since simulated clocks repeat.
	if run.LastLine != "" && len(g.Nodes) > 0 {
		name += fmt.Sprint(g.Nodes[0].Sources)
	}
	return name
}

// newSuite returns the cases of a group, of which none fails yet. The first is "decided".
func newSuite(h head) suite {
	g, a := h.group, h.answer
	name := visibleNameOr(g.Group, "group without a name")
	s := suite{name: name, properties: []string{"verdict", string(g.Verdict), "summary", g.Summary, "state", string(a.State),
		"label", string(screen.LabelOf(a)), "answer", screen.Summary(a)}}
	if text := describeFailure(g.TestRun); text != "" {
		s.properties = append(s.properties, "test", text)
	}

	s.cases = []testcase{{name: "decided", kind: string(g.Verdict)}}
	if d := answer.MainDeviation(g); d != nil && g.Verdict.Worse(model.Degraded) {
		s.cases = append(s.cases, testcase{name: "rule " + d.Rule, kind: d.Rule, result: "skipped", message: d.Summary, isFound: true})
	}
	for _, x := range markHypotheses(a, g) {
		s.cases = append(s.cases, hypothesisCase(g, x))
	}
	s.cases = append(s.cases, violationCases(g)...)
	for _, f := range g.Allowed {
		s.cases = append(s.cases, testcase{name: "allowed " + f.Rule, kind: f.Rule, result: "skipped", message: f.Summary})
	}

	for i := range s.cases {
		s.cases[i].class = "raftdiag." + name
	}
	return s
}

func hypothesisCase(g *model.Group, x markedHypothesis) testcase {
	c := testcase{name: visibleNameOr(answer.WithID(x.Name), "hypothesis without a name"), kind: x.Name, result: "skipped", message: x.reason}
	switch {
	case x.mark == screen.Failed:
		c.isFound = true
	case x.Verdict == model.Confirmed: // in another incident than that of the answer
		c.isFound, c.message = true, x.Summary
	case x.mark == screen.Passed, !x.isRow && x.Verdict == model.RuledOut && !answer.IsConsequence(g.WorstEpisode(), x.HypothesisResult):
		c.result = ""
	case x.isRow:
	case x.Verdict == model.RuledOut:
		c.message = "a consequence of the failure point; " + c.message
	case x.Ask != "":
		c.message += " (" + x.Ask + ")"
	}
	return c
}

func violationCases(g *model.Group) (cases []testcase) {
	names := slices.Clone(stateNames)
	for _, v := range g.Violations {
		if !slices.Contains(names, v.Name) {
			names = append(names, v.Name)
		}
	}

	for _, name := range names {
		c := testcase{name: "impossible state " + name, kind: name}
		for _, v := range g.Violations {
			if v.Name == name {
				c.result, c.isFound = "skipped", true
				c.message = capText(joinClauses(c.message, v.Summary))
			}
		}
		cases = append(cases, c)
	}
	return cases
}

// fail fails the case that the answer is about, and lists the other findings below its screen.
func (s *suite) fail(h head) {
	failed := &s.cases[s.findAnswered(h)]
	failed.report("failure", h)

	var others []string
	for i := range s.cases {
		c := &s.cases[i]
		if c == failed || !c.isFound {
			continue
		}
		if c.kind != deref(h.answer.FailurePoint) { // the screen has that one
			others = append(others, "  "+capText(c.name+": "+c.message))
		}
		c.message = `found, and reported in the case "` + failed.name + `": ` + c.message
	}

	if len(others) > 0 {
		failed.body += "\n\nOther findings\n" + strings.Join(others, "\n")
	}
}

// findAnswered returns the index of the most specific case that an answer is about, or else that of "decided".
func (s *suite) findAnswered(h head) int {
	kinds := []string{deref(h.answer.Cause), deref(h.answer.FailurePoint)}
	if d := answer.MainDeviation(h.group); d != nil {
		kinds = slices.Insert(kinds, 0, d.Rule)
	}

	for _, kind := range kinds {
		if i := slices.IndexFunc(s.cases, func(c testcase) bool { return c.isFound && c.kind == kind }); i >= 0 {
			return i
		}
	}

	// If the lines do not decide between several hypotheses, none of them may take the failure.
	if len(h.answer.OpenPoints) > 0 {
		return 0
	}
	return max(slices.IndexFunc(s.cases, func(c testcase) bool { return c.isFound }), 0)
}

// report gives the case a result that carries an answer.
func (c *testcase) report(result string, h head) {
	c.result, c.message, c.body = result, h.summary(), h.plain(maxPlain)
}

// visibleNameOr returns name, or other if name has no visible characters.
func visibleNameOr(name, other string) string {
	if strings.TrimSpace(junitText(name)) == "" {
		return other
	}
	return name
}
