package main

import (
	"cmp"
	"io"
	"os"
	"regexp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/command/analysis"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/report"
)

// stuckWritesFor returns a place for stuck writes if one of the outputs shows them, and otherwise nil.
func stuckWritesFor(outs []output) *analysis.StuckWrites {
	if slices.ContainsFunc(outs, func(o output) bool { return o.format == "markdown" }) {
		return &analysis.StuckWrites{}
	}
	return nil
}

// writePostMortem writes the Markdown report. It is read on another machine, so its command names the files below the working
// directory by relative paths.
func writePostMortem(w io.Writer, r *model.Report, o report.Options) error {
	if dir, err := os.Getwd(); err == nil {
		o.Arguments = relativeTo(dir, o.Arguments)
	}
	return report.PostMortem(w, r, o)
}

// relativeTo removes a directory from the paths among shell-quoted arguments, except where that would leave a flag or nothing.
func relativeTo(dir, arguments string) string {
	below, err := regexp.Compile(`(^| )('?)` + regexp.QuoteMeta(dir) + `/([\w.])`)
	if err != nil { // the name is not UTF-8
		return arguments
	}
	return below.ReplaceAllString(arguments, "$1$2$3")
}

// listSurroundings returns the lines around the evidence of a report, with that, in the order of their logs.
func listSurroundings(logs *analysis.Logs, r *model.Report) (lines []model.Quote) {
	const around = 3
	if r.Answer == nil {
		return nil
	}

	for _, q := range r.Answer.Proof {
		for n := max(q.Line-around, 1); n <= q.Line+around; n++ {
			if text := logs.Text(model.Position{Source: q.Source, Line: n}); text != "" {
				lines = append(lines, model.Quote{Source: q.Source, Line: n, Text: text, Masked: logs.MaskedQuote(text),
					ShowsPayload: r.ShowsPayloads})
			}
		}
	}

	slices.SortFunc(lines, func(a, b model.Quote) int {
		return cmp.Or(cmp.Compare(a.Source, b.Source), cmp.Compare(a.Line, b.Line))
	})
	return slices.Compact(lines)
}
