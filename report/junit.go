package report

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/answer"
	"github.com/raftdiag/raftdiag/internal/logtext"
	"github.com/raftdiag/raftdiag/internal/phrase"
	"github.com/raftdiag/raftdiag/internal/screen"
)

// JUnit writes the report as JUnit XML that also fits the schema of Jenkins' xUnit plugin. Each group is a suite, with a
// case for each hypothesis and each violation. Ruled-out hypotheses pass, confirmed ones and violations fail, and unknown
// ones and consequences are skipped. The failure that the group's answer is about carries that answer.
//
// The case "decided" has an error if the group is undecided, because skipped cases alone would look green. A report without
// any Raft event is a single case with an error.
func JUnit(w io.Writer, r *raftdiag.Report) error {
	var suites []suite
	if r.Verdict == nil {
		suites = []suite{nothingReadSuite(r)}
	}

	h := headOf(r)
	for i := range r.Groups {
		if r.Verdict != nil {
			suites = append(suites, groupSuite(h.forGroup(&r.Groups[i])))
		}
	}

	x := &xmlWriter{}
	x.b.WriteString(xml.Header)
	total := suite{name: "raftdiag"}
	for _, s := range suites {
		total.cases = append(total.cases, s.cases...)
	}

	x.openElement("testsuites", append([]string{"name", "raftdiag"}, total.countAttributes("skipped")...)...)
	for _, s := range suites {
		attrs := append([]string{"name", s.name}, s.countAttributes()...)
		if at := junitTimestamp(r); at != "" {
			attrs = append(attrs, "timestamp", at)
		}

		x.openElement("testsuite", attrs...)
		if len(s.properties) > 0 {
			x.openElement("properties")
			for i := 0; i+1 < len(s.properties); i += 2 {
				x.emptyElement("property", "name", s.properties[i], "value", s.properties[i+1])
			}
			x.closeElement("properties")
		}

		for _, c := range s.cases {
			attrs := []string{"classname", c.class, "name", c.name, "time", "0"}
			if c.result == "" {
				x.emptyElement("testcase", attrs...)
				continue
			}
			x.openElement("testcase", attrs...)
			x.writeResult(c)
			x.closeElement("testcase")
		}
		x.closeElement("testsuite")
	}

	x.closeElement("testsuites")
	_, err := w.Write(x.b.Bytes())
	return err
}

type suite struct {
	name       string
	properties []string
	cases      []testcase
}

// A testcase passes unless it has a result: failure, error or skipped.
type testcase struct {
	class, name           string
	result, kind, message string
	body                  string
}

// countAttributes returns the attributes that count the test cases, except those named in without.
func (s *suite) countAttributes(without ...string) []string {
	n := map[string]int{}
	for _, c := range s.cases {
		n[c.result]++
	}

	out := []string{"tests", fmt.Sprint(len(s.cases))}
	for _, c := range [][2]string{{"failures", "failure"}, {"errors", "error"}, {"skipped", "skipped"}} {
		if !slices.Contains(without, c[0]) {
			out = append(out, c[0], fmt.Sprint(n[c[1]]))
		}
	}
	return append(out, "time", "0")
}

func nothingReadSuite(r *raftdiag.Report) suite {
	var lines []string
	for i, in := range r.Inputs {
		if i == maxInputs {
			lines = append(lines, fmt.Sprintf("and %s more inputs", phrase.Count(len(r.Inputs)-i)))
			break
		}
		line := fmt.Sprintf("%s: %s lines", capText(in.Source), phrase.Count(in.Lines))
		if in.Error != nil {
			line += ": " + capText(*in.Error)
		}
		lines = append(lines, line)
	}

	for i, n := range r.Notes {
		if i < maxNotes {
			lines = append(lines, capText(n))
		}
	}

	return suite{name: "raftdiag", cases: []testcase{{class: "raftdiag", name: "inputs", result: "error", kind: "nothing-read",
		message: "no input yielded a Raft event", body: strings.Join(lines, "\n")}}}
}

func groupSuite(h head) suite {
	g, a := h.group, h.answer
	name := visibleNameOr(g.Group, "group without a name")
	class := "raftdiag." + name
	s := suite{name: name, properties: []string{"verdict", string(g.Verdict), "summary", g.Summary, "state", string(a.State), "answer", screen.Summary(a)}}
	if text := describeFailure(g.TestRun); text != "" {
		s.properties = append(s.properties, "test", text)
	}

	decided := testcase{class: class, name: "decided", kind: string(raftdiag.Undecided)}
	if g.Verdict == raftdiag.Undecided {
		decided.result, decided.message, decided.body = "error", screen.Summary(a), strings.Join(h.plainLines(), "\n")
	}
	if g.Verdict == raftdiag.Fault && len(a.OpenPoints) > 0 { // the stall is proven, and no hypothesis takes its failure
		decided.result, decided.kind = "failure", string(raftdiag.Fault)
		decided.message, decided.body = screen.Summary(a), strings.Join(h.plainLines(), "\n")
	}

	s.cases = append(s.cases, decided)
	if d := answer.MainDeviation(g); d != nil && g.Verdict.Worse(raftdiag.Degraded) {
		s.cases = append(s.cases, testcase{class: class, name: "rule " + d.Rule, kind: d.Rule, result: "failure",
			message: screen.Summary(a), body: strings.Join(h.plainLines(), "\n")})
	}

	for _, f := range g.Hypotheses {
		c := testcase{class: class, name: visibleNameOr(answer.WithID(f.Name), "hypothesis without a name"), kind: f.Name, message: f.Summary}
		switch {
		case f.Verdict == raftdiag.Confirmed && f.Name == deref(a.FailurePoint) && !a.Unsafe:
			c.result, c.message, c.body = "failure", screen.Summary(a), strings.Join(h.plainLines(), "\n")
		case f.Verdict == raftdiag.Confirmed:
			c.result, c.body = "failure", failureBody(g, f)
		case answer.IsConsequence(g.WorstEpisode(), &f):
			c.result, c.message = "skipped", "a consequence of the failure point; "+c.message
		case f.Verdict == raftdiag.Unknown:
			c.result = "skipped"
			if f.Ask != "" {
				c.message += " (" + f.Ask + ")"
			}
		}
		s.cases = append(s.cases, c)
	}

	names := slices.Clone(stateNames)
	for _, v := range g.Violations {
		if !slices.Contains(names, v.Name) {
			names = append(names, v.Name)
		}
	}

	for _, name := range names {
		c := testcase{class: class, name: "impossible state " + name, kind: name}
		var bodies, messages []string
		for _, v := range g.Violations {
			if v.Name == name {
				c.result = "failure"
				messages = append(messages, capText(v.Summary))
				bodies = append(bodies, evidenceText(v.Evidence, v.Remedy))
			}
		}

		c.message, c.body = strings.Join(messages, "; "), strings.Join(bodies, "\n")
		if c.result != "" && name == deref(a.Cause) {
			c.message, c.body = screen.Summary(a), strings.Join(append(h.plainLines(), c.body), "\n")
		}
		s.cases = append(s.cases, c)
	}
	return s
}

