package meaning

import (
	"bytes"
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/record"
	v "github.com/raftdiag/raftdiag/parser/internal/vocabulary"
)

// A node may have several names, and its own log none:
//
//	node1.log   sending AppendEntries to http://10.0.0.2:7000 leaderId=A
//	node2.log   received AppendEntries from A
//
// A stranger is a far end that writes no line under that name. It is a second name, or a node whose log was not passed.

// join makes name another name of a node, or the name of a voice that has none.
func (s *sample) join(name, node model.NodeID, vo *voice) {
	s.isStale = true
	if !vo.isAnonymous || vo.node != node {
		s.aliases[name] = node
		return
	}

	vo.node, vo.isAnonymous = name, false
	if !vo.isConcatenated {
		s.logs[vo.log.Order].nodes[vo.writer] = name
	}
}

// A match is the evidence that a stranger is the name of a node.
type match struct {
	name, node model.NodeID
	voice      *voice
	isHinted   bool    // by the name of the log, or by an address that only this node logs as its own
	pairs      int     // messages that have equal values at both ends
	jitter     float64 // how much their latency varies
}

// beats reports whether m is clearly the better match.
func (m *match) beats(o *match) bool {
	switch slack := 2 + max(m.pairs, o.pairs)/10; {
	case m.isHinted != o.isHinted:
		return m.isHinted
	case m.pairs > o.pairs+slack, o.pairs > m.pairs+slack:
		return m.pairs > o.pairs
	}
	const enoughPairs = 20 // with fewer, either may be steadier by chance
	return m.pairs >= enoughPairs && m.jitter < 0.8*o.jitter
}

// joinNames gives each stranger to the node at which its messages have their other end.
func (s *sample) joinNames() {
	for range fewNodes * 2 { // each node may have two names
		s.read()
		matches := s.listMatches()
		i := slices.IndexFunc(matches, func(m *match) bool {
			isOpen := func(isRival func(*match) bool) bool {
				return slices.ContainsFunc(matches, func(o *match) bool { return o != m && isRival(o) && !m.beats(o) })
			}
			isClearName := !isOpen(func(o *match) bool { return o.name == m.name })
			isClearNode := !isOpen(func(o *match) bool { return o.node == m.node })
			isBeaten := slices.ContainsFunc(matches, func(o *match) bool { return (o.name == m.name || o.node == m.node) && o.beats(m) })
			hasChoice := slices.ContainsFunc(matches, func(o *match) bool { return o != m && o.name == m.name })
			return !isBeaten && (isClearName && (hasChoice || isClearNode || !s.shareStatement(matches, m)) ||
				isClearNode && hasChoice && m.isHinted)
		})

		if i < 0 {
			s.unjoined = s.listMisspelt()
			for _, m := range matches {
				s.unjoined = append(s.unjoined, m.name)
			}
			return
		}
		s.join(matches[i].name, matches[i].node, matches[i].voice)
	}
}

// listMisspelt returns the receivers of requests whose names have another form than those of the writers that are never
// addressed. They are second names of those writers.
func (s *sample) listMisspelt() (names []model.NodeID) {
	writers, unaddressed := s.writerSet(), s.writerSet()
	requests := filter(s.lines, func(l *line) bool { return l.isExchanged() && l.e.Kind == model.Sent && !l.e.Type.IsResponse() })
	for _, l := range requests {
		delete(unaddressed, l.node)
		delete(unaddressed, l.peer)
	}

	// A log without a name may be the one node that its own lines do not address, unless that makes too many.
	hasTooManyNames := s.hasTooManyNames()
	for _, vo := range s.voices {
		if vo.isAnonymous && !hasTooManyNames {
			delete(unaddressed, vo.node)
		} else if vo.isAnonymous && writers[vo.node] {
			unaddressed[vo.node] = true
		}
	}

	forms := map[string]bool{}
	for n := range unaddressed {
		forms[formOf([]byte(s.names[n]))] = true
	}
	if hasTooManyNames {
		requests = filter(s.lines, (*line).isExchanged)
	}
	for _, l := range requests {
		s.noteNames(&l.e)
		isStranger := l.peer != 0 && !writers[l.peer] && !slices.Contains(names, l.peer)
		if isStranger && len(forms) > 0 && !forms[formOf([]byte(s.names[l.peer]))] {
			names = append(names, l.peer)
		}
	}
	return names
}

// hasTooManyNames reports whether the logs of several nodes have more names than any node has peers, beside its own.
func (s *sample) hasTooManyNames() bool {
	names, peers := s.writerSet(), map[model.NodeID]map[model.NodeID]bool{}
	writers, most := len(names), 0
	for _, l := range s.lines {
		if !l.isExchanged() || l.peer == 0 || l.peer == l.node {
			continue
		}
		if peers[l.node] == nil {
			peers[l.node] = map[model.NodeID]bool{}
		}
		names[l.peer], peers[l.node][l.peer] = true, true
		most = max(most, len(peers[l.node]))
	}
	return writers > 1 && len(names) > max(most+1, writers)
}

// shareStatement reports whether another stranger that fits the node of m is named by the same writer in the same statement, so
// that only one of the two can be that node.
func (s *sample) shareStatement(matches []*match, m *match) bool {
	return slices.ContainsFunc(matches, func(o *match) bool {
		return o.node == m.node && o.name != m.name && !m.beats(o) && s.areDistinct(m.name, o.name)
	})
}

// areDistinct reports whether a writer uses both names in one statement, or has one of them itself.
func (s *sample) areDistinct(a, b model.NodeID) bool {
	for _, st := range s.statements {
		peers := map[model.NodeID]model.NodeID{}
		for _, l := range st.lines {
			if !l.isExchanged() || l.peer != a && l.peer != b {
				continue
			}
			if l.node == a || l.node == b || cmp.Or(peers[l.node], l.peer) != l.peer {
				return true
			}
			peers[l.node] = l.peer
		}
	}
	return false
}

