//go:build ignore

package hooks

import (
	pb "go.etcd.io/raft/v3/raftpb"

	"github.com/raftdiag/raftdiag/internal/trace/inject/host"
)

// A raftdiagTracer traces one RawNode or Node. Only the goroutine that may use the raft changes it, apart from callers.
type raftdiagTracer struct {
	node                       *raftdiagNode
	watch                      *raftdiagWatch
	follower                   *raftdiagFollower // nil in a program without probes
	saved                      *raftdiagSaved
	lifetime                   *raftdiagLifetime
	r                          *raft
	id                         uint64
	isNode, isAsync, readsBack bool

	call             raftdiagCall // in progress
	offered, taken   raftdiagWork
	awaitsAdvance    bool           // for taken
	unansweredWrites []raftdiagWork // asynchronous ones
	callers          raftdiagCallers

	lastTerm    uint64 // of the log; 0 if unknown
	isProposing bool   // its newest proposal is not in its log
	forwarded   uint64 // the hash of that; 0 if it was refused

	openReadys  []raftdiagOpenReady // of a RawNode, oldest first
	isLastEmpty bool                // the last Ready was left out, and is not advanced yet
}

type raftdiagCall struct {
	op      string // empty if there is none to write
	at      raftdiagSite
	fields  raftdiagJSON
	err     error
	hasConf bool
}

// A raftdiagWork is what the tracer keeps of a Ready.
type raftdiagWork struct {
	number    uint64
	lastIndex uint64     // that it stores; 0 if none
	response  *[3]uint64 // term, index and log term of its MsgStorageAppendResp
	fields    raftdiagJSON
}

// newRaft takes the place of the library's function.
//
//inject:keep
func newRaft(c *Config) *raft {
	b := raftdiagJSON(nil).text("library", "etcd-raft").num("election_tick", uint64(c.ElectionTick)).flag("async", c.AsyncStorageWrites)
	saved := &raftdiagSaved{config: string(b)}
	n := raftdiagStart(c.ID, saved)
	if n == nil {
		return raftdiagNewRaft(c)
	}

	t := &raftdiagTracer{
		node:      n,
		watch:     n.watch("Ready"),
		saved:     saved,
		lifetime:  raftdiagLifetimeOf(n),
		id:        c.ID,
		isAsync:   c.AsyncStorageWrites,
		readsBack: host.Getenv("RAFTDIAG_NO_READ_BACK") == "",
	}

	// The call begins first, because the library panics on an invalid configuration.
	t.call = raftdiagCall{op: "new", at: raftdiagCaller(), fields: b.num("applied", c.Applied), hasConf: true}
	defer t.leave(nil)

	t.r = raftdiagNewRaft(c)
	t.r.raftdiag = t
	t.follower = raftdiagFollow(n)

	t.call.fields = t.call.fields.num("last", t.lastIndex())
	if first, _, term, ok := t.readLog(t.lastIndex()); ok {
		t.call.fields = t.call.fields.num("first", first).num("last_term", term)
		t.lastTerm = term
	}
	return t.r
}

func (t *raftdiagTracer) isRaw() bool { return t != nil && !t.isNode }

func (t *raftdiagTracer) begin(op string) {
	t.call = raftdiagCall{op: op, fields: t.call.fields[:0], hasConf: op == "apply_conf_change" || op == "bootstrap"}
	if t.isNode {
		t.call.at = t.callers.get(op)
	}
}

// leave is deferred, to end a call that may panic.
func (t *raftdiagTracer) leave(err *error) {
	if p := recover(); p != nil {
		if t.call.op == "" { // between two calls, a Node prepares its next Ready
			t.begin("ready")
		}
		t.node.call(t.call.at, t.call.op, t.call.fields.text("panic", raftdiagDescribe(p)))
		panic(p)
	}

	if err != nil {
		t.call.err = *err
	}
	t.end()
}

// end writes the call in progress, with the state that it has left.
func (t *raftdiagTracer) end() {
	c, r := &t.call, t.r
	if c.op == "" || r == nil {
		return
	}

	if c.err != nil {
		c.fields = c.fields.text("error", raftdiagDescribe(c.err))
	}
	conf := ""
	if c.hasConf {
		conf = string(raftdiagJSON(nil).key("conf").conf(r.trk.ConfState()))
	}
	status := t.status()
	c.fields = c.fields.raw(conf).status(status)

	t.write(status, conf)
	c.op = ""
}

func (t *raftdiagTracer) status() raftdiagStatus {
	r, l := t.r, t.r.raftLog
	return raftdiagStatus{
		role:            r.state,
		term:            r.Term,
		vote:            r.Vote,
		lead:            r.lead,
		commit:          l.committed,
		applied:         l.applied,
		persisted:       l.unstable.offset - 1,
		last:            t.lastIndex(),
		unstableEntries: uint64(len(l.nextUnstableEnts())),
		queuedMessages:  uint64(len(r.msgs)),
	}
}

// lastIndex does not ask Storage, which the program may have locked.
func (t *raftdiagTracer) lastIndex() uint64 {
	u := &t.r.raftLog.unstable
	return u.offset + uint64(len(u.entries)) - 1
}

