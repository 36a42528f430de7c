# yaml-language-server: $schema=../../docs/conditions.schema.json
# A peer rejects a pre-vote only while it hears from a leader.
leader-not-heard:
  like: no-leader
  layer: process  # NuRaft ends the process if it lasts
  rank: 44
  needs: 1
  recurs: ""
  ends_process: true
  cause: one-way-partition
  says: "{Node} can reach a majority that has a leader, but does not receive that leader's heartbeats."
  step:
    says: Check which address the leader has for the ID of {node}, and connect to that Raft port from the leader.
  unknown: Whether the path is blocked, or the leader has a different address for this ID.
pre-vote-rejected:
  like: votes-denied
  rank: 34
  cause: one-way-partition
  certainty: possible
  says: A majority has recently heard from a leader, and rejects the pre-votes of {node}.
  step:
    says: Check which address the leader has for the ID of {node}, and connect to that Raft port from the leader.
  unknown: Whether that leader is still running.
# NuRaft has one request in flight to each peer, and skips a peer whose last request got neither a response nor an error.
vote-not-sent:
  layer: election
  about: peer
  effect: none
  rank: 35
  needs: 3
  every: 10
  until: [leader, peer-removed]  # a message from the peer comes over another connection
  cause: unreachable
  certainty: likely
  says: "{Node} {sends|send} no vote request to {peer}, because {an earlier request is|earlier requests are} still waiting for a response."
  step:
    says: Check that {node} can connect to the Raft port of {peer}. If so, restart {node} to replace the stuck connections.
leader-is-asked:
  like: outsider-campaigns
  rank: 43
  needs: 2  # a follower that has just started may ask once
  until: []
  cause: one-way-partition
  certainty: likely
  says: "{Peer} {sends|send} pre-vote requests to a running leader, so {it does|they do} not receive its heartbeats."
  step:
    says: Check which address the leader has for the ID of {peer}, and connect to that Raft port from the leader.
    run: []
  unknown: Whether the path is blocked, or the leader has a different address for this ID.
records-missing:
  like: log-lost
  says: "{Node} is missing the entries between its snapshot and its oldest log file."
  step:
    says: Check that both the snapshot and log directories persist across restarts, and back them up before you change anything.
start-without-leader:
  like: long-without-leader
  effect: blocked
  every: 0
  ends_process: true
  says: "{Node} exited because it had not caught up with a leader within startup_timeout."
recovery-mode:
  like: forced-new-cluster
  says: "{Node} was put into recovery mode, which replaces its member list with the one in its configuration."
endpoint-changed:
  like: address-changed
  effect: impaired
  every: 60
  ends_process: false
  says: The configuration of {node} changes the address of an existing member, so it is ignored.
  step:
    says: Restore that member's old address, or add the new address under a new ID.
not-caught-up:
  like: long-without-leader
  effect: blocked
  certainty: possible
  says: "{Node} did not catch up with a leader within startup_timeout, and serves no clients until it does."
connections-stuck:
  like: exited
  rank: 44
  ends_process: true
  cause: unreachable
  certainty: likely
  says: "{Node} exited because its requests to a majority of its peers got neither a response nor an error."
  step:
    says: Check that the other members are running, and that no firewall drops packets to their Raft port.
follower-ahead:
  like: data-unusable
  takes: []
  cause: log-lost
  certainty: possible
  says: The leader {node} exited because a follower reported a longer log than its own.
  step:
    says: Back up every member's data directory, and compare their last indexes before you start or wipe any of them.
log-dropped:
  like: records-missing
  effect: impaired
  ends_process: false
  until: [leader, snapshot-installed]
  says: "{Node} found a gap in its log files and moved the later entries aside. It needs a leader that has them."
digest-differs:
  like: log-corrupt
  says: "{Node} exited because its data checksum differs from the leader's at the same entry."
entry-not-applied:
  like: data-unusable
  says: "{Node} exited because it cannot apply an entry of its log."
memory-limit:
  like: overloaded
  needs: 1
  certainty: proven
  says: "{Node} uses more memory than max_memory_usage_soft_limit, so it rejects writes that add data."
  step:
    says: Compare the znode count and data size with the memory of {node}. Raise the limit, or delete unneeded znodes.
    run: ["echo mntr | nc -w 3 127.0.0.1 9181", free -h]
refuses-clients:
  like: no-leader
  rank: 28
  recurs: ""
  certainty: possible
  says: "{Node} {rejects|reject} clients because there is no leader, or catch-up has not finished."
