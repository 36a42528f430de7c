# yaml-language-server: $schema=../../docs/system.schema.json
name: etcd-raft
title: a program on go.etcd.io/raft
library: true
# Lines of etcd's raftexample and its copies, which use etcd's transport and WAL but are not an etcd server.
detect: [replaying WAL of member, loading WAL at term, 'raftexample:', 'newRaft ']
writes: [etcd raft, etcd]
assumed_for: [etcd raft, DescribeMessage, state trace]
