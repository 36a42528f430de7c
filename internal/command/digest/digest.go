// Package digest summarises the logs of all nodes on one page, for a person or a language model. The page contains no
// diagnosis, and the logs need not come from a known system.
//
// A kind of line is a message with its numbers, IDs, addresses and paths masked (kind.go). Lines are grouped by kind and
// node (aggregate.go). For each, the digest keeps the count, the runs between pauses (runs.go), and the values of the masked
// words (series.go). The kinds are ranked (rank.go), and those that fit the budget are printed chronologically (page.go).
// Times are corrected as in the diagnosis (clocks.go).
package digest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/internal/base/ownoutput"
	"github.com/raftdiag/raftdiag/internal/base/text/moment"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser"
	"github.com/raftdiag/raftdiag/report/redact"
)

// The sizes of a page in bytes. DefaultBudget is about 7,000 tokens of a language model.
const (
	DefaultBudget = 16000
	minBudget     = 2000
)

// Options select the lines to summarise. The zero value fits all of them into DefaultBudget.
type Options struct {
	// Since and Until limit the lines by their time: RFC 3339, 12:00:00 on the last day of
	// the logs, or a duration before their end, such as 5m. Empty leaves that end open.
	Since, Until string
	// Group keeps the lines that name this Raft group, and the known lines about Raft that name none.
	Group string
	// Budget is the maximum size of the page in bytes.
	Budget int
	// Redact replaces names, addresses and secrets, as raftdiag analyze --redact does. The same RedactKey gives the same
	// pseudonyms; if it is empty, a random key is used.
	Redact    bool
	RedactKey string
	// ShowPayloads quotes credentials and the contents of Raft entries and proposals, which are masked by default.
	ShowPayloads bool

	Stdin    io.Reader               // is read for the input "-"
	Held     []parser.Held           // logs whose text the caller supplies
	Formats  *parser.Described       // log formats of your own; may be nil
	Progress func(done, total int64) // may be nil
}

// ErrNoLines is wrapped by the error for inputs that have no line to summarise.
var ErrNoLines = errors.New("no lines to summarise")

// An OptionError reports a value of Options that is invalid or does not fit the logs.
type OptionError struct{ error }

// Page returns the digest of the inputs, which are files, directories, archives, globs or
// LABEL=FILE. An input that cannot be read is named on the page. Text from the logs is made safe
// for a terminal.
func Page(ctx context.Context, inputs []string, o Options) (string, error) {
	o.Budget = cmp.Or(o.Budget, DefaultBudget)
	if o.Budget < minBudget {
		return "", OptionError{fmt.Errorf("a budget of %d bytes is too small (hint: the minimum is %d)", o.Budget, minBudget)}
	}

	f := newAggregator(o.Group)
	f.showsPayloads = o.ShowPayloads
	if err := f.setWindow(o, time.Unix(0, 1)); err != nil { // before the inputs are read
		return "", err
	}

	read := diagnose.Options{Stdin: o.Stdin, Held: o.Held, Formats: o.Formats, Progress: o.Progress}
	if o.Redact {
		f.redactor = redact.New(o.RedactKey)
		read.Tap = func(_ string, _ int, next func(*model.Event)) func(*model.Event) { return f.redactor.Tap(next) }
	}

	logs, err := diagnose.Open(ctx, inputs, read)
	if err != nil {
		return "", err
	}
	defer logs.Close()

	end := logs.End().Time()
	// The diagnosis knows the nodes' names and clock offsets. The digest does not depend on its success.
	if r, _ := logs.Report(read); r != nil {
		f.offsets = findClockOffsets(r)
		if slices.ContainsFunc(slices.Collect(maps.Values(f.offsets)), func(d model.Stamp) bool { return d != 0 }) {
			end = findEnd(r)
		}
		if o.Redact {
			f.redactor.LearnReport(r)
		}
	}

	if err := f.setWindow(o, end); err != nil {
		return "", err
	}

	f.masker = logs.Masker()
	if o.ShowPayloads {
		logs.Lines(ctx, f.addLine)
	} else {
		logs.MaskedLines(ctx, f.addLine)
	}
	f.flush()
	unread := logs.Unreadable()
	for _, in := range slices.Concat(logs.Inputs, logs.PassedOver) {
		if in.Format == ownoutput.Format {
			unread = append(unread, errors.New(*in.Error))
		}
	}

	switch {
	case ctx.Err() != nil:
		return "", ctx.Err()
	case f.outsideGroup > 0 && !f.isGroupNamed:
		return "", OptionError{fmt.Errorf("group %q not found in the logs (hint: a digest without a group lists the groups)", o.Group)}
	case len(f.nodes) == 0 && f.outsideWindow > 0:
		return "", fmt.Errorf("%w: all %d are outside the requested time range", ErrNoLines, f.outsideWindow)
	case len(f.nodes) == 0 && len(unread) > 0:
		return "", fmt.Errorf("%w: %w", ErrNoLines, unread[0])
	case len(f.nodes) == 0:
		return "", fmt.Errorf("%w: the inputs are empty", ErrNoLines)
	}
	return newPage(f).write(o.Budget, unread), nil
}

func (f *aggregator) setWindow(o Options, end time.Time) (err error) {
	if f.since, err = moment.Parse("since", o.Since, end); err == nil {
		f.until, err = moment.Parse("until", o.Until, end)
	}
	if err != nil {
		return OptionError{err}
	}
	return nil
}
