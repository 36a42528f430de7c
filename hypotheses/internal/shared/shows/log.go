// Package shows says what each node's log shows: how it was read, which lines it would have, and which library wrote it. The judges of
// messages ask this package, and never which kind of input they have. It does not decide whether a missing line counts:
// [timeline.Timeline.ProveAbsence] does, with the facts in [Group.Patience].
package shows

import (
	"cmp"

	"github.com/raftdiag/raftdiag/hypotheses/answer"
	"github.com/raftdiag/raftdiag/hypotheses/internal/shared/check"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/timeline"
)

// A Log is what the log of one node shows. It is zero for a node without lines.
type Log struct {
	IsGuessed bool // some lines were read by their wording, so others may have been missed
	IsExact   bool // no message was; other lines may have been
	IsLoose   bool // an author has placed its statements, and has logged only the steps that they chose

	// IsSelective is set if each type of message has its own statement, so that seeing one type does not imply that another would be
	// logged. That holds for debug prints, and for the servers that packs describe.
	IsSelective bool

	// mayHideMessages is set unless every line about a message is known to have been read.
	mayHideMessages bool

	// untrusted are the stages whose statements miss messages, and generic those whose statement logs messages of any type.
	untrusted, generic timeline.Gates

	System        model.System // the server or library whose own log this is
	Library       model.System // the library that the tracer or the library's own lines identify
	HasPaperNames bool         // it has messages, and names them as no library does

	// ProposesOwnEntries is set if the library's own entries are logged as proposed too, so that such a line does not stand for a write.
	ProposesOwnEntries bool
}

// logOf returns what a lane shows, from what the reader says of its files. mayBeLibrary is set if [showsLibrary] holds for any
// lane of the group.
func logOf(l *timeline.Lane, o *check.Options, mayBeLibrary bool) (log Log) {
	if l.Len() == 0 {
		return Log{mayHideMessages: o.HasUnreadMessages == nil}
	}

	lo, _ := l.Bounds()
	first, last := l.Position(lo).Source, l.End().Position().Source

	hasRecords := ask(o.HasRecords, first)
	log.IsGuessed, log.IsLoose = ask(o.ByWords, first), hasRecords || l.HasLooseLines()
	log.IsExact = !log.IsGuessed
	if o.GuessesMessages != nil {
		log.IsExact = !o.GuessesMessages(first) && !o.GuessesMessages(last)
	}
	log.System = ask(o.SystemOf, first)
	log.Library = cmp.Or(libraryOfTracer[l.Tracer()], ask(o.LibraryOf, last))
	log.ProposesOwnEntries = libraryOfTracer[l.Tracer()] == model.HashicorpRaft

	isOfServer := l.Shows(model.Ready) == 0 && answer.IsProduct(log.System)
	log.IsSelective = log.IsGuessed || ask(o.MayOmitTypes, first) || isOfServer

	mayHaveUnread := o.HasUnreadMessages == nil || o.HasUnreadMessages(last)
	log.mayHideMessages = mayHaveUnread || ask(o.ByWords, last) || answer.IsProduct(ask(o.SystemOf, last))

	hasMessages := l.Shows(model.Sent)+l.Shows(model.Received) > 0
	isOfEventLines := o.HasRecords != nil && !hasRecords && !log.IsGuessed
	hasOwnNames := ask(o.HasPaperNames, last) || isOfEventLines && !mayBeLibrary
	log.HasPaperNames = hasMessages && hasOwnNames && ask(o.SystemOf, last) == model.UnknownSystem

	if o.Trust != nil {
		log.untrusted, log.generic = o.Trust(last)
	}
	return log
}

// showsLibrary reports whether event lines have what only a library's user can log. The types of their messages are our names for those of
// any Raft, and identify none. MsgHeartbeat is the exception, as the format has always read it so, unless a statement is behind the line.
func showsLibrary(l *timeline.Lane) bool {
	loopRows := l.Shows(model.Ready) + l.Shows(model.State) + l.Shows(model.LogRow) + l.Shows(model.HandedOver)
	heartbeats := l.Prints(timeline.Out, model.MsgHeartbeat) + l.Prints(timeline.In, model.MsgHeartbeat)
	return l.Tracer() != "" || loopRows > 0 || heartbeats > 0 && !l.HasLooseLines()
}

var libraryOfTracer = map[string]model.System{"hashicorptrace": model.HashicorpRaft, "etcdtrace": model.EtcdRaft}

// ask calls one of the callbacks of the options, each of which may be nil.
func ask[T any](callback func(source string) T, source string) (value T) {
	if callback != nil {
		value = callback(source)
	}
	return value
}

// IsTrace reports whether the log has a line for each step, at the place of that step.
func (log Log) IsTrace() bool {
	return !log.IsGuessed && !log.IsLoose && log.System == model.UnknownSystem
}
