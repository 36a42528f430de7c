# yaml-language-server: $schema=../../docs/system.schema.json
name: pd
title: TiKV's Placement Driver
detect: ['-pd-peer']
envelope: TiKV log
writes: [etcd, etcd raft]  # its lines are in ../etcd/lines.yaml
election_timeout: 3s  # election-interval
probes:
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
    - path: /tidb-deploy/pd-*/log/pd.log
  url: http://127.0.0.1:2379
  group_doc: the ID of the region to query
  namespace: default
  selector: app.kubernetes.io/component=pd
  container: pd
  log_container: pd
