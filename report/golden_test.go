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

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/report"
)

func text(t *testing.T, r *raftdiag.Report, o report.Options) string {
	t.Helper()
	var b bytes.Buffer
	if err := report.Text(&b, r, o); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// Each sample report in each form is as the file in testdata has it.
func TestGolden(t *testing.T) {
	for _, s := range samples {
		t.Run(s.name, func(t *testing.T) {
			r := s.make()
			golden(t, "testdata/"+s.name+".txt", []byte(text(t, r, report.Options{Width: 100, Version: "1.0"})))
			golden(t, "testdata/"+s.name+"-80.txt", []byte(text(t, r, report.Options{Width: 80})))
			var b bytes.Buffer
			if err := report.Brief(&b, r, report.Options{Width: 80, Command: "raftdiag analyze"}); err != nil {
				t.Fatal(err)
			}
			golden(t, "testdata/"+s.name+"-brief.txt", b.Bytes())
			b.Reset()
			if err := report.Markdown(&b, r); err != nil {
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
			if err := report.JSON(&b, r); err != nil {
				t.Fatal(err)
			}
			golden(t, "testdata/"+s.name+".json", b.Bytes())
		})
	}
	for name, write := range map[string]func(io.Writer, *raftdiag.Report, report.Options) error{"github": report.GitHub, "sarif": report.SARIF} {
		r := lostAnswers()
		report.Headlines(r)
		var b bytes.Buffer
		if err := write(&b, r, report.Options{Version: "1.0"}); err != nil {
			t.Fatal(err)
		}
		golden(t, "testdata/lost-answers."+name, b.Bytes())
	}
	golden(t, "testdata/lost-answers-ascii-40.txt", []byte(text(t, lostAnswers(), report.Options{Width: 40, ASCII: true})))
	golden(t, "testdata/dead-voters-ascii.txt", []byte(text(t, deadVoters(), report.Options{Width: 100, ASCII: true})))
	golden(t, "testdata/lost-answers-color.txt", []byte(text(t, lostAnswers(), report.Options{Width: 80, Color: true})))
	for _, w := range []int{80, 130} {
		var b bytes.Buffer
		if err := report.Timeline(&b, []raftdiag.Transcript{transcript()}, sayings(), report.Options{Width: w}); err != nil {
			t.Fatal(err)
		}
		golden(t, "testdata/timeline-"+strconv.Itoa(w)+".txt", b.Bytes())
	}
}

// In the first five lines stand the verdict, the group, the beginning and what
// to do, whatever the width.
func TestHead(t *testing.T) {
	for _, s := range samples {
		for width := 40; width <= 200; width += 20 {
			out := text(t, s.make(), report.Options{Width: width})
			head, _, _ := strings.Cut(out, "\n\n")
			lines := strings.Split(head, "\n")
			if len(lines) > 5 {
				t.Errorf("%s at %d: the head has %d lines:\n%s", s.name, width, len(lines), head)
			}
			want := []string{"where  ", "do     "}
			r := s.make()
			switch {
			case r.Verdict == nil:
				want = append(want, "NOTHING READ")
			case *r.Verdict == raftdiag.Healthy:
				want = append(want, "HEALTHY  no fault found")
			default:
				want = append(want, strings.ToUpper(string(*r.Verdict)), "since  ", ".log:")
			}
			for _, w := range want {
				if !strings.Contains(head, w) {
					t.Errorf("%s at %d: no %q in the head:\n%s", s.name, width, w, head)
				}
			}
		}
	}
}

// The first screen has fewer than 20 lines, from 60 columns on none is wider than
// the page but positions and commands, and it names verdict, beginning and proof.
func TestBriefFits(t *testing.T) {
	for _, s := range samples {
		r := s.make()
		report.Headlines(r)
		for width := 80; width <= 200; width += 20 {
			var b bytes.Buffer
			if err := report.Brief(&b, r, report.Options{Width: width, Command: "raftdiag analyze"}); err != nil {
				t.Fatal(err)
			}
			out := b.String()
			lines := strings.Split(strings.TrimSuffix(out, "\n"), "\n")
			if len(lines) > 19 {
				t.Errorf("%s at %d: %d lines:\n%s", s.name, width, len(lines), out)
			}
			for _, l := range lines {
				if lipgloss.Width(l) > width {
					t.Errorf("%s at %d: a line of %d columns:\n%s", s.name, width, lipgloss.Width(l), out)
				}
			}
			if r.Verdict == nil || *r.Verdict == raftdiag.Healthy {
				continue
			}
			for _, w := range []string{strings.ToUpper(string(*r.Verdict)), "\nsince ", ".log:", "--full"} {
				if !strings.Contains(out, w) {
					t.Errorf("%s at %d: no %q in\n%s", s.name, width, w, out)
				}
			}
		}
	}
}

type linker struct{}

func (linker) Link(source string, _ int64) string { return "file:///" + source }

// Positions lead to their files where the caller knows their addresses.
func TestLinks(t *testing.T) {
	for _, write := range []func(io.Writer, *raftdiag.Report, report.Options) error{report.Text, report.Brief} {
		var with, without bytes.Buffer
		if err := write(&with, lostAnswers(), report.Options{Width: 100, Links: linker{}}); err != nil {
			t.Fatal(err)
		}
		if err := write(&without, lostAnswers(), report.Options{Width: 100}); err != nil {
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
		for width := 40; width <= 200; width++ {
			if s.name == "many" && width%40 != 0 {
				continue
			}
			r := s.make()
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
		if err := report.Timeline(&b, []raftdiag.Transcript{transcript()}, sayings(), report.Options{Width: width}); err != nil {
			t.Fatal(err)
		}
		for _, line := range strings.Split(b.String(), "\n") {
			if n := lipgloss.Width(line); n > width {
				t.Errorf("timeline: %d columns at width %d: %s", n, width, line)
			}
		}
	}
}

// What JSON writes reads back as the report that was written, and lists that
// are nil are written as empty ones.
func TestJSONRoundTrip(t *testing.T) {
	for _, s := range samples {
		want := s.make()
		var b bytes.Buffer
		if err := report.JSON(&b, want); err != nil {
			t.Fatal(err)
		}
		var got raftdiag.Report
		if err := json.Unmarshal(b.Bytes(), &got); err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(&got, want) {
			t.Errorf("%s differs", s.name)
		}
	}
	var b bytes.Buffer
	if err := report.JSON(&b, &raftdiag.Report{Groups: []raftdiag.Group{{}}}); err != nil {
		t.Fatal(err)
	}
	if got := b.String(); strings.Count(got, "null") != 2 {
		t.Errorf("only the verdict and the answer are null in %s", got)
	}
}
