package onhashicorp

import (
	"flag"
	"io"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

var (
	hasBug = flag.Bool("bug", false, "do not bootstrap the cluster")
	writes = flag.Int("writes", 5, "how many entries to commit")
)

func TestWrites(t *testing.T) {
	var members raft.Configuration
	var transports []*raft.InmemTransport
	for _, id := range []string{"a", "b", "c"} {
		address, transport := raft.NewInmemTransport(raft.ServerAddress(id))
		for _, other := range transports {
			transport.Connect(other.LocalAddr(), other)
			other.Connect(address, transport)
		}
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(id), Address: address})
		transports = append(transports, transport)
	}
	var nodes []*raft.Raft
	for i, member := range members.Servers {
		c, store := raft.DefaultConfig(), raft.NewInmemStore()
		c.LocalID, c.LogOutput = member.ID, io.Discard
		c.HeartbeatTimeout, c.ElectionTimeout, c.LeaderLeaseTimeout = time.Second/5, time.Second/5, time.Second/5
		n, err := raft.NewRaft(c, &raft.MockFSM{}, store, store, raft.NewInmemSnapshotStore(), transports[i])
		if err != nil {
			t.Fatal(err)
		}
		defer n.Shutdown()
		if nodes = append(nodes, n); !*hasBug {
			n.BootstrapCluster(members)
		}
	}
	for done, refused := 0, 0; done < *writes; time.Sleep(5 * time.Millisecond) {
		if err := nodes[refused%3].Apply([]byte("x"), time.Second).Error(); err == nil {
			done++
		} else if refused++; *hasBug && refused > 300 || refused > 6000 {
			t.Fatal("a write failed: ", err)
		}
	}
}
