package report_test

import (
	"bytes"
	"encoding/json"
	"io"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/charmbracelet/lipgloss"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/dev/sweep"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

func text(t *testing.T, r *model.Report, o report.Options) string {
	t.Helper()
	var b bytes.Buffer
	if err := report.Text(&b, r, o); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// decided gives a sample the answers that package diagnose would.
func decided(r *model.Report) *model.Report {
	hypotheses.Decide(r)
	return r
}

func viewOf(events []model.Saying, transcripts ...model.Transcript) *report.TimelineView {
	view := &report.TimelineView{Events: events}
	for _, t := range transcripts {
		part := report.TimelinePart{Transcript: &t}
		view.Parts = append(view.Parts, part)
	}
	return view
}

// Each sample report matches its golden file in every format.
func TestGolden(t *testing.T) {
	for _, s := range samples {
		t.Run(s.name, func(t *testing.T) {
			r := decided(s.make())
			golden(t, "testdata/"+s.name+".txt", []byte(text(t, r, report.Options{Width: 100, Version: "1.0"})))
			golden(t, "testdata/"+s.name+"-80.txt", []byte(text(t, r, report.Options{Width: 80})))
			var b bytes.Buffer
			if err := report.Brief(&b, r, report.Options{Width: 80, Command: "raftdiag analyze"}); err != nil {
				t.Fatal(err)
			}
			golden(t, "testdata/"+s.name+"-brief.txt", b.Bytes())
			b.Reset()
			if err := report.PostMortem(&b, r, report.Options{}); err != nil {
				t.Fatal(err)
			}
			golden(t, "testdata/"+s.name+".md", b.Bytes())
			if s.name == "many" {
				return // megabytes of XML and JSON show nothing new
			}
			b.Reset()
			if err := report.JUnit(&b, r); err != nil {
				t.Fatal(err)
			}
			golden(t, "testdata/"+s.name+".xml", b.Bytes())
			b.Reset()
			if err := report.JSON(&b, s.make()); err != nil {
				t.Fatal(err)
			}
			golden(t, "testdata/"+s.name+".json", b.Bytes())
		})
	}
	for name, write := range map[string]func(io.Writer, *model.Report, report.Options) error{"github": report.GitHub, "sarif": report.SARIF} {
		r := decided(lostAnswers())
		var b bytes.Buffer
		if err := write(&b, r, report.Options{Version: "1.0"}); err != nil {
			t.Fatal(err)
		}
		golden(t, "testdata/lost-answers."+name, b.Bytes())
	}
	golden(t, "testdata/lost-answers-ascii-40.txt", []byte(text(t, decided(lostAnswers()), report.Options{Width: 40, ASCII: true})))
	golden(t, "testdata/dead-voters-ascii.txt", []byte(text(t, decided(deadVoters()), report.Options{Width: 100, ASCII: true})))
	golden(t, "testdata/lost-answers-color.txt", []byte(text(t, decided(lostAnswers()), report.Options{Width: 80, Color: true})))
	for _, w := range []int{80, 130} {
		var b bytes.Buffer
		if err := viewOf(sayings(), transcript()).WriteFull(&b, report.Options{Width: w}); err != nil {
			t.Fatal(err)
		}
		golden(t, "testdata/timeline-"+strconv.Itoa(w)+".txt", b.Bytes())
	}
}

// Every output begins with the same answer, whatever the width.
func TestHead(t *testing.T) {
	for _, s := range sweep.Every(3, samples) {
		r := decided(s.make())
		if r.Verdict == nil {
			if r.Answer != nil {
				t.Errorf("%s: nothing was read, and there is an answer", s.name)
			}
			continue
		}
		word := strings.NewReplacer("FINE", "OK", "OPEN", "UNKNOWN").Replace(strings.ToUpper(string(r.Answer.State)))
		if r.Answer.Unsafe {
			word = "UNSAFE"
		}
		for width := 40; width <= 200; width += 40 {
			head := strings.Join(strings.Fields(text(t, r, report.Options{Width: width})), " ")
			if !strings.HasPrefix(head, word+" "+r.Answer.Headline) || !strings.Contains(head, "Verdict: "+string(*r.Verdict)) {
				t.Errorf("%s at %d: the head is %s", s.name, width, head)
			}
		}
		for name, write := range map[string]func(io.Writer) error{
			"brief":    func(w io.Writer) error { return report.Brief(w, r, report.Options{Width: 200}) },
			"markdown": func(w io.Writer) error { return report.PostMortem(w, r, report.Options{}) },
			"junit":    func(w io.Writer) error { return report.JUnit(w, r) },
			"sarif":    func(w io.Writer) error { return report.SARIF(w, r, report.Options{}) },
			"github":   func(w io.Writer) error { return report.GitHub(w, r, report.Options{}) },
		} {
			var b bytes.Buffer
			if err := write(&b); err != nil {
				t.Fatal(err)
			}
			isSilent := name == "github" && *r.Verdict == model.Healthy
			if !isSilent && !strings.Contains(strings.Join(strings.Fields(b.String()), " "), r.Answer.Headline) {
				t.Errorf("%s: %s lacks %q", s.name, name, r.Answer.Headline)
			}
		}
	}
}

func screen(t *testing.T, r *model.Report, width int) string {
	t.Helper()
	var b bytes.Buffer
	if err := report.Brief(&b, r, report.Options{Width: width, Command: "raftdiag analyze"}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// The first screen has at most 22 rows, none wider than the page, and names the first step if there is a problem.
func TestBriefFits(t *testing.T) {
	for _, s := range samples {
		r := decided(s.make())
		for width := 80; width <= 200; width += 20 {
			out := screen(t, r, width)
			if n := strings.Count(out, "\n"); n > 22 || lipgloss.Width(out) > width {
				t.Errorf("%s at %d: %d lines of up to %d columns:\n%s", s.name, width, n, lipgloss.Width(out), out)
			}
			if r.Answer == nil || r.Answer.State == model.Fine {
				continue
			}
			want := []string{"--full"}
			if r.Answer.State != model.Recovered {
				want = append(want, "\nNext step: ")
			}
			if len(r.Answer.Proof) > 0 {
				want = append(want, "\nEvidence\n", ".log:")
			}
			for _, w := range want {
				if !strings.Contains(out, w) {
					t.Errorf("%s at %d: no %q in\n%s", s.name, width, w, out)
				}
			}
		}
	}
}

// The screen keeps the reason of the quoted line. It shows a procedure whole if that fits and destroys nothing,
// and else none of its commands. The full report has every step once.
func TestProcedureIsWholeOrPointer(t *testing.T) {
	long := "etcdctl " + strings.Repeat("--flag=value ", 12) + "endpoint status"
	for _, c := range []struct {
		steps, shown int
		destroys     string
	}{{2, 2, ""}, {12, 0, ""}, {2, 0, "the last writes"}} {
		a := &model.Answer{State: model.Down, Cause: ptr("disk-full"), Certainty: model.Possible, Headline: "m2 is not running.",
			Because: "Its disk is full.", Steps: []model.AnswerStep{{Says: "Repair it.", When: ptr("the disk is full"),
				Destroys: c.destroys != "",
				Heading:  &model.Heading{Title: "Repair it.", Destroys: c.destroys}}},
			Proof: []model.Quote{quote("m2.log", 812, "", "2025-10-20 12:00:05.1 E | "+strings.Repeat("failed to save: ", 80)+"ENOSPC")}}
		for i := range c.steps {
			a.Steps = append(a.Steps, model.AnswerStep{Says: "Take step " + strconv.Itoa(i) + ".", Run: []string{long}, IsPart: true,
				When: a.Steps[0].When, Destroys: c.destroys != ""})
		}
		g := group("", model.Fault, "x")
		g.Answer = a
		r := decided(run(model.Fault, "x", g))
		out, rows := screen(t, r, 80), 0
		for line := range strings.Lines(out) {
			rows += (len([]rune(line))-2)/80 + 1
		}
		words := strings.Join(strings.Fields(out), " ")
		isPointer := strings.Contains(words, "See procedure") || strings.Contains(words, "The full report has")
		if rows > 22 || strings.Count(out, " "+long+"\n") != c.shown || isPointer != (c.shown == 0) || strings.Contains(out, "12:00:05") {
			t.Errorf("%+v takes %d rows:\n%s", c, rows, out)
		}
		for _, want := range []string{"Possible cause: its disk is full.", "ENOSPC", "the disk is full, repair it.", c.destroys} {
			if !strings.Contains(words, want) {
				t.Errorf("no %q in\n%s", want, out)
			}
		}
		if full := text(t, r, report.Options{}); strings.Count(full, long) != c.steps {
			t.Errorf("steps are missing in\n%s", full)
		}
	}
}

// A report without answers says so, and gets no verdict from its rendering.
func TestReportWithoutAnswer(t *testing.T) {
	r := deadVoters()
	if got := screen(t, r, 80); !strings.HasPrefix(got, "UNKNOWN") || !strings.Contains(got, "This report has no answer.") {
		t.Errorf("got\n%s", got)
	}
	if r.Answer != nil || r.Groups[0].Answer != nil {
		t.Error("rendering changes the report")
	}
}

type linker struct{}

func (linker) Link(source string, _ int64) string { return "file:///" + source }

// Positions link to their files if the caller supplies URLs.
func TestLinks(t *testing.T) {
	for _, write := range []func(io.Writer, *model.Report, report.Options) error{report.Text, report.Brief} {
		var with, without bytes.Buffer
		if err := write(&with, decided(lostAnswers()), report.Options{Width: 100, Links: linker{}}); err != nil {
			t.Fatal(err)
		}
		if err := write(&without, decided(lostAnswers()), report.Options{Width: 100}); err != nil {
			t.Fatal(err)
		}
		const open, end = "\x1b]8;;file:///node2.log\x1b\\", "\x1b]8;;\x1b\\"
		if !strings.Contains(with.String(), open+"node2.log:") {
			t.Errorf("no link in\n%q", with.String())
		}
		bare := regexp.MustCompile("\x1b\\]8;;[^\x1b]*\x1b\\\\").ReplaceAllString(with.String(), "")
		if bare != without.String() || strings.Count(with.String(), end)*2 != strings.Count(with.String(), "\x1b]8;;") {
			t.Errorf("links change the text:\n%s\n%s", bare, without.String())
		}
	}
}

// No line is wider than the page, at any width.
func TestWidth(t *testing.T) {
	for _, s := range samples {
		for width := 40; width <= 200; width += sweep.Size(20, 1+width/40) {
			if s.name == "many" && width%40 != 0 {
				continue
			}
			r := decided(s.make())
			shorten(reflect.ValueOf(r).Elem(), "")
			for _, line := range strings.Split(text(t, r, report.Options{Width: width}), "\n") {
				if n := lipgloss.Width(line); n > width {
					t.Errorf("%s: %d columns at width %d: %s", s.name, n, width, line)
				}
			}
		}
	}
	for width := 40; width <= 200; width++ {
		var b bytes.Buffer
		if err := viewOf(sayings(), transcript()).WriteFull(&b, report.Options{Width: width}); err != nil {
			t.Fatal(err)
		}
		for _, line := range strings.Split(b.String(), "\n") {
			if n := lipgloss.Width(line); n > width {
				t.Errorf("timeline: %d columns at width %d: %s", n, width, line)
			}
		}
	}
}

// A report survives a JSON round trip, and nil lists are written as empty ones.
func TestJSONRoundTrip(t *testing.T) {
	for _, s := range samples {
		want := s.make()
		var b bytes.Buffer
		if err := report.JSON(&b, want); err != nil {
			t.Fatal(err)
		}
		var got model.Report
		if err := json.Unmarshal(b.Bytes(), &got); err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(&got, want) {
			t.Errorf("%s differs", s.name)
		}
	}
	var b bytes.Buffer
	if err := report.JSON(&b, &model.Report{Groups: []model.Group{{}}}); err != nil {
		t.Fatal(err)
	}
	if got := b.String(); strings.Count(got, "null") != 2 {
		t.Errorf("only the verdict and the answer are null in %s", got)
	}
}
