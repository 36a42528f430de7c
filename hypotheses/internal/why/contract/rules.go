package contract

// Rules lists every rule, causes before their effects.
var Rules = []*Rule{
	noVoters, noAdvance, loopPanicked, loopBlocked, loopStopped, callInsideReady, snapshotNotStored, entriesNotStored, staleSuffix, notTaken,
	noReady, noTick, tickGap, noPersistNotice, hardStateNotStored, sentBeforeStored, confNotStored, restartLost, appliedAtRestart,
	storageRead, confNotApplied, confDiffers, noAdvanceApply, applyOutOfRange, badSnapshot, noSnapshotReport,
	wrongRecipient, messageChanged, voterMissing, separateGroups, neverStepped, forcedLeader,
	doubleVote, twoLeaders, committedConflict, libraryPanic, callRefused,
}

// The loop.
var (
	noAdvance = &Rule{Name: "no-advance", Part: "loop", Title: "advance each Ready before taking the next", cause: "ready-not-drained",
		call: "{advance}", source: "{RawNode.}{ready}", mayStall: true,
		says: "called {ready}() again without passing Ready %d to {advance}()",
		step: "Pass every Ready to {advance}() once it is stored, also on early returns and errors"}
	notAdvanced  = noAdvance.variant("{advance}", "waits for the next Ready without having called {advance}() for Ready %d")
	loopPanicked = &Rule{Name: "loop-panicked", Part: "panic", Title: "keep the thread of the loop alive",
		source: "{doc.ready}", isNear: true, mayStall: true, isDirect: true,
		says: "was dropped by a panic outside the library, after this call",
		step: "Fix the panic in the program's output; it ended the loop of this node"}
	loopBlocked = &Rule{Name: "loop-blocked", Part: "loop", Title: "never block the loop",
		call: "{ready}", source: "{doc.ready}", cause: "loop-stalled", mayStall: true, isDirect: true,
		says: "made no progress in its Ready loop for %s: it is %s",
		step: "Check whether what this line waits for needs the loop itself, as a proposal does. Move the wait out of the loop, or bound it"}
	loopStopped = &Rule{Name: "loop-stopped", Part: "loop", Title: "keep the loop running",
		source: "{doc.tick}", cause: "loop-stalled", isNear: true, mayStall: true,
		says: "made no call for the last %s",
		step: "Unless the node was stopped on purpose, check what follows this line for a lock, a full channel, a blocking send or a return"}
	loopReturned    = loopStopped.variant("{ready}", "was not stopped, but the goroutine of its Ready loop has ended")
	readyHeld       = loopStopped.variant("{advance}", "held Ready %d for the last %s without calling {advance}()")
	callInsideReady = &Rule{Name: "call-inside-ready", Part: "loop", Title: "leave the node unchanged while a Ready is open",
		source: "{RawNode.}{ready}", isDirect: true,
		says: "called %s() between {ready}() and {advance}()",
		step: "Queue messages, ticks and proposals until the Ready is advanced, or hold one lock from {ready}() to {advance}()"}
	notTaken = &Rule{Name: "not-taken", Part: "loop", Title: "handle every part of a Ready",
		source: "{doc.ready}", mayStall: true,
		says: "dropped %s without calling %s()",
		step: "Send all messages, apply all committed entries and serve all read states, both of the Ready and of what {advance}() returns"}
	noReady = &Rule{Name: "no-ready", Part: "loop", Title: "take a Ready when there is work", cause: "ready-not-drained",
		call: "{ready}", source: "{doc.ready}", mayStall: true,
		says: "did not call {ready}() in the %s after this call left work",
		step: "Check {has_ready}() and handle the Ready after every tick, message and proposal, in every role"}
	noTick = &Rule{Name: "never-ticked", Part: "timer", Title: "tick every node", cause: "no-tick",
		call: "{tick}", source: "{doc.tick}", mayStall: true,
		says: "never called {tick}()",
		step: "Call {tick}() at a fixed interval in this loop, from a timer that other events do not reset"}
	tickGap = &Rule{Name: "tick-gap", Part: "timer", Title: "tick at a steady rate",
		call: "{tick}", source: "{doc.tick}", mayStall: true,
		says: "did not call {tick}() for %s, while a peer ticked %d times",
		step: "Unless the node was paused on purpose, call {tick}() in every role, from a timer that other events do not reset"}
	pastTickGap     = tickGap.inPast()
	noPersistNotice = &Rule{Name: "no-persist-notice", Part: "persist", Title: "report each asynchronous write",
		call: "{persisted}", source: "{RawNode.}{advance_async}", mayStall: true,
		says: "did not call {persisted}() for Ready %d",
		step: "Call {persisted}() with the number of the Ready once its writes are durable"}
	noAdvanceApply = &Rule{Name: "no-advance-apply", Part: "apply", Title: "report the applied index",
		call: "{advance_apply}", source: "{doc.ready}",
		says: "never called {advance_apply}(), so the applied index stays at %d",
		step: "Call {advance_apply}() after applying committed entries; membership changes and elections wait for it"}
	applyOutOfRange = &Rule{Name: "apply-out-of-range", Part: "apply", Title: "report only a committed and persisted index as applied",
		source: "{RawNode.}{advance_apply}", isDirect: true,
		says: "reported an invalid applied index: %s",
		step: "Report an index only once it is committed and persisted, also that of a snapshot, and never a lower one than before"}
	libraryPanic = &Rule{Name: "library-panic", Part: "panic", Title: "keep the library's invariants",
		source: "Storage", isNear: true, isDirect: true,
		says: "panicked in %s(): %s",
		step: "Check what Storage returns during this call, and whether the node restarted with less than it had stored"}
	callRefused = &Rule{Name: "call-refused", Part: "loop", Title: "handle the errors of calls",
		source: "Error", mayStall: true, isDirect: true,
		says: "got an error from the last %s(): %s",
		step: "Check the arguments of this call, and handle its error"}
)

