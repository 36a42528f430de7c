# yaml-language-server: $schema=../../docs/system.schema.json
name: tikv
title: TiKV
envelope: TiKV log
writes: [TiKV, raft-rs]
assumed_for: [TiKV]
election_timeout: 10s  # raft-election-timeout-ticks, 10 ticks of 1 s
logging: log.level = "debug" prints messages.
probes:
  - run: tikv-ctl --host STORE:20160 raft region -r REGION_ID
    twice: true
    shows: last, committed and applied index of one replica
    where: any machine that can reach the stores, once for each store of the region
    takes: 6 s
    decides: [no-quorum, apply-stalled, state-machine-blocked, joint-half]
    heed: it reads the on-disk state, so rely only on values that are the same in both outputs
    status: tikv-ctl raft region
    group:
      match: '^[^0-9]*([0-9]+)[^0-9]*$'
      fill: {REGION_ID: $1}
    script: '[ -z "$group" ] || ask tikv-ctl --host "$address" raft region -r "$group"'
  - run: pd-ctl -u http://PD:2379 region REGION_ID; pd-ctl -u http://PD:2379 store
    shows: the peers of a region that are down, and the state of each store
    where: any machine that can reach PD
    takes: 1 s
    decides: [no-leader, quorum-lost, dead-voters, node-down]
    heed: PD knows only what the last leader reported, so check the state of that leader's store first
    status: pd-ctl region
    group:
      match: '^[^0-9]*([0-9]+)[^0-9]*$'
      fill: {REGION_ID: $1}
    script: |-
      [ -z "$group" ] || ask pd-ctl -u "$url" region "$group"
      ask pd-ctl -u "$url" store
collect:
  via: ssh
  files:
    - path: /tidb-deploy/tikv-*/log/tikv.log
  address: "127.0.0.1:20160"
  group_doc: the ID of the region to query
  namespace: default
  selector: app.kubernetes.io/component=tikv
  container: tikv
  log_container: tikv
