package rules

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// fill stores value as if the hole name had captured it.
func (l *line) fill(name string, value []byte) bool { return l.p.fill(l.ev, name, value) }

// fillNumber is fill for a number.
func (l *line) fillNumber(name string, n uint64) { l.fill(name, strconv.AppendUint(nil, n, 10)) }

// replaceText overwrites the event's text.
func (l *line) replaceText(text []byte) {
	l.ev.Set &^= model.HasText
	l.p.SetText(l.ev, text)
}

// member adds a member with all its identifiers to the symptom.
func (l *line) member(learner bool, words ...[]byte) {
	var m model.Member
	for _, w := range words {
		w = scan.CleanWord(w)
		if len(w) > 0 && !slices.Contains(m.Words, string(w)) {
			m.Words = append(m.Words, l.p.Names.String(w))
		}
	}

	if y := l.ev.Symptom; len(m.Words) > 0 && len(y.Members) < maxMembers {
		m.Learner = learner
		y.Members = append(y.Members, m)
	}
}

// maxMembers limits the members read from one line.
const maxMembers = 64

// hasFields reports whether the record's fields satisfy the rule's when clause.
func (r *Rule) hasFields(rec *envelope.Record) bool {
	for _, w := range r.When {
		if string(rec.Get(w.Key)) != w.Value {
			return false
		}
	}
	return true
}

// fill is Reader.fill after translating value with the dialect's words. A node keeps both identifiers.
func (r *Rule) fill(p *Reader, e *model.Event, hole string, value []byte) bool {
	if hole == "version" {
		p.Versions.add(r.of.pack, value)
	}
	if r.of.Words == nil {
		return p.fill(e, hole, value)
	}

	name, _, _ := strings.Cut(hole, "=")
	known := r.word(name, value)
	ok := p.fill(e, hole, known)
	if ok && nodeHoles[name] && !bytes.Equal(known, value) {
		p.fill(e, hole, value)
	}
	return ok
}

// word translates a captured value with the dialect's words table.
func (r *Rule) word(hole string, value []byte) []byte {
	if r.of.Words == nil {
		return value
	}

	word := string(scan.BareValue(bytes.TrimSpace(value)))
	if known, ok := r.of.Words[hole][word]; ok {
		return []byte(known)
	}

	if configHoles[hole] {
		var ids []string
		for _, w := range strings.FieldsFunc(word, scan.IsIDSeparator) {
			if known, ok := r.of.Words["node"][w]; ok {
				w = known
			}
			ids = append(ids, w)
		}
		return []byte("[" + strings.Join(ids, " ") + "]")
	}

	if nodeHoles[hole] {
		if known, ok := r.of.Words["node"][word]; ok {
			return []byte(known)
		}
	}
	return value
}

// nodeHoles are the holes that take a node.
var nodeHoles = ascii.WordSet("node from to vote lead self self2 peer peer2 peer3")

// configHoles are the holes that take a list of nodes.
var configHoles = ascii.WordSet("voters outgoing learners")

