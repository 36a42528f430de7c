package meaning

import (
	"cmp"
	"math/bits"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A tenure is a term of a group, which has one leader.
type tenure struct {
	group string
	term  model.Term
}

func (l *line) tenure() tenure { return tenure{l.e.Group, l.term} }

// isReplication reports whether the line shows a message between a leader and a follower.
func (l *line) isReplication() bool { return l.isExchanged() && requester(l.e.Type) == v.Leader }

// isOpaque reports whether the line has the fields of a message, and no type.
func (l *line) isOpaque() bool {
	s := l.shape
	isUntyped := s.Naming == 0 || s.isNumbered && s.IsUnread
	return isUntyped && s.mapped == nil && s.hasPeer() && s.has(v.Term) && !s.isInProse(v.Term) && !s.reportsFailure() &&
		(l.plan == nil || l.e.Kind == model.State && !l.e.Has(model.HasRole))
}

// findLabels finds the keys that have the type or the direction of a message, where those are missing.
func (s *survey) findLabels() {
	for _, st := range s.statements { // a key that has one type has the others too, even if they are ordinary words
		if st.isNumbered && st.isSpecific { // a whole message identifies the library
			s.knowsTypeNumbers, s.isStale = true, true
		}
		if st.typeSlot != 0 && st.Naming > 0 && st.slot(st.typeSlot).Class == record.Word && s.isUnused(st.slot(st.typeSlot)) {
			s.learnKey(st.slot(st.typeSlot).Key, v.Type)
		}
	}
	s.read()

	const mostLabels = 16
	lacksType := func(l *line) bool {
		return l.shape.typeSlot == 0 && l.shape.Naming <= v.Generic && l.shape.hasPeer() && l.isOfRaft()
	}
	lacksWay := func(l *line) bool { return l.isOpaque() || l.isMessage() && l.e.Kind == model.NoKind }
	lines := filter(s.lines, func(l *line) bool { return lacksType(l) || lacksWay(l) })

	for _, c := range columns(lines, func(x *record.Slot) bool {
		return s.isUnused(x) && x.Class == record.Word && x.Key.Origin == record.InField
	}) {
		values := c.distinct()
		if values < 2 || values > mostLabels || 2*len(c.lines) < len(lines) {
			continue
		}

		// A type says whether its line is a request or a response, and a direction does not.
		isResponse := map[string]bool{}
		named, mixed := 0, 0
		for i, l := range c.lines {
			value, has := string(c.slots[i].Value), l.shape.hasClass(record.Flag)
			was, isSeen := isResponse[value]
			mixed += int(flagByte(isSeen && was != has))
			named += int(flagByte(s.reader.scanner.Phrase(c.slots[i].Value).Naming > 0))
			isResponse[value] = has
		}

		if 2*named > len(c.lines) || mixed == 0 && values > 2 && lacksType(c.lines[0]) {
			s.learnKey(c.key, v.Type)
		} else if values == 2 {
			s.learnKey(c.key, v.Way)
		}
	}
}

// nameOpaqueTypes names the types that the logs lack, if exactly one kind of line fits. A response has a flag, and a request has
// none. A link has many appends in a term, and one request for a vote.
func (s *survey) nameOpaqueTypes() {
	type link struct {
		tenure
		node, peer model.NodeID
	}

	named := map[model.MessageType]int{}
	fits := map[model.MessageType][]*statement{}
	for _, st := range s.statements {
		first := st.lines[0]
		if first.isExchanged() && !first.plan.isImplied {
			named[first.e.Type]++
		}
		if !first.isOpaque() || st.has(v.Match) && st.has(v.Next) {
			continue
		}

		links := map[link]bool{}
		for _, l := range st.lines {
			links[link{l.tenure(), l.node, l.peer}] = true
		}
		t := model.MsgVote
		if len(st.lines) > fewLines*len(links) {
			t = model.MsgApp
		}

		hasList := st.has(v.Entries, v.PrevIndex) || st.hasClass(record.List)
		switch isResponse := st.hasOutcome() || st.hasClass(record.Flag); {
		case isResponse && (!hasList || st.Says(v.Response)): // one struct for all types repeats the fields of the request
			fits[v.Responses[t]] = append(fits[v.Responses[t]], st)
		case !isResponse && hasList == (t == model.MsgApp) && (hasList || st.typeSlot != 0):
			fits[t] = append(fits[t], st)
		}
	}

	// Each type has a statement for sending and one for receiving.
	const statementsOfType = 2
	for t, list := range fits {
		hasOtherType := func(st *statement) bool { return st.UnknownType != list[0].UnknownType }
		hasAppends := len(fits[model.MsgApp])+len(fits[model.MsgAppResp]) > 0 // beside which the votes are rare
		if !hasAppends || named[t]+len(list) > statementsOfType || slices.ContainsFunc(list, hasOtherType) {
			continue
		}
		for _, st := range list {
			s.learn(st, func(l *lesson) { l.name = v.TypeName{Type: t, Naming: v.OfPaper} })
		}
	}
}

// findLeaders returns the leader of each term: the writer that says so, or that exchanges appends with several nodes.
func (s *survey) findLeaders() map[tenure]model.NodeID {
	type claim struct {
		tenure
		node model.NodeID
	}

	writers := s.writerSet()
	firstPeers, votes, leaders := map[claim]model.NodeID{}, map[claim]int{}, map[tenure]model.NodeID{}
	vote := func(c claim) {
		votes[c]++
		best := claim{c.tenure, leaders[c.tenure]}
		if writers[c.node] && !writers[best.node] || votes[c] > votes[best] && writers[c.node] == writers[best.node] {
			leaders[c.tenure] = c.node
		}
	}

	for _, st := range s.statements {
		clear(firstPeers)
		for _, l := range st.lines {
			own := claim{l.tenure(), l.node}
			if l.e.Kind == model.State && l.e.Role == model.Leader {
				vote(own)
			}
			if !l.isReplication() {
				continue
			}

			if named := s.nodeIn(l, v.Leader); named != 0 && (writers[named] || named == l.peer && !l.e.Type.IsResponse()) {
				vote(claim{own.tenure, named})
			} else if firstPeers[own] = cmp.Or(firstPeers[own], l.peer); l.peer != 0 && l.peer != firstPeers[own] &&
				len(firstPeers) <= len(leaders)+1 {
				vote(own)
			}
		}
	}
	return leaders
}

// findSide returns the direction that the leaders give the lines of a statement, or NoKind if they differ.
func findSide(lines []*line, leaders map[tenure]model.NodeID) model.Kind {
	sent, total := 0, 0
	for _, l := range lines {
		if leader := leaders[l.tenure()]; leader != 0 && l.isReplication() {
			total++
			sent += int(flagByte((leader == l.node) != l.e.Type.IsResponse()))
		}
	}

	switch {
	case total < fewLines:
	case isMost(sent, total):
		return model.Sent
	case isMost(total-sent, total):
		return model.Received
	}
	return model.NoKind
}

// findDirections corrects the words by the roles: a leader sends appends, and receives their responses.
func (s *survey) findDirections() {
	leaders := s.findLeaders()
	types := map[string]model.MessageType{}
	for _, st := range s.statements {
		first := st.lines[0]
		if !first.isExchanged() {
			continue
		}

		t := first.e.Type
		s.heartbeatsAreAppends = s.heartbeatsAreAppends || st.Type == model.MsgHeartbeat && t == model.MsgApp && st.mapped == nil
		if was, ok := types[st.wording]; ok && requester(was) != requester(t) {
			s.wordings[st.wording] = true
		}
		types[st.wording], s.isStale = t, true

		kind := findSide(st.lines, leaders)
		isStated := st.Way != 0 && first.plan.event.Kind != model.NoKind
		key := direction{st.wording, t.IsResponse()}
		_, isLearnt := s.directions[key]
		switch {
		case kind == model.NoKind, kind == first.plan.event.Kind && isStated, first.hasBothEnds(), st.mapped != nil, isLearnt:
		case isStated && !t.IsResponse() && !st.hasRequestFields(): // it has the name of the call
			s.learn(st, func(l *lesson) { l.name = v.TypeName{Type: v.Responses[t], Naming: v.OfPaper} })
		case !isStated || t.IsResponse() && st.Says(v.Response): // "replied" may be said of either node
			s.directions[key] = kind
		}
	}
}

// A step of an exchange is the direction and the type of a message.
type exchangeStep struct {
	kind model.Kind
	typ  model.MessageType
}

// detail ranks the statements of one step.
func (l *line) detail() int {
	return bits.OnesCount64(uint64(l.e.Set&header)) + 4*int(flagByte(l.peer != 0)) + 2*int(flagByte(!l.plan.isProse && !l.plan.isImplied))
}

// showsOutcome reports whether a statement logs responses themselves, whether they accept or reject.
func (st *statement) showsOutcome() bool {
	l := st.lines[0]
	return l.e.Type.IsResponse() && !l.plan.isImplied && !l.plan.hasFixedOutcome()
}

// chooseStatements leaves one statement for each message: a program often comments on one that it has logged in full.
func (s *survey) chooseStatements() {
	best := map[exchangeStep]*statement{}
	detail := map[*statement]int{}
	for _, st := range s.statements {
		l := st.lines[0]
		if !l.isExchanged() || l.e.Kind == model.NoKind || l.plan.IsRetry {
			continue
		}
		for _, l := range filter(st.lines, (*line).isExchanged) {
			detail[st] = max(detail[st], l.detail())
		}

		step := exchangeStep{l.e.Kind, l.e.Type}
		if was := best[step]; was == nil || cmp.Or(cmp.Compare(flagByte(st.showsOutcome()), flagByte(was.showsOutcome())),
			cmp.Compare(detail[st], detail[was]), cmp.Compare(len(st.lines), len(was.lines))) > 0 {
			best[step] = st
		}
	}

	for step, st := range best {
		p := st.lines[0].plan
		showsAll := s.wordings[st.wording] || st.typeSlot != 0 || st.showsOutcome()
		if _, isChosen := s.chosen[step]; !isChosen {
			s.chosen[step], s.isStale = choice{st.wording, p.namesPeer(), showsAll}, true
		}
	}

	for _, st := range s.statements {
		l := st.lines[0]
		if detail[st] == 0 || st.mapped != nil || l.plan.IsQueued {
			continue
		}
		b := best[exchangeStep{l.e.Kind, l.e.Type}]
		isOther := st.Wording != b.Wording || st.Type != b.Type // an append may also be called a heartbeat
		if isOther && (detail[st] < detail[b] || !l.plan.IsOfLibrary) && !b.lines[0].plan.IsQueued && st.repeats(b) {
			s.learn(st, func(l *lesson) { l.isIgnored, l.isRepeat = true, true })
		}
	}
}

// hasFixedOutcome reports whether the words of a response say that it accepts, or that it rejects.
func (p *plan) hasFixedOutcome() bool {
	return p.event.Has(model.HasReject) && !slices.ContainsFunc(p.steps, func(s step) bool { return s.bit == model.HasReject })
}

// repeats reports whether st says again what other says: a node has no more lines of it for any message.
func (st *statement) repeats(other *statement) bool {
	type key struct {
		node model.NodeID
		messageKey
	}

	shared := st.lines[0].e.Set & other.lines[0].e.Set
	hasPeers := st.lines[0].peer != 0 && other.lines[0].peer != 0
	keyOf := func(l *line) key {
		k := key{l.node, l.messageKey(shared)}
		if hasPeers {
			k.peer = l.peer
		}
		return k
	}

	left := map[key]int{}
	for _, l := range other.lines {
		left[keyOf(l)]++
	}
	repeated := 0
	for _, l := range st.lines {
		left[keyOf(l)]--
		repeated += int(flagByte(left[keyOf(l)] >= 0))
	}
	return 4*repeated >= 3*len(st.lines) // the sample may end between the two lines of several messages
}

// A messageKey has the values by which the two ends of a message agree.
type messageKey struct {
	peer                         model.NodeID
	typ                          model.MessageType
	term, index, entries, commit uint64
	isRejection                  bool
}

// messageKey returns the values of some fields, without the peer.
func (l *line) messageKey(fields model.Field) messageKey {
	e := &l.e
	value := func(bit model.Field, n uint64) uint64 { return n * uint64(flagByte(fields.Has(bit))) }
	return messageKey{0, e.Type, value(model.HasTerm, uint64(e.Term)), value(model.HasIndex, uint64(e.Index)),
		value(model.HasEntries, e.Entries), value(model.HasCommit, uint64(e.Commit)), e.Reject && fields.Has(model.HasReject)}
}

// ignoreOtherTypes ignores the unread messages that are no part of replication: those in another wording than the statements that
// log every type, and those that occur while the stages agree without them. A type that appears only in a stall may be a
// rejection, and stays unread.
func (s *survey) ignoreOtherTypes() {
	_, until := s.findProgress()
	isComplete := s.agreeing&Sent != 0 && s.agreeing&(Answered|Heard) != 0

	for _, st := range s.statements {
		isRoutine := isComplete && len(filter(st.lines, func(l *line) bool { return l.Time < until })) >= min(fewLines, len(st.lines))
		isOfOtherWording := s.Generic == Sent|Received|Answered|Heard && !slices.ContainsFunc(s.statements, func(o *statement) bool {
			return o.wording == st.wording && o.lines[0].isExchanged()
		})
		if s.IsVerified && st.IsUnread && st.lesson.problem == "" && (isRoutine && !st.has(v.Commit) || isOfOtherWording) {
			s.learn(st, func(l *lesson) { l.isIgnored = true })
		}
	}
}
