package calltrace

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/errclass"
	"github.com/raftdiag/raftdiag/model"
)

// mostUnsent is how many lists of messages of one instance may wait to be taken, and how many Readys to be stored.
const mostUnsent = 64

// readyState is what a converter keeps for a library with a Ready loop.
type readyState struct {
	unemittedConf *Conf
	lastWrite     write
	asyncWrites   []write        // not yet stored
	refusing      []model.NodeID // see convertRefusal
	unsent        Recent[access, []Message]
}

// A write is what a Ready asks the program to store. It outlasts its call, and so has copies.
type write struct {
	number       uint64
	entries      entryRun
	snapshot     *Snapshot
	hardState    HardState
	hasHardState bool
}

// An entryRun is what the events say about a list of entries.
type entryRun struct {
	last  Entry
	count uint64
}

func runOf(entries []Entry) entryRun {
	if len(entries) == 0 {
		return entryRun{}
	}
	return entryRun{entries[len(entries)-1], uint64(len(entries))}
}

// An access names a list of messages that the program may take.
type access struct {
	number  uint64
	isLight bool
	part    Part
}

// convert emits the events of a call into a library with a Ready loop.
func (v *converter) convert() {
	c := v.call
	v.convertWrites()

	switch c.Op {
	case New:
		v.convertCreation()
	case Drop:
		v.convertDrop()
	case Step:
		v.convertStep()
	case Propose, ProposeConfChange:
		v.convertProposal()
	case ReportSnapshot:
		v.emit(model.SnapshotReported, model.HasPeer|model.HasReject,
			event{Progress: model.Progress{Peer: c.Peer}, Message: header{Reject: c.HasFailed}})
	case ReportUnreachable:
		// Nothing else shows what the transport does, but it must not replace a refusal as the last error.
		if !c.Instance.HasAccessors() && !c.isAfterFileOf(c.Peer) && !slices.Contains(v.refusing, c.Peer) {
			v.emit(model.SendFailed, model.HasPeer|model.HasText,
				event{Progress: model.Progress{Peer: c.Peer}, Text: "the transport reported the peer unreachable"})
		}
	case Take, Borrow:
		v.convertAccess()
	}

	if c.State != nil {
		v.convertState(c.State)
	}
	if c.Panic != "" {
		v.emit(model.Panicked, model.HasText, event{Text: c.Panic})
	}
}

func (v *converter) convertCreation() {
	c, s := v.call, v.call.State
	if s == nil || c.Conf == nil {
		if c.Error != "" {
			v.emit(model.Misconfigured, model.HasText, event{Text: c.Error})
		}
		return
	}

	// A checkpoint is no restart. Its members and its role are emitted as changes.
	if c.IsCheckpoint {
		v.state.Applied = s.Applied
		return
	}

	v.state = *s
	v.emit(model.Booted, hardFields|model.HasApplied|model.HasFirst|model.HasLast|model.HasConfig, event{
		Message: header{Term: s.Term, Commit: s.Commit},
		Vote:    s.Vote,
		Applied: s.Applied,
		First:   c.First,
		Last:    c.Boot.Last,
		Config:  c.Conf.Config(),
	})
}

func (v *converter) convertDrop() {
	// Nodes that are dropped together are a shutdown of the test, and the drop of a replaced one follows its successor's boot.
	c := v.call
	isReplaced := c.Instance.ended.isBefore(c.moment())
	if c.IsOutlived && !isReplaced && !c.IsPanicking {
		v.emit(model.Stopped, 0, event{})
	}
}

func (v *converter) convertStep() {
	c, m := v.call, v.call.Message
	if m.From == 0 || m.From == c.Instance.ID { // a local message
		return
	}

	v.emitMessage(model.Received, m)
	if c.Error != "" {
		v.emitMessage(model.StepFailed, m)
	}
}

// convertRefusal passes on the one error of the probes that tells a dead process from a file that was copied early.
func (v *converter) convertRefusal(r *Record) {
	i := slices.IndexFunc(r.Errors, func(e OwnError) bool { return errclass.Trouble(e.Text) == model.Refused })
	if i < 0 || r.IsInbound {
		return
	}
	v.call = new(*r.Call)
	v.call.Instance = r.Of

	for j, h := range r.Headers {
		isFirst := !slices.ContainsFunc(r.Headers[:j], func(o Header) bool { return o.To == h.To })
		if isFirst && (v.call.isAfterFileOf(h.To) || v.isLastNewsOf(h.To)) {
			v.emit(model.SendFailed, model.HasPeer|model.HasText, event{Progress: model.Progress{Peer: h.To}, Text: r.Errors[i].Text})
			if !slices.Contains(v.refusing, h.To) {
				v.refusing = append(v.refusing, h.To)
			}
		}
	}
}

