package main

import (
	"bufio"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/intake"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

const (
	mostOwnErrors  = 2
	mostErrorKinds = 1000
	longestError   = 400 // bytes
)

var (
	rustPanic = regexp.MustCompile(`^thread '.*' (\(\d+\) )?panicked at `)
	errorWord = regexp.MustCompile(`\b(ERROR?|CRIT|WARN|[Ee]rror|[Ff]ailed|[Cc]annot|[Cc]ould not)\b`)
	// Lines of cargo, rustc, the test harness and backtraces, and lines below the warning level.
	notOwnError = regexp.MustCompile(`^(\s|\d+ +\||test |error(\[|: (test|\d+ target|process didn))|warning: |note: |raftdiag)|` +
		`\b(TRA?CE|DEBU?G|INFO)\b`)
	digitRuns = regexp.MustCompile(`\d+`)
)

// findOwnErrors returns the first panic in a program's output and its most frequent errors.
// It skips the messages that the report has already shown.
func findOwnErrors(o commandOutput, shown func(message string) bool) (quotes []raftdiag.Quote) {
	type kind struct {
		first raftdiag.Quote
		count int
	}
	var kinds []*kind
	byShape, lines := map[string]*kind{}, bufio.NewScanner(io.NewSectionReader(o.text, 0, o.text.Size()))
	lines.Buffer(nil, intake.MaxLine)
	read := func() string {
		return strings.ToValidUTF8(ansi.Strip(string(lines.Bytes()[:min(len(lines.Bytes()), longestError)])), "")
	}
	for number := int64(1); lines.Scan(); number++ { // a longer line ends the search, which only adds context
		q := raftdiag.Quote{Source: o.name, Line: number, Text: read()}
		if rustPanic.MatchString(q.Text) {
			message := q.Text
			if strings.HasSuffix(q.Text, ":") && lines.Scan() {
				number, message = number+1, read()
				q.Text += " " + message
			}
			if quotes == nil && !shown(message) {
				quotes = append(quotes, q)
			}
		} else if !notOwnError.MatchString(q.Text) && errorWord.MatchString(q.Text) && !shown(q.Text) {
			shape := digitRuns.ReplaceAllString(q.Text, "")
			if byShape[shape] != nil {
				byShape[shape].count++
			} else if len(kinds) < mostErrorKinds {
				byShape[shape] = &kind{q, 1}
				kinds = append(kinds, byShape[shape])
			}
		}
	}
	slices.SortStableFunc(kinds, func(a, b *kind) int { return b.count - a.count })
	for _, k := range kinds[:min(len(kinds), mostOwnErrors-len(quotes))] {
		if k.count > 1 {
			k.first.Says = phrase.Times(k.count)
		}
		quotes = append(quotes, k.first)
	}
	return quotes
}

// quoteOwnErrors adds the errors in the program's output to a report on its calls. They often state what the hooks cannot see.
func (q query) quoteOwnErrors(r *raftdiag.Report) {
	i := slices.IndexFunc(r.Groups, func(g raftdiag.Group) bool { return r.Answer != nil && g.Group == r.Answer.Group })
	if i < 0 || r.Groups[i].Replay == nil || r.Groups[i].Replay.Contract == "" || q.test.Outcome == raftdiag.TestPassed {
		return
	}
	if q.output.text == nil {
		text, release, err := openUnpacked(q.testOutput)
		if err != nil {
			return // there is no output
		}
		defer release()
		q.output = commandOutput{q.testOutput, text}
	}
	r.Groups[i].Replay.Errors = findOwnErrors(q.output, func(message string) bool {
		message, _, _ = strings.Cut(message, ", raft_id")
		isInDeviation := slices.ContainsFunc(r.Answer.Deviations, func(d raftdiag.Deviation) bool { return strings.Contains(d.Summary, message) })
		return isInDeviation || q.test.Failure != nil && strings.Contains(q.test.Failure.Message, message)
	})
}
