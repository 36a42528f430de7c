package agree

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"html"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/picture"
	"github.com/raftdiag/raftdiag/report"
	"github.com/raftdiag/raftdiag/report/screen"
)

// An output is one format, and how much of the answer it must show.
type output struct {
	name string
	read func(*model.Report) (string, error) // returns the text that a user sees

	isOneScreen bool             // it may shorten the counts, the cause and the next step
	silentUpTo  model.RunVerdict // it need not report a group with this verdict or a better one
}

var outputs = []output{
	{name: "text", read: written(report.Brief), isOneScreen: true},
	{name: "full", read: written(report.Text)},
	{name: "markdown", read: readFirstPage},
	{name: "html", read: readHTML},
	{name: "junit", read: readJUnit, silentUpTo: model.Degraded},
	{name: "sarif", read: readSARIF, silentUpTo: model.Healthy},
	{name: "github", read: readAnnotations, silentUpTo: model.Healthy},
}

func checkOutputs(s *subject) (breaches []string, applies bool) {
	if err := compareOutputs(s.report, outputs); err != nil {
		breaches = append(breaches, err.Error())
	}
	return breaches, true
}

// CheckOutputs checks that every format shows the label, the headline, the rows, the cause and the next step of a report's answer,
// in the same words, and contradicts none of them.
// The caller supplies the text of the MCP server, so that the module of the examples does not depend on its SDK.
func CheckOutputs(r *model.Report, readMCP func(*model.Report) (string, error)) error {
	return compareOutputs(r, append(slices.Clip(outputs), output{name: "mcp", read: readMCP, isOneScreen: true}))
}

func compareOutputs(r *model.Report, outputs []output) (err error) {
	if r.Answer == nil {
		return nil
	}

	g := &model.Group{Verdict: model.Healthy}
	if i := slices.IndexFunc(r.Groups, func(g model.Group) bool { return g.Group == r.Answer.Group }); i >= 0 {
		g = &r.Groups[i]
	}
	s := screen.New(r, r.Answer, g, screen.Options{})

	for _, o := range outputs {
		text, readErr := o.read(r)
		if readErr != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", o.name, readErr))
			continue
		}
		if o.silentUpTo != "" && !g.Verdict.Worse(o.silentUpTo) {
			continue
		}

		words := toWords(text)
		for _, want := range listStatements(r.Answer, s, o.isOneScreen) {
			want = screen.HexIDs(g).Replace(want)
			if !strings.Contains(words, toWords(want)) && !strings.Contains(words, toWords(screen.ShortenIDs(g).Replace(want))) {
				err = errors.Join(err, fmt.Errorf("%s lacks %q:\n%s", o.name, want, text))
				break
			}
		}

		if found := markedRow.FindString(text); found != "" && len(r.Groups) == 1 && r.Answer.IsNoStall() {
			err = errors.Join(err, fmt.Errorf("%s has %q, although the finding is not a stall", o.name, found))
		}
		if found := secondVerdict.FindString(text); found != "" && len(r.Groups) == 1 && r.Answer.Hypotheses != nil {
			err = errors.Join(err, fmt.Errorf("%s has a verdict beside the row: %q", o.name, found))
		}
	}
	return err
}

var markedRow = regexp.MustCompile(`[✓✗?][ |*]+H[1-5]`)

// secondVerdict matches a row of the full report's table about one of H1 to H5.
var secondVerdict = regexp.MustCompile(`(?m)^  (confirmed|ruled out|not reached|unknown) +H[1-5] .*`)

// listStatements returns what an output must say. The label and the rows come from the answer, and not from its screen.
func listStatements(a *model.Answer, s *screen.Screen, isOneScreen bool) []string {
	label := strings.NewReplacer("FINE", "OK", "OPEN", "UNKNOWN").Replace(strings.ToUpper(string(a.State)))
	if a.Unsafe {
		label = "UNSAFE"
	}

	list := []string{label + " " + strings.TrimSuffix(a.Headline, ".")}
	for _, row := range a.Hypotheses {
		text := symbols[row.Mark] + " " + row.ID
		if !isOneScreen {
			text += " " + row.Step + " " + row.Counts
		}
		if !row.IsInapplicable {
			list = append(list, text)
		}
	}

	if s.Next != nil || len(s.Pointers) > 0 {
		list = append(list, "next step")
	}
	if isOneScreen {
		return list
	}

	list = append(append(list, s.Headline), s.Lines...)
	if s.Next != nil {
		list = append(list, s.Next.Title)
	} else if len(s.Pointers) > 0 {
		list = append(list, s.Procedures[s.Pointers[0].Procedure-1].Title)
	}
	return list
}

