//go:build ignore

package hooks

import (
	"reflect"
	"runtime"
	"sort"
)

// A raftdiagTracer traces one Raft. The methods of a nil tracer write nothing.
type raftdiagTracer struct {
	node        *raftdiagNode
	saved       *raftdiagSaved
	at          raftdiagSite // of NewRaft
	identity    raftdiagJSON
	watches     [len(raftdiagWatched)]*raftdiagWatch
	isCreated   bool
	lastCommand uint64 // the index of the last one queued for the FSM; only the main loop uses it

	// Guarded by raftdiagLock.
	isShutDown bool
	openCalls  int // watched ones
}

// NewRaft takes the place of the library's function.
//
//inject:keep
func NewRaft(conf *Config, fsm FSM, logs LogStore, stable StableStore, snaps SnapshotStore, trans Transport) (r *Raft, err error) {
	var node *raftdiagNode
	saved := &raftdiagSaved{}
	if conf != nil && !raftdiagIsInspected(conf) {
		node = raftdiagStart(raftdiagID(conf.LocalID), saved)
	}
	if node == nil {
		return raftdiagNewRaft(nil, conf, fsm, logs, stable, snaps, trans)
	}

	t := &raftdiagTracer{node: node, saved: saved, at: raftdiagCaller()}
	t.identity = t.identity.text("library", "hashicorp-raft").text("name", string(conf.LocalID))
	for i, method := range raftdiagWatched {
		t.watches[i] = node.watch(method)
	}

	// A start that fails or panics is traced as a node that ends at once.
	defer func() {
		if r != nil {
			return
		}

		if !t.isCreated {
			t.call(t.at, "new", t.identity)
		}
		t.call(t.at, "start", raftdiagJSON(nil).flag("failed", true).failure(err))
		t.role(Shutdown)
	}()
	return raftdiagNewRaft(t, conf, fsm, logs, stable, snaps, trans)
}

// raftdiagIsInspected reports whether GetConfiguration creates the node, which then never runs.
func raftdiagIsInspected(c *Config) bool { return c.skipStartup }

// raftdiagID returns the node ID for a server ID. In a trace, 0 means none, so node 0 is model.NodeZero.
func raftdiagID(id ServerID) uint64 {
	if n, _ := raftdiagNumber(id); n != 0 {
		return n
	}
	return 1<<64 - 1<<16
}

func (r *Raft) raftdiagCreated(t *raftdiagTracer) {
	if t == nil {
		return
	}
	r.raftdiag = t
	t.isCreated = true

	last, lastTerm := r.getLastLog()
	b := t.identity.text("address", string(r.localAddr))
	facts := raftdiagFacts{text: string(b), term: r.getCurrentTerm(), index: last, logTerm: lastTerm}
	t.write(t.at, "new", b.initialState(facts.term, last, lastTerm), facts)
}

// initialState adds the end of the log, and a calltrace.State, of which a new node has only the role, the term and the last index.
func (b raftdiagJSON) initialState(term, last, lastTerm uint64) raftdiagJSON {
	const voteToPersisted, unstableAndQueued = ",0,0,0,0,0,", ",0,0"
	b = b.num("last", last).num("last_term", lastTerm).key("state").raw(`["Follower",`).uint(term)
	return b.raw(voteToPersisted).uint(last).raw(unstableAndQueued).raw("]")
}

// raftdiagStarted follows the restore of the snapshot and the configuration.
func (r *Raft) raftdiagStarted() {
	t := r.raftdiag
	if t == nil {
		return
	}

	index, term := r.getLastSnapshot()
	servers := raftdiagServers(r.configurations.latest)
	t.write(t.at, "start", servers.num("index", index), raftdiagFacts{text: string(servers), index: index, logTerm: term})
	t.call(t.locate(r.logs, "GetLog"), "declare", raftdiagJSON(nil).text("method", "LogStore.GetLog"))

	// The function BootstrapCluster runs before NewRaft, and leaves exactly entry 1 of term 1.
	if r.getCurrentTerm() == 1 && r.getLastIndex() == 1 {
		at, ok := raftdiagFindBootstrap(r.logs)
		if !ok {
			at = t.at
		}
		t.call(at, "bootstrap", raftdiagServers(r.configurations.latest))
		t.note("bootstrapped", nil)
	}
}

// raftdiagBootstraps has the latest calls of the function BootstrapCluster, which precede their nodes, by the address of the store.
// Its size is prime because addresses are aligned. A collision loses only the location of a call.
var raftdiagBootstraps [61]struct {
	store uintptr
	at    raftdiagSite
}

func raftdiagAddress(store LogStore) (address uintptr, slot int) {
	if v := reflect.ValueOf(store); v.Kind() == reflect.Ptr {
		address = v.Pointer()
	}
	return address, int(address % uintptr(len(raftdiagBootstraps)))
}

//go:norace
func raftdiagNoteBootstrap(store LogStore, at raftdiagSite) {
	address, i := raftdiagAddress(store)

	raftdiagLock()
	defer raftdiagUnlock()
	raftdiagBootstraps[i].store = address
	raftdiagBootstraps[i].at = at
}

