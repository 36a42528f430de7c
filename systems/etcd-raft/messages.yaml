# yaml-language-server: $schema=../../docs/messages.schema.json
- text: raft proposal dropped
  systems: [etcd, etcd-raft]
  means: ErrProposalDropped. The node has no leader or may not forward, or the leader was removed, is transferring leadership or has reached MaxUncommittedEntriesSize.
  impact: The proposal was not appended, so it is safe to retry.
  step:
    says: Retry with a backoff. If it persists, check that Status().Lead is set and that the commit index advances.
- text: "raft: stopped"
  systems: [etcd, etcd-raft]
  means: ErrStopped. A method of a Node was called after Stop.
  impact: None during a shutdown. Otherwise this node no longer takes part in the cluster.
  step:
    says: Check what calls Stop, and that the transport and the clients use the new Node after a restart.
- text: "raft: cannot step raft local message"
  systems: [etcd, etcd-raft]
  means: ErrStepLocalMsg. RawNode.Step was given a message type that never crosses the network. An empty message has such a type, MsgHup.
  impact: The message was ignored.
  step:
    says: Check the error of Unmarshal in the transport. Call Campaign, ReportUnreachable and ReportSnapshot instead of stepping their messages.
- text: "raft: cannot step as peer not found"
  systems: [etcd, etcd-raft]
  means: ErrStepPeerNotFound. RawNode.Step was given a response from a node that is not in this node's configuration.
  impact: The response was ignored. This is normal just after that node was removed.
  step:
    says: If the sender is a member, check that every committed change is passed to ApplyConfChange, and that the ConfState is restored at startup.
- text: requested index is unavailable due to compaction
  systems: [etcd, etcd-raft]
  means: ErrCompacted. The index is below the first entry of the Storage.
  impact: None from Compact, which had nothing to remove. A follower that needs the entry is sent a snapshot.
  step:
    says: Ignore it from Compact. If it is a panic, compact only up to the applied index, and set Config.Applied at a restart.
- text: requested index is older than the existing snapshot
  systems: [etcd, etcd-raft]
  means: ErrSnapOutOfDate. CreateSnapshot or ApplySnapshot was given an index at or below that of the stored snapshot.
  impact: The stored snapshot is kept.
  step:
    says: Skip the snapshot if nothing was applied since the last one. Update the snapshot index after installing Ready.Snapshot.
- text: requested entry at index is unavailable
  systems: [etcd, etcd-raft]
  means: ErrUnavailable. The Storage lacks an entry that Raft asked for.
  impact: Raft panics if it needs the entry to replicate or apply it.
  step:
    says: Store Ready.Snapshot and Ready.Entries before Advance, and reload both at startup.
- text: snapshot is temporarily unavailable
  systems: [etcd, etcd-raft]
  means: ErrSnapshotTemporarilyUnavailable. Storage.Snapshot has no snapshot ready, and Raft will ask again.
  impact: The follower that needs it stays behind until then.
  step:
    says: If it persists, check that the Storage starts building a snapshot when it returns this error.
