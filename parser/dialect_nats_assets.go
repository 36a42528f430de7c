package parser

import (
	"bytes"

	"github.com/raftdiag/raftdiag"
)

// natsAssets are the lines of JetStream about its streams and consumers: who
// leads them, what they cannot read, apply or place, and what they run out of.
var natsAssets = []rule{
	// Streams and consumers.
	{text: "JetStream cluster new stream leader for '{group}'", sign: raftdiag.RoleTaken, role: raftdiag.Leader},
	{text: "JetStream cluster new consumer leader for '{group}'", sign: raftdiag.RoleTaken, role: raftdiag.Leader},
	{text: "JetStream cluster stream '{group}' has NO quorum, stalled", sign: raftdiag.QuorumLost},
	{text: "JetStream cluster consumer '{group}' has NO quorum, stalled", sign: raftdiag.QuorumLost},
	{text: "JetStream stream '{group}' has high message lag", sign: raftdiag.CommitStuck, what: raftdiag.Backlog},
	{text: "Catchup for stream '{group}' complete", sign: raftdiag.NoiseLine},
	{text: "Catchup for stream '{group}' stalled", sign: raftdiag.SnapshotSendFailed, way: raftdiag.Inbound, what: "catchup"},
	{text: "Catchup for stream '{group}' errored, {}: {err}", sign: raftdiag.SnapshotSendFailed, way: raftdiag.Inbound, what: "catchup"},
	{text: "Catchup for stream '{group}' errored: {err} (took {})", sign: raftdiag.SnapshotSendFailed, way: raftdiag.Inbound, what: "catchup"},
	{text: "Catchup for stream '{group}' was aborted on the remote due to: {text}", sign: raftdiag.SnapshotSendFailed, way: raftdiag.Inbound, what: "catchup"},
	{text: "Catchup for stream '{group}' skipped, {text}", sign: raftdiag.EntriesLost, what: "catchup"},
	{text: "Resetting stream cluster state for '{group}'", sign: raftdiag.LogConflict, what: "reset"},
	{text: "Detected bad stream state, resetting '{group}'", sign: raftdiag.LogConflict, what: "reset"},
	{text: "Detected stream cluster node skew '{group}'", sign: raftdiag.NoiseLine},
	{text: "Detected consumer cluster node skew '{group}'", sign: raftdiag.NoiseLine},
	{text: "Error applying stream entries to '{group}': {text}", sign: raftdiag.ApplyBroken},
	{text: "Error applying consumer entries to '{group}': {text}", sign: raftdiag.ApplyBroken},
	{text: "Failed to install snapshot for '{group}' {}: {err}", sign: raftdiag.StorageBroken, what: "snapshot"},
	{text: "JetStream consumer '{group}' critical write error: {err}", sign: raftdiag.StorageBroken},
	{text: "Stream create failed for '{group}': {text}", sign: raftdiag.RequestFailed},
	{text: "Consumer create failed for '{group}': {text}", sign: raftdiag.RequestFailed},
	{text: "Stream update failed for '{group}': {text}", sign: raftdiag.RequestFailed},
	{text: "No RAFT group for '{group}'", sign: raftdiag.NoiseLine},

	// Resources.
	{text: "JetStream out of Memory resources, will be DISABLED", sign: raftdiag.QuotaExceeded, what: "memory"},
	{text: "JetStream out of {what:word} resources, will be DISABLED", sign: raftdiag.StorageBroken, trouble: raftdiag.DiskFull},
	{text: "JetStream out of resources, will be DISABLED", sign: raftdiag.StorageBroken, trouble: raftdiag.DiskFull, what: raftdiag.AnyWriteError},
	{text: "Error writing term and vote file for {}: {err}", sign: raftdiag.StorageBroken, what: "vote"},
	{text: "STREAM: server became leader, performing", sign: raftdiag.RoleTaken, role: raftdiag.Leader},
	{text: "STREAM: server lost leadership, performing", sign: raftdiag.RoleTaken, role: raftdiag.Follower},
	{text: "JetStream out of space, will be DISABLED", sign: raftdiag.StorageBroken, trouble: raftdiag.DiskFull},
	{text: "Filesystem permission denied while writing msg, disabling JetStream: {text}", sign: raftdiag.StorageBroken, trouble: raftdiag.PermissionDenied},
	{text: "JetStream {what:word} resource limits exceeded for server", sign: raftdiag.QuotaExceeded},
	{text: "JetStream account limits exceeded for '{text}'", sign: raftdiag.QuotaExceeded},
	{text: "JetStream resource limits exceeded", sign: raftdiag.QuotaExceeded},
	{text: "File system permission denied while writing, disabling JetStream", sign: raftdiag.StorageBroken, trouble: raftdiag.PermissionDenied},
	// Indexes that a hard stop left behind are thrown away, and made anew from the blocks.
	{text: "Filestore [{what}] Stream state {}", sign: raftdiag.NoiseLine},
	{text: "Filestore [{what}] Recovering stream state from index errored: {}", sign: raftdiag.NoiseLine},
	{text: "Filestore [{what}] {} has no checksum present", sign: raftdiag.NoiseLine},
	{text: "Filestore [{what}] {err}", sign: raftdiag.StorageBroken, fix: diskOnly},
	{text: "JetStream request queue has high pending count: {count:int}", sign: raftdiag.Overload},
	{text: "JetStream API queue limit reached, dropping {count:int} requests", sign: raftdiag.Overload},
	{text: "{what} limit reached, dropping {count:int} requests", sign: raftdiag.Overload},
	{text: "Internal subscription on \"{what}\" took too long: {dur:word}", sign: raftdiag.LoopSlow},
	{text: "Readloop processing time: {dur:word}", sign: raftdiag.LoopSlow},

	// Entries that cannot be read or applied.
	{text: "Error applying entries to '{group}': {err}", sign: raftdiag.ApplyBroken, fix: diskOrApplied},
	{text: "Error applying consumer entries to '{group}'", sign: raftdiag.ApplyBroken},
	{text: "JetStream cluster could not decode {what} for '{group}' [", sign: raftdiag.ApplyBroken, trouble: raftdiag.Corrupted},
	{text: "JetStream cluster failed to decode {what}: ", sign: raftdiag.ApplyBroken, trouble: raftdiag.Corrupted, fix: metaGroup},
	{text: "JetStream cluster failed to apply delete range {} for '{group}': {err}", sign: raftdiag.ApplyBroken, fix: diskOrApplied},
	{text: "Consumer '{group}' error on store update from snapshot entry: {err}", sign: raftdiag.StorageBroken, what: "consumer"},
	{text: "Consumer '{group}' error on write store state from {}: {err}", sign: raftdiag.StorageBroken, what: "consumer"},
	{text: "Failed to flush pending data for '{group}'{}: {err}", sign: raftdiag.StorageBroken, what: "flush"},
	{text: "Error preparing WAL replay recovery for stream '{group}': {err}", sign: raftdiag.StorageBroken, what: "recovery"},
	{text: "Stream restore failed for '{group}': {err}", sign: raftdiag.RequestFailed, what: "restore"},
	{text: "Error loading message for catchup '{group}': {err}", sign: raftdiag.ApplyBehind, what: "catchup"},
	{text: "Could not subscribe to stream catchup: {err}", sign: raftdiag.ApplyBehind, what: "catchup"},
	{text: "Catchup for stream '{group}' resetting first sequence: {}", sign: raftdiag.NoiseLine},

	// Placement: a stream or consumer that gets no peers has too few replicas, or none.
	{text: "Retrying cluster placement for stream '{group}' failed due to placement error: {text}", sign: raftdiag.MembershipRefused, what: "placement"},
	{text: "Retrying cluster placement for stream '{group}'", sign: raftdiag.MembershipRefused, what: "placement"},
	{text: "Stream assignment for '{group}' rejected by assigned member: {text}", sign: raftdiag.MembershipRefused, what: "placement"},
	{text: "Consumer assignment for '{group}' rejected by assigned member: {text}", sign: raftdiag.MembershipRefused, what: "placement"},
	{text: "JetStream cluster could not replace peer for stream '{group}'", sign: raftdiag.MembershipRefused, what: "placement"},
	{text: "JetStream cluster rejected peer removal, no replacement available for stream '{group}'", sign: raftdiag.MembershipRefused, what: "removal"},
	{text: "Peer selection: discard {name}@{} ({}) {text}", sign: raftdiag.NoiseLine},
	{text: "{} MUST match replication ({}) of stream with interest", sign: raftdiag.NoiseLine},
	{text: "Stream assignment corrupt for stream '{group}'", sign: raftdiag.NoiseLine}, // it is given a new subject at once
	{text: "Scaling down '{group}' to {}", sign: raftdiag.Membership, what: "scale"},
	{text: "JetStream cluster detected stream remapping for '{group}' from {}", sign: raftdiag.NoiseLine},
	{text: "JetStream cluster detected consumer remapping for '{group}' from {}", sign: raftdiag.NoiseLine},
	{text: "JetStream cluster detected duplicate assignment for stream {}", sign: raftdiag.NoiseLine},
	{text: "JetStream cluster error updating stream \"{what}\" for account {}: {text}", sign: raftdiag.RequestFailed},
	{text: "Transfer of stream leader for '{group}' to '{name}'", sign: raftdiag.TransferBegun},
	{text: "Transfer of consumer leader for '{group}' to '{name}'", sign: raftdiag.TransferBegun},

	// The metadata's own snapshots, for which its leader stands still.
	{text: "Metalayer snapshot took {took:word} (", sign: raftdiag.LoopSlow, what: "snapshot", fix: metaTook},
	{text: "Metalayer blocking snapshot took {took:word} (", sign: raftdiag.LoopSlow, what: "snapshot", fix: metaTook},
	{text: "Metalayer snapshot generation took {took:word} (", sign: raftdiag.LoopSlow, what: "snapshot", fix: metaTook},
	{text: "Metalayer async snapshot took {took:word} (", sign: raftdiag.SnapshotMade, fix: metaTook},
	{text: "JetStream cluster metalayer log size has exceeded async threshold", sign: raftdiag.NoiseLine},
	{text: "Error generating JetStream cluster snapshot: {err}", sign: raftdiag.StorageBroken, what: "snapshot", fix: metaGroup},
	{text: "Error adjusting JetStream cluster size: {text}", sign: raftdiag.MembershipRefused, what: "size", fix: metaGroup},
	{text: "and waiting for leader election until first contact is not acceptable,", sign: raftdiag.NoiseLine},
	{text: "Temporary storage directory used, data could be lost on system reboot", sign: raftdiag.NoiseLine},
	{text: "Did not receive signal for successful shutdown of cluster routine", sign: raftdiag.NoiseLine},
	{text: "{addr:name} - rid:{conn:int} - Producer was stalled for a total of {dur:word}", sign: raftdiag.LinkSlow, what: "route"},
	{text: "{addr:name} - rid:{conn:int} - Error marshaling CONNECT to route: {err}", sign: raftdiag.LinkDown, way: raftdiag.Outbound, what: "route"},
}

// diskOrApplied tells a state machine that failed from a disk that did.
func diskOrApplied(l *line) bool {
	if onDisk(l.ev.Symptom.Trouble) {
		l.ev.Symptom.Sign = raftdiag.StorageBroken
	}
	return true
}

// metaTook reads for how long the metadata's snapshot took.
func metaTook(l *line) bool {
	seconds := bytes.TrimRight(l.get("took"), "s")
	return l.fill("dur", append(bytes.Clone(seconds), 's')) && metaGroup(l)
}
