# yaml-language-server: $schema=../../docs/system.schema.json
name: nacos
title: Nacos
detect: [naming_, nacos]
writes: [Raft]  # its lines are in ../sofa-jraft/lines.yaml
election_timeout: 5s  # election_timeout_ms
