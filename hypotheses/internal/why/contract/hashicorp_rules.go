package contract

import (
	"github.com/raftdiag/raftdiag/internal/catalog/causes"
	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/internal/trace/calltrace"
)

// hashicorpRules lists the rules of hashicorp/raft, causes before their effects.
var hashicorpRules = []*libraryRule{
	bootstrapConflict, snapshotNotKept, storeFailed, entryUnreadable, restoreFailed, startRefused, callbackBlocked, notifyUnread,
	snapshotNotWritten, snapshotEmpty, dataChanged, stateNotKept, bootstrapRefused, notBootstrapped,
	memberID, memberAddress, changeRefused, headerLost,
}

// The FSM and the stores.
var (
	callbackBlocked = &libraryRule{
		Rule: rule.Rule{
			Name: "callback-blocked", Part: "apply",
			Title: "return from each method of the FSM and the stores",
			Says:  "{Node} has not returned from {method} for {took}[[: it is {activity}]]",
			Step: "Find what this line waits for. The method must not wait for a Raft future, " +
				"or for a lock or a channel whose owner does",
			Docs: "FSM",
		},
		mayStall: true,
	}

	notifyUnread = &libraryRule{
		Rule: rule.Rule{
			Name: "notify-unread", Part: "loop", Cause: causes.LeaderStalled,
			Title: "keep receiving from NotifyCh",
			Says:  "{Node} has waited {took} for the program to receive from Config.NotifyCh",
			Step:  "Receive from NotifyCh in a goroutine that never waits for Raft: the main loop stops until then",
			Docs:  "Config.NotifyCh",
		},
		mayStall: true, isNear: true,
	}

	storeFailed = &libraryRule{
		Rule: rule.Rule{
			Name: "store-failed", Part: "persist",
			Title: "store entries, term and vote without an error",
			Says:  "{Node} got an error from {method}: {error}",
			Step:  "Fix this error of the store, and close the store only after Shutdown().Error() has returned",
			Docs:  "LogStore, StableStore",
		},
		mayStall: true,
	}

	entryUnreadable = &libraryRule{
		Rule: rule.Rule{
			Name: "entry-unreadable", Part: "persist", IsMust: true,
			Title: "return each stored entry from GetLog",
			Says:  "{Node} cannot read entry {index} with LogStore.GetLog: {error}",
			Step: "Check that GetLog fills in each entry after the last snapshot, and returns exactly raft.ErrLogNotFound for a " +
				"deleted one",
			Docs: "LogStore",
		},
		mayStall: true,
	}

	dataChanged = &libraryRule{
		Rule: rule.Rule{
			Name: "data-changed", Part: "persist", IsMust: true,
			Title: "keep the data of an entry unchanged",
			Says:  "{Node} has other data in entry {index} of term {term} than node {peer} first stored",
			Step: "Check that the buffer passed to Raft.Apply is not reused, and that the LogStore and the transport copy all of " +
				"Log.Data",
			Docs: "Log",
		},
		mayStall: true, isNear: true, isOfPeers: true,
	}
	dataMisread = dataChanged.variant(calltrace.GetLog,
		"{Node} read other data from LogStore.GetLog than it had stored in entry {index}")

	stateNotKept = &libraryRule{
		Rule: rule.Rule{
			Name: "state-not-kept", Part: "persist", Cause: causes.LogLost, IsMust: true,
			Title: "restart with the stored log and term",
			Says: "{Node} restarted at index {last} in term {term}, although it had stored committed entry {oldCommit} and term " +
				"{oldTerm}",
			Step: "Unless the node was wiped on purpose, pass NewRaft durable stores that open the same files as before",
			Docs: "NewRaft",
		},
		call: "NewRaft", mayStall: true, isOfPeers: true,
	}

	startRefused = &libraryRule{
		Rule: rule.Rule{
			Name: "start-refused", Part: "loop", Cause: causes.StartFailed,
			Title: "create the node without an error",
			Says:  "{Node} got an error from NewRaft: {error}",
			Step:  "Fix the setting or the store that the error names",
			Docs:  "NewRaft",
		},
		call: "NewRaft", mayStall: true,
	}
)

