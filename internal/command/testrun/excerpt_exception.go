package testrun

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/model"
)

// A framework that catches the exception of a handler logs it through package logging, which pytest captures apart from the nodes' own
// stream. That copy has no time, so no judge can place it among their lines.

var (
	pythonFrame = regexp.MustCompile(`^  File "(.+)", line (\d+)`)
	// pythonBug matches the exceptions that no lost connection or stopped node raises.
	pythonBug = regexp.MustCompile(`^(Name|Attribute|Type|Key|Index|UnboundLocal|ZeroDivision|Assertion)Error\b`)
)

// findLoggedException returns the last line of the first traceback that shows a bug, with its innermost frame in Says, or nil.
func findLoggedException(p *excerpt) (found *model.Quote, err error) {
	site := ""
	err = p.eachLine(func(line []byte, number int64) {
		switch m := pythonFrame.FindSubmatch(line); {
		case m != nil:
			site = path.Base(string(m[1])) + ":" + string(m[2])
		case len(line) == 0 || line[0] == ' ':
		case found == nil && site != "" && pythonBug.Match(line):
			found = &model.Quote{Source: p.Name, Line: number, Text: strings.TrimSpace(string(line)), Says: site}
		default:
			site = ""
		}
	})
	return found, err
}

// noteException adds a note on an exception, which may be nil, unless the answer quotes it.
func (r *judgedRun) noteException(q *model.Quote) {
	if q == nil || slices.ContainsFunc(r.report.Answer.Proof, func(o model.Quote) bool { return strings.Contains(o.Text, q.Text) }) {
		return
	}

	const longest = 200 // bytes; a message may have a whole entry
	text := strings.ToValidUTF8(q.Text[:min(len(q.Text), longest)], "")
	r.report.Notes = slices.Insert(r.report.Notes, 0, fmt.Sprintf("during %s, %s raised %s", r.Name, q.Says, text))
}
