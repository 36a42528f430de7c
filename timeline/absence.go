package timeline

import (
	"cmp"
	"fmt"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// An Expectation is a line that its caller has looked for in a part of one node's log, and has not found.
type Expectation struct {
	Line  Statement
	Count int // of such lines that are missing; 0 means one

	// Due is the line, of any node, that made it due. If the missing line had to precede a step, that step's line is Due.
	Due  Proof
	Term model.Term // of the incident; 0 if it has several

	Log      *Lane // nil if the node has none
	From, To int   // the positions [From, To) at which it would be

	// A part that runs to the end of a log which may be cut must last for the patience, or for Wait if that is set and shorter.
	Wait time.Duration

	// IsEarly is set if the caller needs a longer wait, and that has not passed. It can only withhold the proof.
	IsEarly bool
}

// A Doubt is why a missing line proves nothing.
type Doubt uint8

// The doubts.
const (
	NoDoubt     Doubt = iota
	NoLog             // the node's log is missing
	NoStatement       // its log would not show that line
	NotDue            // no line of the incident's term made it due
	Uncovered         // its log begins too late, or ends too soon
	LacksLines        // lines are dropped, cut or not read there, and it may be among them
	Interrupted       // the node exited, restarted or logged an uncaught error before the line was overdue
)

// An AbsenceProof shows that a line is missing because its step did not happen. Only [Timeline.ProveAbsence] makes one, and its zero
// value proves nothing.
type AbsenceProof struct {
	isProven     bool
	doubt        Doubt
	assumes      string
	interruption Interruption
}

// OK reports whether the absence is proven.
func (a AbsenceProof) OK() bool { return a.isProven }

// Basis returns that of a finding which rests on the missing line. Nothing else gives a finding the basis absent, which
// TestOnlyProofMakesAbsent in internal/dev/repo checks.
func (a AbsenceProof) Basis() model.Basis {
	if a.isProven {
		return model.AbsentBasis
	}
	return model.InferredBasis
}

// Doubt returns why the absence is not proven.
func (a AbsenceProof) Doubt() Doubt { return a.doubt }

// Assumes returns what the program must log for the proof to hold. It is empty if the node's own log shows that.
func (a AbsenceProof) Assumes() string { return a.assumes }

// Interruption returns the reason for the doubt [Interrupted]. It is the finding in place of the absence.
func (a AbsenceProof) Interruption() Interruption { return a.interruption }

// An Interruption is an exit, a restart or an uncaught error. For an error that is no event, the line is the node's last before it.
type Interruption struct {
	Proof
	IsError bool
}

// String says what the node did.
func (x Interruption) String() string {
	name := x.Lane.store.nodeNames.NodeName(x.Lane.Node)
	switch {
	case x.IsError:
		return fmt.Sprintf("node %s logged an uncaught error", name)
	case x.Kind() == model.Stopped:
		return fmt.Sprintf("node %s stopped", name)
	}
	return fmt.Sprintf("node %s restarted", name)
}

// ProveAbsence decides whether a missing line counts. Every claim that rests on one needs its result; without the proof, a judge
// may only say that no line shows the step.
//
//	node2.log  sending message  peer=1 type=RequestVoteReply       this log shows what it sends
//	node2.log  received message peer=1 type=AppendEntries term=2   a reply is due
//	node2.log  received message peer=1 type=AppendEntries term=2   ... and overdue, in the same run and without an error
func (t *Timeline) ProveAbsence(e Expectation, p Patience) AbsenceProof {
	if e.Log == nil {
		return AbsenceProof{doubt: NoLog}
	}

	shown := t.coverageOf(&e, p)
	switch {
	case shown == notLogged:
		return AbsenceProof{doubt: NoStatement}
	case !e.isDue():
		return AbsenceProof{doubt: NotDue}
	case e.IsEarly:
		return AbsenceProof{doubt: Uncovered}
	case t.mayLackLine(&e, shown, p):
		return AbsenceProof{doubt: LacksLines}
	}

	// An exit ends the log too, and says more than that.
	switch at := t.findInterruption(&e, p); {
	case at.OK():
		return AbsenceProof{doubt: Interrupted, interruption: at}
	case !t.coversWait(&e, p):
		return AbsenceProof{doubt: Uncovered}
	case shown == assumed:
		return AbsenceProof{isProven: true, assumes: e.Line.Assumption(p.Names)}
	}
	return AbsenceProof{isProven: true}
}

// isDue reports whether a line made the expected one due, and is no message of another term.
func (e *Expectation) isDue() bool {
	if !e.Due.OK() {
		return false
	}

	term, hasTerm := e.Due.Term()
	isComparable := e.Term != 0 && hasTerm && term != 0 && e.Due.Lane.rec(e.Due.I).isMessage()
	return !isComparable || term == e.Term
}

// mayLackLine reports whether as many lines as are missing may have been dropped, cut or not read.
func (t *Timeline) mayLackLine(e *Expectation, shown coverage, p Patience) bool {
	l, count := e.Log, max(e.Count, 1)
	if l.IsOfCalls() {
		return false
	}

	least := t.leastBeyondLoss(l, e.From, e.To)

	// A section that is missing takes the lines that made others due with it, so it does not explain many that remain without theirs.
	if e.Due.Lane == l && !e.Line.isOfMessages() {
		least = min(least, longestChanceRun)
	}
	if e.Line.kind == model.Applied { // no peer's log can show that these are missing, but their own indexes do
		least = l.beyondChance(least)
	}
	if p.MayBeSampled || count < least {
		return true
	}
	if p.Unread == nil || l.Len() == 0 {
		return false
	}

	// A kind of line that was not understood is another statement than one that is known. It can stand only for one that is not.
	mayBeAnyKind := shown == assumed || e.Line.isAny
	start, end, unread := l.Position(min(e.From, l.hi-1)), l.Position(min(e.To, l.hi-1)), 0
	for _, u := range p.Unread(start.Source) {
		areLater := e.To < l.hi && end.Source == start.Source && u.First > end.Line
		if u.Last > start.Line && !areLater && (u.IsDamaged || mayBeAnyKind) {
			unread += u.Lines
		}
	}
	return unread >= count
}

// findInterruption returns the first exit, uncaught error or restart after the line became due. It returns none if the node has had
// the whole patience without one, either at first or in a later run.
func (t *Timeline) findInterruption(e *Expectation, p Patience) (first Interruption) {
	l, from := e.Log, e.From
	if e.Due.Lane == l {
		from = max(from, e.Due.I)
	}

	for _, run := range l.Incarnations[l.incarnationAt(from):] {
		lo, hi := max(from, run.Begin), min(e.To, run.End)
		if lo >= hi {
			break
		}

		end := t.findExit(e, lo, hi, p)
		if !end.OK() && hi < e.To && hi < l.hi {
			end.Proof = Proof{l, hi}
		}
		if !end.OK() && !first.OK() {
			return Interruption{}
		}

		if end.OK() {
			hi = end.I
		}
		if l.Passed(p, 1, lo, hi) && !l.atOnce(lo, hi) || l.Overdue(p, lo, hi-1) {
			return Interruption{}
		}
		first = cmp.Or(first, end)
	}
	return first
}

// findExit returns the first uncaught error or stop of a node in [lo, hi). The teardown of a test, or of the whole cluster, is none:
// it only ends the logs.
func (t *Timeline) findExit(e *Expectation, lo, hi int, p Patience) (found Interruption) {
	l := e.Log
	if crash, ok := l.First(model.Panicked, lo, hi); ok {
		found, hi = Interruption{crash, true}, crash.I
	}

	isInLastRun := l.incarnationAt(lo) == len(l.Incarnations)-1
	if stop, ok := l.First(model.Stopped, lo, hi); ok && !(isInLastRun && (p.Whole || t.IsInFinalShutdown(l))) {
		found, hi = Interruption{Proof: stop}, stop.I
	}

	if before := e.findUncaught(lo, hi, p); before.OK() {
		return Interruption{before, true}
	}
	return found
}

// findUncaught returns the last event before the first uncaught error in [lo, hi) that can have skipped the step. A client's handler
// on a node that does not lead takes no step of Raft, so its error can skip only the lines of that write:
//
//	proposal failed  error="KeyError: leader"
//	Traceback (most recent call last): ...
func (e *Expectation) findUncaught(lo, hi int, p Patience) Proof {
	// The search ends with the wait, since a later error has skipped nothing.
	for from := lo; p.FindUncaught != nil && from < hi; {
		before := p.FindUncaught(e.Log, from, hi)
		if !before.OK() || e.Line.isOfWrites() || !before.isRefusal() {
			return before
		}
		if e.Log.Overdue(p, lo, before.I) {
			break
		}
		from = before.I + 1
	}
	return Proof{}
}

// isRefusal reports whether a line is the failure of a write on a node that does not lead.
func (p Proof) isRefusal() bool {
	role, _ := p.Lane.RoleAt(p.I + 1)
	hasFailed := p.Kind() == model.ProposalDropped || p.Kind() == model.Replied && p.Event().Text != ""
	return hasFailed && role.Role != model.Leader
}
