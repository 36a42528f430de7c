// Package follow judges what the probes in the user's code have recorded: the statement at which messages end that the
// cluster still needs, and the errors of sending a message or of applying a command.
//
//	check.go      the model of a cluster, and the pass over the trace
//	messages.go   which messages are lost, and which of those are still needed
//	underway.go   which may still arrive
//	path.go       where a path ends
//	losses.go     the losses of a cluster, and their sentences
//	commands.go   the errors of applying a command
//	doubt.go      what keeps a trace without a stall from being healthy
//	fields.go     the fields of Ready that no line reads
//	rules.go      the names and steps of the deviations
//
// Raft tolerates lost messages, and programs drop some on purpose. So nothing is reported for a test that has passed, and a
// loss only while its recipient runs and still lacks what the message had. A probe detects nothing: package decision reports a
// loss only where the accounts show that message lost.
package follow
