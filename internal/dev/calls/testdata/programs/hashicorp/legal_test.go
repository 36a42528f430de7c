package onhashicorp

import (
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// A use is something that the documentation of hashicorp/raft allows.
type use struct {
	adjust func(*node)    // may be nil
	play   func(*cluster) // may be nil; runs between two series of writes
}

var (
	outrun  = (*cluster).outrun
	restart = func(c *cluster) { c.restart() }
)

// The comments say where the documentation allows each use.
var uses = map[string]use{
	"plain":    {},
	"snapshot": {play: outrun},

	// The optional interfaces of the FSM, the stores and the transport.
	"batching-fsm": {play: outrun, adjust: func(n *node) {
		n.fsm = batchingFSM{n.counter}
		n.config.BatchApplyCh = true
	}},
	"configuration-store": {play: outrun, adjust: func(n *node) { n.fsm = configurationFSM{n.counter} }},
	"monotonic-store":     {play: outrun, adjust: useMonotonicStore},
	"log-cache":           {play: outrun, adjust: func(n *node) { n.logs, _ = raft.NewLogCache(4, n.logs) }},
	"bare-transport": {play: outrun, adjust: func(n *node) {
		n.wrap = func(t *raft.InmemTransport) raft.Transport { return bareTransport{t} }
	}},

	// Config.
	"no-pre-vote":         {play: outrun, adjust: func(n *node) { n.config.PreVoteDisabled = n.config.LocalID == "2" }},
	"no-restore-on-start": {play: restart, adjust: func(n *node) { n.config.NoSnapshotRestoreOnStart = true }},
	"restore-committed": {play: restart, adjust: func(n *node) {
		n.logs = raft.NewInmemCommitTrackingStore()
		n.config.RestoreCommittedLogs = true
	}},
	"reload-config": {play: func(c *cluster) {
		for _, n := range c.nodes {
			config := n.ReloadableConfig()
			config.TrailingLogs = 100
			must(n.ReloadConfig(config))
		}
	}},

	// StableStore: a missing key may be an empty value in place of an error.
	"empty-stable-key": {play: restart, adjust: func(n *node) { n.stable = lenientStore{n.stable} }},

	// Raft.Restore.
	"user-restore":      {play: restoreBackup},
	"monotonic-restore": {play: restoreBackup, adjust: useMonotonicStore},

	// FSM.Snapshot may return an error, and FSM.Apply may return one as its response.
	"declined-snapshot": {
		adjust: func(n *node) { n.fsm = decliningFSM{n.counter} },
		play:   func(c *cluster) { c.nodes[0].Snapshot().Error() },
	},

	// Raft.Apply: a follower refuses, and a future need not be waited for.
	"unanswered-writes": {play: func(c *cluster) {
		leader, follower := c.roles()
		follower.Apply([]byte("x"), 0).Error()
		leader.Apply([]byte("x"), time.Nanosecond)
	}},

	// Raft.LeadershipTransfer, DemoteVoter, Barrier and VerifyLeader.
	"transfer-and-demote": {play: func(c *cluster) {
		leader, _ := c.roles()
		must(leader.LeadershipTransfer().Error())
		c.write(1)

		leader, follower := c.roles()
		must(leader.DemoteVoter(follower.config.LocalID, 0, 0).Error())
		must(leader.Barrier(0).Error())
		must(leader.VerifyLeader().Error())
	}},

	// Raft.BootstrapCluster: the error of a node that has state may be ignored.
	"bootstrap-at-each-start": {play: func(c *cluster) { bootstrapAlone(c.restart()) }},

	// BootstrapCluster may be called on all servers, with the same configuration.
	"bootstrap-everywhere": {adjust: func(n *node) {
		var members raft.Configuration
		for _, id := range []raft.ServerID{"1", "2", "3"} {
			members.Servers = append(members.Servers, raft.Server{ID: id, Address: raft.ServerAddress("host" + id)})
		}
		_, net := raft.NewInmemTransport(n.server().Address)
		must(raft.BootstrapCluster(n.config, n.logs, n.stable, n.snapshots, net, members))
	}},

	// Raft.AddVoter: a node may wait to be added, and a stale prevIndex refuses the change.
	"spare-node": {play: func(c *cluster) { c.add() }},
	"stale-change-repeated": {play: func(c *cluster) {
		leader, _ := c.roles()
		member := c.add().server()
		leader.AddVoter(member.ID, member.Address, 99, 0).Error()
		must(leader.AddVoter(member.ID, member.Address, 0, 0).Error())
	}},

	// NewRaft may be called for several groups in one process.
	"shards": {play: func(c *cluster) {
		for range 2 {
			bootstrapAlone(c.add())
			time.Sleep(time.Millisecond)
		}
	}},

	// Raft.RemoveServer: an unknown ID is no error, and the leader may remove itself.
	"remove-twice-then-add": {play: func(c *cluster) {
		leader, follower := c.roles()
		member := follower.server()
		must(leader.RemoveServer(member.ID, 0, 0).Error())
		must(leader.RemoveServer(member.ID, 0, 0).Error())
		must(leader.AddVoter(member.ID, member.Address, 0, 0).Error())
	}},
	"remove-twice": {play: func(c *cluster) {
		leader, follower := c.roles()
		must(leader.RemoveServer(follower.config.LocalID, 0, 0).Error())
		must(leader.RemoveServer(follower.config.LocalID, 0, 0).Error())
		c.stop(follower)
	}},
	"leader-removed": {play: func(c *cluster) {
		leader, _ := c.roles()
		must(leader.RemoveServer(leader.config.LocalID, 0, 0).Error())
	}},

	// RecoverCluster.
	"recover-cluster": {play: func(c *cluster) {
		_, n := c.roles()
		for _, n := range c.nodes {
			c.stop(n)
		}

		alone := raft.Configuration{Servers: []raft.Server{n.server()}}
		must(raft.RecoverCluster(n.config, &counter{}, n.logs, n.stable, n.snapshots, n.net, alone))
		c.boot(n)
	}},
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func restoreBackup(c *cluster) {
	leader, _ := c.roles()
	must(leader.Restore(&raft.SnapshotMeta{Version: 1, Index: 500, Term: 1, Size: 2}, strings.NewReader("42"), 0))
}

type batchingFSM struct{ *counter }

func (f batchingFSM) ApplyBatch(entries []*raft.Log) []any {
	responses := make([]any, len(entries))
	for i, e := range entries {
		if e.Type == raft.LogCommand {
			responses[i] = f.Apply(e)
		}
	}
	return responses
}

type configurationFSM struct{ *counter }

func (configurationFSM) StoreConfiguration(uint64, raft.Configuration) {}

type decliningFSM struct{ *counter }

func (decliningFSM) Apply(*raft.Log) any { return errors.New("the command is invalid") }

func (decliningFSM) Snapshot() (raft.FSMSnapshot, error) {
	return nil, errors.New("nothing has changed")
}

type monotonicStore struct{ raft.LogStore }

func (monotonicStore) IsMonotonic() bool { return true }

func useMonotonicStore(n *node) { n.logs = monotonicStore{n.logs} }

type lenientStore struct{ raft.StableStore }

func (s lenientStore) Get(key []byte) ([]byte, error) {
	value, _ := s.StableStore.Get(key) // the store in memory fails only for a missing key
	return value, nil
}

// A bareTransport has neither pre-votes nor pipelines.
type bareTransport struct{ raft.Transport }

func (bareTransport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

// A backgroundFSM has its snapshots written by another goroutine, which takes until done is closed.
type backgroundFSM struct {
	*counter
	done <-chan struct{}
}

func (f backgroundFSM) Snapshot() (raft.FSMSnapshot, error) { return f, nil }

func (f backgroundFSM) Persist(sink raft.SnapshotSink) error {
	<-f.done
	io.WriteString(sink, "0")
	return sink.Close()
}

func (backgroundFSM) Release() {}

// slowUses need the real clock, by which the tracer records stacks. No method of the FSM has a deadline.
var slowUses = map[string]func(*testing.T, *cluster){
	"slow-apply": func(_ *testing.T, c *cluster) {
		c.adjust = func(n *node) {
			n.counter.onApply = func() {
				if n.counter.value.Load() == 0 {
					<-time.After(3 * time.Second)
				}
			}
		}
		bootstrapAlone(c.add())
		c.write(1)
	},

	// FSMSnapshot.Persist runs beside Apply.
	"snapshot-being-written": func(t *testing.T, c *cluster) {
		c.adjust = func(n *node) { n.fsm = backgroundFSM{n.counter, t.Context().Done()} }
		bootstrapAlone(c.add())
		c.write(1)

		c.nodes[0].Snapshot()
		time.Sleep(3 * time.Second)
	},
}

func TestLegal(t *testing.T) {
	for name, u := range uses {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(t *testing.T, c *cluster) {
				c.adjust = u.adjust
				c.start()
				c.write(2)
				if u.play != nil {
					u.play(c)
				}

				time.Sleep(15 * time.Second) // longer than the library backs off from a peer that was down
				c.write(2)
				t.Error("the greeting is misspelt")
			})
		})
	}

	for name, play := range slowUses {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			c := &cluster{}
			play(t, c)
			c.write(2)
			t.Error("the greeting is misspelt")
		})
	}
}
