package meaning

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// header has the fields of a message that an encoding may omit if they are zero.
const header = raftdiag.HasTerm | raftdiag.HasLogTerm | raftdiag.HasIndex | raftdiag.HasCommit | raftdiag.HasEntries | raftdiag.HasReject

// planHeader takes the message's numbers and its outcome.
func (s *shape) planHeader(p *plan) {
	e := &p.event
	if e.Type == raftdiag.MsgProp && !p.IsOfLibrary {
		return
	}

	quotesRequest := p.isImplied && s.hasRequestFields() // its term is not that of the response
	if !quotesRequest && !take(p, &e.Term, raftdiag.HasTerm, termForm, v.Term) && e.Kind == raftdiag.Sent && e.Type != raftdiag.MsgPreVote {
		take(p, &e.Term, raftdiag.HasTerm, termForm, v.OwnTerm)
	}

	isPapersHeartbeat := s.typeSlot == 0 && !p.IsOfLibrary && s.has(v.PrevIndex) || s.reading.heartbeatsAreAppends
	isAppend := e.Type == raftdiag.MsgHeartbeat && isPapersHeartbeat

	// The paper's heartbeat carries whatever the follower lacks, so any list in it may be entries.
	isEmpty := isAppend && !s.has(v.Entries) && !s.hasClass(record.List) || s.mapped != nil && s.mapped.isEmpty
	switch {
	case isAppend && !isEmpty:
		e.Type = raftdiag.MsgApp
	case isEmpty:
		e.Type = raftdiag.MsgApp
		e.Set |= raftdiag.HasEntries
	case e.Type == raftdiag.MsgHeartbeatResp && s.reading.heartbeatsAreAppends:
		e.Type = raftdiag.MsgAppResp
	}

	if p.IsOfLibrary || !e.Type.IsResponse() {
		take(p, &e.Commit, raftdiag.HasCommit, indexForm, v.Commit)
		if mayLackEntries := s.example.IsCut && s.example.OmitsZeros; !mayLackEntries && !isEmpty {
			take(p, &e.Entries, raftdiag.HasEntries, entriesForm, v.Entries)
		}
	}

	s.planOutcome(p)
	s.planPosition(p)
	s.planOmitted(p)
}

func (s *shape) planOutcome(p *plan) {
	e := &p.event
	hasOutcome := e.Type.IsResponse() && e.Type != raftdiag.MsgHeartbeatResp
	defer takeIf(p, v.Rejects, &e.Hint, raftdiag.HasHint, indexForm, v.Hint)

	// One struct for all types has both flags, and leaves them false where they do not apply.
	flags := []v.Field{v.Success, v.Granted}
	if e.Type == raftdiag.MsgVoteResp || e.Type == raftdiag.MsgPreVoteResp {
		slices.Reverse(flags)
	}
	hasRejectFlag := take(p, &e.Reject, raftdiag.HasReject, flagForm, v.Reject)
	if hasRejectFlag || !hasOutcome || take(p, &e.Reject, raftdiag.HasReject, successForm, flags...) {
		return
	}

	// Go prints a struct without its keys, and a text may have the flag on its own.
	isBareFlag := func(x record.Slot) bool {
		return x.Class == record.Flag && (x.Key.Origin == record.InProse || x.Key.Field == v.Text)
	}
	if i := slices.IndexFunc(s.example.Slots, isBareFlag); i >= 0 {
		s.at[v.Success] = slot(i + 1)
		take(p, &e.Reject, raftdiag.HasReject, successForm, v.Success)
		return
	}

	isVote := s.IsLoose && s.Type == raftdiag.MsgVote
	switch outcome := cmp.Or(s.Outcome, s.Classes&(v.Decides|v.Fails)); {
	case p.IsFailure:
	case outcome != 0 || isVote:
		e.Reject = outcome&(v.Rejects|v.Fails) != 0
		e.Set |= raftdiag.HasReject
	}
}

// planPosition takes the index and the log term, whose names depend on the type.
func (s *shape) planPosition(p *plan) {
	e := &p.event
	index := func(only v.Class, fields ...v.Field) bool {
		return takeIf(p, only, &e.Index, raftdiag.HasIndex, indexForm, fields...)
	}
	logTerm := func(fields ...v.Field) { take(p, &e.LogTerm, raftdiag.HasLogTerm, termForm, fields...) }
	isOfOneStruct := p.IsOfLibrary || s.has(v.LogTerm) && !s.isInProse(v.LogTerm) // which calls the two fields the same in each type

	switch e.Type {
	case raftdiag.MsgApp:
		logTerm(v.PrevTerm, v.LogTerm)
		switch {
		case index(0, v.PrevIndex), isOfOneStruct && index(0, v.Index):
		case s.has(v.Next) && s.slot(s.at[v.Next]).Class == record.Number:
			take(p, &e.Index, raftdiag.HasIndex, nextForm, v.Next)
		case s.has(v.Index) && !s.isInProse(v.Index):
			s.Problem = fmt.Sprintf(`field %q may be the previous index of an append, or an entry's; call it "prev_log_index" if it is the former`,
				s.key(v.Index).Path)
		}

	case raftdiag.MsgAppResp:
		// In a record, the follower's last index is not what it acknowledges: its log may be longer, and hashicorp/raft reads it first.
		if isOfOneStruct {
			logTerm(v.LogTerm, v.PrevTerm)
			index(0, v.Index, v.Match, v.PrevIndex)
			return
		}
		if !p.sets(raftdiag.HasReject) && s.hasClass(record.Flag) { // the meaning of the index depends on that flag
			return
		}
		if !index(v.Rejects, v.PrevIndex) && (p.isImplied || s.isInProse(v.Index)) { // a reply's "index" may be where its log ends
			index(v.Rejects, v.Index)
		}
		if !p.isImplied || s.isInProse(v.Index) {
			index(v.Accepts, v.Match, v.Index)
		}
		if s.isInProse(v.LastIndex) && !s.has(v.Hint) { // "rejected at 42, my log ends at 41"
			takeIf(p, v.Rejects, &e.Hint, raftdiag.HasHint, indexForm, v.LastIndex)
		}

	case raftdiag.MsgVote, raftdiag.MsgPreVote:
		logTerm(v.LastTerm, v.LogTerm)
		index(0, v.LastIndex, v.Index)

	default:
		if e.Type == raftdiag.MsgSnap {
			take(p, &e.Snapshot, raftdiag.HasSnapshot, indexForm, v.Snapshot)
		}
		if isOfOneStruct {
			logTerm(v.LogTerm, v.PrevTerm)
			index(0, v.Index, v.PrevIndex)
		}
	}
}

// planOmitted sets the fields that are zero because the encoding has left them out.
func (s *shape) planOmitted(p *plan) {
	e := &p.event
	omitted := s.reading.omitted
	switch {
	case s.example.IsCut || p.IsFailure && !p.IsOfLibrary:
	case s.example.OmitsZeros:
		e.Set |= header
	case !s.isNested():
	case p.IsOfLibrary:
		e.Set |= omitted
	case e.Type == raftdiag.MsgApp:
		e.Set |= omitted &^ raftdiag.HasReject
	case e.Type.IsResponse() && omitted.Has(raftdiag.HasReject) && !p.sets(raftdiag.HasReject): // the paper's flag is success
		e.Reject = true
		e.Set |= raftdiag.HasReject
	}
}
