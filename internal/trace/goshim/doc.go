// Package goshim adds tracing to every go command that another command runs, and records the tests that it starts.
//
// A [Session] links the raftdiag binary as go, first in PATH (tool.go). That shim sends each [Call] to the session, whose tracers
// fill an [Overlay] (build.go), and then runs the real go with it. The overlay also hooks the tests (hook.go): each run makes a
// directory for its trace and notes its outcome (journal.go). A wrapper sends the session the output of each test binary, so
// nothing depends on what the command prints. A call that measures coverage also needs the overlay in its cover tool (cover*.go).
//
// # Limits
//
// A traced command differs from a plain one in these cases:
//
//   - Go before 1.24: "go test" skips vet
//   - Go newer than raftdiag: it works, unless a hand-written Raft uses new syntax; then install raftdiag again with that Go
//   - all goroutines of "go run" or -timeout=0 deadlock: the runtime reports it about 5 s later than without tracing
//   - -cover, -coverprofile or -coverpkg: the coverage profile refers to your original source, as without tracing. With your own
//     -toolexec, or if a measured package does not build with its probes, that package runs untraced, with the reason
//   - a check for leaked goroutines: the tracer has one timer, which runs only while a node or a synctest bubble runs, or a mutex
//     is held. If a skip or a failure quotes the tracer's code, a warning says so
//   - a script calls go by its full path: it is traced through GOFLAGS. raftdiag cannot see its arguments, so it instruments ./...
//     with the default build flags, and only names the binaries that it finds in the working directory
//   - a binary from "go test -c": it restarts once, so imported packages initialise twice
//   - your own -overlay, or another GOOS: that call runs untraced, with the reason
package goshim
