package contract

import (
	"github.com/raftdiag/raftdiag/hypotheses/internal/why/rules"
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
)

// readyRules lists the rules of raft-rs and etcd's raft, causes before their effects.
var readyRules = []*libraryRule{
	noVoters, noAdvance, loopPanicked, loopBlocked, loopStopped, callInsideReady, snapshotNotStored, entriesNotStored, staleSuffix, notTaken,
	noReady, noTick, tickGap, noPersistNotice, hardStateNotStored, sentBeforeStored, confNotStored, restartLost, appliedAtRestart,
	storageRead, confNotApplied, confIgnored, confDiffers, noAdvanceApply, applyOutOfRange, badSnapshot, noSnapshotReport,
	wrongRecipient, messageChanged, voterMissing, separateGroups, neverStepped, forcedLeader,
	doubleVote, twoLeaders, committedConflict, libraryPanic, callRefused,
}

// The loop.
var (
	noAdvance = &libraryRule{
		Rule: withWords(rules.NoAdvance.Rule, onEtcd("Node.Advance",
			"Call Advance() once each Ready is stored, also on early returns and errors")),
		call: "{advance}", mayStall: true,
	}
	notAdvanced = noAdvance.variant("{advance}",
		"{Node} waits for the next Ready without having called {advance()} for Ready {number}")

	loopPanicked = &libraryRule{
		Rule: rule.Rule{
			Name: "loop-panicked", Part: "panic",
			Title: "keep the thread of the loop alive",
			Says:  "{Node} was dropped by a panic outside the library, after this call",
			Step:  "Fix the panic in the program's output; it ended the loop of this node",
			Docs:  "{doc.ready}",
		},
		mayStall: true, isNear: true, isDirect: true,
	}

	loopBlocked = &libraryRule{
		Rule: rules.LoopBlocked.Rule,
		call: "{ready}", mayStall: true, isDirect: true,
	}

	loopStopped = &libraryRule{
		Rule: rule.Rule{
			Name: "loop-stopped", Part: "loop", Cause: causes.LoopStalled,
			Title: "keep the loop running",
			Says:  "{Node} made no call for the last {took}",
			Step: "Unless the node was stopped on purpose, check what follows this line for a lock, a full channel, " +
				"a blocking send or a return",
			Docs: "{doc.tick}",
		},
		mayStall: true, isNear: true,
	}
	loopReturned = loopStopped.variant("{ready}",
		"{Node} was not stopped, but the goroutine of its Ready loop has ended")
	readyHeld = loopStopped.variant("{advance}",
		"{Node} held Ready {number} for the last {took} without calling {advance()}")

	callInsideReady = &libraryRule{
		Rule: rule.Rule{
			Name: "call-inside-ready", Part: "loop",
			Title: "leave the node unchanged while a Ready is open",
			Says:  "{Node} called {call} between {ready()} and {advance()}",
			Step:  "Queue messages, ticks and proposals until the Ready is advanced, or hold one lock from {ready()} to {advance()}",
			Docs:  "{RawNode.ready}",
		},
		isDirect: true,
	}

	notTaken = &libraryRule{
		Rule: rule.Rule{
			Name: "not-taken", Part: "loop",
			Title: "handle every part of a Ready",
			Says:  "{Node} dropped {what} without calling {call}",
			Step: "Send all messages, apply all committed entries and serve all read states, " +
				"both of the Ready and of what {advance()} returns",
			Docs: "{doc.ready}",
		},
		mayStall: true,
	}
	onlyBorrowed = notTaken.variant("",
		"{Node} only borrowed {what}, and never called {call}")

	noReady = &libraryRule{
		Rule: rule.Rule{
			Name: "no-ready", Part: "loop", Cause: causes.ReadyNotDrained,
			Title: "take a Ready when there is work",
			Says:  "{Node} did not call {ready()} in the {took} after this call left work",
			Step:  "Check {has_ready()} and handle the Ready after every tick, message and proposal, in every role",
			Docs:  "{doc.ready}",
			ByLibrary: onEtcd("Usage",
				"Keep receiving from Node.Ready() in every role. With a RawNode, check HasReady() after every call"),
		},
		call: "{ready}", mayStall: true,
	}

	noTick = &libraryRule{
		Rule: rules.NoTick.Rule,
		call: "{tick}", mayStall: true,
		needsStart: true,
	}

	tickGap = &libraryRule{
		Rule: rule.Rule{
			Name: "tick-gap", Part: "timer",
			Title: "tick at a steady rate",
			Says:  "{Node} did not call {tick()} for {took}, while a peer ticked {ticks} times",
			Step:  "Unless the node was paused on purpose, call {tick()} in every role, from a timer that other events do not reset",
			Docs:  "{doc.tick}",
		},
		call: "{tick}", mayStall: true,
	}
	pastTickGap = tickGap.inPast()

	noPersistNotice = &libraryRule{
		Rule: rule.Rule{
			Name: "no-persist-notice", Part: "persist",
			Title: "report each asynchronous write",
			Says:  "{Node} did not call {persisted()} for Ready {number}",
			Step:  "Call {persisted()} with the number of the Ready once its writes are durable",
			Docs:  "{RawNode.advance_async}",
			ByLibrary: onEtcd("Config.AsyncStorageWrites",
				"Deliver all Responses of a MsgStorageAppend once it is durable, also those to this node"),
		},
		call: "{persisted}", mayStall: true,
	}

	noAdvanceApply = &libraryRule{
		Rule: rule.Rule{
			Name: "no-advance-apply", Part: "apply",
			Title: "report the applied index",
			Says:  "{Node} never called {advance_apply()}, so the applied index stays at {applied}",
			Step:  "Call {advance_apply()} after applying committed entries; membership changes and elections wait for it",
			Docs:  "{doc.ready}",
			ByLibrary: onEtcd("Config.AsyncStorageWrites",
				"Deliver the Responses of each MsgStorageApply once its entries are applied"),
		},
		call:       "{advance_apply}",
		needsStart: true,
	}

	applyOutOfRange = &libraryRule{
		Rule: rule.Rule{
			Name: "apply-out-of-range", Part: "apply",
			Title: "report only a committed and persisted index as applied",
			Says:  "{Node} reported an invalid applied index: {error}",
			Step:  "Report an index only once it is committed and persisted, also that of a snapshot, and never a lower one than before",
			Docs:  "{RawNode.advance_apply}",
		},
		isDirect: true,
	}

	libraryPanic = &libraryRule{
		Rule: rule.Rule{
			Name: "library-panic", Part: "panic",
			Title: "keep the library's invariants",
			Says:  "{Node} panicked in {call}: {error}",
			Step:  "Check what Storage returns during this call, and whether the node restarted with less than it had stored",
			Docs:  "Storage",
		},
		isNear: true, isDirect: true,
	}

	callRefused = &libraryRule{
		Rule: rule.Rule{
			Name: "call-refused", Part: "loop",
			Title: "handle the errors of calls",
			Says:  "{Node} got an error from the last {call}: {error}",
			Step:  "Check the arguments of this call, and handle its error",
			Docs:  "Error",
			ByLibrary: onEtcd("Node",
				"Check the arguments of this call, and handle its error"),
		},
		mayStall: true, isDirect: true,
	}
)

