package parser

import (
	"bytes"
	"fmt"

	"github.com/raftdiag/raftdiag/internal/shell"
)

// maxSurveyLines is how many lines of a source are looked at again where few of them were
// understood.
const maxSurveyLines = 1 << 13

// survey counts what the first lines of a source speak of.
func (r *Result) survey(s *source) *Coverage {
	p, c := r.formats.reader(), newCoverageCounter(s)
	p.clock.Written, p.clock.DayOrder = s.written(), s.dayOrder
	err := r.Raw(s.name, func(line int64, raw []byte) bool {
		if s.isStatusLine(line) {
			c.c.Lines++
			return line < maxSurveyLines
		}
		c.line(p, bytes.TrimRight(raw, "\r\n"))
		return line < maxSurveyLines
	})
	if err != nil {
		return nil // it is gone meanwhile
	}
	seen := c.result(3)
	return &seen
}

// explainUnknownFormat says what a source speaks of in which nothing was understood; nil if it
// does not speak of Raft.
func (s *source) explainUnknownFormat() error {
	seen, at := s.coverage, max(s.firstLine, 1)
	switch {
	case seen.Missed > 0:
		return fmt.Errorf("read %s:%d: %d of %s %s of Raft, in a format that is not known%s (hint: raftdiag formats %s lists them; raftdiag explain format-files says how to describe a format)",
			s.name, at, seen.Missed, count(seen.Lines, "line"), verb(seen.Missed, "speaks", "speak"), s.quoteCommonShape(), shell.Files(s.name))
	case seen.Leases > 0:
		return fmt.Errorf("read %s:%d: %d of %s %s about a lease in Kubernetes, by which one of several controllers is chosen, and none about Raft "+
			"(hint: the API server keeps leases in etcd, so give etcd's log: kubectl -n kube-system logs etcd-NODE)", s.name, at, seen.Leases, count(seen.Lines, "line"), verb(seen.Leases, "is", "are"))
	}
	return nil
}

// quoteCommonShape quotes the most frequent of the lines about Raft that were not understood.
func (s *source) quoteCommonShape() string {
	if len(s.coverage.Shapes) == 0 {
		return ""
	}
	text := sanitize([]byte(s.coverage.Shapes[0].Text))
	return fmt.Sprintf(", most often %q", text)
}
