package parser

import (
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/rules"
)

// The packs have thousands of rules, and some fit the lines of any program. This file decides which matches count in a program's log.

// matchesByChance reports whether the match of the rule r, which has filled it, does not count.
func (p *reader) matchesByChance(r *rules.Rule, rec *envelope.Record, it *item.Item) bool {
	if p.isServerRuleOnProgram(r, rec) && !countsInProgram(r, &it.Event) {
		return true
	}
	return p.isOwnWording(r, rec, it) || p.isLeftToMapping(it)
}

// isServerRuleOnProgram reports whether a server's rule fits a line of a program with the statements, which no server logs.
// A line in a server's own format is that of a package which the program imports, such as etcd's transport.
func (p *reader) isServerRuleOnProgram(r *rules.Rule, rec *envelope.Record) bool {
	hasStatements := p.reading.IsStated() && !p.reading.IsClosed() && p.use.IsOfProgram()
	return hasStatements && r.IsOfServer() && !rec.IsKnownSystem()
}

// countsInProgram reports whether an event is an error, or a line of etcd's transport or WAL that ends one or is known to be harmless.
func countsInProgram(r *rules.Rule, e *model.Event) bool {
	y := e.Symptom
	if y == nil || showsRaft(e.Kind, y.Sign) || signsOfVotes[y.Sign] {
		return false
	}
	isOfImport := r.Pack() == model.Etcd && (y.Sign == model.LinkUp || y.Sign == model.NoiseLine)
	return y.Level >= model.Warn || y.Trouble != 0 || y.Sign == model.Died || isOfImport
}

// dropIdentity takes the group and the members from a symptom, since only the statements say which there are.
func dropIdentity(e *model.Event) {
	e.Group, e.Symptom.Self, e.Symptom.Members = "", nil, nil
}

// isOwnWording reports whether the rule r, which has filled it, matches by chance. A hand-written Raft words its roles and elections
// as the libraries do, as in "became leader", and has none of the faults that only one product has. A library's routine line, such as
// "accepted connection", would only attribute the log to that library.
func (p *reader) isOwnWording(r *rules.Rule, rec *envelope.Record, it *item.Item) bool {
	y := it.Event.Symptom
	if !p.reading.HasOwnRaft(p.log) || y == nil || rec.IsKnownSystem() {
		return false
	}
	isOfProduct := r.Pack() != "" && strings.HasPrefix(r.Raises, string(r.Pack())+"/")
	isLibraryNoise := r.Pack().IsLibrary() && y.Sign == model.NoiseLine
	return showsRaft(it.Event.Kind, y.Sign) || signsOfVotes[y.Sign] || isOfProduct || isLibraryNoise
}

// isRemarkOnStranger reports whether a guessed failure to handle a message has neither a sender nor the level of a warning. Beside
// statements that is no error, as in "ignoring PreVote from 10.0.0.2:7848", and must not displace the cause that those show.
func (p *reader) isRemarkOnStranger(rec *envelope.Record, it *item.Item) bool {
	e := &it.Event
	isRoutine := rec.Level != model.UnknownLevel && rec.Level < model.Warn
	isOfStranger := it.Shape.IsFailure && e.Kind == model.Received && e.From == 0
	return p.reading.IsStated() && isOfStranger && isRoutine
}
