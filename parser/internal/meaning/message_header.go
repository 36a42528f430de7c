package meaning

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// header has the fields of a message that an encoding may omit if they are zero.
const header = model.HasTerm | model.HasLogTerm | model.HasIndex | model.HasCommit | model.HasEntries | model.HasReject

// planHeader takes the message's numbers and its outcome.
func (s *shape) planHeader(p *plan) {
	e := &p.event
	if e.Type == model.MsgProp && !p.IsOfLibrary {
		return
	}

	quotesRequest := p.isImplied && s.hasRequestFields() // its term is not that of the response
	if !quotesRequest && !take(p, &e.Term, model.HasTerm, termForm, v.Term) && e.Kind == model.Sent && e.Type != model.MsgPreVote {
		take(p, &e.Term, model.HasTerm, termForm, v.OwnTerm)
	}

	isPapersHeartbeat := s.typeSlot == 0 && !p.IsOfLibrary && s.has(v.PrevIndex) || s.reading.heartbeatsAreAppends
	isAppend := e.Type == model.MsgHeartbeat && isPapersHeartbeat

	// The paper's heartbeat carries whatever the follower lacks, so any list in it may be entries.
	isEmpty := isAppend && !s.has(v.Entries) && !s.hasClass(record.List) || s.mapped != nil && s.mapped.isEmpty
	switch {
	case isAppend && !isEmpty:
		e.Type = model.MsgApp
	case isEmpty:
		e.Type = model.MsgApp
		e.Set |= model.HasEntries
	case e.Type == model.MsgHeartbeatResp && s.reading.heartbeatsAreAppends:
		e.Type = model.MsgAppResp
	}

	if p.IsOfLibrary || !e.Type.IsResponse() {
		take(p, &e.Commit, model.HasCommit, indexForm, v.Commit)
		if mayLackEntries := s.example.IsCut && s.example.OmitsZeros; !mayLackEntries && !isEmpty {
			take(p, &e.Entries, model.HasEntries, entriesForm, v.Entries)
		}
	}

	s.planOutcome(p)
	s.planPosition(p)
	s.planOmitted(p)
}

func (s *shape) planOutcome(p *plan) {
	e := &p.event
	hasOutcome := e.Type.IsResponse() && e.Type != model.MsgHeartbeatResp
	defer takeIf(p, v.Rejects, &e.Hint, model.HasHint, indexForm, v.Hint)

	// One struct for all types has both flags, and leaves them false where they do not apply.
	flags := []v.Field{v.Success, v.Granted}
	if e.Type == model.MsgVoteResp || e.Type == model.MsgPreVoteResp {
		slices.Reverse(flags)
	}
	hasRejectFlag := take(p, &e.Reject, model.HasReject, flagForm, v.Reject)
	if hasRejectFlag || !hasOutcome || take(p, &e.Reject, model.HasReject, successForm, flags...) {
		return
	}

	// Go prints a struct without its keys, and a text may have the flag on its own.
	isBareFlag := func(x record.Slot) bool {
		return x.Class == record.Flag && (x.Key.Origin == record.InProse || x.Key.Field == v.Text)
	}
	if i := slices.IndexFunc(s.example.Slots, isBareFlag); i >= 0 {
		s.at[v.Success] = slot(i + 1)
		take(p, &e.Reject, model.HasReject, successForm, v.Success)
		return
	}

	isVote := s.IsLoose && s.Type == model.MsgVote
	switch outcome := cmp.Or(s.Outcome, s.Classes&(v.Decides|v.Fails)); {
	case p.IsFailure:
	case outcome != 0 || isVote:
		e.Reject = outcome&(v.Rejects|v.Fails) != 0
		e.Set |= model.HasReject
	}
}

// planPosition takes the index and the log term, whose names depend on the type.
func (s *shape) planPosition(p *plan) {
	e := &p.event
	index := func(only v.Class, fields ...v.Field) bool {
		return takeIf(p, only, &e.Index, model.HasIndex, indexForm, fields...)
	}
	logTerm := func(fields ...v.Field) { take(p, &e.LogTerm, model.HasLogTerm, termForm, fields...) }
	isOfOneStruct := p.IsOfLibrary || s.has(v.LogTerm) && !s.isInProse(v.LogTerm) // which calls the two fields the same in each type

	switch e.Type {
	case model.MsgApp:
		logTerm(v.PrevTerm, v.LogTerm)
		switch {
		case index(0, v.PrevIndex), isOfOneStruct && index(0, v.Index):
		case s.has(v.Next) && s.slot(s.at[v.Next]).Class == record.Number:
			take(p, &e.Index, model.HasIndex, nextForm, v.Next)
		case s.has(v.Index) && !s.isInProse(v.Index):
			s.Problem = fmt.Sprintf(`field %q may be the previous index of an append, or an entry's; call it "prev_log_index" if it is the former`,
				s.key(v.Index).Path)
		}

	case model.MsgAppResp:
		// In a record, the follower's last index is not what it acknowledges: its log may be longer, and hashicorp/raft reads it first.
		if isOfOneStruct {
			logTerm(v.LogTerm, v.PrevTerm)
			index(0, v.Index, v.Match, v.PrevIndex)
			return
		}
		if !p.sets(model.HasReject) && s.hasClass(record.Flag) { // the meaning of the index depends on that flag
			return
		}
		if !index(v.Rejects, v.PrevIndex) && (p.isImplied || s.isInProse(v.Index)) { // a reply's "index" may be where its log ends
			index(v.Rejects, v.Index)
		}
		if !p.isImplied || s.isInProse(v.Index) {
			index(v.Accepts, v.Match, v.Index)
		}
		if s.isInProse(v.LastIndex) && !s.has(v.Hint) { // "rejected at 42, my log ends at 41"
			takeIf(p, v.Rejects, &e.Hint, model.HasHint, indexForm, v.LastIndex)
		}

	case model.MsgVote, model.MsgPreVote:
		logTerm(v.LastTerm, v.LogTerm)
		index(0, v.LastIndex, v.Index)

	default:
		if e.Type == model.MsgSnap {
			take(p, &e.Snapshot, model.HasSnapshot, indexForm, v.Snapshot)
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
	case e.Type == model.MsgApp:
		e.Set |= omitted &^ model.HasReject
	case e.Type.IsResponse() && omitted.Has(model.HasReject) && !p.sets(model.HasReject): // the paper's flag is success
		e.Reject = true
		e.Set |= model.HasReject
	}
}
