package replay

import (
	"slices"

	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// coverageNames are the words by which a tracer declares its coverage.
var coverageNames = map[string]rules.Coverage{"term": rules.CoversTerm, "vote": rules.CoversVote, "log": rules.CoversLog,
	"commit": rules.CoversCommit, "apply": rules.CoversApply, "persist": rules.CoversSaves, "propose": rules.CoversProposals,
	"messages": rules.CoversMessages}

// A trace is one run of one cluster, with what is known of it before the replay.
type trace struct {
	lives       []*timeline.Timeline
	lanes       []*timeline.Lane // a node has several if the timeline took its restart for a new cluster
	tracer      model.Tracer     // zero in older traces
	coverage    rules.Coverage
	untraced    []string // the fields that failed the tracer's self-check
	conventions []*convention
	kinds       uint64 // a bit for each kind of event that occurs
	isCutOff    bool   // see timeline.Timeline
}

// NodeName implements [model.Namer].
func (t *trace) NodeName(id model.NodeID) string { return t.lives[0].NodeName(id) }

// isOneCluster reports whether the lanes show several nodes from their start that belong together.
// Nodes that each form a cluster of their own are misconfigured, and break no rule.
func isOneCluster(lanes []*timeline.Lane) bool {
	var voters []model.NodeID
	boots, sent, received := 0, 0, 0
	for _, l := range lanes {
		boots = boots + l.Shows(model.Booted)
		sent = sent + l.Shows(model.Sent)
		received = received + l.Shows(model.Received)
		if c := firstEvent(l).Config; c != nil && len(c.Voters) > 0 {
			if voters != nil && !slices.ContainsFunc(c.Voters, func(id model.NodeID) bool { return slices.Contains(voters, id) }) {
				return false
			}
			voters = append(voters, c.Voters...)
		}
	}

	// A node without peers would win its first election. Only the automatic tracer is sure to show each request.
	mayBeAlone := func(l *timeline.Lane) bool { return l.Tracer() != "overlay" || l.EverLed() || l.Term() < 2 }
	areAllMute := sent+received == 0 && !slices.ContainsFunc(lanes, mayBeAlone)

	arePeers := len(voters) > 1 || sent > 0 && received > 0 || areAllMute
	return len(lanes) > 1 && boots > 0 && arePeers
}

// tracesWholeCalls reports whether each step of an RPC that the lanes show has the step before it.
func tracesWholeCalls(lanes []*timeline.Lane) bool {
	for _, rpc := range [][2]model.MessageType{{model.MsgVote, model.MsgVoteResp}, {model.MsgApp, model.MsgAppResp}} {
		steps := []int{count(lanes, timeline.Out, rpc[0]), count(lanes, timeline.In, rpc[0]),
			count(lanes, timeline.Out, rpc[1]), count(lanes, timeline.In, rpc[1])}
		if missing := slices.Index(steps, 0); missing >= 0 && slices.Max(steps[missing:]) > 0 {
			return false
		}
	}
	return true
}

// count returns how many messages of a type were sent or received. A snapshot counts as an append.
func count(lanes []*timeline.Lane, d timeline.Direction, kind model.MessageType) (n int) {
	for _, l := range lanes {
		n += l.Prints(d, kind)
		if kind == model.MsgApp {
			n += l.Prints(d, model.MsgSnap)
		}
	}
	return n
}

func firstEvent(l *timeline.Lane) model.Event {
	lo, _ := l.Bounds()
	return l.Event(lo)
}

func lastEvent(l *timeline.Lane) model.Event {
	_, hi := l.Bounds()
	return l.Event(hi - 1)
}

// splitRuns returns a trace for each cluster. The timeline starts a new life where most nodes restart empty.
// In a failed test that restarted them one at a time, it is the same cluster, which has lost its state.
func splitRuns(lives []*timeline.Timeline, outcome model.TestOutcome) (traces []*trace) {
	first := 0
	for i, t := range lives {
		if i+1 == len(lives) || outcome != model.TestFailed || !overlap(t, lives[i+1]) {
			run := newTrace(lives[first : i+1])
			run.isCutOff = t.IsCutOff
			traces = append(traces, run)
			first = i + 1
		}
	}
	return traces
}

func overlap(earlier, later *timeline.Timeline) bool {
	return slices.ContainsFunc(earlier.Lanes, func(a *timeline.Lane) bool {
		return slices.ContainsFunc(later.Lanes, func(b *timeline.Lane) bool {
			end := lastEvent(a).Pos
			start := firstEvent(b).Pos
			return end.Source == start.Source && start.Line < end.Line
		})
	})
}

func newTrace(lives []*timeline.Timeline) *trace {
	var lanes []*timeline.Lane
	for _, life := range lives {
		lanes = append(lanes, life.Lanes...)
	}

	t := &trace{lives: lives, lanes: lanes, coverage: ^rules.Coverage(0)}
	start := firstEvent(lanes[0]).Time
	hasClock := false
	for _, l := range lanes {
		boot := firstEvent(l)
		if boot.Trace.Tracer != nil {
			t.tracer = *boot.Trace.Tracer
		}

		// A trace that begins after the boot lacks the earlier entries and votes.
		t.dropUnless(boot.Kind == model.Booted, rules.CoversLog|rules.CoversElections)
		t.dropUnless(boot.Has(model.HasLast), rules.CoversLog)
		hasClock = hasClock || lastEvent(l).Time != start
		for kind := range model.Kind(64) {
			t.kinds |= uint64(min(l.Shows(kind), 1)) << kind
		}

		lo, hi := l.Bounds()
		if p, ok := l.First(model.Appended, lo, hi); ok {
			t.dropUnless(p.Event().Set.Has(model.HasLast), rules.CoversLog)
		}

		for _, p := range l.All(model.Untraced, lo, hi) {
			if name := p.Event().Text; coverageNames[name] != 0 && !slices.Contains(t.untraced, name) {
				t.untraced = append(t.untraced, name)
			}
		}
	}

	t.dropUnless(hasClock, rules.CoversClock)
	t.dropUnless(count(lanes, timeline.Out, model.MsgVote) > 0, rules.CoversElections)

	// A program may keep its state only in memory, or not trace its saves.
	t.dropUnless(t.shows(model.HardStateSaved), rules.CoversSaves)
	for name, bit := range coverageNames {
		isDeclared := t.tracer.Covers == nil || slices.Contains(t.tracer.Covers, name)
		t.dropUnless(isDeclared && !slices.Contains(t.untraced, name), bit)
	}

	t.findConventions()
	return t
}

func (t *trace) dropUnless(isShown bool, c rules.Coverage) {
	if !isShown {
		t.coverage &^= c
	}
}

func (t *trace) covers(c rules.Coverage) bool { return t.coverage&c == c }

func (t *trace) shows(kind model.Kind) bool { return t.kinds>>kind&1 != 0 }

// tracesMemory reports whether assignments are traced as state and log events. Otherwise only saves show the state.
func (t *trace) tracesMemory() bool {
	return t.tracer.Name == "overlay" || t.tracer.Covers != nil && t.shows(model.State) && t.shows(model.LogRow)
}

// logKind is the kind of event that shows a change of a log.
func (t *trace) logKind() model.Kind {
	if t.tracesMemory() {
		return model.LogRow
	}
	return model.Appended
}

// tracesLogChanges reports whether every change of a log is traced. Otherwise logs are inferred from the messages.
func (t *trace) tracesLogChanges() bool {
	tracesSaves := t.covers(rules.CoversSaves) || t.shows(model.Appended)
	return t.covers(rules.CoversLog) && (t.tracesMemory() || tracesSaves)
}
