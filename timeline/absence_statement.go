package timeline

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/msgname"
	"github.com/raftdiag/raftdiag/model"
)

// A Statement is a kind of line.
type Statement struct {
	kind  model.Kind
	mtype model.MessageType
	isAny bool // it stands for lines of several types
}

// SendLine returns the statement that logs a type of message as it is sent.
func SendLine(mt model.MessageType) Statement { return Statement{kind: model.Sent, mtype: mt} }

// ReceiptLine returns the statement that logs a type of message as it is received.
func ReceiptLine(mt model.MessageType) Statement { return Statement{kind: model.Received, mtype: mt} }

// LineOf returns the statement for a kind of event. That of Sent or Received stands for a message of any type.
func LineOf(k model.Kind) Statement {
	return Statement{kind: k, isAny: k == model.Sent || k == model.Received}
}

// WriteLine stands for any line that shows a new write: its proposal, its entry, or an append that carries it.
func WriteLine() Statement { return Statement{kind: model.Proposing, isAny: true} }

func (s Statement) isOfMessages() bool {
	return s.kind == model.Sent || s.kind == model.Received || s.kind == model.HandedOver
}

// isOfWrites reports whether a client's handler may log the statement.
func (s Statement) isOfWrites() bool {
	isForward := s.isOfMessages() && s.mtype == model.MsgProp
	return isForward || s.kind == model.Proposing || s.kind == model.Proposed || s.kind == model.Replied
}

func (s Statement) direction() Direction {
	if s.kind == model.Sent {
		return Out
	}
	return In
}

// Assumption says that the program logs each such line, as a clause.
func (s Statement) Assumption(names msgname.Names) string {
	message := names.Of(s.mtype)
	if s.isAny {
		message = "message"
	}

	switch s.kind {
	case model.Sent:
		return "the program logs every " + message + " that it sends"
	case model.Received:
		return "the program logs every " + message + " that it receives"
	case model.HandedOver:
		return "the program logs every " + message + " that it hands to the transport"
	case model.Committed:
		return "the program logs every entry that it commits"
	case model.Applied:
		return "the program logs every entry that it applies"
	case model.Proposing, model.Proposed:
		return "the program logs every write that it accepts"
	}
	return "the program logs every event of the kind " + s.kind.String()
}

// A Reading is what the reader knows of a group's logs beyond their events.
type Reading struct {
	Names msgname.Names // of the program's messages, for the sentences

	InfersTypes  bool // a log that shows some message types may be assumed to show all
	InfersStages bool // each type has its own statements, and a log that shows one for votes or on another node may be assumed to show it

	// The reader has compared the counts of the stages. Untrusted are those whose statements miss messages, and Generic those whose
	// statement logs messages of any type.
	Untrusted, Generic Gates

	// IsTrace is set if each step has a line, apart from the kinds that the trace declares Hidden.
	IsTrace bool
	Hidden  []model.Kind

	IsOfTest      bool // nodes that log to one file run in one process
	MapsProposals bool // a mapping says that the program has a line for each write
	MayBeSampled  bool // a sampler may have dropped lines, and nothing shows where

	Unread func(source string) []UnreadLines // may be nil

	// FindUncaught returns the last event before the first uncaught error in [from, to) that is no event itself. It may be nil.
	FindUncaught func(l *Lane, from, to int) Proof
}

// UnreadLines are lines of one source that may be about Raft, and gave no event.
type UnreadLines struct {
	Lines       int
	First, Last int64 // all of them lie within these line numbers
	IsDamaged   bool  // they are cut or malformed, so they may be of any statement; otherwise they are of one that is not understood
}

// coverageOf returns whether a log would show the expected line.
func (t *Timeline) coverageOf(e *Expectation, p Patience) coverage {
	l, s := e.Log, e.Line
	switch {
	case slices.Contains(p.Hidden, s.kind):
		return notLogged
	case s.kind == model.HandedOver && p.Probes.holds(l.Node, s.mtype):
		return logged
	case s.kind == model.HandedOver:
		return l.handOverCoverage(s.mtype, p)
	case s == WriteLine():
		return t.writeCoverage(l, p)
	case !s.isOfMessages():
		return t.kindCoverage(l, s.kind, p)
	case s.isAny:
		return t.directionCoverage(l, s, p)
	}

	shown := l.messageCoverage(s.direction(), s.mtype, p)
	switch {
	case shown == logged, p.distrusts(s.direction(), s.mtype):
		return shown
	case s.kind == model.Sent && isOfAppends(s.mtype) && l.listsAll(e.From, e.To): // a Ready states its number of messages
		return logged
	case shown == notLogged && t.isFirstOfItsType(l, s, p):
		return assumed
	}
	return shown
}

