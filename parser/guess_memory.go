package parser

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// An ownLog is what is known of a stream whose lines are read by their words.
// The window's lines decide whether it speaks of Raft, and how.
type ownLog struct {
	census
	zero                bool // nodes count from 0
	answers             map[raftdiag.MessageType]bool
	leader              raftdiag.NodeID // the newest one that a line names as its speaker
	ups, downs          int             // how often counters rise and fall
	count               time.Duration   // the newest counter
	mentioned, speakers map[raftdiag.NodeID]bool
	guests              []guest
	nodes               map[ownKey]*ownNode
	open                map[*writer]*openText
}

type ownKey struct {
	w     *writer
	node  raftdiag.NodeID
	group string
}

// An ownNode is what a node's lines said so far.
type ownNode struct {
	raftdiag.Event
	rises int                                         // how often lines showed that its commit index rose
	asked map[raftdiag.MessageType][]raftdiag.Message // requests of each type that it has not answered, the oldest first
}

// An openText is a message whose fields stand on the lines below it.
type openText struct {
	it    item
	text  []byte
	depth int
	lines int
}

// mostOpenText is how many bytes a message over several lines may have: an append
// that catches a follower up lists many entries.
const mostOpenText = 256 << 10

// stamp gives a line the time that its counter stands for, if counters rise in
// this log as time does.
func (o *ownLog) stamp(it *item, rehears bool) {
	if it.row&counterTime == 0 || it.dialect != ownRaft {
		return
	}
	now := it.ev.Duration
	it.ev.Duration = 0
	switch {
	case !rehears:
		if o.downs*50 < o.ups && it.ev.Time == raftdiag.NoStamp {
			it.ev.Time = raftdiag.Stamp(time.Date(yearUnknown, 1, 1, 0, 0, 0, 0, time.UTC).UnixNano() + int64(now))
		}
	case now > o.count:
		o.ups++
	case now < o.count:
		o.downs++
	}
	o.count = now
}

// owns takes a line that was read by its words, in the order of the lines.
func (r *resolver) owns(w *writer, it *item) {
	open := r.ownLog.open[w]
	if it.row&fieldLine != 0 {
		if open != nil {
			r.goesOn(w, open, it.ev.Text)
		}
		return
	}
	if open != nil {
		r.endText(w, open)
	}
	if it.row&textOpen != 0 {
		o := &openText{it: *it, text: []byte(it.ev.Text)}
		o.depth = balance(o.text)
		o.it.ev.Text = ""
		if o.depth > 0 {
			r.ownLog.open[w] = o
			return
		}
		it = &o.it
	}
	r.said1(w, it)
}

// goesOn takes the next line of a message's fields.
func (r *resolver) goesOn(w *writer, o *openText, text string) {
	o.text = append(append(o.text, ' '), text...)
	o.depth += balance([]byte(text))
	if o.lines++; o.depth <= 0 || len(o.text) > mostOpenText {
		r.endText(w, o)
	}
}

func balance(s []byte) (n int) {
	for _, c := range s {
		switch c {
		case '{', '[', '(':
			n++
		case '}', ']', ')':
			n--
		}
	}
	return n
}

// endText reads a message with all its fields.
func (r *resolver) endText(w *writer, o *openText) {
	delete(r.ownLog.open, w)
	e, more := raftdiag.Event{}, []item(nil)
	row, ok := r.reads1(o.text, &e, &more)
	if !ok {
		return
	}
	was := &o.it.ev
	e.Time, e.Writer, e.Pos = was.Time, was.Writer, was.Pos
	if e.Group == "" {
		e.Group = was.Group
	}
	if e.Node == 0 {
		e.Node = was.Node
	}
	o.it.ev, o.it.row = e, int64(row&^textOpen)|o.it.row&raftNamed
	if r.rehears {
		r.ownLog.fields += o.lines
	}
	read := r.src.ownLines
	if r.said1(w, &o.it); r.src.ownLines > read {
		r.src.ownLines += int64(o.lines)
	}
}

