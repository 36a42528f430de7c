package meaning

import (
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

func (l *line) isAppend() bool { return l.isExchanged() && l.e.Type == model.MsgApp }

// findGroupKey decides which key tells the Raft groups of guessed messages apart.
func (s *survey) findGroupKey() {
	s.ignoreGroupKeys()
	messages := filter(s.lines, (*line).isExchanged)
	if len(messages) < fewLines {
		return
	}

	appends := filter(messages, (*line).isAppend)
	conflicts := countConflicts(appends, func(i int) string { return appends[i].e.Group })
	if 10*conflicts < len(appends) {
		return
	}
	for _, c := range columns(appends, func(x *record.Slot) bool {
		mayNameGroup := x.Key.Field != v.Self && x.Key.Origin != record.InProse && !x.Key.IsSourcePlace()
		return s.isUnused(x) && x.Class.IsToken() && mayNameGroup
	}) {
		hasFewValues := fewLines*c.distinct() <= len(c.lines)
		if isMost(len(c.lines), len(appends)) && hasFewValues && countReturns(c) >= fewLines &&
			10*countConflicts(c.lines, func(i int) string { return string(c.slots[i].Value) }) < conflicts {
			s.learnKey(c.key, v.Group)
			return
		}
	}
}

// countReturns counts the lines in which a node goes back to a value that it had before. It never does to a term or a process ID.
func countReturns(c *column) (n int) {
	type use struct {
		node  model.NodeID
		value string
	}

	last, seen := map[model.NodeID]use{}, map[use]bool{}
	for i, l := range c.lines {
		u := use{l.node, string(c.slots[i].Value)}
		n += int(flagByte(seen[u] && last[l.node] != u))
		last[l.node], seen[u] = u, true
	}
	return n
}

// countConflicts counts the appends that cannot be of the same group as the previous one at their node: the term falls, or it has
// another leader or a lower commit index.
func countConflicts(appends []*line, groupOf func(int) string) (n int) {
	type place struct {
		node  model.NodeID
		group string
	}

	last := map[place]*line{}
	for i, l := range appends {
		at := place{l.node, groupOf(i)}
		if was := last[at]; was != nil {
			hasOtherLeader := l.e.Kind != was.e.Kind || l.e.Kind == model.Received && l.peer != was.peer
			n += int(flagByte(l.term < was.term || l.term == was.term && (hasOtherLeader || l.e.Commit < was.e.Commit)))
		}
		last[at] = l
	}
	return n
}

// findFlags names the only flag of a response. Most responses accept while the commit index advances, or a leader is elected.
func (s *survey) findFlags() {
	rises, until := s.findProgress()
	leaders := s.findLeaders()
	lines := filter(s.lines, func(l *line) bool {
		isGood := l.e.Type == model.MsgAppResp && rises >= fewLines && l.Time <= until ||
			l.e.Type == model.MsgVoteResp && leaders[l.tenure()] != 0 && (leaders[l.tenure()] == l.node || leaders[l.tenure()] == l.peer)
		return l.isExchanged() && isGood && !l.shape.hasOutcome()
	})

	for _, c := range columns(lines, func(x *record.Slot) bool { return s.isUnused(x) && x.Class == record.Flag }) {
		yes, flags := 0, 0
		for i, x := range c.slots {
			is, _ := s.reader.parseFlag(x.Value)
			yes += int(flagByte(is))
			for _, o := range c.lines[i].Slots {
				flags += int(flagByte(o.Class == record.Flag))
			}
		}

		switch n := len(c.lines); {
		case flags > n || n < fewLines:
		case 4*yes >= 3*n: // a new leader is rejected a few times
			s.learnKey(c.key, v.Success)
		case 4*yes <= n:
			s.learnKey(c.key, v.Reject)
		}
	}
}

// findOmittedZeros recognises an encoding that omits zeros, such as protobuf's JSON: its messages never have one.
func (s *survey) findOmittedZeros() {
	var printed model.Field
	isProven := false
	fieldsOf := map[string]model.Field{}
	for _, l := range filter(s.lines, func(l *line) bool { return l.isExchanged() && l.shape.isNested() && !l.OmitsZeros && !l.IsCut }) {
		for _, f := range [...]v.Field{v.Index, v.PrevIndex, v.LogTerm, v.PrevTerm, v.Commit, v.Entries, v.Success, v.Granted, v.Reject} {
			if slices.Contains([]string{"0", "false", "[]", "null"}, string(l.value(f))) {
				return
			}
		}

		set := l.e.Set & header
		was, isSeen := fieldsOf[l.shape.id]
		isProven = isProven || l.plan.IsOfLibrary || isSeen && was != set
		fieldsOf[l.shape.id], printed = set, printed|set
		if l.plan.IsOfLibrary && l.shape.listsEntries() { // nobody who picks fields by hand includes the entries
			printed = header
		}
	}

	if !isProven || s.isFrozen {
		return
	}
	s.omitted, s.isStale = printed, true
	s.read()

	// An append whose index is followed by a higher one had entries.
	index := func(l *line) (uint64, bool) { return uint64(l.e.Index), l.e.Has(model.HasIndex) }
	entries := func(l *line) (uint64, bool) { return l.e.Entries, true }
	if right, wrong := predict(s.listSentAppends(), index, entries); wrong >= fewLines && wrong > right {
		s.omitted, s.isStale = s.omitted&^model.HasEntries, true
	}
}

// listSentAppends returns the appends as their senders log them, or else as their receivers do.
func (s *survey) listSentAppends() []*line {
	appends := filter(s.lines, (*line).isAppend)
	if sent := filter(appends, func(l *line) bool { return l.e.Kind == model.Sent }); len(sent) > 0 {
		return sent
	}
	return appends
}

// A measure reads a number from a line.
type measure func(*line) (n uint64, ok bool)

// predict counts how often the index of an append has advanced by the entries of the previous one on its link, and how often by
// another number.
func predict(appends []*line, index, entries measure) (right, wrong int) {
	type link struct {
		tenure
		id         string
		node, peer model.NodeID
	}

	last := map[link]*line{}
	for _, l := range appends {
		at := link{l.tenure(), l.shape.id, l.node, l.peer}
		now, ok := index(l)
		if was := last[at]; was != nil && ok {
			before, _ := index(was)
			if n, _ := entries(was); now > before && now == before+n {
				right++
			} else if now > before {
				wrong++
			}
		}
		if ok {
			last[at] = l
		}
	}
	return right, wrong
}

// measureOf returns the number of a key, or the length of its list.
func measureOf(k *record.Key) measure {
	return func(l *line) (uint64, bool) {
		i := slices.IndexFunc(l.Slots, func(x record.Slot) bool { return x.Key.Path == k.Path })
		if i < 0 {
			return 0, false
		}
		if x := &l.Slots[i]; x.Class == record.List {
			n, last := record.CountElements(x.Value)
			return n, last != nil
		}
		n, _, ok := record.ParseNumber(l.Slots[i].Value)
		return n, ok
	}
}

// findPositions finds the entries and the previous index of an append by the way in which the index advances.
func (s *survey) findPositions() {
	for _, st := range s.statements {
		// "entries=[0]" on a heartbeat and "entries=[2]" on an append are numbers of entries.
		isCount := func(l *line) bool {
			list := l.value(v.Entries)
			return len(list) > 2 && list[0] == '[' && record.ClassOf(record.Inside(list)) == record.Number
		}
		isZero := func(l *line) bool { return string(l.value(v.Entries)) == "[0]" }
		if len(filter(st.lines, isCount)) == len(st.lines) && len(filter(st.lines, isZero)) >= fewLines {
			s.learn(st, func(l *lesson) { l.listsCount = true })
		}
	}
	s.read()

	appends := filter(s.listSentAppends(), func(l *line) bool {
		return !l.plan.IsOfLibrary ||
			!l.e.Has(model.HasIndex|model.HasEntries)
	})
	has := func(bit model.Field) bool {
		return slices.ContainsFunc(appends, func(l *line) bool { return l.e.Has(bit) })
	}
	candidates := columns(appends, func(x *record.Slot) bool {
		f := s.fieldOf(x.Key)
		return (s.isUnused(x) || (f == v.Index || f == v.LastIndex) && !x.Key.IsMapped) && (x.Class == record.Number || x.Class == record.List)
	})

	indexes, counts := candidates, candidates
	if has(model.HasIndex) {
		indexes = []*column{nil}
	}
	if has(model.HasEntries) {
		counts = []*column{nil}
	}

	var fits [][2]*column
	for _, i := range indexes {
		for _, n := range counts {
			index := func(l *line) (uint64, bool) { return uint64(l.e.Index), l.e.Has(model.HasIndex) }
			entries := func(l *line) (uint64, bool) { return l.e.Entries, true }
			if i != nil {
				index = measureOf(i.key)
			}
			if n != nil {
				entries = measureOf(n.key)
			}

			// A pipelining leader or a lost append breaks some predictions. A number that is never 0 is no count, if heartbeats are appends.
			right, wrong := predict(appends, index, entries)
			if i != n && right >= fewLines && right > 4*wrong && (i == nil || isPrevious(appends, index, entries)) &&
				(n == nil || n.distinct() > 1) {
				fits = append(fits, [2]*column{i, n})
			}
		}
	}

	if len(fits) == 1 {
		for k, f := range [...]v.Field{v.PrevIndex, v.Entries} {
			if c := fits[0][k]; c != nil {
				s.appendKeys[c.key.Path], s.isStale = f, true
			}
		}
	}
}

// isPrevious tells the previous index from the next one: in an idle cluster it equals the commit index.
func isPrevious(appends []*line, index, entries measure) bool {
	return slices.ContainsFunc(appends, func(l *line) bool {
		i, _ := index(l)
		return l.e.Has(model.HasCommit) && l.e.Commit > 1 && uint64(l.e.Commit) == i
	}) && !slices.ContainsFunc(appends, func(l *line) bool {
		i, _ := index(l)
		n, _ := entries(l)
		return n == 0 && uint64(l.e.Commit) > i+1
	})
}
