package messages

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/item"
)

// describedMessage finds a message in the line, and its direction in the words
// before it.
func (p *Reader) describedMessage(rec *envelope.Record, s []byte, it *item.Item) item.Outcome {
	if bytes.IndexByte(s, 'M') < 0 {
		return item.NotRaft
	}

	from, to, before, rest, ok := p.describedTargets(s, it)
	if !ok {
		return item.NotRaft
	}
	if rest, ok = p.describedFields(rest, it); !ok {
		it.Event = model.Event{}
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
		e.Kind = model.Sent
	case inward:
		e.Kind = model.Received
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

// ReadDescribedHeader reads a text that begins with the output of DescribeMessage, and reports whether it does. The event gets no kind.
func (p *Reader) ReadDescribedHeader(s []byte, e *model.Event) bool {
	var it item.Item
	first, more, _ := bytes.Cut(s, []byte("\n"))
	_, _, before, rest, ok := p.describedTargets(first, &it)
	if !ok || len(before) > 0 {
		return false
	}
	if _, ok = p.describedFields(rest, &it); !ok {
		return false
	}

	*e = it.Event
	if it.Row&item.EntriesOpen != 0 {
		countEntryLines(more, e)
	}
	return true
}

// countEntryLines counts entries that have a line each. Their number is unknown if the list does not end.
func countEntryLines(lines []byte, e *model.Event) {
	for line := range bytes.Lines(lines) {
		if line[0] == ']' {
			return
		}

		// A formatter may put line breaks into an entry's data.
		term, index, _, _, ok := entryAt(bytes.TrimLeft(line, " "))
		if ok && index == e.LastIndex()+1 {
			e.Entries++
			e.EntryTerm, e.Set = term, e.Set|model.HasEntryTerm
		}
	}
	e.Entries, e.EntryTerm, e.Set = 0, 0, e.Set&^(model.HasEntries|model.HasEntryTerm)
}

// setSendFailure turns e into a failure to send or step the message.
func (p *Reader) setSendFailure(rec *envelope.Record, e *model.Event, before, after []byte) {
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
	case model.Sent:
		e.Kind = model.SendFailed
	case model.Received:
		e.Kind = model.StepFailed
	}

	if len(text) > 0 {
		e.Text, e.Set = p.Names.String(bytes.ToValidUTF8(text[:min(len(text), maxText)], []byte("?"))), e.Set|model.HasText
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
		e.Set |= model.HasFrom | model.HasTo
		return s[n:at], s[base:m], s[:n], s[m+1:], true
	}
	return nil, nil, nil, nil, false
}

// target parses a sender or receiver: a hexadecimal ID, None, or a storage thread.
func target(w []byte) (id model.NodeID, thread, ok bool) {
	switch string(w) {
	case "None":
		return 0, false, true
	case "AppendThread", "ApplyThread":
		return 0, true, true
	}
	n, width := ascii.ReadHex(w)
	return model.NodeID(n), false, width > 0 && width == len(w)
}

// describedFields reads a message from its type on: "MsgApp Term:1 Log:1/2
// Commit:2 Entries:[...]". What is not printed is 0.
func (p *Reader) describedFields(s []byte, it *item.Item) (rest []byte, ok bool) {
	e := &it.Event
	n := bytes.IndexByte(s, ' ')
	if n < 0 {
		return nil, false
	}
	if e.Type, ok = model.MessageTypeByName(string(s[:n])); !ok {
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

	e.Term, e.LogTerm, e.Index = model.Term(term), model.Term(logTerm), model.Index(index)
	e.Set |= model.HasType | model.HasTerm | model.HasLogTerm | model.HasIndex | model.HasCommit |
		model.HasReject | model.HasEntries
	for _, opening := range [...]string{" Rejected (Hint: ", " Rejected(Hint:", " Rejected (Hint:"} {
		if hint, ok := number(opening); ok {
			e.Reject, e.Hint, e.Set = true, model.Index(hint), e.Set|model.HasHint
			s = bytes.TrimPrefix(s, []byte(")"))
			break
		}
	}

	if ascii.HasPrefix(s, " Rejected") && !e.Reject {
		e.Reject, s = true, s[len(" Rejected"):]
	}
	if commit, ok := number(" Commit:"); ok {
		e.Commit = model.Index(commit)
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
			e.Snapshot, e.Set = x.Event.Index, e.Set|model.HasSnapshot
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
func (p *Reader) listedEntries(s []byte, e *model.Event, isLocal bool) []byte {
	for {
		term, index, _, rest, ok := entryAt(s)
		if isLocal && ok && e.Entries == 0 {
			e.Index = max(index, 1) - 1
		}
		if !ok || index != e.Index+model.Index(e.Entries)+1 {
			e.Entries, e.EntryTerm, e.Set = 0, 0, e.Set&^(model.HasEntries|model.HasEntryTerm)
			return nil
		}

		e.Entries++
		e.EntryTerm, e.Set = term, e.Set|model.HasEntryTerm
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
