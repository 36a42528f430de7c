// Package mistakes has the advice for the mistakes that programs on a Raft library make.
package mistakes

import (
	"github.com/raftdiag/raftdiag"
	"github.com/raftdiag/raftdiag/internal/causes"
)

// mistakes has the title and next step of each mistake: on etcd's raft if it differs, and otherwise with the placeholders of causes.Fill.
var mistakes = map[string]struct{ title, etcd, other string }{
	"snapshot-not-taken": {"a snapshot is needed, and none is taken or kept",
		"Call CreateSnapshot before Compact, compact no further than its index, and return that snapshot from Storage.Snapshot.",
		"Check {snapshot}, and that {snapshots} keeps what is written to it.",
	},
	"snapshot-not-sent": {"the leader does not send the snapshot that a follower needs",
		"Send MsgSnap like every other message of Ready.Messages, and call ReportSnapshot when the transfer ends.",
		"Check that {transport} sends snapshots as well as entries.",
	},
	"snapshot-not-received": {"a snapshot is sent and does not arrive",
		"Check the path of MsgSnap to the follower's Step for a size limit, a timeout or a filter. Call ReportSnapshot after " +
			"every transfer, with SnapshotFailure if it failed.",
		"Check how {transport} sends a snapshot: a size limit, a timeout or an ignored error.",
	},
	"snapshot-not-stored": {"a snapshot is not stored",
		"Save Ready.Snapshot durably and pass it to ApplySnapshot before appending Ready.Entries. Load it again at startup.",
		"Check that {transport} delivers the whole snapshot, and that {snapshots} can write it.",
	},
	"snapshot-not-restored": {"the state machine does not load a snapshot",
		"Check the code that loads Ready.Snapshot into the state machine. If it blocks, take a stack dump and look for a lock " +
			"or a channel.",
		"Check {restore}: it must read the format that the snapshot was written in, and return. If it blocks, take a stack dump" +
			" and look for a lock that is taken twice.",
	},
	"snapshot-not-reported": {"the library is not told that a snapshot transfer has ended",
		"Call ReportSnapshot when the transfer ends, and check that the follower's MsgAppResp reaches the leader's Step.",
		"Report the end of each snapshot transfer to the library.",
	},
	"snapshot-not-acknowledged": {"the leader gets no response to a snapshot",
		"Check that the follower sends the messages of the Ready that has the snapshot, and that they reach the leader's Step.",
		"Check that {transport} returns the response to a snapshot, and that its timeout allows for {restore}.",
	},
	"snapshot-lacks-member": {"the snapshot's configuration lacks the member that receives it",
		"Take a snapshot after each membership change, and pass CreateSnapshot the ConfState that ApplyConfChange last " +
			"returned.",
		"Take a snapshot after each membership change, with the new member list.",
	},
	"all-bootstrap": {"every node bootstraps a cluster of its own",
		"Pass the same peers to StartNode on all initial nodes. Start a node that joins later with RestartNode and a new " +
			"Storage.",
		"Call {bootstrap} on one node only, and add the others with {add}.",
	},
	"joiner-bootstraps": {"a joining node bootstraps a cluster",
		"Start a joining node with RestartNode and a new Storage. StartNode and Bootstrap are only for the initial nodes.",
		"Do not call {bootstrap} on a joining node. Start it, and add it with {add} on the leader.",
	},
	"restart-bootstraps": {title: "a restarted node bootstraps again",
		other: "Check that a restarted node opens the same storage. A member that has lost its state must not " +
			"bootstrap: remove it from the cluster, and add it again."},
	"groups-unnamed": {title: "the trace seems to mix several Raft groups",
		other: "If these are several Raft groups, pass rafttrace.Group(w, name) as the output of each, or remove the " +
			"adapter and use raftdiag run --trace."},
	"wrong-member-id": {"a member was added under an ID that is not its own",
		"Set the NodeID of the ConfChange to the Config.ID of the new node.",
		"Pass {add} exactly the new node's {id}, not its address or another name.",
	},
	"wrong-member-address": {"a member was added with the wrong address",
		"Compare the address that the transport registers for the ConfChange with the one on which the node listens.",
		"Compare the address that is passed to {add} with the one on which the node's Raft transport listens.",
	},
	"added-as-non-voter": {"the remaining nodes are not voters, and cannot replace the leader",
		"Start the voter again. Promote each learner with ConfChangeAddNode once it has caught up.",
		"Start the voter again, and add the other nodes with {add}.",
	},
	"leader-never-appends": {"a new leader never appends its first entry",
		"Take a stack dump of the leader, and check that its Ready loop still runs after SoftState changes.",
		"Take a stack dump of the leader, and check that {notify} does not block.",
	},
	"apply-pending": {"a committed entry is not applied",
		"Take a stack dump, and look at the code that applies Ready.CommittedEntries: a lock that is taken twice, or a channel " +
			"that nobody reads.",
		"Check {apply} for this entry: an error that is retried, a lock that is taken twice, or a channel that nobody reads.",
	},
	"member-behind": {"a member does not catch up with the leader",
		"Check that the transport delivers MsgApp and MsgSnap to this node, and that its Ready loop stores them.",
		"Check that {transport} delivers entries and snapshots to this node, and that {log} and {snapshots} of the leader can read them.",
	},
	"state-not-durable": {"the nodes restart without their committed entries",
		"Save Ready.Entries, HardState and snapshots durably, load them at startup, and use RestartNode.",
		"Check that {log} and {stable} are durable, and that a restarted node opens the same files.",
	},
	"light-ready-dropped": {title: "the committed entries of a LightReady are not applied",
		other: "Apply the committed entries of the LightReady that advance() returns, as well as those of the Ready. " +
			"Then rebuild the state machine of each node that skipped entries."},
	"group-not-created": {title: "the Raft group does not exist on some voters",
		other: "Create the Raft group on every voter, with the same name and voters."},
	"sender-panics": {title: "a thread panics in every campaign, and no vote request arrives",
		other: "Fix the quoted panic first. RUST_BACKTRACE=1 shows its callers."},
	"ready-not-advanced": {title: "raft-rs panics because an earlier Ready was not stored and advanced",
		other: "Store the entries of every Ready, then pass it to advance(). After advance_append_async(), call " +
			"on_persist_ready() before sending the persisted messages."},
	"votes-not-received": {title: "every voter creates vote requests, and none receives one",
		other: "Check that the loop sends take_persisted_messages(), which holds the vote requests. Then check the " +
			"peers' addresses, and that the receiver calls step()."},
	"work-pending": {"the trace ends while work is pending",
		"Let the program run for 10 s more, and analyse it again. If it hangs, take a stack dump.",
		"Let the program run for 10 s more, and analyse it again. If it hangs, take a stack dump.",
	},
}

// Advice returns the next step for a mistake, in the terms of a library, which may be unknown.
func Advice(mistake string, library raftdiag.System) string {
	if library == raftdiag.EtcdRaft && mistakes[mistake].etcd != "" {
		return mistakes[mistake].etcd
	}
	return causes.Fill(mistakes[mistake].other, library)
}

// Titles returns what each mistake means, by name.
func Titles() map[string]string {
	titles := map[string]string{}
	for name, m := range mistakes {
		titles[name] = m.title
	}
	return titles
}