// listMatches returns the nodes that each stranger may be.
func (s *sample) listMatches() (matches []*match) {
	writers := s.writerSet()
	byName, byNode := map[model.NodeID][]*line{}, map[model.NodeID][]*line{}
	for _, l := range s.lines {
		if !l.isExchanged() || l.hasBothEnds() || l.e.Kind == model.NoKind {
			continue
		}
		if l.peer != 0 && !writers[l.peer] {
			byName[l.peer] = append(byName[l.peer], l)
		}
		byNode[l.node] = append(byNode[l.node], l)
		s.noteNames(&l.e)
	}

	// The ports of clients are no names. Neither is anything in the logs of so many nodes that they are of several clusters.
	names := slices.SortedFunc(maps.Keys(byName), func(a, b model.NodeID) int {
		return cmp.Or(cmp.Compare(len(byName[b]), len(byName[a])), cmp.Compare(a, b))
	})
	if len(writers) > fewNodes {
		return nil
	}

	voices := map[model.NodeID]*voice{}
	for _, l := range filter(s.lines, (*line).isOfRaft) {
		voices[l.node] = l.voice
		s.noteNames(&l.e)
	}

	for _, name := range names[:min(len(names), 2*fewNodes)] {
		for _, node := range slices.Sorted(maps.Keys(writers)) {
			m := &match{name: name, node: node, voice: voices[node]}
			if s.areDistinct(name, node) || m.voice.isAnonymous && m.voice.isMerged() && node == m.voice.node {
				continue
			}
			m.correlate(byName[name], byNode[node], writers)
			if m.isHinted = s.isHinted(m); m.isHinted || 2*m.pairs >= min(len(byName[name]), fewLines) {
				matches = append(matches, m)
			}
		}
	}
	return matches
}

// correlate pairs the lines that name a stranger with those of a node, in the order of their equal values.
func (m *match) correlate(naming, own []*line, writers map[model.NodeID]bool) {
	type end struct {
		messageKey
		kind model.Kind
	}

	fields := map[model.MessageType]model.Field{}
	for _, l := range slices.Concat(naming, own) {
		fields[l.e.Type] = cmp.Or(fields[l.e.Type], l.e.Set) & l.e.Set
	}

	waiting := map[end][]*line{}
	for _, l := range own {
		k := end{l.messageKey(fields[l.e.Type]), l.e.Kind}
		waiting[k] = append(waiting[k], l)
	}

	latencies := map[exchangeStep][]model.Stamp{}
	for _, l := range naming {
		k := end{l.messageKey(fields[l.e.Type]), model.Sent + model.Received - l.e.Kind}
		list := waiting[k]
		i := slices.IndexFunc(list[:min(len(list), fewNodes)], func(o *line) bool { return o.peer == l.node || !writers[o.peer] })
		if i < 0 {
			continue
		}
		step := exchangeStep{l.e.Kind, l.e.Type}
		latencies[step] = append(latencies[step], l.Time-list[i].Time)
		list[i], waiting[k] = list[0], list[1:]
		m.pairs++
	}

	// The clocks may differ, so only the deviation from the usual latency counts. One long pause must not outweigh the rest.
	const longPause = float64(10 * time.Millisecond)
	var sum int64
	for _, list := range latencies {
		slices.Sort(list)
		for _, d := range list {
			sum += int64(min(math.Abs(float64(d-list[len(list)/2])), longPause))
		}
	}
	m.jitter = float64(sum) / float64(max(m.pairs, 1))
}

// isHinted reports whether the log of a node is named after the stranger, or is the only one to mention it outside of messages
// without ever addressing it, as in "listening on :7002".
func (s *sample) isHinted(m *match) bool {
	if m.voice.isAnonymous && !m.voice.isConcatenated && m.voice.log.NodeOf(m.voice.writer) == m.name {
		return true
	}

	name := []byte(s.names[m.name])
	port := name[bytes.LastIndexByte(name, ':')+1:]
	nodes := s.listMentions(m.name, func(value []byte) bool { return len(name) > 0 && bytes.Equal(value, name) })
	if len(nodes) == 0 && len(port) < len(name) && record.ClassOf(port) == record.Number {
		nodes = s.listMentions(m.name, func(value []byte) bool {
			host, hasPort := bytes.CutSuffix(value, port)
			return hasPort && (len(host) == 0 || host[len(host)-1] == ':')
		})
	}
	return len(nodes) == 1 && nodes[0] == m.node
}

// listMentions returns the nodes that log a value as they start, and never address the stranger with that name. A node that listens
// there outranks those that only connect to it.
func (s *sample) listMentions(name model.NodeID, isName func([]byte) bool) (nodes []model.NodeID) {
	const startUpLines = 64 // of each node
	lines := map[model.NodeID]int{}
	var listeners []model.NodeID
	for _, vo := range s.voices {
		for _, l := range vo.lines[:min(len(vo.lines), startUpLines*fewNodes)] {
			node := cmp.Or(s.nodeIn(l, v.Self), vo.node)
			lines[node]++
			listens := l.shape.Says(v.Listens)
			isOfStart := lines[node] <= startUpLines && !l.isMessage() && (listens || l.peer == 0 && (l.shape.Says(v.Starts) || !l.isOfRaft()))
			if !isOfStart || !slices.ContainsFunc(l.Slots, func(x record.Slot) bool { return isName(x.Value) }) || s.areDistinct(name, node) {
				continue
			}

			nodes = append(nodes, node)
			if listens {
				listeners = append(listeners, node)
			}
		}
	}

	if len(listeners) > 0 {
		nodes = listeners
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}
