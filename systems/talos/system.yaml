# yaml-language-server: $schema=../../docs/system.schema.json
name: talos
title: Talos Linux
runs: etcd
detect: ['/system/secrets/etcd']
probes:
  - run: talosctl -n IP1,IP2,IP3 etcd status
    twice: true
    shows: which members respond, which is the leader, and each one's applied index
    where: your own machine
    takes: 8 s
    decides: [no-leader, quorum-lost, apply-stalled, quota-exceeded]
    status: talosctl etcd status
