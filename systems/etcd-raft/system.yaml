# yaml-language-server: $schema=../../docs/system.schema.json
name: etcd-raft
title: a program on go.etcd.io/raft
assumed_for: [etcd raft, DescribeMessage, state trace]
