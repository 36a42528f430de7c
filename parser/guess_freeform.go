package parser

import (
	"bytes"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// freeformAnchors are words of which every readable line contains one.
var freeformAnchors = template.NewIndex([]string{"raft", "append", "vote", "leader", "follower", "candidate", "commit", "heartbeat", "term", "snapshot", "election",
	"index", "appl", "propos", "ommand", "log", "poll", "send", "recv", "receiv", "persist", "shut", "kill", "start", "forward"})

// maxFreeformBytes is how much of a line of unknown wording is read.
const maxFreeformBytes = 2048

// counterUnit is what one step of a counter is taken for. No verdict depends on
// it: only how waits compare with one another counts.
const counterUnit = 100 * time.Microsecond

// readFreeform reads a record that no dialect knows by the Raft terms in it.
func (p *reader) readFreeform(rec *record, it *item) bool {
	s := rec.msg[:min(len(rec.msg), maxFreeformBytes)]
	o := &p.freeform
	if rec.time == raftdiag.NoStamp && freeform.IsFieldLine(s) {
		it.ev = raftdiag.Event{Kind: raftdiag.LogRow, Writer: rec.writer, Text: p.in.string(s)}
		it.dialect, it.env, it.row, it.role = freeformDialect, rec.env, freeform.FieldLine, plain
		return true
	}
	p.lowered = ascii.AppendLower(p.lowered[:0], s)
	if p.found = freeformAnchors.Find(p.lowered, p.found[:0]); len(p.found) == 0 {
		return false
	}
	e := &it.ev
	*e = raftdiag.Event{}
	row, ok := o.Read(p.appendFields(s, rec.fields), rec.level, e)
	if !ok {
		return false
	}
	if bytes.Contains(bytes.ToLower(rec.logger), []byte("raft")) || bytes.Contains([]byte(rec.writer), []byte("raft")) {
		row |= freeform.NamesRaft
	}
	if len(rec.self) > 0 && e.Node == 0 {
		if id, ok := p.node(rec.self, false); ok {
			e.Node = id
		}
	}
	if row&freeform.Continues != 0 {
		e.Text = p.in.string(s)
	}
	it.dialect, it.env, it.row, it.role = freeformDialect, rec.env, int64(row), plain
	e.Time, e.Writer = rec.time, rec.writer
	if n, ok := o.Counter(); ok && rec.time == raftdiag.NoStamp {
		e.Duration = time.Duration(n) * counterUnit
		it.row |= freeform.HasCounter
	}
	if len(rec.group) > 0 && e.Group == "" {
		e.Group = p.in.string(rec.group)
	}
	if e.Group != "" {
		e.Group = p.in.string([]byte(e.Group))
	}
	for i := range o.Extra {
		x := item{ev: o.Extra[i].Event, row: o.Extra[i].Flags}
		x.dialect, x.env, x.role = freeformDialect, it.env, plain
		x.ev.Time, x.ev.Writer, x.ev.Group, x.ev.Node, x.ev.Duration = e.Time, e.Writer, e.Group, e.Node, e.Duration
		x.row |= it.row&freeform.HasCounter | freeform.Additional
		p.extra = append(p.extra, x)
	}
	return true
}

// signsOfMessages are what dialects make of lines that show a message, or of lines
// that they know to be harmless.
var signsOfMessages = map[raftdiag.Sign]bool{raftdiag.NoiseLine: true, raftdiag.AppendRefused: true, raftdiag.VoteAsked: true, raftdiag.VoteGranted: true,
	raftdiag.VoteRefused: true, raftdiag.VoteGot: true, raftdiag.VoteDenied: true}

// readFullMessage reads a line of a known system again as free text, and uses the result if it is
// a complete message or a violation.
func (p *reader) readFullMessage(rec *record, it *item) bool {
	s := rec.msg
	if !bytes.Contains(s, []byte("erm")) && !bytes.Contains(s, []byte("ommit")) || !bytes.ContainsAny(s, "{[(=") {
		return false // no field of a message
	}
	x := item{line: it.line, row: -1}
	n := len(p.extra)
	whole := false
	if p.readFreeform(rec, &x) && x.row&(freeform.Continues|freeform.Implied) == 0 {
		switch e := &x.ev; {
		case e.Kind == raftdiag.RuleBroken:
			whole = true
		case e.Kind != raftdiag.Sent && e.Kind != raftdiag.Received, !e.Has(raftdiag.HasTerm | raftdiag.HasType):
		case isResponse(e.Type):
			whole = e.Has(raftdiag.HasReject)
		default:
			whole = e.Has(raftdiag.HasIndex | raftdiag.HasLogTerm)
		}
	}
	if !whole {
		p.extra = p.extra[:n]
		return false
	}
	x.row |= freeform.FromKnownSystem
	*it = x
	return true
}

// addPanicViolation adds the violation of a Raft invariant that the text of a panic states.
func (p *reader) addPanicViolation(it *item) {
	if it.ev.Kind != raftdiag.Panicked || it.ev.Text == "" {
		return
	}
	x := item{row: -1}
	if it.ev.Text == "log not found" { // hashicorp/raft needs an entry that its store had acknowledged
		x = *it
		x.ev.Kind, x.ev.Set, x.role = raftdiag.SymptomSeen, raftdiag.HasText|raftdiag.HasSymptom, plain
		x.ev.Symptom = &raftdiag.Symptom{Sign: raftdiag.EntriesLost, Level: raftdiag.Fatal}
		p.extra = append(p.extra, x)
		return
	}
	row, ok := p.freeform.ReadViolation([]byte(it.ev.Text), &x.ev)
	if !ok {
		return
	}
	x.row = int64(row)
	x.ev.Time, x.ev.Writer, x.ev.Group = it.ev.Time, it.ev.Writer, it.ev.Group
	x.dialect, x.env, x.role = freeformDialect, it.env, plain
	p.extra = append(p.extra, x)
}

// readShortField reads the shortest lines of a message's fields.
func (p *reader) readShortField(s []byte, it *item) outcome {
	for len(s) > 0 && (s[0] == ' ' || s[0] == '\t') {
		s = s[1:]
	}
	if !freeform.IsFieldLine(s) {
		return notRaft
	}
	it.ev = raftdiag.Event{Kind: raftdiag.LogRow, Text: p.in.string(s)}
	it.dialect, it.row = freeformDialect, freeform.FieldLine
	return raft
}

// appendFields returns the message s followed by its fields as key=value. The result is
// valid until the next call.
func (p *reader) appendFields(s []byte, fields []field) []byte {
	if len(fields) == 0 {
		return s
	}
	text := append(p.withFields[:0], s...)
	for _, f := range fields {
		if len(f.value) < 256 && len(text) < maxFreeformBytes {
			text = append(append(append(append(text, ' '), f.key...), '='), f.value...)
		}
	}
	p.withFields = text
	return text
}
