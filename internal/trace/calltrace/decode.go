package calltrace

import (
	"strings"
	"time"

	"github.com/tidwall/gjson"

	"github.com/raftdiag/raftdiag"
)

// decode reads the JSON object of a call, and reports whether it is well-formed. It ignores unknown keys.
func (c *Call) decode(raw string) bool {
	var boot Boot
	t := &tuples{}
	gjson.Parse(raw).ForEach(func(key, v gjson.Result) bool {
		t.rest = v.Raw
		if v.Type != gjson.Null {
			c.decodeField(key.Str, v.Str, t, &boot)
		}
		return !t.isMalformed
	})

	c.raw = raw
	if c.Op == New {
		c.Boot = new(boot)
	}
	return !t.isMalformed && c.Op != "" && (!c.Op.hasMessage() || c.Message != nil)
}

func (c *Call) decodeField(key, text string, t *tuples, boot *Boot) {
	switch key {
	case "pid":
		c.pid = t.number()
	case "instance":
		c.instance = t.number()
	case "op":
		c.Op = Op(text)
	case "method":
		c.Method = text
	case "error":
		c.Error = text
	case "panic":
		c.Panic = text
	case "state":
		c.State = t.state()
	case "conf":
		c.Conf = new(t.conf())
	case "library":
		boot.Library = text
	case "program":
		boot.Program = text
	case "thread":
		boot.Thread = text
	case "test":
		boot.Test = text
	case "applied":
		boot.Applied = t.index()
	case "last":
		boot.Last = t.index()
	case "last_term":
		boot.LastTerm = t.term()
	case "election_tick":
		boot.ElectionTick = int(min(t.number(), 1<<24)) // so that multiples of it fit an int
	case "message":
		c.Message = new(t.message())
	case "async":
		boot.IsAsync = t.flag()
	case "late":
		c.isLate = t.flag()
	case "waited_ms":
		c.Waited = time.Duration(t.number()) * time.Millisecond
	case "goroutine":
		c.Goroutine = int(t.number())
	case "stacks":
		c.Stacks = text
	case "polling":
		c.IsPolling = t.flag()
	case "partial":
		c.IsPartial = t.flag()
	case "polls":
		c.Polls = t.number()
	case "peer":
		c.Peer = t.id()
	case "failed":
		c.HasFailed = t.flag()
	case "panicking":
		c.IsPanicking = t.flag()
	case "number":
		c.Number = t.number()
	case "light":
		c.IsLight = t.flag()
	case "part":
		c.Part = Part(text)
	case "messages":
		c.Messages = list(t, t.message)
	case "persisted_messages":
		c.PersistedMessages = list(t, t.message)
	case "entries":
		c.Entries = list(t, t.entry)
	case "committed_entries":
		c.Committed = list(t, t.entry)
	case "read_states":
		c.ReadStates = list(t, t.index)
	case "hard_state":
		c.HardState = t.hardState()
	case "snapshot":
		c.Snapshot = t.snapshot()
	case "first":
		c.First = t.index()
	case "progress":
		c.Progress = list(t, t.progress)
	case "stored_for":
		c.StoredFor = t.number()
	case "stored_log":
		t.expect("[")
		c.StoredLog = &StoredLog{t.index(), t.index(), t.term()}
	case "stored_hard_state":
		c.StoredHardState = t.hardState()
	case "stored_conf":
		c.StoredConf = new(t.conf())
	default:
		c.Details.decodeField(key, text, t)
	}
}

// tuples reads nested JSON arrays of numbers, booleans and plain names, which make up most of a trace.
type tuples struct {
	rest        string
	hash        uint64 // of the values so far
	isMalformed bool
}

// accept consumes a token if it is next.
func (t *tuples) accept(token string) (ok bool) {
	for t.rest != "" && (t.rest[0] == ',' || t.rest[0] <= ' ') {
		t.rest = t.rest[1:]
	}
	t.rest, ok = strings.CutPrefix(t.rest, token)
	return ok
}

