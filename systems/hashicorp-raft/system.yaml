# yaml-language-server: $schema=../../docs/system.schema.json
name: hashicorp-raft
title: a program on hashicorp/raft
library: true
detect: ['STREAM: raft', hraftd]  # NATS Streaming, and an example server with rqlite's ports
writes: [hashicorp/raft, NATS]
assumed_for: [hashicorp/raft]
election_timeout: 1s  # ElectionTimeout
