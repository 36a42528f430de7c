package traced

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// declaredFacts has the words by which a tracer declares what it covers.
var declaredFacts = map[string]stage.Facts{
	"term": stage.States, "vote": stage.States, "log": stage.LogEnds, "commit": stage.Commits | stage.AppendCommits,
	"apply": stage.Applies, "persist": stage.Saves, "propose": stage.Proposals | stage.NewEntries, "messages": stage.Sends | stage.Receipts,
}

// usualFacts are what a trace records on every occasion, unless it shows or says otherwise.
const usualFacts = stage.Sends | stage.Receipts | stage.Votes | stage.Commits | stage.Applies | stage.Proposals | stage.NewEntries |
	stage.OfTracers

// A trace is one run of one cluster, with what it records.
type trace struct {
	lives       []*timeline.Timeline
	lanes       []*timeline.Lane // a node has several if the timeline took its restart for a new cluster
	tracer      model.Tracer     // zero in older traces
	hidden      stage.Facts      // see check.Options
	untraced    []string         // the fields that failed the tracer's self-check
	conventions []*convention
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
			traces = append(traces, newTrace(lives[first:i+1]))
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
	t := &trace{lives: lives}
	for _, life := range lives {
		t.lanes = append(t.lanes, life.Lanes...)
	}
	for _, l := range t.lanes {
		t.survey(l)
	}

	// A program may keep its state only in memory, or not trace its saves.
	showsMemory := t.tracer.Name == "overlay" || t.tracer.Covers != nil && t.shows(model.State) && t.shows(model.LogRow)
	t.hideUnless(showsMemory, stage.Assignments)
	t.hideUnless(showsMemory || t.shows(model.Appended) || t.shows(model.HardStateSaved), stage.LogEnds)
	t.hideUnless(t.shows(model.HardStateSaved), stage.Saves)

	for name, facts := range declaredFacts {
		isDeclared := t.tracer.Covers == nil || slices.Contains(t.tracer.Covers, name)
		t.hideUnless(isDeclared && !slices.Contains(t.untraced, name), facts)
	}
	t.findConventions()
	return t
}

// survey reads what the lines of one node say of the trace.
func (t *trace) survey(l *timeline.Lane) {
	boot := firstEvent(l)
	if boot.Trace.Tracer != nil {
		t.tracer = *boot.Trace.Tracer
	}

	// A trace that begins after the boot lacks the earlier entries.
	lo, hi := l.Bounds()
	t.hideUnless(boot.Kind == model.Booted && boot.Has(model.HasLast), stage.LogEnds)
	if p, ok := l.First(model.Appended, lo, hi); ok {
		t.hideUnless(p.Event().Set.Has(model.HasLast), stage.LogEnds)
	}

	for _, p := range l.All(model.Untraced, lo, hi) {
		if name := p.Event().Text; declaredFacts[name] != 0 && !slices.Contains(t.untraced, name) {
			t.untraced = append(t.untraced, name)
		}
	}
}

func (t *trace) hideUnless(isShown bool, facts stage.Facts) {
	if !isShown {
		t.hidden |= facts
	}
}

func (t *trace) covers(facts stage.Facts) bool { return t.hidden&facts == 0 }

func (t *trace) shows(kind model.Kind) bool {
	return slices.ContainsFunc(t.lanes, func(l *timeline.Lane) bool { return l.Shows(kind) > 0 })
}

// lacksSends reports whether a message has arrived that no line sends.
func (t *trace) lacksSends() bool {
	for _, life := range t.lives {
		for _, l := range life.Lanes {
			if head, tail, within, _ := life.Lacking(l); head+tail+within > 0 {
				return true
			}
		}
	}
	return false
}

// lacksState reports whether lines are missing that may have changed the state of a node: some of its own, or all of its leader's.
func (t *trace) lacksState() bool {
	isOfUnseenLeader := func(c timeline.Channel) bool {
		isSeen := slices.ContainsFunc(t.lanes, func(l *timeline.Lane) bool { return l.Node == c.From })
		return !isSeen && (c.Type == model.MsgApp || c.Type == model.MsgSnap)
	}
	return slices.ContainsFunc(t.lanes, func(l *timeline.Lane) bool {
		return skipsNumbers(l) || slices.ContainsFunc(l.Channels(timeline.In), isOfUnseenLeader)
	})
}

func skipsNumbers(l *timeline.Lane) bool {
	var last uint64
	for e := range eventsOf(l) {
		if e.Kind != model.Booted && e.Trace.Seq > last+1 {
			return true
		}
		if e.Kind == model.Booted || e.Trace.Seq != 0 {
			last = e.Trace.Seq
		}
	}
	return false
}
