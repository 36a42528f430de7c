# There are two dqlite databases, which are repaired together.

- causes: [dead-voters, quorum-lost, no-quorum, no-leader, node-down]
  title: Start MISSING with the existing data; if a majority is permanently lost, follow the documented recovery for both databases
  keep: /var/snap/k8s/common/var/lib of every node
  source: https://documentation.ubuntu.com/canonical-kubernetes/latest/snap/howto/restore-quorum/
  steps:
    - run: sudo k8s status
      does: "on each node: check whether the cluster responds"
    - run: sudo snap start k8s
      does: "on the missing nodes: start the service. A majority is enough"
