package traced

import (
	"path"
	"slices"
	"strings"

	"github.com/raftdiag/raftdiag/hypotheses/internal/audit"
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/internal/input/testfail"
	"github.com/raftdiag/raftdiag/model"
)

// deliveryRules are those whose breach a service on top of Raft can observe.
var deliveryRules = []string{"commands-differ", causes.CommittedConflict, "apply-gap", "apply-out-of-order", "snapshot-backwards",
	"wrong-snapshot"}

// testsService reports whether the failed test checks a service: by its message, or because it is outside Raft's package.
func (r *run) testsService(kind testfail.Kind) bool {
	f := r.options.Failure
	site := r.tracer.Sites[string(rules.AppendPart)]
	if kind == testfail.Service {
		return true
	}

	isOfRaft := kind != testfail.Unknown && kind != testfail.Hang && kind != testfail.Panic
	if isOfRaft || f == nil || f.Context == nil || site == nil {
		return false
	}

	test := f.Context.Package
	raft := path.Dir(site.File)
	if raft == "." { // only a path within the module can be compared with its root
		return strings.HasPrefix(test, "./")
	}
	return test != "" && path.Base(test) != path.Base(raft)
}

// isServing reports whether the trace ends with a leader that has a majority and keeps up with its clients.
func (r *run) isServing() bool {
	applied := r.findLastProgress()
	isApplying := applied != nil && r.log.End-applied.At < patience
	return r.isLed(r.log.LastTenure()) && (isApplying || r.servesClients())
}

// findAgreed returns the index up to which the trace clears Raft of a service's failure, or 0. That takes positive evidence.
func (r *run) findAgreed(pending []model.Obligation) int64 {
	kind, _ := testfail.Classify(r.options.Failure)
	isDoubt := func(b *audit.Breach) bool {
		isVisible := slices.Contains(deliveryRules, b.Rule.Name) || b.Rule.Part == rules.ApplyPart || b.Rule.Part == rules.ProposePart
		return isVisible || r.isViolation(b)
	}

	// A service that has failed its own check may stop reading, so a missing apply then raises no doubt about Raft.
	isStuck := func(o model.Obligation) bool {
		isOwed := o.Kind == model.PendingResponse || o.Kind == model.PendingApply && kind != testfail.Service
		return isOwed && o.Age > patience.Seconds()
	}

	isShown := r.covers(stage.Applies|stage.Commits|stage.Sends) && !r.isIncomplete && r.identifiesCommands()
	hasDoubt := slices.ContainsFunc(r.breaches, isDoubt) || slices.ContainsFunc(pending, isStuck)
	if !r.testsService(kind) || !isShown || hasDoubt || len(r.last.Lanes) < len(r.last.Nodes) || !r.isServing() {
		return 0
	}

	applied := r.findLastProgress()
	if applied == nil {
		return 0
	}
	return r.last.Logged(model.Index(applied.Index))
}
