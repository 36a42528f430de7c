package messages

import (
	"bytes"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// This file reads the output of go.etcd.io/raft's Describe functions, which applications log after any header and text:
//
//	sending 1->2 MsgApp Term:1 Log:1/2 Commit:2 Entries:[1/3 EntryNormal "x"]
//
//	Ready MustSync=true:
//	Lead:1 State:StateLeader
//	HardState Term:1 Vote:1 Commit:2
//	Entries:
//	1/3 EntryNormal "x"
//	Messages:
//	1->2 MsgApp Term:1 Log:1/2 Commit:2 Entries:[1/3 EntryNormal "x"]
//
// Node IDs are hexadecimal in messages, and decimal in states, configurations and Progress. Each line is only classified
// here, as an item.Part. Package parser sees the lines in order, and assigns them to a list and a node.

// ReadLibraryText reads text that go.etcd.io/raft formats itself: Describe output, Status and state traces.
func (p *Reader) ReadLibraryText(rec *envelope.Record, it *item.Item) item.Outcome {
	s := rec.Msg
	if string(rec.Get("tag")) == "trace" || s[0] == '{' && scan.Mentions(s, `"nid":`) {
		if got := p.readStateTrace(rec, it); got != item.NotRaft {
			return got
		}
	}

	if bytes.IndexByte(s, '"') >= 0 && scan.Mentions(s, `"raftState":"State`) {
		if got := p.statusJSON(rec, s, it); got != item.NotRaft {
			return got
		}
	}

	got := p.readDescribed(rec, it)
	if got == item.NotRaft {
		it.Part, it.Row = item.NoPart, -1
	}
	return got
}

// ReadShortPart reads the lines of Describe output that are too short for any other dialect.
func (p *Reader) ReadShortPart(s []byte, it *item.Item) item.Outcome {
	s = bytes.TrimLeft(s, " \t")
	if len(s) == 0 || p.describedPart(s, it) != item.Raft {
		return item.NotRaft
	}
	it.Dialect = dialect.Describe
	return item.Raft
}

// readDescribed reads a record that has Describe output in its message or in a field.
func (p *Reader) readDescribed(rec *envelope.Record, it *item.Item) item.Outcome {
	s := rec.Msg
	if len(s) == 0 {
		return item.NotRaft
	}
	if i := bytes.IndexByte(s, '\n'); i >= 0 && IsDescribed(s) {
		return p.describeLines(rec, s, it)
	}

	got := p.describeLine(rec, s, it)
	if got == item.NotRaft {
		for i := range rec.Fields {
			f := &rec.Fields[i]
			if len(f.Value) < len("-> Msg") {
				continue // too short for Describe output
			}
			if bytes.IndexByte(f.Value, '\n') >= 0 && IsDescribed(f.Value) {
				return p.describeLines(rec, f.Value, it)
			}
			if HasDescribedMessage(f.Value) || bytes.Contains(f.Value, mustSync) {
				whole := append(append(append(p.join[:0], s...), ' '), f.Key...)
				p.join = append(append(whole, ' '), f.Value...)
				got = p.describeLine(rec, p.join, it)
				break
			}
		}
	}
	return got
}

var (
	arrowText = []byte("->")
	msgText   = []byte(" Msg")
	mustSync  = []byte("Ready MustSync=")
)

// HasDescribedMessage reports whether a text may hold a message as DescribeMessage prints it.
func HasDescribedMessage(s []byte) bool {
	return bytes.Contains(s, arrowText) && bytes.Contains(s, msgText)
}

// IsDescribed reports whether a multi-line text is Describe output.
func IsDescribed(s []byte) bool {
	if bytes.Contains(s, mustSync) || HasDescribedMessage(s) {
		return true
	}
	return bytes.Contains(s, []byte(": State")) && bytes.Contains(s, []byte(" match="))
}

// describeLines reads multi-line Describe output that is contained in one record.
func (p *Reader) describeLines(rec *envelope.Record, s []byte, it *item.Item) item.Outcome {
	s = bytes.Clone(s)
	var ready *item.Item
	var counts [numLists]uint64
	list, nested := noList, 0
	first := true

	for len(s) > 0 {
		line, rest, _ := bytes.Cut(s, []byte("\n"))
		s = rest
		line = bytes.TrimSpace(line)
		var x item.Item
		x.Row = -1
		if len(line) == 0 || p.describeLine(rec, line, &x) != item.Raft {
			continue
		}

		to := it
		if !first {
			p.Extra = append(p.Extra, x)
			to = &p.Extra[len(p.Extra)-1]
		} else {
			line, thread := it.Line, it.Thread
			*it = x
			it.Line, it.Thread = line, thread
			first = false
		}

		switch {
		case to.Part == item.ReadyHead:
			ready = to
			if to != it {
				ready = nil // appending may reallocate p.Extra, so only a Ready on the first line gets counts
			}
			list = noList
		case to.Part == item.SectionHead:
			list = listOf[item.Section(to.Row)]
		case to.Part == item.ListEnd:
			nested = 0
		case to.Part == item.MessagePart && nested == 0:
			if to.Row&(item.EntriesOpen|item.ResponsesOpen) != 0 {
				nested = 1
			}
			if to.Row&(item.ToThread|item.FromThread) == 0 {
				counts[messageList]++
			}
		case to.Part == item.EntryPart && nested == 0:
			counts[list]++
		}
	}

	if first {
		return item.NotRaft
	}

	if ready != nil {
		// The output is complete, so a missing list is empty.
		e := &ready.Event
		e.Entries, e.Count, e.Immediate = counts[entryList], counts[commitList], counts[messageList]
		e.Set |= model.HasEntries | model.HasCount | model.HasImmediate
	}
	return item.Raft
}

const (
	noList = iota
	entryList
	commitList
	messageList
	numLists
)

var listOf = map[item.Section]int{item.EntriesSection: entryList, item.CommittedSection: commitList}

// describeLine reads one line of such a text.
func (p *Reader) describeLine(rec *envelope.Record, s []byte, it *item.Item) item.Outcome {
	got := p.describedPart(s, it)
	if got == item.NotRaft {
		got = p.describedMessage(rec, s, it)
	}

	if got == item.Raft {
		e := &it.Event
		e.Time, e.Writer = rec.Time, rec.Writer
		it.Dialect, it.Envelope = dialect.Describe, rec.Envelope
		p.SetGroup(e, rec)
	}
	return got
}

var sectionTexts = map[string]item.Section{
	"Entries:": item.EntriesSection, "CommittedEntries:": item.CommittedSection, "Messages:": item.MessagesSection,
	"Processing:": item.ProcessingSection, "Responses:": item.ResponsesSection,
}

// describedPart reads every kind of line except messages.
func (p *Reader) describedPart(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	is := func(part item.Part, sec item.Section) item.Outcome {
		it.Part, it.Row = part, int64(sec)
		return item.Raft
	}

	switch c := s[0]; {
	case c == ']':
		if len(s) == 1 {
			return is(item.ListEnd, item.NoSection)
		}
		if string(s) == "] Responses:[" {
			it.Part, it.Row = item.ListEnd, item.ResponsesOpen
			return item.Raft
		}
		return item.NotRaft
	case c == '-':
		if string(s) == "----" {
			return is(item.AnswerRule, item.NoSection)
		}
		return item.NotRaft
	case c == '>':
		if !ascii.HasPrefix(s, "> ") {
			return item.NotRaft
		}

		n, w := ascii.ReadUint(s[2:])
		if w == 0 {
			return item.NotRaft
		}

		sec := item.NoSection
		switch string(s[2+w:]) {
		case " handling Ready":
			sec = item.ReadySection
		case " receiving messages":
			sec = item.ReceivingSection
		case " processing append thread", " processing apply thread":
			sec = item.OtherSection
		default:
			return item.NotRaft
		}

		e.Node = model.NodeID(n)
		return is(item.NodeHead, sec)
	case c == '<':
		if string(s) == "<empty Ready>" {
			return is(item.SectionHead, item.OtherSection)
		}
		return item.NotRaft
	case ascii.IsDigit(c):
		if got := p.describedEntry(s, it); got != item.NotRaft {
			return got
		}
		return p.describedProgress(s, it)
	case c == 'L':
		if at := bytes.Index(s, []byte(" State:State")); ascii.HasPrefix(s, "Lead:") && at > 0 {
			return p.describedSoft(s, at, it)
		}
	case c == 'H':
		if ascii.HasPrefix(s, "HardState Term:") {
			return p.describedHard(s[len("HardState "):], it)
		}
	case c == 'S':
		if ascii.HasPrefix(s, "Snapshot Index:") || ascii.HasPrefix(s, "Snapshot: Index:") {
			return p.describedSnapshot(s, it)
		}
	case c == 'E', c == 'C', c == 'M', c == 'P', c == 'R':
		if sec := sectionTexts[string(s)]; sec != item.NoSection {
			return is(item.SectionHead, sec)
		}
		if ascii.HasPrefix(s, "ReadStates [{") {
			return is(item.SectionHead, item.OtherSection)
		}
	case c == 'p' || c == 'd' || c == 's':
		for _, cmd := range [...]struct {
			text string
			sec  item.Section
		}{{"process-ready ", item.ReadySection}, {"deliver-msgs ", item.ReceivingSection}, {"status ", item.StatusSection}} {
			if !ascii.HasPrefix(s, cmd.text) {
				continue
			}
			words := s[len(cmd.text):]
			if n, ok := ascii.ParseUint(words); ok {
				e.Node = model.NodeID(n)
			} else if cmd.sec != item.ReceivingSection {
				return item.NotRaft
			}
			return is(item.CommandPart, cmd.sec)
		}
	}

	if bytes.IndexByte(s, ':') < 0 {
		return item.NotRaft
	}

	if at := bytes.Index(s, mustSync); at >= 0 {
		rest := s[at+len(mustSync):]
		if ascii.HasPrefix(rest, "true:") || ascii.HasPrefix(rest, "false:") {
			e.Kind = model.Ready
			return is(item.ReadyHead, item.ReadySection)
		}
	}

	if at := bytes.Index(s, []byte("Term:")); at > 0 && at < 200 && announcesHardState(s[:at], s[at:]) {
		return p.describedHard(s[at:], it)
	}

	if at := bytes.Index(s, []byte(": State")); at > 0 && at < 300 && bytes.Contains(s[at:], []byte(" match=")) {
		n := at
		for n > 0 && ascii.IsDigit(s[n-1]) {
			n--
		}
		if n < at && (n == 0 || s[n-1] == ' ') {
			return p.describedProgress(s[n:], it)
		}
	}
	return item.NotRaft
}

// announcesHardState reports whether fields are those of a HardState, and the text before them calls it one.
func announcesHardState(before, fields []byte) bool {
	if !bytes.Contains(fields, []byte(" Commit:")) {
		return false
	}
	l := bytes.ToLower(before)
	return bytes.Contains(l, []byte("hardstate")) || bytes.Contains(l, []byte("hard state")) || bytes.Contains(l, []byte("hard_state"))
}

func (p *Reader) describedSoft(s []byte, at int, it *item.Item) item.Outcome {
	lead, ok := ascii.ParseUint(s[len("Lead:"):at])
	role, known := model.RoleByName(string(s[at+len(" State:"):]))
	if !ok || !known {
		return item.NotRaft
	}
	e := &it.Event
	e.Kind, e.Lead, e.Role, e.Set = model.State, model.NodeID(lead), role, model.HasLead|model.HasRole
	it.Part = item.SoftState
	return item.Raft
}

// describedHard reads "Term:1 Vote:1 Commit:2".
func (p *Reader) describedHard(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	for _, f := range bytes.Fields(s) {
		key, val, ok := bytes.Cut(f, []byte(":"))
		n, isNumber := ascii.ParseUint(val)
		if !ok || !isNumber {
			break
		}
		switch string(key) {
		case "Term":
			e.Term, e.Set = model.Term(n), e.Set|model.HasTerm
		case "Vote":
			e.Vote = model.NodeID(n)
		case "Commit":
			e.Commit, e.Set = model.Index(n), e.Set|model.HasCommit
		}
	}

	if !e.Has(model.HasTerm | model.HasCommit) {
		*e = model.Event{}
		return item.NotRaft
	}

	e.Kind, e.Set = model.State, e.Set|model.HasVote
	it.Part = item.HardState
	return item.Raft
}

// describedSnapshot reads "Index:11 Term:1 ConfState:Voters:[1 2 3] ...".
func (p *Reader) describedSnapshot(s []byte, it *item.Item) item.Outcome {
	e := &it.Event
	at := bytes.Index(s, []byte("Index:"))
	index, w := ascii.ReadUint(s[at+len("Index:"):])
	rest := s[at+len("Index:")+w:]
	if w == 0 || !ascii.HasPrefix(rest, " Term:") {
		return item.NotRaft
	}

	term, w := ascii.ReadUint(rest[len(" Term:"):])
	if w == 0 {
		return item.NotRaft
	}

	e.Kind, e.Index, e.Term, e.Set = model.SnapshotReceived, model.Index(index), model.Term(term), model.HasIndex|model.HasTerm
	if at := bytes.Index(rest, []byte("ConfState:")); at >= 0 {
		rest = rest[at:]
		c := &model.Config{
			Voters: scan.IDsAfter(rest, "ConfState:Voters:"), VotersOutgoing: scan.IDsAfter(rest, "VotersOutgoing:"),
			Learners:     scan.IDsAfter(rest, "Learners:"),
			LearnersNext: scan.IDsAfter(rest, "LearnersNext:"), AutoLeave: bytes.Contains(rest, []byte("AutoLeave:true")),
		}
		if len(c.Voters) > 0 {
			e.Config = c
		}
	}

	it.Part = item.SnapshotPart
	return item.Raft
}

// describedEntry reads `1/3 EntryNormal "x"`.
func (p *Reader) describedEntry(s []byte, it *item.Item) item.Outcome {
	term, index, kind, rest, ok := entryAt(s)
	if !ok {
		return item.NotRaft
	}

	e := &it.Event
	e.Kind, e.Term, e.Index, e.EntryType = model.EntryCommitted, term, index, kind
	e.Set = model.HasTerm | model.HasIndex | model.HasEntryType
	it.Part, it.Row = item.EntryPart, int64(len(rest))
	if string(rest) == ` ""` || len(rest) == 0 {
		it.Row = 0
	}
	return item.Raft
}

var inEntryType = ascii.NewSet(ascii.Alnum + "\\^_`")

// entryAt reads the head of an entry: 1/3 EntryNormal.
func entryAt(s []byte) (term model.Term, index model.Index, kind model.EntryType, rest []byte, ok bool) {
	t, w := ascii.ReadUint(s)
	if w == 0 || w >= len(s) || s[w] != '/' {
		return 0, 0, 0, nil, false
	}

	i, v := ascii.ReadUint(s[w+1:])
	rest = s[w+1+v:]
	if v == 0 || !ascii.HasPrefix(rest, " Entry") {
		return 0, 0, 0, nil, false
	}

	rest = rest[1:]
	n := inEntryType.Span(rest, len(rest))
	kind, ok = model.EntryTypeByName(string(rest[:n]))
	return model.Term(t), model.Index(i), kind, rest[n:], ok
}

// describedProgress reads "1: StateReplicate match=3 next=4 paused inflight=2[full]".
func (p *Reader) describedProgress(s []byte, it *item.Item) item.Outcome {
	peer, w := ascii.ReadUint(s)
	if w == 0 || !ascii.HasPrefix(s[w:], ": State") {
		return item.NotRaft
	}

	words := bytes.Fields(s[w+2:])
	state, ok := model.ProgressStateByName(string(words[0]))
	if !ok {
		return item.NotRaft
	}

	e := &it.Event
	x := &e.Progress
	x.Peer, x.State, x.RecentActive = model.NodeID(peer), state, true
	e.Set = model.HasPeer | model.HasProgressState | model.HasPaused | model.HasRecentActive | model.HasLearner |
		model.HasInflight | model.HasPendingSnapshot

	for _, word := range words[1:] {
		key, val, _ := bytes.Cut(word, []byte("="))
		n, width := ascii.ReadUint(val)
		switch string(key) {
		case "match":
			if width > 0 {
				x.Match, e.Set = model.Index(n), e.Set|model.HasMatch
			}
		case "next":
			if width > 0 {
				x.Next, e.Set = model.Index(n), e.Set|model.HasNext
			}
		case "learner":
			x.Learner = true
		case "paused":
			x.Paused = true
		case "inactive":
			x.RecentActive = false
		case "pendingSnap":
			x.PendingSnapshot = model.Index(n)
		case "inflight":
			x.Inflight = n
		}
	}

	if !e.Has(model.HasMatch | model.HasNext) {
		*e = model.Event{}
		return item.NotRaft
	}

	e.Kind, it.Part = model.ProgressRow, item.ProgressPart
	return item.Raft
}
