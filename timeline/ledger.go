package timeline

import (
	"fmt"

	"github.com/raftdiag/raftdiag/model"
)

// A Ledger counts how far the appends with a stuck entry got on the link from a leader to one voter. It assumes no library:
// responses need no index, and heartbeats may be empty appends.
//
//	stage     count
//	sent         70
//	received      5    passed
//	answered      0    not passed, and trusted: the voter logs its responses to heartbeats
//	heard         0
//
// Invariant: a stage that is passed implies the earlier ones, unless the appends are logged without their entries.
type Ledger struct {
	Stages [NumGates]ledgerStage // from Sent to Matched
	Match  Match

	// Stopped shows that the voter's process had ended by its first unanswered append.
	Stopped Proof

	// Silent is the voter's last line, if its log ends just as its responses stop and a running voter would have campaigned since.
	Silent Proof

	isAmbiguous         [NumGates]bool // the count lacks responses that may belong to heartbeats
	hasHeartbeatAppends bool           // appends without entries serve as heartbeats, so a count of all appends decides nothing
}

// A ledgerStage is one row of a [Ledger].
type ledgerStage struct {
	Count    int  // of the appends with entries that the voter lacks, those that have a line at this stage
	IsPassed bool // one of them got through within the patience, as this line or a later one shows
	IsLate   bool // one got through only after the patience

	// IsTrusted is set for a stage that is not passed, if a line shows the break, or Absence proves it.
	IsTrusted bool
	Absence   AbsenceProof

	By      Proof  // the line that shows the passage or the break, if one does
	Note    string // describes that evidence, or why the stage is not trusted
	Missing string // the lines or the log that it would take to trust it

	// Ask is the step that supplies what is missing, as an imperative clause. {node} stands for AskOf, so that the steps of several
	// voters can be joined.
	Ask   string
	AskOf model.NodeID
}

// IsBroken reports whether no exchange passes the stage within the patience.
func (s *ledgerStage) IsBroken() bool { return s.IsTrusted && !s.IsPassed }

func passedStage(by Proof, note string, args ...any) ledgerStage {
	return ledgerStage{IsPassed: true, By: by, Note: by.Lane.Sprintf(note, args...)}
}

// brokenStage returns a break that lines show. One that rests on a missing line comes from [linkView.missedStage].
func brokenStage(by Proof, note string, args ...any) ledgerStage {
	return ledgerStage{IsTrusted: true, By: by, Note: by.Lane.Sprintf(note, args...)}
}

func untrustedStage(missing, note string, args ...any) ledgerStage {
	s := ledgerStage{Missing: missing, Note: fmt.Sprintf(note, args...)}
	if missing != "" {
		s.Ask = "log " + missing
	}
	return s
}

// asking replaces the step of a stage with one that concerns node n.
func (s ledgerStage) asking(n model.NodeID, ask string) ledgerStage {
	s.Ask, s.AskOf = ask, n
	return s
}

// A linkView compares one voter's lane with the leader's during a stall, and fills their ledger.
type linkView struct {
	t      *Timeline
	s      *Stall
	pat    Patience
	l, f   *Lane // the leader's and the voter's; either may be nil
	term   model.Term
	leader model.NodeID

	lo, hi     int // in the leader's lane: from the start of the tenure to the end of the stall in it
	until      int // hi, or the later position up to which the stall outlasts a short tenure
	listedFrom int // where the listed exchanges begin
	pairing    *Pairing
	cursor     int // the receipt in pairing that sendOf was last asked for

	all     []exchange        // see listExchanges
	counted []exchange        // those that concern the entry; see selectExchanges
	lines   [NumGates][]int32 // their sorted positions, by stage
	counts  [NumGates]int     // see ledgerStage.Count

	// mayHideAccept is set if a response that is left out as an echo may be an accept, because its flag is not logged.
	mayHideAccept bool

	ledger *Ledger
	match  *Match
	p      Place // the lines that explain a break; its marks are set last
}

// NodeName implements [model.Namer].
func (v *linkView) NodeName(id model.NodeID) string { return v.t.NodeName(id) }

func (t *Timeline) newLinkView(s *Stall, n model.NodeID, pat Patience) *linkView {
	ten := s.Tenure
	v := &linkView{t: t, s: s, pat: pat, l: ten.Lane, f: t.Lane(n), term: ten.Term, leader: ten.Leader,
		lo: ten.Begin, hi: s.To, until: max(s.To, s.Until), ledger: &Ledger{Match: Match{At: -1}}}
	v.match = &v.ledger.Match

	if v.f != nil && v.f.Adrift && n != ten.Leader {
		v.f = nil
	}
	v.p = Place{Node: n, Leader: n == ten.Leader, Lane: v.f}
	return v
}

func (v *linkView) there() Channel { return Channel{v.leader, v.p.Node, model.MsgApp} }
func (v *linkView) back() Channel  { return Channel{v.p.Node, v.leader, model.MsgAppResp} }

