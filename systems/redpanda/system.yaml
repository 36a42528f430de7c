# yaml-language-server: $schema=../../docs/system.schema.json
name: redpanda
title: Redpanda
assumed_for: [Redpanda]
election_timeout: 1500ms  # election_timeout_ms
logging: rpk redpanda admin config log-level set raft -l trace
probes:
  - run: rpk cluster health
    shows: the brokers that are down, and the partitions without a leader
    where: any running broker
    takes: 2 s
    decides: [no-leader, quorum-lost, node-down, dead-voters]
    status: rpk cluster health
    script: ask rpk cluster health
collect:
  via: ssh
  unit: redpanda
  namespace: redpanda
  selector: app.kubernetes.io/name=redpanda
  container: redpanda
  log_container: redpanda
