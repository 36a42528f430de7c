//go:build ignore

package hooks

// A raftdiagSaved is the raftdiagState of a node. Any goroutine may start a segment, so the runtime's lock guards it.
type raftdiagSaved struct {
	at, declaredAt    raftdiagSite
	identity, servers string // as fields; identity is empty until the node is created
	isStarted         bool
	role              RaftState
	term, commit      uint64
	last, lastTerm    uint64
	serversIndex      uint64

	storing             uint64 // the last index of a StoreLogs that has not returned
	applied             uint64
	dispatched, command uint64                       // of the last dispatch
	entered             [len(raftdiagWatched)]string // the fields of the calls that have not returned
}

// raftdiagFacts are the values in a line that a checkpoint needs. Each operation sets only its own.
type raftdiagFacts struct {
	index, logTerm, term, command uint64
	role                          RaftState
	text                          string // fields to repeat
	work                          int
	isWatched                     bool // the line is about work
	isFromLeader                  bool
}

// raftdiagLastOf returns the facts of a call that stores or applies entries.
func raftdiagLastOf(entries []*Log) (facts raftdiagFacts) {
	if n := len(entries); n > 0 && entries[n-1] != nil {
		facts.index = entries[n-1].Index
		facts.logTerm = entries[n-1].Term
	}
	return facts
}

// write writes a line, and saves its facts. After a shutdown it writes only the returns of watched calls.
//
//go:norace
func (t *raftdiagTracer) write(at raftdiagSite, op string, fields raftdiagJSON, facts raftdiagFacts) {
	if t == nil {
		return
	}
	n, s := t.node, t.saved
	line := n.appendCall(make(raftdiagJSON, 0, raftdiagLineSize), at, op, fields)

	raftdiagLock()
	defer raftdiagUnlock()
	if t.isShutDown && !(facts.isWatched && op == "return") {
		return
	}
	n.write(line)
	s.save(at, op, facts)

	last := s.last
	if s.storing > last { // only the line that enters the store has the entries, so the write waits from there
		last = s.storing
	}
	n.noteLog(last, s.applied, false)
	if facts.isFromLeader || s.role == Leader {
		n.noteLeader(true)
	} else if op == "leaderless" || op == "role" {
		n.noteLeader(false)
	}
}

//go:norace
func (s *raftdiagSaved) save(at raftdiagSite, op string, facts raftdiagFacts) {
	switch op {
	case "new":
		s.at = at
		s.identity = facts.text
		s.term = facts.term
		s.last, s.lastTerm = facts.index, facts.logTerm
	case "drop":
		s.identity = ""
	case "start":
		s.isStarted = true
		s.servers = facts.text
		s.saveSnapshot(facts)
	case "installed":
		s.saveSnapshot(facts)
	case "bootstrapped": // it stores entry 1 of term 1
		s.last, s.lastTerm = 1, 1
	case "declare":
		s.declaredAt = at
	case "configuration":
		s.servers = facts.text
		s.serversIndex = facts.index
	case "role":
		s.role = facts.role
	case "term":
		s.term = facts.term
	case "commit":
		s.commit = facts.index
	case "dispatch":
		s.dispatched = facts.index
		s.command = facts.command
	case "enter":
		s.entered[facts.work] = facts.text
		if facts.work == raftdiagStoring {
			s.storing = facts.index
		}
	case "return":
		s.saveReturn(facts)
	}

	// The entries after the last command bypass the FSM.
	if s.applied >= s.command && s.applied < s.dispatched {
		s.applied = s.dispatched
	}
}

//go:norace
func (s *raftdiagSaved) saveSnapshot(facts raftdiagFacts) {
	s.applied = facts.index
	if facts.index > s.last {
		s.last, s.lastTerm = facts.index, facts.logTerm
	}
}

//go:norace
func (s *raftdiagSaved) saveReturn(facts raftdiagFacts) {
	if facts.isWatched {
		s.entered[facts.work] = ""
	}
	if facts.work == raftdiagStoring {
		s.storing = 0
	}

	switch {
	case facts.index == 0: // the call has failed, or concerns no entries
	case facts.work == raftdiagStoring:
		s.last, s.lastTerm = facts.index, facts.logTerm
	case facts.index > s.applied:
		s.applied = facts.index
	}
}

//go:norace
func (s *raftdiagSaved) writeCheckpoint(n *raftdiagNode) {
	if s.identity == "" {
		return
	}
	var nowhere raftdiagSite
	n.repeat(s.at, "new", raftdiagJSON(raftdiagOwn(s.identity)).initialState(s.term, s.last, s.lastTerm))

	if s.isStarted {
		servers := raftdiagOwn(s.servers)
		n.repeat(s.at, "start", raftdiagJSON(servers).num("index", s.applied))
		n.repeat(s.declaredAt, "declare", raftdiagJSON(nil).text("method", "LogStore.GetLog"))
		n.repeat(nowhere, "configuration", raftdiagJSON(servers).num("index", s.serversIndex))
		n.repeat(nowhere, "term", raftdiagJSON(nil).num("term", s.term))
		n.repeat(nowhere, "role", raftdiagJSON(nil).text("role", s.role.String()))
		n.repeat(nowhere, "commit", raftdiagIndex(s.commit))
	}
	if s.dispatched > s.applied {
		n.repeat(nowhere, "dispatch", raftdiagIndex(s.dispatched).num("command", s.command))
	}

	for _, fields := range s.entered {
		if fields != "" {
			n.repeat(nowhere, "enter", raftdiagJSON(raftdiagOwn(fields)))
		}
	}
}
