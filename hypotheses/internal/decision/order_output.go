package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/catalogue"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/internal/input/logtext"
	"github.com/raftdiag/raftdiag/model"
)

// preferSendError makes the error that the program's transport keeps printing the cause of lost messages. The trace shows
// that they do not arrive, and the error says why.
func preferSendError(a *model.Answer, g *model.Group) {
	quote := generic.Deref(g.Replay.Ending).SendError
	if quote == nil || g.Replay.IsExplained() || !losesMessages(a, g) {
		return
	}
	name := errclass.Of(quote.Text).InTransport
	if name == "" {
		return
	}

	row := causes.For(name, model.System(g.Replay.Contract))
	wording := row.Under(generic.Deref(a.FailurePoint))
	a.Cause = &name
	a.CauseNodes = nil
	a.Certainty = model.Likely
	a.CauseKind = model.StatedCause
	a.Because = answer.SayCause(name, row.Title, answer.About(g, nil))
	a.Detail = `The program keeps printing "` + logtext.Essence(quote.Text) + `".`
	a.Proof = []model.Quote{*quote}
	a.Steps = []model.AnswerStep{{Says: cmp.Or(wording.Code, row.Remedy)}}
}

// losesMessages reports whether the answer is that messages between running nodes do not arrive.
func losesMessages(a *model.Answer, g *model.Group) bool {
	if list := g.Replay.Deviations; len(list) > 0 && list[0].IsSuspect {
		return slices.Contains(list[0].Parts, "send")
	}
	e := answer.MainEpisode(g)
	return answer.IsFailing(a) && e != nil && cmp.Or(generic.Deref(e.FailurePoint), e.MemberPoint) == catalogue.NoDelivery.Name
}
