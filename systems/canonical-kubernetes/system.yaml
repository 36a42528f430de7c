name: canonical-kubernetes
title: Canonical Kubernetes
probes:
  - run: sudo k8s status
    shows: whether the cluster answers, and its members
    where: every node
    takes: 2 s
    decides: [no-leader, quorum-lost, node-down, dead-voters]
