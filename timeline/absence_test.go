package timeline

import (
	"strings"
	"testing"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// Each case takes one premise from the proof that node 2 does not respond to the append at 1 s.
func TestProveAbsence(t *testing.T) {
	const (
		earlier = "2 0 boot term=1; 2 .5 received 1->2 MsgApp term=1 index=3 entries=1; 2 .501 sent 2->1 MsgAppResp term=1 index=4;"
		due     = "2 1 received 1->2 MsgApp term=1 index=4 entries=1;"
		refused = "2 1.2 proposal_dropped;"
		later   = "2 2 proposing; 2 9 proposing;"
	)
	unread := func(u UnreadLines) func(*Expectation, *Patience) {
		return func(_ *Expectation, p *Patience) { p.Unread = func(string) []UnreadLines { return []UnreadLines{u} } }
	}

	afterRefusal := func(_ *Expectation, p *Patience) {
		p.FindUncaught = func(l *Lane, from, to int) Proof {
			refusal, _ := l.First(model.ProposalDropped, from, to)
			return refusal
		}
	}

	var life *Timeline
	for name, c := range map[string]struct {
		script  string
		change  func(*Expectation, *Patience)
		want    Doubt
		assumes bool
	}{
		"all premises":    {script: earlier + due + later},
		"no log":          {script: earlier + due + later, change: func(e *Expectation, _ *Patience) { e.Log = nil }, want: NoLog},
		"no other reply":  {script: "2 0 boot term=1;" + due + later, want: NoStatement},
		"nothing is due":  {script: earlier + due + later, change: func(e *Expectation, _ *Patience) { e.Due = Proof{} }, want: NotDue},
		"in another term": {script: earlier + due + later, change: func(e *Expectation, _ *Patience) { e.Term = 2 }, want: NotDue},
		"not yet overdue": {script: earlier + due + later, change: func(e *Expectation, _ *Patience) { e.IsEarly = true }, want: Uncovered},
		"a sampler": {script: earlier + due + later, want: LacksLines,
			change: func(_ *Expectation, p *Patience) { p.MayBeSampled = true }},
		"a statement that misses replies": {script: earlier + due + later, want: NoStatement,
			change: func(_ *Expectation, p *Patience) { p.Untrusted = p.Untrusted.With(Answered) }},
		"a statement for any reply": {script: "2 0 boot term=1;" + due + later, assumes: true,
			change: func(_ *Expectation, p *Patience) { p.Generic = p.Generic.With(Answered) }},

		"a cut line there": {script: earlier + due + later, want: LacksLines,
			change: unread(UnreadLines{Lines: 1, Last: 6, IsDamaged: true})},
		"a cut line before":  {script: earlier + due + later, change: unread(UnreadLines{Lines: 1, Last: 2, IsDamaged: true})},
		"another kind there": {script: earlier + due + later, change: unread(UnreadLines{Lines: 1, Last: 6})},

		"a log that ends at once": {script: earlier + due + "2 1.1 proposing", want: Uncovered},
		"a shorter wait": {script: earlier + due + "2 1.1 proposing",
			change: func(e *Expectation, _ *Patience) { e.Wait = 50 * time.Millisecond }},
		"a log that is not cut": {script: earlier + due, change: func(_ *Expectation, p *Patience) { p.Whole = true }},
		"a log that ends before the peer's line": {want: Uncovered,
			script: "1 .499 sent 1->2 MsgApp term=1 index=3 entries=1; 1 20 proposing;" + earlier + due + later,
			change: func(e *Expectation, _ *Patience) { e.Due = life.Lane(1).End() }},

		"an exception of a refused client": {script: earlier + due + refused + later, change: afterRefusal},
		"that exception and a write's line": {script: earlier + due + refused + later, want: Interrupted,
			change: func(e *Expectation, p *Patience) {
				afterRefusal(e, p)
				e.Line = LineOf(model.Proposing)
			}},

		"a crash":               {script: earlier + due + "2 1.1 panic", want: Interrupted},
		"a restart":             {script: earlier + due + "2 1.1 boot term=1; 2 2 proposing", want: Interrupted},
		"a crash once overdue":  {script: earlier + due + later + "2 9.1 panic"},
		"a long run afterwards": {script: earlier + due + "2 1.1 boot term=1;" + later},
		"an exception": {script: earlier + due + later, want: Interrupted,
			change: func(_ *Expectation, p *Patience) {
				p.FindUncaught = func(l *Lane, from, _ int) Proof { return l.Proof(from) }
			}},
	} {
		life = buildScript(t, strings.TrimSuffix(c.script, ";"))
		l := life.Lane(2)
		receipt, _ := l.Last(model.Received, l.hi)

		e := Expectation{Line: SendLine(model.MsgAppResp), Due: receipt, Term: 1, Log: l, From: receipt.I, To: l.hi}
		p := DefaultPatience
		if c.change != nil {
			c.change(&e, &p)
		}

		got := life.ProveAbsence(e, p)
		if got.Doubt() != c.want || got.OK() != (c.want == NoDoubt) || got.Interruption().OK() != (c.want == Interrupted) {
			t.Errorf("%s: got %+v, want the doubt %d", name, got, c.want)
		}
		if (got.Basis() == model.AbsentBasis) != got.OK() {
			t.Errorf("%s: its basis is %s", name, got.Basis())
		}
		if (got.Assumes() != "") != c.assumes {
			t.Errorf("%s: it assumes %q", name, got.Assumes())
		}
	}
}

// No line of a cluster that has never elected a leader is a precedent for a vote request.
func TestProveFirstVoteRequest(t *testing.T) {
	for script, want := range map[string]bool{
		"1 0 ready immediate=0 persisted=2; 1 9 ready immediate=0 persisted=2": true,
		"1 0 boot term=1; 1 9 proposing":                                       true,
		"1 0 ready; 1 9 ready":                                                 false,
	} {
		life := buildScript(t, script)
		l := life.Lane(1)
		got := life.ProveAbsence(Expectation{Line: SendLine(model.MsgVote), Due: l.Proof(l.lo), Log: l, From: l.lo, To: l.hi}, DefaultPatience)
		if got.OK() != want || (got.Assumes() != "") != want {
			t.Errorf("%s: got %+v", script, got)
		}
	}
}

func TestZeroProofProvesNothing(t *testing.T) {
	if zero := (AbsenceProof{}); zero.OK() || zero.Basis() != model.InferredBasis {
		t.Error("a proof that nothing has made holds")
	}
}
