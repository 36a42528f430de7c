package diagnose

import (
	"github.com/raftdiag/raftdiag/hypotheses"
	"github.com/raftdiag/raftdiag/model"
)

// Alone judges each group by its own lines. The cluster has atLeast groups. Conclude
// makes the report of the groups that one or several calls return.
func (l *Logs) Alone(o Options, atLeast int) (groups []model.Group, err error) {
	defer recovered(&err)
	return hypotheses.Alone(l.Timelines, l.judgeOptions(o), atLeast), nil
}

// Conclude is Report for the groups that Alone returned, sorted by name. It does not need the lanes of l.Timelines.
func (l *Logs) Conclude(groups []model.Group, o Options) (r *model.Report, err error) {
	defer recovered(&err)
	if err := l.checkSize(); err != nil {
		return nil, err
	}

	r = l.addInputs(hypotheses.Conclude(l.Timelines, groups, l.judgeOptions(o)), o)
	l.finish(r, o.Formats)
	if r.Verdict == nil {
		return r, ErrNothingRead
	}
	return r, nil
}
