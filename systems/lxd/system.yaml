# yaml-language-server: $schema=../../docs/system.schema.json
name: lxd
title: LXD
detect: [lxd]
writes: [Raft]  # its lines are in ../common/lines.yaml
probes:
  - run: lxc cluster list
    shows: the members that hold the database, and those that are offline
    where: any running member
    takes: 2 s, longer without a quorum
    decides: [no-leader, quorum-lost, node-down, dead-voters]
    heed: it needs a quorum. Without one, `sudo lxd cluster list-database` lists the voters
    status: lxc cluster list