// Storage.
var (
	snapshotNotStored = &Rule{Name: "snapshot-not-stored", Part: "snapshot", Title: "store a snapshot before advancing", IsMust: true,
		call: "{Ready.}{snapshot}", source: "{doc.ready}", isNear: true, isDirect: true,
		says: "called %s() before snapshot %d was in Storage, %s",
		step: "Install {Ready.}{snapshot}() in Storage before advancing. If you do, check that {Storage.last_index} and {Storage.term} cover it"}
	entriesNotStored = &Rule{Name: "entries-not-stored", Part: "persist", Title: "store entries before advancing", IsMust: true,
		call: "{Ready.}{entries}", source: "{doc.ready}", isNear: true, isDirect: true,
		says: "called %s() before entry %d of term %d was in Storage, %s",
		step: "Append {Ready.}{entries}() to the Storage that you gave to {new}, then advance. " +
			"If you do, check {Storage.last_index} and {Storage.term}"}
	staleSuffix = &Rule{Name: "stale-suffix", Part: "persist", Title: "remove the entries that a Ready replaces", IsMust: true,
		call: "{Storage.last_index}", source: "{Storage.last_index}", isNear: true, isDirect: true,
		says: "stored a Ready that ends at index %d, but {Storage.last_index} returns %d",
		step: "Before appending, delete all stored entries from the first new index on. Check {Storage.last_index} for an off-by-one"}
	hardStateNotStored = &Rule{Name: "hardstate-not-stored", Part: "persist", Title: "store the term and the vote", IsMust: true,
		call: "{Ready.}{hard_state}", source: "{doc.ready}", cause: "hardstate-unpersisted", isNear: true, isOfPeers: true,
		says: "advanced a Ready with term %d and vote %v, but Storage kept term %d and vote %v",
		step: "Save {Ready.}{hard_state}() whenever it is set, and return all of it from {Storage.initial_state}"}
	hardStateNotShown = hardStateNotStored.variant(hardStateNotStored.call,
		"advanced a Ready with term %d and vote %v, but {Storage.initial_state} still returns term %d and vote %v")
	sentBeforeStored = &Rule{Name: "sent-before-stored", Part: "persist", Title: "persist a Ready before sending its responses", IsMust: true,
		call: "{Ready.}{persisted_messages}", source: "{doc.ready}", isOfPeers: true,
		says: "sent %s before persisting its Ready%s",
		step: "Send {Ready.}{persisted_messages}() only after the snapshot, the entries and the HardState are durable"}
	restartLost = &Rule{Name: "restart-lost", Part: "persist", Title: "restart with all that was acknowledged", IsMust: true,
		call: "{Storage.last_index}", source: "Storage", isNear: true, isOfPeers: true,
		says: "acknowledged entry %d, then restarted with a log that ends at %d",
		step: "Check that Storage reloads its log, snapshot and HardState before {new}. A node without its data must rejoin under a new ID"}
	voteLost         = restartLost.variant("{Storage.initial_state}", "voted for node %v in term %d, then restarted with vote %v")
	termLost         = restartLost.variant("{Storage.initial_state}", "sent %s in term %d, then restarted in term %d")
	appliedAtRestart = &Rule{Name: "applied-at-restart", Part: "apply", Title: "restart from the state machine's applied index", IsMust: true,
		call: "{Config.applied}", source: "{Config.applied}", isNear: true, isOfPeers: true,
		says: "restarted with {Config.applied} = %d, but had been given entries only up to %d",
		step: "Set {Config.applied} to the last index in the state machine, and store a commit index that is at least as high"}
	appliedRefused = appliedAtRestart.variant("{Config.applied}", "started with {Config.applied} = %d, which Storage does not cover: %s")
	appliedAgain   = appliedAtRestart.variant("{Config.applied}",
		"restarted with {Config.applied} = 0 and got entries up to %d again, which a durable state machine must skip")
	storageRead = &Rule{Name: "storage-read", Part: "persist", Title: "return entries as they were stored", IsMust: true,
		call: "{Storage.entries}", source: "{Storage.entries}", isNear: true,
		says: "got entry %d from {Storage.entries} where entry %d was due",
		step: "Check that {Storage.entries} returns the range [low, high) in order and with all fields, and compact only applied entries"}
	entryChanged = storageRead.variant("{Storage.entries}", "got entry %d back from {Storage.entries} with different %s")
)

