// Package counter is a replicated counter on hashicorp/raft. $BUG names the rule that it breaks.
package counter

import (
	"errors"
	"fmt"
	"io"
	"os"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

var bug = os.Getenv("BUG")

type node struct {
	*raft.Raft
	id, dir string
	net     *raft.InmemTransport
	store   *store
	count   int64
	racy    int
}

// start runs the node. Only one node votes, so that a busy machine changes nothing.
func (n *node) start(leads bool) error {
	c, timeout := raft.DefaultConfig(), time.Hour
	if leads {
		timeout = 300 * time.Millisecond
	}
	c.LocalID, c.LogOutput, c.TrailingLogs = raft.ServerID(n.id), io.Discard, 0
	c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = timeout, timeout, timeout
	if bug == "notify-unread" {
		c.NotifyCh = make(chan bool)
	}
	snaps, err := raft.NewFileSnapshotStore(n.dir, 1, io.Discard)
	if err != nil {
		return err
	}
	if leads && bug != "not-bootstrapped" {
		alone := raft.Configuration{Servers: []raft.Server{{ID: c.LocalID, Address: n.net.LocalAddr()}}}
		_ = raft.BootstrapCluster(c, n.store, n.store, snaps, n.net, alone)
	}
	n.Raft, err = raft.NewRaft(c, machine{n}, n.store, n.store, snaps, n.net)
	return err
}

func (n *node) add(peer *node) error {
	id, address := raft.ServerID(peer.id), peer.net.LocalAddr()
	if bug == "member-address" {
		address = "nowhere"
	}
	return n.AddNonvoter(id, address, 0, 0).Error()
}

type machine struct{ *node }

func (m machine) Apply(*raft.Log) interface{} {
	if m.racy++; bug == "callback-blocked" {
		_ = m.Barrier(0).Error()
	}
	if bug == "apply-error" {
		return fmt.Errorf("unknown command")
	}
	return atomic.AddInt64(&m.count, 1)
}

func (m machine) Snapshot() (raft.FSMSnapshot, error) {
	return snapshot(atomic.LoadInt64(&m.count)), nil
}

func (m machine) Restore(r io.ReadCloser) error {
	var count int64
	_, err := fmt.Fscan(r, &count)
	atomic.StoreInt64(&m.count, count)
	return err
}

type snapshot int64

func (s snapshot) Persist(sink raft.SnapshotSink) error {
	switch bug {
	case "restore-failed":
		fmt.Fprint(sink, "count=")
	case "snapshot-not-kept":
		defer sink.Cancel()
	}
	_, err := fmt.Fprint(sink, int64(s))
	return err
}

func (snapshot) Release() {}

type store struct{ *raft.InmemStore }

func (s *store) StoreLogs(entries []*raft.Log) error {
	if bug == "store-failed" {
		return errors.New("read-only")
	}
	return s.InmemStore.StoreLogs(entries)
}

func (s *store) GetLog(index uint64, e *raft.Log) error {
	err := s.InmemStore.GetLog(index, e)
	if err != nil && bug == "entry-unreadable" {
		return errors.New("no such key")
	}
	return err
}
