// Package contract checks the calls of a program against the Ready contract of its Raft library.
//
// [Check] reads the calls once, in order, and keeps a model of each instance. A rule that the trace cannot decide is
// silent, and what a correct program can also do is only a hint.
//
//	rule.go, rules.go   every rule, with its sentence, its next step and its source
//	async.go            the words for AsyncStorageWrites
//	check.go            the loop, and the model of a node
//	loop.go, batch.go   the order of calls, and the parts of a Ready that nobody reads
//	blocked.go          where overdue work is blocked, from the recorded stacks
//	storage.go          what Storage holds and returns, also after a restart
//	transport.go        messages, from their creation to a peer's step
//	members.go          membership, and snapshots for peers
//	safety.go           one vote and one leader in each term, and one entry at each index
//	confchange.go       committed membership changes that the program skips
//	reach.go            the nodes, messages and entries that a deviation touches, and for how long
//	progress.go         how far the cluster gets
//	owed.go             the obligations that are open at the end
//	absence.go          whether a missing call counts
//	result.go           the deviations and the progress, for the decision
//
// The memory for each instance is bounded by the constants named most*, whatever the number of calls.
package contract