func (r *resolver) reads1(text []byte, e *raftdiag.Event, more *[]item) (int, bool) {
	if r.words == nil {
		r.words = &ownText{}
	}
	return r.words.read(text, nil, raftdiag.UnknownLevel, e, more)
}

// said1 completes what a line says by what its node said before, and hands it on.
func (r *resolver) said1(w *writer, it *item) {
	e, o := &it.ev, &r.ownLog
	if r.rehears {
		o.lines++
		if it.row&paperWords != 0 {
			if tells(e) {
				o.paper++
			} else if e.Kind == raftdiag.State {
				o.commits++
			}
		}
		if it.row&raftNamed != 0 && tells(e) {
			o.raft++
		}
		if it.row&implied == 0 && e.Kind == raftdiag.Sent && isAnswer(e.Type) {
			o.answers[e.Type] = true
		}
		o.zero = o.zero || e.Node == raftdiag.NodeZero || e.From == raftdiag.NodeZero || e.To == raftdiag.NodeZero || e.Peer == raftdiag.NodeZero
	} else if !o.speaks() && it.row&(wholeFact|harnessLine) == 0 {
		if e.Time != raftdiag.NoStamp && it.row&besides == 0 {
			*e = raftdiag.Event{Kind: raftdiag.SymptomSeen, Set: raftdiag.HasSymptom, Time: e.Time, Writer: e.Writer, Pos: e.Pos, Symptom: &otherLine}
			it.dialect = anyDialect
			r.keep(it, nil, nil)
		}
		return
	} else if it.row&implied != 0 && o.answers[e.Type] {
		return // the answer itself is printed too
	}
	if e.Kind == raftdiag.SymptomSeen {
		if !r.rehears {
			r.src.tellOwn(e)
			r.keep(it, nil, nil)
		}
		return
	}
	if !o.zero {
		if e.Lead == raftdiag.NodeZero {
			e.Lead = 0
		}
		if e.Vote == raftdiag.NodeZero {
			e.Vote = 0
		}
	}
	if it.row&faintSelf != 0 && writerNumber(e.Writer).ok {
		r.unname(e) // the prefix tells who writes
	}
	if e.Kind == raftdiag.ProgressRow && e.Peer == e.Node && o.leader != 0 && !e.Has(raftdiag.HasMatch) {
		e.Node = o.leader // "S4 not accepted, nextIndex[4]: 3": of S4, and not by it
	}
	if e.Node != 0 {
		w.says(e.Node)
	}
	if it.row&harnessLine != 0 && e.Node == 0 { // it concerns the whole group, and any lane can hold it
		e.Node, e.Set = cmp.Or(o.leader, w.said, 1), e.Set|raftdiag.InferredNode
	}
	if it.row&aside != 0 {
		n := o.nodes[ownKey{w, e.Node, e.Group}]
		if r.rehears || n != nil && n.Role == e.Role && (!e.Has(raftdiag.HasTerm) || n.Term == e.Term) {
			return
		}
		if n != nil && e.Role == raftdiag.Leader && n.Role == raftdiag.Follower && (!e.Has(raftdiag.HasTerm) || n.Term >= e.Term) {
			return // nobody follows and then leads in one term: the word is an old one
		}
	}
	commits := false
	if !r.rehears && it.row&harnessLine == 0 {
		commits = r.remember(w, it)
		r.src.tellOwn(e)
	}
	if e.Node != 0 && (e.Role == raftdiag.Leader || e.Kind == raftdiag.Sent && (e.Type == raftdiag.MsgApp || e.Type == raftdiag.MsgHeartbeat)) {
		o.leader = e.Node
	}
	if e.Node != 0 {
		o.speakers[e.Node] = true
	}
	for _, n := range [...]raftdiag.NodeID{e.Node, e.From, e.To, e.Peer, e.Lead, e.Vote} {
		if n != 0 {
			o.mentioned[n] = true
		}
	}
	r.placeOwn(w, it)
	if commits {
		x := *it
		x.row, x.ev = besides, raftdiag.Event{Kind: raftdiag.Committed, Set: raftdiag.HasCommit, Time: e.Time, Writer: e.Writer, Pos: e.Pos, Node: e.Node, Group: e.Group}
		x.ev.Commit = e.Commit
		r.placeOwn(w, &x)
	}
}

