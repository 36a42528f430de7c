package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// withKinds returns some causes, with the kind of each that one of its quoted lines states. The others rest on messages or their absence.
func (in *input) withKinds(list []model.Cause) []model.Cause {
	list = generic.OrEmpty(slices.Clone(list))
	for i, c := range list {
		isStating := func(q model.Quote) bool {
			p, ok := in.life.quoted[q.Position()]
			return ok && statesCause(p.Event(), c.Name)
		}
		if slices.ContainsFunc(c.Evidence, isStating) {
			list[i].Kind = model.StatedCause
		}
	}
	return list
}

// statesCause reports whether an event that is quoted for a cause says it, and is more than a symptom of it.
func statesCause(e model.Event, cause string) bool {
	switch e.Kind {
	case model.SendFailed:
		return cause == causes.Unreachable || cause == errclass.Of(e.Text).InTransport
	case model.StepFailed:
		return cause == causes.StepError || cause == errclass.Of(e.Text).InTransport
	case model.Slow:
		return cause == causes.Overloaded || cause == causes.SlowDisk || cause == causes.SlowApply
	case model.Misconfigured:
		return true
	case model.Booted, model.Stopped:
		return causes.Has(cause, causes.EndsProcess)
	case model.Panicked, model.RuleBroken, model.StorageFailed, model.ApplyFailed, model.SnapshotFailed,
		model.ProposalDropped:
		// Such a line may also be just the last one before a silence.
		return !causes.Has(cause, causes.IsInferred|causes.RestsOnSilence)
	}
	return false
}
