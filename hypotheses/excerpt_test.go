package hypotheses_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/report"
)

// tails are the last lines of a node's log before the fault was taken back, as people
// paste them from a terminal or a log collector.
func (r *recording) tails(l *log) (list []string) {
	end := 0
	for i, line := range l.lines {
		if l.at[i] < r.end() && line != "" {
			end = i + 1
		}
	}
	if end == 0 || l.at[end-1] <= r.start() {
		return nil
	}
	for _, n := range []int{10, 40} {
		var b strings.Builder
		for _, line := range l.lines[max(0, end-n):end] {
			b.WriteString("web-7 app[12]: " + line)
		}
		list = append(list, b.String())
	}
	return list
}

// shows reports whether a line of a text tells of an applied write or a change of members.
func shows(text string, line int64) bool {
	s := strings.Split(text, "\n")[line-1]
	return strings.Contains(s, "took too long") || strings.Contains(s, "member")
}

// brief is the first screen of a report.
func brief(t *testing.T, r *raftdiag.Report) string {
	t.Helper()
	var b strings.Builder
	if err := report.Brief(&b, r, report.Options{}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// A few lines of one node's log that end inside an incident, and show any of its
// trouble, are never healthy, and no report on them says that writes went on unless a
// line shows it: none of these systems logs that at its usual level, but for etcd's slow
// writes and changes of members.
func TestExcerpts(t *testing.T) {
	judged := 0
	for _, r := range recordings(t) {
		for _, l := range r.logs {
			for _, text := range r.tails(l) {
				path := filepath.Join(t.TempDir(), "excerpt.log")
				if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
				rep, trouble := diagnosed(t, []string{path}, r.start())
				for _, g := range rep.Groups {
					for _, e := range g.Episodes {
						if e.Served != nil && !shows(text, e.Served.Line) {
							t.Errorf("%s, %s: line %d is said to show a write", r.name, l.node, e.Served.Line)
						}
					}
				}
				if page := brief(t, rep); strings.Contains(strings.Join(strings.Fields(page), " "), "Writes committed") {
					if !slices.ContainsFunc(rep.Groups, func(g raftdiag.Group) bool {
						return slices.ContainsFunc(g.Episodes, func(e raftdiag.Episode) bool { return e.Served != nil })
					}) {
						t.Errorf("%s, %s: no line shows a write\n%s", r.name, l.node, page)
					}
				}
				if !trouble {
					continue
				}
				judged++
				if name := fmt.Sprintf("%s, %s, the last %d lines", r.name, l.node, strings.Count(text, "\n")); is(rep, raftdiag.Healthy) {
					t.Errorf("%s: healthy\n%s", name, text)
				}
			}
		}
	}
	if judged == 0 {
		t.Error("no excerpt shows any trouble")
	}
}
