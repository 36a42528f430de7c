# yaml-language-server: $schema=../../docs/system.schema.json
name: ovn
title: OVN and ovsdb-server
detect: [ovsdb, '|raft|']
election_timeout: 1s  # cluster/change-election-timer
probes:
  - run: ovs-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/status OVN_Northbound
    twice: true
    shows: the role, term, last and committed index and, on the leader, each server's progress and last contact
    where: every server
    takes: 6 s
    decides: [no-leader, no-quorum, no-commit-advance, apply-stalled, no-delivery, quorum-lost, dead-voters, node-down, process-paused, partition, ghost-voters, election-storm, wrong-peer-address]
    heed: "the southbound database is a separate cluster: use ovnsb_db.ctl and OVN_Southbound. On some systems the sockets are in /var/run/openvswitch"
    status: ovs-appctl cluster/status
    script: |-
      ask ovs-appctl -t "$sockets/ovnnb_db.ctl" cluster/status OVN_Northbound
      ask ovs-appctl -t "$sockets/ovnsb_db.ctl" cluster/status OVN_Southbound
collect:
  via: ssh
  files:
    - path: /var/log/ovn/ovsdb-server-nb.log
      under: nb
    - path: /var/log/ovn/ovsdb-server-sb.log
      under: sb
  sockets: /var/run/ovn
  namespace: kube-system
  selector: app=ovn-central