// Storage.
var (
	snapshotNotStored = &libraryRule{
		Rule: rule.Rule{
			Name: "snapshot-not-stored", Part: "snapshot", IsMust: true,
			Title: "store a snapshot before advancing",
			Says:  "{Node} called {call} before snapshot {index} was in Storage, {stored}",
			Step: "Install {Ready.snapshot()} in Storage before advancing. If you do, " +
				"check that {Storage.last_index} and {Storage.term} cover it",
			Docs: "{doc.ready}",
		},
		call: "{Ready.snapshot}", isNear: true, isDirect: true,
	}

	entriesNotStored = &libraryRule{
		Rule: rule.Rule{
			Name: "entries-not-stored", Part: "persist", IsMust: true,
			Title: "store entries before advancing",
			Says:  "{Node} called {call} before entry {index} of term {term} was in Storage, {stored}",
			Step: "Append {Ready.entries()} to the Storage that you gave to {new}, then advance. " +
				"If you do, check {Storage.last_index} and {Storage.term}",
			Docs: "{doc.ready}",
			ByLibrary: onEtcd("Usage",
				"Append Ready.Entries to Config.Storage first. If you do, check Storage.LastIndex and Storage.Term"),
		},
		call: "{Ready.entries}", isNear: true, isDirect: true,
	}

	staleSuffix = &libraryRule{
		Rule: rule.Rule{
			Name: "stale-suffix", Part: "persist", IsMust: true,
			Title: "remove the entries that a Ready replaces",
			Says:  "{Node} stored a Ready that ends at index {index}, but {Storage.last_index} returns {last}",
			Step:  "Before appending, delete all stored entries from the first new index on. Check {Storage.last_index} for an off-by-one",
			Docs:  "{Storage.last_index}",
		},
		call: "{Storage.last_index}", isNear: true, isDirect: true,
	}

	hardStateNotStored = &libraryRule{
		Rule: rule.Rule{
			Name: "hardstate-not-stored", Part: "persist", Cause: causes.HardstateUnpersisted, IsMust: true,
			Title: "store the term and the vote",
			Says:  "{Node} advanced a Ready with term {term} and vote {vote}, but Storage kept term {storedTerm} and vote {storedVote}",
			Step:  "Save {Ready.hard_state()} whenever it is set, and return all of it from {Storage.initial_state}",
			Docs:  "{doc.ready}",
		},
		call: "{Ready.hard_state}", isNear: true, isOfPeers: true,
	}
	hardStateNotShown = hardStateNotStored.variant(hardStateNotStored.call,
		"{Node} advanced a Ready with term {term} and vote {vote}, but {Storage.initial_state} still returns term {storedTerm} and "+
			"vote {storedVote}")

	sentBeforeStored = &libraryRule{
		Rule: rule.Rule{
			Name: "sent-before-stored", Part: "persist", IsMust: true,
			Title: "persist a Ready before sending its responses",
			Says:  "{Node} sent {type} before persisting its Ready",
			Step:  "Send {Ready.persisted_messages()} only after the snapshot, the entries and the HardState are durable",
			Docs:  "{doc.ready}",
		},
		call: "{Ready.persisted_messages}", isOfPeers: true,
	}
	sentAndLost = sentBeforeStored.variant(sentBeforeStored.call,
		"{Node} sent {type} before persisting its Ready, and lost that Ready in a restart")

	restartLost = &libraryRule{
		Rule: rule.Rule{
			Name: "restart-lost", Part: "persist", IsMust: true,
			Title: "restart with all that was acknowledged",
			Says:  "{Node} acknowledged entry {index}, then restarted with a log that ends at {last}",
			Step: "Check that Storage reloads its log, snapshot and HardState before {new}. " +
				"A node without its data must rejoin under a new ID",
			Docs: "Storage",
		},
		call: "{Storage.last_index}", isNear: true, isOfPeers: true,
	}
	voteLost = restartLost.variant("{Storage.initial_state}",
		"{Node} voted for node {peer} in term {term}, then restarted with vote {vote}")
	termLost = restartLost.variant("{Storage.initial_state}",
		"{Node} sent {type} in term {term}, then restarted in term {storedTerm}")

	appliedAtRestart = &libraryRule{
		Rule: rule.Rule{
			Name: "applied-at-restart", Part: "apply", IsMust: true,
			Title: "restart from the state machine's applied index",
			Says:  "{Node} restarted with {Config.applied} = {applied}, but had been given entries only up to {index}",
			Step:  "Set {Config.applied} to the last index in the state machine, and store a commit index that is at least as high",
			Docs:  "{Config.applied}",
		},
		call: "{Config.applied}", isNear: true, isOfPeers: true,
		needsStart: true,
	}
	appliedRefused = appliedAtRestart.variant("{Config.applied}",
		"{Node} started with {Config.applied} = {applied}, which Storage does not cover: {error}")
	appliedAgain = appliedAtRestart.variant("{Config.applied}",
		"{Node} restarted with {Config.applied} = 0 and got entries up to {index} again, which a durable state machine must skip")

	storageRead = &libraryRule{
		Rule: rule.Rule{
			Name: "storage-read", Part: "persist", IsMust: true,
			Title: "return entries as they were stored",
			Says:  "{Node} got entry {index} from {Storage.entries} where entry {expected} was due",
			Step: "Check that {Storage.entries} returns the range [low, high) in order and with all fields, " +
				"and compact only applied entries",
			Docs: "{Storage.entries}",
		},
		call: "{Storage.entries}", isNear: true,
	}
	entryChanged = storageRead.variant("{Storage.entries}",
		"{Node} got entry {index} back from {Storage.entries} with different {field}")
)

