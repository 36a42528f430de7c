# yaml-language-server: $schema=../../docs/system.schema.json
name: nacos
title: Nacos
detect: [naming_, nacos]
writes: [Raft]  # its lines are in ../sofa-jraft/lines.yaml
