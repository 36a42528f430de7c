package calltrace

import (
	"encoding/binary"
	"time"

	"github.com/raftdiag/raftdiag/model"
)

// An unpacker reads what a packer has written. Its results do not refer to data.
type unpacker struct {
	*dictionary
	data []byte
	at   int
	room *room // for the parts of the next call
}

func (u *unpacker) isAtEnd() bool { return u.at == len(u.data) }

// number is binary.Uvarint without its checks, which lets the compiler inline it.
func (u *unpacker) number() (n uint64) {
	for shift := 0; ; shift += 7 {
		b := u.data[u.at]
		u.at++
		n |= uint64(b&0x7f) << (shift & 63)
		if b < 0x80 {
			return n
		}
	}
}

func (u *unpacker) id() model.NodeID   { return model.NodeID(u.number()) }
func (u *unpacker) index() model.Index { return model.Index(u.number()) }
func (u *unpacker) term() model.Term   { return model.Term(u.number()) }
func (u *unpacker) flag() bool         { return u.number() != 0 }

func (u *unpacker) take(size int) []byte {
	u.at += size
	return u.data[u.at-size : u.at]
}

func (u *unpacker) text() string { return string(u.take(int(u.number()))) }

func (u *unpacker) word() string {
	if n := u.number(); n != 0 {
		return u.words[n-1]
	}
	return u.text()
}

func (u *unpacker) site() *Site { return u.sites[u.number()-1] }

// makeList reads the length of a list, and returns one of that length. An empty list is nil.
func makeList[T any](u *unpacker) []T {
	if n := u.number(); n != 0 {
		return make([]T, n)
	}
	return nil
}

func unpackNumbers[T ~uint64](u *unpacker) []T {
	list := makeList[T](u)
	for i := range list {
		list[i] = T(u.number())
	}
	return list
}

// call fills in c, which must be zero. previous is the time of the call before it.
func (u *unpacker) call(c *Call, previous model.Stamp) {
	shape := u.number()
	c.isLate = shape&isLateBit != 0
	c.IsLight = shape&isLightBit != 0
	c.HasFailed = shape&hasFailedBit != 0
	c.IsPanicking = shape&isPanickingBit != 0
	c.IsPartial = shape&isPartialBit != 0
	c.IsPolling = shape&isPollingBit != 0
	c.IsCheckpoint = shape&isCheckpointBit != 0

	c.Time = previous + model.Stamp(u.number())
	c.node = u.id()
	c.Pos.Line = int64(u.number())
	if n := u.number(); n != 0 {
		c.Site = u.locations[n-1]
	}
	c.instance = u.number()
	c.Number = u.number()
	c.Op = Op(u.word())
	c.Work, c.Details, c.Trouble = &u.noWork, &u.noDetails, &u.noTrouble
	c.Arguments, c.Stored = &u.noArguments, &u.noStored

	if shape&hasState != 0 {
		c.State = &c.state
		u.state(c.State)
	}
	if shape&hasMessage != 0 {
		c.Message = &reserve(&u.room.messages, 1)[0]
		u.message(c.Message)
	}
	if shape&hasWork != 0 {
		c.Work = u.work()
	}
	if shape&hasArguments != 0 {
		c.Arguments = place(&u.room.arguments, Arguments{Method: u.word(), Part: Part(u.word()), Polls: u.number(), Peer: u.id()})
	}
	if shape&hasDetails != 0 {
		c.Details = u.details()
	}
	if shape&hasStored != 0 {
		c.Stored = u.stored()
	}
	if shape&hasConf != 0 {
		c.Conf = new(u.conf())
	}
	if shape&hasBoot != 0 {
		c.Boot = u.boot()
	}
	if shape&hasTrouble != 0 {
		c.Trouble = &Trouble{Error: u.text(), Panic: u.text(), Stacks: u.text(), Waited: time.Duration(u.number()), Goroutine: int(u.number())}
	}
	if shape&hasRaw != 0 {
		c.raw = u.text()
	}
	if shape&hasRecord != 0 {
		c.record = u.record()
	}
}

func (u *unpacker) state(s *State) {
	s.Role = model.Role(u.number())
	s.Term = u.term()
	s.Vote = u.id()
	s.Lead = u.id()
	s.Commit = u.index()
	s.Applied = u.index()
	s.Persisted = u.index()
	s.Last = u.index()
	s.Unstable = u.number()
	s.Queued = u.number()
}

