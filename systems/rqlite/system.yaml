# yaml-language-server: $schema=../../docs/system.schema.json
name: rqlite
title: rqlite
detect: ['[rqlited]', rqlite, ':4002']
writes: [hashicorp/raft]  # its lines are in ../consul/lines.yaml
logging: -raft-log-level=INFO; the default, WARN, does not log the leader.
probes:
  - run: curl -sm3 'http://127.0.0.1:4001/status?pretty'
    twice: true
    shows: role, term, last, committed and executed index
    where: every node
    takes: 6 s
    decides: [no-leader, no-quorum, apply-stalled, state-machine-blocked, quorum-lost, election-storm, ghost-voters]
    status: rqlite /status
    script: |-
      get "$url/status?pretty"
      get "$url/nodes?nonvoters&ver=2"
collect:
  via: ssh
  unit: rqlite
  url: http://127.0.0.1:4001
  namespace: default
  selector: app.kubernetes.io/name=rqlite
