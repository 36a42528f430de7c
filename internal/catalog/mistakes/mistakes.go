// Package mistakes has the advice for the mistakes that programs on a Raft library make.
package mistakes

import (
	"slices"

	"github.com/raftdiag/raftdiag/internal/catalog/rule"
	"github.com/raftdiag/raftdiag/model"
)

// Advice returns the next step for a mistake, in the terms of a library, which may be unknown. It is empty for any other name.
func Advice(mistake string, library model.System) string {
	i := slices.IndexFunc(Rules, func(r *rule.Rule) bool { return r.Name == mistake })
	if i < 0 {
		return ""
	}
	return Rules[i].NextStep(library)
}

// onEtcd returns the advice of a mistake that has a step of its own for etcd's raft.
func onEtcd(step string) map[model.System]rule.Advice {
	return map[model.System]rule.Advice{model.EtcdRaft: {Step: step}}
}

// Rules lists the mistakes that logs can show.
var Rules = []*rule.Rule{
	{
		Name:  "snapshot-not-taken",
		Title: "a snapshot is needed, and none is taken or kept",
		Step:  "Check {snapshot}, and that {snapshots} keeps what is written to it",
		ByLibrary: onEtcd(
			"Call CreateSnapshot before Compact, compact no further than its index, and return that snapshot from Storage.Snapshot"),
	},
	{
		Name:  "snapshot-not-sent",
		Title: "the leader does not send the snapshot that a follower needs",
		Step:  "Check that {transport} sends snapshots as well as entries",
		ByLibrary: onEtcd(
			"Send {MsgSnap} like every other message of Ready.Messages, and call ReportSnapshot when the transfer ends"),
	},
	{
		Name:  "snapshot-not-received",
		Title: "a snapshot is sent and does not arrive",
		Step:  "Check how {transport} sends a snapshot: a size limit, a timeout or an ignored error",
		ByLibrary: onEtcd(
			"Check the path of {MsgSnap} to the follower's Step for a size limit, a timeout or a filter. " +
				"Call ReportSnapshot after every transfer, with SnapshotFailure if it failed"),
	},
	{
		Name:  "snapshot-not-stored",
		Title: "a snapshot is not stored",
		Step:  "Check that {transport} delivers the whole snapshot, and that {snapshots} can write it",
		ByLibrary: onEtcd(
			"Save Ready.Snapshot durably and pass it to ApplySnapshot before appending Ready.Entries. Load it again at startup"),
	},
	{
		Name:  "snapshot-not-restored",
		Title: "the state machine does not load a snapshot",
		Step: "Check {restore}: it must read the format that the snapshot was written in, and return. " +
			"If it blocks, read a stack dump and look for a lock that is taken twice",
		ByLibrary: onEtcd(
			"Check the code that loads Ready.Snapshot into the state machine. If it blocks, " +
				"read a stack dump and look for a lock or a channel"),
	},
	{
		Name:  "snapshot-not-reported",
		Title: "the library is not told that a snapshot transfer has ended",
		Step:  "Report the end of each snapshot transfer to the library",
		ByLibrary: onEtcd(
			"Call ReportSnapshot when the transfer ends, and check that the follower's {MsgAppResp} reaches the leader's Step"),
	},
	{
		Name:  "snapshot-not-acknowledged",
		Title: "the leader gets no response to a snapshot",
		Step:  "Check that {transport} returns the response to a snapshot, and that its timeout allows for {restore}",
		ByLibrary: onEtcd(
			"Check that the follower sends the messages of the Ready that has the snapshot, and that they reach the leader's Step"),
	},
	{
		Name:  "snapshot-lacks-member",
		Title: "the snapshot's configuration lacks the member that receives it",
		Step:  "Take a snapshot after each membership change, with the new member list",
		ByLibrary: onEtcd(
			"Take a snapshot after each membership change, and pass CreateSnapshot the ConfState that ApplyConfChange last returned"),
	},
	{
		Name:  "all-bootstrap",
		Title: "every node bootstraps a cluster of its own",
		Step:  "Call {bootstrap} on one node only, and add the others with {add}",
		ByLibrary: onEtcd(
			"Pass the same peers to StartNode on all initial nodes. Start a node that joins later with RestartNode and a new Storage"),
	},
	{
		Name:  "joiner-bootstraps",
		Title: "a joining node bootstraps a cluster",
		Step:  "Do not call {bootstrap} on a joining node. Start it, and add it with {add} on the leader",
		ByLibrary: onEtcd(
			"Start a joining node with RestartNode and a new Storage. StartNode and Bootstrap are only for the initial nodes"),
	},
	{
		Name:  "restart-bootstraps",
		Title: "a restarted node bootstraps again",
		Step: "Check that a restarted node opens the same storage. A member that has lost its state must not bootstrap: remove it " +
			"from the cluster, and add it again",
	},
	{
		Name:  "groups-unnamed",
		Title: "the trace seems to mix several Raft groups",
		Step: "If these are several Raft groups, pass rafttrace.Group(w, name) as the output of each, " +
			"or remove the adapter and use raftdiag run --trace",
	},
	{
		Name:  "wrong-member-id",
		Alias: "member-id",
		Title: "a member was added under an ID that is not its own",
		Step:  "Pass {add} exactly the new node's {id}, not its address or another name",
		ByLibrary: onEtcd(
			"Set the NodeID of the ConfChange to the Config.ID of the new node"),
	},
	{
		Name:  "wrong-member-address",
		Title: "a member was added with the wrong address",
		Step:  "Compare the address that is passed to {add} with the one on which the node's Raft transport listens",
		ByLibrary: onEtcd(
			"Compare the address that the transport registers for the ConfChange with the one on which the node listens"),
	},
	{
		Name:  "added-as-non-voter",
		Title: "the remaining nodes are not voters, and cannot replace the leader",
		Step:  "Start the voter again, and add the other nodes with {add}",
		ByLibrary: onEtcd(
			"Start the voter again. Promote each learner with ConfChangeAddNode once it has caught up"),
	},
	{
		Name:  "leader-never-appends",
		Title: "a new leader never appends its first entry",
		Step:  "Read a stack dump of the leader, and check that {notify} does not block",
		ByLibrary: onEtcd(
			"Read a stack dump of the leader, and check that its Ready loop still runs after SoftState changes"),
	},
	{
		Name:  "apply-pending",
		Title: "a committed entry is not applied",
		Step:  "Check {apply} for this entry: an error that is retried, a lock that is taken twice, or a channel that nobody reads",
		ByLibrary: onEtcd(
			"Read a stack dump, and look at the code that applies Ready.CommittedEntries: a lock that is taken twice, " +
				"or a channel that nobody reads"),
	},
	{
		Name:  "member-behind",
		Title: "a member does not catch up with the leader",
		Step: "Check that {transport} delivers entries and snapshots to this node, and that {log} and {snapshots} of the leader can " +
			"read them",
		ByLibrary: onEtcd(
			"Check that the transport delivers {MsgApp} and {MsgSnap} to this node, and that its Ready loop stores them"),
	},
	{
		Name:  "state-not-durable",
		Title: "the nodes restart without their committed entries",
		Step:  "Check that {log} and {stable} are durable, and that a restarted node opens the same files",
		ByLibrary: onEtcd(
			"Save Ready.Entries, HardState and snapshots durably, load them at startup, and use RestartNode"),
	},
	{
		Name:  "light-ready-dropped",
		Title: "the committed entries of a LightReady are not applied",
		Step: "Apply the committed entries of the LightReady that advance() returns, as well as those of the Ready. " +
			"Then rebuild the state machine of each node that skipped entries",
	},
	{
		Name:  "group-not-created",
		Title: "the Raft group does not exist on some voters",
		Step:  "Create the Raft group on every voter, with the same name and voters",
	},
	{
		Name:  "sender-panics",
		Title: "a thread panics in every campaign, and no vote request arrives",
		Step:  "Fix the quoted panic first. RUST_BACKTRACE=1 shows its callers",
	},
	{
		Name:  "ready-not-advanced",
		Alias: "no-advance",
		Title: "raft-rs panics because an earlier Ready was not stored and advanced",
		Step: "Store the entries of every Ready, then pass it to advance(). After advance_append_async(), " +
			"call on_persist_ready() before sending the persisted messages",
	},
	{
		Name:  "votes-not-received",
		Title: "every voter creates vote requests, and none receives one",
		Step: "Check that the loop sends take_persisted_messages(), which holds the vote requests. " +
			"Then check the peers' addresses, and that the receiver calls step()",
	},
	{
		Name:  "work-pending",
		Title: "the trace ends while work is pending",
		Step:  "Let the program run for 10 s more, and analyse it again. If it hangs, take a stack dump",
	},
}
