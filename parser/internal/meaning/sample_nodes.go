package meaning

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// This file finds the nodes of a sample, its groups and its first index.

// findNodeZero decides whether 0 is a node.
func (s *sample) findNodeZero() {
	if !s.isFrozen {
		s.isStale, s.CountsFromZero = true, slices.ContainsFunc(s.lines, func(l *line) bool {
			isPeer := l.isExchanged() && l.peer == model.NodeZero || l.e.Peer == model.NodeZero
			return isPeer || l.isOfRaft() && l.e.Node == model.NodeZero
		})
	}
}

// joinOwnEnds compares the writer with its end of each message, and names the voices that are one node.
func (s *sample) joinOwnEnds() {
	ends := map[model.NodeID]model.NodeID{}
	isHost := map[model.NodeID]bool{} // the name is that of a host that runs several nodes
	lead := 0                         // of the lines in which the two differ
	areLoneEndsOwn := s.areLoneEndsOwn()
	for _, l := range s.lines {
		e, own := &l.e, l.ownEnd()
		showsOwnEnd := l.hasBothEnds() || own != 0 && areLoneEndsOwn
		switch {
		case e.Node == 0 || !l.isExchanged() || !showsOwnEnd:
		case e.Node == own:
			lead--
		case own == 0 && e.Kind == model.NoKind, own != 0 && e.Node != l.peer:
			lead++
			if was := ends[e.Node]; own != 0 && was != 0 && was != own {
				isHost[e.Node] = true
			}
			ends[e.Node] = cmp.Or(own, ends[e.Node])
			s.noteNames(e)
		}
	}

	if lead > 0 {
		for name, node := range ends {
			if s.writers[name] = node; isHost[name] {
				s.writers[name] = 0
			}
		}
		s.isStale = true
		s.read()
	}

	writers := map[*voice][]model.NodeID{} // up to two of each
	for _, l := range filter(s.lines, (*line).isOfRaft) {
		nodes := writers[l.voice]
		if n := cmp.Or(l.e.Node, l.ownEnd()); n != 0 && !slices.Contains(nodes, n) && len(nodes) < 2 {
			writers[l.voice] = append(nodes, n)
		}
	}

	for _, vo := range s.voices {
		nodes := writers[vo]
		if len(nodes) == 0 && vo.log.Label != 0 {
			nodes = append(nodes, vo.log.Label)
		}
		if len(nodes) == 1 {
			vo.node, vo.isAnonymous, s.isStale = nodes[0], false, true
		}
	}
}

// areLoneEndsOwn reports whether the messages that have only their writer's end, such as receipts with a recipient, give each writer
// one name of its own. That takes three writers, since two may name each other.
func (s *sample) areLoneEndsOwn() bool {
	endOf, writerOf := map[model.NodeID]model.NodeID{}, map[model.NodeID]model.NodeID{}
	for _, l := range s.lines {
		writer, end := l.e.Node, l.ownEnd()
		if writer == 0 || end == 0 || end == writer || l.hasBothEnds() {
			continue
		}
		if cmp.Or(endOf[writer], end) != end || cmp.Or(writerOf[end], writer) != writer {
			return false
		}
		endOf[writer], writerOf[end] = end, writer
	}
	return len(endOf) > 2
}

// ownEnd returns the end of a message at which its line is written, or 0.
func (l *line) ownEnd() model.NodeID {
	switch {
	case !l.isExchanged():
	case l.e.Kind == model.Sent:
		return l.e.From
	case l.e.Kind == model.Received:
		return l.e.To
	}
	return 0
}

// noteNames keeps the names behind the hashed IDs of an event.
func (s *sample) noteNames(e *model.Event) {
	if e.Trace.Names != nil {
		for _, name := range *e.Trace.Names {
			s.names[model.HashName(name)] = name
		}
	}
}

// writerSet returns the nodes that write lines about Raft, including placeholders.
func (s *sample) writerSet() map[model.NodeID]bool {
	set := map[model.NodeID]bool{}
	for _, l := range s.lines {
		if l.isOfRaft() && (l.e.Node != 0 || l.ownEnd() != 0 || !l.voice.isMerged()) {
			set[l.node] = true
		}
	}
	return set
}

// isMerged reports whether the lines of a voice name several writers.
func (vo *voice) isMerged() bool {
	return vo.isAnonymous && slices.ContainsFunc(vo.lines[:min(len(vo.lines), 64)], func(l *line) bool { return l.e.Node != 0 })
}

