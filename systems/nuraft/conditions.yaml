# yaml-language-server: $schema=../../docs/conditions.schema.json
# A peer rejects a pre-vote only while it hears a leader.
leader-not-heard:
  like: no-leader
  layer: process  # NuRaft ends the process if it lasts
  rank: 44
  needs: 1
  recurs: ""
  ends_process: true
  cause: one-way-partition
  says: "{Node} reaches a majority that has a leader, but the heartbeats of that leader do not reach it."
  step:
    says: Check which address the leader has for the id of {node}, and connect to that Raft port from the leader.
  unknown: Whether the way is blocked, or the leader has another address for this id.
records-missing:
  like: log-lost
  says: "{Node} lacks the entries between its snapshot and its oldest log file."
  step:
    says: Check that both the snapshot folder and the log folder are kept across restarts, and copy them before you change anything.
start-without-leader:
  like: long-without-leader
  effect: blocked
  every: 0
  ends_process: true
  says: "{Node} ended, because it had not caught up with a leader when startup_timeout ran out."
recovery-mode:
  like: forced-new-cluster
  says: "{Node} was put into recovery mode, which replaces its list of members with the one in its settings."
endpoint-changed:
  like: address-changed
  effect: impaired
  every: 60
  ends_process: false
  says: "The settings of {node} give a member another address than the cluster has for it, so they are ignored."
  step:
    says: Give that member its old address back, or add the new address under a new id.
