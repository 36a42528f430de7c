package parser

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/raftdiag/raftdiag"
)

// A foreign dialect is the words of a system that has a log of its own. It is
// data: how its lines are worded, and what each is a sign of.
type foreign struct {
	dialect dialect
	name    string
	doc     string
	// keys says which hole's value a field beside the message has:
	// {"remote-peer-id": "peer"}. Fields of rules come first.
	keys map[string]string
	// speaks tells, where it is not nil, whether a record can be of this
	// system at all, by its logger, fields or envelope.
	speaks func(r *record) bool
	// fix reads what no key can say, for every rule and before the rule's own;
	// nil if there is nothing.
	fix   func(l *line) bool
	rules []rule
	// finish, where it is not nil, sees each event of the dialect last; false
	// means that the line is none of this dialect after all.
	finish func(l *line) bool
	// rest reads, where it is not nil, the records of this system that no rule
	// fits: it has no template, its fix decides.
	rest    *rule
	restOf  func(r *record) bool // whether a record can be one for rest; nil for any
	samples []sample
	// words says what the system's own words for a hole's value mean:
	// {"type": {"AppendEntries": "MsgApp"}}. Those of "node" are of all holes
	// that take a node.
	words map[string]map[string]string
	tried []triedSample // of a dialect that a user describes
	// messages says that its lines print whole messages between nodes with numbers:
	// where a rule only knows a sign, they are read by their words.
	messages bool
	like     bool // it shares the code of a built-in one, and stands in that one's place
}

// A rule is one sort of line.
//
// The holes of its template are named by what they hold:
//
//	self, self2          words for the node that speaks
//	peer, peer2, peer3   words for the other node
//	term index commit last applied logterm count   numbers
//	dur                  a duration, in any spelling
//	ms                   a duration in milliseconds, without a unit
//	err                  an error: its text, and its class as trouble
//	text what group      as in the event
//	role type            a role, a message type
//	voters               a list of ids, for Config, where they are numbers
//	election heartbeat   the node's election timeout and heartbeat interval
//
// A word for a node or a group may get a beginning: {peer=n:int} makes n3 of 3.
type rule struct {
	text    string
	logger  string // the logger's name must hold this, where a record has one
	sign    raftdiag.Sign
	trouble raftdiag.Trouble
	way     raftdiag.Way
	role    raftdiag.Role
	what    string
	keys    map[string]string // like the dialect's, and before it
	// fix finishes the event where the table cannot say it; false means that
	// the line is none of this rule after all.
	fix func(l *line) bool
	// kind is the event's where the line states more than a symptom; see
	// stated.go for the holes of such rules.
	kind raftdiag.Kind
	when []field // what fields beside the message must say
	set  []catch // values that no line prints, as if holes had taken them

	at string // where a user described it: my.yaml:12
	of *foreign
	t  *template

	alarm  uint8     // see alarmKinds
	mayKey keyFilter // of keys and its dialect's
}

// A sample is a line that the dialect's test reads, and what it must come to,
// as Event.String says it.
type sample struct{ line, want string }

// A line is a record being read by a rule.
type line struct {
	*record
	p      *reader
	ev     *raftdiag.Event
	caught []catch
}

// lineOf returns a line that holds until the next call.
func (p *reader) lineOf(rec *record, e *raftdiag.Event, caught []catch) *line {
	p.ruled = line{rec, p, e, caught}
	return &p.ruled
}

// get is what a hole took, or the value of a field; nil if there is neither.
func (l *line) get(name string) []byte {
	for _, c := range l.caught {
		if c.name == name {
			return c.value
		}
	}
	return l.record.get(name)
}

// foreigners are the dialects of systems with logs of their own.
var foreigners = []*foreign{
	&etcdRaftWords,
	&etcdServerWords,
	&etcdTextWords,
	&etcdClients,
	&hashiraft,
	&hashiapps,
	&nats,
	&raftRsLines,
	&raftRsTagged,
	&tikvLines,
	&cockroachLines,
	&dragonboatWords,
	&raWords,
	&dqliteWords,
	&openraftLines,
	&redpandaLines,
	&kafkaLines,
	&nuraftLines,
	&ratisLines,
	&sofaLines,
	&ovsdbLines,
	&braftLines,
	&dledgerLines,
	&atomixLines,
	&nebulaLines,
	&aroundRaft,
	&failedStarts,
	&supervisorLines,
	&redisRaftLines,
	&ccfLines,
	&kuduLines,
}

