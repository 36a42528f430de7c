package rules

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
	"github.com/raftdiag/raftdiag/parser/internal/template"
)

// stateFact builds the event of a rule with a kind, such as a sent message. The holes of its template, and the names under
// keys and set, are the event's JSON keys (type, from, to, term, log_term, index ...) and:
//
//	node    the logging node
//	group   the group
//	err     the same as text
//	dur     the duration, in any spelling
//	accept  the opposite of reject
//	first last   of a message: the first and the last entry that it carries,
//	        from which index and entries follow
//	voters outgoing learners   of a configuration: lists of IDs
func (r *Rule) stateFact(l *line) bool {
	p, e := l.p, l.ev
	*e = raftdiag.Event{Kind: r.kind, Time: l.Time, Writer: l.Writer}
	if len(l.Record.Group) > 0 {
		e.Group = p.Names.String(l.Record.Group)
	}

	var span entrySpan
	put := func(name string, v []byte) bool {
		name, v, ok := convert(name, v)
		if !ok {
			return false
		}
		name, before, _ := strings.Cut(name, "=")
		v = scan.BareValue(bytes.TrimSpace(r.word(name, v)))
		if before != "" && len(v) > 0 {
			v = append([]byte(before), v...)
		}
		return len(v) == 0 || scan.IsPlaceholder(v) || p.put(e, &span, name, v, r.hexadecimal(name))
	}

	for _, c := range l.captures {
		if c.Name != "-" && !put(c.Name, c.Value) {
			return false
		}
	}

	for _, c := range r.Set {
		if !put(c.Key, ascii.Bytes(c.Value)) {
			return false
		}
	}

	for _, f := range l.Fields {
		if name := r.holeOf(f.Key); name != "" && !put(name, f.Value) {
			return false
		}
	}

	if len(l.Record.Self) > 0 && e.Node == 0 {
		if n, ok := p.Node(r.word("node", l.Record.Self), false); ok {
			e.Node = n
		}
	}

	span.finish(e)
	setOwnEnd(e)
	return true
}

// setOwnEnd defaults the sender of a sent message, or the receiver of a received one, to the logging node.
func setOwnEnd(e *raftdiag.Event) {
	switch {
	case e.Node == 0:
	case e.Kind == raftdiag.Sent && !e.Has(raftdiag.HasFrom):
		e.From, e.Set = e.Node, e.Set|raftdiag.HasFrom
	case e.Kind == raftdiag.Received && !e.Has(raftdiag.HasTo):
		e.To, e.Set = e.Node, e.Set|raftdiag.HasTo
	}
}

// hexadecimal reports whether the hole takes hexadecimal digits.
func (r *Rule) hexadecimal(hole string) bool {
	for _, p := range r.t.Parts {
		if name, _, _ := strings.Cut(p.Hole, "="); name == hole {
			return p.Sort == template.Hex
		}
	}
	return false
}

// An entrySpan is the range of entries in a message. set marks the bounds that the line prints.
type entrySpan struct {
	first, last raftdiag.Index
	set         raftdiag.Field
}

// finish turns first and last into the previous index and a number of entries.
func (c *entrySpan) finish(e *raftdiag.Event) {
	if c.set.Has(raftdiag.HasFirst) && !e.Has(raftdiag.HasIndex) && c.first > 0 {
		e.Index, e.Set = c.first-1, e.Set|raftdiag.HasIndex
	}
	if c.set.Has(raftdiag.HasLast) && e.Has(raftdiag.HasIndex) && c.last >= e.Index && !e.Has(raftdiag.HasEntries) {
		e.Entries, e.Set = uint64(c.last-e.Index), e.Set|raftdiag.HasEntries
	}
}

// put stores v in the field for the hole name. The first value wins. It reports false if v is invalid for that field.
func (p *Reader) put(e *raftdiag.Event, span *entrySpan, name string, v []byte, hex bool) bool {
	may := scan.KindFields[e.Kind&63]
	switch name {
	case "node":
		if n, ok := p.Node(v, hex); ok && e.Node == 0 {
			e.Node = n
		}
		return true
	case "group":
		if e.Group == "" {
			e.Group = p.Names.String(v[:min(len(v), 255)])
		}
		return true
	case "accept":
		var reject bool
		if e.Has(raftdiag.HasReject) || !may.Has(raftdiag.HasReject) {
			return true
		}
		if !scan.SetFlag(e, raftdiag.HasReject, &reject, v) {
			return false
		}
		e.Reject = !reject
		return true
	case "voters", "outgoing", "learners":
		return !may.Has(raftdiag.HasConfig) || putConfig(e, name, v)
	case "first", "last":
		bit, at := raftdiag.HasFirst, &span.first
		if name == "last" {
			bit, at = raftdiag.HasLast, &span.last
		}
		if may.Has(bit) {
			break
		}
		n, ok := ascii.ParseUint(v)
		if ok && !span.set.Has(bit) {
			*at, span.set = raftdiag.Index(n), span.set|bit
		}
		return ok
	}

	h, ok := factHoles[name]
	if !ok || !may.Has(h.bit) || e.Has(h.bit) {
		return true
	}
	return h.put(p, e, v, hex)
}

