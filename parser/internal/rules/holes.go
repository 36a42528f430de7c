package rules

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/parser/internal/ascii"
	"github.com/raftdiag/raftdiag/parser/internal/envelope"
	"github.com/raftdiag/raftdiag/parser/internal/scan"
)

// fill puts a value where a hole's name says, as if it stood in one.
func (l *line) fill(name string, value []byte) bool { return l.p.fill(l.ev, name, value) }

// fillNumber is fill for a number.
func (l *line) fillNumber(name string, n uint64) { l.fill(name, strconv.AppendUint(nil, n, 10)) }

// replaceText gives the event another text than the one that its holes took.
func (l *line) replaceText(text []byte) {
	l.ev.Set &^= raftdiag.HasText
	l.p.SetText(l.ev, text)
}

// member adds a node to those that the line lists, by all words for it.
func (l *line) member(learner bool, words ...[]byte) {
	var m raftdiag.Member
	for _, w := range words {
		if w = scan.CleanWord(w); len(w) > 0 && !slices.Contains(m.Words, string(w)) {
			m.Words = append(m.Words, l.p.Names.String(w))
		}
	}
	if y := l.ev.Symptom; len(m.Words) > 0 && len(y.Members) < mostMembers {
		m.Learner = learner
		y.Members = append(y.Members, m)
	}
}

// mostMembers is how many members are read of one line.
const mostMembers = 64

// hasFields reports whether the fields beside the message say what the rule wants.
func (r *Rule) hasFields(rec *envelope.Record) bool {
	for _, w := range r.When {
		if string(rec.Get(w.Key)) != w.Value {
			return false
		}
	}
	return true
}

// fill is the reader's, with the dialect's own words. A node then goes by both.
func (r *Rule) fill(p *Reader, e *raftdiag.Event, hole string, value []byte) bool {
	if hole == "version" {
		p.Versions.add(r.of.pack, value)
	}
	if r.of.Words == nil {
		return p.fill(e, hole, value)
	}
	name, _, _ := strings.Cut(hole, "=")
	known := r.word(name, value)
	ok := p.fill(e, hole, known)
	if ok && NodeHoles[name] && !bytes.Equal(known, value) {
		p.fill(e, hole, value)
	}
	return ok
}

// word is what the dialect's own word for a hole's value means.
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
	if NodeHoles[hole] {
		if known, ok := r.of.Words["node"][word]; ok {
			return []byte(known)
		}
	}
	return value
}

// NodeHoles are the holes that take a node.
var NodeHoles = map[string]bool{"node": true, "from": true, "to": true, "vote": true, "lead": true,
	"self": true, "self2": true, "peer": true, "peer2": true, "peer3": true}

// configHoles are the holes that take a list of nodes.
var configHoles = map[string]bool{"voters": true, "outgoing": true, "learners": true}

// fill puts a value where a hole's name says. The first value stands. It
// reports false for what is no value of that sort.
func (p *Reader) fill(e *raftdiag.Event, name string, value []byte) bool {
	s := e.Symptom
	name, before, _ := strings.Cut(name, "=")
	number := func(bit raftdiag.Field, to *uint64) bool {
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
		return number(raftdiag.HasTerm, (*uint64)(&e.Term))
	case "index":
		return number(raftdiag.HasIndex, (*uint64)(&e.Index))
	case "commit":
		return number(raftdiag.HasCommit, (*uint64)(&e.Commit))
	case "last":
		return number(raftdiag.HasLast, (*uint64)(&e.Last))
	case "applied":
		return number(raftdiag.HasApplied, (*uint64)(&e.Applied))
	case "logterm":
		return number(raftdiag.HasLogTerm, (*uint64)(&e.LogTerm))
	case "count":
		return number(raftdiag.HasCount, &e.Count)
	case "dur":
		d, ok := scan.Duration(value)
		if ok && !e.Has(raftdiag.HasDuration) {
			e.Duration, e.Set = d, e.Set|raftdiag.HasDuration
		}
		return ok
	case "ms":
		n, ok := ascii.ParseUint(value)
		if ok && n < 1<<40 && !e.Has(raftdiag.HasDuration) {
			e.Duration, e.Set = time.Duration(n)*time.Millisecond, e.Set|raftdiag.HasDuration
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
		case s.Trouble == raftdiag.NoTrouble:
			s.Trouble = t
		case s.Trouble == raftdiag.UnclearTrouble && t != raftdiag.NoTrouble && t != s.Trouble: // of two errors, the clearer one
			s.Trouble = t
			e.Set &^= raftdiag.HasText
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
		role, ok := raftdiag.RoleByName(roleWord(value))
		if ok && !e.Has(raftdiag.HasRole) {
			e.Role, e.Set = role, e.Set|raftdiag.HasRole
		}
		return ok
	case "type":
		t, ok := raftdiag.MessageTypeByName(string(value))
		if ok && !e.Has(raftdiag.HasType) {
			e.Type, e.Set = t, e.Set|raftdiag.HasType
		}
		return ok
	case "voters":
		if c := numbersConfig(value); c != nil && !e.Has(raftdiag.HasConfig) {
			e.Config, e.Set = c, e.Set|raftdiag.HasConfig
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
	case "precandidate", "statepre_candidate", "pre-candidate", "statelprecandidate":
		return "PreCandidate"
	}
	return ""
}

// numbersConfig reads voters that are decimal numbers, however parted.
func numbersConfig(s []byte) *raftdiag.Config {
	c := &raftdiag.Config{}
	for _, w := range bytes.FieldsFunc(s, scan.IsIDSeparator) {
		n, err := strconv.ParseUint(string(w), 10, 64)
		if err != nil {
			return nil
		}
		c.Voters = append(c.Voters, raftdiag.NodeID(n))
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

// convert applies the sort in a hole's name to what the hole took. It reports false
// for a listener that has a client's port.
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

// withoutTransport makes 10.7.0.5:6643 of ssl:10.7.0.5:6643.
func withoutTransport(w []byte) []byte {
	if _, addr, ok := bytes.Cut(w, []byte(":")); ok && bytes.IndexByte(addr, ':') > 0 {
		return addr
	}
	return w
}

// isListener reports whether an address has a port on which a server may listen: one
// below those that operating systems give to outgoing connections.
func isListener(addr []byte) bool {
	i := bytes.LastIndexByte(addr, ':')
	if i < 0 {
		return false
	}
	port, w := ascii.ReadUint(addr[i+1:])
	return w > 0 && i+1+w == len(addr) && port > 0 && port < 32768
}

// anonymized reports whether somebody replaced the end of an address before sharing the log,
// as in 10.0.x.x:8300. The node's peers may then have the same one.
func anonymized(address []byte) bool {
	dot := bytes.LastIndexByte(address, '.')
	last, _, _ := bytes.Cut(address[dot+1:], []byte(":"))
	return dot > 0 && len(last) > 0 && len(bytes.Trim(last, "xX*")) == 0
}