//go:norace
func raftdiagFindBootstrap(store LogStore) (raftdiagSite, bool) {
	address, i := raftdiagAddress(store)

	raftdiagLock()
	defer raftdiagUnlock()
	return raftdiagBootstraps[i].at, address != 0 && raftdiagBootstraps[i].store == address
}

// update counts watched calls and notes a shutdown. The watches outlast it while a call is open, since Shutdown waits for that call.
//
//go:norace
func (t *raftdiagTracer) update(opened int, shutsDown bool) {
	raftdiagLock()
	defer raftdiagUnlock()

	t.isShutDown = t.isShutDown || shutsDown
	t.openCalls += opened
	if t.isShutDown && t.openCalls == 0 {
		t.node.stop()
	}
}

func (t *raftdiagTracer) call(at raftdiagSite, op string, fields raftdiagJSON) {
	t.write(at, op, fields, raftdiagFacts{})
}

func (t *raftdiagTracer) note(op string, fields raftdiagJSON) { t.call(raftdiagSite{}, op, fields) }

func (t *raftdiagTracer) noteFacts(op string, fields raftdiagJSON, facts raftdiagFacts) {
	t.write(raftdiagSite{}, op, fields, facts)
}

func (t *raftdiagTracer) term(term uint64) {
	t.noteFacts("term", raftdiagJSON(nil).num("term", term), raftdiagFacts{term: term})
}

func (t *raftdiagTracer) commit(index uint64) {
	if t != nil {
		t.noteFacts("commit", raftdiagIndex(index), raftdiagFacts{index: index})
	}
}

func (t *raftdiagTracer) role(state RaftState) {
	if state != Shutdown {
		t.noteFacts("role", raftdiagJSON(nil).text("role", state.String()), raftdiagFacts{role: state})
	} else if t != nil {
		t.call(raftdiagCaller(), "drop", raftdiagJSON(nil).text("method", "Shutdown").flag("teardown", raftdiagIsUnwinding()))
		t.update(0, true)
	}
}

// raftdiagIsUnwinding reports whether the caller was deferred until t.Fatal, or is a cleanup of a test.
func raftdiagIsUnwinding() bool {
	stack := make([]uintptr, 64)
	frames := runtime.CallersFrames(stack[:runtime.Callers(2, stack)])
	for {
		f, hasMore := frames.Next()
		if f.Function == "runtime.Goexit" || f.Function == "testing.(*common).runCleanup" {
			return true
		}
		if !hasMore {
			return false
		}
	}
}

func (r *Raft) raftdiagConfigured() {
	servers, index := raftdiagServers(r.configurations.latest), r.configurations.latestIndex
	r.raftdiag.noteFacts("configuration", servers.num("index", index), raftdiagFacts{text: string(servers), index: index})
}

func raftdiagChange(c configurationChangeRequest) raftdiagJSON {
	method := c.command.String()
	if method == "AddStaging" { // older versions' name for what AddVoter requests
		method = "AddVoter"
	}

	b := raftdiagJSON(nil).text("method", method).num("peer", raftdiagID(c.serverID))
	return b.text("name", string(c.serverID)).text("address", string(c.serverAddress))
}

func (t *raftdiagTracer) changeMember(at raftdiagSite, c configurationChangeRequest) {
	t.call(at, "change_member", raftdiagChange(c))
}

func (t *raftdiagTracer) refuseChange(c configurationChangeRequest, err error) {
	t.note("change_member", raftdiagChange(c).failure(err))
}

func raftdiagServers(c Configuration) (b raftdiagJSON) {
	servers := c.Clone().Servers
	sort.Slice(servers, func(i, j int) bool { return raftdiagID(servers[i].ID) < raftdiagID(servers[j].ID) })

	// The lists are the voters, the learners, and the outgoing voters, which this library does not have.
	b = b.key("conf").raw("[")
	for _, isVoter := range []bool{true, false} {
		b = b.raw("[")
		for _, s := range servers {
			if isVoter == (s.Suffrage == Voter) {
				b = b.comma().uint(raftdiagID(s.ID))
			}
		}
		b = b.raw("],")
	}

	b = b.raw("[]]").key("servers").raw("[")
	for _, s := range servers {
		b = b.comma().raw(`{"id":`).uint(raftdiagID(s.ID)).text("name", string(s.ID)).text("address", string(s.Address)).raw("}")
	}
	return b.raw("]")
}

// logs adds a list of entries. A command has the type 0, a configuration 1, and any other entry no payload.
func (b raftdiagJSON) logs(entries []*Log) raftdiagJSON {
	b = b.raw("[")
	for _, e := range entries {
		if e == nil { // from a faulty transport
			continue
		}

		kind := ",0,"
		if e.Type == LogConfiguration {
			kind = ",1,"
		}
		b = b.comma().raw("[").uint(e.Index).raw(",").uint(e.Term).raw(kind).uint(raftdiagHash(e.Data)).raw(",0]")
	}
	return b.raw("]")
}

func (b raftdiagJSON) failure(err error) raftdiagJSON {
	if err == nil {
		return b
	}

	if text := raftdiagDescribe(err); text != "" {
		return b.text("error", text)
	}
	return b.text("error", "an error without a text")
}
