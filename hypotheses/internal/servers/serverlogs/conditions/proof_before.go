package conditions

import (
	"regexp"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/servers/serverlogs/history"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A signal, a nil dereference or a library's error state gives no reason of its own. The program usually logs that just before.

// recordsBefore is how many records above a fatal line are searched.
const recordsBefore = 5

var (
	// errorRecord matches the level of an error at the head of a record, in glog's form or as a word.
	errorRecord = regexp.MustCompile(
		`^[EF]\d{4,8} |^.{0,80}?(?:\b(?:ERROR|ERRO|ERR|SEVERE|FATAL)\b|[<\[](?i:error)[>\]])|"?level"?[=:] ?"?error`)

	// traceLine matches a line that continues a record with a stack trace.
	traceLine = regexp.MustCompile(`^(?:\s|$|Caused by: |[\w.$]+(?:Exception|Error)\b)`)
)

// quoteErrorBefore quotes the first of the unexplained errors that immediately precede a fatal line.
func (v *view) quoteErrorBefore(fatal *history.Fact) []line {
	for _, s := range fatal.By.Lines {
		isAbove := s.Pos.Source == fatal.Pos.Source && s.Pos.Line < fatal.Pos.Line && fatal.Pos.Line-s.Pos.Line <= recordsBefore
		if isAbove && history.SignOf(&s.Event) == model.UnknownError && s.Time >= fatal.At-v.Timeouts(history.Around) {
			return []line{{Quote: v.Quote(&history.Fact{Sighting: s, By: fatal.By}, noteBefore(fatal))}}
		}
	}
	return v.quoteUnreadError(fatal)
}

func noteBefore(fatal *history.Fact) string {
	if fatal.Sign == model.Died {
		return "just before the crash"
	}
	return "the error before it"
}

// quoteUnreadError is quoteErrorBefore for the program's own errors, which no rule recognises. It also quotes their exception.
func (v *view) quoteUnreadError(fatal *history.Fact) (found []line) {
	if v.Options.Text == nil || v.sharesFile(fatal) {
		return nil
	}

	var below []line // the exception of the record that is being read upwards
	top := max(v.findBurstStart(fatal), fatal.Pos.Line-longestTrace)
	for n, records := fatal.Pos.Line-1, 0; n >= top && records < recordsBefore; n-- {
		q := model.Quote{Source: fatal.Pos.Source, Line: n}
		q.Text = v.Options.Text(q.Position())
		if traceLine.MatchString(q.Text) {
			if isInnermost := below == nil && strings.TrimLeft(q.Text, " \t") == q.Text && q.Text != ""; isInnermost {
				q.Says = "the reason"
				below = []line{{Quote: q}}
			}
			continue
		}

		isRead := slices.ContainsFunc(fatal.By.Lines, func(s *timeline.Sighting) bool { return s.Pos == q.Position() })
		if errorRecord.MatchString(q.Text) && !isRead {
			q.Says = noteBefore(fatal)
			found = append([]line{{Quote: q}}, below...)
		}
		records, below = records+1, nil
	}
	return found
}

// findBurstStart returns the first line of the uninterrupted logging that a line is part of. An error before that may be days old.
func (v *view) findBurstStart(f *history.Fact) int64 {
	if !v.HasStamps {
		return 1
	}

	for _, s := range f.By.Spans {
		if s.FromPos.Source == f.Pos.Source && s.FromPos.Line <= f.Pos.Line && s.To >= f.At-v.Timeouts(history.Around) {
			return s.FromPos.Line
		}
	}
	return f.Pos.Line
}

// sharesFile reports whether the file of a line has the lines of other nodes too.
func (v *view) sharesFile(f *history.Fact) bool {
	return f.By == v.Interleaved || slices.ContainsFunc(v.logged, func(m *history.Member) bool {
		return m != f.By && slices.ContainsFunc(m.Logs, func(log *timeline.Speaker) bool { return log.Source == f.Pos.Source })
	})
}
