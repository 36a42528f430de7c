// Command real injects faults into real Raft systems, and records their logs with the ground truth. Run it in
// internal/dev/real:
//
//	go run . list                                 list the scenarios
//	go run . record -o DIR [PATTERN...]           record them
//	go run . check -raftdiag FILE DIR             grade raftdiag against the truth
//	go run . check -status -raftdiag FILE DIR     the same, with the recorded status outputs
//	go run . drill -raftdiag FILE [PATTERN...]    cause outages and follow raftdiag's steps
//	go run . soak -raftdiag FILE [PRODUCT...]     grade raftdiag against a client, under overlapping faults
//	go run . replay -raftdiag FILE RUN...         the same, on stored runs
//	go run . rolling -raftdiag FILE               check that 20 rolling restarts of etcd raise no alarm
//	go run . collect -raftdiag FILE [PRODUCT...]  check that raftdiag collect makes no server log an error
//	go run . index DIR                            list the lines that healthy runs do not have
//	go run . pack -o DIR RECORDING...             turn recordings into fixtures
//
// It is a separate module, so that raftdiag does not depend on the systems. etcd, hashicorp/raft and NATS come from the Go
// module proxy, and are built once into the user's cache directory. consul, nomad, vault, ovsdb-server and rabbitmq-server
// are taken from PATH, in any version; they run in network namespaces and need root. A recording is a directory:
//
//	etcd-3.6.16/leader-killed/node1.log         the node's output, across restarts
//	                          node2.log
//	                          node3.log
//	                          status-node1.txt  its status outputs during the fault
//	                          truth.json        see [Truth]
//
// Docker is unpacked from Debian into the cache. Each dockerd has its own namespaces, data root and socket (swarm.go).
// dqlite needs Debian's go-dqlite, and SOFAJRaft needs Maven and a JDK. They and Dragonboat run on loopback (libraries.go).
//
// A [Scenario] specifies a system, its settings and a fault. [record] starts a [Cluster] on a [Network], applies a [Load],
// injects the fault, optionally heals it, and writes the [Truth]. There are three networks: plain loopback, a proxy in front
// of each node (unprivileged), and a userspace router between network namespaces, which can drop single packets (needs
// root). A disk is a directory, a small tmpfs, or a FUSE file system that is slow or fails on demand.
//
// A [Drill] also tests the repair (README.md has the results). A [Site] is a set of machines with a [product] installed, a [Stage]
// breaks it and tracks acknowledged writes, and an [operator] follows raftdiag's steps until there is an [Outcome].
// Kafka has no scenarios: each of its drills leaves recordings from before the fault, during it and after the repair.
//
// The soak test uses the same sites. A [soakStage] applies a schedule of package soak, and a [soakClient] measures the truth.
package main
