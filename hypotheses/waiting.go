package hypotheses

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/logs"
	"github.com/raftdiag/raftdiag/hypotheses/internal/accounts/traced"
	"github.com/raftdiag/raftdiag/hypotheses/internal/where"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// WaitingWrite returns the write that g.LastWrite counts: the oldest that is uncommitted at the end of a trace, followed to each
// voter. It returns nil if no write waits, or g is not from a trace. lives are the timelines of g.
//
// The result confirms no hypothesis. Only its leader, term, index, gate and followers are set, and its nodes are IDs.
func WaitingWrite(g *model.Group, lives []*timeline.Timeline, o Options) *model.Episode {
	if g.LastWrite == nil || len(lives) == 0 {
		return nil
	}

	checks, last := o.forChecks(), lives[len(lives)-1]
	profile := traced.ProfileOf(lives, checks)
	hidesCommits := profile.Hidden.Has(stage.Commits)
	return where.End{Group: g, Timeline: last, Patience: logs.Patience(last, checks), HidesCommits: hidesCommits}.Waiting()
}

// Patience returns the patience with which one life of a group is judged.
func Patience(t *timeline.Timeline, o Options) timeline.Patience {
	return logs.Patience(t, o.forChecks())
}
