package main_test

import (
	"fmt"
	"time"

	"github.com/rogpeppe/go-internal/txtar"
)

// growingFleets write the logs of n servers. Each log has the same number of lines whatever n is.
var growingFleets = []struct {
	name  string
	write func(n int) []txtar.File
}{
	{"clusters of three servers", func(n int) []txtar.File { return logEtcdFailovers(n, 3) }},
	{"servers that replace their leader", func(n int) []txtar.File { return logEtcdFailovers(n, n) }},
	{"servers that restart in turn", logRollingRestart},
	{"servers of which a third are down", func(n int) []txtar.File { return logStoppedServers(n, n/3) }},
	{"servers of which most are down", func(n int) []txtar.File { return logStoppedServers(n, 2*n/3) }},
	{"servers that are all partitioned", logPartitionedServers},
}

// A fleet has a log for each server.
type fleet []txtar.File

func newFleet(n int) fleet {
	f := make(fleet, n)
	for i := range f {
		f[i].Name = fmt.Sprintf("s%d.log", i)
	}
	return f
}

func fleetTime(second int) time.Time { return time.Unix(18e8+int64(second), 1e8).UTC() }

func fleetAddress(server int) string { return fmt.Sprintf("10.0.%d.%d:6222", server/200, 1+server%200) }

func (f fleet) logNATS(server, second int, format string, args ...any) {
	stamp := fleetTime(second).Format("2006/01/02 15:04:05.000000")
	f[server].Data = fmt.Appendf(f[server].Data, "[7] %s %s\n", stamp, fmt.Sprintf(format, args...))
}

func (f fleet) logEtcd(server, second int, level, format string, args ...any) {
	f[server].Data = fmt.Appendf(f[server].Data, `{"level":%q,"ts":%q,"caller":"etcdserver/server.go:1",%s}`+"\n",
		level, fleetTime(second).Format(time.RFC3339Nano), fmt.Sprintf(format, args...))
}

// logEtcdFailovers writes clusters of the given size, whose first server leads and is then killed.
func logEtcdFailovers(n, size int) []txtar.File {
	const elected = `"logger":"raft","msg":"raft.node: %x elected leader %x at term %d"`
	id := func(server int) uint64 { return 0xa1b2c3d400000000 + uint64(server) }

	f := newFleet(n)
	for i := range f {
		first := i - i%size
		f.logEtcd(i, 0, "info", `"msg":"starting local member","local-member-id":"%x"`, id(i))
		f.logEtcd(i, 1, "info", elected, id(i), id(first), 2)
		if i == first {
			continue
		}

		f.logEtcd(i, 60, "info", `"logger":"raft","msg":"raft.node: %x lost leader %x at term 3"`, id(i), id(first))
		f.logEtcd(i, 61, "info", elected, id(i), id(first+1), 3)
		for second := 65; second < 90; second += 5 {
			f.logEtcd(i, second, "warn", `"msg":"prober detected unhealthy status","remote-peer-id":"%x","error":"connection refused"`, id(first))
		}
	}
	return f
}

// startNATS starts a server, which connects to the next one and finds the leader s0.
func (f fleet) startNATS(server, second int) {
	f.logNATS(server, second, "[INF] Starting nats-server")
	f.logNATS(server, second, "[INF]   Name:     s%d", server)
	f.logNATS(server, second, "[INF] Listening for route connections on %s", fleetAddress(server))
	f.logNATS(server, second, "[INF] %s - rid:1 - Route connection created", fleetAddress((server+1)%len(f)))
	f.logNATS(server, second+1, "[INF] JetStream cluster new metadata leader: s0/c")
}

// failToDial makes a server miss a peer from the second minute on, and with it the leader if isLeaderless is set.
func (f fleet) failToDial(server, peer int, err string, isLeaderless bool) {
	for second := 100; second < 160; second += 10 {
		f.logNATS(server, second, "[ERR] Error trying to connect to route (attempt 1): dial tcp %s: %s", fleetAddress(peer), err)
		if isLeaderless {
			f.logNATS(server, second, "[INF] JetStream cluster no metadata leader")
		}
	}
}

func logRollingRestart(n int) []txtar.File {
	f := newFleet(n)
	for i := range f {
		f.startNATS(i, 0)
	}

	for i := 1; i < n; i++ {
		f.logNATS(i, 100*i, "[INF] Initiating Shutdown...")
		f.logNATS(i-1, 100*i, "[INF] %s - rid:1 - Router connection closed: Client Closed - Remote: s%d", fleetAddress(i), i)
		f.startNATS(i, 100*i+5)
		f.logNATS(i-1, 100*i+6, "[INF] %s - rid:2 - Route connection created", fleetAddress(i))
	}
	return f
}

// logStoppedServers kills the last servers. Each of the others misses two of them.
func logStoppedServers(n, stopped int) []txtar.File {
	f := newFleet(n)
	for i := range f {
		f.startNATS(i, 0)
		if i < n-stopped {
			peer := n - 1 - 2*i%stopped
			f.logNATS(i, 99, "[INF] %s - rid:1 - Router connection closed: Client Closed - Remote: s%d", fleetAddress(peer-1), peer-1)
			f.failToDial(i, peer, "connect: connection refused", 2*stopped > n)
		}
	}
	return f
}

func logPartitionedServers(n int) []txtar.File {
	f := newFleet(n)
	for i := range f {
		f.startNATS(i, 0)
		f.failToDial(i, (i+1)%n, "i/o timeout", true)
	}
	return f
}