// tells reports whether an event says enough to speak of Raft: a message without a term
// and without its ends, or a commit of nobody, may be any program's.
func tells(e *raftdiag.Event) bool {
	switch e.Kind {
	case raftdiag.Sent, raftdiag.Received:
		return e.Has(raftdiag.HasTerm) || e.From != 0 && e.To != 0
	case raftdiag.State:
		return e.Has(raftdiag.HasTerm) || e.Node != 0
	}
	return true
}

// unname takes the speaker off an event.
func (r *resolver) unname(e *raftdiag.Event) {
	self := e.Node
	e.Node = 0
	switch {
	case e.Kind == raftdiag.Sent && e.From == self:
		e.From, e.Set = 0, e.Set&^raftdiag.HasFrom
	case e.Kind == raftdiag.Received && e.To == self:
		e.To, e.Set = 0, e.Set&^raftdiag.HasTo
	}
}

func isAnswer(t raftdiag.MessageType) bool {
	switch t {
	case raftdiag.MsgAppResp, raftdiag.MsgVoteResp, raftdiag.MsgPreVoteResp, raftdiag.MsgHeartbeatResp:
		return true
	}
	return false
}

// remember fills in what the line leaves out, and learns from it. It reports
// whether the line shows that the node's commit index rose, in a log that says so
// each time.
func (r *resolver) remember(w *writer, it *item) (commits bool) {
	e := &it.ev
	key := ownKey{w, e.Node, e.Group}
	n := r.ownLog.nodes[key]
	if n == nil {
		n = &ownNode{asked: map[raftdiag.MessageType][]raftdiag.Message{}}
		r.ownLog.nodes[key] = n
	}
	learn := func(t raftdiag.Term) {
		if t > n.Term {
			if n.Has(raftdiag.HasTerm) && n.Has(raftdiag.HasRole) {
				n.Role = raftdiag.Follower
			}
			n.Term, n.Set = t, n.Set|raftdiag.HasTerm
		}
	}
	switch e.Kind {
	case raftdiag.Sent, raftdiag.Received:
		if e.Type == raftdiag.MsgProp {
			break
		}
		vote := e.Type == raftdiag.MsgPreVote || e.Type == raftdiag.MsgPreVoteResp
		switch {
		case !e.Has(raftdiag.HasTerm) && n.Has(raftdiag.HasTerm) && !vote && (e.Kind == raftdiag.Sent || isAnswer(e.Type)):
			e.Term, e.Set = n.Term, e.Set|raftdiag.HasTerm|raftdiag.InferredTerm
		case e.Has(raftdiag.HasTerm) && !vote:
			learn(e.Term)
		}
		if isAnswer(e.Type) {
			if e.Kind == raftdiag.Sent {
				n.completes(e)
			}
			break
		}
		if e.Kind == raftdiag.Received {
			list := append(n.asked[e.Type], e.Message)
			if len(list) > mostAsked { // they are not answered one by one
				list = list[len(list)-1:]
			}
			n.asked[e.Type] = list
			if e.From != 0 && (e.Type == raftdiag.MsgApp || e.Type == raftdiag.MsgHeartbeat) && e.Term == n.Term {
				n.Lead = e.From
			}
		} else if e.Type == raftdiag.MsgApp || e.Type == raftdiag.MsgHeartbeat {
			n.Role, n.Lead, n.Set = raftdiag.Leader, e.From, n.Set|raftdiag.HasRole
		}
	case raftdiag.State:
		if !e.Has(raftdiag.HasTerm) && n.Has(raftdiag.HasTerm) {
			e.Term, e.Set = n.Term, e.Set|raftdiag.HasTerm|raftdiag.InferredTerm
		} else if e.Has(raftdiag.HasTerm) {
			learn(e.Term)
			n.Term = e.Term
		}
		if !e.Has(raftdiag.HasRole) && n.Has(raftdiag.HasRole) {
			e.Role, e.Set = n.Role, e.Set|raftdiag.HasRole|raftdiag.InferredRole
		} else if e.Has(raftdiag.HasRole) {
			if e.Role != n.Role {
				n.Lead = 0
			}
			n.Role, n.Set = e.Role, n.Set|raftdiag.HasRole
		}
		if !e.Has(raftdiag.HasCommit) && n.Has(raftdiag.HasCommit) {
			e.Commit, e.Set = n.Commit, e.Set|raftdiag.HasCommit|raftdiag.InferredCommit
		} else if e.Has(raftdiag.HasCommit) {
			if n.Has(raftdiag.HasCommit) && e.Commit > n.Commit {
				n.rises++
				commits = n.rises > 1
			}
			n.Commit, n.Set = e.Commit, n.Set|raftdiag.HasCommit
		}
		if !e.Has(raftdiag.HasLead) && e.Role == raftdiag.Leader && e.Node != 0 {
			e.Lead, e.Set = e.Node, e.Set|raftdiag.HasLead
		}
	case raftdiag.Booted:
		*n = ownNode{asked: map[raftdiag.MessageType][]raftdiag.Message{}}
		if e.Has(raftdiag.HasTerm) {
			n.Term, n.Set = e.Term, raftdiag.HasTerm
		}
		if e.Has(raftdiag.HasCommit) {
			n.Commit, n.Set = e.Commit, n.Set|raftdiag.HasCommit
		}
	case raftdiag.Proposed:
		if !e.Has(raftdiag.HasTerm) && n.Has(raftdiag.HasTerm) {
			e.Term, e.Set = n.Term, e.Set|raftdiag.HasTerm|raftdiag.InferredTerm
		}
	}
	return commits
}