func (t *tuples) require(ok bool)     { t.isMalformed = t.isMalformed || !ok }
func (t *tuples) expect(token string) { t.require(t.accept(token)) }
func (t *tuples) mix(n uint64)        { t.hash = (t.hash ^ t.hash>>29 + n + 1) * 0x9e3779b97f4a7c15 }

func (t *tuples) number() (n uint64) {
	t.accept("")
	i := 0
	for ; i < len(t.rest) && t.rest[i]-'0' <= 9; i++ {
		n = 10*n + uint64(t.rest[i]-'0')
	}
	t.rest = t.rest[i:]
	t.require(i > 0)
	t.mix(n)
	return n
}

func (t *tuples) id() raftdiag.NodeID   { return raftdiag.NodeID(t.number()) }
func (t *tuples) index() raftdiag.Index { return raftdiag.Index(t.number()) }
func (t *tuples) term() raftdiag.Term   { return raftdiag.Term(t.number()) }

func (t *tuples) flag() bool {
	if t.accept("true") {
		t.mix(1)
		return true
	}
	t.expect("false")
	t.mix(0)
	return false
}

func (t *tuples) name() (name string) {
	t.expect(`"`)
	name, t.rest, _ = strings.Cut(t.rest, `"`)
	return name
}

func list[T any](t *tuples, item func() T) (items []T) {
	for t.expect("["); !t.isMalformed && !t.accept("]"); {
		items = append(items, item())
	}
	t.mix(uint64(len(items)))
	return items
}

func (t *tuples) hardState() *HardState {
	t.expect("[")
	return &HardState{t.term(), t.id(), t.index()}
}

func (t *tuples) state() *State {
	t.expect("[")
	s := &State{}
	s.Role, _ = raftdiag.RoleByName(t.name()) // a fork may have other roles
	s.Term, s.Vote, s.Lead, s.Commit, s.Applied = t.term(), t.id(), t.id(), t.index(), t.index()
	s.Persisted, s.Last, s.Unstable, s.Queued = t.index(), t.index(), t.number(), t.number()
	return s
}

func (t *tuples) entry() Entry {
	t.expect("[")
	defer t.expect("]")
	return Entry{t.index(), t.term(), raftdiag.EntryType(t.number()), t.number(), t.number()}
}

func (t *tuples) conf() Conf {
	t.expect("[")
	defer t.expect("]")
	return Conf{list(t, t.id), list(t, t.id), list(t, t.id)}
}

func (t *tuples) snapshot() *Snapshot {
	if t.accept("null") {
		return nil
	}

	t.expect("[")
	s := &Snapshot{Index: t.index(), Term: t.term(), Conf: t.conf()}
	hash := t.hash
	if !t.accept("]") {
		s.Size, s.Data = t.number(), t.number()
		t.hash = hash // it is the same message if the program sends the data separately
		t.expect("]")
	}
	return s
}

func (t *tuples) progress() raftdiag.Progress {
	t.expect("[")
	defer t.expect("]")
	p := raftdiag.Progress{Peer: t.id(), Match: t.index(), Next: t.index()}
	p.State, _ = raftdiag.ProgressStateByName(t.name())
	p.Paused = t.flag()
	return p
}

// forkedType stands for the types of messages that a fork of the library has added.
const forkedType raftdiag.MessageType = 255

func (t *tuples) message() (m Message) {
	t.expect("[")
	defer t.expect("]")

	t.accept("")
	if strings.HasPrefix(t.rest, `"`) {
		m.Name = t.name()
	} else {
		m.Name = raftdiag.MessageType(t.number()).String()
	}

	var isKnown bool
	if m.Type, isKnown = raftdiag.MessageTypeByName(m.Name); !isKnown {
		m.Type = forkedType
	}

	t.hash = 0
	t.mix(uint64(m.Type))
	m.From, m.To, m.Term, m.LogTerm, m.Index, m.Commit = t.id(), t.id(), t.term(), t.term(), t.index(), t.index()
	m.CommitTerm, m.Reject, m.Hint, m.Context = t.term(), t.flag(), t.index(), t.number()
	m.Log, m.Metadata = list(t, t.entry), t.snapshot()
	m.Entries, m.Key = uint64(len(m.Log)), t.hash
	return m
}
