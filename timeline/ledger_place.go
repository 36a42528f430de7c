package timeline

import (
	"fmt"

	"github.com/raftdiag/raftdiag/model"
)

// A Gate is a step that an entry passes on its way to commit.
type Gate uint8

// The gates, in order. Sent to Matched are passed once for each peer.
const (
	Forwarded Gate = iota
	Proposed
	Sent
	Received
	Answered
	Heard
	Matched
	Committed
	Applied
	NumGates
)

var gateNames = [NumGates]string{"forwarded", "proposed", "sent", "received", "answered", "heard", "matched", "committed", "applied"}

// String is the gate's name.
func (g Gate) String() string {
	if g < NumGates {
		return gateNames[g]
	}
	return fmt.Sprintf("gate(%d)", uint8(g))
}

// An Answer is yes, no or unknown.
type Answer uint8

// The answers.
const (
	CannotSay Answer = iota
	Yes
	No
)

// A Mark records whether an entry passed a gate, with the evidence.
type Mark struct {
	Answer  Answer
	Proof   Proof  // an event that shows it, if one does
	Why     string // describes the evidence, or why there is none
	Missing string // for CannotSay: the lines or log needed to decide
	Late    bool   // for No: passed in the end, after a long wait

	Absence AbsenceProof // if the answer rests on a missing line
}

// A Place is a view of a [Ledger]: how far the replication of a stuck entry to one voter got, with the lines that show it.
type Place struct {
	Ledger *Ledger

	Node   model.NodeID
	Leader bool
	Lane   *Lane // nil if the voter's log is missing
	Marks  [NumGates]Mark
	Stop   Gate // the first gate from Sent to Matched without a yes, or Committed if all have one

	MatchAt  int         // the leader's first position at which the match index covers the entry, or -1
	Match    model.Index // the voter's match index on the leader
	MatchBy  Proof
	Head     Proof // the oldest append above the match, on the leader
	HeadLast model.Index
	Row      Proof   // the leader's newest Progress row for the voter
	Receipt  Proof   // the voter's receipt of the head
	Reply    Proof   // the voter's response
	Rejects  []Proof // rejections that the leader received during the stall
	Failures []Proof // the leader's transport errors for the voter
	Strays   []Proof // the voter's messages that arrived elsewhere
	OnWay    bool    // the delay was in transit: the voter responded as soon as the append arrived
	Quiet    Proof   // the voter's last line, if its log ends without explanation while the leader's continues
	Asleep   Proof   // the voter's last line before it paused with the append in flight
	Refused  bool    // connections are refused, and the logs cannot distinguish a dead process from a wrong port
	Down     Proof   // shows that the voter's process is down
	DownWhy  string
	Emptied  Proof // the voter's receipt of an append that lost its entries in transit

	IsUnheard bool // no line shows that the voter was running while the entry waited
	EndsEarly bool // besides, its log ends although more lines were expected

	// IsMatchLogged is true if a Progress row shows whether the leader counts the voter for the entry. A row from before the voter's
	// accept does not.
	IsMatchLogged bool
	// IsResent is true if appends with nothing new have kept following an accept whose effect no Progress row shows.
	IsResent bool
}

// Place returns the ledger of voter n in a stall, as one mark for each gate.
func (t *Timeline) Place(s *Stall, n model.NodeID, pat Patience) Place {
	v := t.newLinkView(s, n, pat)
	v.fillLedger()

	p := v.p
	p.Ledger = v.ledger
	p.Match, p.MatchBy, p.MatchAt = v.match.Index, v.match.By, v.match.At
	p.IsMatchLogged, p.IsResent = v.match.IsLogged, v.match.IsResent

	p.Stop = Committed
	for g := Matched; g >= Sent; g-- {
		p.Marks[g] = v.ledger.Stages[g].mark()
		if p.Marks[g].Answer != Yes {
			p.Stop = g
		}
	}
	return p
}

func (s *ledgerStage) mark() Mark {
	m := Mark{Proof: s.By, Why: s.Note, Missing: s.Missing, Late: s.IsLate, Absence: s.Absence}
	if s.IsPassed {
		m.Answer = Yes
	} else if s.IsTrusted {
		m.Answer = No
	}
	return m
}