// fill stores value in the field for the hole name. The first value wins. It reports false if value is invalid for that
// field.
func (p *Reader) fill(e *model.Event, name string, value []byte) bool {
	s := e.Symptom
	name, before, _ := strings.Cut(name, "=")
	number := func(bit model.Field, to *uint64) bool {
		n, err := strconv.ParseUint(string(value), 10, 64)
		if err != nil {
			return false
		}
		if !e.Has(bit) {
			*to, e.Set = n, e.Set|bit
		}
		return true
	}

	word := func(list *[]string) {
		w := scan.CleanWord(value)
		if len(w) > 0 && before != "" {
			w = append([]byte(before), w...)
		}
		if len(w) > 0 && !slices.Contains(*list, string(w)) {
			*list = append(*list, p.Names.String(w))
		}
	}

	switch name {
	case "self", "self2":
		if !anonymized(value) {
			word(&s.Self)
		}
	case "peer", "peer2", "peer3":
		word(&s.Peer)
	case "term":
		return number(model.HasTerm, (*uint64)(&e.Term))
	case "index":
		return number(model.HasIndex, (*uint64)(&e.Index))
	case "commit":
		return number(model.HasCommit, (*uint64)(&e.Commit))
	case "last":
		return number(model.HasLast, (*uint64)(&e.Last))
	case "applied":
		return number(model.HasApplied, (*uint64)(&e.Applied))
	case "logterm":
		return number(model.HasLogTerm, (*uint64)(&e.LogTerm))
	case "count":
		return number(model.HasCount, &e.Count)
	case "dur":
		d, ok := scan.Duration(value)
		if ok && !e.Has(model.HasDuration) {
			e.Duration, e.Set = d, e.Set|model.HasDuration
		}
		return ok
	case "ms":
		n, ok := ascii.ParseUint(value)
		if ok && n < 1<<40 && !e.Has(model.HasDuration) {
			e.Duration, e.Set = time.Duration(n)*time.Millisecond, e.Set|model.HasDuration
		}
		return ok
	case "election", "heartbeat":
		d, ok := scan.Duration(value)
		if !ok || d <= 0 {
			return false
		}
		if name == "election" {
			s.Election = d
		} else {
			s.Heartbeat = d
		}
	case "err":
		switch t := scan.Trouble(value); {
		case s.Trouble == model.NoTrouble:
			s.Trouble = t
		case s.Trouble == model.UnclearTrouble && t != model.NoTrouble && t != s.Trouble: // prefer the more specific error
			s.Trouble = t
			e.Set &^= model.HasText
		}
		p.SetText(e, value)
	case "text":
		if before != "" {
			value = append([]byte(before), value...)
		}
		p.SetText(e, value)
	case "what":
		if s.What == "" {
			s.What = p.Names.String(bytes.TrimSpace(value))
		}
	case "group":
		if e.Group == "" && len(value) > 0 {
			if before != "" {
				value = append([]byte(before), value...)
			}
			e.Group = p.Names.String(value)
		}
	case "role":
		role, ok := model.RoleByName(roleWord(value))
		if ok && !e.Has(model.HasRole) {
			e.Role, e.Set = role, e.Set|model.HasRole
		}
		return ok
	case "type":
		t, ok := model.MessageTypeByName(string(value))
		if ok && !e.Has(model.HasType) {
			e.Type, e.Set = t, e.Set|model.HasType
		}
		return ok
	case "voters":
		if c := numbersConfig(value); c != nil && !e.Has(model.HasConfig) {
			e.Config, e.Set = c, e.Set|model.HasConfig
		}
	default:
		if holeSort(name) != "" {
			name, value, ok := convert(name, value)
			return ok && p.fill(e, name, value)
		}
	}
	return true
}

// roleWord spells a role as RoleByName reads it.
func roleWord(w []byte) string {
	switch strings.ToLower(string(bytes.Trim(w, `"' `))) {
	case "leader", "stateleader":
		return "Leader"
	case "follower", "statefollower", "learner", "nonvoter":
		return "Follower"
	case "candidate", "statecandidate":
		return "Candidate"
	case "precandidate", "statepre_candidate", "pre-candidate", "stateprecandidate":
		return "PreCandidate"
	}
	return ""
}

// numbersConfig reads a list of decimal voter IDs.
func numbersConfig(s []byte) *model.Config {
	c := &model.Config{}
	for _, w := range bytes.FieldsFunc(s, scan.IsIDSeparator) {
		n, err := strconv.ParseUint(string(w), 10, 64)
		if err != nil {
			return nil
		}
		c.Voters = append(c.Voters, model.NodeID(n))
	}

	if len(c.Voters) == 0 {
		return nil
	}
	return c
}

// holeSort is the converting sort in a hole's name, as ms in "election:ms", or "".
func holeSort(hole string) string {
	_, sort, _ := strings.Cut(hole, ":")
	return sort
}

// convert applies the sort in a hole's name to the captured value. It reports false for a listener with an ephemeral port.
func convert(hole string, value []byte) (name string, converted []byte, ok bool) {
	name, sort, _ := strings.Cut(hole, ":")
	switch sort {
	case "":
		return name, value, true
	case "address", "listener":
		value = withoutTransport(value)
		return name, value, sort == "address" || isListener(value)
	}
	return name, slices.Concat(value, ascii.Bytes(sort)), true
}

// withoutTransport turns ssl:10.7.0.5:6643 into 10.7.0.5:6643.
func withoutTransport(w []byte) []byte {
	if _, addr, ok := bytes.Cut(w, []byte(":")); ok && bytes.IndexByte(addr, ':') > 0 {
		return addr
	}
	return w
}

// isListener reports whether addr has a port below the ephemeral range, so that a server may listen on it.
func isListener(addr []byte) bool {
	i := bytes.LastIndexByte(addr, ':')
	if i < 0 {
		return false
	}
	port, ok := ascii.ParseUint(addr[i+1:])
	return ok && port > 0 && port < 32768
}

// anonymized reports whether the end of an address was redacted before the log was shared,
// as in 10.0.x.x:8300. The node's peers may then have the same one.
func anonymized(address []byte) bool {
	dot := bytes.LastIndexByte(address, '.')
	last, _, _ := bytes.Cut(address[dot+1:], []byte(":"))
	return dot > 0 && len(last) > 0 && len(bytes.Trim(last, "xX*")) == 0
}
