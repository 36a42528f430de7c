package freeform

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// assertionWords are the keywords of a failed assertion.
var assertionWords = ascii.WordSet(`error panic assert assertion violation violated unexpected invariant requirement illegal must
	should check fatal bug impossible inconsistent`)

// comparisonWords compare two numbers of a check.
var comparisonWords = ascii.WordSet("higher greater larger bigger beyond exceeds above less smaller lower below ahead")

// inferViolation heuristically detects a line that reports a broken Raft invariant:
//
//	panic: matchIndex 382 is higher than nextIndex 381
//
// The event's text is the rule's name in the catalogue, marked as inferred. isFailure means that the line is already known
// to report a failure.
func (l *Line) inferViolation(e *raftdiag.Event, isFailure bool) bool {
	compares, match, next := false, false, false
	for i := range l.subwords {
		w := l.subword(i)
		isFailure = isFailure || assertionWords[w]
		compares = compares || comparisonWords[w]
		match = match || w == "match" || w == "matched"
		next = next || w == "next"
	}

	if l.hasWord("rollback", "truncate", "truncating", "roll", "rolling") && l.isCutBelowCommit() {
		*e = raftdiag.Event{Kind: raftdiag.RuleBroken, Node: l.self, Text: causes.LogLost, Set: raftdiag.HasText | raftdiag.InferredText}
		return true
	}
	if !isFailure {
		return false
	}

	unequal := 0
	for i := 0; i+1 < len(l.Tokens); i++ {
		if l.Tokens[i].Kind == '!' && l.Tokens[i+1].Kind == '=' {
			unequal = i
		}
		compares = compares || l.Tokens[i].Kind == '|'
	}

	rule := ""
	applies := l.hasWord("apply", "applied", "applying")
	isAboutEntry := l.hasWord("entry", "entries", "index", "log")
	comparesEntries := unequal > 0 && isAboutEntry
	isMisordered := l.hasWord("order") && l.hasWord("out") || l.hasWord("twice")

	switch {
	case applies && isAboutEntry && isMisordered:
		rule = causes.AppliedOutOfOrder
	case comparesEntries && (applies || l.hasWord("commit", "committed")):
		rule = causes.CommittedConflict
	case l.hasWord("conflict", "conflicts", "overwrite", "truncate", "overwriting", "truncating") && l.hasWord("committed"):
		rule = causes.CommittedConflict
	case match && next && compares:
		rule = causes.ProgressBroken
	case l.hasWord("leaders") && l.hasWord("term") && l.hasWord("two", "multiple", "both", "has"):
		rule = causes.TwoLeaders
	default:
		return false
	}

	*e = raftdiag.Event{Kind: raftdiag.RuleBroken, Node: l.self, Text: rule, Set: raftdiag.HasText | raftdiag.InferredText}
	for i := range l.Tokens { // server=1, server 4
		if t := &l.Tokens[i]; t.Kind == 'w' && t.Key == vocabulary.Self {
			n, after := l.nodeAt(i + 1)
			switch {
			case after == 0:
			case e.Node == 0:
				e.Node = n
			case n != e.Node && !e.Has(raftdiag.HasPeer):
				e.Peer, e.Set = n, e.Set|raftdiag.HasPeer
			}
		}
	}

	setField(e, raftdiag.HasIndex, &e.Index, &l.values[vocabulary.Index])
	setField(e, raftdiag.HasTerm, &e.Term, &l.values[vocabulary.Term])
	if last := len(l.Tokens) - 1; rule == causes.AppliedOutOfOrder && !e.Has(raftdiag.HasIndex) && l.kind(last) == 'n' {
		e.Index, e.Set = raftdiag.Index(l.Tokens[last].num), e.Set|raftdiag.HasIndex
	}
	return true
}

// ReadViolation sets e to the broken invariant that the text of a panic states, and
// returns its flags. It reports false if the text states none.
func (l *Line) ReadViolation(text []byte, e *raftdiag.Event) (row int, ok bool) {
	l.tokenize(text)
	l.findFields()
	l.self, l.afterSelf = l.findSelf()
	if readHarnessLine(text, e) {
		return HasRaftTerms | FromHarness, true
	}
	return HasRaftTerms, l.inferViolation(e, true)
}

// isCutBelowCommit reports whether the line truncates the log below the commit index: "roll back to 440, commitIndex 441".
func (l *Line) isCutBelowCommit() bool {
	commit := l.values[vocabulary.Commit]
	for i := 1; i < len(l.Tokens); i++ {
		if t := &l.Tokens[i]; t.Kind == 'n' && t.HasNumber && l.firstSubword(i-1) == "to" {
			return commit.set && commit.isNum && t.num < commit.num
		}
	}
	return false
}
