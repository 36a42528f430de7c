// Package hashicorptrace traces a node of github.com/hashicorp/raft, v1.7.0 or later, for the raftdiag program.
// Call its NewRaft in place of the library's:
//
//	r, err := hashicorptrace.NewRaft(config, fsm, logs, stable, snapshots, transport, nil)
//
// It wraps the transport, the stores and the FSM. Pipelining, pre-vote, the heartbeat fast path and the other
// optional interfaces work as they do without it. No payload is logged.
//
// raftdiag identifies nodes by number. The server IDs "3", "n3", "node3" and "server-3" are node 3. Any other ID
// is hashed in the trace, and reports show its text.
//
// To show what clients see, call [Proposing], [ProposalDone] and [ProposalFailed].
//
// In a test, call rafttrace.Test first.
package hashicorptrace

import (
	"hash/fnv"
	"io"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/raftdiag/raftdiag/rafttrace/internal/sink"
)

// NewRaft is raft.NewRaft with tracing.
//
// output receives the JSON lines. nil is the trace of the running rafttrace.Test, or else standard error.
// With io.Discard nothing is wrapped.
func NewRaft(conf *raft.Config, fsm raft.FSM, logs raft.LogStore, stable raft.StableStore, snaps raft.SnapshotStore,
	trans raft.Transport, output io.Writer) (*raft.Raft, error) {
	id, isHashed := number(conf.LocalID)
	name := ""
	if isHashed {
		name = string(conf.LocalID)
	}

	t := &tracer{log: sink.Open(output, id, name), id: id, lastRole: "Follower",
		rpcs: make(chan raft.RPC), stopped: make(chan struct{})}
	if t.log == nil {
		return raft.NewRaft(conf, fsm, logs, stable, snaps, trans)
	}

	t.boot(logs, stable, snaps)
	r, err := raft.NewRaft(conf, t.wrapFSM(fsm), t.wrapLogs(logs), stableStore{stable, t}, snapshotStore{snaps, t}, t.wrapTransport(trans))
	if err != nil {
		t.log.Stop()
		return nil, err
	}

	t.raft.Store(r)
	tracers.Store(r, t)
	r.RegisterObserver(raft.NewObserver(nil, false, t.observe))
	restored := r.GetConfiguration().Configuration()
	addConfig(t.log.Begin().Event("config"), restored).Flush()
	go t.relay(trans.Consumer())
	go t.watchLeader(r, conf.HeartbeatTimeout/2)
	return r, nil
}

// A tracer is the state that the wrappers of one node share.
type tracer struct {
	log  *sink.Log
	id   uint64
	term atomic.Uint64
	raft atomic.Pointer[raft.Raft] // nil until raft.NewRaft returns

	createdSnapshot, openedSnapshot atomic.Uint64 // their indexes

	logsClients atomic.Bool // the program calls Proposing, so a stored command is no further write

	rpcs    chan raft.RPC
	stopped chan struct{}
	stop    sync.Once

	// Guarded by the log's batch.
	progress
	lastRole   string
	proposedIn uint64 // the last term in which it appended an entry as the leader
}

// boot traces the restored state. It leaves out what cannot be read: raft.NewRaft reports that error.
func (t *tracer) boot(logs raft.LogStore, stable raft.StableStore, snaps raft.SnapshotStore) {
	term, termErr := stable.GetUint64([]byte(currentTermKey))
	last, lastErr := logs.LastIndex()
	snapshots, listErr := snaps.List()
	t.term.Store(term)
	t.bypassing = map[uint64]bool{}
	if len(snapshots) > 0 {
		t.applied = snapshots[0].Index
	}

	// The FSM never reports entries that bypass it, so those at the end of the restored log would look unapplied.
	for e, i := new(raft.Log), last; i > t.applied && logs.GetLog(i, e) == nil && e.Type != raft.LogCommand; i-- {
		t.noteStored(e)
	}

	last = max(last, t.applied)
	b := t.log.Begin().Event("boot").Word("tracer", "hashicorptrace")
	if termErr == nil || termErr.Error() == "not found" { // the library's test for a new store
		b.Num("term", term)
	}
	if lastErr == nil && listErr == nil {
		b.Num("last", last).Num("applied", t.applied)
	}
	b.Flush()
}

// observe is an observer's filter, which the library calls synchronously. It passes nothing on.
func (t *tracer) observe(o *raft.Observation) bool {
	switch state, ok := o.Data.(raft.RaftState); {
	case !ok:
	case state == raft.Shutdown:
		t.stop.Do(func() {
			t.log.Stop()
			tracers.Delete(t.raft.Load())
			close(t.stopped)
		})
	case state == raft.Leader:
		t.role(t.log.Begin(), "Leader").ID("lead", t.id).Flush()
	case state == raft.Candidate: // it is a candidate in the paper's sense once it has raised its term
		t.role(t.log.Begin(), "PreCandidate").ID("lead", 0).Flush()
	default:
		t.role(t.log.Begin(), "Follower").Flush()
	}
	return false
}

// watchLeader traces the state at intervals while no leader is known, or this node leads and has appended nothing.
// A node that may not campaign, or that blocks right after its election, would otherwise be silent.
func (t *tracer) watchLeader(r *raft.Raft, interval time.Duration) {
	ticker := time.NewTicker(interval)
	defer ticker.Stop()

	for {
		select {
		case <-ticker.C:
		case <-t.stopped:
			return
		}

		leader, _ := r.LeaderWithID()
		b, term := t.begin(), t.term.Load()
		switch {
		case b == nil:
		case t.lastRole != "Leader" && leader == "":
			b.Event("state").Word("role", t.lastRole).Num("term", term).ID("lead", 0)
		case t.lastRole == "Leader" && t.proposedIn < term && leader != "":
			b.Event("state").Word("role", t.lastRole).Num("term", term).ID("lead", t.id)
		}
		b.Flush()
	}
}

func (t *tracer) role(b *sink.Batch, name string) *sink.Batch {
	if b != nil {
		t.lastRole = name
	}
	return b.Event("role").Word("role", name).Num("term", t.term.Load())
}

// idPrefixes may precede the number in a server ID. Any prefix would not do: east-1 and west-1 are different nodes.
var idPrefixes = map[string]bool{"": true, "n": true, "node": true, "s": true, "server": true, "raft": true, "peer": true}

// number returns the node ID for a server ID. All processes of a cluster must arrive at the same one.
func number(id raft.ServerID) (n uint64, isHashed bool) {
	prefix := strings.TrimRight(string(id), "0123456789")
	n, err := strconv.ParseUint(string(id[len(prefix):]), 10, 64)
	if err == nil && idPrefixes[strings.ToLower(strings.TrimRight(prefix, "-_"))] {
		return n, false
	}
	h := fnv.New32a()
	_, _ = h.Write([]byte(id)) // never fails
	return uint64(h.Sum32()), true
}

// addConfig adds a configuration, with the server IDs that are hashed in it: a member that never starts has no line of its own.
func addConfig(b *sink.Batch, c raft.Configuration) *sink.Batch {
	var m sink.Members
	var names []string
	for _, s := range c.Servers {
		id, isHashed := number(s.ID)
		if isHashed {
			names = append(names, string(s.ID))
		}
		if s.Suffrage == raft.Voter {
			m.Voters = append(m.Voters, id)
		} else {
			m.Learners = append(m.Learners, id)
		}
	}
	return b.Config(m).Names(names)
}
