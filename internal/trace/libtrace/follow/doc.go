// Package follow adds probes to the user's packages that follow each message of etcd's raft from its Ready to Step, and that
// note the errors of applying a committed command. The runtime is in the hooks of package libtrace.
//
//	tracer.go    chooses the packages, and finds the fields of Ready that no line reads
//	carrier.go   the variables that hold messages or entries
//	usage.go     what a statement does with one: the kind of its site
//	rewrite.go   the probes of a function
//	jumps.go     whether a return, break, continue or goto leaves one behind
//	reads.go     where the program reads one, so that a probe may
//	errors.go    the probes of checked and dropped errors
//
// A probe calls no method of the user's, and reads a message only where the program copies it, dereferences it or gives it away to be
// sent. Until then, the runtime knows a pointer or a slice by its address, or keeps its sites for later. So this loop
//
//	for _, m := range rd.Messages {
//		if m.To == 3 {
//			continue
//		}
//		queue <- m
//	}
//
// becomes, with shorter names and on the same lines,
//
//	for _, m := range rd.Messages { var p raft.Probe; p.Bind("bind ...", &m)
//		if m.To == 3 { p.At("exit ...")
//			continue
//		}; p.At("queue ...")
//		queue <- m
//	}
//
// # What a probe reads
//
// Reading more than the program does could race with it, or dereference what it never would. A probe therefore reads the header
// of a message only where the program copies it, reads one of its fields, has decoded it, or passes it to Step or to a dependency
// that encodes or sends it. It then reads the whole header, even if the program reads one field. The data of a forwarded proposal
// is hashed only after decoding.
//
// Elsewhere the runtime has only an address, and keeps that memory from being collected for half a second. A message that moves
// to new memory and is dropped there unread ends at the line where it was last seen. The runtime counts such messages: one that a
// goroutine is about to read when the trace ends does not put the end of many others in doubt.
//
// A message cannot be followed once it is encoded or passed to a dependency. Encoders and loggers are recognised by name.
//
// # Errors
//
// An Error method of the user's might take a lock, so the runtime never calls one. It records the text of errors whose types it
// knows, and only the type of any other. Under -race, it also omits a text whose formatting could hide a race.
package follow
