// Package manual tests the Go examples of the user docs, whose names a release must keep. It pastes each block, as printed, into a
// program of a module outside the checkout, and compiles and runs that:
//
//	go test -tags long ./internal/dev/manual
//
// The example of diagnose runs with etcd's raft v3.6 and v3.7.
//
// The programs are in testdata. In each, a line "//paste PAGE N" stands for the Nth block of Go on that page.
package manual
