package meaning

import (
	"cmp"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// checkCommits ignores the statements whose number is no commit index, since that rarely falls.
func (s *survey) checkCommits() {
	type replica struct {
		node  model.NodeID
		group string
	}

	for _, st := range s.statements {
		if k := st.lines[0].e.Kind; k != model.Committed && k != model.Applied {
			continue
		}

		last := map[replica]model.Index{}
		rises, falls := 0, 0
		for _, l := range st.lines {
			index, _ := l.commit()
			if was, ok := last[replica{l.node, l.e.Group}]; ok && (l.e.Node != 0 || !l.voice.isAnonymous || len(s.voices) > 1) {
				rises, falls = rises+int(flagByte(index > was)), falls+int(flagByte(index < was))
			}
			last[replica{l.node, l.e.Group}] = index
		}

		// Each restart may begin again at 0.
		switch isWrong := falls > fewLines && 4*falls > rises; {
		case isWrong && st.mapped != nil:
			s.contradict(st, "its index often falls")
		case isWrong:
			s.learn(st, func(l *lesson) { l.isIgnored = true })
		case rises > 0:
			s.hasRisingCommit = true
			s.learn(st, func(l *lesson) { l.isVerified = true })
		}
	}
}

// checkStarts ignores the statements that are no start of a process, since they keep following its other lines at once.
func (s *survey) checkStarts() {
	const fastestRestart = model.Stamp(10 * time.Millisecond)
	previous, atOnce := map[model.NodeID]*line{}, map[string]int{}
	for _, l := range s.lines {
		if was := previous[l.node]; was != nil && l.e.Kind == model.Booted && l.Time != model.NoStamp && l.Time-was.Time < fastestRestart {
			atOnce[l.shape.id]++
		}
		if l.isExchanged() {
			previous[l.node] = l
		}
	}

	for _, st := range s.statements {
		if n := atOnce[st.id]; n > fewLines && 2*n > len(st.lines) && st.mapped == nil {
			s.learn(st, func(l *lesson) { l.isIgnored = true })
		}
	}
}

// findProposals looks for the statement of a proposal, if words have found none. The leader logs it once before each new entry.
func (s *survey) findProposals() {
	leaders := s.findLeaders()
	for _, st := range s.statements {
		isOfFollower := func(l *line) bool {
			return leaders[l.tenure()] != 0 && leaders[l.tenure()] != l.node && !l.voice.isAnonymous
		}
		if st.lines[0].e.Kind == model.Proposed && st.mapped == nil && isMost(len(filter(st.lines, isOfFollower)), len(st.lines)) {
			s.learn(st, func(l *lesson) { l.kind = model.LogRow }) // it stores the leader's entries
		}
	}
	s.read()

	if slices.ContainsFunc(s.lines, func(l *line) bool { return l.e.Kind == model.Proposing || l.e.Kind == model.Proposed }) {
		return
	}

	entries := s.listNewEntries(leaders)
	var best *statement
	for _, st := range s.statements {
		if st.isFree() && st.precedes(entries) && (best == nil || len(st.lines) >= len(best.lines)) {
			best = st
		}
	}
	if best != nil {
		s.learn(best, func(l *lesson) { l.kind, l.isVerified = model.Proposing, true })
		return
	}
	s.findNumberedProposals(leaders)
}

// findNumberedProposals looks for a statement about writes with a number that continues the leader's log. Unlike
// [statement.precedes], it needs no entry that was sent, so it also finds the proposals of a cluster that is stuck from its first write.
func (s *survey) findNumberedProposals(leaders map[tenure]model.NodeID) {
	committed, highest := map[*line]model.Index{}, map[string]model.Index{}
	for _, l := range s.lines {
		if index, ok := l.commit(); ok {
			highest[l.e.Group] = max(highest[l.e.Group], index)
		}
		committed[l] = highest[l.e.Group]
	}

	for _, c := range columns(s.lines, func(x *record.Slot) bool { return s.isUnused(x) && x.Class == record.Number }) {
		first := c.lines[0]
		isOther := func(l *line) bool { return l.shape.id != first.shape.id || leaders[l.tenure()] != l.node }
		st := s.statements[slices.IndexFunc(s.statements, func(st *statement) bool { return st.id == first.shape.id })]

		// The vocabulary has "append" only as a name of the message.
		isOfWrite := st.Says(v.Appends|v.Proposal) || st.Naming == v.Generic && st.Type == model.MsgApp
		if st.isFree() && isOfWrite && !slices.ContainsFunc(c.lines, isOther) && c.continuesLog(committed[first]) {
			s.learnKey(c.key, v.Index)
			s.learn(st, func(l *lesson) { l.kind, l.isVerified = model.Proposed, true })
			return
		}
	}
}

// continuesLog reports whether a column's numbers are the indexes after commit. A count of rounds or requests also rises by one,
// but begins at 0 or 1, so there must be a committed entry.
func (c *column) continuesLog(commit model.Index) bool {
	for i, x := range c.slots {
		if n, _, ok := record.ParseNumber(x.Value); !ok || n != uint64(commit)+uint64(i)+1 {
			return false
		}
	}
	return commit > 0 && len(c.slots) > fewLines
}

// isFree reports whether a statement may be that of a proposal: it has no better meaning, and no word of a later stage.
func (st *statement) isFree() bool {
	first := st.lines[0]
	hasNoMeaning := first.plan == nil || first.e.Kind == model.State && !st.statesRole() && !st.has(v.Commit)
	isLater := st.Says(v.Response | v.Commits | v.Finishes | v.Fails | v.TimesOut | v.Drops | v.OtherTopic | v.Sends)
	return hasNoMeaning && !isLater && !st.IsUnread && !st.hasPeer() && st.mapped == nil && !st.lesson.isIgnored
}

// statesRole reports whether a statement is about its writer's role. The head of any line may have that.
func (st *statement) statesRole() bool {
	role, field := st.newRole()
	return role != model.UnknownRole || field != v.None && st.key(field).Origin != record.InHead
}

// A newEntry is the first sign of an entry in its leader's log.
type newEntry struct {
	at    model.Stamp
	index model.Index
}

// listNewEntries returns by leader when it first sends each entry or, if appends do not show that, when it commits it.
func (s *survey) listNewEntries(leaders map[tenure]model.NodeID) map[model.NodeID][]newEntry {
	list := func(indexOf func(*line) model.Index) map[model.NodeID][]newEntry {
		entries, highest := map[model.NodeID][]newEntry{}, map[tenure]model.Index{}
		for _, l := range s.lines {
			if index := indexOf(l); index > highest[l.tenure()] {
				highest[l.tenure()], entries[l.node] = index, append(entries[l.node], newEntry{l.Time, index})
			}
		}
		return entries
	}

	sent := list(func(l *line) model.Index {
		if e := &l.e; l.isAppend() && e.Kind == model.Sent && e.Entries > 0 && e.Has(model.HasIndex) {
			return e.LastIndex()
		}
		return 0
	})
	if len(sent) > 0 {
		return sent
	}
	return list(func(l *line) model.Index {
		if index, ok := l.commit(); ok && leaders[l.tenure()] == l.node {
			return index
		}
		return 0
	})
}

// precedes reports whether a leader logs a statement once for each new entry, shortly before its first sign, and no follower does.
func (st *statement) precedes(sends map[model.NodeID][]newEntry) bool {
	var before, after []model.Stamp
	for _, l := range st.lines {
		list := sends[l.node]
		next, _ := slices.BinarySearchFunc(list, l.Time, func(o newEntry, t model.Stamp) int { return cmp.Compare(o.at, t) })
		if len(list) == 0 {
			return false
		}
		if next > 0 && next < len(list) {
			before, after = append(before, l.Time-list[next-1].at), append(after, list[next].at-l.Time)
		}
	}

	// A leader adds a few entries of its own.
	const enoughEntries, ownEntries = 5, 2
	entries := 0
	for _, list := range sends {
		entries += int(list[len(list)-1].index - list[0].index)
	}
	if n := len(before); n < enoughEntries || !isMost(n+ownEntries, entries) || !isMost(entries+1, n) {
		return false
	}

	// A line about the previous entry, such as the reply to its client, is closer to that.
	slices.Sort(before)
	slices.Sort(after)
	return after[len(after)/2] < before[len(before)/2]
}
