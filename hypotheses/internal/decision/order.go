package decision

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/generic"
	"github.com/raftdiag/raftdiag/model"
)

// mostListed is how many deviations a report has, apart from violations.
const mostListed = 10

// A standing is what a deviation means for the answer. The report lists deviations in this order.
type standing int

const (
	precedesViolation standing = iota // lasting damage, which is how a violation comes about
	isViolation
	isRecordedCause // an error that the program got, which outranks its symptoms
	isCause
	isRecordedSuspect
	isSuspect      // it concerns the failure, lasts until then and would explain it, but a correct program can show it too
	mayBeViolation // if its nodes are one cluster, which the trace does not prove
	isAside
	isOmitted
)

func (s standing) explains() bool { return s <= isCause }
func (s standing) suspects() bool { return s > isCause && s < isAside }

// A trial weighs the deviations of a call trace against the way in which the run ended.
type trial struct {
	*check.Calls
	outcome   model.TestOutcome
	stall     *model.Episode // where writes stop at the end; nil if the messages show no such place
	hasFailed bool           // the test failed, or writes have stopped
}

// rankCalls orders the deviations of a call trace, and decides which of them explain the failure:
//
//  1. A proven safety violation leads, after the damage that led to it.
//  2. A cause must touch the failure, persist up to it, and suffice for it (order_cause.go).
//  3. A recorded error outranks its symptoms.
//
// g has the episodes that the messages show. Hints are listed only if the run has failed.
func rankCalls(calls *check.Calls, g *model.Group, outcome model.TestOutcome, hasFailed bool) *model.Replay {
	t := &trial{Calls: calls, outcome: outcome, stall: findStall(g), hasFailed: hasFailed}
	leads := slices.Clone(calls.Leads)

	standings := map[*check.Lead]standing{}
	var ranked []*check.Lead
	for i := range leads {
		l := &leads[i]
		standings[l] = t.weigh(l)
		if standings[l] != isOmitted {
			ranked = append(ranked, l)
		}
	}
	slices.SortStableFunc(ranked, func(a, b *check.Lead) int {
		if standings[a] == isViolation && standings[b] == isViolation {
			return cmp.Compare(a.From, b.From)
		}
		return cmp.Compare(standings[a], standings[b])
	})

	r := &model.Replay{Deviations: []model.Deviation{}, Contract: string(calls.Contract),
		IsIncomplete: calls.IsIncomplete, Cut: calls.Cut, IsAtLimit: calls.IsAtLimit}
	for _, l := range ranked {
		r.Deviations = addDeviation(r.Deviations, t.conclude(l, standings[l]))
	}
	if hasFailed || r.IsExplained() {
		r.Ending = t.describeEnding(generic.Filter(ranked, func(l *check.Lead) bool { return standings[l] < isAside }))
	}
	return r
}

// findStall returns the main episode among those that still block a write, or a member, at the end. It may be nil.
func findStall(g *model.Group) *model.Episode {
	return answer.MainEpisodeAmong(g, func(e *model.Episode) bool {
		return e.IsOngoing() && (e.FailurePoint != nil || e.MemberPoint != "" || e.Impact != model.NoImpact)
	})
}

func (t *trial) weigh(l *check.Lead) standing {
	isFault := l.Level == model.FaultLevel
	isRecorded := l.Effect == check.RejectsWrites || l.Effect == check.ReturnsError

	mayExplain := t.hasFailed && l.MayStall
	switch {
	case l.Unsafe:
		return isViolation
	case isFault && t.precedesViolation(l):
		return precedesViolation
	case isFault && t.isOvercome(l):
		return isAside

	case isFault, mayExplain && t.isEstablished(l):
		// The calls prove some faults that an error then reports, as a panic does. Their order among the rules stands.
		if isRecorded && !isFault {
			return isRecordedCause
		}
		return isCause

	case mayExplain && t.touchesFailure(l) && t.suffices(l):
		if l.Effect == check.RejectsWrites {
			return isRecordedSuspect
		}
		return isSuspect

	// A conflict explains no stall, but may be what the test has found.
	case l.MayBeUnsafe && t.outcome == model.TestFailed && t.stall == nil:
		return mayBeViolation

	case l.IsBrief, l.Level == model.HintLevel && !t.hasFailed:
		return isOmitted
	}
	return isAside
}

// precedesViolation reports whether l did lasting damage before a safety violation.
func (t *trial) precedesViolation(l *check.Lead) bool {
	return l.Must && l.IsLasting && slices.ContainsFunc(t.Leads, func(v check.Lead) bool { return v.Unsafe && l.From <= v.From })
}

// conclude returns the deviation of l as the report has it.
func (t *trial) conclude(l *check.Lead, s standing) model.Deviation {
	d := l.Deviation
	d.Explains, d.IsSuspect = s.explains(), s.suspects()
	if s == mayBeViolation {
		d.Summary = "If these nodes are one cluster, " + l.Clause + "."
	}

	mayBeInjected := l.Effect == check.StopsLoop || l.Effect == check.LosesMessages
	switch isFault := d.Level == model.FaultLevel; {
	case isFault && !d.Explains:
		d.Level = model.HintLevel
	case !isFault && d.Explains && mayBeInjected:
		d.Certainty = model.Likely // a test may stop nodes, and a network may lose a message
	case d.Explains:
		d.Level = model.FaultLevel
	}

	// A test may skip steps on purpose. That is no excuse once it has led to a safety violation.
	isSafe := !slices.ContainsFunc(t.Leads, func(o check.Lead) bool { return o.Unsafe })
	lacksOutcome := isSafe && t.outcome == model.NoTest
	switch {
	case isSafe && t.outcome == model.TestPassed:
		d.Level = model.HintLevel
		d.Explains = false
		d.IsSuspect = false
	case lacksOutcome && t.MayBeNew && d.Rule == "restart-lost": // a script may wipe the data between two runs
		d.Level = model.HintLevel
		d.Explains = false
		d.IsSuspect = false
	case lacksOutcome && t.IsAmongTests && d.Explains: // the trace does not say which test failed
		d.Explains = false
		d.IsSuspect = true
		d.Certainty = ""
	}
	return d
}

// addDeviation appends d, or counts it with an earlier one of its rule and line that is about another type of message.
func addDeviation(list []model.Deviation, d model.Deviation) []model.Deviation {
	i := slices.IndexFunc(list, func(o model.Deviation) bool {
		here, there := generic.Deref(d.Location), generic.Deref(o.Location)
		isSameLine := here.File == there.File && here.Line == there.Line
		return o.Rule == d.Rule && o.Call == d.Call && isSameLine
	})

	switch {
	case i >= 0 && slices.Contains(d.Parts, "send"):
		list[i].Count += d.Count
		for _, node := range d.Nodes {
			if !slices.Contains(list[i].Nodes, node) {
				list[i].Nodes = append(slices.Clip(list[i].Nodes), node)
			}
		}
	case len(list) < mostListed || d.Unsafe:
		list = append(list, d)
	}
	return list
}