// Membership and snapshots.
var (
	noVoters = &libraryRule{
		Rule: withWords(rules.NoVoters.Rule, onEtcd("Usage",
			"Unless the node joins a cluster, pass all voters to StartNode, or return them from Storage.InitialState")),
		call: "{Storage.initial_state}", mayStall: true, isNear: true,
	}

	confNotStored = &libraryRule{
		Rule: rule.Rule{
			Name: "conf-not-stored", Part: "membership", IsMust: true,
			Title: "store each new membership",
			Says:  "{Node} got {conf} from {apply_conf_change()}, but Storage kept {storedConf}",
			Step:  "Save the ConfState that {apply_conf_change()} returns, and return it from {Storage.initial_state} and in snapshots",
			Docs:  "{Storage.initial_state}",
		},
		call: "{apply_conf_change}", isNear: true, isOfPeers: true,
		needsStart: true,
	}
	confLost = confNotStored.variant("{Storage.initial_state}",
		"{Node} restarted with {conf} at applied index {applied}, where it had {oldConf}").stalling()

	confNotApplied = &libraryRule{
		Rule: rules.ConfNotApplied.Rule,
		call: "{apply_conf_change}", mayStall: true, isNear: true, isOfPeers: true,
		needsStart: true,
	}
	confNotReplayed = confNotApplied.variant("{apply_conf_change}",
		"{Node} restarted with {conf}, and did not call {apply_conf_change()} for the committed changes up to index {index}")

	confIgnored = &libraryRule{
		Rule: rule.Rule{
			Name: "conf-ignored", Part: "membership",
			Title: "propose one membership change at a time",
			Says:  "{Node} proposed a membership change, which the library replaced by the empty entry {index}",
			Step: "Propose a change only after the previous one is applied and its Ready is passed to {advance()}, " +
				"and retry if it does not commit",
			Docs: "{RawNode.apply_conf_change}",
		},
		call: "{advance}",
	}

	confDiffers = &libraryRule{
		Rule: rule.Rule{
			Name: "conf-differs", Part: "membership", IsMust: true,
			Title: "give all nodes the same membership",
			Says:  "{Node} had {conf} at applied index {applied}, where node {peer} had {peerConf}",
			Step:  "Start all founding nodes with the same ConfState, and change it only through committed entries and snapshots",
			Docs:  "{Storage.initial_state}",
			ByLibrary: onEtcd("Usage",
				"Pass the same peers in the same order to StartNode on all founding nodes, and start a joining node with RestartNode. "+
					"Put the last result of ApplyConfChange() in each snapshot"),
		},
		call: "{Storage.initial_state}", mayStall: true, isNear: true, isOfPeers: true,
		needsStart: true,
	}
	bootstrapDiffers = confDiffers.variant("{new}",
		"{Node} bootstrapped its own log, in which entry {index} differs from that of node {peer}")

	voterMissing = &libraryRule{
		Rule: rule.Rule{
			Name: "voter-missing", Part: "membership",
			Title: "run one node for each voter",
			Says:  "{Node} counted node {peer} as a voter, but the trace has no {RawNode} with that ID[[, and several with ID {duplicate}]]",
			Step:  "Check that each voter is started and traced, with its own {Config.id}",
			Docs:  "{Config.id}",
		},
		call: "{Config.id}", mayStall: true, isNear: true,
		needsStart: true,
	}

	separateGroups = &libraryRule{
		Rule: rule.Rule{
			Name: "separate-groups", Part: "membership",
			Title: "bootstrap one cluster, and not one for each node",
			Says:  "{Node} is the only voter of its group, and so is node {peer}",
			Step:  "If these nodes are meant to form one cluster, list all of them in the initial ConfState",
			Docs:  "{doc.create}",
			ByLibrary: onEtcd("Usage",
				"If these nodes are meant to form one cluster, pass all of them to StartNode"),
		},
		call: "{Storage.initial_state}", mayStall: true, isNear: true,
		needsStart: true,
	}

	badSnapshot = &libraryRule{
		Rule: rule.Rule{
			Name: "bad-snapshot", Part: "snapshot",
			Title: "provide a snapshot that the peer can use",
			Says:  "{Node} got a snapshot with index 0 from {Storage.snapshot}",
			Step:  "Make {Storage.snapshot} return the applied index, its term and the current ConfState",
			Docs:  "{Storage.snapshot}",
			ByLibrary: onEtcd("Storage.Snapshot",
				"Create a snapshot with the current ConfState before compacting the log, and again after adding a member"),
		},
		call: "{Storage.snapshot}", isNear: true,
	}
	foreignSnapshot = badSnapshot.variant("{Storage.snapshot}",
		"{Node} sent snapshot {index} to node {peer}, which is not in its ConfState and ignores it")
	snapshotPending = badSnapshot.variant("{Storage.snapshot}",
		"{Node} has had no snapshot from {Storage.snapshot} for {took}, although node {peer} needs compacted entries").stalling().
		advising("Unless a snapshot is still being built, create one with the current ConfState before compacting the log")

	noSnapshotReport = &libraryRule{
		Rule: rules.NoSnapshotReport.Rule,
		call: "{report_snapshot}", mayStall: true, isNear: true,
	}
	snapshotInTransit = noSnapshotReport.variant("{report_snapshot}",
		"{Node} has not called {report_snapshot()} for snapshot {index}, which node {peer} has not received").
		advising("Unless the transfer is still running, check why it failed, and call {report_snapshot()} then: replication waits for that")

	forcedLeader = &libraryRule{
		Rule: rule.Rule{
			Name: "forced-leader", Part: "membership", IsMust: true,
			Title: "become leader only by an election",
			Says:  "{Node} called {become_leader()} as one of {voters} voters",
			Step:  "Call {campaign()} instead, or let the election timeout expire",
			Docs:  "{RawNode.campaign}",
		},
		mayStall: true,
	}

	doubleVote = &libraryRule{
		Rule: rule.Rule{
			Name: causes.DoubleVote, Part: "persist", Cause: causes.DoubleVote, IsMust: true, IsUnsafe: true,
			Title:     "vote once in each term",
			Says:      "{Node} voted for both node {first} and node {second} in term {term}",
			Step:      "Save {Ready.hard_state()} before sending messages, and return it from {Storage.initial_state} after a restart",
			Docs:      "{doc.ready}",
			ByLibrary: unsafeOnHashicorp,
		},
		call: "{Ready.hard_state}", isNear: true, isOfPeers: true,
	}

	twoLeaders = &libraryRule{
		Rule: rule.Rule{
			Name: causes.TwoLeaders, Part: "membership", Cause: causes.TwoLeaders, IsMust: true, IsUnsafe: true,
			Title:     "elect one leader in each term",
			Says:      "{Node} became leader in term {term}, in which node {peer} was also elected",
			Step:      "Check that all nodes start with the same voters, and that Storage keeps term and vote across restarts",
			Docs:      "Storage",
			ByLibrary: unsafeOnHashicorp,
		},
		isNear: true, isOfPeers: true,
	}

	committedConflict = &libraryRule{
		Rule: rule.Rule{
			Name: causes.CommittedConflict, Part: "apply", Cause: causes.CommittedConflict, IsMust: true, IsUnsafe: true,
			Title: "commit one entry at each index",
			Says:  "{Node} committed a different entry at index {index} than node {peer} had",
			Step: "Check that all nodes start with the same voters and log, and that Storage keeps entries, " +
				"term and vote across restarts",
			Docs:      "Storage",
			ByLibrary: unsafeOnHashicorp,
		},
		isNear: true, isOfPeers: true,
	}
)

