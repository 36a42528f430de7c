package parser

import "github.com/raftdiag/raftdiag"

// complaints are words of which one stands in what a check says that failed.
var complaints = map[string]bool{"error": true, "panic": true, "assert": true, "assertion": true, "violation": true, "violated": true, "unexpected": true, "invariant": true,
	"requirement": true, "illegal": true, "must": true, "should": true, "check": true, "fatal": true, "bug": true, "impossible": true, "inconsistent": true}

// beyonds compare two numbers of a check.
var beyonds = map[string]bool{"higher": true, "greater": true, "larger": true, "bigger": true, "beyond": true, "exceeds": true, "above": true, "less": true, "smaller": true, "lower": true, "below": true, "ahead": true}

// check guesses from its words whether a line says that a rule of Raft is broken:
//
//	panic: matchIndex 382 is higher than nextIndex 381
//
// The event's text is the rule's name in the catalogue, marked as inferred.
// complains says that the line is known to report a failure.
func (o *ownText) check(e *raftdiag.Event, complains bool) bool {
	compares, match, next := false, false, false
	for i := range o.small {
		w := o.said(i)
		complains = complains || complaints[w]
		compares = compares || beyonds[w]
		match = match || w == "match" || w == "matched"
		next = next || w == "next"
	}
	if o.speaksOf("rollback", "truncate", "truncating", "roll", "rolling") && o.belowCommit() {
		*e = raftdiag.Event{Kind: raftdiag.RuleBroken, Node: o.self, Text: "log-lost", Set: raftdiag.HasText | raftdiag.InferredText}
		return true
	}
	if !complains {
		return false
	}
	unequal := 0
	for i := 0; i+1 < len(o.tokens); i++ {
		if o.tokens[i].kind == '!' && o.tokens[i+1].kind == '=' {
			unequal = i
		}
		compares = compares || o.tokens[i].kind == '|'
	}
	rule := ""
	applies := o.speaksOf("apply", "applied", "applying")
	switch {
	case applies && o.speaksOf("entry", "entries", "index", "log") && (o.speaksOf("order") && o.speaksOf("out") || o.speaksOf("twice")):
		rule = "applied-out-of-order"
	case unequal > 0 && o.speaksOf("entry", "entries", "index", "log") && (applies || o.speaksOf("commit", "committed")):
		rule = "committed-conflict"
	case o.speaksOf("conflict", "conflicts", "overwrite", "truncate", "overwriting", "truncating") && o.speaksOf("committed"):
		rule = "committed-conflict"
	case match && next && compares:
		rule = "progress-broken"
	case o.speaksOf("leaders") && o.speaksOf("term") && o.speaksOf("two", "multiple", "both", "has"):
		rule = "two-leaders"
	default:
		return false
	}
	*e = raftdiag.Event{Kind: raftdiag.RuleBroken, Node: o.self, Text: rule, Set: raftdiag.HasText | raftdiag.InferredText}
	for i := range o.tokens { // server=1, server 4
		if t := &o.tokens[i]; t.kind == 'w' && t.key == selfSlot {
			n, behind := o.nodeAt(i + 1)
			switch {
			case behind == 0:
			case e.Node == 0:
				e.Node = n
			case n != e.Node && !e.Has(raftdiag.HasPeer):
				e.Peer, e.Set = n, e.Set|raftdiag.HasPeer
			}
		}
	}
	put(e, raftdiag.HasIndex, &e.Index, &o.values[indexSlot])
	put(e, raftdiag.HasTerm, &e.Term, &o.values[termSlot])
	if last := len(o.tokens) - 1; rule == "applied-out-of-order" && !e.Has(raftdiag.HasIndex) && last > 0 && o.tokens[last].kind == 'n' {
		e.Index, e.Set = raftdiag.Index(o.tokens[last].num), e.Set|raftdiag.HasIndex
	}
	return true
}

// checks adds what a panic's text says of a broken rule.
func (p *reader) checks(it *item) {
	if it.ev.Kind != raftdiag.Panicked || it.ev.Text == "" {
		return
	}
	o, x := &p.own, item{row: -1}
	if it.ev.Text == "log not found" { // hashicorp/raft needs an entry that its store had acknowledged
		x = *it
		x.ev.Kind, x.ev.Set, x.role = raftdiag.SymptomSeen, raftdiag.HasText|raftdiag.HasSymptom, plain
		x.ev.Symptom = &raftdiag.Symptom{Sign: raftdiag.EntriesLost, Level: raftdiag.Fatal}
		p.extra = append(p.extra, x)
		return
	}
	o.lex([]byte(it.ev.Text))
	o.fields()
	o.self, o.behind = o.speaker()
	switch {
	case readHarnessLine(o.text, &x.ev):
		x.row = paperWords | harnessLine
	case o.check(&x.ev, true):
		x.row = paperWords
	default:
		return
	}
	x.ev.Time, x.ev.Writer, x.ev.Group = it.ev.Time, it.ev.Writer, it.ev.Group
	x.dialect, x.env, x.role = ownRaft, it.env, plain
	p.extra = append(p.extra, x)
}

// belowCommit reports whether a log is cut off below what is committed: "roll back
// to 440, commitIndex 441".
func (o *ownText) belowCommit() bool {
	commit := o.values[commitSlot]
	for i := 1; i < len(o.tokens); i++ {
		if t := &o.tokens[i]; t.kind == 'n' && t.numbered && o.word1(i-1) == "to" {
			return commit.set && commit.isNum && t.num < commit.num
		}
	}
	return false
}
