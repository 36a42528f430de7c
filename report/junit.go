package report

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/redact"
)

// JUnit writes the report as JUnit XML that also fits the schema of Jenkins' xUnit plugin. Each group is a suite, with a
// case for each hypothesis and each violation. One case fails for each faulty group, or else for each failed run of a test,
// and carries the first screen. Ruled-out hypotheses pass, and all other findings are skipped.
//
// The case "decided" has an error if any other group is undecided, because skipped cases alone would look green. A report
// without any Raft event is a single case with an error.
func JUnit(w io.Writer, r *model.Report) error {
	r = redact.ShownReport(r)
	suites := listSuites(headOf(r))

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
	isFound               bool // the rule is broken, the hypothesis holds or the state occurred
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

// junitTimestamp returns the earliest time of the inputs in the format of the JUnit schema.
func junitTimestamp(r *model.Report) string {
	var first time.Time
	for _, in := range r.Inputs {
		if in.First == nil {
			continue
		}
		if t, err := time.Parse(time.RFC3339Nano, *in.First); err == nil && (first.IsZero() || t.Before(first)) {
			first = t
		}
	}

	if first.IsZero() || first.Year() < 1 || first.Year() > 9999 || phrase.Counter(first) != "" {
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
