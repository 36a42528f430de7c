package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/raftdiag/raftdiag/diagnose"
	"github.com/raftdiag/raftdiag/model"
	"github.com/raftdiag/raftdiag/rafttrace/hashicorptrace"
)

// write is the code of the guide.
func write(r *raft.Raft) {
	hashicorptrace.Proposing(r)
	future := r.Apply([]byte("x"), time.Second)
	if err := future.Error(); err != nil {
		hashicorptrace.ProposalFailed(r, err)
	} else {
		hashicorptrace.ProposalDone(r, future.Index())
	}
}

// Raft works in each of these runs, so only the clients' results tell them apart.
func TestClientResults(t *testing.T) {
	for _, c := range []struct {
		name   string
		client func(leader, follower *raft.Raft)
		writes int
		want   model.AnswerState
	}{
		{"succeed", func(leader, _ *raft.Raft) { write(leader) }, 40, model.Fine},
		{"retry on the leader", func(leader, follower *raft.Raft) {
			write(follower)
			write(leader)
		}, 70, model.Fine},
		{"time out", func(leader, _ *raft.Raft) {
			hashicorptrace.Proposing(leader)
			leader.Apply([]byte("x"), 0)
			time.Sleep(time.Second)
			hashicorptrace.ProposalFailed(leader, context.DeadlineExceeded)
		}, 40, model.Down},
		{"fail", func(leader, _ *raft.Raft) {
			hashicorptrace.Proposing(leader)
			hashicorptrace.ProposalFailed(leader, errors.New("no space left on device"))
		}, 40, model.Down},
	} {
		t.Run(c.name, func(t *testing.T) {
			var trace strings.Builder
			synctest.Test(t, func(t *testing.T) {
				leader, follower := startCluster(t, &trace)
				for i := range 40 {
					if i < 10 {
						write(leader)
					} else {
						c.client(leader, follower)
					}
					time.Sleep(200 * time.Millisecond)
				}
			})
			if n := strings.Count(trace.String(), `"proposing"`); n != c.writes {
				t.Errorf("got %d writes, want %d", n, c.writes)
			}

			path := filepath.Join(t.ArtifactDir(), "cluster.log")
			if err := os.WriteFile(path, []byte(trace.String()), 0o666); err != nil {
				t.Fatal(err)
			}
			r, err := diagnose.Files(t.Context(), path)
			if err != nil {
				t.Fatal(err)
			}
			if a := r.Answer; a.State != c.want || r.Inputs[0].Garbled > 0 {
				t.Errorf("got %s with %d garbled lines: %s; want %s", a.State, r.Inputs[0].Garbled, a.Headline, c.want)
			}
		})
	}
}

// startCluster runs three nodes until the test ends.
func startCluster(t *testing.T, trace io.Writer) (leader, follower *raft.Raft) {
	var members raft.Configuration
	var transports []*raft.InmemTransport
	for id := range uint64(3) {
		address, transport := raft.NewInmemTransport(raft.ServerAddress(serverID(id + 1)))
		for _, other := range transports {
			transport.Connect(other.LocalAddr(), other)
			other.Connect(address, transport)
		}
		transports = append(transports, transport)
		members.Servers = append(members.Servers, raft.Server{ID: serverID(id + 1), Address: address})
	}

	t.Cleanup(func() { time.Sleep(time.Minute) }) // the calls to stopped nodes time out
	var nodes []*raft.Raft
	for i, transport := range transports {
		config, store := raft.DefaultConfig(), raft.NewInmemStore()
		config.LocalID, config.LogOutput = members.Servers[i].ID, io.Discard
		r, err := hashicorptrace.NewRaft(config, &raft.MockFSM{}, store, store, raft.NewInmemSnapshotStore(), transport, trace)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { r.Shutdown() })
		r.BootstrapCluster(members)
		nodes = append(nodes, r)
	}

	for {
		time.Sleep(100 * time.Millisecond)
		if i := slices.IndexFunc(nodes, func(r *raft.Raft) bool { return r.State() == raft.Leader }); i >= 0 {
			return nodes[i], nodes[(i+1)%len(nodes)]
		}
	}
}
