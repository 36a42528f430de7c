package calltrace

import (
	"slices"

	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/phrase"
)

// TracerName is the tracer in the boot events that [Trace.Emit] derives.
const TracerName = "calltrace"

// MostEmitted is how many of a cluster's last calls become ordinary events. A timeline holds all of these in memory.
const MostEmitted = 40_000

// Finish joins the clusters, passes on the events that the calls imply, and returns notes for the report.
func (t *Trace) Finish() (notes []string) {
	t.Join(TestOfThread)
	t.Emit()
	if slices.ContainsFunc(t.Clusters, func(c *Cluster) bool { return c.Calls > MostEmitted }) {
		notes = append(notes, "the Ready contract was checked on all calls; H1 to H5 and the timeline cover the last "+
			phrase.Count(MostEmitted)+" of a cluster")
	}
	if slices.ContainsFunc(t.Clusters, func(c *Cluster) bool { return c.IsGuessed }) {
		notes = append(notes, "several clusters use the same node IDs, and some nodes were assigned by their order of creation")
	}
	return notes
}

// Emit passes the ordinary events that the calls imply to the functions that [Trace.Tap] was given.
// Each has the position of its call, and its cluster as its group.
func (t *Trace) Emit() {
	converters, seen := map[*Instance]*converter{}, map[*Cluster]int{}
	for c := range t.Calls() {
		n := c.Instance
		if converters[n] == nil {
			converters[n] = &converter{unsent: Recent[access, []Message]{Size: mostUnsent}}
		}
		seen[n.Cluster]++
		v := converters[n]
		v.call, v.isMuted = c, n.Cluster.Calls-seen[n.Cluster] >= MostEmitted
		v.convert()
		if c.Op == Drop {
			delete(converters, n)
		}
	}
}

// mostUnsent is how many lists of messages of one instance may wait to be taken.
const mostUnsent = 64

type access struct {
	number  uint64
	isLight bool
	part    Part
}

// A converter derives the events of one instance.
type converter struct {
	call    *Call
	isMuted bool
	state   State   // before the call
	conf    *Conf   // not yet emitted
	ready   *Call   // the last
	writes  []*Call // asynchronous Readys that are not yet stored
	unsent  Recent[access, []Message]
	event   raftdiag.Event
	seq     uint64 // of the last event, also if it was muted
	isNamed bool   // an event has named the tracer
	hashicorpState
}

type (
	event  = raftdiag.Event
	header = raftdiag.Message
)

const (
	hardFields  = raftdiag.HasTerm | raftdiag.HasVote | raftdiag.HasCommit
	entryFields = raftdiag.HasIndex | raftdiag.HasTerm
)

func (v *converter) emit(kind raftdiag.Kind, set raftdiag.Field, e event) {
	v.seq++
	if v.isMuted {
		return
	}

	c := v.call
	e.Kind, e.Set = kind, set
	e.Pos, e.Time = c.Pos, c.Time
	e.Node, e.Group = c.Instance.ID, c.Instance.Cluster.Name
	e.Trace.Seq = v.seq

	// The first event is the boot, unless that is muted, has failed or is missing.
	if !v.isNamed {
		e.Trace.Tracer = c.Instance.tracer()
		v.isNamed = true
	}

	v.event = e
	c.process.emit(&v.event)
}

// tracer describes the events of n. Those of hashicorp/raft are the ones that its adapter would write.
func (n *Instance) tracer() *raftdiag.Tracer {
	if n.IsHashicorp() {
		return &raftdiag.Tracer{Name: "hashicorptrace", Process: n.process.number}
	}
	return &raftdiag.Tracer{Name: TracerName, Process: n.process.number}
}

func (v *converter) emitMessage(kind raftdiag.Kind, m *Message) {
	e := event{Message: m.Message}
	set := raftdiag.Sent.Info().Fields &^ (raftdiag.HasEntryTerm | raftdiag.HasSnapshot)
	if len(m.Log) > 0 {
		e.EntryTerm, set = m.Log[len(m.Log)-1].Term, set|raftdiag.HasEntryTerm
	}
	if m.Metadata != nil {
		e.Snapshot, set = m.Metadata.Index, set|raftdiag.HasSnapshot
	}
	if kind == raftdiag.StepFailed {
		e.Text, set = v.call.Error, set|raftdiag.HasText
	}
	v.emit(kind, set, e)
}