// mostAsked is how many requests wait for their answers.
const mostAsked = 32

// completes fills in whom an answer is for and how far it goes, by the request
// that it answers: several may arrive before the first answer is printed.
func (n *ownNode) completes(e *raftdiag.Event) {
	for _, t := range [...]raftdiag.MessageType{raftdiag.MsgApp, raftdiag.MsgSnap, raftdiag.MsgVote, raftdiag.MsgPreVote, raftdiag.MsgHeartbeat} {
		list := n.asked[t]
		if answers[t] != e.Type || len(list) == 0 {
			continue
		}
		if e.Has(raftdiag.HasTerm) && t != raftdiag.MsgPreVote { // older requests get no answer any more
			if now := slices.IndexFunc(list, func(m raftdiag.Message) bool { return m.Term >= e.Term }); now > 0 {
				list = list[now:]
			}
		}
		if !e.Has(raftdiag.HasTo) && slices.ContainsFunc(list, func(m raftdiag.Message) bool { return m.From != list[0].From }) {
			n.asked[t] = list[1:]
			return // several asked: whom it answers is not known
		}
		at := slices.IndexFunc(list, func(m raftdiag.Message) bool {
			return !(e.Has(raftdiag.HasTo) && e.To != m.From) && !(t == raftdiag.MsgApp && e.Has(raftdiag.HasIndex) && !e.Reject && e.Index != m.LastIndex())
		})
		if at < 0 {
			at = 0
		}
		asked := list[at]
		n.asked[t] = list[at+1:]
		if e.Has(raftdiag.HasTo) && e.To != asked.From {
			return
		}
		if !e.Has(raftdiag.HasTo) && asked.From != 0 {
			e.To, e.Set = asked.From, e.Set|raftdiag.HasTo|raftdiag.InferredTo
		}
		if t == raftdiag.MsgApp && !e.Has(raftdiag.HasIndex) && e.Has(raftdiag.HasReject) && len(list) == 1 {
			if e.Index = asked.Index; !e.Reject {
				e.Index = asked.LastIndex()
			}
			e.Set |= raftdiag.HasIndex | raftdiag.InferredIndex
		}
		return
	}
}

