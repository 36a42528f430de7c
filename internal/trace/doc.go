// Package trace has no code. The packages below it trace a user's program for raftdiag run --trace, without changing its files.
//
// Each tracer works in four steps:
//
//  1. Intercept the build. The raftdiag binary stands in for go, cargo or rustc (shim), so any script or Makefile is covered.
//  2. Rewrite a copy of the source. An edit only calls the runtime, and adds no line, so panics keep their line numbers.
//  3. Add the runtime, which is the code that runs inside the program. Package inject does that for all tracers.
//  4. Finish the trace. The runtime writes each record at once, to survive a kill, and the tracer collects them for each test.
//
// The tracers, and where each keeps its runtime:
//
//	goshim      hook/    which Go test runs, its outcome and its stacks; also drives the next three
//	instrument  probe/   the state and the RPCs of a hand-written Raft
//	libtrace    hooks/   the calls into etcd's raft or hashicorp/raft; follow/ probes the program around etcd's raft
//	locktrace   probe/   the line that holds each mutex
//	rusttrace   hooks/   the calls into raft-rs, and the log of openraft
//
// The other packages:
//
//	shim       lets the raftdiag binary stand in for a build tool
//	inject     adds a runtime to the user's build; host/ is its view of the process, and segment/ names its files
//	leftover   names the traced programs that outlast a command, and has a plain build replace them
//	calltrace  reads the calls that libtrace and rusttrace record, and joins their nodes into clusters
//
// Of the other groups of internal/, these packages may import base, catalog and input. The judges import only calltrace.
//
// Tracing must not change the outcome of a test. So a build whose copy does not compile runs untraced, with a warning. A Go runtime
// calls no method of the user's except Storage's, and shares one timer with the others (inject/host/pulse.go).
// It leaves no goroutine behind, lets a deadlocked program end, and hides its own locks from the race detector. And since a wrong trace
// would accuse correct code, a trace may end early, but never has a gap.
//
// # Extending the tracers
//
//   - A coding style that instrument misses: names are in instrument/recognise.go and the files beside it, signatures in
//     instrument/shape.go, and statements in instrument/rewrite_*.go. Add a case to its testdata/ or to untagged_long_test.go. A new
//     convention needs a check in instrument/conventions.go and a variant in variants_test.go.
//   - A coding style in which the probes lose a message: edit libtrace/follow/usage.go, and add a row to its rewrite_test.go and a bug
//     to libtrace/testdata/relay. Test with "go test -tags long -run TestEtcdFollow ./internal/trace/libtrace".
//   - A hook for a Go library belongs in libtrace/hooks. The script .ci/etcd tests the hooks on each version of etcd's raft, and
//     the script .ci/examples on hashicorp/raft.
//   - A hook for Rust belongs in rusttrace/raftrs.go or rusttrace/openraft.go, and in rusttrace/hooks. Test with
//     "go test -tags cargo ./internal/trace/rusttrace", and add "-bench ." to measure it.
//   - A kind of Go tracing is a goshim.Tracer, listed in internal/command/testrun/run_trace.go. The script .ci/gotrace tests all of
//     them on our Go and on 1.19, nightly also on 1.24 and 1.27, and compares outcomes with and without tracing.
//   - A rule of the ring of segments belongs in both libtrace/hooks/runtime_ring.go and rusttrace/hooks/raftrs_ring.rs. Add a case to
//     internal/dev/recorder, which runs it on each library.
package trace
