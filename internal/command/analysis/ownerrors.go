package analysis

import (
	"bufio"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/charmbracelet/x/ansi"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/internal/base/process/spool"
	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/parser/intake"
)

const (
	mostOwnErrors  = 2
	mostErrorLines = 10_000 // of an output, of which the last are kept
	longestError   = 400    // bytes

	// lastLines is how close to the end of the output an error without a time must be to count as part of the failure.
	lastLines = 20
	// recurringErrors is how often an error must be printed to rule out a race with a start or a shutdown.
	recurringErrors = 3
)

var (
	rustPanic = regexp.MustCompile(`^thread '.*' (\(\d+\) )?panicked at `)
	errorWord = regexp.MustCompile(`\b(ERROR?|CRIT|WARN|[Ee]rror|[Ff]ailed|[Cc]annot|[Cc]ould not)\b`)
	// Lines of cargo, rustc, the test harness and backtraces, and lines below the warning level.
	notOwnError = regexp.MustCompile(`^(\s|\d+ +\||test |error(\[|: (test|\d+ target|process didn))|warning: |note: |raftdiag)|` +
		`\b(TRA?CE|DEBU?G|INFO)\b`)
	aboutSending = regexp.MustCompile(`(?i)\b(send|sending|dial|peer|transport)\b`)
	digitRuns    = regexp.MustCompile(`\d+`)
)

// ownOutput is the panics and errors that a program has printed.
type ownOutput struct {
	panics, errors []model.Quote
	lines          int64
}

func readOwnOutput(o Output, formats *parser.Described) (out ownOutput) {
	masker := parser.NewMasker(formats)
	lines := bufio.NewScanner(io.NewSectionReader(o.Text, 0, o.Text.Size()))
	lines.Buffer(nil, intake.MaxLine)
	read := func() string {
		out.lines++
		return strings.ToValidUTF8(ansi.Strip(string(lines.Bytes()[:min(len(lines.Bytes()), longestError)])), "")
	}

	// A longer line ends the search, which only adds context.
	for lines.Scan() {
		q := model.Quote{Source: o.Name, Text: read()}
		q.Line = out.lines

		switch {
		case rustPanic.MatchString(q.Text) && len(out.panics) < mostErrorLines:
			if strings.HasSuffix(q.Text, ":") && lines.Scan() {
				q.Text += " " + read()
			}
			out.panics = append(out.panics, q)
		case errorWord.MatchString(q.Text) && !notOwnError.MatchString(q.Text):
			if len(out.errors) == mostErrorLines {
				out.errors = slices.Delete(out.errors, 0, mostErrorLines/2)
			}
			if whole := lines.Text(); masker.IsListed(whole) { // after the cut, it may no longer show what it is
				masked := ansi.Strip(masker.Line(whole))
				q.Masked = strings.ToValidUTF8(masked[:min(len(masked), longestError)], "")
			}
			out.errors = append(out.errors, q)
		}
	}
	return out
}

// A failureSpan is the time in which a run made no progress. from is NoStamp if it never made any.
type failureSpan struct{ from, until model.Stamp }

// spanOf returns the time from the last write to the failure. A member may have been waiting for longer.
func spanOf(end *model.Ending) failureSpan {
	s := failureSpan{phrase.DecodeStamp(end.LastWrite), phrase.DecodeStamp(&end.Time)}
	for _, o := range end.Pending {
		if s.from != model.NoStamp {
			s.from = min(s.from, s.until-model.Stamp(o.Age*float64(time.Second)))
		}
	}
	return s
}

// listErrorsIn returns the errors that were printed within s. Earlier ones did not keep writes from committing, and later
// ones come from the shutdown.
func (out ownOutput) listErrorsIn(s failureSpan, formats *parser.Described) (within []model.Quote) {
	var texts []string
	for _, q := range out.errors {
		texts = append(texts, q.Text)
	}

	for i, at := range parser.Times(texts, formats) {
		q := out.errors[i]
		isWithin := s.from == model.NoStamp || out.lines-q.Line < lastLines

		// A time that is far from the run lacks its date or its zone. Zones differ by at least a quarter of an hour.
		if at != model.NoStamp && time.Duration(at-s.until).Abs() < time.Hour/4 {
			latest := at
			if at%model.Stamp(time.Second) == 0 { // it has whole seconds
				latest += model.Stamp(time.Second)
			}
			isWithin = (s.from == model.NoStamp || latest > s.from) && at <= s.until
		}
		if isWithin {
			within = append(within, q)
		}
	}
	return within
}

// An errorKind is the errors that differ only in their numbers.
type errorKind struct {
	first model.Quote
	count int
}