func (v *converter) convert() {
	c := v.call
	if c.Instance.IsHashicorp() {
		v.convertHashicorp()
		return
	}

	v.convertWrites()
	switch c.Op {
	case New:
		v.convertCreation()
	case Drop:
		// Nodes that are dropped together are a shutdown of the test, and the drop of a replaced one follows its successor's boot.
		if isReplaced := c.Instance.ended.isBefore(c.moment()); c.IsOutlived && !isReplaced && !c.IsPanicking {
			v.emit(raftdiag.Stopped, 0, event{})
		}
	case Step:
		if m := c.Message; m.From != 0 && m.From != c.Instance.ID {
			v.emitMessage(raftdiag.Received, m)
			if c.Error != "" {
				v.emitMessage(raftdiag.StepFailed, m)
			}
		}
	case Propose, ProposeConfChange:
		// Only a leader appends a proposal. A follower forwards it, so its index is unknown.
		if s := c.State; c.Error == "" && s != nil && s.Role == raftdiag.Leader {
			v.emit(raftdiag.Proposed, entryFields, event{Message: header{Index: s.Last, Term: s.Term}})
		} else if v.emit(raftdiag.Proposing, 0, event{}); c.Error != "" {
			v.emit(raftdiag.ProposalDropped, raftdiag.HasText, event{Text: c.Error})
		}
	case ReportSnapshot:
		v.emit(raftdiag.SnapshotReported, raftdiag.HasPeer|raftdiag.HasReject,
			event{Progress: raftdiag.Progress{Peer: c.Peer}, Message: header{Reject: c.HasFailed}})
	case ReportUnreachable:
		if !c.Instance.HasAccessors() { // nothing else shows what the transport does
			v.emit(raftdiag.SendFailed, raftdiag.HasPeer|raftdiag.HasText,
				event{Progress: raftdiag.Progress{Peer: c.Peer}, Text: "the transport reported the peer unreachable"})
		}
	case Take, Borrow:
		key := (access{c.Number, c.IsLight, c.Part})
		if c.Op == Take || !c.Instance.TakesMessages {
			for _, m := range v.unsent.Get(key) {
				v.emitMessage(raftdiag.HandedOver, &m)
				v.unsent.Put(key, nil)
			}
		}
	}

	if c.State != nil {
		v.convertState(c.State)
	}
	if c.Panic != "" {
		v.emit(raftdiag.Panicked, raftdiag.HasText, event{Text: c.Panic})
	}
}

func (v *converter) convertCreation() {
	c := v.call
	if s := c.State; s != nil && c.Conf != nil {
		v.state = *s
		v.emit(raftdiag.Booted, hardFields|raftdiag.HasApplied|raftdiag.HasFirst|raftdiag.HasLast|raftdiag.HasConfig,
			event{Message: header{Term: s.Term, Commit: s.Commit}, Vote: s.Vote, Applied: s.Applied, First: c.First, Last: c.Boot.Last,
				Config: c.Conf.Config()})
	} else if c.Error != "" {
		v.emit(raftdiag.Misconfigured, raftdiag.HasText, event{Text: c.Error})
	}
}

// convertWrites emits what a Ready has stored, once the program advances it. Storage's own answer outranks that.
func (v *converter) convertWrites() {
	c, r := v.call, v.ready
	if r != nil && c.Number == r.Number && slices.Contains([]Op{Advance, AdvanceAppend, AdvanceAsync}, c.Op) {
		v.emitStored(r)
	}
	for ; c.Op == Persisted && len(v.writes) > 0 && v.writes[0].Number <= c.Number; v.writes = v.writes[1:] {
		v.emitStored(v.writes[0])
	}
	if c.Op == Ready && c.Instance.IsAsync && (len(c.Entries) > 0 || c.Snapshot != nil) {
		v.writes = append(v.writes[max(len(v.writes)-mostUnsent, 0):], c)
	}
}

