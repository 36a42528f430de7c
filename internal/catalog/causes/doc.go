// Package causes holds systems/common/causes.yaml: one row for each failure point, cause and
// impossible state that a report can name. go generate ./systems compiles the file into Rows,
// and into a constant for each name.
//
// # Adding a cause
//
// Add a row to the file. Never rename a released one.
//
//	name: overloaded
//	title: the machine is overloaded
//	doc: Ticks, heartbeats and applies are late together.
//	traits: [is-inferred]
//	says: "{Node} [{is|are}|{was|were}] overloaded."
//	remedy: Give the node more CPU, or reduce its load.
//
// Then run these commands, and review the new sentences. Code refers to the row by its constant, such as [Overloaded].
//
//	go generate ./systems
//	go test ./hypotheses/answer -update
//
// These are the usual keys, and [Row] has all of them:
//
//	class           violation, hypothesis or note; empty for a cause
//	under           the failure points that it can explain; empty means any
//	title, doc      the text of raftdiag explain NAME
//	traits          how code treats it (trait.go); prefer a trait to a list of names
//	says            its sentence, as a template for phrase.Values
//	says_of_member  a variant for when the affected end of a link is known
//	step            the first check for logs without messages: says, and read-only commands in run
//	observed        replaces an inferred cause in an answer: says, up to three possible causes, and the check that separates them
//	remedy          the generic remedy
//	remedies_of     the cause whose remedies it borrows
//	code, rule      for Raft developers: where to look, and the rule of the Raft paper
//	library_code    replaces code in a program on a library, whose author cannot change the library's part
//	at              a different says or code under one failure point
//	as_violation    title, doc and remedy, if it is also an impossible state
//
// Where the placeholders of library.go are not enough, three keys hold other texts: own_loop for libraries without a Ready loop, own_raft
// for a Raft without an identified library, and rust for Rust.
package causes
