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
not-caught-up:
  like: long-without-leader
  effect: blocked
  certainty: possible
  says: "{Node} had not caught up with a leader when startup_timeout ran out, and serves no client until it has."
connections-stuck:
  like: exited
  rank: 44
  ends_process: true
  cause: unreachable
  certainty: likely
  says: "{Node} ended itself, because its requests to a majority of its peers were neither answered nor refused."
  step:
    says: Check that the other members run, and that no firewall drops packets to their Raft port.
follower-ahead:
  like: data-unusable
  takes: []
  cause: log-lost
  certainty: possible
  says: "{Node} ended as the leader, because a follower reports a longer log than its own."
  step:
    says: Copy the data directory of every member, and compare their last indexes before you start or empty any.
log-dropped:
  like: records-missing
  effect: impaired
  ends_process: false
  until: [leader, snapshot-installed]
  says: "{Node} found a gap in its log files and set aside the entries after it. It needs a leader that has them."
digest-differs:
  like: log-corrupt
  says: "{Node} ended itself, because the checksum of its data differs from the leader's for the same entry."
entry-not-applied:
  like: data-unusable
  says: "{Node} ended itself, because an entry of its log cannot be applied to its data."
memory-limit:
  like: overloaded
  needs: 1
  certainty: proven
  says: "{Node} uses more memory than max_memory_usage_soft_limit, so it refuses writes that add data."
  step:
    says: Compare the number of znodes and the size of the data with the memory of {node}. Raise the limit, or remove znodes that are not needed.
    run: ["echo mntr | nc -w 3 127.0.0.1 9181", free -h]
refuses-clients:
  like: no-leader
  rank: 28
  recurs: ""
  certainty: possible
  says: "{Node} {refuses|refuse} clients, for lack of a leader or before catching up with one."
