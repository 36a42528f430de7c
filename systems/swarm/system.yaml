# yaml-language-server: $schema=../../docs/system.schema.json
name: swarm
title: Docker Swarm
detect: [dockerd, 'module=raft node.id=', 'module=node node.id=', swarmkit, docker/swarm]
writes: [etcd raft]  # its lines are in ../common/lines.yaml
election_timeout: 10s  # ElectionTick, 10 ticks of 1 s
infer_only: [quorum-lost]  # a timeout names no peer, so a partition, a pause and a changed address look alike
probes:
  - run: docker node ls
    shows: which managers are reachable, and which is the leader
    where: every manager
    takes: 1 s, 10 s without a leader
    decides: [no-leader, quorum-lost, dead-voters, node-down]
    heed: it shows no indexes. Only Docker's debug log shows where an entry stopped
    status: docker node ls
    script: |-
      ask docker node ls
      ask docker info
collect:
  via: ssh
  unit: docker
