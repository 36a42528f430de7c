# Keeper answers four-letter words on its client port, 9181 or 2181.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start Keeper on MISSING again, with the old log and snapshot folders; a majority is enough
  keep: the coordination folder of every node
  source: https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper
  steps:
    - run: echo mntr | nc HOST 9181
      does: "for each node: shows whether it leads or follows"
    - does: start the missing nodes with their folders. Tables are read-only meanwhile; their data is not in Keeper

- causes: [dead-voters, quorum-lost]
  cluster: several-voters
  title: "Only if a majority is lost for good: let the newest remaining node found a new quorum"
  destroys: changes that this node lacks
  not_when: a lost node could connect again
  keep: a copy of the coordination folder of every node
  source: https://clickhouse.com/docs/guides/sre/keeper/clickhouse-keeper
  steps:
    - run: echo lgif | nc HOST 9181
      does: "for each remaining node: the highest last_log_term, then the highest last_log_idx, is the newest"
    - does: copy the folders, and write the new raft_configuration on all nodes that shall be used
    - run: echo rcvr | nc NEWEST_HOST 9181
      does: "on the newest node: starts the recovery"
      destroys: changes that this node lacks
    - run: echo mntr | nc HOST 9181
      does: start the others one by one; the next only when this says that the last one follows