// isLastNewsOf reports whether a peer is neither heard nor commits after the current call. In a window, no message may relate its
// clock, so the end of its file can seem to be later.
func (v *converter) isLastNewsOf(id model.NodeID) bool {
	n := v.call.Instance
	peer := n.Cluster.latest[id]
	return n.IsResumed() && peer != nil && n.lastHeard[id] < v.call.Time && peer.Commit <= v.state.Commit
}

func (v *converter) convertProposal() {
	// Only a leader appends a proposal. A follower forwards it, so its index is unknown.
	c, s := v.call, v.call.State
	if c.Error == "" && s != nil && s.Role == model.Leader {
		v.emit(model.Proposed, entryFields, event{Message: header{Index: s.Last, Term: s.Term}})
		return
	}

	v.emit(model.Proposing, 0, event{})
	if c.Error != "" {
		v.emit(model.ProposalDropped, model.HasText, event{Text: c.Error})
	}
}

// convertAccess hands messages over when they are taken, or first borrowed by a program that never takes any.
func (v *converter) convertAccess() {
	c := v.call
	if c.Op == Borrow && c.Instance.TakesMessages {
		return
	}

	key := access{c.Number, c.IsLight, c.Part}
	messages := v.unsent.Get(key)
	for i := range messages {
		v.emitMessage(model.HandedOver, &messages[i])
	}
	if messages != nil {
		v.unsent.Put(key, nil)
	}
}

func (v *converter) emitMessage(kind model.Kind, m *Message) {
	if v.skip(1) {
		return
	}

	e := event{Message: m.Message}
	set := model.Sent.Info().Fields &^ (model.HasEntryTerm | model.HasSnapshot)
	if len(m.Log) > 0 {
		e.EntryTerm = m.Log[len(m.Log)-1].Term
		set |= model.HasEntryTerm
	}
	if m.Metadata != nil {
		e.Snapshot = m.Metadata.Index
		set |= model.HasSnapshot
	}
	if kind == model.StepFailed {
		e.Text = v.call.Error
		set |= model.HasText
	}
	v.emit(kind, set, e)
}

// convertWrites emits what a Ready has stored, once the program advances it or reports it as persisted.
func (v *converter) convertWrites() {
	switch c := v.call; c.Op {
	case Advance, AdvanceAppend, AdvanceAsync:
		if c.Number == v.lastWrite.number {
			v.emitStored(v.lastWrite)
		}
	case Persisted:
		for len(v.asyncWrites) > 0 && v.asyncWrites[0].number <= c.Number {
			v.emitStored(v.asyncWrites[0])
			v.asyncWrites = v.asyncWrites[1:]
		}
	case Ready:
		if c.Instance.IsAsync && (len(c.Entries) > 0 || c.Snapshot != nil) {
			newest := v.asyncWrites[max(len(v.asyncWrites)-mostUnsent, 0):]
			v.asyncWrites = append(newest, writeOf(c))
		}
	}
}

func writeOf(ready *Call) write {
	w := write{number: ready.Number, entries: runOf(ready.Entries), snapshot: ready.Snapshot}
	if h := ready.HardState; h != nil {
		w.hardState, w.hasHardState = *h, true
	}
	return w
}

// emitStored leaves out the parts of w that Storage's own answer contradicts.
func (v *converter) emitStored(w write) {
	c := v.call
	isStored := func(i model.Index) bool { return c.StoredLog == nil || c.StoredLog.Last >= i }

	if s := w.snapshot; s != nil && isStored(s.Index) {
		v.emit(model.SnapshotInstalled, entryFields, event{Message: header{Index: s.Index, Term: s.Term}})
	}

	switch last := w.entries.last; {
	case w.entries.count == 0:
	case isStored(last.Index):
		v.emit(model.Appended, entryFields|model.HasCount, event{Message: header{Index: last.Index, Term: last.Term}, Count: w.entries.count})
	case c.Op != Persisted && c.State != nil && c.State.Unstable == 0:
		// The log now ends where Storage does. State.Last is recorded without reading Storage, and still counts the entries.
		v.emit(model.LogRow, model.HasLast, event{Last: c.StoredLog.Last})
	}

	if h := w.hardState; w.hasHardState && c.StoredHardState != nil && *c.StoredHardState == h {
		v.emit(model.HardStateSaved, hardFields, event{Message: header{Term: h.Term, Commit: h.Commit}, Vote: h.Vote})
	}
}

