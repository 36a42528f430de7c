# CockroachDB has one Raft group for each range.

- causes: [node-down, dead-voters, quorum-lost, no-quorum, no-leader]
  title: Start CockroachDB on MISSING again, with the old store; a majority of a range's replicas is enough
  keep: the store directory of every node
  source: https://www.cockroachlabs.com/docs/stable/node-shutdown
  steps:
    - run: cockroach node status --host HOST
      does: shows which nodes are live
    - does: start the missing ones with their stores. If most replicas of a range are lost for good, restore a backup into a new cluster, or ask support

- causes: [clock-skew]
  title: Synchronise the clocks of all nodes from the same time sources, then start NODE again
  keep: the store directory of NODE
  source: https://www.cockroachlabs.com/docs/stable/recommended-production-settings
  steps:
    - run: chronyc tracking
      does: "on every node that uses chrony: shows how far its clock is off. The default limit between nodes is 500 ms"
    - does: start CockroachDB with its old store once the clocks agree
