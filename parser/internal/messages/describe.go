package messages

import (
	"bytes"
	"strings"
	"unsafe"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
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
		e.Set |= raftdiag.HasEntries | raftdiag.HasCount | raftdiag.HasImmediate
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
		e.Node = raftdiag.NodeID(n)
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
				e.Node = raftdiag.NodeID(n)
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
			e.Kind = raftdiag.Ready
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
	role, known := raftdiag.RoleByName(string(s[at+len(" State:"):]))
	if !ok || !known {
		return item.NotRaft
	}
	e := &it.Event
	e.Kind, e.Lead, e.Role, e.Set = raftdiag.State, raftdiag.NodeID(lead), role, raftdiag.HasLead|raftdiag.HasRole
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
			e.Term, e.Set = raftdiag.Term(n), e.Set|raftdiag.HasTerm
		case "Vote":
			e.Vote = raftdiag.NodeID(n)
		case "Commit":
			e.Commit, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasCommit
		}
	}
	if !e.Has(raftdiag.HasTerm | raftdiag.HasCommit) {
		*e = raftdiag.Event{}
		return item.NotRaft
	}
	e.Kind, e.Set = raftdiag.State, e.Set|raftdiag.HasVote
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
	e.Kind, e.Index, e.Term, e.Set = raftdiag.SnapshotReceived, raftdiag.Index(index), raftdiag.Term(term), raftdiag.HasIndex|raftdiag.HasTerm
	if at := bytes.Index(rest, []byte("ConfState:")); at >= 0 {
		rest = rest[at:]
		c := &raftdiag.Config{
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
	e.Kind, e.Term, e.Index, e.EntryType = raftdiag.EntryCommitted, term, index, kind
	e.Set = raftdiag.HasTerm | raftdiag.HasIndex | raftdiag.HasEntryType
	it.Part, it.Row = item.EntryPart, int64(len(rest))
	if string(rest) == ` ""` || len(rest) == 0 {
		it.Row = 0
	}
	return item.Raft
}

var inEntryType = ascii.NewSet(ascii.Alnum + "\\^_`")

// entryAt reads the head of an entry: 1/3 EntryNormal.
func entryAt(s []byte) (term raftdiag.Term, index raftdiag.Index, kind raftdiag.EntryType, rest []byte, ok bool) {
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
	kind, ok = raftdiag.EntryTypeByName(string(rest[:n]))
	return raftdiag.Term(t), raftdiag.Index(i), kind, rest[n:], ok
}

// describedProgress reads "1: StateReplicate match=3 next=4 paused inflight=2[full]".
func (p *Reader) describedProgress(s []byte, it *item.Item) item.Outcome {
	peer, w := ascii.ReadUint(s)
	if w == 0 || !ascii.HasPrefix(s[w:], ": State") {
		return item.NotRaft
	}
	words := bytes.Fields(s[w+2:])
	state, ok := raftdiag.ProgressStateByName(string(words[0]))
	if !ok {
		return item.NotRaft
	}
	e := &it.Event
	x := &e.Progress
	x.Peer, x.State, x.RecentActive = raftdiag.NodeID(peer), state, true
	e.Set = raftdiag.HasPeer | raftdiag.HasProgressState | raftdiag.HasPaused | raftdiag.HasRecentActive | raftdiag.HasLearner |
		raftdiag.HasInflight | raftdiag.HasPendingSnapshot
	for _, word := range words[1:] {
		key, val, _ := bytes.Cut(word, []byte("="))
		n, width := ascii.ReadUint(val)
		switch string(key) {
		case "match":
			if width > 0 {
				x.Match, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasMatch
			}
		case "next":
			if width > 0 {
				x.Next, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasNext
			}
		case "learner":
			x.Learner = true
		case "paused":
			x.Paused = true
		case "inactive":
			x.RecentActive = false
		case "pendingSnap":
			x.PendingSnapshot = raftdiag.Index(n)
		case "inflight":
			x.Inflight = n
		}
	}
	if !e.Has(raftdiag.HasMatch | raftdiag.HasNext) {
		*e = raftdiag.Event{}
		return item.NotRaft
	}
	e.Kind, it.Part = raftdiag.ProgressRow, item.ProgressPart
	return item.Raft
}

// describedMessage finds a message in the line, and its direction in the words
// before it.
func (p *Reader) describedMessage(rec *envelope.Record, s []byte, it *item.Item) item.Outcome {
	if bytes.IndexByte(s, 'M') < 0 && bytes.IndexByte(s, '{') < 0 {
		return item.NotRaft
	}
	from, to, before, rest, ok := p.describedTargets(s, it)
	if !ok {
		var got bool
		if before, rest, got = p.printedMessage(s, it); !got {
			return item.NotRaft
		}
	} else if rest, ok = p.describedFields(rest, it); !ok {
		it.Event = raftdiag.Event{}
		it.Row = -1
		return item.NotRaft
	}
	e := &it.Event
	it.Part = item.MessagePart
	way, failed, word := directionOf(before)
	if way == noDirection {
		for i := range rec.Fields {
			switch f := &rec.Fields[i]; string(f.Key) {
			case "direction", "dir", "op", "action", "event", "type":
				if w, _, x := directionOf(append(bytes.Clone(f.Value), ' ')); w != noDirection {
					way, word = w, x
				}
			}
		}
	}
	switch way {
	case outward:
		e.Kind = raftdiag.Sent
	case inward:
		e.Kind = raftdiag.Received
	}
	for _, c := range []byte(word) {
		it.Row = it.Row&^item.WordingBits | (it.Row>>item.WordingShift*31+int64(c)+1)<<item.WordingShift&item.WordingBits
	}
	if failed {
		it.Row |= item.Failing
		p.setSendFailure(rec, e, before, rest)
	}
	// A node field that equals the sender or the receiver identifies the logging node.
	for i := range rec.Fields {
		switch f := &rec.Fields[i]; string(f.Key) {
		case "node", "node_id", "nodeID", "nodeId", "node-id", "id", "self", "local", "raft_id", "member":
			switch {
			case len(f.Value) > 0 && string(f.Value) == string(from):
				e.Node = e.From
			case len(f.Value) > 0 && string(f.Value) == string(to):
				e.Node = e.To
			}
		}
	}
	return item.Raft
}

// setSendFailure turns e into a failure to send or step the message.
func (p *Reader) setSendFailure(rec *envelope.Record, e *raftdiag.Event, before, after []byte) {
	text := rec.Get("error")
	if text == nil {
		text = rec.Get("err")
	}
	if text == nil {
		text = bytes.Trim(after, " :;,-")
	}
	if len(text) == 0 {
		text = bytes.Trim(before, " :;,-")
	}
	switch e.Kind {
	case raftdiag.Sent:
		e.Kind = raftdiag.SendFailed
	case raftdiag.Received:
		e.Kind = raftdiag.StepFailed
	}
	if len(text) > 0 {
		e.Text, e.Set = p.Names.String(bytes.ToValidUTF8(text[:min(len(text), maxText)], []byte("?"))), e.Set|raftdiag.HasText
	}
}

// describedTargets finds "1->2 Msg". It returns the sender and the receiver as printed, the text before them, and the text
// from the message type on.
func (p *Reader) describedTargets(s []byte, it *item.Item) (from, to, before, rest []byte, ok bool) {
	base := 0
	for range 8 {
		at := bytes.Index(s[base:], arrowText)
		if at < 0 {
			return nil, nil, nil, nil, false
		}
		at += base
		base = at + 2
		n := at
		for n > 0 && ascii.IsAlnum(s[n-1]) {
			n--
		}
		m := base
		for m < len(s) && ascii.IsAlnum(s[m]) {
			m++
		}
		if n == at || m == base || !ascii.HasPrefix(s[m:], " Msg") {
			continue
		}
		e := &it.Event
		a, aThread, ok1 := target(s[n:at])
		b, bThread, ok2 := target(s[base:m])
		if !ok1 || !ok2 {
			continue
		}
		it.Row = 0
		if aThread {
			it.Row |= item.FromThread
		}
		if bThread {
			it.Row |= item.ToThread
		}
		e.From, e.To = a, b
		e.Set |= raftdiag.HasFrom | raftdiag.HasTo
		return s[n:at], s[base:m], s[:n], s[m+1:], true
	}
	return nil, nil, nil, nil, false
}

// target parses a sender or receiver: a hexadecimal ID, None, or a storage thread.
func target(w []byte) (id raftdiag.NodeID, thread, ok bool) {
	switch string(w) {
	case "None":
		return 0, false, true
	case "AppendThread", "ApplyThread":
		return 0, true, true
	}
	n, width := ascii.ReadHex(w)
	return raftdiag.NodeID(n), false, width > 0 && width == len(w)
}

// describedFields reads a message from its type on: "MsgApp Term:1 Log:1/2
// Commit:2 Entries:[...]". What is not printed is 0.
func (p *Reader) describedFields(s []byte, it *item.Item) (rest []byte, ok bool) {
	e := &it.Event
	n := bytes.IndexByte(s, ' ')
	if n < 0 {
		return nil, false
	}
	if e.Type, ok = raftdiag.MessageTypeByName(string(s[:n])); !ok {
		return nil, false
	}
	s = s[n+1:]
	number := func(key string) (uint64, bool) {
		if !ascii.HasPrefix(s, key) {
			return 0, false
		}
		v, w := ascii.ReadUint(s[len(key):])
		if w == 0 {
			return 0, false
		}
		s = s[len(key)+w:]
		return v, true
	}
	term, ok1 := number("Term:")
	logTerm, ok2 := number(" Log:")
	index, ok3 := number("/")
	if !ok1 || !ok2 || !ok3 {
		return nil, false
	}
	e.Term, e.LogTerm, e.Index = raftdiag.Term(term), raftdiag.Term(logTerm), raftdiag.Index(index)
	e.Set |= raftdiag.HasType | raftdiag.HasTerm | raftdiag.HasLogTerm | raftdiag.HasIndex | raftdiag.HasCommit |
		raftdiag.HasReject | raftdiag.HasEntries
	for _, opening := range [...]string{" Rejected (Hint: ", " Rejected(Hint:", " Rejected (Hint:"} {
		if hint, ok := number(opening); ok {
			e.Reject, e.Hint, e.Set = true, raftdiag.Index(hint), e.Set|raftdiag.HasHint
			s = bytes.TrimPrefix(s, []byte(")"))
			break
		}
	}
	if ascii.HasPrefix(s, " Rejected") && !e.Reject {
		e.Reject, s = true, s[len(" Rejected"):]
	}
	if commit, ok := number(" Commit:"); ok {
		e.Commit = raftdiag.Index(commit)
	}
	number(" Vote:")
	if ascii.HasPrefix(s, " Entries:[") {
		s = s[len(" Entries:["):]
		if len(bytes.TrimSpace(s)) == 0 {
			it.Row |= item.EntriesOpen
			return nil, true
		}
		s = p.listedEntries(s, e, it.Row&(item.ToThread|item.FromThread) != 0)
	}
	if ascii.HasPrefix(s, " Snapshot: Index:") {
		var x item.Item
		if p.describedSnapshot(s[1:], &x) == item.Raft {
			e.Snapshot, e.Set = x.Event.Index, e.Set|raftdiag.HasSnapshot
		}
		s = nil
	}
	if ascii.HasPrefix(s, " Responses:[") {
		it.Row |= item.ResponsesOpen
		s = nil
	}
	return s, true
}

// listedEntries counts the entries of a single-line list and returns the text after its ]. If the entries cannot be
// separated, their count is unknown. Messages to and from a storage thread (isLocal) print index 0, so the index is derived
// from the first entry.
func (p *Reader) listedEntries(s []byte, e *raftdiag.Event, isLocal bool) []byte {
	for {
		term, index, _, rest, ok := entryAt(s)
		if isLocal && ok && e.Entries == 0 {
			e.Index = max(index, 1) - 1
		}
		if !ok || index != e.Index+raftdiag.Index(e.Entries)+1 {
			e.Entries, e.EntryTerm, e.Set = 0, 0, e.Set&^(raftdiag.HasEntries|raftdiag.HasEntryTerm)
			return nil
		}
		e.Entries++
		e.EntryTerm, e.Set = term, e.Set|raftdiag.HasEntryTerm
		rest = afterData(rest)
		if ascii.HasPrefix(rest, ", ") {
			s = rest[2:]
			continue
		}
		if ascii.HasPrefix(rest, "]") {
			return rest[1:]
		}
		return nil // truncated: there may be more entries
	}
}

// afterData skips an entry's data, as it is printed: a quoted text, or whatever
// a formatter made of it, up to the next entry or the end of the list.
func afterData(s []byte) []byte {
	if ascii.HasPrefix(s, ` "`) {
		for i := 2; i < len(s); i++ {
			switch s[i] {
			case '\\':
				i++
			case '"':
				return s[i+1:]
			}
		}
		return nil
	}
	for i := 0; i < len(s); i++ {
		switch {
		case s[i] == ',' && i+2 < len(s) && ascii.IsDigit(s[i+2]):
			if _, _, _, _, ok := entryAt(s[i+2:]); ok {
				return s[i:]
			}
		case s[i] == ']' && (i+1 == len(s) || ascii.HasAnyPrefix(s[i+1:], ":", " ")):
			return s[i:]
		}
	}
	return nil
}

type direction uint8

const (
	noDirection direction = iota
	outward
	inward
)

// directionWords give the direction of the message that follows them.
var directionWords = ascii.WordMap(map[direction]string{
	outward: "send sends sent sending resend resent resending outgoing outbound tx transmit transmitting transmitted",
	inward:  "recv recvd rcv rcvd receive receives received receiving incoming inbound rx got step steps stepping stepped",
})

// failWords indicate that the message was not delivered.
var failWords = ascii.WordSet(`fail fails failed failing failure error cannot couldn could unable drop drops dropped dropping
	discard discarded discarding lost not never skip skipped skipping ignore ignored ignoring unreachable timeout refused`)

// directionOf reads the words before a message. The nearest one decides.
func directionOf(before []byte) (way direction, failed bool, by string) {
	before = before[max(0, len(before)-256):]
	end := len(before)
	nearest := true
	for end > 0 {
		c := before[end-1]
		if !ascii.IsLetter(c) {
			if way == noDirection && (ascii.HasSuffix(before[:end], "->") || ascii.HasSuffix(before[:end], "<-")) {
				way = outward
				by = "->"
				if c == '-' {
					way, by = inward, "<-"
				}
			}
			end--
			continue
		}
		start := end
		for start > 0 && ascii.IsLetter(before[start-1]) {
			// sendMsg is two words.
			if ascii.IsLower(before[start-1]) && start < end && !ascii.IsLower(before[start]) {
				break
			}
			start--
		}
		word := strings.ToLower(string(before[start:end]))
		switch {
		case way == noDirection && directionWords[word] != noDirection:
			way, by = directionWords[word], word
		case way == noDirection && nearest && word == "out":
			way, by = outward, word
		case way == noDirection && nearest && word == "in":
			way, by = inward, word
		}
		failed = failed || failWords[word]
		nearest = false
		end = start
	}
	return way, failed, by
}

// printedMessage reads a message as Go or protobuf prints the struct, where ids
// are decimal:
//
//	{Type:MsgApp To:1 From:2 Term:3 LogTerm:2 Index:11 Entries:[] Commit:0 ...}
//	type:MsgApp to:2 from:1 term:3 logTerm:2 index:10 entries:<Term:3 ... > commit:9
func (p *Reader) printedMessage(s []byte, it *item.Item) (before, after []byte, ok bool) {
	at := -1
	for _, opening := range [...]string{"{Type:Msg", "type:Msg"} {
		if at = bytes.Index(s, []byte(opening)); at >= 0 {
			break
		}
	}
	if at < 0 {
		return p.messageJSON(s, it)
	}
	e := &it.Event
	braced := s[at] == '{'
	// Missing fields are zero: String omits them, and %+v prints all.
	e.Set = raftdiag.HasTerm | raftdiag.HasLogTerm | raftdiag.HasIndex | raftdiag.HasCommit | raftdiag.HasReject | raftdiag.HasEntries
	rest := s[at:]
	if braced {
		rest = rest[1:]
	}
	before = s[:at]
	for len(rest) > 0 {
		rest = bytes.TrimLeft(rest, " ")
		if len(rest) > 0 && rest[0] == '}' {
			rest = rest[1:]
			break
		}
		n := 0
		for n < len(rest) && ascii.IsLetter(rest[n]) {
			n++
		}
		if n == 0 || n >= len(rest) || rest[n] != ':' {
			break
		}
		key := strings.ToLower(string(rest[:n]))
		val := rest[n+1:]
		end, whole := valueEnd(val)
		if !whole {
			if key == "entries" || e.Entries > 0 {
				e.Entries, e.Set = 0, e.Set&^raftdiag.HasEntries
			}
			rest = nil
			break
		}
		p.printedField(e, key, val[:end], braced)
		rest = val[end:]
	}
	if !e.Has(raftdiag.HasType | raftdiag.HasFrom | raftdiag.HasTo) {
		*e = raftdiag.Event{}
		return nil, nil, false
	}
	it.Row = 0
	markThreads(it)
	return before, rest, true
}

// markThreads replaces the reserved IDs of storage threads by the FromThread and ToThread flags.
func markThreads(it *item.Item) {
	const appendThread, applyThread = 1<<64 - 1, 1<<64 - 2
	e := &it.Event
	if e.From >= applyThread {
		e.From, it.Row = 0, it.Row|item.FromThread
	}
	if e.To >= applyThread && e.To <= appendThread {
		e.To, it.Row = 0, it.Row|item.ToThread
	}
}

func (p *Reader) printedField(e *raftdiag.Event, key string, val []byte, braced bool) {
	n, isNumber := ascii.ParseUint(val)
	switch key {
	case "type":
		if t, ok := raftdiag.MessageTypeByName(string(val)); ok {
			e.Type, e.Set = t, e.Set|raftdiag.HasType
		}
	case "from":
		if isNumber {
			e.From, e.Set = raftdiag.NodeID(n), e.Set|raftdiag.HasFrom
		}
	case "to":
		if isNumber {
			e.To, e.Set = raftdiag.NodeID(n), e.Set|raftdiag.HasTo
		}
	case "term":
		e.Term = raftdiag.Term(n)
	case "logterm":
		e.LogTerm = raftdiag.Term(n)
	case "index":
		e.Index = raftdiag.Index(n)
	case "commit":
		e.Commit = raftdiag.Index(n)
	case "reject":
		e.Reject = string(val) == "true"
	case "rejecthint":
		if e.Reject || !braced {
			e.Hint, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasHint
		}
	case "entries":
		if !braced {
			e.Entries++
			break
		}
		depth := 0
		for _, c := range val {
			switch c {
			case '{':
				if depth++; depth == 1 {
					e.Entries++
				}
			case '}':
				depth--
			}
		}
	case "snapshot":
		if at := bytes.LastIndex(bytes.ToLower(val), []byte("index:")); at >= 0 && e.Type == raftdiag.MsgSnap {
			if n, w := ascii.ReadUint(val[at+len("index:"):]); w > 0 && n > 0 {
				e.Snapshot, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasSnapshot
			}
		}
	}
}

// valueEnd returns the length of a printed value, including nested brackets. It reports false if the value is truncated.
func valueEnd(s []byte) (int, bool) {
	if ascii.HasPrefix(s, "<nil>") {
		return len("<nil>"), true
	}
	depth := 0
	for i := 0; i < len(s); i++ {
		switch c := s[i]; c {
		case '"':
			for i++; i < len(s) && s[i] != '"'; i++ {
				if s[i] == '\\' {
					i++
				}
			}
			if i >= len(s) {
				return 0, false
			}
		case '{', '[', '<':
			depth++
		case '}', ']', '>':
			if depth == 0 {
				return i, true
			}
			if depth--; depth == 0 {
				return i + 1, true
			}
		case ' ':
			if depth == 0 {
				return i, true
			}
		}
	}
	return len(s), depth == 0
}

// messageJSON reads a message as encoding/json writes it:
// {"type":3,"to":2,"from":1,"term":3,"logTerm":2,"index":10,"entries":[...]}.
func (p *Reader) messageJSON(s []byte, it *item.Item) (before, after []byte, ok bool) {
	at := bytes.Index(s, []byte(`{"type":`))
	if at < 0 || !bytes.Contains(s[at:], []byte(`"from":`)) || !bytes.Contains(s[at:], []byte(`"to":`)) {
		return nil, nil, false
	}
	v := gjson.ParseBytes(s[at:])
	if !v.IsObject() || !gjson.Valid(v.Raw) {
		return nil, nil, false
	}
	t, from, to := v.Get("type"), v.Get("from"), v.Get("to")
	e := &it.Event
	kind, known := raftdiag.MessageTypeByName(t.String())
	hasHeader := known && from.Type == gjson.Number && to.Type == gjson.Number
	if !hasHeader || !v.Get("logTerm").Exists() && !v.Get("term").Exists() {
		return nil, nil, false
	}
	e.Type, e.From, e.To = kind, raftdiag.NodeID(from.Uint()), raftdiag.NodeID(to.Uint())
	e.Term, e.LogTerm = raftdiag.Term(v.Get("term").Uint()), raftdiag.Term(v.Get("logTerm").Uint())
	e.Index, e.Commit = raftdiag.Index(v.Get("index").Uint()), raftdiag.Index(v.Get("commit").Uint())
	e.Reject = v.Get("reject").Bool()
	e.Set = raftdiag.HasType | raftdiag.HasFrom | raftdiag.HasTo | raftdiag.HasTerm | raftdiag.HasLogTerm | raftdiag.HasIndex |
		raftdiag.HasCommit | raftdiag.HasReject | raftdiag.HasEntries
	if e.Reject {
		e.Hint, e.Set = raftdiag.Index(v.Get("rejectHint").Uint()), e.Set|raftdiag.HasHint
	}
	v.Get("entries").ForEach(func(_, x gjson.Result) bool {
		e.Entries++
		if t := x.Get("Term"); t.Exists() {
			e.EntryTerm, e.Set = raftdiag.Term(t.Uint()), e.Set|raftdiag.HasEntryTerm
		}
		return true
	})
	if n := v.Get("snapshot.metadata.index").Uint(); n > 0 {
		e.Snapshot, e.Set = raftdiag.Index(n), e.Set|raftdiag.HasSnapshot
	}
	it.Row = 0
	markThreads(it)
	return s[:at], s[at+len(v.Raw):], true
}

// statusJSON reads Status as it marshals itself, where ids are hexadecimal:
//
//	{"id":"1","term":2,"vote":"1","commit":9,"lead":"1","raftState":"StateLeader","applied":9,"progress":{"2":{"match":9,"next":10,"state":"StateReplicate"}},...}
func (p *Reader) statusJSON(rec *envelope.Record, s []byte, it *item.Item) item.Outcome {
	at := bytes.Index(s, []byte(`{"id":"`))
	if at < 0 || !bytes.Contains(s[at:], []byte(`"raftState":"State`)) {
		return item.NotRaft
	}
	text := unsafe.String(unsafe.SliceData(s[at:]), len(s)-at)
	v := gjson.Parse(text)
	if !gjson.Valid(v.Raw) {
		return item.NotRaft
	}
	id := func(key string) (raftdiag.NodeID, bool) {
		x := v.Get(key).String()
		n, w := ascii.ReadHex([]byte(x))
		return raftdiag.NodeID(n), w > 0 && w == len(x)
	}
	self, ok := id("id")
	role, known := raftdiag.RoleByName(v.Get("raftState").String())
	if !ok || !known || self == 0 {
		return item.NotRaft
	}
	e := &it.Event
	e.Kind, e.Node, e.Role, e.Set = raftdiag.State, self, role, raftdiag.HasRole
	e.Term, e.Commit, e.Applied = raftdiag.Term(v.Get("term").Uint()), raftdiag.Index(v.Get("commit").Uint()),
		raftdiag.Index(v.Get("applied").Uint())
	e.Set |= raftdiag.HasTerm | raftdiag.HasCommit | raftdiag.HasApplied
	if e.Vote, ok = id("vote"); ok {
		e.Set |= raftdiag.HasVote
	}
	if e.Lead, ok = id("lead"); ok {
		e.Set |= raftdiag.HasLead
	}
	e.Time, e.Writer = rec.Time, rec.Writer
	it.Dialect, it.Envelope = dialect.Describe, rec.Envelope
	p.SetGroup(e, rec)
	v.Get("progress").ForEach(func(key, x gjson.Result) bool {
		peer, w := ascii.ReadHex([]byte(key.String()))
		state, ok := raftdiag.ProgressStateByName(x.Get("state").String())
		if w == 0 || !ok {
			return true
		}
		row := item.Item{Row: -1, Dialect: dialect.Describe, Envelope: rec.Envelope}
		row.Event = raftdiag.Event{Kind: raftdiag.ProgressRow, Node: self, Time: e.Time, Writer: e.Writer, Group: e.Group,
			Set: raftdiag.HasPeer | raftdiag.HasMatch | raftdiag.HasNext | raftdiag.HasProgressState}
		row.Event.Progress = raftdiag.Progress{Peer: raftdiag.NodeID(peer), Match: raftdiag.Index(x.Get("match").Uint()),
			Next: raftdiag.Index(x.Get("next").Uint()), State: state}
		p.Extra = append(p.Extra, row)
		return true
	})
	return item.Raft
}
