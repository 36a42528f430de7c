package answer

import (
	"time"

	"github.com/raftdiag/raftdiag/internal/phrase"
)

// An Extent is what the inputs with Raft events cover.
type Extent struct {
	Lines            int64
	Logs             int
	Groups, Troubled int       // all groups, and those that are not healthy
	From, To         time.Time // zero without timestamps
}

// Extent returns what the report's inputs cover.
func (s *Source) Extent() Extent { return Extent{s.lines, s.logs, s.groups, s.troubled, s.from, s.to} }

// Moment formats a time, without its date if that is a guess.
func (s *Source) Moment(t time.Time) string {
	if s.isDateGuessed {
		return t.UTC().Format(time.TimeOnly)
	}
	return phrase.Moment(t)
}

// Clock is Moment without the date, if that is the day on which the logs end.
func (s *Source) Clock(t time.Time) string {
	if !s.isDateGuessed && t.UTC().Format(time.DateOnly) == s.to.UTC().Format(time.DateOnly) {
		return t.UTC().Format(time.TimeOnly) + " UTC"
	}
	return s.Moment(t)
}
