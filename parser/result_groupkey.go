package parser

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/groupkey"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// FindGroupKey returns a key of the statements that has no known meaning and separates several Raft groups, or the empty string.
// It reads the start of the logs again, and the lines around some positions.
func (r *Result) FindGroupKey(around []model.Position) string {
	const mostLogs = 16 // all nodes run the same code

	var lines []groupkey.Line
	logs := 0
	for _, s := range r.all {
		isAccused := slices.ContainsFunc(around, func(p model.Position) bool { return p.Source == s.name })
		if s.recordStats.HasOtherKeys && (isAccused || logs < mostLogs) {
			lines, logs = append(lines, r.rereadStatements(s, around)...), logs+1
		}
	}

	slices.SortStableFunc(lines, func(a, b groupkey.Line) int { return cmp.Compare(a.Time, b.Time) })
	return groupkey.Find(lines)
}

// rereadStatements returns the statements at the start of a source, and around those of some positions that are in it.
func (r *Result) rereadStatements(s *source, around []model.Position) (lines []groupkey.Line) {
	const reach = 500 // lines on each side; some dozen exchanges

	centres := []int64{reach}
	for _, p := range around {
		if p.Source == s.name {
			centres = append(centres, s.lineAt(p.Line))
		}
	}
	slices.Sort(centres)

	p := r.formats.reader()
	p.setReading(p.reading.OfOneLine(), 0)
	p.Clock.Written, p.Clock.DayOrder = s.written(), s.dayOrder

	next := int64(1)
	for _, centre := range centres {
		for next = max(next, centre-reach); next <= min(centre+reach, s.lines); next++ {
			if l, ok := p.readOtherKeys([]byte(r.keptLine(s, next))); ok {
				lines = append(lines, l)
			}
		}
	}
	return lines
}

// keptLine is rawLine, also for a source of which a scan has kept the lines.
func (r *Result) keptLine(s *source, line int64) string {
	if s.restored != nil {
		if text, ok := s.restored.line(line); ok || s.path == "" {
			return text
		}
	}
	return r.rawLine(s, line)
}

// readOtherKeys reads a line that is a statement.
func (p *reader) readOtherKeys(line []byte) (l groupkey.Line, ok bool) {
	var it item.Item
	p.Extra = p.Extra[:0]
	if !p.readDocumentedLine(restoreColours(line), &it) || it.Shape == nil || !it.Shape.IsDocumented {
		return l, false
	}

	l = groupkey.Line{Event: it.Event, Others: map[string]string{}}
	for x := range p.exact.Record().OtherKeys() {
		l.Others[x.Key.Path] = string(x.Value)
	}

	switch l.Kind {
	case model.Sent:
		l.From = cmp.Or(l.From, l.Node)
	case model.Received:
		l.To = cmp.Or(l.To, l.Node)
	}
	return l, true
}
