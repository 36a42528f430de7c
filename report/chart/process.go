package chart

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/input/journal"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

var processKinds = []model.Kind{model.Booted, model.Stopped, model.Panicked, model.Injected}

// mostProcessRows is the room for one node's changes: a staged kill, its restart and its election, and one more.
const mostProcessRows = 4

// addProcesses adds the restarts, exits, staged faults and won elections of all nodes between the first row and the last. Of those before,
// it adds each node's last, unless that is an election or its first start.
func (b *builder) addProcesses() {
	byTime := func(x, y *row) int { return cmp.Compare(b.timeOf(x), b.timeOf(y)) }
	placed := slices.DeleteFunc(slices.Clone(b.rows), func(r *row) bool { return !r.at.OK() })
	from, to := b.timeOf(slices.MinFunc(placed, byTime)), b.timeOf(slices.MaxFunc(placed, byTime))

	changes := b.listChanges()
	slices.SortStableFunc(changes, byTime)

	added, isDone := map[string]int{}, map[string]bool{}
	for _, r := range slices.Backward(changes) {
		at := b.timeOf(r)
		isEarly := at < from
		isOutside := at > to || isEarly && !r.IsOfProcess
		if isOutside || isDone[r.From] {
			continue
		}

		if !b.isDrawn(r) {
			r.isChange = true
			b.insert(r)
			added[r.From]++
		}
		isDone[r.From] = isEarly || added[r.From] == mostProcessRows
	}
}

func (b *builder) isDrawn(r *row) bool {
	if !r.isBetween {
		return b.covered[r.at] != nil
	}
	return slices.ContainsFunc(b.rows, func(x *row) bool { return x.event.Pos == r.event.Pos && x.look() == r.look() })
}

func (b *builder) newFaultRow(f model.Saying) *row {
	r := b.newJournalRow(*f.Event, f.Node)
	r.Label, r.IsOfProcess = f.Says, true
	return r
}

// newJournalRow returns the row of a record about a process of the Procfile.
func (b *builder) newJournalRow(e model.Event, process string) *row {
	r := b.newTextRow(e, func(l *timeline.Lane) bool { return journal.NodeOf(l.End().Position().Source) == process })
	r.From = cmp.Or(r.From, process)
	return r
}

// listChanges returns the candidates of addProcesses.
func (b *builder) listChanges() (changes []*row) {
	isStaged := map[model.NodeID]bool{}
	for _, f := range b.Faults {
		r := b.newFaultRow(f)
		changes, isStaged[r.event.Node] = append(changes, r), true
	}

	lastLines := map[model.NodeID]timeline.Proof{} // of the lives so far
	addEnd := func(last timeline.Proof, label string) {
		if last.OK() && !isStaged[last.Lane.Node] && !slices.Contains(processKinds, last.Event().Kind) {
			changes = append(changes, b.newEndRow(last, label))
		}
	}

	for _, t := range b.Lives {
		for _, l := range t.Lanes {
			for _, p := range listOwnChanges(t, l) {
				if p.Event().Kind == model.Booted {
					addEnd(cmp.Or(findEndOfRun(p), lastLines[l.Node]), "no more messages until its restart")
				}
				changes = append(changes, b.newRow(p))
			}
			lastLines[l.Node] = l.End()
		}
	}

	for _, l := range b.Lives[len(b.Lives)-1].Lanes {
		if b.endsUnannounced(l) {
			addEnd(l.End(), "its Raft lines end here")
		}
	}
	return changes
}

// findLastMessage returns the last message, start or exit before a line, or no proof. A node may log its replay before its start.
func findLastMessage(before timeline.Proof) timeline.Proof {
	lo, _ := before.Lane.Bounds()
	for i := before.I - 1; i >= lo; i-- {
		if e := before.Lane.Event(i); isMessage(&e) || slices.Contains(processKinds, e.Kind) {
			return before.Lane.Proof(i)
		}
	}
	return timeline.Proof{}
}

// findEndOfRun returns the last line of the run before a start, or no proof. That is its exit, or else the line before the longest silence
// since its last message.
func findEndOfRun(start timeline.Proof) timeline.Proof {
	end, l := findLastMessage(start), start.Lane
	if !end.OK() || slices.Contains(processKinds, end.Event().Kind) {
		return end
	}

	silenceAfter := func(i int) model.Stamp { return l.StampNear(i+1) - l.StampNear(i) }
	for i := end.I + 1; i < start.I; i++ {
		if silenceAfter(i) > silenceAfter(end.I) {
			end.I = i
		}
	}
	return end
}

// newEndRow returns the row that follows the last line of a node that logs no exit.
func (b *builder) newEndRow(last timeline.Proof, label string) *row {
	r := &row{at: timeline.Proof{Lane: last.Lane, I: last.I + 1}, isBetween: true}
	r.event = model.Event{Node: last.Lane.Node, Pos: last.Position(), Time: last.Time()}
	r.From, r.Label, r.IsOfProcess = b.NodeName(last.Lane.Node), label, true
	return r
}

func listOwnChanges(t *timeline.Timeline, l *timeline.Lane) (lines []timeline.Proof) {
	lo, hi := l.Bounds()
	for _, kind := range processKinds {
		for _, p := range l.All(kind, lo, hi) {
			if kind != model.Booted || isRestart(t, p) {
				lines = append(lines, p)
			}
		}
	}

	for _, ten := range l.Tenures() {
		if p := l.Proof(ten.Begin); !isMessage(new(p.Event())) { // a message only implies the role
			lines = append(lines, p)
		}
	}
	return lines
}

// isRestart reports whether a start is neither the node's first, nor one that both its library and its program have logged.
func isRestart(t *timeline.Timeline, start timeline.Proof) bool {
	if last := findLastMessage(start); last.OK() {
		return last.Event().Kind != model.Booted
	}
	return t.Life > 0
}

// endsUnannounced reports whether a node is not known to run at the end, and has logged no exit.
func (b *builder) endsUnannounced(l *timeline.Lane) bool {
	_, hasExit := l.Exit()
	name := b.lifeOf[l].NodeName(l.Node)
	return l.Len() > 0 && !hasExit && b.Group.Members.StatusOf(name) != model.MemberRunning
}
