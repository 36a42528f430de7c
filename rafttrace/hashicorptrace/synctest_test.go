//go:build go1.25

// testing/synctest needs the timers of Go 1.23, and this module declares 1.22.
//go:debug asynctimerchan=0

package hashicorptrace

import (
	"errors"
	"io"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// A bubble fails if a goroutine of the adapter outlives its node.
func TestInsideSynctest(t *testing.T) { synctest.Test(t, TestPipelinedReplication) }

// flakyFSM fails its first snapshot and its first restore.
type flakyFSM struct {
	raft.MockFSM
	snapshots, restores int
}

func (f *flakyFSM) Snapshot() (raft.FSMSnapshot, error) {
	f.snapshots++
	if f.snapshots == 1 {
		return nil, errors.New("cannot encode")
	}
	return f.MockFSM.Snapshot()
}

func (f *flakyFSM) Restore(data io.ReadCloser) error {
	f.restores++
	if f.restores == 1 {
		return errors.New("cannot decode")
	}
	return f.MockFSM.Restore(data)
}

func TestSnapshotStages(t *testing.T) {
	var out lockedBuffer
	synctest.Test(t, func(t *testing.T) {
		_, east := raft.NewInmemTransport("east")
		_, west := raft.NewInmemTransport("west")
		east.Connect("west", west)
		elected := make(chan bool)
		start := func(trans *raft.InmemTransport) *raft.Raft {
			c, store := raft.DefaultConfig(), raft.NewInmemStore()
			c.LocalID, c.LogOutput, c.TrailingLogs, c.NotifyCh = raft.ServerID(trans.LocalAddr()), io.Discard, 0, elected
			r, err := NewRaft(c, &flakyFSM{}, store, store, raft.NewInmemSnapshotStore(), trans, &out)
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = r.Shutdown().Error() })
			return r
		}
		leader, _ := start(east), start(west)
		leader.BootstrapCluster(raft.Configuration{Servers: []raft.Server{{ID: "east", Address: "east"}}})
		time.Sleep(5 * time.Second) // the leader blocks on NotifyCh
		<-elected
		if err := leader.Apply(nil, 0).Error(); err != nil || leader.Snapshot().Error() == nil {
			t.Fatalf("want a write and a failed snapshot; Apply: %v", err)
		}
		if err := errors.Join(leader.Snapshot().Error(), leader.AddNonvoter("west", "west", 0, 0).Error()); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
	})
	want := []string{"kind:state,role:Leader", "kind:snapshot_failed,text:cannot encode", "kind:snapshot_created,index:3", `names:\[east,west\]`,
		"kind:snapshot_restoring,index:3", "kind:apply_failed,index:3,text:cannot decode",
		"kind:snapshot_restoring,index:3", "kind:applied,index:3,snapshot:3", "kind:snapshot_installed"}
	if text := strings.ReplaceAll(out.String(), `"`, ""); !regexp.MustCompile("(?s)" + strings.Join(want, ".*")).MatchString(text) {
		t.Errorf("want %q in:\n%s", want, text)
	}
}
