# Keeper serves four-letter words on its client port, 9181 or 2181.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Keeper on MISSING with the existing log and snapshot directories to restore a quorum
  keep: the coordination directory of every node
  source: https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper
  steps:
    - run: echo mntr | nc HOST 9181
      does: "for each node: check whether it is a leader or a follower"
    - does: start the missing nodes with their existing directories. Tables are read-only until then; their data is not stored in Keeper

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority is permanently lost: form a new quorum from the newest surviving node"
  destroys: changes missing from this node
  not_when: a lost node could reconnect. In that case, start it with its data, or shut it down permanently first
  keep: a backup of every node's coordination directory
  source: https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper
  steps:
    - run: echo lgif | nc HOST 9181
      does: "for each surviving node: print the log position. The newest has the highest last_log_term, then the highest last_log_idx"
    - does: back up the directories, and write the new raft_configuration on all nodes of the new cluster
    - run: echo rcvr | nc NEWEST_HOST 9181
      does: "on the newest node: start the recovery"
      destroys: changes missing from this node
    - run: echo mntr | nc HOST 9181
      does: start the others one at a time, waiting until this command shows each as a follower
