package report

import (
	"fmt"
	"strings"

	"github.com/raftdiag/raftdiag"
)

// toDecide is what would decide a group whose verdict is open: what is worst in it,
// or else the group as a whole.
func toDecide(g *raftdiag.Group) *raftdiag.Question {
	if e := worst(g); e != nil && e.ToDecide != nil {
		return e.ToDecide
	}
	return g.ToDecide
}

// askWords says where to run the command of a question and what to do with its
// output.
func askWords(q *raftdiag.Question) string {
	text := "Run this on " + q.On + "; it takes " + q.Takes + ". "
	if q.Read {
		return text + "Give the output to raftdiag beside the logs:"
	}
	return text + "It shows " + q.Shows + ":"
}

// question writes what would decide what is open, with the command whole so that it
// can be copied.
func (p *page) question(q *raftdiag.Question) {
	if q == nil || q.Run == "" {
		return
	}
	p.section("What would decide it")
	p.wrap([]span{say(normal, "    ")}, say(normal, askWords(q)))
	p.line(say(normal, "       "), span{text: Safe(q.Run), tone: good, whole: true})
	for _, x := range questionRows(q) {
		p.wrap([]span{say(normal, "       "+pad(x[0], 10))}, say(normal, x[1]))
	}
	if q.Collect != "" {
		p.wrap([]span{say(normal, "    ")}, say(normal, collectWords))
		p.line(say(normal, "       "), span{text: Safe(q.Collect), tone: good, whole: true})
	}
}

const collectWords = "This prints a script that gathers such outputs and the logs from all nodes:"

func (d *document) question(q *raftdiag.Question, h string) {
	if q == nil || q.Run == "" {
		return
	}
	text := prose(askWords(q))
	var rows []string
	for _, x := range questionRows(q) {
		rows = append(rows, fmt.Sprintf("- %s: %s", x[0], prose(x[1])))
	}
	d.block(h+" What would decide it", text, codeBlock(Safe(q.Run)), strings.Join(rows, "\n"))
	if q.Collect != "" {
		d.block(collectWords, codeBlock(Safe(q.Collect)))
	}
}

// questionRows are the details of a question's command.
func questionRows(q *raftdiag.Question) [][2]string {
	var rows [][2]string
	if q.Read {
		rows = append(rows, [2]string{"shows", q.Shows})
	}
	if len(q.Decides) > 0 {
		rows = append(rows, [2]string{"decides", strings.Join(q.Decides, ", ")})
	}
	if q.Heed != "" {
		rows = append(rows, [2]string{"heed", q.Heed})
	}
	return rows
}

// repairs are the remedies without those that only ask, where a question does.
func repairs(e *raftdiag.Episode) []raftdiag.Remedy {
	var out []raftdiag.Remedy
	for _, m := range e.Remedies {
		if m.Cause != "" || e.ToDecide == nil || e.ToDecide.Run == "" {
			out = append(out, m)
		}
	}
	return out
}
