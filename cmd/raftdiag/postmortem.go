package main

import (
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