// visibleNameOr returns name, or other if name has no visible characters.
func visibleNameOr(name, other string) string {
	if strings.TrimSpace(junitText(name)) == "" {
		return other
	}
	return name
}

// failureBody describes the episode that a failure point is reported with, or else the first of its episodes.
func failureBody(g *raftdiag.Group, f raftdiag.Finding) string {
	var e *raftdiag.Episode
	for i := range g.Episodes {
		o := &g.Episodes[i]
		isBetter := e == nil || o.Summary == f.Summary && e.Summary != f.Summary
		if o.FailurePoint != nil && *o.FailurePoint == f.Name && isBetter {
			e = o
		}
	}

	if e == nil || len(e.Causes) == 0 {
		return evidenceText(f.Evidence, "")
	}

	var parts []string
	for _, c := range e.Causes {
		head := "cause: " + capText(c.Name)
		if len(c.Nodes) > 0 {
			head += " (" + capText(phrase.Nodes(c.Nodes)) + ")"
		}
		parts = append(parts, head+": "+capText(c.Summary), evidenceText(c.Evidence, c.Remedy))
	}
	return strings.Join(parts, "\n")
}

func evidenceText(list []raftdiag.Quote, remedy string) string {
	var lines []string
	for i, q := range list {
		if i == maxQuotes {
			lines = append(lines, fmt.Sprintf("and %s more lines", phrase.Count(len(list)-i)))
			break
		}
		lines = append(lines, fmt.Sprintf("%s:%d: %s", capText(q.Source), q.Line, strings.TrimSpace(capText(q.Text))))
	}

	if remedy != "" {
		lines = append(lines, "what to do: "+capText(remedy))
	}
	return strings.Join(lines, "\n")
}

// junitTimestamp returns the earliest time of the inputs in the format of the JUnit schema.
func junitTimestamp(r *raftdiag.Report) string {
	var first time.Time
	for _, in := range r.Inputs {
		if in.First == nil {
			continue
		}
		if t, err := time.Parse(time.RFC3339Nano, *in.First); err == nil && (first.IsZero() || t.Before(first)) {
			first = t
		}
	}

	if first.IsZero() || first.Year() < 1 || first.Year() > 9999 {
		return ""
	}
	return first.UTC().Format("2006-01-02T15:04:05")
}

// junitText returns text that JUnit consumers accept: sanitised, capped, within the Basic
// Multilingual Plane and free of workflow commands.
func junitText(text string) string {
	text = capText(text)
	var b strings.Builder
	for _, r := range text {
		if r > 0xFFFF {
			fmt.Fprintf(&b, "<U+%X>", r)
			continue
		}
		b.WriteRune(r)
	}
	return logtext.Defuse(b.String())
}

type xmlWriter struct {
	b     bytes.Buffer
	depth int
}

func (x *xmlWriter) writeText(s string) {
	// Writing to a buffer does not fail.
	_ = xml.EscapeText(&x.b, []byte(s))
}

func (x *xmlWriter) startTag(name string, attrs []string) {
	x.b.WriteString(strings.Repeat("  ", x.depth) + "<" + name)
	for i := 0; i+1 < len(attrs); i += 2 {
		x.b.WriteString(" " + attrs[i] + `="`)
		x.writeText(junitText(attrs[i+1]))
		x.b.WriteByte('"')
	}
}

func (x *xmlWriter) openElement(name string, attrs ...string) {
	x.startTag(name, attrs)
	x.b.WriteString(">\n")
	x.depth++
}

func (x *xmlWriter) emptyElement(name string, attrs ...string) {
	x.startTag(name, attrs)
	x.b.WriteString("/>\n")
}

func (x *xmlWriter) closeElement(name string) {
	x.depth--
	x.b.WriteString(strings.Repeat("  ", x.depth) + "</" + name + ">\n")
}

func (x *xmlWriter) writeResult(c testcase) {
	attrs := []string{"message", c.message}
	if c.result != "skipped" {
		attrs = append(attrs, "type", c.kind)
	}
	if c.body == "" {
		x.emptyElement(c.result, attrs...)
		return
	}

	x.startTag(c.result, attrs)
	x.b.WriteByte('>')
	for i, line := range strings.Split(c.body, "\n") {
		if i > 0 {
			x.b.WriteByte('\n')
		}
		x.writeText(junitText(line))
	}
	x.b.WriteString("</" + c.result + ">\n")
}