// listNodes lists the members, and takes their meaning from the keys that name none of them.
func (s *sample) listNodes() {
	members := s.writerSet()
	messages := filter(s.lines, func(l *line) bool { return l.isExchanged() && l.peer != 0 })
	requests := filter(messages, func(l *line) bool { return l.e.Kind == model.Sent && !l.e.Type.IsResponse() })
	if len(requests) == 0 {
		requests = messages
	}
	for _, l := range requests {
		members[l.peer] = true
	}

	// Any other name is a member only if it is spelt like them.
	for _, vo := range s.voices {
		if vo.isAnonymous {
			delete(members, vo.node)
		}
	}
	for _, l := range s.lines {
		s.noteNames(&l.e)
	}
	for n := range members {
		s.nodes[n] = true
		if len(messages) > 0 {
			s.forms[formOf([]byte(s.names[n]))] = true
		}
	}
	for _, l := range messages {
		s.nodes[l.peer] = s.nodes[l.peer] || s.forms[formOf([]byte(s.names[l.peer]))]
	}
	if i := slices.IndexFunc(requests, func(l *line) bool { return l.peer == l.node && !l.plan.IsOfLibrary }); i >= 0 {
		s.AddressesItself = s.AddressesItself || requests[i].e.Kind == model.Sent && requests[i].hasEcho()
	}
	s.isStale = true

	for _, c := range columns(s.lines, func(x *record.Slot) bool { f := s.fieldOf(x.Key); return f >= v.Leader && f <= v.Vote }) {
		isNode := func(x *record.Slot) bool {
			return isNodeID(x.Value, x.Class) && s.nodes[s.reader.parseNode(x.Value, asEnd, &model.Event{})]
		}
		if len(messages) > 0 && !slices.ContainsFunc(c.slots, isNode) && c.distinct() > 1 {
			s.learnKey(c.key, v.None)
		}
	}
}

// hasEcho reports whether the same process logs the receipt of a message that it has sent to its own name.
func (l *line) hasEcho() bool {
	return slices.ContainsFunc(l.voice.lines, func(o *line) bool {
		isReceipt := o.isExchanged() && o.e.Kind == model.Received && o.e.Type == l.e.Type
		return isReceipt && o.node == l.node && o.peer == l.node
	})
}

// describeNode returns the name of a node for the user.
func (s *sample) describeNode(n model.NodeID) string {
	if name := s.names[n]; name != "" {
		return fmt.Sprintf("%q", name)
	}
	return n.String()
}

// ignoreGroupKeys takes their meaning from the keys for a group if no message has one. Only messages define groups.
func (s *sample) ignoreGroupKeys() {
	messages := filter(s.lines, (*line).isExchanged)
	if len(messages) < fewLines || slices.ContainsFunc(messages, func(l *line) bool { return l.e.Group != "" }) {
		return
	}

	for _, c := range columns(s.lines, func(x *record.Slot) bool { return s.fieldOf(x.Key) == v.Group }) {
		s.learnKey(c.key, v.None)
	}
}

// findFirstIndex recognises a log whose first entry has index 0. Its indexes are shifted only if that entry may be the stuck one.
func (s *sample) findFirstIndex() {
	startsBelowZero, commits := false, false
	for _, l := range s.lines {
		for _, f := range [...]v.Field{v.PrevIndex, v.Commit} {
			_, isMinusOne, _ := record.ParseNumber(l.value(f))
			startsBelowZero = startsBelowZero || isMinusOne && l.isAppend()
		}
		commits = commits || l.e.Commit > 0 || l.e.Kind == model.Applied && l.e.Index > 0
	}
	if startsBelowZero && !commits && !s.isFrozen {
		s.IsShifted, s.isStale = true, true
	}
}

// findLibrary decides whether the lines or the messages of a Raft library identify it.
func (s *sample) findLibrary() {
	hasLines := func(l *Log) bool { return l.Exact.IsOnLibrary }
	isItsMessage := func(l *line) bool { return l.isExchanged() && l.plan.IsOfLibrary && l.shape.Naming == v.OfLibrary }
	s.IsOnLibrary = s.IsOnLibrary || slices.ContainsFunc(s.samples, hasLines) || slices.ContainsFunc(s.lines, isItsMessage)
}

// listPrograms returns the logs in groups that share statements with a meaning.
func (s *sample) listPrograms() (programs [][]*Log) {
	first := map[*Log]*Log{} // of its group
	for _, log := range s.samples {
		first[log] = log
	}

	for _, st := range s.statements {
		for _, l := range st.lines {
			if was, now := first[l.voice.log], first[st.lines[0].voice.log]; was != now && l.plan != nil {
				for log, f := range first {
					if f == was {
						first[log] = now
					}
				}
			}
		}
	}

	for _, log := range s.samples {
		if first[log] == log {
			programs = append(programs, slices.DeleteFunc(slices.Clone(s.samples), func(o *Log) bool { return first[o] != log }))
		}
	}
	return programs
}