// placeOwn gives the event its node, as far as its writer shows it.
func (r *resolver) placeOwn(w *writer, it *item) {
	e := &it.ev
	id := w.ident(e.Group)
	if !id.noted {
		id.noted = true
		if e.Group != "" {
			r.name(w, e.Group)
		}
	}
	id.learn(e)
	if r.rehears {
		return
	}
	if r.node != 0 && e.Node == 0 {
		e.Node = r.node
	}
	r.count(it, id)
	if !w.all.merged && e.Node == 0 && id.other == 0 && !(e.Kind == raftdiag.Received && e.From == id.self) {
		e.Node = id.self
	}
	r.keep(it, id, nil)
}

// ownShown is how many lines of a log are shown with what was understood.
const ownShown = 3

// tellOwn keeps count of the lines that were read by their words, and a few of
// different sorts.
func (s *source) tellOwn(e *raftdiag.Event) {
	if e.Pos.Line != s.ownLine {
		s.ownLines++
		s.ownLine = e.Pos.Line
	}
	if len(s.owned) >= ownShown {
		return
	}
	sort := fmt.Sprint(e.Kind, e.Type)
	for _, o := range s.owned {
		if o.sort == sort {
			return
		}
	}
	s.owned = append(s.owned, ownExample{e.Pos.Line, sort, e.String()})
}

// An ownExample is a line that was read by its words, and what was understood.
type ownExample struct {
	line int64
	sort string
	says string
}

// ownNote tells how much of a log was read by its words.
func (s *source) ownNote() string {
	if s.restored != nil {
		return s.restored.ownNote
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s is read by its words: %d of %s", s.name, s.ownLines, count(s.lines, "line"))
	for i, o := range s.owned {
		if i == 0 {
			b.WriteString("; for example ")
		} else {
			b.WriteString(", ")
		}
		fmt.Fprintf(&b, "line %d as %q", o.line, o.says)
	}
	b.WriteString(" (hint: raftdiag formats learn drafts an exact format)")
	return b.String()
}

// shortField reads the shortest lines of a message's fields.
func (p *reader) shortField(s []byte, it *item) outcome {
	for len(s) > 0 && (s[0] == ' ' || s[0] == '\t') {
		s = s[1:]
	}
	if !p.own.partOf(s) {
		return notRaft
	}
	it.ev = raftdiag.Event{Kind: raftdiag.LogRow, Text: p.in.string(s)}
	it.dialect, it.row = ownRaft, fieldLine
	return raft
}

// partOf reports whether a line can be one of a message's fields, as {:#?} and
// its like print them: "term: 2,", "entries: [", "},".
func (o *ownText) partOf(s []byte) bool {
	if len(s) == 0 || len(s) > 200 {
		return false
	}
	i := 0
	for i < len(s) && (s[i] == '}' || s[i] == ']' || s[i] == ')' || s[i] == ',' || s[i] == ';') {
		i++
	}
	if i == len(s) {
		return true
	}
	if last := s[len(s)-1]; i > 0 || last != ',' && !isOpen(last) {
		return false
	}
	for i < len(s) && (wordLetter(s[i]) || digit(s[i]) || s[i] == '"') {
		i++
	}
	return i == len(s)-1 || s[i] == ':' || s[i] == '=' || s[i] == '(' || s[i] == ' ' && i == len(s)-2
}
