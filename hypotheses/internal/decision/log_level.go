package decision

import (
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/systems"
)

// requireCommits withdraws the all-clear of logs without commits, if their pack names a setting that shows them. A program
// on such a library can elect a leader and never commit, without one warning. The verdict is unchanged. pack may be nil.
func requireCommits(a *model.Answer, pack *systems.Pack) {
	if a.State != model.Fine || pack == nil || pack.ShowCommits == "" {
		return
	}
	a.State = model.Open
	a.Headline = "No line shows a fault, but this log level does not show whether writes commit."
	a.Cause = nil
	a.CauseNodes = []string{}
	a.Unknown = []string{}
	a.Steps = []model.AnswerStep{{Says: "Run the program with " + pack.ShowCommits + ", and make a write.", Run: []string{}}}
}
