package history

import (
	"time"

	"github.com/raftdiag/raftdiag"
)

// usualTimeout is the election timeout that is assumed of a system without a row in
// defaultTimeouts. It is the default of etcd and of hashicorp/raft.
const usualTimeout = time.Second

// defaultTimeouts holds the election timeout of each system as it is shipped, with the
// setting that changes it. A distribution without a row has that of the system it runs.
var defaultTimeouts = map[raftdiag.System]time.Duration{
	raftdiag.Etcd:          time.Second,             // --election-timeout
	raftdiag.K3s:           5 * time.Second,         // election-timeout of the embedded etcd
	raftdiag.RKE2:          5 * time.Second,         // as k3s
	raftdiag.Swarm:         10 * time.Second,        // ElectionTick, 10 ticks of 1 s
	raftdiag.Consul:        5 * time.Second,         // raft_multiplier 5
	raftdiag.Nomad:         time.Second,             // raft_multiplier 1
	raftdiag.Vault:         5 * time.Second,         // performance_multiplier 5
	raftdiag.NATS:          4 * time.Second,         // fixed, 4 to 9 s
	raftdiag.OVN:           time.Second,             // cluster/change-election-timer
	raftdiag.RabbitMQ:      2 * time.Second,         // Ra has no single one: a candidate waits 0.1 to 5.1 s
	raftdiag.PD:            3 * time.Second,         // election-interval
	raftdiag.TiKV:          10 * time.Second,        // raft-election-timeout-ticks, 10 ticks of 1 s
	raftdiag.CockroachDB:   2 * time.Second,         // COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS, 4 ticks of 500 ms
	raftdiag.Nacos:         5 * time.Second,         // election_timeout_ms
	raftdiag.Keeper:        time.Second,             // election_timeout_lower_bound_ms
	raftdiag.Kafka:         2 * time.Second,         // controller.quorum.fetch.timeout.ms
	raftdiag.Redpanda:      1500 * time.Millisecond, // election_timeout_ms
	raftdiag.Fabric:        5 * time.Second,         // ElectionTick, 10 ticks of 500 ms
	raftdiag.HashicorpRaft: time.Second,             // ElectionTimeout
}

// defaultTimeout returns the election timeout that system has unless it is configured.
func defaultTimeout(system raftdiag.System) time.Duration {
	if d, ok := defaultTimeouts[system]; ok {
		return d
	}
	if d, ok := defaultTimeouts[system.Info().Runs]; ok {
		return d
	}
	return usualTimeout
}
