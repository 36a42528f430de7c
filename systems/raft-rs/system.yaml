# yaml-language-server: $schema=../../docs/system.schema.json
name: raft-rs
title: a program on raft-rs
library: true
detect: ['immediate_msgs=', 'persisted_msgs=', 'RawNode::new']
writes: [raft-rs, readyloop]
assumed_for: [raft-rs]
show_commits: RUST_LOG=info,raft=debug
