package answer

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/base/text/phrase"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/intake"
)

// A Source describes the findings of one report, using the extent of its inputs. It does not change the report.
type Source struct {
	// IsBeforeRemedies is set while the episodes lack the remedies of their system. Their findings then get no generic steps, which would
	// precede those.
	IsBeforeRemedies bool

	report            *model.Report
	lines             int64     // of the inputs that yielded events
	logs              int       // the number of those inputs; the segments of one recorder are one
	groups, unhealthy int       // all groups, and those that are not healthy
	from, to          time.Time // what they span; zero without times
	isDateGuessed     bool
	lastLine          map[string]time.Time // by node, where an input is of one node
	isHeuristic       map[string]bool      // by source
}

// NewSource returns the Source of r.
func NewSource(r *model.Report) *Source {
	s := &Source{report: r, lastLine: map[string]time.Time{}, isHeuristic: map[string]bool{}, groups: len(r.HealthyGroups)}
	for i := range r.Groups {
		g := &r.Groups[i]
		if g.Group == "" && len(r.Groups) > 1 { // lines of the process, beside those of its groups
			continue
		}
		s.groups += max(g.Alike, 1)

		// A group is undecided if its test has failed, which shows no problem of that group.
		if cmp.Or(g.VerdictOfFindings, g.Verdict) != model.Healthy {
			s.unhealthy += max(g.Alike, 1)
		}
	}

	rings := map[string]bool{}
	for _, in := range r.Inputs {
		if in.IsHeuristic {
			s.isHeuristic[in.Source] = true
		}
		if in.Events == 0 {
			continue
		}

		s.lines += in.Lines
		if ring, _, isSegment := intake.Segment(in.Source); !isSegment || !rings[ring] {
			rings[ring] = true
			s.logs++
		}
		s.isDateGuessed = s.isDateGuessed || in.IsDateGuessed
		first, last := phrase.ParseTime(in.First), endOfInput(in)
		if !first.IsZero() && (s.from.IsZero() || first.Before(s.from)) {
			s.from = first
		}
		if last.After(s.to) {
			s.to = last
		}
		if in.Node != nil && last.After(s.lastLine[*in.Node]) {
			s.lastLine[*in.Node] = last
		}
	}
	return s
}

// An Extent is what the inputs with Raft events cover.
type Extent struct {
	Lines             int64
	Logs              int
	Groups, Unhealthy int       // all groups, and those that are not healthy
	From, To          time.Time // zero without timestamps
}

// Extent returns what the report's inputs cover.
func (s *Source) Extent() Extent { return Extent{s.lines, s.logs, s.groups, s.unhealthy, s.from, s.to} }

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
		return phrase.Clock(t)
	}
	return s.Moment(t)
}

// IsHeuristic reports whether an input was parsed heuristically.
func (s *Source) IsHeuristic(source string) bool { return s.isHeuristic[source] }

// IsAllHeuristic reports whether there are logs, and all were parsed heuristically.
func (s *Source) IsAllHeuristic() bool {
	return s.logs > 0 && !slices.ContainsFunc(s.report.Inputs, func(in model.Input) bool { return in.Events > 0 && !in.IsHeuristic })
}

// endOfLog returns the time of a node's last line. In a merged log, the last line of all may be by another clock.
func (s *Source) endOfLog(g *model.Group, node string) time.Time {
	own := deref(deref(g.Members.Find(node)).LastLine)
	return cmp.Or(s.lastLine[node], own.Time, s.to)
}
