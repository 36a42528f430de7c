// Package guides tests raftdiag explain logging LANGUAGE. It pastes each block of code, as printed, into a program that declares the
// variables. It lints, compiles and runs that program, and compares the events in its output with the values of the variables.
// The guides for etcd's raft and raft-rs are pasted into a cluster of three nodes, which runs healthy and with a fault at each hand-over.
//
//	.ci/loggers guides
//
// installs the linters and runs the test. The versions of pino and Logback are those of internal/dev/relog.
package guides
