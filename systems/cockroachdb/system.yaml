# yaml-language-server: $schema=../../docs/system.schema.json
name: cockroachdb
title: CockroachDB
envelope: CockroachDB log
assumed_for: [CockroachDB]
election_timeout: 2s  # COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS, 4 ticks of 500 ms
logging: --vmodule=raft=5 prints every Ready with its messages; raft=2 prints campaigns and leader changes.
probes:
  - run: curl -sm9 'http://127.0.0.1:8080/_status/range/RANGE_ID'
    twice: true
    shows: the Raft status of every replica of one range
    where: any running node
    takes: 6 s
    decides: [no-leader, no-quorum, no-commit-advance, apply-stalled, quorum-lost, dead-voters, progress-paused, snapshot-pending, leader-stalled]
    heed: "a secure cluster requires a login: use https:// and --cookie with the output of `cockroach auth-session login USER --only-cookie`. That cookie is a credential, so do not share it"
    status: cockroach range report
    group:
      match: '^[^0-9]*([0-9]+)[^0-9]*$'
      fill: {RANGE_ID: $1}
    script: |-
      for range in ${group:-1 2}; do
      	get "$url/_status/range/$range"
      done
collect:
  via: ssh
  logs: log "$folder/current.log" run sh -c 'tail -c 50000000 /var/lib/cockroach/cockroach-data/logs/cockroach.log || journalctl -q -u "*cockroach*" -o short-iso --no-pager --since "$1"' - "-${minutes}min"
  url: http://127.0.0.1:8080
  group_doc: the IDs of the ranges to query; empty for 1 and 2, on which all others depend
  namespace: default
  selector: app.kubernetes.io/name=cockroachdb
  container: db
  log_container: db