// Membership and snapshots.
var (
	noVoters = &Rule{Name: "no-voters", Part: "membership", Title: "start a new cluster with its voters",
		call: "{Storage.initial_state}", source: "{doc.create}", cause: "empty-voters", isNear: true, mayStall: true,
		says: "started without voters in the ConfState, and no leader supplied any",
		step: "Unless the node joins an existing cluster, store a ConfState with all voters before {new}"}
	confNotStored = &Rule{Name: "conf-not-stored", Part: "membership", Title: "store each new membership", IsMust: true,
		call: "{apply_conf_change}", source: "{Storage.initial_state}", isNear: true, isOfPeers: true,
		says: "got %v from {apply_conf_change}(), but Storage kept %v",
		step: "Save the ConfState that {apply_conf_change}() returns, and return it from {Storage.initial_state} and in snapshots"}
	confLost       = confNotStored.variant("{Storage.initial_state}", "restarted with %v at applied index %d, where it had %v").stalling()
	confNotApplied = &Rule{Name: "conf-not-applied", Part: "membership", Title: "apply each committed membership change", IsMust: true,
		call: "{apply_conf_change}", source: "{RawNode.}{apply_conf_change}", isNear: true, mayStall: true, isOfPeers: true,
		says: "did not call {apply_conf_change}() for %s up to index %d",
		step: "Call {apply_conf_change}() on every node for each EntryConfChange and EntryConfChangeV2, even an empty one, unless all reject it"}
	confDiffers = &Rule{Name: "conf-differs", Part: "membership", Title: "give all nodes the same membership", IsMust: true,
		call: "{Storage.initial_state}", source: "{Storage.initial_state}", isNear: true, mayStall: true, isOfPeers: true,
		says: "had %v at applied index %d, where node %v had %v",
		step: "Start all founding nodes with the same ConfState, and change it only through committed entries and snapshots"}
	bootstrapDiffers = confDiffers.variant("{new}", "bootstrapped its own log, in which entry %d differs from that of node %v")
	voterMissing     = &Rule{Name: "voter-missing", Part: "membership", Title: "run one node for each voter",
		call: "{Config.id}", source: "{Config.id}", isNear: true, mayStall: true,
		says: "counted node %v as a voter, but the trace has no {RawNode} with that ID%s",
		step: "Check that each voter is started and traced, with its own {Config.id}"}
	separateGroups = &Rule{Name: "separate-groups", Part: "membership", Title: "bootstrap one cluster, and not one for each node",
		call: "{Storage.initial_state}", source: "{doc.create}", isNear: true, mayStall: true,
		says: "is the only voter of its group, and so is node %v",
		step: "If these nodes are meant to form one cluster, list all of them in the initial ConfState"}
	badSnapshot = &Rule{Name: "bad-snapshot", Part: "snapshot", Title: "provide a snapshot that the peer can use",
		call: "{Storage.snapshot}", source: "{Storage.snapshot}", isNear: true,
		says: "got a snapshot with index 0 from {Storage.snapshot}",
		step: "Make {Storage.snapshot} return the applied index, its term and the current ConfState"}
	foreignSnapshot = badSnapshot.variant("{Storage.snapshot}", "sent snapshot %d to node %v, which is not in its ConfState and ignores it")
	snapshotPending = badSnapshot.variant("{Storage.snapshot}",
		"has had no snapshot from {Storage.snapshot} for %s, although node %v needs compacted entries").stalling().
		advising("Unless a snapshot is still being built, create one with the current ConfState before compacting the log")
	noSnapshotReport = &Rule{Name: "no-snapshot-report", Part: "snapshot", Title: "report the outcome of each snapshot",
		call: "{report_snapshot}", source: "{RawNode.}{report_snapshot}", cause: "snapshot-pending", isNear: true, mayStall: true,
		says: "did not call {report_snapshot}() for node %v, so replication to it stays paused",
		step: "Call {report_snapshot}() when a snapshot transfer ends or fails, and check why this one was not acknowledged"}
	snapshotInTransit = noSnapshotReport.variant("{report_snapshot}",
		"has not called {report_snapshot}() for snapshot %d, which node %v has not received").
		advising("Unless the transfer is still running, check why it failed, and call {report_snapshot}() then: replication waits for that")
	forcedLeader = &Rule{Name: "forced-leader", Part: "membership", Title: "become leader only by an election", IsMust: true,
		source: "{RawNode.}{campaign}", mayStall: true,
		says: "called {become_leader}() as one of %d voters",
		step: "Call {campaign}() instead, or let the election timeout expire"}
	doubleVote = &Rule{Name: "double-vote", Part: "persist", Title: "vote once in each term", IsMust: true, IsUnsafe: true,
		call: "{Ready.}{hard_state}", source: "{doc.ready}", cause: "double-vote", isNear: true, isOfPeers: true,
		says: "voted for both node %v and node %v in term %d",
		step: "Save {Ready.}{hard_state}() before sending messages, and return it from {Storage.initial_state} after a restart"}
	twoLeaders = &Rule{Name: "two-leaders", Part: "membership", Title: "elect one leader in each term", IsMust: true, IsUnsafe: true,
		source: "Storage", cause: "two-leaders", isNear: true, isOfPeers: true,
		says: "became leader in term %d, in which node %v was also elected",
		step: "Check that all nodes start with the same voters, and that Storage keeps term and vote across restarts"}
	committedConflict = &Rule{Name: "committed-conflict", Part: "apply", Title: "commit one entry at each index", IsMust: true, IsUnsafe: true,
		source: "Storage", cause: "committed-conflict", isNear: true, isOfPeers: true,
		says: "committed a different entry at index %d than node %v had",
		step: "Check that all nodes start with the same voters and log, and that Storage keeps entries, term and vote across restarts"}
)