// isFirstOfItsType reports whether a message may lack a precedent only because the cluster has never worked, or is traced. Without this
// exception, nothing could be said of nodes that never campaign or never respond.
func (t *Timeline) isFirstOfItsType(l *Lane, s Statement, p Patience) bool {
	d := s.direction()
	if l.hidesPeer(d, s.mtype) || l.omitsType(d, s.mtype) || l.hasInvalidLines() {
		return false
	}

	isOfElection := !replicationTypes.has(s.mtype) && len(t.Leaders()) == 0
	isFirstCampaign := s.mtype == model.MsgVote && l.BeginsWithBoot()
	logsOtherTypes := p.InfersTypes && l.group.types[Out] != 0
	mayLogSends := isFirstCampaign || logsOtherTypes || l.countsPersisted()
	return p.IsTrace || isOfElection && d == Out && mayLogSends
}

// countsPersisted reports whether the lane's Ready rows count the persisted messages, as those of a loop that lists its messages do.
func (l *Lane) countsPersisted() bool {
	rows := l.byKind[model.Ready]
	return len(rows) > 0 && l.rec(int(rows[0])).has(model.HasPersisted)
}

// directionCoverage returns whether a log would show a message of any type in one direction.
func (t *Timeline) directionCoverage(l *Lane, s Statement, p Patience) coverage {
	d := s.direction()
	if p.distrusts(d, model.MsgApp) || p.distrusts(d, model.MsgAppResp) {
		return notLogged
	}
	return t.kindCoverage(l, s.kind, p)
}

// writeCoverage returns whether a log would show a new write. A leader's proposals and entries do. Appends do so only if they state what
// they carry, and if the leader sends each entry.
func (t *Timeline) writeCoverage(l *Lane, p Patience) coverage {
	d := In
	if _, leads := l.LeadsAtEnd(); leads {
		d = Out
		for _, k := range [...]model.Kind{model.Proposing, model.Proposed, model.Appended, model.Ready} {
			if t.kindCoverage(l, k, p) != notLogged {
				return logged
			}
		}
	}

	// A rule for proposals that reads no line may be mistyped, and then the waiting writes are in the lines that it misses.
	readsProposals := max(t.kindCoverage(l, model.Proposing, p), t.kindCoverage(l, model.Proposed, p)) != notLogged
	if p.MapsProposals && !readsProposals {
		return notLogged
	}

	// An append of a stuck entry has the same previous index as an empty one.
	differsFromHeartbeat := func(i int32) bool {
		r := l.rec(int(i))
		return r.has(model.HasEntries) || p.HasHeartbeatType && r.has(model.HasIndex)
	}
	for _, positions := range [...]*traffic{Out: &l.sends, In: &l.receives}[d].all() {
		if l.rec(int(positions[0])).mtype == model.MsgApp && slices.ContainsFunc(positions, differsFromHeartbeat) {
			return min(assumed, l.messageCoverage(d, model.MsgApp, p))
		}
	}
	return notLogged
}

// kindCoverage returns whether a log would show a kind of event. All nodes run the same code, so a peer's line lets that be assumed.
func (t *Timeline) kindCoverage(l *Lane, k model.Kind, p Patience) coverage {
	shows := func(l *Lane) bool {
		l = cmp.Or(l.whole, l)
		return l.Shows(k) > 0 || k == model.Committed && l.printsCommit()
	}

	// Nothing has been committed or applied in a cluster that has never worked, so no line is a precedent.
	isOfProgress := k == model.Committed || k == model.Applied
	isFirst := isOfProgress && (l.IsRaftlog() || p.InfersTypes && l.BeginsWithBoot())

	switch {
	case shows(l):
		return logged
	case p.IsTrace, isFirst, slices.ContainsFunc(t.Lanes, shows):
		return assumed
	}
	return notLogged
}