// convertState emits what has changed up to s, and the work that the call has returned.
func (v *converter) convertState(s *State) {
	c := v.call
	applied := max(s.Applied, v.state.Applied)
	v.convertConf()

	// A Node without voters has no Ready, and would keep its role from before the restart.
	isIdleRestart := c.Op == New && c.Instance.Previous != nil && !c.Instance.HasAccessors()
	hasChanged := s.Role != v.state.Role || s.Term != v.state.Term
	if (c.Op == Ready || isIdleRestart || hasChanged) && !v.skip(1) {
		v.emit(model.State, hardFields|model.HasRole|model.HasLead|model.HasApplied|model.HasLast,
			event{Message: header{Term: s.Term, Commit: s.Commit}, Vote: s.Vote, Role: s.Role, Lead: s.Lead, Applied: applied, Last: s.Last})
	}

	if c.Op == Ready {
		v.convertReady(s, applied)
	}
	v.convertMessages(Messages)
	v.convertMessages(PersistedMessages)
	v.convertCommitted()

	// Unless the program reports it, the applied index lags until the next Ready, which would look like a blocked state machine.
	if n := len(c.Committed); n > 0 && !c.Instance.reportsApplied {
		applied = c.Committed[n-1].Index
	}
	if applied > v.state.Applied {
		v.emit(model.Applied, model.HasIndex, event{Message: header{Index: applied}})
	}

	v.state = *s
	v.state.Applied = applied
}

// convertConf holds back the membership of a muted call, without which the timeline would not know the voters.
func (v *converter) convertConf() {
	c := v.call
	isInBoot := c.Op == New && !c.IsCheckpoint && !v.isMuted
	if c.Conf != nil && !isInBoot {
		v.unemittedConf = c.Conf
	}

	if v.unemittedConf != nil && !v.isMuted {
		v.emit(model.ConfigChanged, model.HasConfig, event{Config: v.unemittedConf.Config()})
		v.unemittedConf = nil
	}
}

func (v *converter) convertReady(s *State, applied model.Index) {
	c := v.call
	v.lastWrite = writeOf(c)

	if !v.skip(2 + len(c.Progress)) {
		// This comes first, or a timeline adds the entries of the first Ready to a last index that already has them.
		v.emit(model.LogRow, model.HasLast|model.HasCommit|model.HasApplied|model.HasUnstable,
			event{Message: header{Commit: s.Commit}, Last: s.Last, Applied: applied, Unstable: s.Unstable})
		v.emit(model.Ready, model.HasEntries|model.HasCount|model.HasImmediate|model.HasPersisted, event{
			Message:   header{Entries: uint64(len(c.Entries))},
			Count:     uint64(len(c.Committed)),
			Immediate: uint64(len(c.Messages)),
			Persisted: uint64(len(c.PersistedMessages)),
		})

		const progressFields = model.HasPeer | model.HasMatch | model.HasNext | model.HasProgressState | model.HasPaused
		for _, p := range c.Progress {
			v.emit(model.ProgressRow, progressFields, event{Progress: p})
		}
	}

	if c.Snapshot != nil {
		v.emit(model.SnapshotReceived, entryFields, event{Message: header{Index: c.Snapshot.Index, Term: c.Snapshot.Term}})
	}
}

func (v *converter) convertMessages(part Part) {
	c := v.call
	messages := c.MessagesOf(part)
	for i := range messages {
		v.emitMessage(model.Sent, &messages[i])
	}

	if len(messages) > 0 && c.Instance.HasAccessors() {
		v.unsent.Put(access{number: c.Number, isLight: c.Op != Ready, part: part}, copyMessages(messages))
	}
}

func copyMessages(messages []Message) []Message {
	copies := slices.Clone(messages)
	for i := range copies {
		copies[i].Log = slices.Clone(copies[i].Log)
	}
	return copies
}

func (v *converter) convertCommitted() {
	entries := v.call.Committed
	if len(entries) == 0 || v.skip(1+len(entries)) {
		return
	}

	v.emit(model.Committed, model.HasFirst|model.HasLast|model.HasCount,
		event{First: entries[0].Index, Last: entries[len(entries)-1].Index, Count: uint64(len(entries))})
	for _, e := range entries {
		v.emit(model.EntryCommitted, entryFields|model.HasEntryType,
			event{Message: header{Index: e.Index, Term: e.Term}, EntryType: e.Type})
	}
}
