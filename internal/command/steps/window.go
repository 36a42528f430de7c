package steps

import (
	"errors"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/model"
)

// Between limits the report to a time range, as raftdiag analyze does. To measure the latencies in the range, it reads each part that
// has such a group again.
func (m *Merged) Between(since, until model.Stamp) error {
	if since == model.NoStamp && until == model.NoStamp {
		return nil
	}

	timed := map[int][]*model.Group{}
	for i := range m.Report.Groups {
		if g := &m.Report.Groups[i]; g.Latency != nil {
			part := m.findPart(g.Group)
			if part == NoPart {
				part = 0 // it judges the group without a name
			}
			timed[part] = append(timed[part], g)
		}
	}

	for _, part := range slices.Sorted(maps.Keys(timed)) {
		logs, _, err := m.scanSet.readPart(m.ctx, part, m.options.Workers)
		if err != nil {
			return err
		}
		for _, g := range timed[part] {
			hypotheses.LimitLatency(g, g.Group, logs.Timelines, since, until)
		}
		if err := errors.Join(logs.Calls.Close(), m.ctx.Err()); err != nil {
			return err
		}
	}

	hypotheses.Between(m.Report, since, until)
	return nil
}
