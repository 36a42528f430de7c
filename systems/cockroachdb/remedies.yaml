# CockroachDB has one Raft group for each range.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start CockroachDB on MISSING with the existing store; each range needs a majority of its replicas
  keep: the store directory of every node
  source: https://www.cockroachlabs.com/docs/stable/node-shutdown
  steps:
    - run: cockroach node status --host HOST
      does: check which nodes are live
    - does: start the missing nodes with their existing stores. If most replicas of a range are permanently lost, restore a backup into a new cluster, or contact support

- causes: [clock-skew]
  title: Synchronise all nodes' clocks from the same time sources, then start NODE
  keep: the store directory of NODE
  source: https://www.cockroachlabs.com/docs/stable/recommended-production-settings
  steps:
    - run: chronyc tracking
      does: "on every node that uses chrony: check the clock offset. The default limit between nodes is 500 ms"
    - does: start CockroachDB with its existing store once the clocks agree
