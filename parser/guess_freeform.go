package parser

import (
	"bytes"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// What follows reads the logs of programs whose Raft, or whose words for it, are
// their own. No table knows their lines: what a line says is told by the words
// of the Raft paper in it, in whatever dress, and by the fields that it names.
//
//	012345 VOTE S2 -> S0 RequestVote T2, last log at 4 term 1
//	14:12:51.224 [raft-worker] DEBUG Replicator - Sending AppendEntriesRequest[term=2, ...] to 1
//	[node 3] state=Leader term=2 commit_index=4
//
// words_lex.go cuts a line into words, words_fields.go finds its fields,
// words_verbs.go its message and what is done with it, words_speaker.go who
// speaks of whom, and words_facts.go what else it states. A line is read alone;
// what it leaves out comes from the lines of its node before it
// (words_memory.go). words_gate.go decides which logs are read in this way.

// An ownText is a line that is read by its words.
type ownText struct {
	text, lower []byte
	tokens      []token
	small       []smallWord
	values      [numSlots]value
	entryTerm   uint64 // of the last entry in a list
	terms       []value
	self        raftdiag.NodeID
	selfRole    raftdiag.Role // candidate[1]: ...
	selfTerm    raftdiag.Term
	faint       bool   // [1] may be a thread as well
	behind      int    // the token behind the speaker
	joined      []byte // a text with its fields
}

// Bits of an item's row for a line that was read by its words.
const (
	paperWords  = 1 << iota // nothing but Raft speaks so
	implied                 // the answer is not printed: the line says how it will be
	textOpen                // the message's fields follow on the lines below
	wholeFact               // what a known system prints, and its dialect has no word for
	aside                   // a role that each line of the node repeats
	faintSelf               // [1], which may be a thread too
	counterTime             // a counter stands where others have a stamp
	fieldLine               // a line of such fields; or one that ends them
	raftNamed               // the line, its logger or its process is called by Raft's name
	besides                 // a further fact of a line
	harnessLine             // an exact rule read it, see harnessRules
)

// ownAnchors are words of which one stands in each line that can be read.
var ownAnchors = template.NewIndex([]string{"raft", "append", "vote", "leader", "follower", "candidate", "commit", "heartbeat", "term", "snapshot", "election",
	"index", "appl", "propos", "ommand", "log", "poll", "send", "recv", "receiv", "persist", "shut", "kill", "start", "forward"})

// mostOwn is how much of a line is read by its words.
const mostOwn = 2048

// counterUnit is what one step of a counter is taken for. No verdict depends on
// it: only how waits compare with one another counts.
const counterUnit = 100 * time.Microsecond

// ownWords reads a record that no dialect knows.
func (p *reader) ownWords(rec *record, it *item) bool {
	s := rec.msg[:min(len(rec.msg), mostOwn)]
	o := &p.own
	if rec.time == raftdiag.NoStamp && o.partOf(s) {
		it.ev = raftdiag.Event{Kind: raftdiag.LogRow, Writer: rec.writer, Text: p.in.string(s)}
		it.dialect, it.env, it.row, it.role = ownRaft, rec.env, fieldLine, plain
		return true
	}
	p.lowered = append(p.lowered[:0], s...)
	for i, c := range p.lowered {
		if c >= 'A' && c <= 'Z' {
			p.lowered[i] = c | 0x20
		}
	}
	if p.found = ownAnchors.Find(p.lowered, p.found[:0]); len(p.found) == 0 {
		return false
	}
	e := &it.ev
	*e = raftdiag.Event{}
	n := len(p.extra)
	row, ok := o.read(s, rec.fields, rec.level, e, &p.extra)
	if !ok {
		p.extra = p.extra[:n]
		return false
	}
	if bytes.Contains(bytes.ToLower(rec.logger), []byte("raft")) || bytes.Contains([]byte(rec.writer), []byte("raft")) {
		row |= raftNamed
	}
	if len(rec.self) > 0 && e.Node == 0 {
		if id, ok := p.node(rec.self, false); ok {
			e.Node = id
		}
	}
	if row&textOpen != 0 {
		e.Text = p.in.string(s)
	}
	it.dialect, it.env, it.row, it.role = ownRaft, rec.env, int64(row), plain
	e.Time, e.Writer = rec.time, rec.writer
	if c := o.tokens; rec.time == raftdiag.NoStamp && len(c) > 1 && c[0].kind == 'n' && c[0].numbered && c[1].kind == 'w' && c[0].num < 1<<40 && c[0].end-c[0].at > 2 {
		e.Duration = time.Duration(c[0].num) * counterUnit
		it.row |= counterTime
	}
	if len(rec.group) > 0 && e.Group == "" {
		e.Group = p.in.string(rec.group)
	}
	if e.Group != "" {
		e.Group = p.in.string([]byte(e.Group))
	}
	for i := range p.extra[n:] {
		x := &p.extra[n+i]
		x.dialect, x.env, x.role = ownRaft, it.env, plain
		x.ev.Time, x.ev.Writer, x.ev.Group, x.ev.Node, x.ev.Duration = e.Time, e.Writer, e.Group, e.Node, e.Duration
		x.row |= it.row&counterTime | besides
	}
	return true
}

// read reads a text, with the fields that its envelope parted from it. more gets
// what it says beside its first fact.
func (o *ownText) read(s []byte, fields []field, level raftdiag.Level, e *raftdiag.Event, more *[]item) (row int, ok bool) {
	if len(fields) > 0 {
		o.joined = append(o.joined[:0], s...)
		for _, f := range fields {
			if len(f.value) < 256 && len(o.joined) < mostOwn {
				o.joined = append(append(append(append(o.joined, ' '), f.key...), '='), f.value...)
			}
		}
		s = o.joined
	}
	if has(s, "at ") && bytes.HasSuffix(s, []byte(")")) || has(s, "created by ") || has(s, "goroutine ") || bytes.Contains(s, []byte(" +0x")) {
		return 0, false // of a stack
	}
	o.entryTerm = 0
	o.lex(s)
	if readHarnessLine(s, e) {
		return paperWords | harnessLine, true
	}
	o.fields()
	o.self, o.behind = o.speaker()
	if o.self == 0 {
		if v := &o.values[selfSlot]; v.set && !v.deep && !v.loose && v.isNum {
			o.self = nodeNamed(v.num)
		}
	}
	if v := &o.values[groupSlot]; v.set && !v.loose {
		e.Group = string(o.groupNameAt(v.token))
	}
	for i := 0; i+3 < len(o.tokens) && e.Group == ""; i++ { // [group orders-1]
		if o.tokens[i].kind == '[' && o.tokens[i+1].key == groupSlot && !o.tokens[i+1].isKey {
			if name := o.groupNameAt(i + 2); has(s[o.tokens[i+2].at+len(name):], "]") || o.tokens[i+3].kind == ']' {
				e.Group = string(name)
			}
		}
	}
	e.Node = o.self
	if o.sign(e, level) {
		if o.speaksOf("quorum", "term", "raft") {
			row |= raftNamed
		}
		return row, true
	}
	if o.check(e, false) {
		return paperWords, true
	}
	m, said := o.message()
	ok = said && o.messageEvent(m, e, &row, more) || o.fact(m, said, e, &row, more)
	if !ok {
		return 0, false
	}
	if o.selfRole != raftdiag.UnknownRole && e.Kind != raftdiag.State {
		x := item{row: aside, ev: raftdiag.Event{Kind: raftdiag.State, Role: o.selfRole, Set: raftdiag.HasRole}}
		if o.selfTerm > 0 {
			x.ev.Term, x.ev.Set = o.selfTerm, x.ev.Set|raftdiag.HasTerm
		}
		*more = append(*more, x)
	}
	for s := range o.values {
		if o.values[s].set && paperSlots[slot(s)] {
			row |= paperWords
		}
	}
	for i := range o.small {
		switch w, next := o.said(i), o.said(i+1); {
		case w == "raft":
			row |= raftNamed
		case w == "commit" && (next == "index" || next == "idx"), w == "leader" && next == "commit":
			row |= paperWords
		case (w == "voted" && next == "for" || w == "current" && next == "term") && o.small[i].token == o.small[i+1].token:
			row |= paperWords
		}
	}
	if o.faint {
		row |= faintSelf
	}
	if said && !m.plain && m.of != raftdiag.MsgHeartbeat && m.of != raftdiag.MsgSnap && m.of != raftdiag.MsgProp {
		row |= paperWords
	}
	if last := len(o.tokens) - 1; said && last >= 0 && isOpen(o.tokens[last].kind) {
		row |= textOpen
	}
	return row, true
}

// groupNameAt returns the name that begins at token i, with its dots, dashes and slashes.
func (o *ownText) groupNameAt(i int) []byte {
	s := o.text[o.tokens[i].at:]
	n := 0
	for n < len(s) && (wordLetter(s[n]) || digit(s[n]) || s[n] >= 0x80 || s[n] == '.' || s[n] == '-' || s[n] == '/') {
		n++
	}
	return bytes.TrimRight(s[:n], ".-/")
}

// answers are the answers to requests.
var answers = map[raftdiag.MessageType]raftdiag.MessageType{
	raftdiag.MsgApp: raftdiag.MsgAppResp, raftdiag.MsgVote: raftdiag.MsgVoteResp, raftdiag.MsgPreVote: raftdiag.MsgPreVoteResp,
	raftdiag.MsgHeartbeat: raftdiag.MsgHeartbeatResp, raftdiag.MsgSnap: raftdiag.MsgAppResp,
}

// messageEvent makes the event of a line that sends or receives a message.
func (o *ownText) messageEvent(m messageName, e *raftdiag.Event, row *int, more *[]item) bool {
	s := o.moods(m, true)
	from, to, arrow := o.ends()
	v := &o.values
	requestFields := v[prevIndexSlot].set || v[prevTermSlot].set || v[entriesSlot].set && !v[entriesSlot].loose || v[candidateSlot].set && m.of != raftdiag.MsgApp || v[leaderSlot].set && !v[leaderSlot].loose
	judged := s.has(granting) || s.has(refusing)
	outcome := v[successSlot].set || v[grantedSlot].set || v[rejectSlot].set
	if !m.answer && !requestFields && (outcome || s.has(answering) || s.has(incoming) && judged) && !v[lastTermSlot].set {
		m.answer = true // reply to AppendEntries
	}
	kind := raftdiag.NoKind
	switch {
	case s.has(fails) && !s.has(incoming) && (!m.answer || s.said[fails] < s.said[outgoing] && s.said[outgoing] <= s.said[fails]+2):
		return false // it did not leave: see failure
	case m.of == raftdiag.MsgProp && (m.answer || s.has(refusing)):
		return false // whether a proposal was taken the client's line tells
	case arrow == '>' && (o.self == 0 || o.self == from):
		kind = raftdiag.Sent
	case arrow != 0 && o.self == to:
		kind = raftdiag.Received
	case s.first(incoming, outgoing):
		kind = raftdiag.Received
	case s.has(outgoing):
		kind = raftdiag.Sent
	}
	switch {
	case m.plain && !m.answer:
		return o.vote(m, &s, from, to, e, row)
	case kind != raftdiag.NoKind:
	case m.answer && s.has(answering), m.answer && from == 0 && (to != 0 || o.self != 0):
		kind = raftdiag.Sent // "reply to AppendEntries: ..."
	case m.answer && from != 0:
		kind = raftdiag.Received
	case !m.answer && judged: // Rejected AppendEntriesRequest{...}: ...
		m.answer = true
		*row |= implied
		kind = raftdiag.Sent
		if from != 0 && to == 0 {
			from, to = 0, from
		}
		o.asAnswer(from, to, m, &s, kind, e, true)
		return true
	case from != 0 && to == 0:
		kind = raftdiag.Received
	case to != 0 && from == 0:
		kind = raftdiag.Sent
	case requestFields && o.self != 0 && (v[leaderSlot].isNum && nodeNamed(v[leaderSlot].num) == o.self || v[candidateSlot].isNum && nodeNamed(v[candidateSlot].num) == o.self):
		kind = raftdiag.Sent
	case requestFields && (v[leaderSlot].isNum || v[candidateSlot].isNum) && o.self != 0:
		kind = raftdiag.Received
	case m.answer && (judged || s.has(fails)): // RequestVote result: failure
		*row |= implied
		kind = raftdiag.Sent
	default:
		return false
	}
	if m.answer {
		o.asAnswer(from, to, m, &s, kind, e, false)
		return true
	}
	o.asRequest(from, to, m, kind, e)
	if x := &v[errSlot]; kind == raftdiag.Received && x.set && !x.loose && m.of != raftdiag.MsgHeartbeat { // recv req vote: (...) (err=already voted)
		reply := item{row: int64(*row | implied)}
		reply.ev = raftdiag.Event{Kind: raftdiag.Sent, Node: o.self}
		r := &reply.ev
		r.Type, r.To, r.Reject = answers[m.of], e.From, !bytes.HasPrefix(x.word, []byte("nil")) && !bytes.HasPrefix(x.word, []byte("none"))
		r.Set = raftdiag.HasType | raftdiag.HasReject
		if r.To != 0 {
			r.Set |= raftdiag.HasTo
		}
		o.speaks(r)
		*more = append(*more, reply)
	}
	return true
}

// termOf puts the message's term in. One that stands before the message's name is
// the speaker's own: "S4 term 15 received AppendEntries from S2, term 9".
func (o *ownText) termOf(m messageName, e *raftdiag.Event) {
	v := &o.values[termSlot]
	for i := range o.terms {
		if t := &o.terms[i]; len(o.terms) > 1 && m.at < len(o.small) && t.token > o.small[m.at].token && t.isNum {
			v = t
			break
		}
	}
	put(e, raftdiag.HasTerm, &e.Term, v)
}

// speaks fills in the end of a message that is the speaker's.
func (o *ownText) speaks(e *raftdiag.Event) {
	if o.self == 0 {
		return
	}
	if e.Kind == raftdiag.Sent {
		e.From, e.Set = o.self, e.Set|raftdiag.HasFrom
	} else {
		e.To, e.Set = o.self, e.Set|raftdiag.HasTo
	}
}

// between puts the ends of a message in.
func (o *ownText) between(from, to raftdiag.NodeID, e *raftdiag.Event) {
	if from != 0 {
		e.From, e.Set = from, e.Set|raftdiag.HasFrom
	}
	if to != 0 {
		e.To, e.Set = to, e.Set|raftdiag.HasTo
	}
	o.speaks(e)
	if e.Node == 0 && e.Kind == raftdiag.Sent && e.From != 0 {
		e.Node = e.From
	}
	if e.Node == 0 && e.Kind == raftdiag.Received && e.To != 0 {
		e.Node = e.To
	}
}

func (o *ownText) asRequest(from, to raftdiag.NodeID, m messageName, kind raftdiag.Kind, e *raftdiag.Event) {
	v := &o.values
	e.Kind, e.Type, e.Set = kind, m.of, raftdiag.HasType
	for _, s := range [...]slot{fromSlot, leaderSlot, candidateSlot} {
		if from == 0 && v[s].set && !v[s].loose {
			from = o.nodeIn(&v[s])
		}
	}
	if to == 0 && v[toSlot].set {
		to = o.nodeIn(&v[toSlot])
	}
	if kind == raftdiag.Sent && m.of == raftdiag.MsgVote && to == 0 && from != 0 && from != o.self && !v[candidateSlot].set {
		from, to = 0, from // requesting a vote from 2
	}
	if to == 0 && kind == raftdiag.Sent && v[peerSlot].set {
		to = o.nodeIn(&v[peerSlot])
	}
	if from == 0 && kind == raftdiag.Received && v[peerSlot].set {
		from = o.nodeIn(&v[peerSlot])
	}
	o.between(from, to, e)
	if m.of == raftdiag.MsgProp {
		return // it has no term
	}
	o.termOf(m, e)
	switch m.of {
	case raftdiag.MsgVote, raftdiag.MsgPreVote:
		put(e, raftdiag.HasIndex, &e.Index, &v[lastIndexSlot])
		put(e, raftdiag.HasLogTerm, &e.LogTerm, &v[lastTermSlot])
	case raftdiag.MsgSnap:
		put(e, raftdiag.HasSnapshot, &e.Snapshot, &v[snapshotSlot])
	default:
		put(e, raftdiag.HasIndex, &e.Index, &v[prevIndexSlot])
		put(e, raftdiag.HasLogTerm, &e.LogTerm, &v[prevTermSlot])
		put(e, raftdiag.HasCommit, &e.Commit, &v[commitSlot])
		if m.of == raftdiag.MsgApp {
			put(e, raftdiag.HasEntries, &e.Entries, &v[entriesSlot])
			if o.entryTerm > 0 {
				e.EntryTerm, e.Set = raftdiag.Term(o.entryTerm), e.Set|raftdiag.HasEntryTerm
			}
		} else if v[prevIndexSlot].set {
			e.Type, e.Entries, e.Set = raftdiag.MsgApp, 0, e.Set|raftdiag.HasEntries // the paper's heartbeat
		}
	}
}

func (o *ownText) asAnswer(from, to raftdiag.NodeID, m messageName, s *sentenceMood, kind raftdiag.Kind, e *raftdiag.Event, wasAsked bool) {
	v := &o.values
	e.Kind, e.Type, e.Set = kind, answers[m.of], raftdiag.HasType
	reject, known := o.outcome(s)
	if !wasAsked {
		if from == 0 && v[fromSlot].set {
			from = o.nodeIn(&v[fromSlot])
		}
		if from == 0 && kind == raftdiag.Received && v[peerSlot].set {
			from = o.nodeIn(&v[peerSlot])
		}
		if to == 0 && v[toSlot].set {
			to = o.nodeIn(&v[toSlot])
		}
		o.termOf(m, e)
	}
	for _, x := range [...]slot{candidateSlot, leaderSlot, fromSlot} {
		if wasAsked && to == 0 && v[x].set && !v[x].loose {
			to = o.nodeIn(&v[x])
		}
	}
	o.between(from, to, e)
	if known {
		e.Reject, e.Set = reject, e.Set|raftdiag.HasReject
	}
	if answers[m.of] != raftdiag.MsgAppResp {
		return
	}
	switch {
	case !known:
	case reject:
		put(e, raftdiag.HasHint, &e.Hint, &v[conflictSlot])
		put(e, raftdiag.HasHint, &e.Hint, &v[lastIndexSlot])
		if end := (raftdiag.Event{}); !e.Has(raftdiag.HasHint) && o.endOfLog(&end) { // rejected at 42, my log ends at 41
			e.Hint, e.Set = end.Last, e.Set|raftdiag.HasHint
		}
		put(e, raftdiag.HasIndex, &e.Index, &v[prevIndexSlot])
		put(e, raftdiag.HasIndex, &e.Index, &v[indexSlot])
		if !e.Has(raftdiag.HasIndex) {
			o.upTo(e)
		}
	case wasAsked:
	default:
		put(e, raftdiag.HasIndex, &e.Index, &v[matchSlot])
		put(e, raftdiag.HasIndex, &e.Index, &v[lastIndexSlot])
		put(e, raftdiag.HasIndex, &e.Index, &v[indexSlot])
		if !e.Has(raftdiag.HasIndex) {
			o.upTo(e)
		}
	}
}

// upTo reads "accepted up to 5" and "rejected at 7".
func (o *ownText) upTo(e *raftdiag.Event) {
	for i := 1; i < len(o.tokens); i++ {
		if t := &o.tokens[i]; t.kind == 'n' && t.numbered {
			if w := o.word1(i - 1); w == "at" || w == "to" && o.word1(i-2) == "up" || w == "through" || w == "until" {
				e.Index, e.Set = raftdiag.Index(t.num), e.Set|raftdiag.HasIndex
				return
			}
		}
	}
}

// outcome tells whether an answer refuses.
func (o *ownText) outcome(s *sentenceMood) (reject, known bool) {
	for _, x := range [...]slot{grantedSlot, successSlot, rejectSlot} {
		if v := &o.values[x]; v.set {
			if yes, ok := v.truth(); ok {
				return yes == (x == rejectSlot), true
			}
		}
	}
	// {true 20 0 0 0}: Go prints a struct without the names of its fields.
	for i := 0; i+1 < len(o.tokens); i++ {
		t := &o.tokens[i+1]
		if c := o.tokens[i].kind; (c == '{' || c == '&') && t.kind == 'w' && t.to == t.from+1 {
			if w := o.said(t.from); w == "true" || w == "false" {
				if i+2 < len(o.tokens) && o.tokens[i+2].kind == 'n' && !o.values[termSlot].set {
					o.values[termSlot] = value{set: true, isNum: true, num: o.tokens[i+2].num}
				}
				return w == "false", true
			}
		}
	}
	if s.has(refusing) || s.has(fails) {
		return true, true
	}
	return false, s.has(granting)
}

// nodeIn is the node that a field's value names.
func (o *ownText) nodeIn(v *value) raftdiag.NodeID {
	if v.isNum {
		return nodeNamed(v.num)
	}
	if v.token < len(o.tokens) {
		if t := &o.tokens[v.token]; t.kind == 'w' && t.numbered {
			return nodeNamed(t.num)
		}
	}
	return 0
}

// put puts a field's number into an event that has none there.
func put[T ~uint64](e *raftdiag.Event, bit raftdiag.Field, at *T, v *value) {
	if v.set && v.isNum && !e.Has(bit) {
		*at = T(v.num)
		e.Set |= bit
	}
}

// signsOfMessages are what dialects make of lines that show a message, or of lines
// that they know to be harmless.
var signsOfMessages = map[raftdiag.Sign]bool{raftdiag.NoiseLine: true, raftdiag.AppendRefused: true, raftdiag.VoteAsked: true, raftdiag.VoteGranted: true,
	raftdiag.VoteRefused: true, raftdiag.VoteGot: true, raftdiag.VoteDenied: true}

// saysMore reads a line of a known system once more, by its words: it says more
// than a sign if it shows a whole message, or a rule that is broken.
func (p *reader) saysMore(rec *record, it *item) bool {
	s := rec.msg
	if !bytes.Contains(s, []byte("erm")) && !bytes.Contains(s, []byte("ommit")) || !bytes.ContainsAny(s, "{[(=") {
		return false // no field of a message
	}
	x := item{line: it.line, row: -1}
	n := len(p.extra)
	whole := false
	if p.ownWords(rec, &x) && x.row&(textOpen|implied) == 0 {
		switch e := &x.ev; {
		case e.Kind == raftdiag.RuleBroken:
			whole = true
		case e.Kind != raftdiag.Sent && e.Kind != raftdiag.Received, !e.Has(raftdiag.HasTerm | raftdiag.HasType):
		case isAnswer(e.Type):
			whole = e.Has(raftdiag.HasReject)
		default:
			whole = e.Has(raftdiag.HasIndex | raftdiag.HasLogTerm)
		}
	}
	if !whole {
		p.extra = p.extra[:n]
		return false
	}
	x.row |= wholeFact
	*it = x
	return true
}