// toWords keeps the letters, the digits and the marks of a text, which no format's layout or escaping changes.
func toWords(text string) string {
	return strings.Map(func(c rune) rune {
		if unicode.IsLetter(c) || unicode.IsDigit(c) || strings.ContainsRune("✓✗?", c) {
			return unicode.ToLower(c)
		}
		return -1
	}, text)
}

func written(write func(io.Writer, *model.Report, report.Options) error) func(*model.Report) (string, error) {
	return func(r *model.Report) (string, error) {
		var b strings.Builder
		err := write(&b, r, report.Options{Width: 80})
		return b.String(), err
	}
}

// readFirstPage returns the part of the Markdown that is not folded.
func readFirstPage(r *model.Report) (string, error) {
	text, err := written(report.PostMortem)(r)
	if n := strings.Count(text, "\n<details>"); err == nil && n != 1 {
		err = fmt.Errorf("%d folds", n)
	}

	text, _, _ = strings.Cut(text, "\n<details>")
	return html.UnescapeString(text), err
}

// readHTML returns the texts of the model that the page's script shows at its top.
func readHTML(r *model.Report) (string, error) {
	m := picture.Build(picture.Input{Report: r})
	s := m.Screen

	texts := append([]string{m.Label, m.Headline}, s.Lines...)
	for _, h := range s.Hypotheses {
		texts = append(texts, h.Mark.Glyph(), h.ID, h.Name, h.Counts)
	}
	if s.Next != nil {
		texts = append(texts, "Next step", s.Next.Title)
	}
	for _, p := range s.Pointers {
		texts = append(texts, "Next step", p.Text)
	}
	return strings.Join(texts, "\n"), nil
}

// readJUnit returns the bodies of the failures and errors. It checks that a faulty group has one failure, and no group more.
func readJUnit(r *model.Report) (text string, err error) {
	var b strings.Builder
	if err := report.JUnit(&b, r); err != nil {
		return "", err
	}

	var doc struct {
		Suites []struct {
			Failures []string `xml:"testcase>failure"`
			Errors   []string `xml:"testcase>error"`
		} `xml:"testsuite"`
	}
	if err := xml.Unmarshal([]byte(b.String()), &doc); err != nil {
		return "", err
	}

	for i, s := range doc.Suites {
		g, bodies := &r.Groups[i], slices.Concat(s.Failures, s.Errors)
		mustFail := g.Verdict == model.Fault || g.Verdict == model.Unsafe || len(r.Groups) == 1 && g.TestRun.Outcome == model.TestFailed
		if len(bodies) > 1 || mustFail && len(s.Failures) == 0 {
			return "", fmt.Errorf("group %q with the verdict %s has %d failures and %d errors", g.Group, g.Verdict, len(s.Failures), len(s.Errors))
		}
		text += strings.Join(bodies, "\n")
	}
	return text, nil
}

// readSARIF returns the messages of the results.
func readSARIF(r *model.Report) (text string, err error) {
	data, err := written(report.SARIF)(r)
	if err != nil {
		return "", err
	}

	var log struct {
		Runs [1]struct {
			Results []struct{ Message struct{ Text string } }
		}
	}
	err = json.Unmarshal([]byte(data), &log)
	for _, x := range log.Runs[0].Results {
		text += x.Message.Text + "\n"
	}
	return text, err
}

func readAnnotations(r *model.Report) (string, error) {
	text, err := written(report.GitHub)(r)
	return strings.NewReplacer("%0A", "\n", "%25", "%").Replace(text), err
}
