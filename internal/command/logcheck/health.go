package logcheck

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
)

// A Run is what raftdiag analyze answers for the same logs.
type Run struct {
	State    model.AnswerState `json:"state"`
	IsUnsafe bool              `json:"unsafe"`
	Headline string            `json:"headline"`
}

func (in *logs) summariseRun() *Run {
	a := in.report.Answer
	if a == nil {
		return nil
	}
	return &Run{a.State, a.Unsafe, a.Headline}
}

// describeFault returns a sentence for a run that is not healthy, and otherwise "". r may be nil.
func (r *Run) describeFault() string {
	if r == nil {
		return ""
	}

	label := map[model.AnswerState]string{model.Down: "DOWN", model.Impaired: "IMPAIRED", model.Recovered: "RECOVERED"}[r.State]
	if r.IsUnsafe {
		label = "UNSAFE"
	}
	if label == "" {
		return ""
	}
	return "This is not a healthy run: raftdiag analyze says " + label + "."
}

// hasNeverWorked reports whether the cluster is down, and no line shows a commit.
func (in *logs) hasNeverWorked() bool {
	a := in.report.Answer
	return a != nil && a.State == model.Down && !slices.ContainsFunc(in.feeds, func(f *feed) bool { return f.showsCommit })
}

// showsFailure reports whether the program is faulty whatever its logging. A wrong index can make a healthy cluster look stuck,
// but it fails no client.
func (in *logs) showsFailure() bool {
	return in.hasNeverWorked() && in.shows(stage.Committed) || slices.ContainsFunc(in.report.Groups, func(g model.Group) bool {
		if g.Accounts == nil {
			return false
		}

		w := g.Accounts.Writes
		lacksResults := w.Stage == model.ToResult && w.Unanswered > 0
		return w.Newest.IsOutage() && (w.Failed > 0 || lacksResults)
	})
}

func (in *logs) hasFailedWrites() bool {
	return slices.ContainsFunc(in.report.Groups, func(g model.Group) bool { return g.Accounts != nil && g.Accounts.Writes.Failed > 0 })
}

// reaches reports whether the run gets as far as a statement. If it does not, the program may well have that statement.
func (in *logs) reaches(s *stage.Stage, t *stage.Type) bool {
	if !in.hasNeverWorked() {
		return true
	}

	hasLeader := slices.ContainsFunc(in.feeds, func(f *feed) bool { return f.showsLeader })
	switch s {
	case stage.Sending, stage.Received:
		return hasLeader || isVote(t.Message)
	case stage.Proposed:
		return hasLeader
	case stage.Progress:
		return in.hasStep(replyReceived)
	}
	return s == stage.Starting || s == stage.Proposing || s == stage.RoleChanged
}
