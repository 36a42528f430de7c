package meaning

import (
	"fmt"
	"maps"
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// If a program logs its messages with the documented statements, those alone say which nodes and groups there are. Its other lines
// are read only for the facts that have no statement, and only if the statements bear them out.

func (l *line) isStated() bool { return l.Stated.Stage != nil }

// listStated notes the facts that the statements show.
func (s *survey) listStated() {
	for _, l := range filter(s.lines, (*line).isStated) {
		s.Stated |= item.StatedBy(&l.e, l.plan.IsOfLibrary)
	}

	// A node that crashes at once, is never ticked or has no voters sends nothing. Its statements are exact all the same.
	hasStatements := slices.ContainsFunc(s.lines, func(l *line) bool { return l.shape.showsRaft() })
	hasMessages := s.Exact&Sent != 0 || slices.ContainsFunc(s.lines, (*line).isExchanged)
	s.lacksMessages = hasStatements && !hasMessages && !s.isFrozen
}

// identifyByStatements takes the lessons on identity from the statements alone.
func (s *survey) identifyByStatements() {
	all := s.lines
	s.lines, s.isStale = filter(all, (*line).isStated), true
	s.run(s.findStatedBase, s.findNodeZero, s.joinOwnEnds, s.ignoreGroupKeys, s.joinNames, s.listNodes, s.findStatedFirstIndex)

	s.read()
	s.members = maps.Clone(s.members)
	if s.members == nil {
		s.members = map[raftdiag.NodeID]bool{}
	}
	for _, l := range filter(s.lines, func(l *line) bool { return l.e.Kind != raftdiag.SendFailed }) {
		for n := range item.NodesOf(&l.e) {
			s.members[n] = true
		}
	}
	s.lines, s.isStale = all, true
}

// findStatedBase decides whether the keys node and peer are hexadecimal, by the IDs in a library's messages and lines.
func (s *survey) findStatedBase() {
	lead := 0
	for _, l := range filter(s.lines, func(l *line) bool { return l.isExchanged() || s.lacksMessages }) {
		plain, _ := s.spell(l.value(v.Self), false)
		hex, _ := s.spell(l.value(v.Self), true)
		if l.plan.IsOfLibrary {
			lead += int(flagByte(hex == l.ownEnd())) - int(flagByte(plain == l.ownEnd()))
		} else if known := l.voice.log.Exact.Nodes; l.voice.log.Exact.KnowsTypeNumbers {
			lead += int(flagByte(known[hex])) - int(flagByte(known[plain]))
		}
	}

	if !s.isFrozen && lead > 0 {
		s.isSelfHex, s.areEndsHex, s.isStale = true, true, true
	}
}

// findStatedFirstIndex is findFirstIndex for statements. An index of -1 is evidence of a bug, unless an empty log always ends there.
func (s *survey) findStatedFirstIndex() {
	for _, l := range s.lines {
		end := l.value(v.LastIndex)
		if l.isAppend() {
			end = l.value(v.PrevIndex)
		}
		if _, isMinusOne, isNumber := record.ParseNumber(end); isNumber && !isMinusOne {
			return
		}
		if l.isAppend() {
			s.findFirstIndex()
			return
		}
	}
}

// ignoreRepeatedFacts ignores the guessed lines about facts that have a statement. An error stays one, and is dropped later.
func (s *survey) ignoreRepeatedFacts() {
	for _, st := range s.statements {
		l := st.lines[0]
		if l.plan == nil || l.plan.IsFailure || isFailure(l.e.Kind) {
			continue
		}

		// The state of a node may have more than its role.
		if l.plan.Repeats(&l.e, s.Stated) && (l.e.Kind != raftdiag.State || s.IsStated()) {
			s.learn(st, func(l *lesson) { l.isIgnored, l.isRepeat = true, true })
		}
	}
}

// ignoreMessagesOfOthers ignores the guessed messages between other nodes if the statements show a cluster of one node. Such a cluster
// has no messages to state.
func (s *survey) ignoreMessagesOfOthers() {
	members, hasVoters := map[raftdiag.NodeID]bool{}, false
	for _, l := range filter(s.lines, (*line).isStated) {
		hasVoters = hasVoters || l.e.Config != nil
		for n := range item.NodesOf(&l.e) {
			members[n] = true
		}
	}
	if !hasVoters || len(members) != 1 {
		return
	}

	mayBeOfMember := func(l *line) bool { return !l.isMessage() || l.e.Node == 0 || members[l.e.Node] || members[l.peer] }
	for _, st := range s.statements {
		if !slices.ContainsFunc(st.lines, mayBeOfMember) {
			s.learn(st, func(l *lesson) { l.isIgnored = true })
		}
	}
}

// verifyStated gives the stages of the statements their trust. No count withholds the verification of an exact reading.
func (s *survey) verifyStated() {
	s.verify()
	s.IsVerified, s.Problem = true, ""
	if len(s.unjoined) > 0 {
		s.IsVerified, s.Problem = false, fmt.Sprintf("nothing shows which node has the name %s", s.describeNode(s.unjoined[0]))
		s.Untrusted |= Sent | Received | Answered | Heard
		return
	}

	// The program may have no statement for its messages. A library's helper logs them without one.
	if s.lacksMessages && !slices.ContainsFunc(s.sample, func(l *Log) bool { return l.Exact.HasMessages }) {
		s.Untrusted |= Sent | Received | Answered | Heard
		return
	}

	// A statement that logs votes logs appends too, unless entries commit without such lines.
	var shown item.Stages
	for _, l := range filter(s.lines, (*line).isStated) {
		if k := l.stage(); k >= 0 {
			shown |= exchangeStages[k]
		}
	}
	if rises, _ := s.findProgress(); rises >= fewLines {
		s.Generic &^= shown
		shown &= s.statedStages()
	}
	s.Generic |= shown
}

// verifyOtherFacts verifies the guessed lines about proposals, match indexes and states by the statements.
func (s *survey) verifyOtherFacts() {
	stated := *s
	stated.lines = filter(s.lines, (*line).isStated)
	leaders := map[tenure]raftdiag.NodeID{}
	var highest raftdiag.Index
	isRequestWithTerm := func(l *line) bool { return l.isReplication() && !l.e.Type.IsResponse() && l.e.Has(raftdiag.HasTerm) }
	for _, l := range filter(stated.lines, isRequestWithTerm) {
		leaders[l.tenure()], highest = l.node, max(highest, l.e.LastIndex())
		if l.e.Kind == raftdiag.Received {
			leaders[l.tenure()] = l.peer
		}
	}

	entries := stated.listNewEntries(leaders)
	for _, st := range s.statements {
		byLeader := len(filter(st.lines, func(l *line) bool { return leaders[l.tenure()] == l.node }))
		isOfLeader := isMost(byLeader, len(st.lines))

		isVerified := false
		switch st.lines[0].e.Kind {
		case raftdiag.Proposing:
			isVerified = st.precedes(entries) || st.agreesWith(entries)
		case raftdiag.Proposed:
			isVerified = isOfLeader && (st.precedes(entries) || st.countsUpFrom(highest))
		case raftdiag.ProgressRow:
			isVerified = isOfLeader && !slices.ContainsFunc(st.lines, func(l *line) bool { return l.e.Match > highest })
		case raftdiag.State:
			isVerified = st.agreesOnRoles(leaders) || !st.statesRole() && s.Stated&item.CommitIndexes == 0 && st.hasRisingCommit()
		}
		if isVerified {
			s.learn(st, func(l *lesson) { l.isVerified = true })
		}
	}
}

// agreesOnRoles reports whether a statement has a role and a term, and no leader but the senders of appends.
func (st *statement) agreesOnRoles(leaders map[tenure]raftdiag.NodeID) bool {
	return st.statesRole() && !slices.ContainsFunc(st.lines, func(l *line) bool {
		isRival := l.e.Role == raftdiag.Leader && leaders[l.tenure()] != 0 && leaders[l.tenure()] != l.node
		return isRival || !l.e.Has(raftdiag.HasRole|raftdiag.HasTerm)
	})
}

// hasRisingCommit reports whether the commit index in a statement rises on some node.
func (st *statement) hasRisingCommit() bool {
	rises, _ := (&survey{lines: st.lines}).findProgress()
	return rises >= fewLines
}

// agreesWith reports whether a statement has about one line for each new entry, up to the last of those.
func (st *statement) agreesWith(sends map[raftdiag.NodeID][]newEntry) bool {
	entries, until := 0, raftdiag.NoStamp
	for _, list := range sends {
		last := list[len(list)-1]
		entries, until = entries+int(last.index-list[0].index)+1, max(until, last.at)
	}
	return entries >= fewLines && agree(entries, len(filter(st.lines, func(l *line) bool { return l.Time <= until })))
}

// countsUpFrom reports whether the indexes of a statement rise one by one, from an entry that was sent or from the next one.
func (st *statement) countsUpFrom(highest raftdiag.Index) bool {
	steps := 0
	for i, l := range st.lines[1:] {
		steps += int(flagByte(l.e.Index == st.lines[i].e.Index+1))
	}

	const ownEntries = 1 // a new leader may append one
	return steps >= fewLines && isMost(steps+1, len(st.lines)) && st.lines[0].e.Index <= highest+1+ownEntries
}

// ignoreUnverified ignores the guessed lines that nothing has verified.
func (s *survey) ignoreUnverified() {
	for _, st := range s.statements {
		l := st.lines[0]
		if l.plan == nil || !l.plan.NeedsVerification(&l.e) || s.Reading.statements[st.id].isVerified {
			continue
		}

		s.learn(st, func(l *lesson) { l.isIgnored = true })
		s.Untrusted |= l.plan.stages() & (Sent | Received | Answered | Heard) &^ s.statedStages()
	}
}

// IsStated reports whether the reading rests on the documented statements: they show the messages, or nothing does.
func (r *Reading) IsStated() bool { return r.statesMessages() || r.lacksMessages }

// IsDeclared reports whether a mapping or any documented statement is read.
func (r *Reading) IsDeclared() bool { return r.Stated != 0 || r.IsClosed() }

func (r *Reading) statesMessages() bool { return r.Stated&item.Messages != 0 }

// statedStages returns the stages of an append that have a statement.
func (r *Reading) statedStages() (stages item.Stages) {
	for k, fact := range [...]item.Facts{item.SentAppends, item.ReceivedAppends, item.SentResponses, item.ReceivedResponses} {
		if r.Stated&fact != 0 {
			stages |= exchangeStages[k]
		}
	}
	return stages
}

// IsMember reports whether the statements of the sample name a node.
func (r *Reading) IsMember(n raftdiag.NodeID) bool { return r.members[n] }

// SecondNames returns the names that were tied to a node, each with the usual name of that node.
func (r *Reading) SecondNames() map[string]string {
	spelt := func(n raftdiag.NodeID) string {
		if name := r.names[n]; name != "" {
			return name
		}
		return n.String()
	}

	names := map[string]string{}
	for name, node := range r.aliases {
		names[spelt(name)] = spelt(node)
	}
	return names
}
