package report

// callSchema describes the key call. Like the other keys of a tracer it has no type, since a logger may use the same key.
func callSchema() object {
	var props object
	for _, key := range []member{
		{"pid", "integer: the process"},
		{"instance", "integer from 1: the node value within the process; absent in alive, segment and cut"},
		{"op", "string: new, drop, tick, step, campaign, propose, propose_conf_change, read_index, transfer_leader, become_leader, " +
			"apply_conf_change, has_ready, ready, advance, advance_append, advance_async, persisted, advance_apply, report_snapshot, " +
			"report_unreachable, bootstrap; overdue for recorded stacks; " +
			"borrow or take for an access to a Ready; alive for the pulse of a process; segment for the first line of a file of a ring; " +
			"cut at the size limit, or with error and a skipped seq after a failed write; " +
			"test_failed and test_teardown, with pid 0, for the first failure of the test and the start of its teardown. Of any other, only state is read"},
		{"method", "string: the library's name for op, if it differs; in overdue, what the tracer waits for"},
		{"error", "string: the error that the call returned"},
		{"panic", "string: the message with which it panicked"},
		{"state", "[role, term, vote, lead, commit, applied, persisted, last index, unstable entries, queued messages] after the call"},
		{"conf", "CONF after new, bootstrap, apply_conf_change, or a step or ready with a snapshot"},
		{"library", "string, in new: such as raft-rs or etcd-raft"},
		{"program", "string, in new: the name of the executable"},
		{"thread", "string, in new: the name of the calling thread"},
		{"test", "string, in new: the test, if it is known"},
		{"applied", "integer, in new: the configured applied index"},
		{"election_tick", "integer, in new: the ticks of an election timeout"},
		{"first", "integer, in new and in a leader's ready: the first index of the log"},
		{"last", "integer, in new: its last index"},
		{"last_term", "integer, in new: the term at that index"},
		{"panicking", "boolean, in drop: the thread is unwinding"},
		{"polls", "integer, in has_ready and drop: the calls of has_ready so far, of which only some are written"},
		{"message", "MESSAGE, in step"},
		{"peer", "integer, in report_snapshot, report_unreachable and transfer_leader"},
		{"failed", "boolean, in report_snapshot"},
		{"number", "integer from 1: the Ready that is returned, accessed, advanced or persisted"},
		{"part", "string, in borrow and take: the key of the part that is accessed"},
		{"light", "boolean, in borrow and take: the access is to what advancing the Ready returned"},
		{"messages", "array of MESSAGE, in ready, advance and advance_append"},
		{"committed_entries", "array of ENTRY, in ready, advance and advance_append"},
		{"persisted_messages", "array of MESSAGE, in ready: those to send once it is persisted"},
		{"entries", "array of ENTRY, in ready"},
		{"read_states", "array of indexes, in ready"},
		{"hard_state", "[term, vote, commit], in ready"},
		{"snapshot", "SNAPSHOT, in ready"},
		{"progress", "array of [peer, match, next, state, paused], in a leader's ready"},
		{"async", "boolean, in new: Readys are not advanced, and persisted reports each write"},
		{"late", "boolean, in ready: the program may have had it since the previous line of the instance"},
		{"waited_ms", "integer, in overdue: for how long at least"},
		{"goroutine", "integer, in overdue: the one that does the work, or 0"},
		{"started", "integer, in segment: the time of the process's first line in Unix nanoseconds. With pid, it identifies the process"},
		{"waiting_in", "integer, in segment: the number of the segment in which the oldest wait began, which the node's next process keeps"},
		{"checkpoint", "boolean: the line follows a segment line, and repeats the state of a node for a reader that lacks the previous segment"},
		{"polling", "boolean, in overdue: it still asks for the next Ready"},
		{"stacks", "string, in overdue: of all goroutines, as the Go runtime prints them; " +
			"a heading that ends in \"and N more]:\" stands for further equal stacks"},
		{"partial", "boolean, in overdue: stacks is cut"},
		{"stored_for", "integer: the advanced Ready for which Storage was read before this call"},
		{"stored_log", "[first index, last index, term at that Ready's last index or 0] in Storage"},
		{"stored_hard_state", "[term, vote, commit] in Storage"},
		{"stored_conf", "CONF in Storage"},
		{"name", "string: the server ID of the node in new, or of the peer in change_member"},
		{"address", "string: the address of the node in new, or of the peer in change_member and send_failed"},
		{"servers", "array of {id, name, address}, in start, bootstrap and configuration"},
		{"index", "integer: of the snapshot, configuration or entry; in commit and dispatch, the last one"},
		{"command", "integer, in dispatch: the last index that was queued for the FSM"},
		{"term", "integer, in term and installed"},
		{"role", "string, in role"},
		{"size", "integer: the bytes of the snapshot that is restored"},
		{"anonymous", "boolean, in step: the request has lost its sender's ID"},
		{"teardown", "boolean, in drop: the test had ended"},
		{"of", "integer, in probed, followed and apply_error: the instance that the line is about"},
		{"unread", "string, in probed: the fields of Ready, and Entry.Data, that no line of the program reads, separated by spaces"},
		{"headers", "array of [type, from, to, term, log term, index, commit, reject, hint, entry count, hash of a proposal's data], " +
			"in followed: messages that this process has not stepped. It is empty if errors kept a message from being decoded"},
		{"commands", "array of indexes, in followed: committed entries with data"},
		{"sites", "array of SITE, in followed: the statements that they have reached so far, in the order of their first visit"},
		{"errors", "array of {site, content}, in followed and apply_error: errors of the program, with at most 200 bytes of their text"},
		{"unidentified", "integer, in followed without headers, commands or errors: how many messages this process has taken from " +
			"a channel or a slice without reading them, so far. The site is that of a recent one"},
		{"inbound", "boolean, in followed: the messages come from another process"},
		{"shared", "boolean, in followed: the commands may have been those of another node of the process"},
		{"stepped", "string, in followed: the type of delivered messages that have reached the sites, which are then in no order"},
	} {
		props = append(props, member{key.key, object{{"description", key.value}}})
	}

	return object{{"description", "object, in call: one call into a Raft library, written when it returns. " +
		"hashicorp/raft adds the ops start, bootstrapped, change_member, configuration, role, term, commit, leaderless, send, " +
		"send_failed, step_failed, installed, declare and dispatch, and enter and return for its calls of the program. " +
		"Probes in the program's own code add the ops probed, followed and apply_error, which are optional. " +
		"SITE is \"KIND SCOPE GUARD FUNCTION FILE:LINE\", with the lines of the variable's declaration and of the innermost " +
		"condition or 0. KIND is bind, take, reach, range, call, encode, result, keep, return, queue, send, forward, step, use, " +
		"exit, skip, full, discard, error or ignore. " +
		"ENTRY is [index, term, type, hash of data, hash of context], where an empty payload has the hash 0. " +
		"CONF is [voters, learners, outgoing voters], each sorted. " +
		"SNAPSHOT is [index, term, CONF], [index, term, CONF, size, hash of data] or null. MESSAGE is " +
		"[type, from, to, term, log term, index, commit, commit term, reject, hint, hash of context, array of ENTRY, SNAPSHOT]"},
		{"properties", props}}
}