// apply makes the event of a record that fits.
func (r *rule) apply(p *reader, l *line) bool {
	if r.kind != raftdiag.NoKind {
		return r.state(p, l)
	}
	e := l.ev
	*e = raftdiag.Event{}
	e.Kind, e.Set, e.Time, e.Writer = raftdiag.SymptomSeen, raftdiag.HasSymptom, l.time, l.writer
	s := &raftdiag.Symptom{Sign: r.sign, Trouble: r.trouble, Way: r.way, Level: l.level, What: r.what}
	e.Symptom = s
	if len(l.record.group) > 0 {
		e.Group = p.in.string(l.record.group)
	}
	if len(l.record.self) > 0 {
		r.fill(p, e, "self", l.record.self)
	}
	if r.role != raftdiag.UnknownRole {
		e.Role, e.Set = r.role, e.Set|raftdiag.HasRole
	}
	for _, c := range l.caught {
		if !r.fill(p, e, c.name, c.value) {
			return false
		}
	}
	for _, c := range r.set {
		if !p.fill(e, c.name, c.value) {
			return false
		}
	}
	for _, f := range l.fields {
		if !r.mayKey.has(f.key) {
			continue
		}
		name := r.keys[string(f.key)]
		if name == "" {
			name = r.of.keys[string(f.key)]
		}
		if name != "" {
			r.fill(p, e, name, f.value)
		}
	}
	if r.of.fix != nil && !r.of.fix(l) {
		return false
	}
	if r.fix != nil && !r.fix(l) {
		return false
	}
	if s.Sign == raftdiag.NoiseLine && l.level == raftdiag.Fatal && r.at == "" {
		return false // a process ends with this line, whatever it says
	}
	if s.Sign == raftdiag.NoiseLine && l.level >= raftdiag.Warn && r.at == "" {
		l.failedDisk()
	}
	if s.Sign == raftdiag.Died && s.What == "" && len(s.Self) == 0 && (l.ofServer() || r.of.dialect == etcdServer && l.env == capnslog || l.level == raftdiag.Fatal && beginsWord([]string{"raft"}, l.msg)) {
		s.What = lastLine
	}
	if l.env == crdbLog && r.of.dialect == etcdRaft {
		replicaWords(l)
	}
	return r.of.finish == nil || r.of.finish(l)
}

// fill puts a value where a hole's name says, as if it stood in one.
func (l *line) fill(name string, value []byte) bool { return l.p.fill(l.ev, name, value) }

// member adds a node to those that the line lists, by all words for it.
func (l *line) member(learner bool, words ...[]byte) {
	var m raftdiag.Member
	for _, w := range words {
		if w = cleanWord(w); len(w) > 0 && !slices.Contains(m.Words, string(w)) {
			m.Words = append(m.Words, l.p.in.string(w))
		}
	}
	if y := l.ev.Symptom; len(m.Words) > 0 && len(y.Members) < mostMembers {
		m.Learner = learner
		y.Members = append(y.Members, m)
	}
}

// mostMembers is how many members are read of one line.
const mostMembers = 64

// holds reports whether the fields beside the message say what the rule wants.
func (r *rule) holds(rec *record) bool {
	for _, w := range r.when {
		if string(rec.get(string(w.key))) != string(w.value) {
			return false
		}
	}
	return true
}

