# yaml-language-server: $schema=../../docs/system.schema.json
name: nats
title: NATS JetStream
assumed_for: [NATS]
election_timeout: 4s  # fixed, 4 to 9 s
logging: 'debug: true; without it Raft logs only warnings and errors.'
probes:
  - run: curl -sm3 'http://127.0.0.1:8222/raftz?acc=ACCOUNT'
    twice: true
    shows: each group's last and committed index and, on its leader, each replica's progress and last contact
    where: every server
    takes: 6 s
    decides: [no-leader, no-quorum, no-commit-advance, apply-stalled, quorum-lost, dead-voters, node-down, leader-stalled]
    heed: requires 2.10.17 or later. Without acc=, it shows only the system account's groups; use acc=$G on a server without accounts
    status: NATS /raftz
    script: |-
      get "$url/raftz?acc=$group"
      get "$url/jsz?raft=true&streams=true&consumers=true&accounts=true"
      get "$url/healthz"
  - run: nats server report jetstream
    shows: the meta group's peers, and when each was last seen
    where: any machine, as a user of the system account
    takes: 2 to 10 s
    decides: [no-leader, node-down, quorum-lost]
    status: nats server report jetstream
collect:
  via: kubectl
  unit: nats-server
  url: http://127.0.0.1:8222
  group: "$G"
  group_doc: the account whose groups to query
  namespace: default
  selector: app.kubernetes.io/name=nats
  container: nats
  log_container: nats
