//go:build ignore

package hooks

import (
	"runtime"
	"strings"

	pb "go.etcd.io/raft/v3/raftpb"
)

// A raftdiagSaved is the raftdiagState of a node. Any goroutine may start a segment, so the runtime's lock guards it.
// It must not refer to the raft, which could then never be collected.
type raftdiagSaved struct {
	at, readyAt  raftdiagSite
	config, conf string // as fields; conf is empty until the node is created
	status       raftdiagStatus
	lastTerm     uint64 // 0 if unknown
	lastReady    uint64
	openReadys   [16]uint64 // the numbers of the oldest, then zeros
	follower     *raftdiagFollower
	usedIndex    uint64 // of the newest command whose data the program has read
	usedPath     *raftdiagPath
	isUsedShared bool
}

// A raftdiagStatus is a calltrace.State.
type raftdiagStatus struct {
	role                             StateType
	term, vote, lead                 uint64
	commit, applied, persisted, last uint64
	unstableEntries, queuedMessages  uint64
}

func (b raftdiagJSON) status(s raftdiagStatus) raftdiagJSON {
	b = b.key("state").raw("[").name(s.role.String(), "State")
	return b.items(s.term, s.vote, s.lead, s.commit, s.applied, s.persisted, s.last, s.unstableEntries, s.queuedMessages).raw("]")
}

// write writes the call in progress, and saves the state that it has left. conf is empty unless the call may change it.
//
//go:norace
func (t *raftdiagTracer) write(status raftdiagStatus, conf string) {
	c, s, n := &t.call, t.saved, t.node
	t.followLog(status.last)
	line := n.appendCall(make(raftdiagJSON, 0, raftdiagLineSize), c.at, c.op, c.fields)

	raftdiagLock()
	defer raftdiagUnlock()
	n.write(line)
	n.noteLog(status.last, status.applied, t.isProposing)
	n.noteLeader(status.lead != None)

	s.status = status
	s.lastTerm = t.lastTerm
	if conf != "" {
		s.conf = conf
	}

	switch c.op {
	case "new":
		s.at = c.at
		s.follower = t.follower
	case "ready":
		s.readyAt = c.at
		s.lastReady = t.taken.number
		t.saveOpenReadys()
	case "advance":
		t.saveOpenReadys()
	}
}

// followLog notes the last term, and whether the node's newest proposal has reached its log. New entries are unstable at first, so
// Storage is not asked.
func (t *raftdiagTracer) followLog(last uint64) {
	u, before := &t.r.raftLog.unstable, t.saved.status.last
	if last != before || t.call.op == "step" { // an append may replace entries
		if term, ok := u.maybeTerm(last); ok {
			t.lastTerm = term
		}
	}

	if t.call.op == "propose" || t.call.op == "propose_conf_change" {
		t.isProposing = last == before
		t.forwarded = t.forwardedHash()
	}
	for i := last; t.isProposing && i > before && i >= u.offset; i-- {
		t.isProposing = t.forwarded != 0 && t.forwarded != raftdiagHash(u.entries[i-u.offset].GetData())
	}
}

// forwardedHash returns 0 unless the call in progress has passed a proposal on to the leader.
func (t *raftdiagTracer) forwardedHash() uint64 {
	if n := len(t.r.msgs); uint64(n) > t.saved.status.queuedMessages && t.r.msgs[n-1].GetType() == pb.MsgProp {
		if entries := t.r.msgs[n-1].GetEntries(); len(entries) > 0 {
			return raftdiagHash(entries[0].GetData())
		}
	}
	return 0
}

//go:norace
func (t *raftdiagTracer) saveOpenReadys() {
	open := &t.saved.openReadys
	*open = [len(open)]uint64{}
	if t.isNode && t.awaitsAdvance {
		open[0] = t.taken.number
	}
	for i := 0; i < len(t.openReadys) && i < len(open); i++ {
		open[i] = t.openReadys[i].number
	}
}

//go:norace
func (s *raftdiagSaved) writeCheckpoint(n *raftdiagNode) {
	if raftdiagIsProbed {
		n.file.writeCall(0, n.openRecord("probed").text("unread", raftdiagUnread))
	}
	if s.conf == "" {
		return
	}

	b := raftdiagJSON(s.config+s.conf).num("applied", s.status.applied).num("last", s.status.last)
	if s.lastTerm != 0 {
		b = b.num("last_term", s.lastTerm)
	}
	n.repeat(s.at, "new", b.num("number", s.lastReady).status(s.status))

	for _, number := range s.openReadys {
		if number != 0 {
			n.repeat(s.readyAt, "ready", raftdiagJSON(nil).num("number", number).status(s.status))
		}
	}

	if s.follower != nil {
		s.follower.writeKnownSites()
		s.follower.renewPaths()
	}

	// Without an example of a command that was read, a window within a blocked apply would look healthy.
	if s.usedPath != nil {
		b := n.openRecord("followed").key("commands").tuple(s.usedIndex).flag("shared", s.isUsedShared)
		n.file.writeCall(0, b.key("sites").raw("[").path(s.usedPath).raw("]"))
	}
}

// noteUse keeps that example. It precedes the line of an item.
//
//go:norace
func (f *raftdiagFollower) noteUse(item *raftdiagItem) {
	s := f.node.state.(*raftdiagSaved)
	if !item.key.isCommand || item.key.index < s.usedIndex {
		return
	}

	for p := item.path; p.parent != nil; p = p.parent {
		if strings.HasPrefix(p.site, "use ") {
			s.usedIndex = item.key.index
			s.usedPath = item.path
			s.isUsedShared = item.isShared
			return
		}
	}
}

// isOver reports whether nothing more is written about a node. In a test, the messages of a stopped node are still followed.
//
//go:norace
func (f *raftdiagFollower) isOver() bool {
	n := f.node
	return n.file.isEnded || n.file.isRecording && n.hasEnded() && f.pending == nil
}

// writeKnownSites repeats all that writeStepped has written.
//
//go:norace
func (f *raftdiagFollower) writeKnownSites() {
	for kind := int32(0); kind < 64; kind++ {
		var sites raftdiagJSON
		for known := f.stepped; known != nil; known = known.next {
			if known.types>>uint(kind)&1 != 0 {
				sites = sites.comma().quoted(known.site)
			}
		}

		if sites != nil {
			b := f.node.openRecord("followed").text("stepped", pb.MessageType_name[kind])
			f.node.file.writeCall(0, append(b.key("sites").raw("["), sites...).raw("]"))
		}
	}
}

// renewPaths starts a new tree before the rare paths of several days fill the old one. The items under way keep theirs.
//
//go:norace
func (f *raftdiagFollower) renewPaths() {
	if f.pathCount > raftdiagMostPaths/2 {
		f.root.child = nil
		f.pathCount = 0
	}
}

// A raftdiagLifetime shows when a RawNode, which has no Stop, is collected. The tracer is part of a cycle, and cannot have a finalizer.
type raftdiagLifetime struct{ node *raftdiagNode }

func raftdiagLifetimeOf(n *raftdiagNode) *raftdiagLifetime {
	l := &raftdiagLifetime{n}
	runtime.SetFinalizer(l, (*raftdiagLifetime).end)
	return l
}

//go:norace
func (l *raftdiagLifetime) end() {
	raftdiagLock()
	l.node.isCollected = true
	raftdiagUnlock()
}
