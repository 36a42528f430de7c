# yaml-language-server: $schema=../../docs/messages.schema.json
- text: leadership lost while committing log
  systems: &users [consul, nomad, vault, rqlite, hashicorp-raft]
  means: The leader stepped down before the entry was committed, usually because it lost contact with a majority of the voters.
  impact: The write's outcome is unknown, since the next leader may still commit it. Retry only if the operation is idempotent.
  step: {says: 'Search the old leader''s log for "failed to contact". If this repeats, check disk latency, CPU and the network between the servers.'}
  cause: leader-flapping
- text: node is not the leader
  systems: *users
  means: An operation that only the leader can perform ran on a follower or a candidate.
  impact: The operation was rejected. This is normal just after a leader change.
  step: {says: "Retry on the current leader. If no node reports being the leader, check that a majority of the voters is running."}
  cause: not-leader
- text: timed out enqueuing operation
  systems: *users
  means: Raft's main loop did not accept the operation within the caller's timeout. It is usually blocked on the log store or the state machine.
  impact: The operation was not appended to the log, so it is safe to retry. Other writes are delayed too.
  step: {says: "Check the leader's disk latency and CPU, and how long its state machine takes to apply an entry.", run: [iostat -x 1 5]}
- text: bootstrap only works on new clusters
  systems: *users
  means: The node was asked to bootstrap a cluster, but it already has Raft state.
  impact: None if the node is restarting. It keeps its existing state and membership.
  step: {says: "Bootstrap only once. To change the membership, add or remove servers through the leader."}
- text: node is the leader
  systems: *users
  means: ErrLeader. An operation that only a follower or a candidate can perform ran on the leader.
  impact: The operation was rejected.
  step:
    says: Run it on another node, or transfer leadership first.
- text: node is not a voter
  systems: *users
  means: ErrNotVoter. BootstrapCluster was given a configuration in which this node has no vote.
  impact: The cluster was not bootstrapped, so it elects no leader.
  step:
    says: List the node as a Voter, under exactly its Config.LocalID.
- text: snapshot restored while committing log
  systems: *users
  means: ErrAbortedByRestore. Raft.Restore replaced the leader's state while this write was in flight.
  impact: The write is not part of the restored state.
  step:
    says: Retry after the restore, if the write still applies.
- text: raft is already shutdown
  systems: *users
  means: ErrRaftShutdown. The node was shut down, by Shutdown or because it was removed while ShutdownOnRemove is set.
  impact: None during a shutdown. A write that was in flight may still commit on the other nodes.
  step:
    says: Retry on the current leader. If the shutdown was not intended, check whether the node was removed.
- text: nothing new to snapshot
  systems: *users
  means: ErrNothingNewToSnapshot. The FSM has applied no entry since the node started.
  impact: None. No snapshot was taken.
  step:
    says: Ignore it, or take the snapshot after a write.
- text: operation not supported with current protocol version
  systems: *users
  means: ErrUnsupportedProtocol. The call does not exist in Config.ProtocolVersion. AddPeer and RemovePeer need version 2 or lower; AddNonvoter, DemoteVoter and leadership transfer need 3.
  impact: The operation was rejected.
  step:
    says: Use protocol version 3 on all nodes, with AddVoter and RemoveServer.
- text: leadership transfer in progress
  systems: *users
  means: ErrLeadershipTransferInProgress. The leader is handing over to another node, and accepts no write or membership change meanwhile.
  impact: The operation was not appended, so it is safe to retry.
  step:
    says: Retry on the new leader. If transfers keep timing out, check that their target is reachable and has caught up.
- text: transport shutdown
  systems: *users
  means: ErrTransportShutdown. The Transport was used after Close, which Raft.Shutdown calls.
  impact: None during a shutdown. Otherwise the node exchanges no RPCs.
  step:
    says: Create a new Transport for each call of NewRaft.
- text: append pipeline closed
  systems: *users
  means: ErrPipelineShutdown. An AppendEntries pipeline was used after it was closed.
  impact: None if it is rare. The leader falls back to single requests.
  step:
    says: If it repeats, read the transport error before it.
- text: log not found
  systems: *users
  means: ErrLogNotFound. The LogStore has no entry at the index, because it was compacted, lost or not yet received.
  impact: None on a follower that is catching up. At startup it is fatal, since entries after the last snapshot are missing.
  step:
    says: If the node does not start, check that the LogStore and the SnapshotStore are both durable and belong to the same node.
- text: pipeline replication not supported
  systems: *users
  means: ErrPipelineReplicationNotSupported. The Transport has no pipeline, or MaxRPCsInFlight is 1.
  impact: None. The leader sends one AppendEntries request at a time.
  step:
    says: Ignore it, unless the round trip limits throughput.
