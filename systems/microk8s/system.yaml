# yaml-language-server: $schema=../../docs/system.schema.json
name: microk8s
title: MicroK8s
detect: [microk8s]
writes: [Raft]  # its lines are in ../common/lines.yaml
probes:
  - run: microk8s status
    shows: whether the cluster responds, and which nodes hold its database
    where: any running node
    takes: 2 s, longer without a quorum
    decides: [no-leader, quorum-lost, node-down, dead-voters]
    status: microk8s status
