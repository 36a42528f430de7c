package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/internal/base/privacy/secrets"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report/screen"
)

// A post-mortem is read by someone who did not make the run. This file tells them which run it was, and how to verify the evidence.

// An UnkeptInput is what remains of logs that cannot be read again, as those of a pipe.
type UnkeptInput struct {
	Lines []model.Quote // those around the answer's evidence, with that, in the order of their logs
	Keep  string        // the command or the flag that would have kept the logs
}

// run writes one line with the time of the logs, the command or the inputs that they come from, and the version of raftdiag.
func (d *document) run(r *model.Report, o Options) {
	var facts []string
	source := answer.NewSource(r)
	if x := source.Extent(); !x.From.IsZero() {
		facts = append(facts, escapeMarkdown(source.Moment(x.From)+", for "+phrase.Duration(x.To.Sub(x.From))))
	}

	switch logs := listLogs(r); {
	case o.Origin != "" && r.ShowsPayloads:
		facts = append(facts, codeSpan(o.Origin))
	case o.Origin != "":
		facts = append(facts, codeSpan(secrets.Hide(o.Origin)))
	case len(logs) > phrase.MostNamed:
		facts = append(facts, countOf(len(logs), "log"))
	case len(logs) > 0:
		var names []string
		for _, in := range logs {
			names = append(names, codeSpan(d.relative(in.Source)))
		}
		facts = append(facts, strings.Join(names, ", "))
	}

	facts = append(facts, escapeMarkdown(strings.TrimSpace("raftdiag "+o.Version)))
	d.addBlocks("**Run:** " + strings.Join(facts, " · "))
}

// reproduction writes the command that makes the report again. If there can be none, it folds in the lines around the evidence.
func (d *document) reproduction(r *model.Report, o Options) {
	switch x := o.Unkept; {
	case o.Arguments != "":
		d.command("Reproduce:", cmp.Or(o.Command, "raftdiag analyze")+" "+o.Arguments)

	case x != nil:
		d.addBlocks("**The input was not kept.** To keep it, use " + codeSpan(x.Keep) + ".")
		if len(x.Lines) > 0 && r.Answer != nil {
			d.addBlocks("<details><summary>Lines around the evidence</summary>", codeBlock(d.listLines(x.Lines, r.Answer.Proof)...), "</details>")
		}
	}
}

// listLines returns whole lines with their positions. It marks those that are evidence, and the gaps.
func (d *document) listLines(lines, evidence []model.Quote) (rows []string) {
	for i, q := range lines {
		if i > 0 && (q.Source != lines[i-1].Source || q.Line != lines[i-1].Line+1) {
			rows = append(rows, "")
		}

		mark := " "
		if slices.ContainsFunc(evidence, func(o model.Quote) bool { return o.Position() == q.Position() }) {
			mark = ">"
		}
		rows = append(rows, fmt.Sprintf("%s %s:%d  %s", mark, capText(d.relative(q.Source)), q.Line, capText(screen.ShownText(q))))
	}
	return rows
}