func putConfig(e *raftdiag.Event, name string, v []byte) bool {
	c := numbersConfig(v)
	switch {
	case c != nil:
	case len(bytes.Trim(v, "[](){} ")) > 0:
		return false
	case name != "voters":
		return true
	default:
		c = &raftdiag.Config{} // an empty list of voters
	}

	if e.Config == nil {
		e.Config, e.Set = &raftdiag.Config{}, e.Set|raftdiag.HasConfig
	}

	switch name {
	case "voters":
		e.Config.Voters = c.Voters
	case "outgoing":
		e.Config.VotersOutgoing = c.Voters
	case "learners":
		e.Config.Learners = c.Voters
	}
	return true
}

// A factHole is a field that a hole fills.
type factHole struct {
	bit raftdiag.Field
	put func(p *Reader, e *raftdiag.Event, v []byte, hex bool) bool
}

func numberHole[T ~uint64](bit raftdiag.Field, at func(*raftdiag.Event) *T) factHole {
	return factHole{bit, func(_ *Reader, e *raftdiag.Event, v []byte, _ bool) bool { return scan.SetNumber(e, bit, at(e), v) }}
}

func nodeHole(bit raftdiag.Field, at func(*raftdiag.Event) *raftdiag.NodeID) factHole {
	return factHole{bit, func(p *Reader, e *raftdiag.Event, v []byte, hex bool) bool {
		if n, ok := p.Node(v, hex); ok {
			*at(e), e.Set = n, e.Set|bit
		}
		return true // a name without a number leaves the node unknown
	}}
}

func flagHole(bit raftdiag.Field, at func(*raftdiag.Event) *bool) factHole {
	return factHole{bit, func(_ *Reader, e *raftdiag.Event, v []byte, _ bool) bool { return scan.SetFlag(e, bit, at(e), v) }}
}

func namedHole[T any](bit raftdiag.Field, at func(*raftdiag.Event) *T, read func([]byte) (T, bool)) factHole {
	return factHole{bit, func(_ *Reader, e *raftdiag.Event, v []byte, _ bool) bool {
		t, ok := read(v)
		if ok {
			*at(e), e.Set = t, e.Set|bit
		}
		return ok
	}}
}

func textHole() factHole {
	return factHole{raftdiag.HasText, func(p *Reader, e *raftdiag.Event, v []byte, _ bool) bool { p.SetText(e, v); return true }}
}

func durationHole() factHole {
	return factHole{raftdiag.HasDuration, func(_ *Reader, e *raftdiag.Event, v []byte, _ bool) bool {
		d, ok := scan.Duration(v)
		if ok {
			e.Duration, e.Set = d, e.Set|raftdiag.HasDuration
		}
		return ok
	}}
}

// anyRole reads a role in any of the systems' spellings.
func anyRole(v []byte) (raftdiag.Role, bool) { return raftdiag.RoleByName(roleWord(v)) }