func (u *unpacker) work() *Work {
	w := &reserve(&u.room.works, 1)[0]
	w.Messages = u.messages()
	w.PersistedMessages = u.messages()
	w.Entries = u.entries()
	w.Committed = u.entries()
	w.ReadStates = unpackNumbers[model.Index](u)
	w.HardState = u.hardState()
	w.Snapshot = u.snapshot()

	w.First = u.index()
	w.Progress = reserve(&u.room.progress, u.number())
	for i := range w.Progress {
		w.Progress[i] = model.Progress{Peer: u.id(), Match: u.index(), Next: u.index(),
			State: model.ProgressState(u.number()), Paused: u.flag()}
	}
	return w
}

func (u *unpacker) messages() []Message {
	list := reserve(&u.room.messages, u.number())
	for i := range list {
		u.message(&list[i])
	}
	return list
}

func (u *unpacker) message(m *Message) {
	*m = Message{Name: u.word()}
	m.Type = model.MessageType(u.number())
	m.From = u.id()
	m.To = u.id()
	m.Term = u.term()
	m.LogTerm = u.term()
	m.Index = u.index()
	m.Commit = u.index()
	m.CommitTerm = u.term()
	m.Reject = u.flag()
	m.Hint = u.index()
	m.Context = u.number()
	m.Log = u.entries()
	m.Entries = uint64(len(m.Log))
	m.Metadata = u.snapshot()
	m.Key = binary.LittleEndian.Uint64(u.take(8))
}

func (u *unpacker) entries() []Entry {
	list := reserve(&u.room.entries, u.number())
	for i := range list {
		list[i] = Entry{Index: u.index(), Term: u.term(), Type: model.EntryType(u.number()), Data: u.number(), Context: u.number()}
	}
	return list
}

func (u *unpacker) hardState() *HardState {
	if !u.flag() {
		return nil
	}
	return place(&u.room.hardStates, HardState{Term: u.term(), Vote: u.id(), Commit: u.index()})
}

func (u *unpacker) snapshot() *Snapshot {
	if !u.flag() {
		return nil
	}
	return &Snapshot{Index: u.index(), Term: u.term(), Size: u.number(), Data: u.number(), Conf: u.conf()}
}

func (u *unpacker) conf() (c Conf) {
	c.Voters = unpackNumbers[model.NodeID](u)
	c.Learners = unpackNumbers[model.NodeID](u)
	c.Outgoing = unpackNumbers[model.NodeID](u)
	return c
}

func (u *unpacker) stored() *Stored {
	s := place(&u.room.stored, Stored{StoredFor: u.number()})
	if u.flag() {
		s.StoredLog = &StoredLog{First: u.index(), Last: u.index(), Term: u.term()}
	}
	s.StoredHardState = u.hardState()
	if u.flag() {
		s.StoredConf = new(u.conf())
	}
	return s
}

func (u *unpacker) boot() *Boot {
	return &Boot{
		Library:      u.word(),
		Program:      u.word(),
		Thread:       u.text(),
		Test:         u.text(),
		Applied:      u.index(),
		Last:         u.index(),
		LastTerm:     u.term(),
		ElectionTick: int(u.number()),
		IsAsync:      u.flag(),
	}
}

func (u *unpacker) details() *Details {
	d := &reserve(&u.room.details, 1)[0]
	d.Name = u.word()
	d.Address = u.word()
	d.Index = u.index()
	d.Command = u.index()
	d.Term = u.term()
	d.Role = model.Role(u.number())
	d.Size = u.number()
	d.IsAnonymous = u.flag()
	d.isTeardown = u.flag()

	d.Servers = makeList[Server](u)
	for i := range d.Servers {
		d.Servers[i] = Server{ID: u.id(), Name: u.word(), Address: u.word()}
	}
	return d
}

func (u *unpacker) record() *Record {
	r := &Record{instance: u.number(), IsInbound: u.flag(), IsShared: u.flag(), Unidentified: u.number(), Stepped: u.word()}
	r.Commands = unpackNumbers[model.Index](u)

	r.Unread = makeList[string](u)
	for i := range r.Unread {
		r.Unread[i] = u.word()
	}

	r.Sites = makeList[*Site](u)
	for i := range r.Sites {
		r.Sites[i] = u.site()
	}

	r.Errors = makeList[OwnError](u)
	for i := range r.Errors {
		r.Errors[i].Text = u.text()
		if u.flag() {
			r.Errors[i].Site = u.site()
		}
	}

	r.Headers = makeList[Header](u)
	for i := range r.Headers {
		r.Headers[i] = Header{Type: model.MessageType(u.number()), From: u.id(), To: u.id(), Term: u.term(), LogTerm: u.term(),
			Index: u.index(), Commit: u.index(), Reject: u.flag(), Hint: u.index(), Entries: u.number(), Data: u.number()}
	}
	return r
}
