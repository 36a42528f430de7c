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
