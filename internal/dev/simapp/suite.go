package simapp

import (
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/internal/dev/paperraft"
	"github.com/raftdiag/raftdiag/internal/lab/simlog"
)

// A Suite simulates tests that run one after another in one process. The zero value has run none.
type Suite struct {
	elapsed time.Duration
	pending map[simlog.NodeID][]*Line // the late lines of earlier tests
}

// Run simulates the next test, and returns what the process prints during it. c needs Linger and HasService. group may be empty.
func (s *Suite) Run(c paperraft.Config, group string) []byte {
	run, logs := SimulatePaper(c, 0)
	logs = append(logs, writeLateLines(run)...)

	if s.pending == nil {
		s.pending = map[simlog.NodeID][]*Line{}
	}
	for _, log := range logs {
		for _, l := range log.Lines {
			l.Time, l.Group = l.Time.Add(s.elapsed), group
		}
		s.pending[log.Node] = append(s.pending[log.Node], log.Lines...)
	}

	s.elapsed += run.End + time.Millisecond
	printed := map[simlog.NodeID][]*Line{}
	for node, lines := range s.pending {
		slices.SortStableFunc(lines, func(a, b *Line) int { return a.Time.Compare(b.Time) })
		n, _ := slices.BinarySearchFunc(lines, run.Clock(1, s.elapsed), func(l *Line, end time.Time) int { return l.Time.Compare(end) })
		printed[node], s.pending[node] = lines[:n], lines[n:]
	}

	style := simlog.Plain()
	style.Layout = simlog.Merged
	return sortLogs(printed).Write(style)[0].Data
}

func writeLateLines(run *paperraft.Run) Logs {
	w := newPaperWriter(run, 0)
	for _, r := range run.LateRecords {
		w.write(r)
	}
	return sortLogs(w.lines)
}
