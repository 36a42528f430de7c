package calltrace

import (
	"time"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag/model"
)

// A decoder reads the JSON objects of calls. Those of a running cluster cost it no allocation.
type decoder struct {
	scanner
	findSite func(text string) *Site // see Trace.findSite

	// These hold the parts of the last call.
	call       Call
	arguments  Arguments
	work       Work
	stored     Stored
	details    Details
	trouble    Trouble
	boot       Boot
	hardState  HardState
	message    Message
	messages   []Message
	entries    []Entry
	progress   []model.Progress
	recordText recordText
	started    model.Stamp // of Segment
}

// decode returns the call in a JSON object, or nil if it is malformed. It ignores unknown keys.
// The call and its parts are valid until the next decode.
func (d *decoder) decode(text string) *Call {
	d.scanner = scanner{text: text}
	d.work, d.details, d.trouble = Work{}, Details{}, Trouble{}
	d.arguments, d.stored = Arguments{}, Stored{}
	d.call = Call{}
	d.call.Arguments, d.call.Stored = &d.arguments, &d.stored
	d.call.Work, d.call.Details, d.call.Trouble = &d.work, &d.details, &d.trouble
	d.boot = Boot{}
	d.started = 0
	d.recordText = recordText{}
	d.messages = d.messages[:0]
	d.entries = d.entries[:0]
	d.progress = d.progress[:0]

	d.expect('{')
	for !d.isMalformed && !d.accept('}') {
		key := d.name()
		d.expect(':')
		if !d.acceptWord("null") {
			d.decodeField(key)
		}
		d.skipValue()
	}

	c := &d.call
	if d.isMalformed || c.Op == "" || c.Op.hasMessage() && c.Message == nil {
		return nil
	}

	if c.Op == New {
		c.Boot = &d.boot
	}
	if c.Op.isRecord() {
		c.record = d.decodeRecord(c.Op)
	}
	return c
}

// decodeField reads the value of a key, as far as it is known.
func (d *decoder) decodeField(key string) {
	c := &d.call
	switch key {
	case "pid":
		c.pid = d.number()
	case "instance":
		c.instance = d.number()
	case "op":
		c.Op = Op(d.optionalName())
	case "method":
		c.Method = d.optionalName()
	case "error":
		c.Error = d.optionalName()
	case "panic":
		c.Panic = d.optionalName()
	case "late":
		c.isLate = d.flag()
	case "checkpoint":
		c.IsCheckpoint = d.flag()
	case "started":
		d.started = model.Stamp(d.number())
	case "state":
		c.State = d.state()
	case "conf":
		c.Conf = new(d.conf())

	// The arguments.
	case "message":
		d.readMessage(&d.message)
		c.Message = &d.message
	case "polls":
		c.Polls = d.number()
	case "peer":
		c.Peer = d.id()
	case "failed":
		c.HasFailed = d.flag()
	case "panicking":
		c.IsPanicking = d.flag()

	// A Ready.
	case "number":
		c.Number = d.number()
	case "light":
		c.IsLight = d.flag()
	case "part":
		c.Part = Part(d.optionalName())
	case "messages":
		c.Messages = d.messageList()
	case "persisted_messages":
		c.PersistedMessages = d.messageList()
	case "entries":
		c.Entries = d.entryList()
	case "committed_entries":
		c.Committed = d.entryList()
	case "read_states":
		c.ReadStates = readNumbers[model.Index](&d.scanner)
	case "hard_state":
		d.hardState = d.readHardState()
		c.HardState = &d.hardState
	case "snapshot":
		c.Snapshot = d.snapshot()
	case "first":
		c.First = d.index()
	case "progress":
		c.Progress = d.progressList()

	// What Storage holds.
	case "stored_for":
		c.StoredFor = d.number()
	case "stored_log":
		d.expect('[')
		c.StoredLog = &StoredLog{First: d.index(), Last: d.index(), Term: d.term()}
		d.skipItems()
	case "stored_hard_state":
		c.StoredHardState = new(d.readHardState())
	case "stored_conf":
		c.StoredConf = new(d.conf())

	// Overdue.
	case "waited_ms":
		c.Waited = time.Duration(d.number()) * time.Millisecond
	case "goroutine":
		c.Goroutine = int(d.number())
	case "stacks":
		c.Stacks = d.optionalName()
	case "polling":
		c.IsPolling = d.flag()
	case "partial":
		c.IsPartial = d.flag()

	default: // at most one of these knows the key
		d.decodeBootField(key)
		d.decodeDetail(key)
		d.noteRecordField(key)
	}
}

func (d *decoder) decodeBootField(key string) {
	b := &d.boot
	switch key {
	case "library":
		b.Library = d.optionalName()
	case "program":
		b.Program = d.optionalName()
	case "thread":
		b.Thread = d.optionalName()
	case "test":
		b.Test = d.optionalName()
	case "applied":
		b.Applied = d.index()
	case "last":
		b.Last = d.index()
	case "last_term":
		b.LastTerm = d.term()
	case "election_tick":
		b.ElectionTick = int(min(d.number(), 1<<24)) // so that multiples of it fit an int
	case "async":
		b.IsAsync = d.flag()
	}
}