// The transport.
var (
	wrongRecipient = &libraryRule{
		Rule: rule.Rule{
			Name: "wrong-recipient", Part: "send",
			Title: "deliver each message to its recipient",
			Says:  "{Node} passed a {type} for node {peer} to {step()}",
			Step:  "Check that the transport routes by the message's recipient, and that each node has its own address and {Config.id}",
			Docs:  "{RawNode.step}",
		},
		isNear: true, isDirect: true,
	}

	messageChanged = &libraryRule{
		Rule:   rules.MessageChanged.Rule,
		isNear: true, isOfPeers: true,
	}
	snapshotChanged = messageChanged.variant("{step}",
		"{Node} stepped snapshot {index} with other data than node {peer} sent: {size} bytes instead of {sentSize}").stalling()

	neverStepped = &libraryRule{
		Rule: rules.NeverStepped.Rule,
		call: "{step}", mayStall: true, isNear: true,
	}
	proposalsLost = neverStepped.variant("{step}",
		"{Node} forwarded {count} {type} to node {peer}, which passed none to {step()}").causing(causes.ForwardLost)
)

// withWords returns a rule of the catalogue with the words for some libraries.
func withWords(r rule.Rule, words map[model.System]rule.Advice) rule.Rule {
	r.ByLibrary = words
	return r
}
