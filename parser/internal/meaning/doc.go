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
// Values confirm or correct the words. [Decide] surveys a sample of all logs, in this order:
//
//	survey_nodes.go      which slot is the writer, and which the peer
//	survey_messages.go   the types without a name, the directions, and the one statement of each stage that counts
//	survey_names.go      which names belong to one node
//	survey_fields.go     the numbers and flags without a name, omitted zeros, and groups
//	survey_facts.go      commit indexes and proposals
//	survey_verify.go     whether the counts of neighbouring stages agree
//	survey_logs.go       which logs are those of a program on Raft
//
// What it learns is the [Reading]. A shape that appears later is read by its words and by that Reading. The user's [Mapping]
// outranks both, and is verified like them.
//
// A documented statement, which package exact recognises, is not guessed: stated.go takes its shape and its plan from its stage,
// and only a Mapping overrides that. If the messages are such statements, survey_stated.go takes the nodes and groups from the
// statements alone. It keeps a guessed line only for a fact that has no statement, and verifies it against them.
//
// The facts that package mapped reads get the same plans (mapped.go). Their logs have no survey, and nothing in them is guessed.
package meaning