func (d *decoder) decodeDetail(key string) {
	c := &d.call
	switch key {
	case "name":
		c.Name = d.optionalName()
	case "address":
		c.Address = d.optionalName()
	case "servers":
		for _, s := range gjson.Parse(d.skipValue()).Array() {
			id := model.NodeID(s.Get("id").Uint())
			c.Servers = append(c.Servers, Server{ID: id, Name: s.Get("name").Str, Address: s.Get("address").Str})
		}
	case "index":
		c.Index = d.index()
	case "command":
		c.Command = d.index()
	case "term":
		c.Term = d.term()
	case "role":
		c.Role, _ = model.RoleByName(d.optionalName()) // a fork may have other roles
	case "size":
		c.Size = d.number()
	case "anonymous":
		c.IsAnonymous = d.flag()
	case "teardown":
		c.isTeardown = d.flag()
	}
}

func (s *scanner) id() model.NodeID   { return model.NodeID(s.number()) }
func (s *scanner) index() model.Index { return model.Index(s.number()) }
func (s *scanner) term() model.Term   { return model.Term(s.number()) }

func readNumbers[T ~uint64](s *scanner) (list []T) {
	s.expect('[')
	for s.hasItem() {
		list = append(list, T(s.number()))
	}
	return list
}

func (d *decoder) state() *State {
	s := &d.call.state
	d.expect('[')
	s.Role, _ = model.RoleByName(d.name()) // a fork may have other roles
	s.Term = d.term()
	s.Vote = d.id()
	s.Lead = d.id()
	s.Commit = d.index()
	s.Applied = d.index()
	s.Persisted = d.index()
	s.Last = d.index()
	s.Unstable = d.number()
	s.Queued = d.number()
	d.skipItems()
	return s
}

func (d *decoder) readHardState() HardState {
	d.expect('[')
	h := HardState{Term: d.term(), Vote: d.id(), Commit: d.index()}
	d.skipItems()
	return h
}

func (d *decoder) conf() (c Conf) {
	d.expect('[')
	c.Voters = readNumbers[model.NodeID](&d.scanner)
	c.Learners = readNumbers[model.NodeID](&d.scanner)
	c.Outgoing = readNumbers[model.NodeID](&d.scanner)
	d.expect(']')
	return c
}

func (d *decoder) snapshot() *Snapshot {
	if d.acceptWord("null") {
		return nil
	}

	d.expect('[')
	s := &Snapshot{Index: d.index(), Term: d.term(), Conf: d.conf()}
	if d.hasItem() { // older tracers leave out the data
		s.Size = d.number()
		s.Data = d.number()
		d.expect(']')
	}
	return s
}

func (d *decoder) entryList() []Entry {
	start := len(d.entries)
	d.expect('[')
	for d.hasItem() {
		d.expect('[')
		e := Entry{Index: d.index(), Term: d.term(), Type: model.EntryType(d.number()), Data: d.number(), Context: d.number()}
		d.expect(']')
		d.entries = append(d.entries, e)
	}
	return d.entries[start:]
}

func (d *decoder) progressList() []model.Progress {
	start := len(d.progress)
	d.expect('[')
	for d.hasItem() {
		d.expect('[')
		p := model.Progress{Peer: d.id(), Match: d.index(), Next: d.index()}
		p.State, _ = model.ProgressStateByName(d.name()) // a fork may have other states
		p.Paused = d.flag()
		d.expect(']')
		d.progress = append(d.progress, p)
	}
	return d.progress[start:]
}

func (d *decoder) messageList() []Message {
	start := len(d.messages)
	d.expect('[')
	for d.hasItem() {
		d.messages = append(d.messages, Message{})
		d.readMessage(&d.messages[len(d.messages)-1])
	}
	return d.messages[start:]
}

// readMessage sets all the fields of m that a trace has.
func (d *decoder) readMessage(m *Message) {
	d.expect('[')
	if d.peek() == '"' {
		m.Name = d.name()
	} else {
		m.Name = model.MessageType(d.number()).String()
	}
	m.Type = messageType(m.Name)
	m.From = d.id()
	m.To = d.id()
	m.Term = d.term()
	m.LogTerm = d.term()
	m.Index = d.index()
	m.Commit = d.index()
	m.CommitTerm = d.term()
	m.Reject = d.flag()
	m.Hint = d.index()
	m.Context = d.number()
	m.Log = d.entryList()
	m.Metadata = d.snapshot()
	d.expect(']')

	m.Entries = uint64(len(m.Log))
	m.Key = m.hashFields()
}

// forkedType stands for the types of messages that a fork of the library has added.
const forkedType model.MessageType = 255

func messageType(name string) model.MessageType {
	if t, isKnown := model.MessageTypeByName(name); isKnown {
		return t
	}
	return forkedType
}
