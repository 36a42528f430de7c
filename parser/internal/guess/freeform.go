package guess

import (
	"bytes"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/dialect"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/freeform"
	"github.com/raftdiag/raftdiag/parser/internal/item"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// freeformAnchors is a prefilter: a line without any of these words is not parsed.
var freeformAnchors = template.NewIndex([]string{"raft", "append", "vote", "leader", "follower", "candidate", "commit", "heartbeat",
	"term", "snapshot", "election", "index", "appl", "propos", "ommand", "log", "poll", "send", "recv", "receiv", "persist", "shut",
	"kill", "start", "forward"})

// maxFreeformBytes is how much of a line of unknown wording is read.
const maxFreeformBytes = 2048

// counterUnit is the duration assumed for one tick of a counter. Verdicts depend only on relative durations, not on this
// value.
const counterUnit = 100 * time.Microsecond

// ReadFreeform heuristically parses a record that matches no dialect, using its Raft vocabulary.
func (p *Reader) ReadFreeform(rec *envelope.Record, it *item.Item) bool {
	s := rec.Msg[:min(len(rec.Msg), maxFreeformBytes)]
	o := &p.freeform
	if rec.Time == raftdiag.NoStamp && freeform.IsFieldLine(s) {
		it.Event = raftdiag.Event{Kind: raftdiag.LogRow, Writer: rec.Writer, Text: p.Names.String(s)}
		it.Dialect, it.Envelope, it.Row, it.Role = dialect.Freeform, rec.Envelope, freeform.FieldLine, item.Plain
		return true
	}

	p.lowered = ascii.AppendLower(p.lowered[:0], s)
	p.found = freeformAnchors.Find(p.lowered, p.found[:0])
	if len(p.found) == 0 {
		return false
	}

	e := &it.Event
	*e = raftdiag.Event{}
	row, ok := o.Read(p.AppendFields(s, rec.Fields), rec.Level, e)
	if !ok {
		return false
	}
	if bytes.Contains(bytes.ToLower(rec.Logger), []byte("raft")) || bytes.Contains([]byte(rec.Writer), []byte("raft")) {
		row |= freeform.NamesRaft
	}

	if len(rec.Self) > 0 && e.Node == 0 {
		if id, ok := p.Node(rec.Self, false); ok {
			e.Node = id
		}
	}

	if row&freeform.Continues != 0 {
		e.Text = p.Names.String(s)
	}

	it.Dialect, it.Envelope, it.Row, it.Role = dialect.Freeform, rec.Envelope, int64(row), item.Plain
	e.Time, e.Writer = rec.Time, rec.Writer
	if n, ok := o.Counter(); ok && rec.Time == raftdiag.NoStamp {
		e.Duration = time.Duration(n) * counterUnit
		it.Row |= freeform.HasCounter
	}
	if len(rec.Group) > 0 && e.Group == "" {
		e.Group = p.Names.String(rec.Group)
	}
	if e.Group != "" {
		e.Group = p.Names.String([]byte(e.Group))
	}

	for i := range o.Extra {
		x := item.Item{Event: o.Extra[i].Event, Row: o.Extra[i].Flags}
		x.Dialect, x.Envelope, x.Role = dialect.Freeform, it.Envelope, item.Plain
		x.Event.Time, x.Event.Writer, x.Event.Group, x.Event.Node, x.Event.Duration = e.Time, e.Writer, e.Group, e.Node, e.Duration
		x.Row |= it.Row&freeform.HasCounter | freeform.Additional
		p.Extra = append(p.Extra, x)
	}
	return true
}

// signsOfMessages are the signs that rules give to lines that may contain a whole message, including noise.
var signsOfMessages = map[raftdiag.Sign]bool{raftdiag.NoiseLine: true, raftdiag.AppendRefused: true, raftdiag.VoteAsked: true,
	raftdiag.VoteGranted: true, raftdiag.VoteRefused: true, raftdiag.VoteGot: true, raftdiag.VoteDenied: true}

// ReadFullMessage reads a line of a known system again as free text, and uses the result if it is
// a complete message or a violation.
func (p *Reader) ReadFullMessage(rec *envelope.Record, it *item.Item) bool {
	if it.Event.Kind != raftdiag.SymptomSeen || !signsOfMessages[it.Event.Symptom.Sign] || rec.IsNested {
		return false
	}

	s := rec.Msg
	if !bytes.Contains(s, []byte("erm")) && !bytes.Contains(s, []byte("ommit")) || !bytes.ContainsAny(s, "{[(=") {
		return false // no field of a message
	}

	x := item.Item{Line: it.Line, Row: -1}
	n := len(p.Extra)
	whole := false
	if p.ReadFreeform(rec, &x) && x.Row&(freeform.Continues|freeform.Implied) == 0 {
		switch e := &x.Event; {
		case e.Kind == raftdiag.RuleBroken:
			whole = true
		case e.Kind != raftdiag.Sent && e.Kind != raftdiag.Received, !e.Has(raftdiag.HasTerm | raftdiag.HasType):
		case freeform.IsResponse(e.Type):
			whole = e.Has(raftdiag.HasReject)
		default:
			whole = e.Has(raftdiag.HasIndex | raftdiag.HasLogTerm)
		}
	}

	if !whole {
		p.Extra = p.Extra[:n]
		return false
	}

	x.Row |= freeform.FromKnownSystem
	*it = x
	return true
}

// AddPanicViolation adds the violation of a Raft invariant that the text of a panic states.
func (p *Reader) AddPanicViolation(it *item.Item) {
	if it.Event.Kind != raftdiag.Panicked || it.Event.Text == "" {
		return
	}

	x := item.Item{Row: -1}
	if it.Event.Text == "log not found" { // hashicorp/raft needs an entry that its store had acknowledged
		x = *it
		x.Event.Kind, x.Event.Set, x.Role = raftdiag.SymptomSeen, raftdiag.HasText|raftdiag.HasSymptom, item.Plain
		x.Event.Symptom = &raftdiag.Symptom{Sign: raftdiag.EntriesLost, Level: raftdiag.Fatal}
		p.Extra = append(p.Extra, x)
		return
	}

	row, ok := p.freeform.ReadViolation([]byte(it.Event.Text), &x.Event)
	if !ok {
		return
	}

	x.Row = int64(row)
	x.Event.Time, x.Event.Writer, x.Event.Group = it.Event.Time, it.Event.Writer, it.Event.Group
	x.Dialect, x.Envelope, x.Role = dialect.Freeform, it.Envelope, item.Plain
	p.Extra = append(p.Extra, x)
}

// ReadShortField reads a very short line of a multi-line message, such as "},".
func (p *Reader) ReadShortField(s []byte, it *item.Item) item.Outcome {
	s = bytes.TrimLeft(s, " \t")
	if !freeform.IsFieldLine(s) {
		return item.NotRaft
	}
	it.Event = raftdiag.Event{Kind: raftdiag.LogRow, Text: p.Names.String(s)}
	it.Dialect, it.Row = dialect.Freeform, freeform.FieldLine
	return item.Raft
}

// AppendFields returns the message s followed by its fields as key=value. The result is
// valid until the next call.
func (p *Reader) AppendFields(s []byte, fields []envelope.Field) []byte {
	if len(fields) == 0 {
		return s
	}

	text := append(p.withFields[:0], s...)
	for _, f := range fields {
		if len(f.Value) < 256 && len(text) < maxFreeformBytes {
			text = append(append(append(append(text, ' '), f.Key...), '='), f.Value...)
		}
	}

	p.withFields = text
	return text
}
