# yaml-language-server: $schema=../../docs/system.schema.json
name: canonical-kubernetes
title: Canonical Kubernetes
detect: [k8s-dqlite]
writes: [Raft]  # its lines are in ../common/lines.yaml
probes:
  - run: sudo k8s status
    shows: whether the cluster responds, and its members
    where: every node
    takes: 2 s
    decides: [no-leader, quorum-lost, node-down, dead-voters]
    status: k8s status
