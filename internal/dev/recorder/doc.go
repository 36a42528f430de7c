// Package recorder tests the builds of raftdiag run --trace as they record without raftdiag, in the same way for each library.
//
// Each server has a cluster in one process, and takes steps as its arguments:
//
//	NUMBER  commits that many writes
//	stall   starts a write that never finishes
//	idle    prints a line, and keeps the nodes running until it reads one
//	kill    sends itself SIGKILL
//
// TestWatch instead follows three processes with raftdiag watch.
//
// The tests have the build tag long. TestRust also needs the settings of .ci/cargo-env. -short leaves out the slow cases.
package recorder
