// Package libtrace traces the Raft library of a Go program without changing any of the program's files.
//
// A [Tracer] makes an overlay that adds hooks to the library's source. The go command refuses an overlay in the module cache,
// so a library from there is copied, and the overlay also replaces go.mod. The hooks write the lines that package calltrace reads.
//
//	tracer.go    finds the libraries of a build, and collects the trace of each test
//	module.go    the copy of a module, and the replace directive
//	source.go    edits of a package that keep its line numbers
//	library.go   the supported libraries; each has a file that places its hooks
//	follow/      the probes that follow messages through the program's own packages
//	hooks/       the code that runs in the traced program; runtime*.go serves all libraries, and *_checkpoint.go opens a segment
//
// The files in hooks/ become part of the library's package, and use its private names. Their own start with raftdiag, which tells
// the two apart. Package inject has the other rules for a runtime.
package libtrace
