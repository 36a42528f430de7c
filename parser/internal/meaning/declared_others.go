package meaning

import (
	"cmp"
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/stage"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Beside the statements, a line in the program's own words supplies only an error, or a fact that has no statement:
//
//	apply failed: disk full index=7   an error counts
//	sending heartbeat to 2            beside "sending message", this only shows that its node runs
//	became candidate term=4           without "role changed", this counts if the statements bear it out
//
// Without the last kind, a program that has only some of the statements would get a false all-clear.

// compareWithStatements takes its plans from a guessed shape if the statements show its fact.
func (s *shape) compareWithStatements() {
	r := s.reading
	i := slices.IndexFunc(stage.All, func(st *stage.Stage) bool { return st.Text == s.Text })
	s.IsMapped = s.mapped != nil

	// No line in other words can hide a stage that has a statement.
	if s.IsUnread && i < 0 && !s.IsMapped && r.statedStages() == allStages {
		s.IsUnread, s.Problem = false, ""
	}
	if len(s.plans) == 0 {
		return
	}

	// A chat server's "sending message" may have a numbered type.
	first := s.plans[0]
	s.IsVariant = i >= 0 && first.event.Kind == stage.All[i].Kind && !s.isNumbered

	// The state of a node may have more than its role. An error stays one, and the resolver drops it.
	mayAddToRole := first.event.Kind == model.State && !r.IsStated()
	isError := first.IsFailure || isFailure(first.event.Kind)
	if first.Repeats(&first.event, r.Stated) && !mayAddToRole && !isError {
		s.plans, s.IsRepeat = nil, true
	}
}

// readOtherLines guesses the meaning of the lines beside the statements. It changes nothing that those have decided.
func (s *survey) readOtherLines() {
	covered := s.Generic | s.statedStages()
	s.run(s.findWriters, s.ignoreStrayWriters)

	isOtherMessage := func(l *line) bool { return l.isExchanged() && !l.isStated() }
	if covered != allStages || slices.ContainsFunc(s.lines, isOtherMessage) {
		s.run(s.findPeers, s.findLabels, s.findDirections, s.findFlags, s.findOmittedZeros, s.findPositions, s.chooseStatements,
			func() { s.verifyOtherMessages(covered) })
	}

	s.run(s.checkCommits, s.checkStarts, s.findProposals, s.verifyOtherFacts, func() { s.ignoreUnverified(covered) },
		s.distrustHiddenStages, s.ignoreOtherTypes)
	s.read()
}

// verifyOtherMessages gives their trust to the stages that the statements do not cover.
func (s *survey) verifyOtherMessages(covered item.Stages) {
	c := s.compareStages()
	c.covered, c.isExact = covered, false
	c.electing &^= s.stagesOf(item.SentVoteRequests, item.ReceivedVoteRequests, item.SentVotes, item.ReceivedVotes)

	declared := s.Verification
	s.findContradictions(c.busy, c.agreeing)

	// The frames of a traceback agree in number too, and may have the words of a message. A message has a term or a peer.
	others := &survey{sample: new(*s.sample)}
	others.statements = slices.DeleteFunc(slices.Clone(s.statements), func(st *statement) bool {
		first := st.lines[0]
		return st.IsDocumented || first.isExchanged() && !first.e.Has(model.HasTerm) && first.peer == 0
	})
	others.markStatements(c)

	s.Problem, s.Untrusted = declared.Problem, declared.Untrusted|s.Untrusted&^covered
	s.agreeing, s.isStale = s.agreeing|c.agreeing, true
}

// verifyOtherFacts verifies the guessed lines about proposals, match indexes and states by the statements.
func (s *survey) verifyOtherFacts() {
	stated := &survey{sample: &sample{lines: filter(s.lines, (*line).isStated)}}
	leaders := map[tenure]model.NodeID{}
	var highest model.Index
	isRequestWithTerm := func(l *line) bool { return l.isReplication() && !l.e.Type.IsResponse() && l.e.Has(model.HasTerm) }
	for _, l := range filter(stated.lines, isRequestWithTerm) {
		leaders[l.tenure()], highest = l.node, max(highest, l.e.LastIndex())
		if l.e.Kind == model.Received {
			leaders[l.tenure()] = l.peer
		}
	}

	entries := stated.listNewEntries(leaders)
	for _, st := range s.statements {
		byLeader := len(filter(st.lines, func(l *line) bool { return leaders[l.tenure()] == l.node }))
		isOfLeader := isMost(byLeader, len(st.lines))

		isVerified := false
		switch st.lines[0].e.Kind {
		case model.Proposing:
			isVerified = st.precedes(entries) || st.agreesWith(entries)
		case model.Proposed:
			isVerified = isOfLeader && (st.precedes(entries) || st.countsUpFrom(highest))
		case model.ProgressRow:
			isVerified = isOfLeader && !slices.ContainsFunc(st.lines, func(l *line) bool { return l.e.Match > highest })
		case model.State:
			isVerified = st.agreesOnRoles(leaders) || !st.statesRole() && s.Stated&item.CommitIndexes == 0 && st.hasRisingCommit()
		}
		if isVerified {
			s.learn(st, func(l *lesson) { l.isVerified = true })
		}
	}
}

// agreesOnRoles reports whether a statement has a role and a term, and no leader but the senders of appends.
func (st *statement) agreesOnRoles(leaders map[tenure]model.NodeID) bool {
	return st.statesRole() && !slices.ContainsFunc(st.lines, func(l *line) bool {
		isRival := l.e.Role == model.Leader && leaders[l.tenure()] != 0 && leaders[l.tenure()] != l.node
		return isRival || !l.e.Has(model.HasRole|model.HasTerm)
	})
}

// hasRisingCommit reports whether the commit index in a statement rises on some node.
func (st *statement) hasRisingCommit() bool {
	rises, _ := (&sample{lines: st.lines}).findProgress()
	return rises >= fewLines
}

// agreesWith reports whether a statement has about one line for each new entry, up to the last of those.
func (st *statement) agreesWith(sends map[model.NodeID][]newEntry) bool {
	entries, until := 0, model.NoStamp
	for _, list := range sends {
		last := list[len(list)-1]
		entries, until = entries+int(last.index-list[0].index)+1, max(until, last.at)
	}
	return entries >= fewLines && agree(entries, len(filter(st.lines, func(l *line) bool { return l.Time <= until })))
}

// countsUpFrom reports whether the indexes of a statement rise one by one, from an entry that was sent or from the next one.
func (st *statement) countsUpFrom(highest model.Index) bool {
	steps := 0
	for i, l := range st.lines[1:] {
		steps += int(flagByte(l.e.Index == st.lines[i].e.Index+1))
	}

	const ownEntries = 1 // a new leader may append one
	return steps >= fewLines && isMost(steps+1, len(st.lines)) && st.lines[0].e.Index <= highest+1+ownEntries
}

// ignoreUnverified ignores the guessed lines that nothing has verified.
func (s *survey) ignoreUnverified(covered item.Stages) {
	for _, st := range s.statements {
		l := st.lines[0]
		if l.plan == nil || !l.plan.NeedsVerification(&l.e) || s.Reading.statements[st.id].isVerified {
			continue
		}

		s.learn(st, func(l *lesson) { l.isIgnored = true })
		s.Untrusted |= l.plan.stages() & allStages &^ covered
	}
}

// distrustHiddenStages takes the trust from a stage that only votes show, if unread lines may be its appends or responses.
func (s *survey) distrustHiddenStages() {
	presumed := s.Generic &^ s.statedStages()
	for k, at := range exchangeStages {
		isRead := func(l *line) bool { return l.stage() == k && l.isReplication() }
		if presumed&at == 0 || slices.ContainsFunc(s.lines, isRead) {
			continue
		}

		expected := s.expectLines(k)
		for _, st := range s.statements {
			isUnread := len(st.plans) == 0 && !st.IsRepeat && st.mapped == nil
			if !isUnread || !s.hasValuesOfMessage(st) || !expected.isMetBy(st) {
				continue
			}

			s.Generic, s.Untrusted = s.Generic&^at, s.Untrusted|at
			s.learn(st, func(l *lesson) {
				l.problem = cmp.Or(l.problem, "they are as many as the messages that no line shows, and no word says what they are")
			})
		}
	}
}

// An expectation says which lines a stage of replication would have if no message were lost.
type expectation struct {
	lines  int
	nodes  map[model.NodeID]bool // that would write them
	voices map[*voice]bool       // of those nodes
}

// expectLines returns the expectation for exchangeStages[k], by the last stated stage before it, or else by the first one after it.
func (s *sample) expectLines(k int) expectation {
	stated := filter(s.lines, func(l *line) bool { return l.isStated() && l.stage() >= 0 && l.isReplication() })
	source := -1
	for i, at := range exchangeStages {
		if s.statedStages()&at != 0 && (i < k || source < 0) {
			source = i
		}
	}

	isOfResponder := func(i int) bool { return exchangeStages[i]&(Received|Answered) != 0 }
	x := expectation{nodes: map[model.NodeID]bool{}, voices: map[*voice]bool{}}
	for _, l := range filter(stated, func(l *line) bool { return l.stage() == source }) {
		writer := l.peer
		if isOfResponder(source) == isOfResponder(k) {
			writer = l.node
		}
		x.lines, x.nodes[writer] = x.lines+1, true
	}

	for _, l := range s.lines {
		if l.isStated() && x.nodes[l.node] {
			x.voices[l.voice] = true
		}
	}
	return x
}

// isMetBy reports whether a statement has about the expected lines, and hardly any on other nodes, as unrelated ones would.
func (x expectation) isMetBy(st *statement) bool {
	inPlace := len(filter(st.lines, func(l *line) bool {
		namesNoWriter := l.e.Node == 0
		return x.nodes[l.node] || namesNoWriter && x.voices[l.voice]
	}))
	return inPlace >= fewLines && agree(inPlace, x.lines) && isMost(inPlace, len(st.lines))
}
