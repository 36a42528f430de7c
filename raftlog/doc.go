// Package raftlog makes an application on go.etcd.io/raft/v3 v3.6 diagnosable. For
// v3.7, which changed the types of messages, the module raftlog/raft37 has the same calls.
//
// A [Log] belongs to one Raft group on one node. The application calls it
// around its Raft calls, and the Log writes raftdiag events:
//
//	log := raftlog.New(raftlog.Slog(logger), id, "orders-7")
//	log.Open(storage, applied)    // once, before the first Ready
//	...
//	rd := rn.Ready()
//	log.Took(rd, rn, storage)     // state, progress, log, messages out, commits
//	...                           // entries and HardState to storage
//	log.Stored(rd)
//	log.HandedOver(m)             // each message that goes to the transport
//	log.SendFailed(m, err)
//	log.Applied(index, 1)
//	...
//	log.Received(m)               // before Step
//	log.StepFailed(m, err)
//	log.Proposing(len(data))      // before Propose
//	log.ProposalDropped(len(data), err)
//
// These calls are enough to find where a proposal was lost. The examples are two
// complete applications, one on RawNode and one on Node, with the added lines
// marked. [GoGuide] and [RustGuide] are standalone guides.
//
// # Formats
//
// A [Sink] writes events. [Slog] writes every field, as JSON lines through log/slog.
// [Text] prints the Ready loop for people, in the style of raft-rs applications.
// raftdiag reads both, and [Tee] combines them.
//
// # Order
//
// Took logs, in order: the state, the Ready's counts, the peers' progress (on a
// leader), the configuration if it changed, the log, each message to a peer, a
// snapshot, and the committed entries. Stored logs a snapshot first. If the
// application calls Status and then Ready instead of Took, the state, progress,
// configuration and log precede the Ready's counts.
//
// # What is not logged
//
// Payloads and contexts are never logged, only the number of entries and the size
// of committed ones. Messages to the node itself or to its storage threads do not
// cross the network and are omitted.
//
// # Cost
//
// With a nil Log, or a Sink that is off, a call costs a few nanoseconds and no
// allocation. With slog's JSON handler an event costs about a microsecond and
// no allocation, except that Took copies every peer's progress. Run
// go test -bench . to compare a Ready loop with no Log, a disabled one and an enabled one.
package raftlog
