package meaning

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/stage"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// Beside the statements, a line in the program's own words supplies no message, role, index, start or member:
//
//	apply failed: disk full index=7          an error counts
//	client write accepted key=a              a proposal counts if no statement has those, and the counts verify it
//	sending message from=1 to=2 type=MsgApp  a variant of a statement counts, as does a text that the user has named
//	sending heartbeat to 2                   this only shows that its node runs

// compareWithStatements takes its plans from a guessed shape if the statements show its fact, or leave no room for guesses.
func (s *shape) compareWithStatements() {
	r := s.reading
	i := slices.IndexFunc(stage.All, func(st *stage.Stage) bool { return st.Text == s.Text })
	s.IsMapped = s.mapped != nil

	// No line in other words can hide a stage that has a statement.
	if s.IsUnread && i < 0 && !s.IsMapped && r.statedStages() == Sent|Received|Answered|Heard {
		s.IsUnread, s.Problem = false, ""
	}
	if len(s.plans) == 0 || s.IsMapped {
		return
	}

	// A chat server's "sending message" may have a numbered type.
	first := s.plans[0]
	s.IsVariant = i >= 0 && first.event.Kind == stage.All[i].Kind && !s.isNumbered

	// The state of a node may have more than its role.
	mayAddToRole := first.event.Kind == raftdiag.State && !r.IsStated()
	switch {
	case first.isError():
	case first.Repeats(&first.event, r.Stated) && !mayAddToRole:
		s.plans, s.IsRepeat = nil, true
	case r.IsStated() && !s.IsVariant && !first.isProposal():
		s.plans, s.startsMessages = nil, first.IsMessage && r.lacksMessages
	}

	if r.IsStated() {
		s.plans = s.plans[:min(len(s.plans), 1)] // without the role and the indexes that the line mentions
	}
}

func (p *plan) isError() bool {
	kind := p.event.Kind
	return p.IsFailure || isFailure(kind) || kind == raftdiag.RuleBroken || kind == raftdiag.SymptomSeen
}

func (p *plan) isProposal() bool {
	return p.event.Kind == raftdiag.Proposing || p.event.Kind == raftdiag.Proposed
}

// readOtherLines decides on the lines beside the statements that need more than their words.
func (s *survey) readOtherLines() {
	if s.Stated&item.Proposals == 0 {
		s.run(s.findProposals, s.verifyProposals)
	}
	s.run(s.ignoreOtherTypes)
	s.read()
}

// verifyProposals keeps the proposals in the program's own words that the appends in the statements bear out, and ignores the others.
func (s *survey) verifyProposals() {
	stated := &survey{sample: &sample{lines: filter(s.lines, (*line).isStated)}}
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
		first := st.lines[0]
		if first.plan == nil || !first.plan.NeedsVerification(&first.e) {
			continue
		}

		isVerified := st.precedes(entries) || st.agreesWith(entries)
		if first.e.Kind == raftdiag.Proposed {
			byLeader := len(filter(st.lines, func(l *line) bool { return leaders[l.tenure()] == l.node }))
			isVerified = isMost(byLeader, len(st.lines)) && (st.precedes(entries) || st.countsUpFrom(highest))
		}
		s.learn(st, func(l *lesson) { l.isVerified, l.isIgnored = isVerified, !isVerified })
	}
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