func (v *linkView) fillLedger() {
	stages := &v.ledger.Stages
	if v.p.Leader {
		for g := Sent; g <= Heard; g++ {
			stages[g] = passedStage(Proof{}, "its own entry")
		}
		stages[Matched] = v.weighOwnMatch()
		return
	}

	v.findExchangesAndMatch()
	v.selectExchanges()
	v.collectEvidence()
	v.findStop()

	switch {
	case !v.s.Open && v.l != nil:
		v.weighDelay()
	case v.match.covers(v.s.Index):
		note := map[bool]string{true: "the leader has match index %d", false: "its response acknowledges entry %d"}[v.match.IsLogged]
		for g := Sent; g <= Matched; g++ {
			stages[g] = passedStage(v.match.By, note, v.match.Index)
		}
	default:
		v.weighStages()
		v.findSilence()
	}

	for g := Sent; g <= Heard; g++ {
		stages[g].Count = v.counts[g]
	}

	v.ledger.hasHeartbeatAppends = v.counts[Sent] > 0 && v.l != nil && v.l.beatsWithAppends() && v.l.Tracer() == ""
}

// weighStages fills the stages of an entry that the voter is not known to have.
func (v *linkView) weighStages() {
	stages := &v.ledger.Stages
	for g := Sent; g <= Heard; g++ {
		if len(v.lines[g]) > 0 {
			stages[g] = v.weighPassage(g)
		} else {
			stages[g] = v.weighAbsence(g)
		}
	}
	stages[Matched] = v.weighMatch()

	// A response that is created and never sent still shows that its append arrived.
	if answers := v.lines[Answered]; len(answers) > 0 && !v.p.Receipt.OK() {
		stages[Received] = passedStage(Proof{v.f, int(answers[0])}, "node %s created a response to it", v.NodeName(v.p.Node))
	}

	v.followPausedProbe()
	v.findStrippedEntries()

	for g := Matched; g > Sent; g-- {
		if later := &stages[g]; later.IsPassed && !stages[g-1].IsPassed {
			stages[g-1] = passedStage(later.By, "implied by a later stage: %s", later.Note)
		}
	}
	v.doubtUncounted()
	v.doubtCatchUp()
}

// collectEvidence gathers the lines that the causes of a break quote.
func (v *linkView) collectEvidence() {
	p := &v.p
	first := func(l *Lane, g Gate) Proof {
		if len(v.lines[g]) == 0 {
			return Proof{}
		}
		return Proof{l, int(v.lines[g][0])}
	}
	p.Head, p.Receipt = first(v.l, Sent), first(v.f, Received)

	if v.l != nil {
		p.Failures = v.l.sharedFailures(p.Node, max(v.lo, v.l.StartupEnd(p.Node, v.s.From)), v.hi)
	}

	for _, other := range v.t.Lanes {
		for _, c := range other.receives.channels {
			isRelevant := isLeaderMessage(c.Type) || c.Type == model.MsgAppResp || c.Type == model.MsgVote
			if positions := other.Receives(c); other != v.f && c.To == p.Node && isRelevant && len(positions) > 0 {
				p.Strays = append(p.Strays, Proof{other, int(positions[0])})
			}
		}
	}
}

// isOverdue reports whether the patience ran out between positions i and j of l.
func (v *linkView) isOverdue(l *Lane, i, j int) bool {
	if l.HasRounds() || len(l.busy) > 0 {
		return l.waits(i, j) >= v.pat.Rounds
	}
	return l.elapsed(i, j) >= v.pat.Clock
}

// isHeadOverdue reports whether the leader's lane continues for its patience after the first append that counts.
func (v *linkView) isHeadOverdue() bool {
	if v.pat.Complete && v.hi == v.l.hi || v.until > v.hi {
		return true
	}

	from := v.s.From
	if v.p.Head.OK() {
		from = v.p.Head.I
	}
	return v.isOverdue(v.l, from, v.hi) || v.s.Open && v.goesOn(v.l, from)
}

// isDeposedAfter reports whether the tenure ends with an election that the leader had most of a timeout to prevent after position i.
func (v *linkView) isDeposedAfter(i int) bool {
	ten := v.s.Tenure
	if !v.s.Open || ten.Ended != "term" && ten.Ended != "stepped down" {
		return false
	}
	timeout := v.t.EstimateElectionTimeout(v.l)
	return timeout > 0 && 2*v.l.elapsed(i, ten.End+1) > timeout
}

// goesOn reports whether a node keeps logging for Patience.Clock after position i. A leader that backs off sends too seldom for its
// rounds to measure the wait.
func (v *linkView) goesOn(l *Lane, i int) bool {
	end := l.Incarnations[l.incarnationAt(i)].End
	wait := l.elapsed(i, end)
	return wait >= v.pat.Clock && 2*l.longestGap(i, end) < wait
}