// groupErrors returns the kinds of errors, the most frequent first.
func groupErrors(errors []model.Quote) (kinds []*errorKind) {
	byShape := map[string]*errorKind{}
	for _, q := range errors {
		shape := digitRuns.ReplaceAllString(q.Text, "")
		if byShape[shape] == nil {
			byShape[shape] = &errorKind{first: q}
			kinds = append(kinds, byShape[shape])
		}
		byShape[shape].count++
	}

	slices.SortStableFunc(kinds, func(a, b *errorKind) int { return b.count - a.count })
	for _, k := range kinds {
		if k.count > 1 {
			k.first.Says = "at least " + phrase.Times(k.count) // only those near the failure are counted
		}
	}
	return kinds
}

// isSendError reports whether k recurs, and is a known reason for which a transport fails.
func (k *errorKind) isSendError() bool {
	return k.count >= recurringErrors && aboutSending.MatchString(k.first.Text) && errclass.Of(k.first.Text).InTransport != ""
}

// isStaged reports whether k is what each node that a stress run has stopped makes its peers print. run may be nil.
func (k *errorKind) isStaged(run *model.StressRun) bool {
	if run == nil {
		return false
	}

	hasSilentNode := len(run.Stopped) > 0 || run.CutOff != ""
	isCallTimeout := aboutSending.MatchString(k.first.Text) && errclass.Trouble(k.first.Text) == model.TimedOut
	return errclass.Of(k.first.Text).InTransport == causes.ConnectionRefused || hasSilentNode && isCallTimeout
}

// quoteOwnErrors adds the panics and errors in the program's output to a report on its calls. They often state what the hooks
// cannot see.
func (q Query) quoteOwnErrors(r *model.Report) {
	i := slices.IndexFunc(r.Groups, func(g model.Group) bool { return r.Answer != nil && g.Group == r.Answer.Group })
	if i < 0 || r.Groups[i].Replay == nil || r.Groups[i].Replay.Contract == "" || q.Test.Outcome == model.TestPassed {
		return
	}
	g := &r.Groups[i]
	end := g.Replay.Ending

	var panics, errors []model.Quote
	for _, out := range q.readOwnOutputs(r) {
		panics = append(panics, out.panics...)
		if end != nil {
			errors = append(errors, out.listErrorsIn(spanOf(end), q.Formats)...)
		}
	}
	kinds := groupErrors(errors)

	if k := slices.IndexFunc(kinds, (*errorKind).isSendError); k >= 0 {
		end.SendError, g.Answer = &kinds[k].first, nil
		hypotheses.Decide(r)
	}

	isShown := func(quote model.Quote) bool { return q.hasShown(r.Answer, quote) }
	quotes := slices.DeleteFunc(panics, isShown)
	quotes = quotes[:min(len(quotes), 1)]
	for _, k := range kinds {
		if len(quotes) < mostOwnErrors && !isShown(k.first) && !k.isStaged(g.Stress) {
			quotes = append(quotes, k.first)
		}
	}
	g.Replay.Errors = quotes
}

// readOwnOutputs reads the output of the traced program: that of run or of the test, or else the inputs that are no traces.
func (q Query) readOwnOutputs(r *model.Report) (outputs []ownOutput) {
	if q.Output.Text != nil {
		return []ownOutput{readOwnOutput(q.Output, q.Formats)}
	}

	names := []string{q.TestOutput}
	for _, in := range r.Inputs {
		// Opening a pipe again would block.
		if info, err := os.Stat(in.Source); err == nil && info.Mode().IsRegular() && !strings.HasPrefix(in.Format, "events") {
			names = append(names, in.Source)
		}
	}
	for _, name := range names {
		if text, release, err := spool.OpenUnpacked(name); err == nil {
			outputs = append(outputs, readOwnOutput(Output{name, text}, q.Formats))
			release()
		}
	}
	return outputs
}

// hasShown reports whether the answer or the test's failure already has the message of a line.
func (q Query) hasShown(a *model.Answer, line model.Quote) bool {
	message := line.Text
	if rustPanic.MatchString(message) {
		_, message, _ = strings.Cut(message, ": ")
	}
	message, _, _ = strings.Cut(message, ", raft_id") // the logger's context

	isProof := slices.ContainsFunc(a.Proof, func(p model.Quote) bool { return p.Position() == line.Position() })
	hasMessage := func(p model.Quote) bool { return strings.Contains(p.Text, message) }
	isInDeviation := slices.ContainsFunc(a.Deviations, func(d model.Deviation) bool { return slices.ContainsFunc(d.Proof, hasMessage) })
	return isProof || message != "" && (isInDeviation || q.Test.Failure != nil && strings.Contains(q.Test.Failure.Message, message))
}