// Snapshots.
var (
	restoreFailed = &libraryRule{
		Rule: rule.Rule{
			Name: "restore-failed", Part: "snapshot", Cause: causes.SnapshotFailed,
			Title: "restore what Persist wrote",
			Says:  "{Node} got an error from FSM.Restore for snapshot {index} ({size} bytes): {error}",
			Step:  "Check that Restore can read everything that Persist writes, and that it replaces the whole state",
			Docs:  "FSM",
		},
		mayStall: true,
	}

	snapshotNotWritten = &libraryRule{
		Rule: rule.Rule{
			Name: "snapshot-error", Part: "snapshot", Cause: causes.SnapshotFailed,
			Title: "take, store and open snapshots without an error",
			Says:  "{Node} got an error from {method}: {error}",
			Step:  "Fix this error: without snapshots the log grows, and a follower that needs one cannot catch up",
			Docs:  "FSMSnapshot, SnapshotStore",
		},
		mayStall: true,
	}
	snapshotDeclined = snapshotNotWritten.inPast().
				advising("Unless the FSM declines on purpose, fix this error: without snapshots the log grows")

	snapshotNotKept = &libraryRule{
		Rule: rule.Rule{
			Name: "snapshot-not-kept", Part: "snapshot", Cause: causes.SnapshotFailed, IsMust: true,
			Title: "keep each snapshot that Persist completes",
			Says:  "{Node} persisted snapshot {index} without an error, but the SnapshotStore does not have it",
			Step: "Call sink.Cancel only if Persist returns an error, and use a store that keeps snapshots: Raft now deletes their " +
				"entries",
			Docs: "FSMSnapshot",
		},
		mayStall: true,
	}

	snapshotEmpty = &libraryRule{
		Rule: rule.Rule{
			Name: "snapshot-empty", Part: "snapshot", IsMust: true,
			Title: "write the whole state in Persist",
			Says:  "{Node} persisted no data in snapshot {index}, which node {peer} then restored",
			Step:  "Unless the state is kept elsewhere, write all of it to the sink, and flush any buffer before Persist returns",
			Docs:  "FSMSnapshot",
		},
		mayStall: true,
	}
)

// Members.
var (
	bootstrapConflict = &libraryRule{
		Rule: rule.Rule{
			Name: "bootstrap-conflict", Part: "membership", Cause: causes.MembershipMismatch, IsMust: true,
			Title: "bootstrap a cluster with one configuration",
			Says:  "{Node} bootstrapped with the voters {voters}, and node {peer} with {peerVoters}",
			Step: "Bootstrap one node and add the others with AddVoter, or pass all the same servers. " +
				"A node that joins must not bootstrap",
			Docs: "BootstrapCluster",
		},
		call: "BootstrapCluster", mayStall: true, isOfPeers: true,
	}
	bootstrappedAlone = bootstrapConflict.variant(bootstrapConflict.call,
		"{Node} bootstrapped a cluster of its own, beside that of {peer}")

	bootstrapRefused = &libraryRule{
		Rule: rule.Rule{
			Name: "bootstrap-refused", Part: "membership", Cause: causes.EmptyVoters,
			Title: "bootstrap with empty stores and a valid configuration",
			Says:  "{Node} called BootstrapCluster without effect, and still has no configuration",
			Step: "Read the error of its future. The servers must include this node as a voter, " +
				"and new stores must report LastIndex 0, term 0 and no snapshot",
			Docs: "HasExistingState",
		},
		call: "BootstrapCluster", mayStall: true,
		needsStart: true,
	}

	notBootstrapped = &libraryRule{
		Rule: rule.Rule{
			Name: "not-bootstrapped", Part: "membership", Cause: causes.EmptyVoters,
			Title: "bootstrap a new node, or add it to a cluster",
			Says:  "{Node} has no configuration: it was not bootstrapped, and no traced node added it",
			Step: "Call BootstrapCluster on the first node, and AddVoter on the leader for each other one. " +
				"Check the error of both futures",
			Docs: "BootstrapCluster",
		},
		call: "BootstrapCluster", mayStall: true, isNear: true,
		needsStart: true,
	}

	memberID = &libraryRule{
		Rule: rule.Rule{
			Name: "member-id", Part: "membership", Cause: causes.MembershipMismatch,
			Title: "name each member by its LocalID",
			Says:  "{Node} listed {address} under the ID {name}, but the node at that address has the LocalID {localID}",
			Step:  "Use exactly the member's Config.LocalID as its ID; a node that is not listed under it never campaigns",
			Docs:  "Server",
		},
		mayStall: true,
	}

	memberAddress = &libraryRule{
		Rule: rule.Rule{
			Name: "member-address", Part: "membership", Cause: causes.WrongPeerAddress,
			Title: "list each member with an address that reaches it",
			Says:  "{Node} cannot reach node {peer} at {address}, whose transport has the address {peerAddress}: {error}",
			Step:  "Pass the address of the member's Raft transport, and call AddVoter again when that changes",
			Docs:  "Raft.AddVoter",
		},
		mayStall: true, isOfPeers: true,
	}

	changeRefused = &libraryRule{
		Rule: rule.Rule{
			Name: "change-refused", Part: "membership",
			Title: "check that each change of members takes effect",
			Says:  "{Node} called {method} for {name} without effect: {error}",
			Step:  "Make the change on the leader, with the member's LocalID, and check the error of its future",
			Docs:  "Raft.AddVoter",
		},
		mayStall: true,
	}

	headerLost = &libraryRule{
		Rule: rule.Rule{
			Name: "header-lost", Part: "send",
			Title: "deliver requests with their RPCHeader",
			Says:  "{Node} received a request without the ID that node {peer} put in its RPCHeader",
			Step:  "Encode and decode RPCHeader.ID and RPCHeader.Addr in the transport; LeaderWithID and the checks of votes need them",
			Docs:  "RPCHeader",
		},
		call: "Transport", mayStall: true, isNear: true,
	}
)
