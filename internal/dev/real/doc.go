// Command real runs real Raft systems, breaks them, and keeps what they print
// together with what was done to them.
//
//	go run . list                            what it can record
//	go run . record -o DIR [PATTERN...]      record
//	go run . check -raftdiag FILE DIR        hold raftdiag's verdicts against the truth
//	go run . check -status -raftdiag FILE DIR  the same with the status outputs of the recordings
//	go run . drill -raftdiag FILE [PATTERN...]  stage outages and take raftdiag's steps
//	go run . rolling -raftdiag FILE          20 rolling restarts of etcd, which must all be quiet
//	go run . collect -raftdiag FILE [PRODUCT...]  check that raftdiag collect causes no error in the servers' logs
//	go run . index DIR                       what each log says that healthy ones do not
//	go run . pack -o DIR RECORDING...        make fixtures of recordings
//
// It is a module of its own, so that raftdiag does not depend on the systems.
// etcd, hashicorp/raft and NATS come from the Go module proxy, are built once and
// kept in the user's cache directory. consul, nomad, vault, ovsdb-server and
// rabbitmq-server are taken from PATH, in whatever version is there; they run in
// network namespaces and need root. A recording is a directory:
//
//	etcd-3.6.16/leader-killed/node1.log      what the process printed, over all its lives
//	                          node2.log
//	                          node3.log
//	                          status-node1.txt  what it answered while the fault lasted
//	                          truth.json     see [Truth]
//
// The flow: a [Scenario] names a system, its settings and a fault; [record]
// starts a [Cluster] of processes over a [Network], lets a [Load] write, breaks
// it, perhaps heals it, and writes the [Truth]. There are three networks:
// plain loopback, proxies in front of each node (no privileges needed), and a
// router of our own between network namespaces, which loses single packets as
// a real one does (needs root). Disks are directories, a small tmpfs, or a
// FUSE file system of our own that is slow or fails on demand.
//
// A [Drill] goes further (docs/DRILLS.md). A [Site] is machines with a [product] installed, a
// [Stage] breaks it and counts its acknowledged writes, and an [operator] takes the steps of
// raftdiag's answers until an [Outcome] is known.
package main
