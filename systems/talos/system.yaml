# yaml-language-server: $schema=../../docs/system.schema.json
name: talos
title: Talos Linux
runs: etcd
detect: ['/system/secrets/etcd']
probes:
  - run: talosctl -n IP1,IP2,IP3 etcd status
    twice: true
    shows: who answers, who leads, and how far each has applied
    where: your own machine
    takes: 8 s
    decides: [no-leader, quorum-lost, apply-stalled, quota-exceeded]