// readLog returns the range of Storage and its term at an index.
// InitialState is never read back: the library calls it only once, so even MemoryStorage does not lock it.
func (t *raftdiagTracer) readLog(index uint64) (first, last, term uint64, ok bool) {
	if !t.readsBack {
		return 0, 0, 0, false
	}
	defer func() { _ = recover() }() // the program may have closed it

	storage := t.r.raftLog.storage
	first, err := storage.FirstIndex()
	if err == nil {
		last, err = storage.LastIndex()
	}

	// Storage.Term is defined only from FirstIndex-1 to LastIndex, and some implementations panic outside that range.
	if err == nil && index > 0 && first <= index+1 && index <= last {
		term, err = storage.Term(index)
	}

	// ErrUnavailable says that the entry is missing. Any other error, such as a concurrent compaction, proves nothing.
	return first, last, term, err == nil || err == ErrUnavailable
}

// noteStored adds the Ready that the program claims to have stored. Storage is comparable only if no other Ready has followed.
func (t *raftdiagTracer) noteStored(w raftdiagWork) {
	t.call.fields = t.call.fields.num("number", w.number)
	if w.lastIndex == 0 || w.number != t.taken.number {
		return
	}

	if first, last, term, ok := t.readLog(w.lastIndex); ok {
		t.call.fields = t.call.fields.num("stored_for", w.number).key("stored_log").tuple(first, last, term)
	}
}

func (t *raftdiagTracer) beginReport(op string, peer uint64, hasFailed bool) {
	t.begin(op)
	t.call.fields = t.call.fields.num("peer", peer).flag("failed", hasFailed)
}

// opOf returns the operation that a message stands for. A Node passes most calls to its goroutine as messages.
func (t *raftdiagTracer) opOf(m *pb.Message) string {
	// A proposal or a read that a follower has forwarded has a recipient, and is a step like any other.
	isOwn := m.GetTo() == None
	entries := m.GetEntries()

	switch name := raftdiagTypeOf(m); {
	case name == "MsgStorageAppendResp":
		return "persisted"
	case name == "MsgStorageApplyResp":
		return "advance_apply"
	case name == "MsgHup":
		return "campaign"
	case name == "MsgUnreachable":
		return "report_unreachable"
	case name == "MsgSnapStatus":
		return "report_snapshot"
	case name == "MsgTransferLeader" && m.GetTerm() == 0:
		return "transfer_leader"
	case name == "MsgReadIndex" && isOwn:
		return "read_index"
	case name == "MsgProp" && isOwn && len(entries) > 0 && entries[0].GetType() != pb.EntryNormal:
		return "propose_conf_change"
	case name == "MsgProp" && isOwn:
		return "propose"
	case m.GetFrom() == t.id && m.GetTo() == t.id: // a node acknowledges its own writes and votes, without the transport
		return "step_own"
	}
	return "step"
}

func (t *raftdiagTracer) beginStep(m *pb.Message) {
	switch op := t.opOf(m); op {
	case "report_unreachable", "report_snapshot", "transfer_leader":
		t.beginReport(op, m.GetFrom(), m.GetReject())
	case "step":
		t.follower.step(raftdiagAddress(m))
		t.begin(op)
		t.call.fields = t.call.fields.key("message").message(m)
		t.call.hasConf = m.GetType() == pb.MsgSnap
	case "persisted":
		t.begin(op)
		for i, w := range t.unansweredWrites {
			if *w.response == [3]uint64{m.GetTerm(), m.GetIndex(), m.GetLogTerm()} {
				t.noteStored(w)
				t.unansweredWrites = t.unansweredWrites[i+1:] // the program must store writes in order, so earlier ones are done
				break
			}
		}
	default:
		t.begin(op)
	}
}

// beginReady notes that the program has taken the offered Ready.
func (t *raftdiagTracer) beginReady() {
	t.follower.take()
	t.begin("ready")

	t.taken = raftdiagWork{number: t.taken.number + 1, lastIndex: t.offered.lastIndex, response: t.offered.response}
	t.call.fields = append(t.call.fields.flag("late", t.isNode).num("number", t.taken.number), t.offered.fields...)
	t.offered.fields = t.offered.fields[:0]

	t.awaitsAdvance = !t.isAsync
	if len(t.unansweredWrites) == raftdiagMostOpen {
		t.unansweredWrites = t.unansweredWrites[1:]
	}
	if t.taken.response != nil {
		t.unansweredWrites = append(t.unansweredWrites, t.taken)
	}

	// A Node's loop must keep ticking. A RawNode may be left alone once its Ready is advanced.
	if t.awaitsAdvance || t.isNode {
		t.watch.begin()
	}
}

func (t *raftdiagTracer) beginAdvance() {
	t.begin("advance")
	if t.awaitsAdvance {
		t.noteStored(t.taken)
	}

	t.awaitsAdvance = false
	if t.isNode {
		t.watch.begin()
	} else {
		t.watch.end()
	}
}