// The transport.
var (
	wrongRecipient = &Rule{Name: "wrong-recipient", Part: "send", Title: "deliver each message to its recipient",
		source: "{RawNode.}{step}", isNear: true, isDirect: true,
		says: "passed a %s for node %v to {step}()",
		step: "Check that the transport routes by the message's recipient, and that each node has its own address and {Config.id}"}
	messageChanged = &Rule{Name: "message-changed", Part: "send", Title: "deliver messages unchanged", IsMust: true,
		source: "{RawNode.}{step}", isNear: true, isOfPeers: true,
		says: "stepped a %s that changed in transit: %s",
		step: "Check the transport's encoding and decoding: serialise the whole message instead of copying some fields"}
	snapshotChanged = messageChanged.variant("{step}",
		"stepped snapshot %d with other data than node %v sent: %d bytes instead of %d").stalling()
	neverStepped = &Rule{Name: "never-stepped", Part: "send", Title: "pass each message to the recipient's node",
		call: "{step}", source: "{doc.ready}", isNear: true, mayStall: true,
		says: "took %d %s for node %v, which passed none to {step}()",
		step: "Unless that link was cut on purpose, check the transport from here to {step}(): the address, a filter by type, " +
			"a size limit, an ignored error"}
	proposalsLost = neverStepped.variant("{step}", "forwarded %d %s to node %v, which passed none to {step}()").causing("forward-lost")
)
