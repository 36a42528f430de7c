package hypotheses

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/choose"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/derive"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/paths"
	"github.com/raftdiag/raftdiag/hypotheses/internal/programs/run"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/shows"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// judgeByPaths judges the last life of a group by what waits in it.
func judgeByPaths(lives []*timeline.Timeline, o check.Options, allowed []string) model.Group {
	last := lives[len(lives)-1]
	logs := shows.Of(last.Lanes, &o)
	logs.MarkOutlasted()

	r := run.Run{Timeline: last, Patience: logs.Patience()}
	choice, ok := choose.Choose(paths.Judge(r), allowed)
	if !ok {
		return Unjudged("no line of this group shows a step of Raft", "log the statements of raftdiag explain logging")
	}
	return derive.Source{Run: r, Text: o.Text}.Group(choice)
}