func (v *converter) emitStored(r *Call) {
	c := v.call
	isStored := func(i raftdiag.Index) bool { return c.StoredLog == nil || c.StoredLog.Last >= i }
	if s := r.Snapshot; s != nil && isStored(s.Index) {
		v.emit(raftdiag.SnapshotInstalled, entryFields, event{Message: header{Index: s.Index, Term: s.Term}})
	}

	if n := len(r.Entries); n > 0 && isStored(r.Entries[n-1].Index) {
		e := r.Entries[n-1]
		v.emit(raftdiag.Appended, entryFields|raftdiag.HasCount, event{Message: header{Index: e.Index, Term: e.Term}, Count: uint64(n)})
	} else if n > 0 && c.Op != Persisted && c.State != nil && c.State.Unstable == 0 {
		// The log now ends where Storage does. State.Last is recorded without reading Storage, and still counts the entries.
		v.emit(raftdiag.LogRow, raftdiag.HasLast, event{Last: c.StoredLog.Last})
	}

	if h := r.HardState; h != nil && c.StoredHardState != nil && *c.StoredHardState == *h {
		v.emit(raftdiag.HardStateSaved, hardFields, event{Message: header{Term: h.Term, Commit: h.Commit}, Vote: h.Vote})
	}
}

func (v *converter) convertState(s *State) {
	c, applied := v.call, max(s.Applied, v.state.Applied)
	if c.Conf != nil && (c.Op != New || v.isMuted) {
		v.conf = c.Conf
	}
	if v.conf != nil && !v.isMuted {
		v.emit(raftdiag.ConfigChanged, raftdiag.HasConfig, event{Config: v.conf.Config()})
		v.conf = nil
	}

	// A Node without voters has no Ready, and would keep its role from before the restart.
	isIdleRestart := c.Op == New && c.Instance.Previous != nil && !c.Instance.HasAccessors()
	if c.Op == Ready || isIdleRestart || s.Role != v.state.Role || s.Term != v.state.Term {
		v.emit(raftdiag.State, hardFields|raftdiag.HasRole|raftdiag.HasLead|raftdiag.HasApplied|raftdiag.HasLast,
			event{Message: header{Term: s.Term, Commit: s.Commit}, Vote: s.Vote, Role: s.Role, Lead: s.Lead, Applied: applied, Last: s.Last})
	}
	if c.Op == Ready {
		v.convertReady(s)
	}

	for _, part := range []Part{Messages, PersistedMessages} {
		for _, m := range c.MessagesOf(part) {
			v.emitMessage(raftdiag.Sent, &m)
			v.unsent.Put(access{c.Number, c.Op != Ready, part}, c.MessagesOf(part))
		}
	}

	if n := len(c.Committed); n > 0 {
		v.emit(raftdiag.Committed, raftdiag.HasFirst|raftdiag.HasLast|raftdiag.HasCount,
			event{First: c.Committed[0].Index, Last: c.Committed[n-1].Index, Count: uint64(n)})
	}

	for _, e := range c.Committed {
		v.emit(raftdiag.EntryCommitted, entryFields|raftdiag.HasEntryType,
			event{Message: header{Index: e.Index, Term: e.Term}, EntryType: e.Type})
	}

	// Unless the program reports it, the applied index lags until the next Ready, which would look like a blocked state machine.
	if n := len(c.Committed); n > 0 && !c.Instance.reportsApplied {
		applied = c.Committed[n-1].Index
	}
	if applied > v.state.Applied {
		v.emit(raftdiag.Applied, raftdiag.HasIndex, event{Message: header{Index: applied}})
	}

	v.state = *s
	v.state.Applied = applied
}

func (v *converter) convertReady(s *State) {
	c := v.call
	v.ready = c

	// This comes first, or a timeline adds the entries of the first Ready to a last index that already has them.
	v.emit(raftdiag.LogRow, raftdiag.HasLast|raftdiag.HasCommit|raftdiag.HasApplied|raftdiag.HasUnstable,
		event{Message: header{Commit: s.Commit}, Last: s.Last, Applied: max(s.Applied, v.state.Applied), Unstable: s.Unstable})
	v.emit(raftdiag.Ready, raftdiag.HasEntries|raftdiag.HasCount|raftdiag.HasImmediate|raftdiag.HasPersisted,
		event{Message: header{Entries: uint64(len(c.Entries))}, Count: uint64(len(c.Committed)),
			Immediate: uint64(len(c.Messages)), Persisted: uint64(len(c.PersistedMessages))})

	for _, p := range c.Progress {
		v.emit(raftdiag.ProgressRow, raftdiag.HasPeer|raftdiag.HasMatch|raftdiag.HasNext|raftdiag.HasProgressState|raftdiag.HasPaused,
			event{Progress: p})
	}

	if c.Snapshot != nil {
		v.emit(raftdiag.SnapshotReceived, entryFields, event{Message: header{Index: c.Snapshot.Index, Term: c.Snapshot.Term}})
	}
}