// factHoles are the holes of events that state facts, by the keys that they
// have in JSON.
var factHoles = map[string]factHole{
	"type":       namedHole(raftdiag.HasType, func(e *raftdiag.Event) *raftdiag.MessageType { return &e.Type }, scan.MessageType),
	"from":       nodeHole(raftdiag.HasFrom, func(e *raftdiag.Event) *raftdiag.NodeID { return &e.From }),
	"to":         nodeHole(raftdiag.HasTo, func(e *raftdiag.Event) *raftdiag.NodeID { return &e.To }),
	"role":       namedHole(raftdiag.HasRole, func(e *raftdiag.Event) *raftdiag.Role { return &e.Role }, anyRole),
	"old_role":   namedHole(raftdiag.HasOldRole, func(e *raftdiag.Event) *raftdiag.Role { return &e.OldRole }, anyRole),
	"term":       numberHole(raftdiag.HasTerm, func(e *raftdiag.Event) *raftdiag.Term { return &e.Term }),
	"vote":       nodeHole(raftdiag.HasVote, func(e *raftdiag.Event) *raftdiag.NodeID { return &e.Vote }),
	"lead":       nodeHole(raftdiag.HasLead, func(e *raftdiag.Event) *raftdiag.NodeID { return &e.Lead }),
	"log_term":   numberHole(raftdiag.HasLogTerm, func(e *raftdiag.Event) *raftdiag.Term { return &e.LogTerm }),
	"index":      numberHole(raftdiag.HasIndex, func(e *raftdiag.Event) *raftdiag.Index { return &e.Index }),
	"first":      numberHole(raftdiag.HasFirst, func(e *raftdiag.Event) *raftdiag.Index { return &e.First }),
	"last":       numberHole(raftdiag.HasLast, func(e *raftdiag.Event) *raftdiag.Index { return &e.Last }),
	"commit":     numberHole(raftdiag.HasCommit, func(e *raftdiag.Event) *raftdiag.Index { return &e.Commit }),
	"applied":    numberHole(raftdiag.HasApplied, func(e *raftdiag.Event) *raftdiag.Index { return &e.Applied }),
	"unstable":   numberHole(raftdiag.HasUnstable, func(e *raftdiag.Event) *uint64 { return &e.Unstable }),
	"entries":    numberHole(raftdiag.HasEntries, func(e *raftdiag.Event) *uint64 { return &e.Entries }),
	"entry_term": numberHole(raftdiag.HasEntryTerm, func(e *raftdiag.Event) *raftdiag.Term { return &e.EntryTerm }),
	"reject":     flagHole(raftdiag.HasReject, func(e *raftdiag.Event) *bool { return &e.Reject }),
	"hint":       numberHole(raftdiag.HasHint, func(e *raftdiag.Event) *raftdiag.Index { return &e.Hint }),
	"snapshot":   numberHole(raftdiag.HasSnapshot, func(e *raftdiag.Event) *raftdiag.Index { return &e.Snapshot }),
	"peer":       nodeHole(raftdiag.HasPeer, func(e *raftdiag.Event) *raftdiag.NodeID { return &e.Peer }),
	"match":      numberHole(raftdiag.HasMatch, func(e *raftdiag.Event) *raftdiag.Index { return &e.Match }),
	"next":       numberHole(raftdiag.HasNext, func(e *raftdiag.Event) *raftdiag.Index { return &e.Next }),
	"state": namedHole(raftdiag.HasProgressState,
		func(e *raftdiag.Event) *raftdiag.ProgressState { return &e.Progress.State }, scan.ProgressState),
	"paused":           flagHole(raftdiag.HasPaused, func(e *raftdiag.Event) *bool { return &e.Paused }),
	"pending_snapshot": numberHole(raftdiag.HasPendingSnapshot, func(e *raftdiag.Event) *raftdiag.Index { return &e.PendingSnapshot }),
	"recent_active":    flagHole(raftdiag.HasRecentActive, func(e *raftdiag.Event) *bool { return &e.RecentActive }),
	"inflight":         numberHole(raftdiag.HasInflight, func(e *raftdiag.Event) *uint64 { return &e.Inflight }),
	"learner":          flagHole(raftdiag.HasLearner, func(e *raftdiag.Event) *bool { return &e.Learner }),
	"count":            numberHole(raftdiag.HasCount, func(e *raftdiag.Event) *uint64 { return &e.Count }),
	"immediate":        numberHole(raftdiag.HasImmediate, func(e *raftdiag.Event) *uint64 { return &e.Immediate }),
	"persisted":        numberHole(raftdiag.HasPersisted, func(e *raftdiag.Event) *uint64 { return &e.Persisted }),
	"entry_type":       namedHole(raftdiag.HasEntryType, func(e *raftdiag.Event) *raftdiag.EntryType { return &e.EntryType }, scan.EntryType),
	"size":             numberHole(raftdiag.HasSize, func(e *raftdiag.Event) *uint64 { return &e.Size }),
	"dur":              durationHole(),
	"text":             textHole(),
	"err":              textHole(),
}

// symptomHoles are the holes of symptoms.
var symptomHoles = []string{"self", "self2", "peer", "peer2", "peer3", "term", "index", "commit", "last", "applied", "logterm", "count",
	"dur", "ms", "err", "text", "what", "group", "role", "type", "voters", "election", "heartbeat", "version"}

// Holes are the holes that a kind's rules may have.
func Holes(k raftdiag.Kind) []string {
	if k == raftdiag.NoKind || k == raftdiag.SymptomSeen {
		return symptomHoles
	}

	may := scan.KindFields[k&63]
	out := []string{"node", "group"}
	for _, f := range raftdiag.FieldList() {
		name := f.Key
		switch f.Bit {
		case raftdiag.HasDuration:
			name = "dur"
		case raftdiag.HasConfig, raftdiag.HasSymptom:
			continue
		}
		if may.Has(f.Bit) {
			out = append(out, name)
		}
	}

	for _, x := range []struct {
		bit   raftdiag.Field
		names []string
	}{
		{raftdiag.HasText, []string{"err"}},
		{raftdiag.HasReject, []string{"accept"}},
		{raftdiag.HasFrom | raftdiag.HasEntries, []string{"first", "last"}},
		{raftdiag.HasConfig, []string{"voters", "outgoing", "learners"}},
	} {
		if may.Has(x.bit) {
			out = append(out, x.names...)
		}
	}
	return out
}
