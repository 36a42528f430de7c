package rules

import (
	"bytes"
	"strings"

	"github.com/raftdiag/raftdiag/model"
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
	*e = model.Event{Kind: r.kind, Time: l.Time, Writer: l.Writer}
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
func setOwnEnd(e *model.Event) {
	switch {
	case e.Node == 0:
	case e.Kind == model.Sent && !e.Has(model.HasFrom):
		e.From, e.Set = e.Node, e.Set|model.HasFrom
	case e.Kind == model.Received && !e.Has(model.HasTo):
		e.To, e.Set = e.Node, e.Set|model.HasTo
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
	first, last model.Index
	set         model.Field
}

// finish turns first and last into the previous index and a number of entries.
func (c *entrySpan) finish(e *model.Event) {
	if c.set.Has(model.HasFirst) && !e.Has(model.HasIndex) && c.first > 0 {
		e.Index, e.Set = c.first-1, e.Set|model.HasIndex
	}
	if c.set.Has(model.HasLast) && e.Has(model.HasIndex) && c.last >= e.Index && !e.Has(model.HasEntries) {
		e.Entries, e.Set = uint64(c.last-e.Index), e.Set|model.HasEntries
	}
}

// put stores v in the field for the hole name. The first value wins. It reports false if v is invalid for that field.
func (p *Reader) put(e *model.Event, span *entrySpan, name string, v []byte, hex bool) bool {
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
		if e.Has(model.HasReject) || !may.Has(model.HasReject) {
			return true
		}
		if !scan.SetFlag(e, model.HasReject, &reject, v) {
			return false
		}
		e.Reject = !reject
		return true
	case "voters", "outgoing", "learners":
		return !may.Has(model.HasConfig) || putConfig(e, name, v)
	case "first", "last":
		bit, at := model.HasFirst, &span.first
		if name == "last" {
			bit, at = model.HasLast, &span.last
		}
		if may.Has(bit) {
			break
		}
		n, ok := ascii.ParseUint(v)
		if ok && !span.set.Has(bit) {
			*at, span.set = model.Index(n), span.set|bit
		}
		return ok
	}

	h, ok := factHoles[name]
	if !ok || !may.Has(h.bit) || e.Has(h.bit) {
		return true
	}
	return h.put(p, e, v, hex)
}

func putConfig(e *model.Event, name string, v []byte) bool {
	c := numbersConfig(v)
	switch {
	case c != nil:
	case len(bytes.Trim(v, "[](){} ")) > 0:
		return false
	case name != "voters":
		return true
	default:
		c = &model.Config{} // an empty list of voters
	}

	if e.Config == nil {
		e.Config, e.Set = &model.Config{}, e.Set|model.HasConfig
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
	bit model.Field
	put func(p *Reader, e *model.Event, v []byte, hex bool) bool
}

func numberHole[T ~uint64](bit model.Field, at func(*model.Event) *T) factHole {
	return factHole{bit, func(_ *Reader, e *model.Event, v []byte, _ bool) bool { return scan.SetNumber(e, bit, at(e), v) }}
}

func nodeHole(bit model.Field, at func(*model.Event) *model.NodeID) factHole {
	return factHole{bit, func(p *Reader, e *model.Event, v []byte, hex bool) bool {
		if n, ok := p.Node(v, hex); ok {
			*at(e), e.Set = n, e.Set|bit
		}
		return true // a name without a number leaves the node unknown
	}}
}

func flagHole(bit model.Field, at func(*model.Event) *bool) factHole {
	return factHole{bit, func(_ *Reader, e *model.Event, v []byte, _ bool) bool { return scan.SetFlag(e, bit, at(e), v) }}
}

func namedHole[T any](bit model.Field, at func(*model.Event) *T, read func([]byte) (T, bool)) factHole {
	return factHole{bit, func(_ *Reader, e *model.Event, v []byte, _ bool) bool {
		t, ok := read(v)
		if ok {
			*at(e), e.Set = t, e.Set|bit
		}
		return ok
	}}
}

func textHole() factHole {
	return factHole{model.HasText, func(p *Reader, e *model.Event, v []byte, _ bool) bool { p.SetText(e, v); return true }}
}

func durationHole() factHole {
	return factHole{model.HasDuration, func(_ *Reader, e *model.Event, v []byte, _ bool) bool {
		d, ok := scan.Duration(v)
		if ok {
			e.Duration, e.Set = d, e.Set|model.HasDuration
		}
		return ok
	}}
}

// anyRole reads a role in any of the systems' spellings.
func anyRole(v []byte) (model.Role, bool) { return model.RoleByName(roleWord(v)) }

// factHoles are the holes of events that state facts, by the keys that they
// have in JSON.
var factHoles = map[string]factHole{
	"type":       namedHole(model.HasType, func(e *model.Event) *model.MessageType { return &e.Type }, scan.MessageType),
	"from":       nodeHole(model.HasFrom, func(e *model.Event) *model.NodeID { return &e.From }),
	"to":         nodeHole(model.HasTo, func(e *model.Event) *model.NodeID { return &e.To }),
	"role":       namedHole(model.HasRole, func(e *model.Event) *model.Role { return &e.Role }, anyRole),
	"old_role":   namedHole(model.HasOldRole, func(e *model.Event) *model.Role { return &e.OldRole }, anyRole),
	"term":       numberHole(model.HasTerm, func(e *model.Event) *model.Term { return &e.Term }),
	"vote":       nodeHole(model.HasVote, func(e *model.Event) *model.NodeID { return &e.Vote }),
	"lead":       nodeHole(model.HasLead, func(e *model.Event) *model.NodeID { return &e.Lead }),
	"log_term":   numberHole(model.HasLogTerm, func(e *model.Event) *model.Term { return &e.LogTerm }),
	"index":      numberHole(model.HasIndex, func(e *model.Event) *model.Index { return &e.Index }),
	"first":      numberHole(model.HasFirst, func(e *model.Event) *model.Index { return &e.First }),
	"last":       numberHole(model.HasLast, func(e *model.Event) *model.Index { return &e.Last }),
	"commit":     numberHole(model.HasCommit, func(e *model.Event) *model.Index { return &e.Commit }),
	"applied":    numberHole(model.HasApplied, func(e *model.Event) *model.Index { return &e.Applied }),
	"unstable":   numberHole(model.HasUnstable, func(e *model.Event) *uint64 { return &e.Unstable }),
	"entries":    numberHole(model.HasEntries, func(e *model.Event) *uint64 { return &e.Entries }),
	"entry_term": numberHole(model.HasEntryTerm, func(e *model.Event) *model.Term { return &e.EntryTerm }),
	"reject":     flagHole(model.HasReject, func(e *model.Event) *bool { return &e.Reject }),
	"hint":       numberHole(model.HasHint, func(e *model.Event) *model.Index { return &e.Hint }),
	"snapshot":   numberHole(model.HasSnapshot, func(e *model.Event) *model.Index { return &e.Snapshot }),
	"peer":       nodeHole(model.HasPeer, func(e *model.Event) *model.NodeID { return &e.Peer }),
	"match":      numberHole(model.HasMatch, func(e *model.Event) *model.Index { return &e.Match }),
	"next":       numberHole(model.HasNext, func(e *model.Event) *model.Index { return &e.Next }),
	"state": namedHole(model.HasProgressState,
		func(e *model.Event) *model.ProgressState { return &e.Progress.State }, scan.ProgressState),
	"paused":           flagHole(model.HasPaused, func(e *model.Event) *bool { return &e.Paused }),
	"pending_snapshot": numberHole(model.HasPendingSnapshot, func(e *model.Event) *model.Index { return &e.PendingSnapshot }),
	"recent_active":    flagHole(model.HasRecentActive, func(e *model.Event) *bool { return &e.RecentActive }),
	"inflight":         numberHole(model.HasInflight, func(e *model.Event) *uint64 { return &e.Inflight }),
	"learner":          flagHole(model.HasLearner, func(e *model.Event) *bool { return &e.Learner }),
	"count":            numberHole(model.HasCount, func(e *model.Event) *uint64 { return &e.Count }),
	"immediate":        numberHole(model.HasImmediate, func(e *model.Event) *uint64 { return &e.Immediate }),
	"persisted":        numberHole(model.HasPersisted, func(e *model.Event) *uint64 { return &e.Persisted }),
	"entry_type":       namedHole(model.HasEntryType, func(e *model.Event) *model.EntryType { return &e.EntryType }, scan.EntryType),
	"size":             numberHole(model.HasSize, func(e *model.Event) *uint64 { return &e.Size }),
	"dur":              durationHole(),
	"text":             textHole(),
	"err":              textHole(),
}

// symptomHoles are the holes of symptoms.
var symptomHoles = []string{"self", "self2", "peer", "peer2", "peer3", "term", "index", "commit", "last", "applied", "logterm", "count",
	"dur", "ms", "err", "text", "what", "group", "role", "type", "voters", "election", "heartbeat", "version"}

// Holes are the holes that a kind's rules may have.
func Holes(k model.Kind) []string {
	if k == model.NoKind || k == model.SymptomSeen {
		return symptomHoles
	}

	may := scan.KindFields[k&63]
	out := []string{"node", "group"}
	for _, f := range model.FieldList() {
		name := f.Key
		switch f.Bit {
		case model.HasDuration:
			name = "dur"
		case model.HasConfig, model.HasSymptom:
			continue
		}
		if may.Has(f.Bit) {
			out = append(out, name)
		}
	}

	for _, x := range []struct {
		bit   model.Field
		names []string
	}{
		{model.HasText, []string{"err"}},
		{model.HasReject, []string{"accept"}},
		{model.HasFrom | model.HasEntries, []string{"first", "last"}},
		{model.HasConfig, []string{"voters", "outgoing", "learners"}},
	} {
		if may.Has(x.bit) {
			out = append(out, x.names...)
		}
	}
	return out
}