// fill is the reader's, with the dialect's own words. A node then goes by both.
func (r *rule) fill(p *reader, e *raftdiag.Event, hole string, value []byte) bool {
	if r.of.words == nil {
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

// word is what the dialect's own word for a hole's value means.
func (r *rule) word(hole string, value []byte) []byte {
	if r.of.words == nil {
		return value
	}
	word := string(bareValue(bytes.TrimSpace(value)))
	if known, ok := r.of.words[hole][word]; ok {
		return []byte(known)
	}
	if configHoles[hole] {
		var ids []string
		for _, w := range strings.FieldsFunc(word, betweenIDs) {
			if known, ok := r.of.words["node"][w]; ok {
				w = known
			}
			ids = append(ids, w)
		}
		return []byte("[" + strings.Join(ids, " ") + "]")
	}
	if nodeHoles[hole] {
		if known, ok := r.of.words["node"][word]; ok {
			return []byte(known)
		}
	}
	return value
}

// nodeHoles are the holes that take a node.
var nodeHoles = map[string]bool{"node": true, "from": true, "to": true, "vote": true, "lead": true,
	"self": true, "self2": true, "peer": true, "peer2": true, "peer3": true}

// configHoles are the holes that take a list of nodes.
var configHoles = map[string]bool{"voters": true, "outgoing": true, "learners": true}

// betweenIDs reports whether a sign parts the nodes of a list.
func betweenIDs(r rune) bool { return strings.ContainsRune("[](){}, ", r) }

// fill puts a value where a hole's name says. The first value stands. It
// reports false for what is no value of that sort.
func (p *reader) fill(e *raftdiag.Event, name string, value []byte) bool {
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
		w := cleanWord(value)
		if len(w) > 0 && before != "" {
			w = append([]byte(before), w...)
		}
		if len(w) > 0 && !slices.Contains(*list, string(w)) {
			*list = append(*list, p.in.string(w))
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
		d, ok := readDuration(value)
		if ok && !e.Has(raftdiag.HasDuration) {
			e.Duration, e.Set = d, e.Set|raftdiag.HasDuration
		}
		return ok
	case "ms":
		n, ok := whole(value)
		if ok && n < 1<<40 && !e.Has(raftdiag.HasDuration) {
			e.Duration, e.Set = time.Duration(n)*time.Millisecond, e.Set|raftdiag.HasDuration
		}
		return ok
	case "election", "heartbeat":
		d, ok := readDuration(value)
		if !ok || d <= 0 {
			return false
		}
		if name == "election" {
			s.Election = d
		} else {
			s.Heartbeat = d
		}
	case "err":
		switch t := troubleOf(value); {
		case s.Trouble == raftdiag.NoTrouble:
			s.Trouble = t
		case s.Trouble == raftdiag.UnclearTrouble && t != raftdiag.NoTrouble && t != s.Trouble: // of two errors, the clearer one
			s.Trouble = t
			e.Set &^= raftdiag.HasText
		}
		p.say(e, value)
	case "text":
		p.say(e, value)
	case "what":
		if s.What == "" {
			s.What = p.in.string(bytes.TrimSpace(value))
		}
	case "group":
		if e.Group == "" && len(value) > 0 {
			if before != "" {
				value = append([]byte(before), value...)
			}
			e.Group = p.in.string(value)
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
	}
	return true
}

func (p *reader) say(e *raftdiag.Event, value []byte) {
	if !e.Has(raftdiag.HasText) && len(value) > 0 {
		if value = value[:min(len(value), 512)]; !ascii(value) {
			value = bytes.ToValidUTF8(value, []byte("?"))
		}
		e.Text = p.in.string(value)
		e.Set |= raftdiag.HasText
	}
}

// cleanWord takes quotes, brackets and the scheme of a URL off a word for a
// node, so that one word stands for one thing: http://10.0.0.1:2380 is the
// address 10.0.0.1:2380.
func cleanWord(w []byte) []byte {
	w = bytes.Trim(w, "\"'`() ,;")
	if len(w) == 0 || w[0] != '[' || !bytes.Contains(w, []byte("]:")) { // [::1]:2380
		w = bytes.Trim(w, "\"'`[]() ,;")
	}
	if i := bytes.Index(w, []byte("://")); i > 0 && i < 8 {
		w = w[i+3:]
		if j := bytes.IndexByte(w, '/'); j >= 0 {
			w = w[:j]
		}
	}
	return w[:min(len(w), 128)]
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
	for _, w := range bytes.FieldsFunc(s, betweenIDs) {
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

// foreign reads a line that holds no words of the Ready loop and no event of
// our own.
func (p *reader) foreign(s []byte, it *item) outcome {
	rec := &p.rec
	fields := append(rec.fields[:0], p.outer.fields...)
	*rec = p.outer
	rec.msg, rec.fields, rec.cut = s, fields, p.cut
	if bytes.IndexByte(s, 0x1b) >= 0 {
		rec.msg = p.withoutColour(s, true)
	}
	p.waiting = p.waiting[:0]
	rec.open(p)
	p.linesOf(rec)
	got := p.recorded(rec, it)
	if it.ev.Time == rec.time {
		it.guess, it.zone = max(it.guess, rec.guess), rec.zone
	}
	for i := 0; i < len(p.waiting); i++ { // the line holds more records
		*rec = p.waiting[i]
		if rec.wrapped = true; rec.env == bare {
			rec.env = otlp
		}
		rec.open(p)
		if got == notRaft {
			line := it.line
			*it = item{line: line, row: -1}
			got = p.recorded(rec, it)
			continue
		}
		x := item{row: -1}
		n := len(p.extra)
		p.extra = append(p.extra, x)
		if p.recorded(rec, &x) != raft {
			p.extra = append(p.extra[:n], p.extra[n+1:]...)
			continue
		}
		p.extra[n] = x
	}
	return got
}

// collected are the envelopes that programs of any sort are wrapped in.
var collected = [numEnvelopes]bool{syslog: true, journald: true, container: true, otlp: true}

// systemLogs are the envelopes that only systems with a dialect here write: what no
// rule of theirs fits is no program's own Raft.
var systemLogs = [numEnvelopes]bool{natsLog: true, tikvLog: true, crdbLog: true, capnslog: true, ovsLog: true}

// recorded reads a record whose envelopes are off.
func (p *reader) recorded(rec *record, it *item) outcome {
	if len(rec.msg) == 0 {
		return notRaft
	}
	if rec.wrapped && len(rec.msg) >= 8 {
		if got := p.peel(roomyClone(rec.msg), it, 1); got == raft {
			it.dress(rec)
			return raft
		}
		*it = item{line: it.line, row: -1}
	}
	// CockroachDB quotes the library's texts in lines of its own.
	if rec.env != crdbLog && rec.env != natsLog && !rec.system && !rec.ofConsulRaft() {
		if got := p.library(rec, it); got != notRaft {
			return got
		}
	}
	var r *rule
	if p.custom != nil && p.custom.copies != nil {
		r = p.custom.copies.read(p, rec, &it.ev)
	}
	if r == nil {
		r = builtin().read(p, rec, &it.ev)
	}
	if r != nil {
		if it.ev.Kind == raftdiag.SymptomSeen && r.of.messages && signsOfMessages[it.ev.Symptom.Sign] && !rec.nested && p.saysMore(rec, it) {
			return raft
		}
		it.dialect, it.env, it.role = r.of.dialect, rec.env, plain
		it.alarm = r.alarm
		p.hit = r
		return raft
	}
	if rec.env == crdbLog {
		if got := p.library(rec, it); got != notRaft {
			return got
		}
	}
	if got := p.inside(rec, it); got == raft {
		return raft
	}
	dated := rec.time != raftdiag.NoStamp || p.dated(rec)
	idle := p.noWords && dated && rec.level < raftdiag.Error // what its words say would be dropped
	if !rec.nested && !rec.ofSystem() && !idle && p.ownWords(rec, it) {
		return raft
	}
	if !dated {
		return notRaft
	}
	if rec.level >= raftdiag.Error && p.grave(rec, it) {
		return raft
	}
	it.ev = raftdiag.Event{}
	it.ev.Writer = rec.writer
	it.other(rec.time, rec.env)
	return raft
}

// dress gives an event what its envelopes say and its words do not.
func (it *item) dress(rec *record) {
	e := &it.ev
	if e.Time == raftdiag.NoStamp {
		e.Time, it.guess, it.zone = rec.time, rec.guess, rec.zone
	}
	if e.Writer == "" && rec.writer != "" {
		e.Writer = rec.writer
	}
	if it.env == bare || it.env == textLog {
		it.env = rec.env
	}
}

// anonymized reports whether somebody replaced the end of an address before sharing the log,
// as in 10.0.x.x:8300. The node's peers may then have the same one.
func anonymized(address []byte) bool {
	dot := bytes.LastIndexByte(address, '.')
	last, _, _ := bytes.Cut(address[dot+1:], []byte(":"))
	return dot > 0 && len(last) > 0 && len(bytes.Trim(last, "xX*")) == 0
}
