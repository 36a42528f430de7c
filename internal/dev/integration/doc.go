// Package integration tests raftdiag's programs against real servers. Run it with "make integration", on Linux.
//
// A test installs its servers with [Conda] or [Debian], builds our programs with [Binary], and starts the servers with
// [Start], on loopback or in namespaces of its own. A missing prerequisite fails the test: nothing is skipped.
// The servers are heavy, so tests do not run in parallel.
package integration
