// Package meaning decides what the lines of a program on Raft mean, once for each shape of line and for the whole cluster.
//
//	record ─► shape ─► plans ─► events
//	            ▲
//	         Reading ◄─ Decide ◄─ a sample of all logs
//
// A shape is a record without its values: its words, its keys and the names of its types. Words propose what a shape means
// (shape.go), as a message (message*.go), as another fact (fact.go) or as a failed check (violation.go). The result is a plan,
// which says which slot fills which field of an event (plan.go). A line then costs one look-up, or less (layout*.go).
//
// [Decide] makes a [Reading] from a sample of all logs (sample*.go). A shape that appears later is read by its words and by that Reading.
//
// A documented statement, which package exact recognises, is not guessed: stated.go takes its shape and its plan from its stage,
// and only a [Mapping] overrides that. If the messages are such statements, declared.go makes the reading from them alone.
// declared_others.go then guesses the other lines, for errors and for the facts that have no statement.
//
// The facts that package mapped reads get the same plans (mapped.go). Nothing in their logs is guessed.
//
// In all other logs, values confirm or correct the words. The guesser surveys the sample, in this order:
//
//	survey_nodes.go      which slot is the writer, and which the peer
//	survey_messages.go   the types without a name, the directions, and the one statement of each stage that counts
//	survey_fields.go     the numbers and flags without a name, omitted zeros, and groups
//	survey_facts.go      commit indexes and proposals
//	survey_verify.go     whether the counts of neighbouring stages agree
//	survey_logs.go       which logs are those of a program on Raft
//
// The user's Mapping outranks words and values, and is verified like them.
package meaning
