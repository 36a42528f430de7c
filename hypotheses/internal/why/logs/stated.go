package logs

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/internal/errclass"
)

// markStatedCauses sets the kind of each cause that one of its quoted lines states. The others rest on messages or their absence.
func markStatedCauses(c *combiner) {
	for _, r := range c.results {
		for i := range r.Causes {
			cause := &r.Causes[i]
			isStating := func(q raftdiag.Quote) bool {
				p, ok := c.in.quoted[q.Position()]
				return ok && statesCause(p.Event(), cause.Name)
			}
			if slices.ContainsFunc(cause.Evidence, isStating) {
				cause.Kind = raftdiag.StatedCause
			}
		}
	}
}

// statesCause reports whether an event that is quoted for a cause says it, and is more than a symptom of it.
func statesCause(e raftdiag.Event, cause string) bool {
	switch e.Kind {
	case raftdiag.SendFailed:
		return cause == causes.Unreachable || cause == errclass.Of(e.Text).InTransport
	case raftdiag.StepFailed:
		return cause == causes.StepError || cause == errclass.Of(e.Text).InTransport
	case raftdiag.Slow:
		return cause == causes.Overloaded || cause == causes.SlowDisk || cause == causes.SlowApply
	case raftdiag.Misconfigured:
		return true
	case raftdiag.Booted, raftdiag.Stopped:
		return causes.Has(cause, causes.EndsProcess)
	case raftdiag.Panicked, raftdiag.RuleBroken, raftdiag.StorageFailed, raftdiag.ApplyFailed, raftdiag.SnapshotFailed,
		raftdiag.ProposalDropped:
		// Such a line may also be just the last one before a silence.
		return !causes.Has(cause, causes.IsInferred|causes.RestsOnSilence)
	}
	return false
}
