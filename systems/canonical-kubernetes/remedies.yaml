# There are two dqlite databases, which are repaired together.

- causes: [dead-voters, quorum-lost, no-quorum, no-leader, node-down]
  title: Start MISSING again, with the old data; if a majority is lost for good, follow the page for both databases
  keep: /var/snap/k8s/common/var/lib of every node
  source: https://documentation.ubuntu.com/canonical-kubernetes/latest/snap/howto/restore-quorum/
  steps:
    - run: sudo k8s status
      does: "on each node: shows whether the cluster answers"
    - run: sudo snap start k8s
      does: "on the missing nodes: a majority is enough"
