package contract

// HashicorpRules lists the rules of hashicorp/raft, causes before their effects.
var HashicorpRules = []*Rule{
	bootstrapConflict, snapshotNotKept, storeFailed, entryUnreadable, restoreFailed, startRefused, callbackBlocked, notifyUnread,
	snapshotNotWritten, snapshotEmpty, dataChanged, stateNotKept, bootstrapRefused, notBootstrapped,
	memberID, memberAddress, changeRefused, headerLost,
}

// The FSM and the stores.
var (
	callbackBlocked = &Rule{Name: "callback-blocked", Part: "apply", Title: "return from each method of the FSM and the stores",
		source: "FSM", mayStall: true,
		says: "has not returned from %s for %s%s",
		step: "Find what this line waits for. The method must not wait for a Raft future, or for a lock or a channel whose owner does"}
	notifyUnread = &Rule{Name: "notify-unread", Part: "loop", Title: "keep receiving from NotifyCh", cause: "leader-stalled",
		source: "Config.NotifyCh", isNear: true, mayStall: true,
		says: "has waited %s for the program to receive from Config.NotifyCh",
		step: "Receive from NotifyCh in a goroutine that never waits for Raft: the main loop stops until then"}
	storeFailed = &Rule{Name: "store-failed", Part: "persist", Title: "store entries, term and vote without an error",
		source: "LogStore, StableStore", mayStall: true,
		says: "got an error from %s: %s",
		step: "Fix this error of the store, and close the store only after Shutdown().Error() has returned"}
	entryUnreadable = &Rule{Name: "entry-unreadable", Part: "persist", Title: "return each stored entry from GetLog", IsMust: true,
		source: "LogStore", mayStall: true,
		says: "cannot read entry %d with LogStore.GetLog: %s",
		step: "Check that GetLog fills in each entry after the last snapshot, and returns exactly raft.ErrLogNotFound for a deleted one"}
	dataChanged = &Rule{Name: "data-changed", Part: "persist", Title: "keep the data of an entry unchanged", IsMust: true,
		source: "Log", isNear: true, isOfPeers: true, mayStall: true,
		says: "has other data in entry %d of term %d than node %v first stored",
		step: "Check that the buffer passed to Raft.Apply is not reused, and that the LogStore and the transport copy all of Log.Data"}
	stateNotKept = &Rule{Name: "state-not-kept", Part: "persist", Title: "restart with the stored log and term", IsMust: true,
		call: "NewRaft", source: "NewRaft", cause: "log-lost", isOfPeers: true, mayStall: true,
		says: "restarted at index %d in term %d, although it had stored committed entry %d and term %d",
		step: "Unless the node was wiped on purpose, pass NewRaft durable stores that open the same files as before"}
	startRefused = &Rule{Name: "start-refused", Part: "loop", Title: "create the node without an error", cause: "start-failed",
		call: "NewRaft", source: "NewRaft", mayStall: true,
		says: "got an error from NewRaft: %s",
		step: "Fix the setting or the store that the error names"}
)

// Snapshots.
var (
	restoreFailed = &Rule{Name: "restore-failed", Part: "snapshot", Title: "restore what Persist wrote", cause: "snapshot-failed",
		source: "FSM", mayStall: true,
		says: "got an error from FSM.Restore for snapshot %d (%d bytes): %s",
		step: "Check that Restore can read everything that Persist writes, and that it replaces the whole state"}
	snapshotNotWritten = &Rule{Name: "snapshot-error", Part: "snapshot", Title: "take, store and open snapshots without an error",
		source: "FSMSnapshot, SnapshotStore", cause: "snapshot-failed", mayStall: true,
		says: "got an error from %s: %s",
		step: "Fix this error: without snapshots the log grows, and a follower that needs one cannot catch up"}
	snapshotDeclined = snapshotNotWritten.inPast().
				advising("Unless the FSM declines on purpose, fix this error: without snapshots the log grows")
	snapshotNotKept = &Rule{Name: "snapshot-not-kept", Part: "snapshot", Title: "keep each snapshot that Persist completes", IsMust: true,
		source: "FSMSnapshot", cause: "snapshot-failed", mayStall: true,
		says: "persisted snapshot %d without an error, but the SnapshotStore does not have it",
		step: "Call sink.Cancel only if Persist returns an error, and use a store that keeps snapshots: Raft now deletes their entries"}
	snapshotEmpty = &Rule{Name: "snapshot-empty", Part: "snapshot", Title: "write the whole state in Persist", IsMust: true,
		source: "FSMSnapshot", mayStall: true,
		says: "persisted no data in snapshot %d, which node %v then restored",
		step: "Unless the state is kept elsewhere, write all of it to the sink, and flush any buffer before Persist returns"}
)

// Members.
var (
	bootstrapConflict = &Rule{Name: "bootstrap-conflict", Part: "membership", Title: "bootstrap a cluster with one configuration",
		IsMust: true, call: "BootstrapCluster", source: "BootstrapCluster", cause: "membership-mismatch", isOfPeers: true, mayStall: true,
		says: "bootstrapped with the voters %v, and node %v with %v",
		step: "Bootstrap one node and add the others with AddVoter, or pass all the same servers. A node that joins must not bootstrap"}
	bootstrapRefused = &Rule{Name: "bootstrap-refused", Part: "membership", Title: "bootstrap with empty stores and a valid configuration",
		call: "BootstrapCluster", source: "HasExistingState", cause: "empty-voters", mayStall: true,
		says: "called BootstrapCluster without effect, and still has no configuration",
		step: "Read the error of its future. The servers must include this node as a voter, and new stores must report LastIndex 0, " +
			"term 0 and no snapshot"}
	notBootstrapped = &Rule{Name: "not-bootstrapped", Part: "membership", Title: "bootstrap a new node, or add it to a cluster",
		call: "BootstrapCluster", source: "BootstrapCluster", cause: "empty-voters", isNear: true, mayStall: true,
		says: "has no configuration: it was not bootstrapped, and no traced node added it",
		step: "Call BootstrapCluster on the first node, and AddVoter on the leader for each other one. Check the error of both futures"}
	memberID = &Rule{Name: "member-id", Part: "membership", Title: "name each member by its LocalID", cause: "membership-mismatch",
		source: "Server", mayStall: true,
		says: "listed %s under the ID %q, but the node at that address has the LocalID %q",
		step: "Use exactly the member's Config.LocalID as its ID; a node that is not listed under it never campaigns"}
	memberAddress = &Rule{Name: "member-address", Part: "membership", Title: "list each member with an address that reaches it",
		source: "Raft.AddVoter", cause: "wrong-peer-address", isOfPeers: true, mayStall: true,
		says: "cannot reach node %v at %s, whose transport has the address %s: %s",
		step: "Pass the address of the member's Raft transport, and call AddVoter again when that changes"}
	changeRefused = &Rule{Name: "change-refused", Part: "membership", Title: "check that each change of members takes effect",
		source: "Raft.AddVoter", mayStall: true,
		says: "called %s for %q without effect: %s",
		step: "Make the change on the leader, with the member's LocalID, and check the error of its future"}
	headerLost = &Rule{Name: "header-lost", Part: "send", Title: "deliver requests with their RPCHeader",
		call: "Transport", source: "RPCHeader", isNear: true, mayStall: true,
		says: "received a request without the ID that node %v put in its RPCHeader",
		step: "Encode and decode RPCHeader.ID and RPCHeader.Addr in the transport; LeaderWithID and the checks of votes need them"}
)
