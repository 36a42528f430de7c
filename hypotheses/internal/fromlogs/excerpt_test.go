package fromlogs

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// tails returns the last lines of a node's log before the fault was removed, as users would paste them.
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

// shows reports whether the text has an applied write or a membership change.
func shows(text string, line int64) bool {
	s := strings.Split(text, "\n")[line-1]
	return strings.Contains(s, "took too long") || strings.Contains(s, "member")
}

// brief is the first screen of a report.
func brief(t *testing.T, r *model.Report) string {
	t.Helper()
	var b strings.Builder
	if err := report.Brief(&b, r, report.Options{}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// An excerpt that ends during an incident and has any of its errors is never healthy. Its report claims that writes
// continued only if a line shows it; at default log levels, only etcd's slow writes and membership changes do.
func TestExcerpts(t *testing.T) {
	judged := 0
	for _, r := range recordings(t) {
		for _, l := range r.logs {
			for _, text := range r.tails(l) {
				path := filepath.Join(t.TempDir(), "excerpt.log")
				if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
					t.Fatal(err)
				}
				rep, hasErrors := diagnosed(t, []string{path}, r.start())
				for _, g := range rep.Groups {
					for _, e := range g.Episodes {
						if e.Served != nil && !shows(text, e.Served.Line) {
							t.Errorf("%s, %s: line %d is said to show a write in\n%s", r.name, l.node, e.Served.Line, text)
						}
					}
				}
				if page := brief(t, rep); strings.Contains(strings.Join(strings.Fields(page), " "), "Writes committed") {
					if !slices.ContainsFunc(rep.Groups, func(g model.Group) bool {
						return slices.ContainsFunc(g.Episodes, func(e model.Episode) bool { return e.Served != nil })
					}) {
						t.Errorf("%s, %s: no line shows a write\n%s", r.name, l.node, page)
					}
				}
				if !hasErrors {
					continue
				}
				judged++
				if is(rep, model.Healthy) {
					t.Errorf("%s, %s, the last %d lines: healthy\n%s", r.name, l.node, strings.Count(text, "\n"), text)
				}
			}
		}
	}
	if judged == 0 {
		t.Error("no excerpt shows any trouble")
	}
}
