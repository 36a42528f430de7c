package parser

import (
	"fmt"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
)

// This file words the table of statements, for raftdiag formats and the MCP server. The texts quote logs, and are not sanitised.

// Describe returns the name of a statement, its meaning and its trust: "sending" (MsgApp) is read as sent MsgApp, verified.
func (x *Statement) Describe() string {
	name := fmt.Sprintf("%q", x.Text)
	if x.Label != "" {
		name += " (" + x.Label + ")"
	}

	switch meaning := strings.TrimSpace(x.Kind + " " + x.Type); {
	case x.IsRepeat:
		return name + " is left out, since another kind of line shows the same"
	case x.IsDocumented:
		return name + " is read as " + meaning + ", exactly"
	case x.Kind == "":
		return name + " is not read"
	case x.IsVerified:
		return name + " is read as " + meaning + ", verified"
	default:
		return name + " is read as " + meaning + ", by its words alone"
	}
}

// Details returns a row each for the sample, the nodes, the fields and the problem of a statement, as far as it has them. The
// sample is cut to at most sampleRunes.
func (x *Statement) Details(sampleRunes int) (rows []string) {
	var used, unused, writers []string
	for _, f := range x.Fields {
		if f.Meaning == "" {
			unused = append(unused, f.Key)
		} else {
			used = append(used, f.Key+"="+f.Meaning)
		}
	}
	for _, w := range x.Writers {
		text := fmt.Sprintf("%s: %d", w.Node, w.Lines)
		if w.Last != model.NoStamp {
			text += " until " + phrase.FormatTime(w.Last.Time(), time.TimeOnly)
		}
		writers = append(writers, text)
	}

	sample := []rune(x.Sample)
	if len(sample) > sampleRunes {
		sample = append(sample[:sampleRunes], '…')
	}

	for _, row := range [][2]string{{"sample", string(sample)}, {"nodes", strings.Join(writers, ", ")}, {"fields", strings.Join(used, ", ")},
		{"not used", strings.Join(unused, ", ")}, {"problem", x.Problem}} {
		if row[1] != "" {
			rows = append(rows, row[0]+": "+row[1])
		}
	}
	return rows
}

// TableOf returns the statements of all logs, and the verification of their reading.
func TableOf(logs []Coverage) (list []Statement, v Verification) {
	var lists [][]Statement
	for _, c := range logs {
		lists = append(lists, c.Statements)
		if c.Reading.IsOfProgram {
			v = c.Reading
		}
	}
	return joinStatements(lists...), v
}

// Names returns the stages in the order of a write, each as a noun.
func (s Stages) Names() (names []string) {
	for _, x := range []struct {
		stage Stages
		name  string
	}{{WriteProposed, "a proposal"}, {AppendSent, "a sent append"}, {AppendReceived, "a received append"}, {ResponseSent, "a sent response"},
		{ResponseReceived, "a received response"}, {WriteCommitted, "a commit index"}} {
		if s&x.stage != 0 {
			names = append(names, x.name)
		}
	}
	return names
}

// Missing returns the stages that neither a built-in format nor one of the cluster's statements shows.
func (v Verification) Missing(list []Statement) Stages {
	missing := (WriteProposed | AppendSent | AppendReceived | ResponseSent | ResponseReceived | WriteCommitted) &^ v.Exact
	for _, x := range list {
		missing &^= x.Stages
	}
	return missing
}

// Describe returns the result of the verification in sentences. list has the statements of the cluster.
func (v Verification) Describe(list []Statement) string {
	text := "The reading is verified."
	switch {
	case !v.IsOfProgram:
		return "These lines are not read as those of a program on Raft."
	case v.Problem != "":
		text = "The reading is not verified: " + v.Problem + "."
	case v.Untrusted != 0:
		text += " It may miss " + phrase.Or(v.Untrusted.Names()) + "."
	}

	if missing := v.Missing(list); missing != 0 {
		text += " No kind of line is read as " + phrase.Or(missing.Names()) + "."
	}
	return text
}
